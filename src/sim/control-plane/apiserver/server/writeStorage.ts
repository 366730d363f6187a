/**
 * Stores a write and builds its reply. Each write is one etcd transaction, which is retried after
 * a concurrent update.
 */

import { isSameJson } from '../../../base/kernel/json';
import type { KubeObject } from '../../../kube/api/types';
import { isEventKind } from '../kinds/eventKind';
import type { Kind } from '../kinds/kind';
import { isStale } from '../storage/failures';
import { getWriteKey } from '../storage/transformers';
import type { InFlightRequest, Reply, StageResult } from '../types';
import { countImpliedRead } from './counters';
import { isReadyForRemoval } from './deletion';
import {
  type ApiServerContext,
  buildOptimisticTxn,
  callEtcd,
  withResourceVersion,
} from './etcdClient';
import { acquireEventLease } from './housekeeping';
import { spendIdentity } from './objectIdentity';
import { getRegistryKey } from './reading';
import { getDeleteOptions, isDryRun } from './requestOptions';
import { WAITS } from './stageResults';
import {
  alreadyExistsStatus,
  deletedStatus,
  internalErrorStatus,
  rejectWith,
  SUCCESS_STATUS,
} from './status';
import { toScale } from './subresources';
import { updateRequest } from './updates';

export function runStorageStage(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const { object, existing, request, info } = inFlight;
  const kind = inFlight.kind as Kind; // routing has set the kind
  const isNew = existing === null;
  const resourceVersion = inFlight.sent?.metadata.resourceVersion ?? '';
  if (
    info.verb === 'create' &&
    isNew &&
    /^\d*[1-9]\d*$/.test(resourceVersion) &&
    !isDryRun(inFlight)
  )
    return rejectWith(
      internalErrorStatus('resourceVersion should not be set on objects to be created'),
    );
  // A no-op update writes nothing and uses no revision.
  if (
    !isNew &&
    object !== null &&
    isSameJson(object, existing) &&
    !isReadyForRemoval(object) &&
    !isStale(ctx.state, kind, existing)
  )
    return { event: 'ANSWERED', reply: buildWriteReply(inFlight, existing) };
  if (isDryRun(inFlight)) return finishDryRun(ctx, inFlight, kind);
  const lease = isEventKind(kind) && object !== null ? acquireEventLease(ctx) : 0;
  if (lease === null) return WAITS;
  const { name, namespace = '' } = (object ?? existing)?.metadata ?? {};
  const key = getRegistryKey(kind, namespace, name ?? '');
  const revision = Number(existing?.metadata.resourceVersion ?? 0);
  // A pod with no grace period is marked first and removed by the next write.
  const shouldRemove = object === null || (info.verb !== 'delete' && isReadyForRemoval(object));
  if (inFlight.newObject) spendIdentity(ctx, inFlight.newObject);
  callEtcd(
    ctx,
    buildOptimisticTxn(
      key,
      shouldRemove ? null : object,
      revision,
      lease,
      getWriteKey(ctx.state.options.encryption, kind),
    ),
    'write',
    request.id,
  );
  return WAITS;
}

/** No transaction finds out whether the name is taken, so it is looked up (registry/dryrun.go). */
function finishDryRun(ctx: ApiServerContext, inFlight: InFlightRequest, kind: Kind): StageResult {
  const { object, existing, info, isCurrent } = inFlight;
  const name = object?.metadata.name ?? '';
  const needsLookup = existing === null && !isCurrent;
  if (needsLookup) countImpliedRead(ctx, inFlight);
  const taken = needsLookup
    ? ctx.state.cache.objects.get(getRegistryKey(kind, info.namespace, name))
    : undefined;
  if (taken === undefined)
    return { event: 'ANSWERED', reply: buildWriteReply(inFlight, object ?? existing) };
  const error = alreadyExistsStatus(kind, name);
  const prefix = taken.metadata.deletionTimestamp === undefined ? '' : 'object is being deleted: ';
  return rejectWith({ ...error, message: `${prefix}${error.message}` });
}

/**
 * Handles a successful transaction. Returns the response, or the request if it has another write to
 * make.
 */
export function completeWrite(
  _ctx: ApiServerContext,
  inFlight: InFlightRequest,
  revision: number,
): Reply | InFlightRequest {
  const { object, existing, info } = inFlight;
  const stored = withResourceVersion((object ?? existing) as KubeObject, revision); // one of the two was written
  if (info.verb === 'delete' && object !== null && isRemovedByDelete(object))
    return updateRequest(inFlight, { object: null, existing: stored, isCurrent: true });
  return buildWriteReply(inFlight, stored);
}

/** The delete that marks a namespace never removes it (core/namespace/storage, Delete). */
function isRemovedByDelete(marked: KubeObject | null): boolean {
  return marked === null || (marked.kind !== 'Namespace' && isReadyForRemoval(marked));
}

function buildWriteReply(inFlight: InFlightRequest, object: KubeObject | null): Reply {
  const { info, existing } = inFlight;
  const kind = inFlight.kind as Kind; // routing has set the kind
  const stored = object as KubeObject; // there is always an object to report
  const { name, uid } = stored.metadata;
  if (info.subresource === 'binding' || info.subresource === 'eviction')
    return { code: 201, body: { ...SUCCESS_STATUS, code: 201 } };
  if (info.verb === 'delete' && inFlight.object === null && !kind.returnsDeleted)
    return { code: 200, body: deletedStatus(kind, name, uid) };
  // Only this legacy option gets 202 for an object that stays (endpoints/handlers/delete.go).
  if (
    info.verb === 'delete' &&
    !isRemovedByDelete(inFlight.object) &&
    getDeleteOptions(inFlight).orphanDependents === false
  )
    return { code: 202, body: stored };
  const isNew = existing === null;
  return { code: isNew ? 201 : 200, body: toResponseObject(inFlight, stored) };
}

function toResponseObject({ info, kind }: InFlightRequest, object: KubeObject): KubeObject {
  if (info.subresource === 'scale') return toScale(object, kind);
  if (object.metadata.resourceVersion !== '') return object;
  // A dry run has no resourceVersion, and Go omits empty strings.
  const { resourceVersion: _, ...metadata } = object.metadata;
  return { ...object, metadata } as KubeObject;
}
