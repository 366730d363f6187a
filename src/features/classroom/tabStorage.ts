/** Per-tab storage for class state, with an in-memory fallback. */

import { storeItem } from '../../store/browserStorage';
import { CLASS_KEY_PREFIX } from './windowRole';

/** Values that the browser refused to store. */
const memoryFallback = new Map<string, string>();

/**
 * Reads a value, or writes it if one is given; null deletes it. Values survive a reload. If storage
 * is unavailable, a reload ends the class.
 */
export function accessTabStorage(name: string, value?: string | null): string | null {
  const key = CLASS_KEY_PREFIX + name;
  if (typeof value === 'string') {
    if (storeItem(() => sessionStorage, key, value, 'setting')) memoryFallback.delete(name);
    else memoryFallback.set(name, value);
    return value;
  }
  if (value === null) memoryFallback.delete(name);
  try {
    if (value === null) sessionStorage.removeItem(key);
    return memoryFallback.get(name) ?? sessionStorage.getItem(key);
  } catch {
    return null;
  }
}
