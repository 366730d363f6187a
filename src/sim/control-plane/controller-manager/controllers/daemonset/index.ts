/**
 * The DaemonSet controller.
 *
 * Simplified: Nodes are updated in name order, and their changes have no separate queue. Old
 * revisions are deleted after the status is written.
 */

import { isSameJson } from '../../../../base/kernel/json';
import { SortedMap } from '../../../../base/kernel/sortedMap';
import { SECOND } from '../../../../base/kernel/time';
import type { Micros } from '../../../../base/kernel/types';
import { aggregateErrors } from '../../../../base/text/goFormat';
import { getObjectKey } from '../../../../kube/api/api';
import { isReady } from '../../../../kube/api/conditions';
import { selectorMatches } from '../../../../kube/api/labelSelectors';
import { isPodTerminal } from '../../../../kube/api/pods';
import type {
  ControllerRevision,
  DaemonSet,
  KubeObject,
  Node,
  Pod,
} from '../../../../kube/api/types';
import type { InformerChange } from '../../../../kube/client/informer';
import {
  getCached,
  getControllerRef,
  listCached,
  listControlledBy,
  listOrphans,
  resolveControllerRef,
} from '../../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  failSync,
  runConcurrently,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  buildPatchRequest,
  buildUpdateRequest,
  claimObjects,
  enqueueOwners,
} from '../../../../kube/controller-runtime/controllerRef';
import {
  checkPendingExpectations,
  createPod,
  deletePod,
  type Expectations,
  lowerExpectations,
  slowStartBatch,
  updateExpectations,
} from '../../../../kube/controller-runtime/pods';
import { setupReconcile } from '../../../../kube/controller-runtime/reconcileChart';
import {
  claimControllerRevisions,
  createControllerRevision,
  deleteControllerRevisions,
  getRevisionHash,
  getRevisionsToPrune,
  matchesCurrentTemplate,
  REVISION_HASH_LABEL,
  updateControllerRevision,
} from '../controllerRevisions';
import {
  buildDaemonPodTemplate,
  calculateDaemonSetStatus,
  checkNodeFit,
  type DaemonPodPlan,
  type DaemonSetSnapshot,
  groupDaemonPodsByNode,
  isNotTerminating,
  planOnePodPerNode,
  planRollingUpdate,
} from './planning';

/** Keeps one pod on each node that a DaemonSet targets (pkg/controller/daemon). */
export const daemonSetController = defineController<DaemonSetMemory>({
  name: 'daemonset-controller',
  account: 'daemon-set-controller',
  workers: 'concurrent-daemonset-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: { podExpectations: SortedMap.of(), failures: SortedMap.of() },
  ignoresPodsWithout: 'daemonsets',
  eventHandlers: {
    daemonsets: onDaemonSetChange,
    controllerrevisions: (change: InformerChange, ctx) => enqueueOwners(ctx, 'DaemonSet', change),
    pods: onPodChange,
    nodes: onNodeChange,
  },
  sync: (ctx) => daemonSetChart.run(ctx, startSync(ctx)),
});

interface DaemonSetMemory {
  readonly podExpectations: Expectations;
  /**
   * Time of the last replacement of a failed pod and the backoff before the next, by
   * `UID/GENERATION/NODE`.
   */
  readonly failures: SortedMap<{ readonly at: Micros; readonly wait: Micros }>;
}

/** Maximum number of pods created, and of pods deleted, in one sync (BurstReplicas). */
const BURST_REPLICAS = 250;
/**
 * Backoff for replacing failed pods, because a kubelet may reject each new pod immediately
 * (cmd/kube-controller-manager/app/apps.go, NewBackOff).
 */
const FAILED_POD_BACKOFF = { initial: SECOND, max: 900 * SECOND };

function onDaemonSetChange(
  { type, object, before }: InformerChange<DaemonSet>,
  ctx: ControllerContext<DaemonSetMemory>,
): void {
  const key = getObjectKey(object);
  const { uid } = (before ?? object).metadata;
  if (type === 'deleted' || uid !== object.metadata.uid)
    ctx.updateMemory(({ podExpectations, failures }) => ({
      podExpectations: podExpectations.without(key),
      failures: failures.withAll(
        failures.range(`${uid}/`, `${uid}0`).map(([failureKey]) => [failureKey, null] as const),
      ),
    }));
  ctx.enqueue(key);
}

function resolveDaemonSet(
  object: KubeObject,
  { caches }: ControllerContext<DaemonSetMemory>,
): DaemonSet | null {
  return resolveControllerRef(caches, 'daemonsets', 'DaemonSet', object);
}

function onPodChange(change: InformerChange<Pod>, ctx: ControllerContext<DaemonSetMemory>): void {
  if (change.before === change.object) return; // a resync
  enqueueOwners(ctx, 'DaemonSet', change);
  const { type, object: pod, before } = change;
  const daemonSet = resolveDaemonSet(pod, ctx);
  if (daemonSet === null) return;
  const key = getObjectKey(daemonSet);
  const { minReadySeconds = 0 } = daemonSet.spec;
  if (type === 'deleted' || !isNotTerminating(pod))
    updateExpectations(ctx, (expectations) => lowerExpectations(expectations, key, { del: 1 }));
  else if (before === null)
    updateExpectations(ctx, (expectations) => lowerExpectations(expectations, key, { add: 1 }));
  else if (!isReady(before) && isReady(pod) && minReadySeconds > 0)
    ctx.enqueue(key, (minReadySeconds + 1) * SECOND);
}

/** Node deletions are ignored, because the deletion of the node's pod triggers a sync. */
function onNodeChange(
  { type, object, before }: InformerChange<Node>,
  ctx: ControllerContext<DaemonSetMemory>,
): void {
  if (type === 'deleted') return;
  for (const daemonSet of listCached(ctx.caches, 'daemonsets')) {
    const { spec } = daemonSet.spec.template;
    const fit = checkNodeFit(spec, object);
    // A new NoSchedule taint leaves the node's pod alone, and the status with it (syncNodeUpdate).
    if (!fit.shouldRun && fit.shouldContinueRunning && !daemonSet.status?.numberMisscheduled)
      continue;
    if (before === null ? fit.shouldRun : !isSameJson(fit, checkNodeFit(spec, before)))
      ctx.enqueue(getObjectKey(daemonSet));
  }
}

interface DaemonSetSync {
  readonly ctx: SyncContext<DaemonSetMemory>;
  readonly daemonSet: DaemonSet;
  pods: readonly Pod[];
  oldRevisions: readonly ControllerRevision[];
  snapshot: DaemonSetSnapshot;
  plan: DaemonPodPlan;
  /** Whether this sync has compared the pods with the nodes, and so observed the generation. */
  hasManaged: boolean;
  /** The aggregated errors of creating and deleting pods, or ''. */
  error: string;
  status: DaemonSet['status'];
}

/**
 * A DaemonSet's reconcile (daemon_controller.go, syncDaemonSet). A rolling update proceeds only
 * when no pod is missing, extra or terminated.
 */
export const daemonSetChart = setupReconcile<DaemonSetSync>().createMachine({
  id: 'daemonSet',
  controllers: ['daemonset-controller'],
  initial: 'getDaemonSet',
  states: {
    getDaemonSet: {
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'isBeingDeleted', target: 'done' },
          { target: 'constructHistory' },
        ],
      },
    },
    constructHistory: {
      on: { DONE: [{ guard: 'awaitsExpectations', target: 'updateStatus' }, { target: 'manage' }] },
    },
    manage: {
      on: {
        DONE: [
          { guard: 'needsPodChanges', target: 'syncNodes' },
          { guard: 'isRollingUpdate', target: 'rollingUpdate' },
          { target: 'syncNodes' },
        ],
      },
    },
    rollingUpdate: { on: { DONE: 'syncNodes' } },
    syncNodes: { on: { DONE: 'updateStatus' } },
    updateStatus: { on: { DONE: 'cleanupHistory' } },
    cleanupHistory: { on: { DONE: 'done' } },
  },
  steps: {
    constructHistory: claimPodsAndRevisions,
    manage: planPodChanges,
    rollingUpdate(sync) {
      sync.plan = planRollingUpdate(sync.snapshot);
    },
    *syncNodes(sync) {
      sync.error = yield* syncNodes(sync.ctx, sync.snapshot, sync.plan);
    },
    updateStatus,
    cleanupHistory,
  },
  guards: {
    isBeingDeleted: ({ daemonSet }) => ({
      answer: daemonSet.metadata.deletionTimestamp !== undefined,
    }),
    awaitsExpectations: ({ ctx }) =>
      checkPendingExpectations(ctx.memory.podExpectations, ctx.key, ctx.now),
    needsPodChanges: ({ plan: { create, remove } }) => ({
      answer: create.length + remove.length > 0,
      create: create.length,
      remove: remove.length,
    }),
    isRollingUpdate: ({ daemonSet, pods, snapshot }) => ({
      answer: daemonSet.spec.updateStrategy.type === 'RollingUpdate',
      outdated: pods.filter((pod) => getRevisionHash(pod) !== snapshot.hash).length,
    }),
  },
});

function startSync(ctx: SyncContext<DaemonSetMemory>): DaemonSetSync | null {
  const daemonSet = getCached(ctx.caches, 'daemonsets', ctx.key);
  // Each other field is set by a step before a later one reads it.
  return daemonSet && ({ ctx, daemonSet, hasManaged: false, error: '' } as DaemonSetSync);
}

function* claimPodsAndRevisions(sync: DaemonSetSync): SyncTask {
  const { ctx, daemonSet } = sync;
  const { caches } = ctx;
  const { uid, namespace } = daemonSet.metadata;
  const candidates = [
    ...listControlledBy(caches, 'pods', uid),
    ...listOrphans(caches, 'pods', namespace),
  ];
  const pods = yield* claimObjects(ctx, 'pods', daemonSet, 'daemonsets', candidates);
  const { hash, old } = yield* constructHistory(ctx, daemonSet, pods);
  const nodeEntries = groupDaemonPodsByNode(daemonSet, listCached(caches, 'nodes'), pods);
  sync.pods = pods;
  sync.oldRevisions = old;
  sync.snapshot = { daemonSet, hash, nodeEntries, now: ctx.now, epoch: ctx.epoch };
}

function* updateStatus(sync: DaemonSetSync): SyncTask {
  const { ctx, daemonSet, pods, snapshot, hasManaged, error } = sync;
  const { caches } = ctx;
  const { uid, generation } = daemonSet.metadata;
  // Read the cache again, because it may already have some of the new pods (updateDaemonSetStatus).
  const latestPods = listControlledBy(ctx.latestCaches, 'pods', uid).filter(({ metadata }) =>
    selectorMatches(daemonSet.spec.selector, metadata.labels),
  );
  const adopted = pods.filter((pod) => {
    const latest = getCached(ctx.latestCaches, 'pods', getObjectKey(pod));
    return latest !== null && getControllerRef(latest) === null;
  });
  const latestEntries =
    ctx.latestCaches === caches
      ? snapshot.nodeEntries
      : groupDaemonPodsByNode(daemonSet, listCached(caches, 'nodes'), [...latestPods, ...adopted]);
  sync.status = calculateDaemonSetStatus(
    { ...snapshot, nodeEntries: latestEntries, now: ctx.now },
    hasManaged ? generation : daemonSet.status?.observedGeneration,
  );
  yield* updateDaemonSetStatus(daemonSet, sync.status, hasManaged);
  if (error !== '') yield* failSync(error);
}

function* cleanupHistory(sync: DaemonSetSync): SyncTask {
  const { ctx, daemonSet, pods, oldRevisions, status } = sync;
  if (sync.hasManaged)
    yield* deleteControllerRevisions(getRevisionsToPrune(daemonSet, oldRevisions, pods));
  const { minReadySeconds = 0 } = daemonSet.spec;
  if (minReadySeconds > 0 && status.numberReady !== (status.numberAvailable ?? 0))
    ctx.enqueue(ctx.key, minReadySeconds * SECOND);
}

/**
 * Ensures that the current template has exactly one revision, with the highest number
 * (constructHistory).
 */
function* constructHistory(
  ctx: SyncContext<DaemonSetMemory>,
  daemonSet: DaemonSet,
  pods: readonly Pod[],
): SyncTask<{ hash: string; old: ControllerRevision[] }> {
  const revisions: ControllerRevision[] = [];
  for (const stored of yield* claimControllerRevisions(ctx, daemonSet, 'daemonsets')) {
    const labels = { ...stored.metadata.labels, [REVISION_HASH_LABEL]: stored.metadata.name };
    revisions.push(
      getRevisionHash(stored) === ''
        ? yield* updateControllerRevision({ ...stored, metadata: { ...stored.metadata, labels } })
        : stored,
    );
  }
  const old = revisions.filter((stored) => !matchesCurrentTemplate(daemonSet, stored));
  const [current, ...duplicates] = revisions.filter((stored) => !old.includes(stored)).reverse();
  const revision = (old.at(-1)?.revision ?? 0) + 1;
  if (current === undefined) return { hash: yield* recordRevision(daemonSet, revision), old };
  const hash = getRevisionHash(current);
  const labelPatch = { metadata: { labels: { [REVISION_HASH_LABEL]: hash } } };
  for (const pod of duplicates.length === 0 ? [] : pods)
    if (getRevisionHash(pod) !== hash)
      yield* unwrapResponse(yield* callApi(buildPatchRequest('pods', pod, labelPatch)));
  yield* deleteControllerRevisions(duplicates);
  if (current.revision < revision) yield* updateControllerRevision({ ...current, revision });
  return { hash, old };
}

/**
 * Creates the template's revision. A hash collision increments collisionCount, so the next sync
 * computes a different hash.
 */
function* recordRevision(daemonSet: DaemonSet, revision: number): SyncTask<string> {
  const { collisionCount } = daemonSet.status ?? {};
  const { hash, collision } = yield* createControllerRevision(daemonSet, revision, collisionCount);
  if (collision === '') return hash;
  const live = yield* unwrapResponse<DaemonSet>(
    yield* callApi(buildGetRequest('daemonsets', getObjectKey(daemonSet))),
  );
  if (live.status.collisionCount === collisionCount)
    yield* updateDaemonSetStatus(live, {
      ...live.status,
      collisionCount: (collisionCount ?? 0) + 1,
    });
  return yield* failSync(collision);
}

function planPodChanges(sync: DaemonSetSync): undefined {
  const { ctx, snapshot } = sync;
  const { daemonSet, nodeEntries } = snapshot;
  const { create, remove } = planOnePodPerNode(snapshot);
  const terminated = nodeEntries
    .filter(({ shouldContinueRunning }) => shouldContinueRunning)
    .flatMap(({ node, pods }) =>
      getTerminatedPodsToDelete(ctx, daemonSet, node, pods.filter(isPodTerminal)),
    );
  sync.plan = { create, remove: [...terminated, ...remove] };
  sync.hasManaged = true;
}

/**
 * Returns a node's terminated pods to delete now. Failed pods are replaced with exponential
 * backoff.
 */
function getTerminatedPodsToDelete(
  ctx: SyncContext<DaemonSetMemory>,
  daemonSet: DaemonSet,
  node: string,
  pods: readonly Pod[],
): Pod[] {
  const succeeded = pods.filter(({ status }) => status.phase === 'Succeeded');
  for (const pod of succeeded)
    ctx.recordEvent(
      daemonSet,
      'Normal',
      'SucceededDaemonPod',
      `Found succeeded daemon pod ${getObjectKey(pod)} on node ${node}, will try to delete it`,
    );
  const failed = pods.find(({ status }) => status.phase === 'Failed');
  if (failed === undefined) return succeeded;
  const key = `${daemonSet.metadata.uid}/${daemonSet.status?.observedGeneration ?? 0}/${node}`;
  const last = ctx.memory.failures.get(key);
  const { now } = ctx;
  if (last !== undefined && now - last.at < last.wait) {
    ctx.enqueue(ctx.key, last.wait);
    return succeeded;
  }
  const isBackoffExpired = last === undefined || now - last.at > 2 * FAILED_POD_BACKOFF.max;
  const wait = isBackoffExpired
    ? FAILED_POD_BACKOFF.initial
    : Math.min(2 * last.wait, FAILED_POD_BACKOFF.max);
  ctx.updateMemory((memory) => ({
    ...memory,
    failures: memory.failures.with(key, { at: now, wait }),
  }));
  ctx.recordEvent(
    daemonSet,
    'Warning',
    'FailedDaemonPod',
    `Found failed daemon pod ${getObjectKey(failed)} on node ${node}, will try to kill it`,
  );
  return [...succeeded, failed];
}

/** Creates and deletes the planned pods. Returns the aggregated errors, or ''. */
function* syncNodes(
  ctx: SyncContext<DaemonSetMemory>,
  snapshot: DaemonSetSnapshot,
  plan: DaemonPodPlan,
): SyncTask<string> {
  const { key, now } = ctx;
  const { daemonSet } = snapshot;
  const [nodes, pods] = [
    plan.create.slice(0, BURST_REPLICAS),
    plan.remove.slice(0, BURST_REPLICAS),
  ];
  const [add, del] = [nodes.length, pods.length];
  updateExpectations(ctx, (expectations) =>
    expectations.with(key, { add, del, expectedDeletionKeys: [], at: now }),
  );
  if (add > 0) ctx.note('daemonsMissing', { daemonSet: key, nodes });
  if (del > 0)
    ctx.note('daemonsDismissed', {
      daemonSet: key,
      pods: pods.map(({ metadata }) => metadata.name),
    });
  const remainingNodes = [...nodes];
  const createResult = yield* slowStartBatch(add, () =>
    createPod(ctx, daemonSet, buildDaemonPodTemplate(snapshot, remainingNodes.shift() ?? '')),
  );
  const responses = yield* runConcurrently(pods.map((pod) => deletePod(ctx, daemonSet, pod)));
  const failedDeletes = responses.filter(({ error }) => error !== '');
  // Skipped and failed requests will never be observed.
  updateExpectations(ctx, (expectations) =>
    lowerExpectations(expectations, key, {
      add: add - createResult.successes,
      del: failedDeletes.length,
    }),
  );
  const errors = failedDeletes
    .filter(({ code }) => code !== 404)
    .map(({ error }) => `unable to delete pods: ${error}`);
  return aggregateErrors([createResult.error, ...errors].filter((error) => error !== ''));
}

/**
 * Writes the status if it changed. On an error it rereads the object and tries once more
 * (StatusUpdateRetries).
 */
function* updateDaemonSetStatus(
  daemonSet: DaemonSet,
  status: DaemonSet['status'],
  hasActed = false,
): SyncTask {
  if (isSameJson(daemonSet.status, status)) return;
  const write = (updated: DaemonSet) =>
    callApi(buildUpdateRequest('daemonsets', updated, 'status'));
  if ((yield* write({ ...daemonSet, status })).error === '') return;
  const live = yield* unwrapResponse<DaemonSet>(
    yield* callApi(buildGetRequest('daemonsets', getObjectKey(daemonSet))),
  );
  // A stale cache must not lower observedGeneration.
  const { observedGeneration } = hasActed ? status : live.status;
  yield* unwrapResponse(
    yield* write({
      ...live,
      status: { ...status, ...(observedGeneration !== undefined && { observedGeneration }) },
    }),
  );
}
