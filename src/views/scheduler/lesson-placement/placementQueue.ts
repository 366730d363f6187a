/**
 * Draws the scheduler's queue above the nodes in the lessons' scheduling figure: the pods that
 * wait, and the empty slots of those that have just been placed.
 */

import { range } from 'd3-array';
import type { PlacementPod } from '../../../sim/cluster/inspection/scheduler/placementView';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import { FADE_SPLIT_FRACTION } from '../../../viz/interpolateMarks';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { assignLayer, type Mark } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import { measureMarks, measureTracks, placeRow, splitRow, splitStack } from '../../../viz/stack';
import { measureText } from '../../../viz/text';
import { createPodBlockMark, DELETE_SPACE, type PodBlock } from '../node-columns/podBlock';
import { createEmptySlot, createQueueBand, QUEUE_PADDING } from '../node-columns/queueBand';
import { toPodItems } from '../node-columns/smallPods';
import {
  comparesWorkloads,
  hasDomains,
  hasSchedulers,
  isUnscheduled,
  type PlacementContext,
  type Spread,
} from './placementContext';
import {
  describeElapsedTime,
  describeRequirements,
  getReplicaKey,
  getShortName,
  layoutCells,
} from './placementItems';
import { getNodeLayer, toBlock } from './placementNodes';
import { listSchedulerQueues, type SchedulerQueue } from './placementSchedulers';
import { describeResourceScoring, getPull } from './placementScores';
import { findSubmittedPod, sumResource } from './submittedPod';

/** By the lines of text that a waiting pod has room for. */
const BAND_HEIGHT = { oneLine: 30, twoLines: 42, threeLines: 56 };
const BAND_GAP = 3;
/** With these layers, the nodes need the height more than the queue does. */
const TALL_NODE_LAYERS = ['terms', 'taintMatch', 'rollout', 'limits'];
const ELAPSED_WIDTH = 84;
/** The replicas of a spread constraint are alike, so they need little more than a name. */
const SLOT_WIDTH = { replica: 56, withoutHandle: 68, min: 100, max: 150, wide: 180 };

interface QueueEntry {
  readonly block: PodBlock;
  /** Absent for a pod that does not exist yet. */
  readonly item?: PlacementPod;
}

function measureBand(ctx: PlacementContext): number {
  const { show, allLayers, isNarrow } = ctx;
  if (hasSchedulers(ctx)) return BAND_HEIGHT.twoLines;
  // A waiting pod then has a line for its other requests, or for its limit.
  if (comparesWorkloads(show) || (show.has('use') && !show.has('limits')))
    return BAND_HEIGHT.threeLines;
  const isLow =
    allLayers.has('talk') ||
    (isNarrow && hasDomains(ctx)) ||
    TALL_NODE_LAYERS.some((layer) => show.has(layer));
  return BAND_HEIGHT[isLow ? 'oneLine' : 'twoLines'];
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
      pods: listNewPods(ctx),
    },
  ];
}

export function measureQueues(ctx: PlacementContext): number {
  return measureTracks(
    listQueues(ctx).map(() => measureBand(ctx)),
    BAND_GAP,
  );
}

/**
 * Draws a band for each scheduler. The returned `port` is where arrows start: below the pod whose
 * scheduling is shown.
 */
export function layoutQueues(ctx: PlacementContext, box: Area): { marks: Mark[]; port: Point } {
  const queues = listQueues(ctx);
  const rows = splitStack(
    box,
    queues.map(() => ({})),
    { gap: BAND_GAP },
  );
  const bands = queues.map((queue, i) => layoutBand(ctx, queue, rows[i] ?? box, i === 0));
  const slot = bands.find(({ subjectSlot }) => subjectSlot)?.subjectSlot ?? box;
  return {
    marks: bands.flatMap(({ marks }) => marks),
    port: { x: getCenter(slot).x, y: box.y + box.height },
  };
}

/** The title of the only scheduler gives way to its pods. */
function layoutBand(ctx: PlacementContext, queue: SchedulerQueue, band: Area, isFirst: boolean) {
  const elapsed = isFirst && ctx.show.has('later') ? describeElapsedTime(ctx) : undefined;
  const titleWidth =
    3 * QUEUE_PADDING +
    Math.max(...queue.title.map((line) => measureText(line, BASE_FONT_SIZE, 'strong')));
  const [, row] = splitStack(band, [QUEUE_PADDING, {}, QUEUE_PADDING]);
  const [, slotsArea, , clock] = splitRow(row, [
    QUEUE_PADDING,
    {},
    hasSchedulers(ctx) ? titleWidth : 0,
    QUEUE_PADDING + (elapsed ? ELAPSED_WIDTH : 0),
  ]);
  const entries = ctx.spread
    ? listReplicas(ctx, ctx.spread)
    : [...listUnstoredPod(ctx), ...toEntries(ctx, queue.pods)];
  const { marks, subjectSlot } = layoutSlots(ctx, entries, slotsArea);
  const used = measureMarks(marks);
  const hasTitle = hasSchedulers(ctx) || used.x + used.width + titleWidth <= clock.x;
  const titleEnd = clock.x - QUEUE_PADDING - band.x;
  const frame = createQueueBand({ ...queue, title: hasTitle ? queue.title : [], titleEnd }, band);
  const right = { x: band.x + band.width - 2 * QUEUE_PADDING, y: getCenter(band).y };
  // The title fades out before a pod appears in its place.
  const timedFrame: Mark = { ...frame, timeSpan: [FADE_SPLIT_FRACTION, 1] };
  return {
    marks: [timedFrame, ...marks, ...(elapsed ? [createLabelMark(elapsed, right)] : [])],
    subjectSlot,
  };
}

/** Includes the pods that have waited since the run began. */
function listNewPods({ podGroups, pods }: PlacementContext): PlacementPod[] {
  return [...new Set([...podGroups.flat(), ...pods.filter(isUnscheduled)])];
}

function toEntries(ctx: PlacementContext, pods: readonly PlacementPod[]): QueueEntry[] {
  return pods.map((item) => ({ item, block: toBlock(ctx, item) }));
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
  const shown = pods.filter(
    (item) => isUnscheduled(item) || (item === ctx.subject && ctx.show.has('verdicts')),
  );
  return [...toEntries(ctx, shown), ...desired].reverse();
}

/**
 * If not all entries fit, the slots of pods that are already placed are dropped first. Waiting pods
 * without a slot become small shapes without a name.
 */
function layoutSlots(ctx: PlacementContext, entries: readonly QueueEntry[], row: Area) {
  const isWaiting = ({ item }: QueueEntry) => item === undefined || isUnscheduled(item);
  const rank = (entry: QueueEntry) => Number(entry.item === ctx.subject) + Number(isWaiting(entry));
  const availableWidth = row.width + QUEUE_PADDING;
  const minWidth =
    SLOT_WIDTH[
      ctx.show.has('capacity')
        ? 'max'
        : ctx.show.has('controls') || hasSchedulers(ctx)
          ? 'withoutHandle'
          : 'min'
    ];
  const capacity = Math.max(
    1,
    Math.floor(availableWidth / (ctx.spread ? SLOT_WIDTH.replica : minWidth)),
  );
  const isCrowded = entries.filter(isWaiting).length > capacity;
  const kept = keepHighest(entries, isCrowded ? 1 : capacity, rank);
  const maxPitch =
    SLOT_WIDTH[isCrowded ? 'min' : ctx.isNarrow || comparesWorkloads(ctx.show) ? 'wide' : 'max'];
  const pitch = Math.min(maxPitch, availableWidth / kept.length);
  const indent = isCrowded ? 0 : getPull(ctx) * (availableWidth - pitch * kept.length);
  const [, line] = splitRow(row, [indent, {}]);
  const slots = splitRow(line, [...kept.map(() => pitch - QUEUE_PADDING), {}], {
    gap: QUEUE_PADDING,
  });
  const marks = kept.map(({ item, block }, i): Mark => {
    const slot = slots[i] ?? row;
    if (item && !isUnscheduled(item)) return layoutVacatedSlot(ctx, item, slot);
    return createPodBlockMark(block, slot);
  });
  const others = entries.filter((entry) => isWaiting(entry) && !kept.includes(entry));
  const cells = layoutCells(toPodItems(others.map(({ block }) => block)), slots.at(-1) ?? row);
  return {
    marks: assignLayer('waiting', [...marks, ...placeRow(slots.at(-1) ?? row, [cells])]),
    subjectSlot: slots[kept.findIndex(({ item }) => item === ctx.subject)],
  };
}

/** The outline of a new pod that has left for its node. It keeps what the pod asked for. */
function layoutVacatedSlot(ctx: PlacementContext, item: PlacementPod, slot: Area): Mark {
  const parts = [getShortName(ctx, item), `→ ${item.pod.spec.nodeName}`];
  const fitsOneLine =
    measureText(parts.join(' '), BASE_FONT_SIZE) <= slot.width - 3 * QUEUE_PADDING;
  const lineCount = slot.height > BAND_HEIGHT.oneLine ? 2 : 1;
  const journey = fitsOneLine ? [parts.join(' ')] : parts.slice(0, lineCount);
  const lines = [...journey, ...describeRequirements(ctx, item)];
  return createEmptySlot({ id: `left ${item.pod.metadata.uid}` }, lines, slot);
}
