import { isSameJson } from '../../../kernel/json';
import { getObjectKey } from '../../../kube/api';
import type { InformerChange } from '../../../kube/client/informer';
import { selectorMatches } from '../../../kube/labelSelectors';
import { isFeatureEnabled } from '../../../kube/release';
import type { ControllerRevision, Pod, StatefulSet } from '../../../kube/types';
import {
  getCached,
  getControllerRef,
  listCachedInNamespace,
  listControlledBy,
  listOrphans,
  resolveControllerRef,
} from '../../runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  failSync,
  type SyncContext,
  type SyncTask,
} from '../../runtime/controller';
import { aggregateErrors, buildUpdateRequest, claimObjects } from '../../runtime/controllerRef';
import { getTimeUntilAvailable, isPodTerminal, isReady, slowStartBatch } from '../../runtime/pods';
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

/**
 * Keeps exactly one pod for each ordinal, and never two (pkg/controller/statefulset,
 * stateful_set_control.go).
 */
export const statefulSetController = defineController<null>({
  name: 'statefulset-controller',
  workers: 'concurrent-statefulset-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  eventHandlers: {
    [CACHE]: ({ object }: InformerChange, ctx) => ctx.enqueue(getObjectKey(object)),
    pods: onPodChange,
  },
  readOnlyCaches: ['persistentvolumeclaims', 'controllerrevisions'],
  sync: syncStatefulSet,
});

function onPodChange(
  { type, object: pod, before }: InformerChange<Pod>,
  ctx: ControllerContext<null>,
): void {
  for (const version of [before, pod]) {
    const statefulSet = version && resolveControllerRef(ctx.caches, CACHE, 'StatefulSet', version);
    if (statefulSet !== null) ctx.enqueue(getObjectKey(statefulSet));
  }
  if (type === 'deleted' || getControllerRef(pod) !== null) return;
  const { namespace, labels } = pod.metadata;
  if (
    before !== null &&
    getControllerRef(before) === null &&
    isSameJson(before.metadata.labels, labels)
  )
    return;
  for (const statefulSet of listCachedInNamespace(ctx.caches, CACHE, namespace))
    if (selectorMatches(statefulSet.spec.selector, labels)) ctx.enqueue(getObjectKey(statefulSet));
}

interface StatefulSetSync {
  readonly ctx: SyncContext<null>;
  readonly statefulSet: StatefulSet;
  readonly pods: readonly Pod[];
  /**
   * The revision before the update, and the revision of the current template. Usually they are the
   * same.
   */
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
  readonly collisionCount: number;
  readonly isOrdered: boolean;
  /** Pods deleted in this sync to be recreated at the new revision. */
  readonly replaced: Pod[];
}

/**
 * Yields an error message, '' to continue, or null if there is no error but ordered processing must
 * stop here.
 */
type PodStep = SyncTask<string | null>;

function* syncStatefulSet(ctx: SyncContext<null>): SyncTask {
  const { caches, key } = ctx;
  const statefulSet = getCached(caches, CACHE, key);
  if (statefulSet === null) return;
  const { uid, name, namespace, deletionTimestamp } = statefulSet.metadata;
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
  const current =
    revisions.find(({ metadata }) => metadata.name === statefulSet.status.currentRevision) ??
    update;
  const isOrdered = statefulSet.spec.podManagementPolicy !== 'Parallel';
  const state: StatefulSetSync = {
    ctx,
    statefulSet,
    pods,
    current,
    update,
    collisionCount,
    isOrdered,
    replaced: [],
  };
  // No event fires when a ready pod becomes available, so requeue for that time.
  const waits = pods.flatMap(
    (pod) => getTimeUntilAvailable(pod, statefulSet.spec.minReadySeconds ?? 0, ctx) || [],
  );
  if (waits.length > 0) ctx.enqueue(key, Math.min(...waits));

  const errors = [deletionTimestamp === undefined ? yield* updateStatefulSet(state) : ''];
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

function isPodTerminating({ metadata }: Pod): boolean {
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

/**
 * Handles desired pods, then excess pods, and only then the update. With ordered management, a pod
 * that never becomes ready therefore blocks even a fixed template (kubernetes/kubernetes#67250).
 */
function* updateStatefulSet(state: StatefulSetSync): PodStep {
  const { ctx, statefulSet, pods, current, update } = state;
  const {
    replicas: length,
    ordinals,
    updateStrategy: { type, rollingUpdate },
  } = statefulSet.spec;
  const oldRevisionCount =
    type === 'OnDelete' ? 0 : (rollingUpdate?.partition ?? statefulSet.status.currentReplicas ?? 0);
  const byOrdinal = new Map(pods.map((pod) => [getOrdinal(pod), pod]));
  const desiredPods = Array.from({ length }, (_, index) => {
    const ordinal = index + (ordinals?.start ?? 0);
    return (
      byOrdinal.get(ordinal) ??
      newStatefulSetPod(statefulSet, index < oldRevisionCount ? current : update, ordinal)
    );
  });
  const condemned = pods
    .filter((pod) => getOrdinal(pod) >= 0 && !isInOrdinalRange(statefulSet, pod))
    .sort((a, b) => getOrdinal(b) - getOrdinal(a));
  const firstUnhealthy = condemned.findLast((pod) => !isHealthy(state, pod));
  let outcome = yield* runForAll(state, desiredPods, (pod) => processReplica(state, pod));
  if (outcome === '')
    outcome = yield* runForAll(state, condemned, (pod) => updateClaimOwners(ctx, statefulSet, pod));
  if (outcome === '')
    outcome = yield* runForAll(state, condemned, (pod) =>
      processCondemned(state, pod, firstUnhealthy),
    );
  return outcome === '' && type === 'RollingUpdate'
    ? yield* performRollingUpdate(state, desiredPods)
    : outcome;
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

function* processReplica(state: StatefulSetSync, pod: Pod): PodStep {
  const { ctx, statefulSet, isOrdered } = state;
  if (isPodTerminal(pod))
    return isPodTerminating(pod)
      ? null
      : (yield* deleteReplica(state, pod, 'it has ended')).error || null;
  if (pod.status.phase === undefined) {
    if (hasStaleClaim(ctx, statefulSet, pod)) return null;
    ctx.note('ordinalMissing', { statefulSet: ctx.key, pod: pod.metadata.name });
    return (yield* createStatefulPod(ctx, statefulSet, pod)) || null;
  }
  if (pod.status.phase === 'Pending')
    return (
      (yield* createClaims(ctx, statefulSet, pod)) ||
      (yield* (isOrdered ? updateClaimOwners : updateStatefulPod)(ctx, statefulSet, pod)) ||
      null
    );
  return isOrdered && !isHealthy(state, pod)
    ? null
    : yield* updateStatefulPod(ctx, statefulSet, pod);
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
function* performRollingUpdate(state: StatefulSetSync, desiredPods: readonly Pod[]): PodStep {
  const { ctx, statefulSet, update } = state;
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
  const isUpdateComplete =
    statefulSet.spec.updateStrategy.type === 'RollingUpdate' &&
    Math.min(readyReplicas, updatedReplicas) >= statefulSet.spec.replicas;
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
