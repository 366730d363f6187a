/**
 * Kustomize's strategic merge (kyaml/yaml/merge2). Maps merge as in the API server. Lists differ:
 * the patch's items come first, and ports are told apart by their protocol too.
 */

import { asArray, asFields, type Fields, getOwn, isJsonObject } from '../../../../base/kernel/json';
import { omitKey } from '../../../../base/kernel/update';
import { getItemType, getMergeKey, TYPE_MARKERS } from '../../../../kube/api/strategicMerge';
import type { Entry } from './entries';
import { refuse } from './errors';
import { getId } from './resources';

const DIRECTIVE = '$patch';

/** Returns null if the patch deletes the object. */
export function mergeObjects(manifest: Fields, patch: Entry): Fields | null {
  const { group, kind } = getId(manifest);
  // A custom resource has no schema, so its lists are replaced.
  const type = !group.includes('.') || group.endsWith('.k8s.io') ? kind : '';
  return mergeMaps(type, removeEmptyFields(manifest), asFields(patch.value), patch);
}

/** Removes the fields that were written without a value. */
function removeEmptyFields(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields)
      .filter(([, value]) => value !== undefined)
      .map(([key, value]) => [key, isJsonObject(value) ? removeEmptyFields(value) : value]),
  );
}

function readDirective(patch: Fields, cause: Entry): unknown {
  const directive = patch[DIRECTIVE] ?? 'merge';
  if (directive !== 'merge' && directive !== 'replace' && directive !== 'delete')
    refuse(cause, `unknown patch strategy '${directive}'`, 'field');
  return directive;
}

function mergeMaps(type: string, base: Fields, patch: Fields, cause: Entry): Fields | null {
  const directive = readDirective(patch, cause);
  if (directive === 'delete') return null;
  const kept = directive === 'replace' ? {} : base;
  const changes = Object.entries(omitKey(patch, DIRECTIVE)).map(([field, value]) => {
    const before = getOwn(kept, field);
    if (before != null && value != null && getNodeKind(before) !== getNodeKind(value))
      refuse(
        cause,
        `wrong node kind in ${field}: expected ${getNodeKind(before)} but got ${getNodeKind(value)}`,
        'field',
      );
    if (isJsonObject(value))
      return [field, mergeMaps(getItemType(type, field), asFields(before), value, cause)];
    const isMerged = Array.isArray(value) && getMergeKey(type, field) !== null;
    return [field, isMerged ? mergeLists(type, field, asArray(before), value, cause) : value];
  });
  return Object.fromEntries([
    ...Object.entries(kept).filter(([field]) => !Object.hasOwn(patch, field)),
    ...changes.filter(([, value]) => value != null),
  ]);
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
  cause: Entry,
): unknown[] | null {
  const marker = patch.find((item) => Object.keys(asFields(item)).join() === DIRECTIVE);
  const directive = readDirective(asFields(marker), cause);
  if (directive === 'delete') return null;
  const kept = directive === 'replace' ? [] : base;
  const changes = patch.filter((item) => item !== marker);
  const key = getMergeKey(type, field) ?? '';
  if (key === '') return [...new Set([...changes, ...kept])];
  const keys = Object.keys(TYPE_MARKERS[type]?.keys?.[field] ?? { [key]: '' });
  const identify = (item: unknown) => keys.map((name) => asFields(item)[name] ?? '').join('\n');
  const items = new Map(kept.map((item) => [identify(item), removeEmptyFields(asFields(item))]));
  const merged = changes.flatMap((item) => {
    const before = items.get(identify(item));
    items.delete(identify(item));
    return mergeMaps(getItemType(type, field), before ?? {}, asFields(item), cause) ?? [];
  });
  return [...merged, ...items.values()];
}
