/**
 * Implements the checks with which a lab compares the cluster with its state when the student
 * started: `same` (the object was not replaced), `unchanged` (its fields were not edited) and
 * `gained` (exactly the given items were added to a list).
 */

import type { Fields } from '../../sim/base/kernel/json';
import type { KubeObject, Node } from '../../sim/kube/api/types';
import type { Change, CheckResult, ValueCheck } from '../format/labTypes';
import { checkExpectation, getAllByPath, getByPath, toDottedPath } from '../run/outcome';

/** Resources that the cluster updates by itself. They are skipped when all objects are compared. */
const BOOKKEEPING = ['events', 'leases', 'endpoints', 'endpointslices', 'ipaddresses'];
/**
 * Fields that the scheduler and the volume controller set. Setting them for the first time is not
 * treated as an edit.
 */
const BINDING_FIELD = /\.spec\.(nodeName|volumeName|claimRef)$/;

export function comparesWithStart({ same, unchanged, gained }: ValueCheck): boolean {
  return (same ?? unchanged ?? gained) !== undefined;
}

/** `outcome` is the cluster now, and `start` the cluster when the work started. */
export function checkAgainstStart(check: ValueCheck, outcome: object, start: object): CheckResult {
  const { path, same, unchanged, gained } = check;
  const expectsNoChange = same ?? unchanged ?? true;
  const quality = same === undefined ? 'unchanged' : 'the same object';
  const expected = gained
    ? `gained exactly ${JSON.stringify(gained)}`
    : `is ${expectsNoChange ? '' : 'not '}${quality}`;
  const objectPaths = listObjectPaths(path, start);
  // The path must have existed at the start. Otherwise a misspelled path would pass as unchanged.
  const existed = checkExpectation({ path, exists: true }, start);
  if (!existed.ok) return { ...existed, expected };
  if (same !== undefined && objectPaths.length === 0)
    return { ok: false, path, expected, actual: 'not a Kubernetes object' };
  const listChanges = (): Change[] => {
    if (gained) return listGains(check, outcome, start);
    if (same !== undefined)
      return objectPaths.flatMap((objectPath) =>
        findDeletionOrReplacement(objectPath, outcome, start),
      );
    const paths = objectPaths.length > 0 ? objectPaths : [path];
    return paths.flatMap((comparedPath) => listEdits(comparedPath, check, outcome, start));
  };
  const [change] = listChanges();
  const actual = change ? `${change.kind}: ${change.what}` : 'unchanged';
  const ok = expectsNoChange === (change === undefined);
  // A deleted object never gets its UID back, so the goal can no longer be met.
  const isDeadEnd = same === true && !ok;
  return { ok, path, expected, actual, ...(change && { change }), ...(isDeadEnd && { isDeadEnd }) };
}

/**
 * Returns the paths of the Kubernetes objects at `path`. The bare path `objects` selects all
 * objects without an owner, except for `BOOKKEEPING` resources.
 */
function listObjectPaths(path: string, start: object): string[] {
  if (path === 'objects')
    return Object.keys(getByPath(start, path) ?? {})
      .filter((resource) => !BOOKKEEPING.includes(resource))
      .flatMap((resource) => listObjectPaths(`objects.${resource}.*`, start))
      .filter(
        (objectPath) => getByPath(start, `${objectPath}.metadata.ownerReferences.0`) === undefined,
      );
  const resource = /^(?:objects|select)\.([a-z]+)/.exec(path)?.[1];
  return getAllByPath(start, path)
    .filter(isKubeObject)
    .map(({ metadata: { namespace, name } }) => (namespace ? `${namespace}/${name}` : name))
    .map((key) => `objects.${resource}.${key}`);
}

function isKubeObject(value: unknown): value is KubeObject {
  return getByPath(value, 'metadata.uid') !== undefined;
}

function findDeletionOrReplacement(path: string, outcome: object, start: object): Change[] {
  const now = getByPath(outcome, path);
  if (!isKubeObject(now) || now.metadata.deletionTimestamp)
    return [{ kind: 'deleted', what: path }];
  const isSame = now.metadata.uid === getByPath(start, `${path}.metadata.uid`);
  return isSame ? [] : [{ kind: 'replaced', what: path }];
}

function listEdits(path: string, check: ValueCheck, outcome: object, start: object): Change[] {
  const base = check.path === 'objects' ? check.path : path;
  const exceptions = (check.except ?? []).map((field) =>
    `${base}.${toDottedPath(field)}`.split('.'),
  );
  /** Whether the field is at or below a path in `check.except`, where `*` matches any key. */
  function isExcepted(fieldPath: string): boolean {
    const keys = fieldPath.split('.');
    return exceptions.some(
      (exception) =>
        exception.length <= keys.length &&
        exception.every((key, i) => key === '*' || key === keys[i]),
    );
  }
  function compare(before: unknown, now: unknown, fieldPath: string): Change[] {
    const isNewBinding = before === undefined && BINDING_FIELD.test(fieldPath);
    if (before === now || isNewBinding || isExcepted(fieldPath)) return [];
    if (isKubeObject(before)) {
      if (
        !isKubeObject(now) ||
        now.metadata.deletionTimestamp !== before.metadata.deletionTimestamp
      )
        return [{ kind: 'deleted', what: fieldPath }];
      return compare(getWrittenFields(before), getWrittenFields(now), fieldPath);
    }
    // An absent value is the same as an empty map or list.
    const [oldFields, newFields] = [before ?? {}, now ?? {}] as [Fields, Fields];
    if (typeof oldFields !== 'object' || typeof newFields !== 'object')
      return [{ kind: 'changed', what: fieldPath }];
    return Object.keys({ ...oldFields, ...newFields }).flatMap((key) =>
      compare(oldFields[key], newFields[key], `${fieldPath}.${key}`),
    );
  }
  const read = path.includes('*') ? getAllByPath : getByPath;
  return compare(read(start, path), read(outcome, path), path);
}

/**
 * Returns the fields that a user edits. Leaves out the status, all metadata except labels, and the
 * `node.kubernetes.io/` taints, which the cluster maintains.
 */
function getWrittenFields(object: KubeObject): Fields {
  const fields = { ...object, status: null, metadata: { labels: object.metadata.labels } };
  if (object.kind !== 'Node') return fields;
  const { spec } = object as Node;
  const taints = spec?.taints?.filter(({ key }) => !key.startsWith('node.kubernetes.io/'));
  return { ...fields, spec: { ...spec, taints } };
}

/**
 * Returns the unexpected items that were added to a list, and the expected items that are missing.
 */
function listGains(check: ValueCheck, outcome: object, start: object): Change[] {
  const { path, gained = [], except = [] } = check;
  const read = (from: object) =>
    getAllByPath(from, path)
      .flatMap((value) => value ?? [])
      .map(String);
  const now = read(outcome);
  const allowed = [...read(start), ...gained, ...except];
  return [
    ...now
      .filter((item) => !allowed.includes(item))
      .map((what): Change => ({ kind: 'gained', what })),
    ...gained
      .filter((item) => !now.includes(item))
      .map((what): Change => ({ kind: 'missing', what })),
  ];
}
