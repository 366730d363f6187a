import { KEPT } from './role';

/** What the browser would not store. */
const refused = new Map<string, string | null>();

/** For this tab, across a reload; null forgets. Where nothing may be stored, a reload ends the class. */
export function kept(name: string, value?: string | null): string | null {
  const key = KEPT + name;
  try {
    if (value === undefined && !refused.has(name)) return sessionStorage.getItem(key);
    if (value === null) sessionStorage.removeItem(key);
    else if (value !== undefined) sessionStorage.setItem(key, value);
    if (value !== undefined) refused.delete(name);
  } catch {
    if (value !== undefined) refused.set(name, value);
  }
  return value ?? refused.get(name) ?? null;
}
