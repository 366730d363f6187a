import { OLD_STATE_FIELD_NAMES, type RenamedFields } from './aliases';

/** Returns a copy of `root` with the field names of version 0.4.0, as a list from the alias table gives them. */
export function restoreFieldNames(
  root: object,
  renamed: readonly RenamedFields[],
): Readonly<Record<string, unknown>> {
  let restored: unknown = root;
  for (const { path, names } of renamed) restored = renameAt(restored, path, names);
  return restored as Readonly<Record<string, unknown>>;
}

/** Returns a copy of `value` in which only the objects at `path` have their fields renamed. */
function renameAt(value: unknown, path: readonly string[], names: RenamedFields['names']): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if ('toJSON' in value && typeof value.toJSON === 'function')
    return renameAt(value.toJSON(), path, names);
  const [pattern, ...rest] = path;
  if (Array.isArray(value))
    return pattern === '*' ? value.map((item) => renameAt(item, rest, names)) : value;
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => {
      if (pattern === undefined) return [Object.hasOwn(names, key) ? names[key] : key, field];
      const isMatch = pattern.endsWith('*')
        ? key.startsWith(pattern.slice(0, -1))
        : key === pattern;
      return [key, isMatch ? renameAt(field, rest, names) : field];
    }),
  );
}

/** Returns a copy of JSON data in which the fields of `OLD_STATE_FIELD_NAMES` have their old names. */
export function restoreDistinctiveNames(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || 'metadata' in value) return value;
  if (Array.isArray(value)) return value.map(restoreDistinctiveNames);
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => [
      OLD_STATE_FIELD_NAMES.get(key) ?? key,
      restoreDistinctiveNames(field),
    ]),
  );
}
