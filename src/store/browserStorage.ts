/** All that the page keeps in the browser is written here, so that no refusal goes unnoticed. */

import { createStore } from 'zustand/vanilla';

/** The subset of `Storage` that is used, so that tests need no browser. */
export interface KeyValueStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

/** The browser asks before it closes a tab with unstored `work`, but not for a `setting`. */
type StoredKind = 'work' | 'setting';

/** The keys whose latest value the browser has refused. `StorageNotice` shows while there are any. */
export const unstoredKeysStore = createStore<Readonly<Record<string, StoredKind>>>(() => ({}));

let hasAskedToPersist = false;

/** Returns false if storage is full or blocked. Blocked storage makes `getStorage` throw. */
export function storeItem(
  getStorage: () => KeyValueStorage,
  key: string,
  value: string,
  kind: StoredKind,
): boolean {
  try {
    getStorage().setItem(key, value);
  } catch {
    markUnstored(key, kind);
    return false;
  }
  clearUnstored(key);
  if (kind === 'work') askToPersist();
  return true;
}

export function markUnstored(key: string, kind: StoredKind): void {
  if (!(key in unstoredKeysStore.getState())) unstoredKeysStore.setState({ [key]: kind });
}

/** Call it when the value has been stored, downloaded or deleted. */
export function clearUnstored(key: string): void {
  const { [key]: kind, ...others } = unstoredKeysStore.getState();
  if (kind !== undefined) unstoredKeysStore.setState(others, true);
}

export function forgetUnstoredKeys(): void {
  unstoredKeysStore.setState({}, true);
}

export function hasUnstoredWork(): boolean {
  return Object.values(unstoredKeysStore.getState()).includes('work');
}

/**
 * Asks the browser not to evict the work when the disk runs low. Chromium and WebKit, which both name
 * AppleWebKit, decide by themselves. Firefox would show a prompt.
 */
function askToPersist(): void {
  if (hasAskedToPersist || !globalThis.navigator?.userAgent.includes('AppleWebKit')) return;
  hasAskedToPersist = true;
  // Only a secure context has `storage`.
  navigator.storage?.persist?.().catch(() => undefined);
}

globalThis.window?.addEventListener('beforeunload', (event) => {
  if (hasUnstoredWork()) event.preventDefault();
});
