/**
 * In the lessons' scheduling figure (the layer `use`): beside a node's pods, which are as high as
 * their CPU requests, a bar (gauge) of the CPU that they really use, on the same scale.
 */

import { sumBy } from '../../../sim/base/kernel/lists';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { type Area, getCenter } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { assignLayer, fitMarkText, type Mark } from '../../../viz/marks';
import { placeStack, splitRow, splitStack, stackNear } from '../../../viz/stack';
import { COLUMN_INSET, MIN_BLOCK_HEIGHT } from '../node-columns/layoutNodeColumns';
import { createPodBlockMark } from '../node-columns/podBlock';
import { isUnscheduled, listNodePods, type PlacementContext } from './placementContext';
import { buildPodItem, getShortName, layoutNote } from './placementItems';
import { layoutNodes, toBlock } from './placementNodes';
import { formatCpu } from './placementTexts';
import { resourceTexts } from './resourceTexts';
import { sumResource } from './submittedPod';

const SUM_HEIGHT = 20;
const CALLOUT_LINE_WIDTH = 10;
const CALLOUT = { minHeight: 16, lineHeight: 15, padding: 6, gap: 2 };
const WIDTHS = { bin: { min: 120, grow: 2.6 }, gauge: { min: 44 }, side: { min: 124, grow: 1.1 } };

interface Gauge extends Area {
  /** The height of one millicore. */
  readonly heightPerMilliCpu: number;
}

/** A pod, and the part of the gauge that it has requested. */
interface Reservation {
  readonly item: PlacementPod;
  readonly used: number;
  readonly box: Area;
}

/** A request that does not fit sticks out of the node, at most up to `minY`. */
export function layoutNodeWithUsage(
  ctx: PlacementContext,
  node: PlacementNode,
  bounds: Area,
  minY: number,
) {
  const limitsHeight = ctx.show.has('overcommit') ? SUM_HEIGHT : 0;
  const [box, foot, limits] = splitStack(bounds, [{}, SUM_HEIGHT, limitsHeight]);
  const tracks = [WIDTHS.bin, WIDTHS.gauge, CALLOUT_LINE_WIDTH, WIDTHS.side, COLUMN_INSET] as const;
  const { marks, domains, cpuHeight } = layoutNodes(
    { ...ctx, nodes: [node] },
    splitRow(box, tracks)[0],
  );
  const heightPerMilliCpu = cpuHeight / MILLI_CPU_PER_CPU;
  const [, row] = splitStack(box, [
    {},
    (node.allocatable.cpu ?? 0) * heightPerMilliCpu,
    COLUMN_INSET,
  ]);
  const [bin, gaugeColumn, , labelColumn] = splitRow(row, tracks);
  // Until the lesson reveals the requests, the gauge also covers their column.
  const x = ctx.show.has('pods') ? gaugeColumn.x : bin.x + COLUMN_INSET;
  const gauge = {
    ...gaugeColumn,
    x,
    width: gaugeColumn.x + gaugeColumn.width - x,
    heightPerMilliCpu,
  };
  const reservations = listReservations(ctx, node, gauge);
  const used = layoutUsedSum(ctx, node, reservations, labelColumn);
  const callouts = layoutCallouts(ctx, reservations, splitStack(labelColumn, [{}, used.height])[0]);
  return {
    domains,
    cpuHeight,
    marks: [
      ...marks
        .filter(({ key }) => !callouts.some((callout) => callout.key === key))
        .map((mark) => (mark.key === node.id ? { ...mark, width: box.width } : mark)),
      ...layoutGauge(ctx, reservations, gauge),
      ...placeStack(labelColumn, [used], { justify: 'end', align: 'start' }),
      ...assignLayer('pods', [
        ...callouts,
        ...layoutOverflow(ctx, node, gauge, minY),
        layoutRequestedSum(ctx, node, foot),
      ]),
      ...assignLayer('overcommit', layoutLimitSum(ctx, node, limits)),
    ],
  };
}

/** Returns the part of the gauge for `amount` millicores, starting at `below` millicores. */
function getSegment(
  { x, y, width, height, heightPerMilliCpu }: Gauge,
  below: number,
  amount: number,
  minY = y,
): Area {
  const getY = (level: number) => Math.max(minY, y + height - level * heightPerMilliCpu);
  return { x, width, y: getY(below + amount), height: getY(below) - getY(below + amount) };
}

const getRequest = ({ requests }: PlacementPod): number => requests.cpu ?? 0;

/** Lists the pods from the bottom up, as in the node's column, which has its small pods on top. */
function listReservations(ctx: PlacementContext, node: PlacementNode, gauge: Gauge): Reservation[] {
  const running = ctx.kubelets.find(({ name }) => name === node.name)?.pods ?? [];
  const rank = (item: PlacementPod) =>
    Number(getRequest(item) * gauge.heightPerMilliCpu < MIN_BLOCK_HEIGHT);
  const pods = listNodePods(ctx, node).sort((a, b) => rank(a) - rank(b));
  return pods.map((item, i) => ({
    item,
    used: running.find(({ id }) => id === item.id)?.cpu.used ?? 0,
    box: getSegment(gauge, sumBy(pods.slice(0, i), getRequest), getRequest(item)),
  }));
}

/** With the layer "seats", each pod's usage is drawn inside its request instead of stacked. */
function layoutGauge(
  ctx: PlacementContext,
  reservations: readonly Reservation[],
  gauge: Gauge,
): Mark[] {
  const { labels, show } = ctx;
  const { heightPerMilliCpu, ...bounds } = gauge;
  const frame = { id: 'all-use', layer: 'use', label: labels.usageHints.use };
  const pairs = reservations.map(({ item, used, box }, i) => {
    const { name } = item.pod.metadata;
    const { tone } = buildPodItem(ctx, item);
    const label = labels.uses(name, formatCpu(used), formatCpu(getRequest(item)));
    const below = sumBy(reservations.slice(0, i), (reservation) =>
      show.has('seats') ? getRequest(reservation.item) : reservation.used,
    );
    return {
      request: createKitMark('label', { id: `seat-${name}`, layer: 'seats', label }, tone, box, {
        body: { radius: 0, fill: 'tint', stroke: 'tone', strokeWidth: 0.8 },
      }),
      usage: createKitMark(
        'label',
        { id: `use-${name}`, layer: 'use', label },
        tone,
        getSegment(gauge, below, used),
        {
          body: { radius: 0, fill: 'tone' },
        },
      ),
    };
  });
  return [
    createKitMark('label', frame, 'muted', bounds, {
      body: { radius: 0, fill: 'panel', stroke: 'edge', strokeWidth: 0.8 },
    }),
    ...pairs.map(({ request }) => request),
    ...pairs.map(({ usage }) => usage),
  ];
}

function layoutUsedSum(
  { labels, show }: PlacementContext,
  { allocatable }: PlacementNode,
  reservations: readonly Reservation[],
  labelColumn: Area,
): Mark {
  const sum = sumBy(reservations, ({ used }) => used);
  const percent = Math.floor((100 * sum) / (allocatable.cpu || 1));
  const text = show.has('pods')
    ? labels.used(sum / MILLI_CPU_PER_CPU, formatCpu(allocatable.cpu), percent)
    : labels.busy(percent);
  return layoutNote(
    { id: 'sum use', layer: 'use', lines: [[text, 'strong']] },
    labelColumn,
    labelColumn.width,
  );
}

function layoutRequestedSum(ctx: PlacementContext, node: PlacementNode, row: Area): Mark {
  const { labels, show } = ctx;
  const cpus = sumBy(listNodePods(ctx, node), getRequest) / MILLI_CPU_PER_CPU;
  const text =
    labels.requestedSum(cpus, formatCpu(node.allocatable.cpu)) +
    (show.has('seats') ? labels.usedPart : '');
  const item = { id: 'all-pods', text, label: labels.usageHints.pods, style: 'strong' };
  return createLabelMark(
    item,
    { x: row.x + COLUMN_INSET, y: getCenter(row).y + 1 },
    BASE_FONT_SIZE,
    row.width,
  );
}

/** Draws the sum of the CPU limits and the node's CPU as two bars, the shorter over the longer. */
function layoutLimitSum(ctx: PlacementContext, node: PlacementNode, row: Area): Mark[] {
  const { limitSum, nodeSize, limitSumHint: label } = resourceTexts[ctx.lang];
  const size = node.allocatable.cpu ?? 0;
  const sum = sumBy(listNodePods(ctx, node), ({ pod }) =>
    sumResource(pod.spec.containers, 'limits', 'cpu'),
  );
  if (sum === 0) return [];
  const bars = [
    { id: 'all-limits', amount: sum, format: limitSum, variant: 'solid', tone: 'ink' },
    { id: 'node-size', amount: size, format: nodeSize, variant: 'plain', tone: 'kubelet' },
  ] as const;
  return bars
    .toSorted((a, b) => b.amount - a.amount)
    .map(({ amount, format, ...item }, i) => {
      const inset = 2 * i;
      const width = (row.width * amount) / Math.max(sum, size);
      return createBoxMark(
        { ...item, label, details: [format(formatCpu(amount))] },
        { x: row.x + inset, y: row.y + inset, width, height: row.height - 2 * inset },
      );
    });
}

/** Draws a labeled callout beside each pod that is too thin for its name, if all callouts fit. */
function layoutCallouts(
  ctx: PlacementContext,
  reservations: readonly Reservation[],
  available: Area,
): Mark[] {
  const thinPods = reservations
    .filter(({ box }) => box.height < MIN_BLOCK_HEIGHT)
    .map(({ item, box }) => ({
      block: toBlock(ctx, item),
      from: { x: box.x + box.width, y: getCenter(box).y },
    }))
    .reverse();
  const lineCount = 1 + Math.max(0, ...thinPods.map(({ block }) => block.notes.length));
  const height = Math.min(
    lineCount * CALLOUT.lineHeight + CALLOUT.padding,
    available.height / thinPods.length - CALLOUT.gap,
  );
  if (height < CALLOUT.minHeight) return [];
  const places = stackNear(
    available,
    thinPods.map(({ from }) => from.y),
    height,
    CALLOUT.gap,
  );
  return thinPods.flatMap(({ block, from }, i) => {
    const place = places[i] ?? available;
    const to = { x: place.x, y: getCenter(place).y };
    // Paths cannot be animated, so the ID includes the coordinates, and a moved line replaces the
    // old one.
    const id = ['leader', block.id, from.y, to.y].join(' ');
    return [createLinkMark({ id, route: [from, to] }), createPodBlockMark(block, place)];
  });
}

function layoutOverflow(
  ctx: PlacementContext,
  node: PlacementNode,
  gauge: Gauge,
  minY: number,
): Mark[] {
  const requested = sumBy(listNodePods(ctx, node), getRequest);
  const free = (node.allocatable.cpu ?? 0) - requested;
  const item = ctx.pods.find((pod) => isUnscheduled(pod) && getRequest(pod) > free);
  if (item === undefined) return [];
  const box = getSegment(gauge, requested, getRequest(item), minY);
  const middle = { x: box.width / 2, y: box.height / 2, className: 'middle no' };
  const names = box.height < MIN_BLOCK_HEIGHT ? [] : [getShortName(ctx, item)];
  return [
    createKitMark('label', { id: `overflow ${item.id}` }, 'fail', box, {
      body: { radius: 0, fill: 'wash', stroke: 'tone', strokeWidth: 1.3, dash: '4 3' },
      texts: fitMarkText(names, [BASE_FONT_SIZE], box.width, middle),
    }),
  ];
}
