/**
 * The node lifecycle controller.
 *
 * Simplified: NoExecute taints are added at the end of a round, in name order. Before 1.31 they
 * come one round later, which is verified only against 1.20. A failed status write waits a round,
 * while taints and evictions are retried immediately.
 */

import { SortedMap } from '../../../../base/kernel/sortedMap';
import { getObjectKey } from '../../../../kube/api/api';
import type { Lease, Node, Pod } from '../../../../kube/api/types';
import type { InformerChange } from '../../../../kube/client/informer';
import {
  type ControllerContext,
  defineController,
} from '../../../../kube/controller-runtime/controller';
import { nodeLifecycleChart } from './chart';
import {
  getDesiredNoScheduleTaints,
  getManagedTaints,
  getReadyCondition,
  getStaleBetaLabels,
  isOnUnreadyNode,
  type NodeLifecycleMemory,
  startSync,
} from './sync';

/**
 * Detects nodes that stop sending heartbeats, and translates node conditions into taints:
 * NoSchedule immediately, NoExecute at a limited rate. If too many nodes are unreachable, the fault
 * is more likely the controller's own, so it slows or stops evictions
 * (pkg/controller/nodelifecycle).
 */
export const nodeLifecycleController = defineController<NodeLifecycleMemory>({
  name: 'node-lifecycle-controller',
  account: 'node-controller',
  eventSource: 'node-controller',
  period: 'node-monitor-period',
  workers: 8,
  retries: Number.POSITIVE_INFINITY,
  memory: { heartbeatEvents: SortedMap.of(), health: SortedMap.of(), zones: SortedMap.of() },
  eventHandlers: { nodes: onNodeChange, leases: onLeaseChange, pods: onPodChange },
  sync: (ctx) => nodeLifecycleChart.run(ctx, startSync(ctx)),
});

function recordHeartbeat(name: string, ctx: ControllerContext<NodeLifecycleMemory>): void {
  ctx.updateMemory((memory) => ({
    ...memory,
    heartbeatEvents: memory.heartbeatEvents.with(name, ctx.event),
  }));
}

function onLeaseChange(
  { type, object, before }: InformerChange<Lease>,
  ctx: ControllerContext<NodeLifecycleMemory>,
): void {
  if (type !== 'deleted' && object.spec?.renewTime !== before?.spec?.renewTime)
    recordHeartbeat(object.metadata.name, ctx);
}

function onNodeChange(
  { type, object, before }: InformerChange<Node>,
  ctx: ControllerContext<NodeLifecycleMemory>,
): void {
  const { name } = object.metadata;
  if (type === 'deleted') {
    ctx.updateMemory((memory) => ({
      ...memory,
      heartbeatEvents: memory.heartbeatEvents.without(name),
    }));
    return;
  }
  if (getReadyCondition(object)?.lastHeartbeatTime !== getReadyCondition(before)?.lastHeartbeatTime)
    recordHeartbeat(name, ctx);
  if (
    getManagedTaints(object, 'NoSchedule').join() !== getDesiredNoScheduleTaints(object).join() ||
    getStaleBetaLabels(object).length > 0
  )
    ctx.enqueue(name);
}

function onPodChange(
  { object, before }: InformerChange<Pod>,
  ctx: ControllerContext<NodeLifecycleMemory>,
): void {
  if (object.spec.nodeName !== before?.spec.nodeName && isOnUnreadyNode(ctx, object))
    ctx.enqueue(getObjectKey(object));
}
