import { applyPatch, type Operation } from 'rfc6902';
import { isSameJson } from '../../../kernel/json';
import marks from '../merging.json' with { type: 'json' };
import { TYPES } from './decoding';

/** Changes as clients send them (apimachinery util/strategicpatch/patch.go, util/jsonmergepatch). */

type Fields = Readonly<Record<string, unknown>>;

/** What a patch makes of an object; `error` verbatim, '' = it could be applied. */
export interface Patched {
  readonly value: unknown;
  readonly error: string;
}

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** RFC 7386: null removes, maps merge, everything else is replaced. */
export function mergePatched(before: unknown, patch: unknown): unknown {
  if (!isFields(patch)) return patch;
  const next: Record<string, unknown> = isFields(before) ? { ...before } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete next[key];
    else next[key] = mergePatched(next[key], value);
  }
  return next;
}

/** RFC 6902: one operation after the other; when one fails nothing has happened. */
export function jsonPatched(before: object, patch: readonly unknown[]): Patched {
  // The library changes what it is given.
  const value = structuredClone(before);
  try {
    const failed = applyPatch(value, patch as Operation[]).find((error) => error !== null);
    return { value, error: failed?.message ?? '' };
  } catch (error) {
    // Some faults of a patch it throws instead of telling them.
    return { value, error: String(error) };
  }
}

/** What the API's source says of the fields of a type, written by scripts/goTypes.ts. */
interface Marks {
  /** Lists that a strategic patch merges, by this key of their items ('' = as a set); it replaces all others. */
  readonly patchKeys?: Readonly<Record<string, string>>;
  /** The same for server-side apply, which knows several keys, with their defaults. */
  readonly keys?: Readonly<Record<string, Fields>>;
  /** Maps and structs, or those in a list, that are owned as a whole. */
  readonly atomic?: readonly string[];
  /** Go writes them even when they are zero. */
  readonly written?: readonly string[];
  /** Go tells their zero from nothing. */
  readonly pointers?: readonly string[];
}
export const MERGING: Readonly<Record<string, Marks>> = marks;

const DIRECTIVE = '$patch';
const RETAIN = '$retainKeys';
const ORDER = '$setElementOrder/';
const DELETED = '$deleteFromPrimitiveList/';

/** A patch that knows the types: lists of containers merge by name. `type` = `Deployment`. */
export function strategicPatched(type: string, before: unknown, patch: unknown): Patched {
  const merging: Merging = { error: '' };
  const value = mergedMap(type, isFields(before) ? before : {}, patch as Fields, merging);
  return { value, error: merging.error };
}
interface Merging {
  error: string;
}

function mergedMap(type: string, before: Fields, patch: Fields, merging: Merging): Fields {
  const { [DIRECTIVE]: directive, [RETAIN]: retained, ...rest } = patch;
  if (directive === 'delete') return {};
  if (directive === 'replace') return withoutNulls(rest);
  if (directive !== undefined && directive !== 'merge')
    merging.error = `unknown patch type: ${directive} in map`;
  const next: Record<string, unknown> = Array.isArray(retained)
    ? Object.fromEntries(Object.entries(before).filter(([key]) => retained.includes(key)))
    : { ...before };
  for (const [key, value] of Object.entries(rest)) {
    if (key.startsWith(ORDER)) {
      const name = key.slice(ORDER.length);
      // Beside changes of the list it says where they come; alone it only orders.
      if (!(name in rest) && Array.isArray(next[name]))
        next[name] = mergedList(type, name, next[name], [], value, merging);
    } else if (key.startsWith(DELETED)) {
      const name = key.slice(DELETED.length);
      if (Array.isArray(next[name]))
        next[name] = next[name].filter((one) => !(value as readonly unknown[]).includes(one));
    } else if (value === null) delete next[key];
    else if (Array.isArray(value)) {
      const list = mergedList(type, key, next[key], value, rest[ORDER + key], merging);
      next[key] = list;
      // Go leaves out a list that has become empty.
      if (list.length === 0) delete next[key];
    } else if (isFields(value))
      next[key] = mergedMap(itemType(type, key), fieldsOr(next[key]), value, merging);
    else next[key] = value;
  }
  return next;
}

function fieldsOr(value: unknown): Fields {
  return isFields(value) ? value : {};
}

function withoutNulls(value: Fields): Fields {
  return mergePatched({}, value) as Fields;
}

/** How a list of a type merges: by a key of its items, as a set (''), or not at all (null). */
export function mergeKeyOf(type: string, field: string): string | null {
  const { patchKeys = {} } = MERGING[type] ?? {};
  return Object.hasOwn(patchKeys, field) ? (patchKeys[field] ?? null) : null;
}

/** What a field holds, or what the items of its list are: `PodSpec`, `containers` → `Container`. */
export function itemType(type: string, field: string): string {
  const fields = TYPES[type];
  const own = Array.isArray(fields) ? '' : (fields as Readonly<Record<string, string>> | undefined);
  // Ephemeral containers are containers with other rules.
  const found = (own === '' ? '' : (own?.[field] ?? '')).replace(/^\[\]|!$/g, '');
  return found === 'EphemeralContainer' ? 'Container' : found;
}

function mergedList(
  type: string,
  field: string,
  before: unknown,
  patch: readonly unknown[],
  order: unknown,
  merging: Merging,
): readonly unknown[] {
  const live: readonly unknown[] = Array.isArray(before) ? before : [];
  const key = mergeKeyOf(type, field);
  if (key === null) return patch;
  const isSame = (a: unknown, b: unknown) =>
    key === '' ? a === b : isSameJson(fieldsOr(a)[key], fieldsOr(b)[key]);
  const isWhole = patch.some((one) => isFields(one) && one[DIRECTIVE] === 'replace');
  if (isWhole) return patch.filter((one) => !(isFields(one) && one[DIRECTIVE] === 'replace'));
  // Where there is no list yet nothing is merged, not even two items of one key.
  if (before === undefined && order === undefined)
    return patch
      .filter((one) => fieldsOr(one)[DIRECTIVE] === undefined)
      .map((one) => (isFields(one) ? mergedMap(itemType(type, field), {}, one, merging) : one));
  let items = [...live];
  for (const one of patch) {
    const at = items.findIndex((item) => isSame(item, one));
    if (!isFields(one)) {
      if (at < 0) items.push(one);
      continue;
    }
    if (key !== '' && one[key] === undefined) {
      merging.error = `map: map[${Object.keys(one).join(' ')}] does not contain declared merge key: ${key}`;
      continue;
    }
    if (one[DIRECTIVE] === 'delete') items = items.filter((item) => !isSame(item, one));
    else {
      const merged = mergedMap(itemType(type, field), fieldsOr(items[at]), one, merging);
      if (at < 0) items.push(merged);
      else items[at] = merged;
    }
  }
  return ordered(items, Array.isArray(order) ? order : patch, live, isSame);
}

/**
 * Those that the patch names in its order, between them the others where they stood among them (mergeSortedSlice):
 * what the patch names and the server did not know comes before what it does not name.
 */
function ordered(
  items: readonly unknown[],
  order: readonly unknown[],
  live: readonly unknown[],
  isSame: (a: unknown, b: unknown) => boolean,
): readonly unknown[] {
  const placeIn = (list: readonly unknown[], item: unknown) =>
    list.findIndex((one) => isSame(one, item));
  const named = items.filter((item) => placeIn(order, item) >= 0);
  named.sort((a, b) => placeIn(order, a) - placeIn(order, b));
  const others = items.filter((item) => placeIn(order, item) < 0);
  others.sort((a, b) => placeIn(live, a) - placeIn(live, b));
  const all: unknown[] = [];
  while (named.length > 0 || others.length > 0) {
    const [left, right] = [others[0], named[0]];
    const [a, b] = [placeIn(live, left), placeIn(live, right)];
    const isOther = named.length === 0 || (others.length > 0 && a >= 0 && b >= 0 && a < b);
    all.push(isOther ? others.shift() : named.shift());
  }
  return all;
}
