/** Chooses the pods in the queue of the lessons' scheduling figure, and how much room they get. */

import { range } from 'd3-array';
import type { PlacementPod } from '../../../sim/cluster/inspection/scheduler/placementView';
import { measureQueueRow } from '../node-columns/layoutPicture';
import { QUEUE_HEIGHT, type Queue, type QueueEntry, SLOT_WIDTH } from '../node-columns/layoutQueue';
import { DELETE_SPACE } from '../node-columns/podBlock';
import {
  comparesWorkloads,
  hasDomains,
  hasSchedulers,
  isUnscheduled,
  type PlacementContext,
  type Spread,
} from './placementContext';
import { describeRequirements, getReplicaKey } from './placementItems';
import { getNodeLayer, toBlock } from './placementNodes';
import { listSchedulerQueues, type SchedulerQueue } from './placementSchedulers';
import { describeResourceScoring } from './placementScores';
import { findSubmittedPod, sumResource } from './submittedPod';

/** With these layers, the nodes need the height more than the queue does. */
const TALL_NODE_LAYERS = ['terms', 'taintMatch', 'rollout', 'limits'];
const ELAPSED_WIDTH = 84;
/** Three lines without margins, above nodes that need the height for both gauges and taints. */
const TIGHT_BAND_HEIGHT = 56;

export function readQueues(ctx: PlacementContext): Queue[] {
  return listQueues(ctx).map(({ pods, ...queue }, i) => ({
    ...queue,
    keepsTitle: hasSchedulers(ctx),
    entries: ctx.spread
      ? listReplicas(ctx, ctx.spread)
      : [...listUnstoredPod(ctx), ...pods.map((item) => toEntry(ctx, item))],
    minSlotWidth: getMinSlotWidth(ctx),
    reservedWidth: i === 0 && ctx.show.has('later') ? ELAPSED_WIDTH : 0,
  }));
}

export function measureQueues(ctx: PlacementContext): number {
  return measureQueueRow(listQueues(ctx).length, measureBand(ctx));
}

export function measureBand(ctx: PlacementContext): number {
  const { show, allLayers, isNarrow } = ctx;
  if (hasSchedulers(ctx)) return QUEUE_HEIGHT.twoLines;
  if (show.has('capacity') && show.has('taints')) return TIGHT_BAND_HEIGHT;
  // A waiting pod then has a line for its other requests, or for its limit.
  if (comparesWorkloads(show) || (show.has('use') && !show.has('limits')))
    return QUEUE_HEIGHT.threeLines;
  const isLow =
    allLayers.has('talk') ||
    (isNarrow && hasDomains(ctx)) ||
    TALL_NODE_LAYERS.some((layer) => show.has(layer));
  return QUEUE_HEIGHT[isLow ? 'oneLine' : 'twoLines'];
}

/** The replicas of a spread constraint are alike, so they need little more than a name. */
function getMinSlotWidth(ctx: PlacementContext): number {
  if (ctx.spread) return SLOT_WIDTH.name;
  if (ctx.show.has('capacity')) return SLOT_WIDTH.sentence;
  return ctx.show.has('controls') || hasSchedulers(ctx) ? SLOT_WIDTH.request : SLOT_WIDTH.handle;
}

function listQueues(ctx: PlacementContext): SchedulerQueue[] {
  const queues = hasSchedulers(ctx) ? listSchedulerQueues(ctx) : [];
  if (queues.length > 0) return queues;
  return [
    {
      id: 'queue',
      layer: getNodeLayer(ctx),
      title: ['kube-scheduler', ...describeResourceScoring(ctx)],
      tone: 'scheduler',
      pods: [...new Set([...ctx.podGroups.flat(), ...ctx.pods.filter(isUnscheduled)])],
    },
  ];
}

/** The outline of a pod that has left keeps what the pod asked for. */
function toEntry(ctx: PlacementContext, item: PlacementPod): QueueEntry {
  const block = toBlock(ctx, item);
  const node = item.pod.spec.nodeName;
  return {
    block: node ? { ...block, notes: describeRequirements(ctx, item) } : block,
    node,
    isSubject: item === ctx.subject,
  };
}

/** With `limits`, the pod that kubectl has sent is drawn before it is stored, or after its rejection. */
function listUnstoredPod(ctx: PlacementContext): QueueEntry[] {
  const pod = ctx.show.has('limits') ? findSubmittedPod(ctx) : undefined;
  if (pod === undefined || pod.stored) return [];
  const milliCpu = sumResource(pod.containers, 'requests', 'cpu');
  return [{ block: { ...pod.item, name: pod.name, milliCpu, notes: [] } }];
}

/**
 * Lists the waiting and future replicas in reverse, so that the others stay in place when one is
 * scheduled.
 */
function listReplicas(ctx: PlacementContext, spread: Spread): QueueEntry[] {
  const { pods, replicas, app, template } = spread;
  const milliCpu = sumResource(template?.spec.containers ?? [], 'requests', 'cpu');
  const desired = range(pods.length, replicas).map(
    (i): QueueEntry => ({
      block: {
        id: getReplicaKey(spread, i),
        entity: `wanted-${i}`,
        name: app,
        milliCpu,
        state: 'pending',
        label: ctx.labels.desiredPod,
        notes: [],
        handleSpace: DELETE_SPACE,
      },
    }),
  );
  const strangers = ctx.pods.filter((item) => isUnscheduled(item) && !pods.includes(item));
  const shown = pods.filter(
    (item) => isUnscheduled(item) || (item === ctx.subject && ctx.show.has('verdicts')),
  );
  return [...[...strangers, ...shown].map((item) => toEntry(ctx, item)), ...desired].reverse();
}
