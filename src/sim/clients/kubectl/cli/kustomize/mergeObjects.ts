/**
 * Kustomize's strategic merge (kyaml/yaml/merge2). It has the API server's merge keys, but its own
 * rules: the patch's items come first, ports are told apart by their protocol too, and even the parts
 * that a patch does not name lose their empty fields and repeated items.
 */

import { asArray, asFields, type Fields, getOwn, isJsonObject } from '../../../../base/kernel/json';
import { omitKey } from '../../../../base/kernel/update';
import { resolveScalar } from '../../../../base/text/yamlScalars';
import { getItemType, getMergeKey, TYPE_MARKERS } from '../../../../kube/api/strategicMerge';
import type { Entry } from './entries';
import { refuse } from './errors';
import { getId, type Resource } from './resources';

const DIRECTIVE = '$patch';

interface Merge {
  readonly patch: Entry;
  /** Whether a string of the object was written in quotes. */
  isQuoted(value: string): boolean;
}

/** Returns null if the patch deletes the object. */
export function mergeObjects({ manifest, revisions }: Resource, patch: Entry): Fields | null {
  // Kustomize ignores `$patch: replace` on a whole object, and on an item of a list.
  if (asFields(patch.value)[DIRECTIVE] === 'replace') return manifest;
  const isQuoted = (value: string) =>
    typeof resolveScalar(value) !== 'string' ||
    revisions.some(({ cause }) =>
      [`"${value}"`, `'${value}'`].some((it) => cause.text.includes(it)),
    );
  const { group, kind } = getId(manifest);
  // A custom resource has no schema, so its lists are replaced.
  const type = !group.includes('.') || group.endsWith('.k8s.io') ? kind : '';
  return mergeMaps(type, manifest, asFields(patch.value), { patch, isQuoted });
}

function readDirective(patch: Fields, merge: Merge): unknown {
  const directive = patch[DIRECTIVE] ?? 'merge';
  if (directive !== 'merge' && directive !== 'replace' && directive !== 'delete')
    refuse(merge.patch, `unknown patch strategy '${directive}'`, 'field');
  return directive;
}

function mergeMaps(type: string, base: Fields, patch: Fields, merge: Merge): Fields | null {
  const directive = readDirective(patch, merge);
  if (directive === 'delete') return null;
  const kept = directive === 'replace' ? {} : base;
  const fields = Object.keys(omitKey({ ...kept, ...patch }, DIRECTIVE)).flatMap((field) => {
    const [before, change] = [getOwn(kept, field), getOwn(patch, field)];
    if (change == null && Object.hasOwn(patch, field)) return [];
    if (change == null && before === null) return [[field, null]];
    const merged = mergeField(type, field, before, change, merge);
    return merged == null ? [] : [[field, merged]];
  });
  return Object.fromEntries(fields);
}

function mergeField(
  type: string,
  field: string,
  before: unknown,
  change: unknown,
  merge: Merge,
): unknown {
  const value = change ?? before;
  if (before != null && getNodeKind(before) !== getNodeKind(value))
    refuse(
      merge.patch,
      `wrong node kind in ${field}: expected ${getNodeKind(before)} but got ${getNodeKind(value)}`,
      'field',
    );
  if (isJsonObject(value))
    return mergeMaps(getItemType(type, field), asFields(before), asFields(change), merge);
  // A new value gets the quotes of the old one.
  if (typeof before === 'string' && typeof value !== 'string' && merge.isQuoted(before))
    return String(value);
  return Array.isArray(value) && getMergeKey(type, field) !== null
    ? mergeLists(type, field, asArray(before), asArray(change), merge)
    : value;
}

function getNodeKind(value: unknown): string {
  if (Array.isArray(value)) return 'SequenceNode';
  return isJsonObject(value) ? 'MappingNode' : 'ScalarNode';
}

function mergeLists(
  type: string,
  field: string,
  base: readonly unknown[],
  patch: readonly unknown[],
  merge: Merge,
): unknown[] | null {
  const marker = patch.find((item) => Object.keys(asFields(item)).join() === DIRECTIVE);
  const directive = readDirective(asFields(marker), merge);
  if (directive === 'delete') return null;
  const kept = directive === 'replace' ? [] : base;
  const changes = patch.filter((item) => item !== marker);
  const key = getMergeKey(type, field) ?? '';
  if (key === '') return [...new Set([...changes, ...kept])];
  if (kept.length > 0 && changes.some((item) => asFields(item)[key] === undefined))
    refuse(merge.patch, `an item of ${field} does not contain declared merge key: ${key}`, 'field');
  const keys = Object.keys(TYPE_MARKERS[type]?.keys?.[field] ?? {});
  const secondKey = keys.find((name) => name !== key) ?? '';
  const mergeItem = (before: Fields = {}, change: Fields = {}) =>
    mergeMaps(getItemType(type, field), before, change, merge);
  return mergeItems(kept.map(asFields), changes.map(asFields), [key, secondKey], mergeItem);
}

/** `secondKey` is a port's `protocol`, for example, and '' in most lists. */
function mergeItems(
  base: readonly Fields[],
  changes: readonly Fields[],
  [key, secondKey]: readonly [string, string],
  mergeItem: (before?: Fields, change?: Fields) => Fields | null,
): Fields[] {
  const identify = (item: Fields) => `${item[key]} ${item[secondKey] ?? ''}`;
  const items = new Map(base.map((item) => [identify(item), mergeItem(item)]));
  const baseKeys = new Set(base.map((item) => item[key]));
  // Once any item has the second key, the items of the base stay in their places.
  const keepsOrder = [...base, ...changes].some((item) => secondKey in item);
  const first: (Fields | null)[] = [];
  const seen = new Set<string>();
  for (const change of changes) {
    const id = identify(change);
    if (seen.has(id)) continue;
    seen.add(id);
    const before = items.get(id);
    if (before == null) {
      // If only one of two items has the second key, Kustomize ignores the patch's.
      const isHalfMatch =
        secondKey in change ? items.has(`${change[key]} `) : baseKeys.has(change[key]);
      if (!isHalfMatch) first.push(mergeItem({}, change));
      continue;
    }
    const merged = change[DIRECTIVE] === 'replace' ? before : mergeItem(before, change);
    if (!keepsOrder) {
      items.delete(id);
      first.push(merged);
    } else if (merged !== null || secondKey in change) items.set(id, merged);
  }
  return [...first, ...items.values()].filter((item) => item !== null);
}
