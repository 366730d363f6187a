/** JSON with sorted keys, without undefined fields and functions: equal values give equal text everywhere. */
export function canonicalJson(value: unknown): string {
  if (value === null || typeof value !== 'object') return scalar(value);
  // Whole worlds and traces pass here: pairs and lists in between would be most of the work.
  if (Array.isArray(value)) {
    let items = '[';
    for (let i = 0; i < value.length; i += 1)
      items += i === 0 ? canonicalJson(value[i]) : `,${canonicalJson(value[i])}`;
    return `${items}]`;
  }
  if ('toJSON' in value && typeof value.toJSON === 'function') return canonicalJson(value.toJSON());
  let fields = '';
  const values = Object.values(value);
  for (const { at, first, later } of orderOf(Object.keys(value))) {
    const field = values[at];
    if (field === undefined || typeof field === 'function') continue;
    fields += (fields === '' ? first : later) + canonicalJson(field);
  }
  return fields === '' ? '{}' : `${fields}}`;
}

/** Where a field stands among an object's own, and what is written before its value as the first or a later one. */
interface Field {
  readonly at: number;
  readonly first: string;
  readonly later: string;
}

/** Most objects have the keys of many others, so the last few orders are kept for each first key. */
const orders = new Map<string | undefined, { keys: string[]; fields: Field[] }[]>();
const KEPT = { firstKeys: 1_000, each: 32, keys: 64 };

function orderOf(keys: string[]): readonly Field[] {
  const known = orders.get(keys[0]) ?? [];
  for (const one of known)
    if (one.keys.length === keys.length && one.keys.every((key, i) => key === keys[i]))
      return one.fields;
  const fields = keys
    .map((key, at) => ({ key, at, name: `${JSON.stringify(key)}:` }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ at, name }) => ({ at, first: `{${name}`, later: `,${name}` }));
  if (orders.size >= KEPT.firstKeys) orders.clear();
  if (keys.length <= KEPT.keys)
    orders.set(keys[0], [...known.slice(1 - KEPT.each), { keys, fields }]);
  return fields;
}

/** What JSON would escape, or may: halves of a pair of surrogates. */
const SPECIAL = /[^ !#-[\]-\ud7ff]/;

function scalar(value: unknown): string {
  if (typeof value === 'string' && !SPECIAL.test(value)) return `"${value}"`;
  if (value === null || typeof value === 'boolean') return String(value);
  if (value === undefined) return 'null';
  // JSON has no infinity; a text keeps it apart from null.
  if (typeof value === 'number') return Number.isFinite(value) ? String(value) : `"${value}"`;
  return JSON.stringify(value);
}

/** Whether two JSON values say the same, whatever the order of their fields; an undefined field is none. */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a))
    return (
      Array.isArray(b) && a.length === b.length && a.every((item, i) => isSameJson(item, b[i]))
    );
  if (Array.isArray(b)) return false;
  const [x, y] = [a as Readonly<Record<string, unknown>>, b as Readonly<Record<string, unknown>>];
  for (const name in x) if (!isSameJson(x[name], y[name])) return false;
  for (const name in y) if (y[name] !== undefined && x[name] === undefined) return false;
  return true;
}
