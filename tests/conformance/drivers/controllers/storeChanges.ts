/** Turns etcd's history into the creations, updates and deletions that the vectors count. */

import { KINDS } from '../../../../src/sim/control-plane/apiserver/kinds';
import type { KubeObject } from '../../../../src/sim/kube/api/types';
import type { KeyChange } from '../../../../src/sim/kube/etcd-api/types';
import { getObjectRef } from './refs';

/** One change in the store, in the vectors' terms. */
export interface StoreChange {
  readonly what: 'create' | 'update' | 'delete' | 'remove';
  /** For example `Pod default/web-0`. */
  readonly ref: string;
  readonly object: KubeObject;
  /** A step of the case made the change, not a controller. */
  readonly isByClient: boolean;
}

const IGNORED_KINDS = new Set(['Event', 'Lease', 'ControllerRevision']);
/** The control plane's own namespaces exist here, but not in the vectors. */
const SYSTEM_NAMESPACE = /^kube-(system|public|node-lease)$/;

export function listStoreChanges(
  changes: Iterable<KeyChange>,
  startRevision: number,
  clientRevisions: ReadonlySet<number>,
): StoreChange[] {
  const known = new Map<string, KubeObject>();
  const found: StoreChange[] = [];
  for (const change of changes) {
    const { key, mod } = change.kv;
    const storeChange = toStoreChange(change, known.get(key));
    if (storeChange === null) continue;
    const { kind, metadata } = storeChange.object;
    known.set(key, storeChange.object);
    const isSystemAccount =
      kind === 'ServiceAccount' && SYSTEM_NAMESPACE.test(metadata.namespace ?? '');
    if (mod > startRevision && !isSystemAccount)
      found.push({ ...storeChange, isByClient: clientRevisions.has(mod) });
  }
  return found;
}

function toStoreChange(
  { type, kv }: KeyChange,
  before: KubeObject | undefined,
): Omit<StoreChange, 'isByClient'> | null {
  const kind = KINDS.find(({ prefix }) => kv.key.startsWith(prefix));
  if (kind === undefined || IGNORED_KINDS.has(kind.kind)) return null;
  if (type === 'DELETE')
    return before === undefined
      ? null
      : { what: 'remove', ref: getObjectRef(before), object: before };
  const object = parseStoredObject(kv);
  const isMarked =
    object.metadata.deletionTimestamp !== undefined &&
    before?.metadata.deletionTimestamp === undefined;
  const what = kv.version === 1 ? 'create' : isMarked ? 'delete' : 'update';
  return { what, ref: getObjectRef(object), object };
}

/** `settle` lists all changes again after each round, so each version is parsed only once. */
const parsedObjects = new WeakMap<KeyChange['kv'], KubeObject>();

function parseStoredObject(kv: KeyChange['kv']): KubeObject {
  const object = parsedObjects.get(kv) ?? (JSON.parse(kv.value) as KubeObject);
  parsedObjects.set(kv, object);
  return object;
}
