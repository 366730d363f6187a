/**
 * What a request does when etcd returns a value that is not a readable, valid object.
 *
 * Simplified:
 * - A value that cannot be decoded or decrypted fails the requests that read it from etcd, until
 *   etcdctl deletes or replaces it. If it went bad after the cache was filled, a list with
 *   `resourceVersion=0` still gets the old object. Watches skip it, where real ones stall.
 * - kubectl can read and delete an object without a UID or a valid spec, but components do not see
 *   it.
 */

import type { KubeObject } from '../../../kube/api/types';
import type { KeyValue } from '../../../kube/etcd-api/types';
import type { Kind } from '../kinds/kind';
import { findReadFailure, toFailureStatus } from '../storage/failures';
import type { InFlightRequest, Reply } from '../types';
import { type ApiServerContext, decodeStoredObject } from './etcdClient';
import { isUserRequest } from './requestInfo';
import { alreadyExistsStatus, toErrorReply } from './status';
import { updateRequest } from './updates';

/** Returns the response, or the request to go on with; null = the value is in order. */
export function handleUnreadableValue(
  { state }: ApiServerContext,
  inFlight: InFlightRequest,
  kv: KeyValue,
): Reply | InFlightRequest | null {
  const object = decodeStoredObject(kv);
  const failure = findReadFailure(state, kv.key, object);
  if (failure === null) return null;
  const { info, request } = inFlight;
  const kind = inFlight.kind as Kind; // routing has set the kind
  // Admission reads the namespace for requests of other kinds.
  const verb = kv.key.startsWith(kind.prefix) && info.subresource === '' ? info.verb : '';
  const named = withNameOfKey(kind, kv, object);
  if (verb === 'create') return toErrorReply(alreadyExistsStatus(kind, named.metadata.name));
  if (failure.step === 'validate' && verb === 'delete')
    return updateRequest(inFlight, {
      stage: 'storage',
      object: null,
      existing: named,
      isCurrent: true,
    });
  if (failure.step === 'validate' && verb === 'get' && isUserRequest(request))
    return updateRequest(inFlight, {
      existing: object,
      isCurrent: true,
      warnings: [...inFlight.warnings, failure.message],
    });
  return toErrorReply(toFailureStatus(failure));
}

/** One unreadable value fails a whole list, whatever its selectors. */
export function decodeListItems(
  { state }: ApiServerContext,
  { info, request, kind }: InFlightRequest,
  kvs: readonly KeyValue[],
): KubeObject[] | Reply {
  const items: KubeObject[] = [];
  for (const kv of kvs) {
    const object = decodeStoredObject(kv);
    const failure = findReadFailure(state, kv.key, object);
    if (failure === null) items.push(object);
    else if (failure.step !== 'validate') return toErrorReply(toFailureStatus(failure, true));
    else if (info.verb === 'deletecollection') {
      const named = withNameOfKey(kind as Kind, kv, object); // routing has set the kind
      if (named.metadata.name !== '') items.push(named);
    } else if (isUserRequest(request)) items.push(object);
  }
  return items;
}

/** Adds a warning for each invalid object that a list returns. */
export function withListWarnings(
  { state }: ApiServerContext,
  inFlight: InFlightRequest,
  { body }: Reply,
  kvs: readonly KeyValue[] = [],
): InFlightRequest {
  const items = new Set(Object(body).items);
  const added = kvs.flatMap((kv) => {
    const object = decodeStoredObject(kv);
    return (items.has(object) && findReadFailure(state, kv.key, object)?.message) || [];
  });
  return updateRequest(inFlight, { warnings: [...inFlight.warnings, ...added] });
}

function withNameOfKey(
  { prefix, isNamespaced }: Kind,
  { key }: KeyValue,
  object: KubeObject,
): KubeObject {
  const [first = '', second = ''] = key.slice(prefix.length).split('/');
  const names = isNamespaced ? { namespace: first, name: second } : { name: first };
  return { ...object, metadata: { ...object.metadata, ...names } };
}
