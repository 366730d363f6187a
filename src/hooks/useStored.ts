/** Hooks that follow the browser's storage, also when another tab changes it. */

import { useMemo, useSyncExternalStore } from 'react';
import type { StorageKey } from '../store/storage/keys';
import {
  getStorageVersion,
  readStored,
  replaceStored,
  subscribeToStorage,
} from '../store/storage/storage';

/**
 * Returns the stored value, and a function that stores the user's edited value. What another
 * tab has stored since this render is merged, or kept as a copy. Undefined removes the key.
 */
export function useStored<T>(
  key: StorageKey<T>,
): readonly [T | undefined, (next: T | undefined) => void] {
  // React compares snapshots by identity, so use JSON text. `{ value }` allows undefined.
  const getJson = () => JSON.stringify({ value: readStored(key) });
  const json = useSyncExternalStore(subscribeToStorage, getJson, getJson);
  const value: T | undefined = useMemo(() => JSON.parse(json).value, [json]);
  let seen = value;
  function replace(next: T | undefined): void {
    replaceStored(key, seen, next);
    seen = next;
  }
  return [value, replace];
}

/** Renders again after every change, for a component that reads many keys. */
export function useStorageVersion(): number {
  return useSyncExternalStore(subscribeToStorage, getStorageVersion);
}
