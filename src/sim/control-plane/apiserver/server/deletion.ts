/**
 * Object deletion: immediately, after a grace period, or once the last finalizer is removed
 * (registry/rest/delete.go, store.go).
 *
 * Simplified: A collection delete stops only at a failed precondition.
 */

import { extend } from '../../../base/kernel/update';
import type { ApiRequest } from '../../../kube/api/api';
import { buildApiPath } from '../../../kube/api/api';
import { formatTimestamp, toRunMicros } from '../../../kube/api/time';
import type {
  Condition,
  KubeList,
  KubeObject,
  Namespace,
  ObjectMeta,
  Pod,
  Status,
} from '../../../kube/api/types';
import { FOREGROUND_FINALIZER, ORPHAN_FINALIZER } from '../../../kube/api/wellKnownNames';
import { type CustomResourceDefinition, crdKind } from '../kinds/crdKind';
import { eventKind, isEventKind } from '../kinds/eventKind';
import { type Kind, withField } from '../kinds/kind';
import { isNamespaceFinalized } from '../kinds/namespaceKind';
import { SYSTEM_PRIORITY_CLASSES } from '../kinds/priorityClassKind';
import type { InFlightRequest, Reply, StageResult } from '../types';
import { markCrdTerminating } from './crdControllers';
import type { ApiServerContext } from './etcdClient';
import { setInFlight } from './fairness';
import { type DeleteOptions, formatItemDeleteQuery, getDeleteOptions } from './requestOptions';
import { conflictStatus, forbiddenStatus } from './status';
import { updateRequest } from './updates';

/**
 * Returns the object marked for deletion, null to remove it now, or a Status that rejects the
 * request.
 */
export function prepareDeletion(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  kind: Kind,
  before: KubeObject,
): KubeObject | Status | null {
  const { name } = before.metadata;
  if (
    kind.type === 'PriorityClass' &&
    SYSTEM_PRIORITY_CLASSES.some((systemClass) => systemClass.name === name)
  )
    return forbiddenStatus(kind, name, 'this is a system priority class and cannot be deleted');
  const options = getDeleteOptions(inFlight);
  const preconditionError = checkPreconditions(kind, before, options);
  if (preconditionError !== null) return preconditionError;
  if (kind === crdKind && before.metadata.deletionTimestamp === undefined)
    return markCrdTerminating(ctx, before as CustomResourceDefinition);
  const finalizers = getGcFinalizers(kind, before.metadata.finalizers ?? [], options);
  if (kind.type === 'Namespace') {
    if (before.metadata.deletionTimestamp === undefined)
      return withFinalizers(markNamespaceTerminating(ctx, before as Namespace), finalizers);
    if (!isNamespaceFinalized(before as Namespace)) return before;
  }
  const isEvicted = inFlight.info.subresource === 'eviction';
  const target = isEvicted ? addEvictionCondition(ctx, before as Pod) : before;
  const graceful = kind.grace === null ? null : applyGracePeriod(ctx, target, kind.grace, options);
  if (graceful === before) return before;
  if (graceful !== null) return withFinalizers(graceful, finalizers);
  if (finalizers.length === 0) return null;
  return withFinalizers(markDeletedNow(ctx, target), finalizers);
}

/**
 * Records on the pod why it is terminating (core/pod/storage/eviction.go,
 * addConditionAndDeletePod).
 */
function addEvictionCondition({ state, now }: ApiServerContext, pod: Pod): KubeObject {
  const condition: Condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
    lastTransitionTime: formatTimestamp(state.epoch, now),
  };
  if (pod.status.conditions?.some(({ reason }) => reason === condition.reason)) return pod;
  const others = (pod.status.conditions ?? []).filter(({ type }) => type !== condition.type);
  return withField(pod, 'status', { ...pod.status, conditions: [...others, condition] });
}

/** Returns a conflict if a precondition is not met, otherwise null. */
function checkPreconditions(
  kind: Kind,
  { metadata }: KubeObject,
  { preconditions = {} }: DeleteOptions,
) {
  const { uid, resourceVersion } = preconditions;
  if (uid === undefined && resourceVersion === undefined) return null;
  const { name } = metadata;
  const checks = [
    ['UID', uid, metadata.uid, 'deleted and then recreated'],
    ['ResourceVersion', resourceVersion, metadata.resourceVersion, 'modified'],
  ] as const;
  const failed = checks.find(
    ([, expected, actual]) => expected !== undefined && expected !== actual,
  );
  if (failed === undefined) return null;
  const [field, expected, actual, cause] = failed;
  // The storage of these kinds has its own check.
  if (kind.type === 'Namespace' || kind === crdKind)
    return conflictStatus(
      kind,
      name,
      `Precondition failed: ${field} in precondition: ${expected}, ${field} in object meta: ${actual}`,
    );
  const detail = `the ${field} in the precondition (${expected}) does not match the ${field} in record (${actual}). The object might have been ${cause}`;
  // This error names the kind, not the resource.
  return conflictStatus(
    { ...(isEventKind(kind) ? eventKind : kind), resource: kind.kind },
    name,
    detail,
  );
}

/**
 * A deleted namespace stays until its controller has emptied it (core/namespace/storage, Delete).
 */
function markNamespaceTerminating({ state, now }: ApiServerContext, before: Namespace): KubeObject {
  const metadata = { ...before.metadata, deletionTimestamp: formatTimestamp(state.epoch, now) };
  return { ...before, metadata, status: { ...before.status, phase: 'Terminating' } } as Namespace;
}

/**
 * These APIs predate the garbage collector, so their pods are orphaned by default
 * (DefaultGarbageCollectionPolicy).
 */
const ORPHAN_BY_DEFAULT_KINDS = new Set(['Job', 'ReplicationController']);

/**
 * Only Jobs have this warning, and it is issued before the lookup (batch/job/storage,
 * deleteOptionWarnings).
 */
export function getDeletionWarning(inFlight: InFlightRequest): string {
  if (inFlight.kind?.type !== 'Job' || inFlight.request.method !== 'DELETE') return '';
  const { propagationPolicy, orphanDependents } = getDeleteOptions(inFlight);
  return (propagationPolicy ?? orphanDependents) === undefined
    ? 'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning'
    : '';
}

/**
 * Finalizers tell the garbage collector whether to orphan the dependents or delete them first
 * (deletionFinalizersForGarbageCollection).
 */
function getGcFinalizers(
  kind: Kind,
  before: readonly string[],
  { propagationPolicy, orphanDependents }: DeleteOptions,
): readonly string[] {
  // Nothing would ever remove a finalizer from an Event (core/event/strategy.go,
  // DefaultGarbageCollectionPolicy).
  if (isEventKind(kind)) return before;
  const policy = propagationPolicy ?? (orphanDependents === true ? 'Orphan' : '');
  const policyFinalizer =
    policy === 'Orphan' ? ORPHAN_FINALIZER : policy === 'Foreground' ? FOREGROUND_FINALIZER : '';
  // Without a policy, the existing finalizers apply, or else the kind's default.
  const others = before.filter(
    (finalizer) => finalizer !== ORPHAN_FINALIZER && finalizer !== FOREGROUND_FINALIZER,
  );
  if (policy === '' && orphanDependents === undefined)
    return ORPHAN_BY_DEFAULT_KINDS.has(kind.type) && others.length === before.length
      ? [...before, ORPHAN_FINALIZER]
      : before;
  return policyFinalizer === '' ? others : [...others, policyFinalizer];
}

function withFinalizers(object: KubeObject, finalizers: readonly string[]): KubeObject {
  const { finalizers: before = [], ...metadata } = object.metadata;
  if (before.join() === finalizers.join()) return object;
  return { ...object, metadata: finalizers.length === 0 ? metadata : { ...metadata, finalizers } };
}

/**
 * Starts the grace period. A repeated delete can only shorten it. Returns null if the period is
 * already zero.
 */
function applyGracePeriod(
  { state, now }: ApiServerContext,
  before: KubeObject,
  getGracePeriod: NonNullable<Kind['grace']>,
  { gracePeriodSeconds }: DeleteOptions,
): KubeObject | null {
  const requested =
    gracePeriodSeconds !== undefined && gracePeriodSeconds < 0 ? 1 : gracePeriodSeconds;
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = before.metadata;
  const { epoch } = state;
  if (deletionTimestamp === undefined)
    return markDeleted(
      before,
      getGracePeriod(before, requested),
      (seconds) => now + seconds * MICROS_PER_SECOND,
      epoch,
    );
  if (deletionGracePeriodSeconds === 0) return null;
  if (requested === undefined || requested >= deletionGracePeriodSeconds) return before;
  const since =
    toRunMicros(epoch, deletionTimestamp) - deletionGracePeriodSeconds * MICROS_PER_SECOND;
  return markDeleted(before, requested, (seconds) => since + seconds * MICROS_PER_SECOND, epoch);
}
const MICROS_PER_SECOND = 1_000_000;

function markDeletedNow({ state, now }: ApiServerContext, before: KubeObject): KubeObject {
  const { deletionTimestamp, deletionGracePeriodSeconds } = before.metadata;
  if (deletionTimestamp === undefined) return markDeleted(before, 0, () => now, state.epoch);
  // The first delete of a namespace or a definition sets no grace period.
  return deletionGracePeriodSeconds === undefined
    ? { ...before, metadata: { ...before.metadata, deletionGracePeriodSeconds: 0 } }
    : before;
}

function markDeleted(
  before: KubeObject,
  seconds: number,
  getDeletionTime: (seconds: number) => number,
  epoch: number,
): KubeObject {
  const { generation, deletionTimestamp } = before.metadata;
  const isNew = generation !== undefined && deletionTimestamp === undefined;
  const metadata: ObjectMeta = extend(before.metadata, {
    deletionTimestamp: formatTimestamp(epoch, getDeletionTime(seconds)),
    deletionGracePeriodSeconds: seconds,
    ...(isNew && { generation: generation + 1 }),
  });
  return { ...before, metadata };
}

/**
 * True if an object marked for deletion has no grace period or finalizers left
 * (ShouldDeleteDuringUpdate).
 */
export function isReadyForRemoval(object: KubeObject): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, finalizers = [] } = object.metadata;
  if (deletionTimestamp === undefined || deletionGracePeriodSeconds > 0) return false;
  return (
    finalizers.length === 0 &&
    (object.kind !== 'Namespace' || isNamespaceFinalized(object as Namespace))
  );
}

/** Deletes a collection by sending one loopback request per object in the list from etcd. */
export function deleteCollection(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  kind: Kind,
): StageResult {
  const { request, info } = inFlight;
  const list = inFlight.object as unknown as KubeList; // The mutation stage has waited for the list.
  const { items } = list;
  if (items.length === 0) return { event: 'ANSWERED', reply: { code: 200, body: list } };
  const query = formatItemDeleteQuery(info);
  // The real server deletes in order, and stops at the first failure.
  const options = getDeleteOptions(inFlight);
  const failsAt = items.findIndex((item) => checkPreconditions(kind, item, options) !== null);
  const requests = (failsAt < 0 ? items : items.slice(0, failsAt + 1)).map(
    ({ metadata: { name, namespace } }, i): ApiRequest => ({
      ...request,
      id: `${request.id}/${i}`,
      client: ctx.self,
      path: `${buildApiPath(kind, { namespace, name })}?${query}`,
    }),
  );
  // The list is the response, and is sent when the last delete finishes.
  return { event: 'WAITS', requests };
}

/**
 * Returns the collection request and its response if this was its last delete; otherwise null. The
 * response is the first failure other than NotFound, or else the list.
 */
export function finishCollectionItem(
  ctx: ApiServerContext,
  { request, info }: InFlightRequest,
  outcome: Reply,
): { readonly inFlight: InFlightRequest; readonly reply: Reply } | null {
  const { state } = ctx;
  const id = request.id.slice(0, request.id.lastIndexOf('/'));
  const inFlight = state.inFlight.find((other) => other.request.id === id);
  const isLast = !state.inFlight.some((other) => other.request.id.startsWith(`${id}/`));
  if (inFlight === undefined) return null;
  const hasFailed = info.verb === 'delete' && outcome.code >= 400 && outcome.code !== 404;
  const failure = inFlight.lastResponse ?? (hasFailed ? outcome : undefined);
  if (isLast) return { inFlight, reply: failure ?? { code: 200, body: inFlight.object ?? {} } };
  if (failure !== inFlight.lastResponse)
    setInFlight(ctx, inFlight.request, updateRequest(inFlight, { lastResponse: failure }));
  return null;
}
