/**
 * The form in which the simulated servers store objects: JSON without the resourceVersion, with
 * packed managedFields and the name of the encryption key. `realValue.ts` has the real form.
 */

import { assert } from '../../kernel/assert';
import { extend } from '../../kernel/update';
import type { KubeObject } from '../../kube/types';
import { findKindByEtcdKey } from '../kinds';
import { packEntry, unpackEntry } from '../managed-fields/fieldSets';
import { decodeKind } from '../server/decoding';
import type { EncryptionKey } from './transformers';

export interface StoredValue {
  /** An empty object of the key's kind if there is an `error`. */
  readonly object: KubeObject;
  readonly encryptedWith: EncryptionKey | null;
  /** Go's error for a value that cannot be decoded. */
  readonly error?: string;
  /** Why no server would have written this object. Components never see it. */
  readonly flaw?: string;
}

const KEY_FIELD = 'k8s:enc';
const MASTER_LEASE =
  /^\{"apiVersion":"v1","kind":"Endpoints","metadata":\{"name":("[^"]*")\},"subsets":\[\{"addresses":\[\{"ip":\1\}\]\}\]\}$/;

export function toModelValue({ object, encryptedWith }: StoredValue): string {
  const managedFields = object.metadata.managedFields?.map(packEntry);
  const metadata = extend(object.metadata, { resourceVersion: undefined, managedFields });
  // No client can set an unknown field of the metadata.
  if (encryptedWith) Object.assign(metadata, { [KEY_FIELD]: encryptedWith });
  const value = JSON.stringify({ ...object, metadata });
  // V8 returns the text in pieces, which take twice the memory until it is first read.
  assert(value.startsWith('{'), 'a stored object is a JSON object');
  return value;
}

/** Returns null for a value that no simulated server wrote under this key. */
export function parseModelValue(key: string, value: string): StoredValue | null {
  try {
    const object = JSON.parse(value);
    if (key.startsWith('/registry/masterleases/'))
      return MASTER_LEASE.test(value) ? { object, encryptedWith: null } : null;
    const { [KEY_FIELD]: encryptedWith = null, ...metadata } = object.metadata;
    if (!belongsUnder(key, object) || 'resourceVersion' in metadata) return null;
    object.metadata = metadata;
    if (metadata.managedFields?.length > 0)
      metadata.managedFields = metadata.managedFields.map(unpackEntry);
    else if (JSON.stringify(JSON.parse(value)) !== value || !isComplete(key, object)) return null;
    return { object, encryptedWith };
  } catch {
    // It is not JSON, or has no metadata, or its managedFields are not packed.
    return null;
  }
}

export function belongsUnder(key: string, { apiVersion, kind, metadata }: KubeObject): boolean {
  const builtIn = findKindByEtcdKey(key);
  const { namespace, name } = metadata;
  const path = (builtIn?.isNamespaced ?? namespace) ? `${namespace}/${name}` : name;
  if (builtIn) return kind === builtIn.kind && key === builtIn.prefix + path;
  const [group = ''] = apiVersion.split('/');
  return group.includes('.') && key === `/registry/${group}/${key.split('/')[3]}/${path}`;
}

/** Whether an object has the parts that every create adds. */
function isComplete(key: string, object: KubeObject): boolean {
  const kind = findKindByEtcdKey(key);
  const { value, error } = decodeKind(kind ?? { kind: 'CustomResource' }, object);
  if (error !== '' || !object.metadata.uid || !object.metadata.creationTimestamp) return false;
  if (kind?.validate(object, null).some(({ reason }) => reason === 'FieldValueRequired'))
    return false;
  if (
    object.metadata.ownerReferences?.some(
      (owner) => !(owner.apiVersion && owner.kind && owner.name && owner.uid),
    )
  )
    return false;
  const created = Object(kind?.prepareForCreate(kind.applyDefaults(value as KubeObject)));
  return hasFields(Object(object).spec, created.spec) && (!created.status || 'status' in object);
}

function hasFields(actual: unknown, expected: unknown): boolean {
  if (typeof expected !== 'object' || expected === null) return true;
  // A namespace loses its finalizers before it is removed.
  return (
    actual != null &&
    Object.entries(expected).every(
      ([name, field]) => name === 'finalizers' || hasFields(Object(actual)[name], field),
    )
  );
}
