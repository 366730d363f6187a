/**
 * The strategic merge patch of `kubectl apply` (apimachinery pkg/util/strategicpatch,
 * CreateThreeWayMergePatch): changes from the live object to the file, plus deletions of fields
 * that were in the last-applied file.
 */

import { asArray, asFields, type Fields, isJsonObject, isSameJson } from '../../base/kernel/json';
import { compareStrings } from '../../base/kernel/lists';
import { getItemType, getMergeKey } from '../../kube/api/strategicMerge';

type Elements = readonly Fields[];

/**
 * Fields with patchStrategy retainKeys: only the keys in the file are kept, so a strategy or volume
 * can change type.
 */
const RETAIN_KEYS_FIELDS = new Set([
  'DeploymentSpec.strategy',
  'PodSpec.volumes',
  'PodSpec.resourceClaims',
]);

/**
 * Returns `{}` if nothing changes. `applied` is the last-applied file, or `{}` if there is none.
 * `type` is a type name such as `Deployment`.
 */
export function createThreeWayMergePatch(
  type: string,
  applied: Fields,
  file: Fields,
  live: Fields,
): Fields {
  return diffMaps({ type, isRetained: false }, applied, file, live);
}

interface FieldSchema {
  readonly type: string;
  readonly isRetained: boolean;
}

function getChildSchema({ type }: FieldSchema, field: string): FieldSchema {
  return { type: getItemType(type, field), isRetained: RETAIN_KEYS_FIELDS.has(`${type}.${field}`) };
}

function diffMaps(schema: FieldSchema, applied: Fields, file: Fields, live: Fields): Fields {
  const patch: Record<string, unknown> = {};
  for (const [key, desired] of Object.entries(file)) {
    const current = live[key];
    // This field's patch strategy is `replace`, so it is sent even if it has not changed.
    if (key === 'selector' && schema.type === 'PodDisruptionBudgetSpec') patch[key] = desired;
    else if (isJsonObject(desired) && isJsonObject(current)) {
      const inner = diffMaps(getChildSchema(schema, key), asFields(applied[key]), desired, current);
      if (Object.keys(inner).length > 0) patch[key] = inner;
    } else if (Array.isArray(desired) && Array.isArray(current) && current.length > 0)
      Object.assign(patch, diffLists(schema, key, [asArray(applied[key]), desired, current]));
    else if (!(key in live) || !isSameJson(desired, current)) patch[key] = desired;
  }
  for (const key of Object.keys(applied)) if (!(key in file)) patch[key] = null;
  const hasExtraKeys = Object.entries(live).some(
    ([key, value]) => value !== null && !(key in file),
  );
  if (schema.isRetained && (hasExtraKeys || Object.keys(patch).length > 0))
    patch.$retainKeys = Object.keys(file).sort();
  return patch;
}

/** One list in its three versions: last applied, in the file, and live. */
type ThreeWayLists<T> = readonly [readonly T[], readonly T[], readonly T[]];

function diffLists(schema: FieldSchema, name: string, lists: ThreeWayLists<unknown>): Fields {
  const key = getMergeKey(schema.type, name);
  const [, file, live] = lists;
  if (key === null) return isSameJson(file, live) ? {} : { [name]: file };
  if (key === '') return diffListsOfScalars(name, lists);
  // Only lists of maps have a merge key. Anything else is sent unchanged for the server to reject.
  if (!lists.flat().every(isJsonObject)) return { [name]: file };
  return diffListsOfMaps(getChildSchema(schema, name), name, key, lists as ThreeWayLists<Fields>);
}

function diffListsOfMaps(
  schema: FieldSchema,
  name: string,
  key: string,
  [applied, file, live]: ThreeWayLists<Fields>,
): Fields {
  const liveMatches = pairByMergeKey(key, file, live);
  const appliedMatches = pairByMergeKey(key, file, applied);
  const changed = sortByMergeKey(key, file).flatMap((desired): readonly Fields[] => {
    const current = liveMatches.get(desired);
    if (current === undefined) return [desired];
    const inner = diffMaps(schema, appliedMatches.get(desired) ?? {}, desired, current);
    return Object.keys(inner).length === 0 ? [] : [{ ...inner, [key]: desired[key] }];
  });
  const positions = new Map(file.map((element, i) => [element[key], i] as const).reverse());
  changed.sort((a, b) => (positions.get(a[key]) ?? 0) - (positions.get(b[key]) ?? 0));
  const deleted = sortByMergeKey(key, applied)
    .filter((element) => !positions.has(element[key]))
    .map((element) => ({ $patch: 'delete', [key]: element[key] }));
  const entries = [...changed, ...deleted];
  const isSameOrder = isSameJson(
    file.map((element) => element[key]),
    live.map((element) => element[key]),
  );
  if (entries.length === 0 && isSameOrder) return {};
  return {
    ...(entries.length > 0 && { [name]: entries }),
    [`$setElementOrder/${name}`]: file.map((element) => ({ [key]: element[key] })),
  };
}

/**
 * Matches each element of the file with one in another list. Elements with the same key are paired
 * in order.
 */
function pairByMergeKey(
  key: string,
  file: Elements,
  others: Elements,
): ReadonlyMap<Fields, Fields> {
  const unmatched = sortByMergeKey(key, others);
  const pairs = new Map<Fields, Fields>();
  for (const desired of sortByMergeKey(key, file)) {
    const i = unmatched.findIndex((other) => String(other[key]) === String(desired[key]));
    if (i >= 0) pairs.set(desired, ...(unmatched.splice(i, 1) as [Fields]));
  }
  return pairs;
}

/**
 * kubectl's sort reverses elements with the same key (SortableSliceOfMaps), which is visible in a
 * Service's ports.
 */
function sortByMergeKey(key: string, list: Elements): Fields[] {
  return list.toReversed().sort((a, b) => compareStrings(String(a[key]), String(b[key])));
}

function diffListsOfScalars(name: string, [applied, file, live]: ThreeWayLists<unknown>): Fields {
  const added = file.filter((element) => !live.includes(element));
  const deleted = applied.filter((element) => !file.includes(element));
  if (deleted.length === 0 && isSameJson(file, live)) return {};
  return {
    ...(added.length > 0 && { [name]: added }),
    ...(deleted.length > 0 && { [`$deleteFromPrimitiveList/${name}`]: deleted }),
    [`$setElementOrder/${name}`]: file,
  };
}
