/**
 * The goal checks that compare the cluster with what it was when the work started: `same` (the object
 * was not replaced), `unchanged` (its fields were not edited) and `gained` (a list got exactly these).
 */

import type { KubeObject, Node } from '../../sim/kube/types';
import { checkExpectation, getAllByPath, getByPath, toDottedPath } from '../outcome';
import type { Change, CheckResult, ValueCheck } from './types';

type Fields = Readonly<Record<string, unknown>>;

/** Resources that the cluster writes by itself, so that their changes are not the student's. */
const BOOKKEEPING = ['events', 'leases', 'endpoints', 'endpointslices', 'ipaddresses'];
/** The scheduler and the volume controller fill these in. */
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
  // A misspelled path must not count as something that was left alone.
  const existed = checkExpectation({ path, exists: true }, start);
  if (!existed.ok) return { ...existed, expected };
  if (same !== undefined && objectPaths.length === 0)
    return { ok: false, path, expected, actual: 'not a Kubernetes object' };
  const listChanges = (): Change[] => {
    if (gained) return listGains(check, outcome, start);
    if (same !== undefined)
      return objectPaths.flatMap((each) => findDeletionOrReplacement(each, outcome, start));
    const paths = objectPaths.length > 0 ? objectPaths : [path];
    return paths.flatMap((each) => listEdits(each, check, outcome, start));
  };
  const [change] = listChanges();
  const actual = change ? `${change.kind}: ${change.what}` : 'unchanged';
  const ok = expectsNoChange === (change === undefined);
  // A deleted object never gets its UID back, so the goal can no longer be met.
  const isDeadEnd = same === true && !ok;
  return { ok, path, expected, actual, ...(change && { change }), ...(isDeadEnd && { isDeadEnd }) };
}

/** The paths of the Kubernetes objects at `path`. `objects` alone finds all that have no owner. */
function listObjectPaths(path: string, start: object): string[] {
  if (path === 'objects')
    return Object.keys(getByPath(start, path) ?? {})
      .filter((resource) => !BOOKKEEPING.includes(resource))
      .flatMap((resource) => listObjectPaths(`objects.${resource}.*`, start))
      .filter((each) => getByPath(start, `${each}.metadata.ownerReferences.0`) === undefined);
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
  /** An exception covers all that is below it, and its `*` stands for any key. */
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

/** Leaves out what the cluster maintains: the status, most metadata, and the taints of conditions. */
function getWrittenFields(object: KubeObject): Fields {
  const fields = { ...object, status: null, metadata: { labels: object.metadata.labels } };
  if (object.kind !== 'Node') return fields;
  const { spec } = object as Node;
  const taints = spec?.taints?.filter(({ key }) => !key.startsWith('node.kubernetes.io/'));
  return { ...fields, spec: { ...spec, taints } };
}

/** The items that a list has gained although it should not, and those that it should have gained. */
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
