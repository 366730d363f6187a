import { isSameJson } from '../../../kernel/json';
import { isFields, itemType, mergeKeyOf } from '../../apiserver/sim/patching';

/**
 * The strategic merge patch of `kubectl apply` (apimachinery pkg/util/strategicpatch, CreateThreeWayMergePatch): what
 * the file has and the live object has not, and deletions of what the file had when it was applied last.
 */

export type Fields = Readonly<Record<string, unknown>>;
type Elements = readonly Fields[];

/** Of these only what the file names is kept (patchStrategy retainKeys): another strategy, another kind of volume. */
const RETAINED = new Set(['DeploymentSpec.strategy', 'PodSpec.volumes', 'PodSpec.resourceClaims']);

/** `{}` = there is nothing to change. `applied` = the file as it was applied last; `{}` = never. `type` = `Deployment`. */
export function patchFor(type: string, applied: Fields, file: Fields, live: Fields): Fields {
  return patchOfMap({ type, isRetained: false }, applied, file, live);
}

interface Place {
  readonly type: string;
  readonly isRetained: boolean;
}

function within({ type }: Place, field: string): Place {
  return { type: itemType(type, field), isRetained: RETAINED.has(`${type}.${field}`) };
}

function patchOfMap(place: Place, applied: Fields, file: Fields, live: Fields): Fields {
  const patch: Record<string, unknown> = {};
  for (const [key, wanted] of Object.entries(file)) {
    const now = live[key];
    if (isFields(wanted) && isFields(now)) {
      const inner = patchOfMap(within(place, key), mapOf(applied[key]), wanted, now);
      if (Object.keys(inner).length > 0) patch[key] = inner;
    } else if (Array.isArray(wanted) && Array.isArray(now) && now.length > 0)
      Object.assign(patch, patchOfList(place, key, [listOf(applied[key]), wanted, now]));
    else if (!(key in live) || !isSameJson(wanted, now)) patch[key] = wanted;
  }
  for (const key of Object.keys(applied)) if (!(key in file)) patch[key] = null;
  const hasMore = Object.entries(live).some(([key, value]) => value !== null && !(key in file));
  if (place.isRetained && (hasMore || Object.keys(patch).length > 0))
    patch.$retainKeys = Object.keys(file).sort();
  return patch;
}

/** The same list of three: as it was applied last, in the file, and live. */
type Versions<T> = readonly [readonly T[], readonly T[], readonly T[]];

function patchOfList(place: Place, name: string, lists: Versions<unknown>): Fields {
  const key = mergeKeyOf(place.type, name);
  const [, file, live] = lists;
  if (key === null) return isSameJson(file, live) ? {} : { [name]: file };
  if (key === '') return patchOfSet(name, lists);
  // Only lists of maps have such a key: the server is to refuse any other.
  if (!lists.flat().every(isFields)) return { [name]: file };
  return patchOfElements(within(place, name), name, key, lists as Versions<Fields>);
}

function patchOfElements(
  place: Place,
  name: string,
  key: string,
  [applied, file, live]: Versions<Fields>,
): Fields {
  const liveOnes = partners(key, file, live);
  const appliedOnes = partners(key, file, applied);
  const changed = inOrderOf(key, file).flatMap((wanted): readonly Fields[] => {
    const now = liveOnes.get(wanted);
    if (now === undefined) return [wanted];
    const inner = patchOfMap(place, appliedOnes.get(wanted) ?? {}, wanted, now);
    return Object.keys(inner).length === 0 ? [] : [{ ...inner, [key]: wanted[key] }];
  });
  const places = new Map(file.map((one, i) => [one[key], i] as const).reverse());
  changed.sort((a, b) => (places.get(a[key]) ?? 0) - (places.get(b[key]) ?? 0));
  const gone = inOrderOf(key, applied)
    .filter((one) => !places.has(one[key]))
    .map((one) => ({ $patch: 'delete', [key]: one[key] }));
  const all = [...changed, ...gone];
  const hasOrder = isSameJson(
    file.map((one) => one[key]),
    live.map((one) => one[key]),
  );
  if (all.length === 0 && hasOrder) return {};
  return {
    ...(all.length > 0 && { [name]: all }),
    [`$setElementOrder/${name}`]: file.map((one) => ({ [key]: one[key] })),
  };
}

/** Which element of another list each one of the file is compared with; those of one key are paired off in turn. */
function partners(key: string, file: Elements, others: Elements): ReadonlyMap<Fields, Fields> {
  const left = inOrderOf(key, others);
  const found = new Map<Fields, Fields>();
  for (const wanted of inOrderOf(key, file)) {
    const i = left.findIndex((other) => String(other[key]) === String(wanted[key]));
    if (i >= 0) found.set(wanted, ...(left.splice(i, 1) as [Fields]));
  }
  return found;
}

/** kubectl's own sorting turns elements of one key round (SortableSliceOfMaps); it shows in a Service's ports. */
function inOrderOf(key: string, list: Elements): Fields[] {
  return list.toReversed().sort((a, b) => order(String(a[key]), String(b[key])));
}

function order(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function patchOfSet(name: string, [applied, file, live]: Versions<unknown>): Fields {
  const added = file.filter((one) => !live.includes(one));
  const gone = applied.filter((one) => !file.includes(one));
  if (gone.length === 0 && isSameJson(file, live)) return {};
  return {
    ...(added.length > 0 && { [name]: added }),
    ...(gone.length > 0 && { [`$deleteFromPrimitiveList/${name}`]: gone }),
    [`$setElementOrder/${name}`]: file,
  };
}

function mapOf(value: unknown): Fields {
  return isFields(value) ? value : {};
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
