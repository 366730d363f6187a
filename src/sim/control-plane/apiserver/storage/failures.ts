/** Values that a server cannot decrypt or decode, or that no server would have written. */

import { INVALID_OBJECT_NOTE } from '../../../kube/api/api';
import type { KubeObject, Status } from '../../../kube/api/types';
import { findKindByEtcdKey } from '../kinds';
import { getUnusualValue } from '../server/etcdClient';
import { internalErrorStatus, serverErrorStatus } from '../server/status';
import type { ApiServerState, ReadFailure } from '../types';
import { getTransformError, getWriteKey, isSameKey } from './transformers';

function findResource(key: string) {
  const [, , group = '', resource = ''] = key.split('/');
  return (
    findKindByEtcdKey(key) ?? (group.includes('.') ? { apiVersion: `${group}/`, resource } : null)
  );
}

/** `object` is the decoded value of the key. */
export function findReadFailure(
  { options: { encryption } }: ApiServerState,
  key: string,
  object: KubeObject,
): ReadFailure | null {
  const value = getUnusualValue(object);
  if (value === undefined && encryption === undefined) return null;
  const message = getTransformError(encryption, findResource(key), value?.encryptedWith ?? null);
  if (message) return { key, step: 'transform', message };
  if (value?.error) return { key, step: 'decode', message: value.error };
  if (!value?.flaw) return null;
  return {
    key,
    step: 'validate',
    message: `Orrery: ${key} is not a valid object (${value.flaw}); ${INVALID_OBJECT_NOTE}`,
  };
}

/** A value that another key wrote is rewritten even by an update that changes nothing. */
export function isStale(
  { options: { encryption } }: ApiServerState,
  kind: Parameters<typeof getWriteKey>[1],
  object: KubeObject,
): boolean {
  return (
    encryption !== undefined &&
    !isSameKey(getWriteKey(encryption, kind), getUnusualValue(object)?.encryptedWith ?? null)
  );
}

function formatListError({ key, step, message }: ReadFailure): string {
  return step === 'transform' ? `unable to transform key "${key}": ${message}` : message;
}

export function toFailureStatus(failure: ReadFailure, isList = false): Status {
  const message = isList ? formatListError(failure) : failure.message;
  return (failure.step === 'transform' ? serverErrorStatus : internalErrorStatus)(message);
}

/** The line that the cacher of each unreadable built-in resource logs every second. */
export function describeCacheFailures({ cache }: ApiServerState): string[] {
  const lines = new Map<string, string>();
  for (const failure of cache.unreadable) {
    const kind = findKindByEtcdKey(failure.key);
    if (kind === null || failure.step === 'validate' || lines.has(kind.prefix)) continue;
    const group = kind.apiVersion.replace(/\/?[^/]*$/, '');
    lines.set(
      kind.prefix,
      `cacher (${kind.resource}${group && `.${group}`}): unexpected ListAndWatch error: failed to list *${group.split('.')[0] || 'core'}.${kind.kind}: ${formatListError(failure)}; reinitializing...`,
    );
  }
  return [...lines.values()];
}
