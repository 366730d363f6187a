/**
 * All writes to the browser's storage go through this module, so that every failed write is
 * recorded and shown to the user.
 */

import { createStore } from 'zustand/vanilla';

/** The subset of `Storage` that is used, so that tests need no browser. */
export interface KeyValueStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

/**
 * What a stored value is. If `work` could not be stored, the browser asks for confirmation before
 * closing the tab. A `setting` causes no such prompt.
 */
type StoredKind = 'work' | 'setting';

/** The keys whose latest write failed. `StorageNotice` is shown while there are any. */
export const unstoredKeysStore = createStore<Readonly<Record<string, StoredKind>>>(() => ({}));

let hasAskedToPersist = false;

/**
 * Writes a value. Returns false if storage is full or blocked. `getStorage` is a function because
 * merely accessing blocked storage throws.
 */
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

/** Forgets a failed write. Call it once the value has been stored, downloaded or deleted. */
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
 * Requests persistent storage, so that the browser does not evict the user's work when the disk
 * runs low. This is done only in Chromium and WebKit (both have `AppleWebKit` in their user agent),
 * which decide silently. Firefox would show a permission prompt.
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
