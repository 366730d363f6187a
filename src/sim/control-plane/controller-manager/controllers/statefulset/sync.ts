/** The steps of a StatefulSet's reconcile. `statefulSetChart` decides which of them run. */

import { isSameJson } from '../../../../base/kernel/json';
import { aggregateErrors } from '../../../../base/text/goFormat';
import { isReady } from '../../../../kube/api/conditions';
import { isPodTerminal } from '../../../../kube/api/pods';
import { hasChange, isFeatureEnabled } from '../../../../kube/api/release';
import type { ControllerRevision, Pod, StatefulSet } from '../../../../kube/api/types';
import {
  getCached,
  listControlledBy,
  listOrphans,
} from '../../../../kube/controller-runtime/caches';
import {
  callApi,
  failSync,
  type SyncContext,
  type SyncTask,
} from '../../../../kube/controller-runtime/controller';
import {
  buildUpdateRequest,
  claimObjects,
} from '../../../../kube/controller-runtime/controllerRef';
import { getTimeUntilAvailable, slowStartBatch } from '../../../../kube/controller-runtime/pods';
import {
  claimControllerRevisions,
  createControllerRevision,
  deleteControllerRevisions,
  getRevisionHash,
  matchesCurrentTemplate,
  updateControllerRevision,
} from '../controllerRevisions';
import { resolveIntOrPercent } from '../deployment/rollout';
import {
  createClaims,
  createStatefulPod,
  deleteStatefulPod,
  getOrdinal,
  getParentNameAndOrdinal,
  hasStaleClaim,
  isInOrdinalRange,
  newStatefulSetPod,
  updateClaimOwners,
  updateStatefulPod,
} from './podControl';

const CACHE = 'statefulsets';

export interface StatefulSetSync {
  readonly ctx: SyncContext<null>;
  readonly statefulSet: StatefulSet;
  readonly isOrdered: boolean;
  pods: readonly Pod[];
  revisions: readonly ControllerRevision[];
  /**
   * The revision before the update, and the revision of the current template. Usually they are the
   * same.
   */
  current: ControllerRevision;
  update: ControllerRevision;
  collisionCount: number;
  /** One pod for each ordinal. A pod that does not exist yet has no phase. */
  replicas: readonly Pod[];
  /** Pods outside the range of ordinals, highest first. */
  condemned: readonly Pod[];
  /** With ordered management, the first of `replicas` that is not healthy. */
  blocker: Pod | null;
  /** Result of the latest `PodStep`. */
  outcome: string | null;
  /** Pods deleted in this sync to be recreated at the new revision. */
  readonly replaced: Pod[];
}

/**
 * Yields an error message, '' to continue, or null if there is no error but ordered processing must
 * stop here.
 */
type PodStep = SyncTask<string | null>;

export function startSync(ctx: SyncContext<null>): StatefulSetSync | null {
  const statefulSet = getCached(ctx.caches, CACHE, ctx.key);
  if (statefulSet === null) return null;
  const isOrdered = statefulSet.spec.podManagementPolicy !== 'Parallel';
  const replaced: Pod[] = [];
  // `claimPodsAndRevisions` is the first step, and sets the other fields.
  return { ctx, statefulSet, isOrdered, blocker: null, outcome: '', replaced } as StatefulSetSync;
}

export function* claimPodsAndRevisions(state: StatefulSetSync): SyncTask {
  const { ctx, statefulSet } = state;
  const { caches, key } = ctx;
  const { uid, name, namespace } = statefulSet.metadata;
  const revisions = yield* claimControllerRevisions(ctx, statefulSet, CACHE);
  const candidates = [
    ...listControlledBy(caches, 'pods', uid),
    ...listOrphans(caches, 'pods', namespace),
  ];
  const isMember = ({ metadata }: Pod) => getParentNameAndOrdinal(metadata.name).parent === name;
  const pods = yield* claimObjects(
    ctx,
    'pods',
    statefulSet,
    CACHE,
    candidates,
    undefined,
    isMember,
  );
  const { update, collisionCount } = yield* getUpdateRevision(statefulSet, revisions);
  state.pods = pods;
  state.revisions = revisions;
  state.update = update;
  state.collisionCount = collisionCount;
  state.current =
    revisions.find(({ metadata }) => metadata.name === statefulSet.status.currentRevision) ??
    update;
  state.replicas = listReplicas(state);
  state.condemned = pods
    .filter((pod) => getOrdinal(pod) >= 0 && !isInOrdinalRange(statefulSet, pod))
    .sort((a, b) => getOrdinal(b) - getOrdinal(a));
  // No event fires when a ready pod becomes available, so requeue for that time.
  const waits = pods.flatMap(
    (pod) => getTimeUntilAvailable(pod, statefulSet.spec.minReadySeconds ?? 0, ctx) || [],
  );
  if (waits.length > 0) ctx.enqueue(key, Math.min(...waits));
}

/** Writes the status, deletes unused revisions, and reports the errors of the whole sync. */
export function* updateStatus(state: StatefulSetSync): SyncTask {
  const { statefulSet, pods, revisions, current, update } = state;
  const errors = [state.outcome];
  const next = { ...statefulSet, status: computeStatus(state) };
  if (!isSameJson(next.status, statefulSet.status))
    errors.push((yield* callApi(buildUpdateRequest(CACHE, next, 'status'))).error);
  const live = new Set([current.metadata.name, update.metadata.name, ...pods.map(getRevisionHash)]);
  const unusedRevisions = revisions.filter(({ metadata }) => !live.has(metadata.name));
  const { revisionHistoryLimit: limit } = statefulSet.spec;
  if (limit >= 0)
    yield* deleteControllerRevisions(
      unusedRevisions.slice(0, Math.max(0, unusedRevisions.length - limit)),
    );
  const error = aggregateErrors(errors.flatMap((message) => message || []));
  if (error !== '') yield* failSync(error);
}

/**
 * Returns the template's revision. A revision that is used again keeps its name and gets the next
 * number.
 */
function* getUpdateRevision(
  statefulSet: StatefulSet,
  revisions: readonly ControllerRevision[],
): SyncTask<Pick<StatefulSetSync, 'update' | 'collisionCount'>> {
  let { collisionCount = 0 } = statefulSet.status;
  const newest = revisions.at(-1);
  const revision = (newest?.revision ?? 0) + 1;
  const matching = revisions.findLast((candidate) =>
    matchesCurrentTemplate(statefulSet, candidate),
  );
  if (matching !== undefined)
    return {
      update:
        matching === newest ? matching : yield* updateControllerRevision({ ...matching, revision }),
      collisionCount,
    };
  for (; ; collisionCount += 1) {
    const { stored, collision } = yield* createControllerRevision(
      statefulSet,
      revision,
      collisionCount,
      'controller.kubernetes.io/hash',
    );
    if (collision === '') return { update: stored, collisionCount };
  }
}

export function isPodTerminating({ metadata }: Pod): boolean {
  return metadata.deletionTimestamp !== undefined;
}

function isAvailable({ ctx, statefulSet }: StatefulSetSync, pod: Pod): boolean {
  return (
    pod.status.phase === 'Running' &&
    getTimeUntilAvailable(pod, statefulSet.spec.minReadySeconds ?? 0, ctx) === 0
  );
}

function isHealthy(state: StatefulSetSync, pod: Pod): boolean {
  return isAvailable(state, pod) && !isPodTerminating(pod);
}

function listReplicas({ statefulSet, pods, current, update }: StatefulSetSync): Pod[] {
  const {
    replicas: length,
    ordinals,
    updateStrategy: { type, rollingUpdate },
  } = statefulSet.spec;
  const oldRevisionCount =
    type === 'OnDelete' ? 0 : (rollingUpdate?.partition ?? statefulSet.status.currentReplicas ?? 0);
  const byOrdinal = new Map(pods.map((pod) => [getOrdinal(pod), pod]));
  return Array.from({ length }, (_, index) => {
    const ordinal = index + (ordinals?.start ?? 0);
    return (
      byOrdinal.get(ordinal) ??
      newStatefulSetPod(statefulSet, index < oldRevisionCount ? current : update, ordinal)
    );
  });
}

/** Repairs the healthy pods in order, up to the first one that is not healthy. */
export function* processReplicasInOrder(state: StatefulSetSync): SyncTask {
  for (const pod of state.replicas) {
    if (!isHealthy(state, pod)) {
      state.blocker = pod;
      return;
    }
    state.outcome = yield* updateStatefulPod(state.ctx, state.statefulSet, pod);
    if (state.outcome !== '') return;
  }
}

export function* processReplicasInParallel(state: StatefulSetSync): SyncTask {
  state.outcome = yield* runForAll(state, state.replicas, (pod) => {
    if (isPodTerminal(pod)) return deleteFinishedPod(state, pod);
    if (!isCreated(pod)) return createMissingPod(state, pod);
    return pod.status.phase === 'Pending'
      ? repairPendingPod(state, pod)
      : updateStatefulPod(state.ctx, state.statefulSet, pod);
  });
}

export function* processCondemnedPods(state: StatefulSetSync): SyncTask {
  const { ctx, statefulSet, condemned } = state;
  const firstUnhealthy = condemned.findLast((pod) => !isHealthy(state, pod));
  state.outcome = yield* runForAll(state, condemned, (pod) =>
    updateClaimOwners(ctx, statefulSet, pod),
  );
  if (state.outcome === '')
    state.outcome = yield* runForAll(state, condemned, (pod) =>
      processCondemned(state, pod, firstUnhealthy),
    );
}

function* runForAll(
  { isOrdered }: StatefulSetSync,
  pods: readonly Pod[],
  step: (pod: Pod) => PodStep,
): PodStep {
  if (!isOrdered) {
    const remaining = [...pods];
    const { error } = yield* slowStartBatch(pods.length, function* () {
      return (yield* step(remaining.shift() as Pod)) ?? ''; // called once per pod
    });
    return error;
  }
  for (const pod of pods) {
    const outcome = yield* step(pod);
    if (outcome !== '') return outcome;
  }
  return '';
}

export function isCreated(pod: Pod): boolean {
  return pod.status.phase !== undefined;
}

export function* deleteFinishedPod(state: StatefulSetSync, pod: Pod): PodStep {
  if (isPodTerminating(pod)) return null;
  return (yield* deleteReplica(state, pod, 'it has ended')).error || null;
}

export function* createMissingPod({ ctx, statefulSet }: StatefulSetSync, pod: Pod): PodStep {
  if (hasStaleClaim(ctx, statefulSet, pod)) return null;
  ctx.note('ordinalMissing', { statefulSet: ctx.key, pod: pod.metadata.name });
  return (yield* createStatefulPod(ctx, statefulSet, pod)) || null;
}

/** A pod may be Pending because its claims are missing. */
export function* repairPendingPod(
  { ctx, statefulSet, isOrdered }: StatefulSetSync,
  pod: Pod,
): PodStep {
  return (
    (yield* createClaims(ctx, statefulSet, pod)) ||
    (yield* (isOrdered ? updateClaimOwners : updateStatefulPod)(ctx, statefulSet, pod)) ||
    null
  );
}

function* processCondemned(
  state: StatefulSetSync,
  pod: Pod,
  firstUnhealthy: Pod | undefined,
): PodStep {
  if (
    isPodTerminating(pod) ||
    (state.isOrdered && !isAvailable(state, pod) && pod !== firstUnhealthy)
  )
    return null;
  return (yield* deleteReplica(state, pod, 'not wanted')).error || null;
}

function deleteReplica({ ctx, statefulSet }: StatefulSetSync, pod: Pod, why: string) {
  ctx.note('ordinalDismissed', { statefulSet: ctx.key, pod: pod.metadata.name, why });
  return deleteStatefulPod(ctx, statefulSet, pod);
}

/** Replaces pods from the highest ordinal down to the partition. */
export function* performRollingUpdate(state: StatefulSetSync): PodStep {
  const { ctx, statefulSet, update, replicas: desiredPods } = state;
  const { partition = 0, maxUnavailable = 1 } = statefulSet.spec.updateStrategy.rollingUpdate ?? {};
  const usesMaxUnavailable = isFeatureEnabled(ctx.release, 'MaxUnavailableStatefulSet');
  const limit = Math.max(
    1,
    resolveIntOrPercent(maxUnavailable, desiredPods.length, Math.floor) ?? 1,
  );
  const budget = usesMaxUnavailable
    ? limit - desiredPods.filter((pod) => !isHealthy(state, pod)).length
    : 1;
  for (const pod of desiredPods.slice(partition).reverse()) {
    if (state.replaced.length >= budget) break;
    if (getRevisionHash(pod) !== update.metadata.name && !isPodTerminating(pod)) {
      const { code, error } = yield* deleteReplica(state, pod, 'old version');
      if (error !== '' && code !== 404) return error;
      state.replaced.push(pod);
    } else if (!usesMaxUnavailable && !isHealthy(state, pod)) break;
  }
  return '';
}

function computeStatus(state: StatefulSetSync): StatefulSet['status'] {
  const { statefulSet, pods, update, collisionCount, replaced } = state;
  const countPodsAtRevision = ({ metadata }: ControllerRevision) =>
    pods.filter(
      (pod) =>
        getRevisionHash(pod) === metadata.name && !isPodTerminating(pod) && !replaced.includes(pod),
    ).length;
  const readyReplicas = pods.filter((pod) => pod.status.phase === 'Running' && isReady(pod)).length;
  const updatedReplicas = countPodsAtRevision(update);
  const canComplete =
    statefulSet.spec.updateStrategy.type === 'RollingUpdate' ||
    hasChange(state.ctx.release, 'onDeleteCurrentRevision');
  const isUpdateComplete =
    canComplete && Math.min(readyReplicas, updatedReplicas) >= statefulSet.spec.replicas;
  const current = isUpdateComplete ? update : state.current;
  const currentReplicas = countPodsAtRevision(current);
  return {
    observedGeneration: statefulSet.metadata.generation ?? 0,
    replicas: pods.length,
    ...(readyReplicas > 0 && { readyReplicas }),
    ...(currentReplicas > 0 && { currentReplicas }),
    ...(updatedReplicas > 0 && { updatedReplicas }),
    currentRevision: current.metadata.name,
    updateRevision: update.metadata.name,
    collisionCount,
    availableReplicas: pods.filter((pod) => isAvailable(state, pod)).length,
  };
}
