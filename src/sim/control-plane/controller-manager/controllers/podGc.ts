import { SortedMap } from '../../../base/kernel/sortedMap';
import type { Micros } from '../../../base/kernel/types';
import { getObjectKey } from '../../../kube/api/api';
import { isReady } from '../../../kube/api/conditions';
import { isPodTerminal } from '../../../kube/api/pods';
import { parseTime } from '../../../kube/api/time';
import type { Node, Pod, PodStatus } from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import { getCached, listCached } from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  PERIODIC_KEY,
  runConcurrently,
  type SyncContext,
  type SyncTask,
} from '../../../kube/controller-runtime/controller';
import { buildGetRequest } from '../../../kube/controller-runtime/controllerRef';
import {
  buildDisruptionStatus,
  patchStatusAndDeletePod,
} from '../../../kube/controller-runtime/pods';

/** gcCheckPeriod and quarantineTime in gc_controller.go. */
const GC_CHECK_PERIOD_MICROS = 20_000_000;
const QUARANTINE_MICROS = 40_000_000;

/** Removes pods that no kubelet will ever remove (pkg/controller/podgc). */
export const podGarbageCollector = defineController<MissingNodes>({
  name: 'pod-garbage-collector-controller',
  account: 'pod-garbage-collector',
  period: GC_CHECK_PERIOD_MICROS,
  workers: 1,
  retries: 0,
  memory: SortedMap.of(),
  // These changes do not make the next pass earlier, but they are recorded among its causes.
  eventHandlers: {
    nodes: ({ type, object }: InformerChange<Node>, ctx) => {
      if (type === 'deleted' || isOutOfService(object))
        ctx.enqueue(PERIODIC_KEY, GC_CHECK_PERIOD_MICROS);
    },
    pods: ({ object }: InformerChange<Pod>, ctx) => {
      if (isOrphan(ctx, object)) ctx.enqueue(PERIODIC_KEY, GC_CHECK_PERIOD_MICROS);
    },
  },
  sync: collectPods,
});

/** For each unknown node, the time when pods were first found on it. */
type MissingNodes = SortedMap<Micros>;

function isOrphan(
  { caches }: ControllerContext<MissingNodes>,
  { spec: { nodeName = '' } }: Pod,
): boolean {
  return nodeName !== '' && getCached(caches, 'nodes', nodeName) === null;
}

/** The out-of-service taint is an administrator's confirmation that the host is off. */
function isOutOfService(node: Node | null): boolean {
  if (node === null || isReady(node)) return false;
  return (node.spec?.taints ?? []).some(({ key }) => key === 'node.kubernetes.io/out-of-service');
}

/**
 * Returns the terminated pods beyond the threshold: evicted ones first, then the oldest. A
 * threshold of 0 means no limit.
 */
export function getExcessTerminatedPods(pods: readonly Pod[], threshold: number): Pod[] {
  const terminated = pods.filter(isPodTerminal);
  if (threshold <= 0 || terminated.length <= threshold) return [];
  const rank = ({ status }: Pod) =>
    status.phase === 'Failed' && status.reason === 'Evicted' ? 0 : 1;
  const getCreationTime = ({ metadata }: Pod) => parseTime(metadata.creationTimestamp);
  return terminated
    .sort((a, b) => rank(a) - rank(b) || getCreationTime(a) - getCreationTime(b))
    .slice(0, -threshold);
}

function* collectPods(ctx: SyncContext<MissingNodes>): SyncTask {
  const pods = listCached(ctx.caches, 'pods');
  yield* runConcurrently(
    getExcessTerminatedPods(pods, ctx.flags['terminated-pod-gc-threshold']).map((pod) =>
      markFailedAndDeletePod(ctx, pod, 'too many have ended'),
    ),
  );
  yield* removeOrphans(
    ctx,
    pods.filter((pod) => isOrphan(ctx, pod)),
  );
  for (const pod of pods) {
    if (pod.metadata.deletionTimestamp === undefined) continue;
    const { nodeName = '' } = pod.spec;
    if (nodeName === '') yield* markFailedAndDeletePod(ctx, pod, 'it never had a node');
    else if (isOutOfService(getCached(ctx.caches, 'nodes', nodeName)))
      yield* markFailedAndDeletePod(ctx, pod, 'node is out of service');
  }
}

/**
 * Waits out the quarantine and then checks with the server, because the node may still be
 * registering or the cache may lag.
 */
function* removeOrphans(ctx: SyncContext<MissingNodes>, pods: readonly Pod[]): SyncTask {
  const missingNodes: MissingNodes = SortedMap.of(
    [...new Set(pods.map(({ spec }) => spec.nodeName ?? ''))].map((name) => [
      name,
      ctx.memory.get(name) ?? ctx.now,
    ]),
  );
  ctx.updateMemory(() => missingNodes);
  for (const [name, since] of missingNodes) {
    if (ctx.now < since + QUARANTINE_MICROS) continue;
    ctx.updateMemory((memory) => memory.without(name));
    if ((yield* callApi(buildGetRequest('nodes', name))).code !== 404) continue;
    const reason = 'node no longer exists';
    for (const pod of pods.filter(({ spec }) => spec.nodeName === name))
      yield* markFailedAndDeletePod(
        ctx,
        pod,
        reason,
        buildDisruptionStatus(ctx, pod, 'DeletionByPodGC', `PodGC: ${reason}`),
      );
  }
}

/**
 * Marks the pod Failed before deleting it, so that watchers see a terminal phase
 * (markFailedAndDeletePodWithCondition).
 */
function* markFailedAndDeletePod(
  ctx: SyncContext<MissingNodes>,
  pod: Pod,
  reason: string,
  status: PodStatus = {},
): SyncTask {
  ctx.note('podCollected', { pod: getObjectKey(pod), why: reason });
  yield* patchStatusAndDeletePod(pod, isPodTerminal(pod) ? null : { ...status, phase: 'Failed' }, {
    gracePeriodSeconds: 0,
  });
}
