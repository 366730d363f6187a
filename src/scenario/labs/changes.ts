/** The checks that compare the cluster with what it was when the work started. */

import type { KubeObject, Node } from '../../sim/kube/types';
import { checkExpectation, getAllByPath, getByPath, toDottedPath } from '../outcome';
import type { Change, CheckResult, ValueCheck } from './types';

type Fields = Readonly<Record<string, unknown>>;

/** The cluster writes these by itself. */
const BOOKKEEPING = ['events', 'leases', 'endpoints', 'endpointslices', 'ipaddresses'];
/** The scheduler and the volume controller fill these in. */
const BINDING_FIELD = /\.spec\.(nodeName|volumeName|claimRef)$/;

export function comparesWithStart({ same, unchanged, gained }: ValueCheck): boolean {
  return (same ?? unchanged ?? gained) !== undefined;
}

export function checkAgainstStart(check: ValueCheck, outcome: object, start: object): CheckResult {
  const { path, same, unchanged, gained } = check;
  const holds = same ?? unchanged ?? true;
  const expected = gained
    ? `gained exactly ${JSON.stringify(gained)}`
    : `is ${holds ? '' : 'not '}${same === undefined ? 'unchanged' : 'the same object'}`;
  const objects = listObjectPaths(path, start);
  // A misspelled path must not count as something that was left alone.
  const existed = checkExpectation({ path, exists: true }, start);
  if (!existed.ok) return { ...existed, expected };
  if (same !== undefined && objects.length === 0)
    return { ok: false, path, expected, actual: 'not a Kubernetes object' };
  const [change] = gained
    ? listGains(check, outcome, start)
    : (objects.length > 0 ? objects : [path]).flatMap((each) =>
        same === undefined
          ? listEdits(each, check, outcome, start)
          : listLosses(each, outcome, start),
      );
  const actual = change ? `${change.kind}: ${change.what}` : 'unchanged';
  const ok = holds === (change === undefined);
  const isDeadEnd = same === true && !ok;
  return { ok, path, expected, actual, ...(change && { change }), ...(isDeadEnd && { isDeadEnd }) };
}

/** The paths of the Kubernetes objects that `path` finds. `objects` finds those that have no owner. */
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

function listLosses(path: string, outcome: object, start: object): Change[] {
  const now = getByPath(outcome, path);
  if (!isKubeObject(now) || now.metadata.deletionTimestamp)
    return [{ kind: 'deleted', what: path }];
  const isSame = now.metadata.uid === getByPath(start, `${path}.metadata.uid`);
  return isSame ? [] : [{ kind: 'replaced', what: path }];
}

function listEdits(path: string, check: ValueCheck, outcome: object, start: object): Change[] {
  const base = check.path === 'objects' ? check.path : path;
  const exceptions = (check.except ?? []).map((each) => `${base}.${toDottedPath(each)}`.split('.'));
  function compare(before: unknown, now: unknown, what: string): Change[] {
    const keys = what.split('.');
    const isExcepted = exceptions.some(
      (each) => each.length <= keys.length && each.every((key, i) => [keys[i], '*'].includes(key)),
    );
    if (before === now || isExcepted || (before === undefined && BINDING_FIELD.test(what)))
      return [];
    if (isKubeObject(before))
      return isKubeObject(now) &&
        now.metadata.deletionTimestamp === before.metadata.deletionTimestamp
        ? compare(getWrittenFields(before), getWrittenFields(now), what)
        : [{ kind: 'deleted', what }];
    const [a, b] = [before ?? {}, now ?? {}] as [Fields, Fields];
    if (typeof a !== 'object' || typeof b !== 'object') return [{ kind: 'changed', what }];
    return Object.keys({ ...a, ...b }).flatMap((key) => compare(a[key], b[key], `${what}.${key}`));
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

function listGains(check: ValueCheck, outcome: object, start: object): Change[] {
  const { path, gained = [], except = [] } = check;
  const read = (from: object) =>
    getAllByPath(from, path)
      .flatMap((value) => value ?? [])
      .map(String);
  const now = read(outcome);
  const allowed = [...read(start), ...gained, ...except];
  return [
    ...now.filter((it) => !allowed.includes(it)).map((what): Change => ({ kind: 'gained', what })),
    ...gained.filter((it) => !now.includes(it)).map((what): Change => ({ kind: 'missing', what })),
  ];
}
