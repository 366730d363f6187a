import { isSameJson } from '../../../base/kernel/json';
import { SortedMap } from '../../../base/kernel/sortedMap';
import type { Micros } from '../../../base/kernel/types';
import { getObjectKey } from '../../../kube/api/api';
import { toleratesTaint } from '../../../kube/api/helpers/taints';
import type { Node, Pod, Taint, Toleration } from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import { getCached } from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApiWithBackoff,
  defineController,
  type SyncContext,
  type SyncTask,
} from '../../../kube/controller-runtime/controller';
import { buildGetRequest } from '../../../kube/controller-runtime/controllerRef';
import {
  buildDisruptionStatus,
  listPodsOnNode,
  patchStatusAndDeletePod,
} from '../../../kube/controller-runtime/pods';

/**
 * Deletes pods that do not tolerate a NoExecute taint of their node, or whose toleration has
 * expired (pkg/controller/tainteviction).
 */
export const taintEvictionController = defineController<ScheduledEvictions>({
  name: 'taint-eviction-controller',
  account: 'node-controller',
  workers: 8,
  retries: 0,
  memory: SortedMap.of(),
  eventHandlers: { nodes: onNodeChange, pods: onPodChange },
  sync: processPodOnNode,
});

/** Eviction times by pod key. They are not persisted, so a new leader restarts the timers. */
export type ScheduledEvictions = SortedMap<{ readonly uid: string; readonly at: Micros }>;

const FOREVER = Number.POSITIVE_INFINITY;
/** `retries` in taint_eviction.go. */
const MAX_DELETE_TRIES = 5;

export function getNoExecuteTaints(node: Pick<Node, 'spec'> | null): readonly Taint[] {
  return (node?.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute');
}

/** Returns the seconds until the first toleration expires (getMinTolerationTime). */
export function getMinTolerationSeconds(tolerations: readonly Toleration[]): number {
  if (tolerations.length === 0) return 0;
  return Math.max(
    0,
    Math.min(...tolerations.map((toleration) => toleration.tolerationSeconds ?? FOREVER)),
  );
}

function getPodNode({ caches }: ControllerContext<ScheduledEvictions>, { spec }: Pod): Node | null {
  return getCached(caches, 'nodes', spec.nodeName ?? '');
}

function onNodeChange(
  { type, object, before }: InformerChange<Node>,
  ctx: ControllerContext<ScheduledEvictions>,
): void {
  if (type === 'deleted' || isSameJson(getNoExecuteTaints(object), getNoExecuteTaints(before)))
    return;
  for (const pod of listPodsOnNode(ctx, getObjectKey(object))) ctx.enqueue(getObjectKey(pod));
}

function onPodChange(
  { type, object, before }: InformerChange<Pod>,
  ctx: ControllerContext<ScheduledEvictions>,
): void {
  const key = getObjectKey(object);
  if (!ctx.memory.has(key) && getNoExecuteTaints(getPodNode(ctx, object)).length === 0) return;
  const getRelevantFields = (pod: Pod | null) => [
    pod?.metadata.uid,
    pod?.spec.nodeName,
    pod?.spec.tolerations,
  ];
  if (type === 'deleted' || !isSameJson(getRelevantFields(object), getRelevantFields(before)))
    ctx.enqueue(key);
}

/**
 * Returns how many seconds the pod may stay, or null if it does not tolerate one of the taints at
 * all.
 */
export function getToleratedSeconds({ spec }: Pod, node: Node | null): number | null {
  const matching = getNoExecuteTaints(node).map((taint) =>
    spec.tolerations?.find((toleration) => toleratesTaint(toleration, taint)),
  );
  if (matching.length === 0) return FOREVER;
  return matching.every((toleration) => toleration !== undefined)
    ? getMinTolerationSeconds(matching)
    : null;
}

/**
 * A scheduled eviction keeps its time, even if tolerationSeconds changes or the Node is deleted.
 */
function* processPodOnNode(ctx: SyncContext<ScheduledEvictions>): SyncTask {
  const { key, now } = ctx;
  const pod = getCached(ctx.caches, 'pods', key);
  const node = pod && getPodNode(ctx, pod);
  const seconds = pod && getToleratedSeconds(pod, node);
  let eviction = ctx.memory.get(key);
  const isObsolete = seconds === null || (seconds === FOREVER && node !== null);
  if (eviction !== undefined && (isObsolete || eviction.uid !== pod?.metadata.uid)) {
    ctx.note('evictionCancelled', { pod: key });
    endScheduledEviction(ctx, 'Cancelling deletion of');
    eviction = undefined;
  }
  if (pod === null) return;
  const at = eviction?.at ?? now + (seconds ?? 0) * 1_000_000;
  if (at <= now) return yield* evictPod(ctx, pod);
  if (at === FOREVER) return;
  ctx.enqueue(key, at - now);
  if (eviction !== undefined) return;
  ctx.note('evictionPlanned', { pod: key, seconds });
  ctx.updateMemory((evictions) => evictions.with(key, { uid: pod.metadata.uid, at }));
}

/**
 * Removes a scheduled eviction that was canceled or is due. Its Event has no UID, so `kubectl
 * describe` does not show it.
 */
function endScheduledEviction(ctx: SyncContext<ScheduledEvictions>, action: string): void {
  const { key } = ctx;
  const [namespace = '', name = ''] = key.split('/');
  ctx.updateMemory((evictions) => evictions.without(key));
  ctx.recordEvent(
    { kind: 'Pod', namespace, name, apiVersion: 'v1' },
    'Normal',
    'TaintManagerEviction',
    `${action} Pod ${key}`,
  );
}

/** The sleep between attempts (tainteviction/taint_eviction.go, deletePodHandler). */
const DELETE_PAUSE_MICROS = 10_000;

function* evictPod(ctx: SyncContext<ScheduledEvictions>, { spec }: Pod): SyncTask {
  ctx.note('evicted', { pod: ctx.key, node: spec.nodeName });
  endScheduledEviction(ctx, 'Marking for deletion');
  for (let tries = 0; tries < MAX_DELETE_TRIES; tries += 1) {
    const read = buildGetRequest('pods', ctx.key);
    const { error, body } = yield* callApiWithBackoff(read, tries, DELETE_PAUSE_MICROS);
    if (error !== '') continue;
    const pod = body as Pod;
    const message = 'Taint manager: deleting due to NoExecute taint';
    if (
      yield* patchStatusAndDeletePod(
        pod,
        buildDisruptionStatus(ctx, pod, 'DeletionByTaintManager', message),
      )
    )
      return;
  }
}
