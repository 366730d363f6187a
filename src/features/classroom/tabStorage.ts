/** Per-tab storage for class state, with an in-memory fallback. */

import { CLASS_KEY_PREFIX } from './windowRole';

/** Values that the browser refused to store. */
const memoryFallback = new Map<string, string | null>();

/**
 * Reads a value, or writes it if one is given; null deletes it. Values survive a reload. If storage
 * is unavailable, a reload ends the class.
 */
export function accessTabStorage(name: string, value?: string | null): string | null {
  const key = CLASS_KEY_PREFIX + name;
  try {
    if (value === undefined && !memoryFallback.has(name)) return sessionStorage.getItem(key);
    if (value === null) sessionStorage.removeItem(key);
    else if (value !== undefined) sessionStorage.setItem(key, value);
    if (value !== undefined) memoryFallback.delete(name);
  } catch {
    if (value !== undefined) memoryFallback.set(name, value);
  }
  return value ?? memoryFallback.get(name) ?? null;
}
