/**
 * Stores JSON values in localStorage, each under its own key, so that a tab writes only what it has
 * changed. A value that the browser refuses is kept in memory and in the tab's history entry, which
 * survives a reload.
 */

import { useSyncExternalStore } from 'react';
import { markUnstored, storeItem } from '../../store/browserStorage';

const PREFIX = 'orrery.labs ';

/** The refused values as JSON, by key. */
const unstored = new Map<string, string>(readHistoryEntry());
const listeners = new Set<() => void>();
let version = 0;

function readHistoryEntry(): [string, string][] {
  const entries: unknown = globalThis.history?.state?.labs;
  return Array.isArray(entries) ? entries : [];
}

function writeHistoryEntry(): void {
  if (unstored.size === 0 && readHistoryEntry().length === 0) return;
  try {
    history.replaceState({ labs: [...unstored] }, '');
  } catch {
    // Browsers limit the size and the rate of these writes. The values are still in memory.
  }
}

function notify(): void {
  version += 1;
  for (const listener of listeners) listener();
}

function isEmbedded(): boolean {
  return new URLSearchParams(location.search).get('mode') === 'embed';
}

function getStorage(): Storage {
  if (isEmbedded()) throw new Error('an embedded page stores nothing');
  return localStorage;
}

/** Returns undefined if the key has no readable value. */
export function readValue(key: string): unknown {
  try {
    return JSON.parse(unstored.get(key) ?? getStorage().getItem(PREFIX + key) ?? '');
  } catch {
    return undefined;
  }
}

export function writeValue(key: string, value: unknown): void {
  const json = JSON.stringify(value);
  if (!isEmbedded() && storeItem(getStorage, PREFIX + key, json, 'work')) unstored.delete(key);
  else unstored.set(key, json);
  writeHistoryEntry();
  notify();
}

export function listKeys(): string[] {
  const keys = new Set(unstored.keys());
  try {
    const storage = getStorage();
    for (let i = 0; i < storage.length; i += 1) {
      const key = storage.key(i);
      if (key?.startsWith(PREFIX)) keys.add(key.slice(PREFIX.length));
    }
  } catch {
    // Storage is blocked.
  }
  return [...keys];
}

/** Calls the listener after a write, in this tab or another. Returns an unsubscribe function. */
export function subscribeToStorage(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Returns a number that changes with every write. */
export function useStorageVersion(): number {
  return useSyncExternalStore(subscribeToStorage, () => version);
}

// A page in the back/forward cache misses storage events from other tabs.
for (const type of ['storage', 'pageshow']) globalThis.window?.addEventListener(type, notify);
globalThis.window?.addEventListener('hashchange', writeHistoryEntry);
// What a reload has brought back from the history entry is still not stored.
for (const key of unstored.keys()) if (!isEmbedded()) markUnstored(PREFIX + key, 'work');
