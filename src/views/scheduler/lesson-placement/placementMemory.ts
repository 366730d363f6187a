/**
 * Draws two bars for the first node's memory: actual usage, on which the kubelet bases evictions,
 * and the sum of requests, on which the scheduler bases placement. Each pod has a row below them.
 */

import { sumBy } from '../../../sim/base/kernel/lists';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import { type Area, area } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createBarParts, createNodeMark } from '../../../viz/kit/node';
import { buildRect } from '../../../viz/kit/paths';
import { createPodMark } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import {
  compareByAge,
  hasTerminated,
  isUnscheduled,
  listNodePods,
  type PlacementContext,
} from './placementContext';
import { buildNodeItem, buildPodItem } from './placementItems';

const PADDING = 10;
const HEADER_HEIGHT = 30;
const TOTAL = { height: 42, barHeight: 16 };
const ROW = {
  podWidth: 76,
  priorityWidth: 88,
  textWidth: 190,
  barHeight: 14,
  narrowBarHeight: 8,
  maxCount: 4,
};
const LAYER = 'memory';

const MEBIBYTE = 2 ** 20;
const MIN_ROW_HEIGHT = { narrow: 34, wide: 25 };
const MAX_ROW_HEIGHT = { narrow: 46, wide: 36 };
const GAP = { belowTotals: 6, belowRows: 4, afterPod: 6, beforeBar: 8 };
/** The height of the title above each of the two total bars. */
const TOTAL_TITLE_HEIGHT = 20;
/** The red line at a limit reaches `overhang` above and below its bar. */
const LIMIT_LINE = { width: 2, overhang: 3 };
/** Vertical offsets from the top of a pod's row. On a narrow canvas, the bar is below the texts. */
const ROW_Y = { text: 12, bar: 5, narrowBar: 25 };

const formatMemory = (bytes = 0) => `${Math.round(bytes / MEBIBYTE)}Mi`;

const getUsedBytes = ({ memory }: PlacementNode, { pod }: PlacementPod) =>
  memory?.usedByPod[pod.metadata.uid] ?? 0;

export function layoutMemory(ctx: PlacementContext, space: Area): Mark[] {
  const [node] = ctx.nodes;
  if (node?.memory === undefined) return [];
  const podsOnNode = ctx.pods
    .filter(({ pod }) => pod.spec.nodeName === node.name)
    .sort(compareByAge);
  // If there are more than `ROW.maxCount` pods, omit terminated pods, oldest first.
  const omitted = podsOnNode
    .filter(hasTerminated)
    .slice(0, Math.max(0, podsOnNode.length - ROW.maxCount));
  const rowsTop = HEADER_HEIGHT + 2 * TOTAL.height + GAP.belowTotals;
  const freeHeight = space.height - rowsTop - PADDING;
  const capacity = Math.floor(freeHeight / MIN_ROW_HEIGHT[ctx.isNarrow ? 'narrow' : 'wide']) - 1;
  const pods = keepHighest(
    podsOnNode.filter((item) => !omitted.includes(item)),
    Math.max(ROW.maxCount, capacity),
    (item) => getUsedBytes(node, item),
  );
  const rowCount = Math.max(ROW.maxCount, pods.length);
  const rowHeight = Math.min(
    ctx.isNarrow ? MAX_ROW_HEIGHT.narrow : MAX_ROW_HEIGHT.wide,
    freeHeight / (rowCount + 1),
  );
  // One more row, above the node, is for a pod that waits to be scheduled.
  const box = area(
    space.x,
    space.y + rowHeight,
    space.width,
    rowsTop + rowCount * rowHeight + GAP.belowRows,
  );
  const inside = area(box.x + PADDING, box.y, box.width - 2 * PADDING, rowHeight);
  // All pods' bars share one scale.
  const fullBarBytes = Math.max(
    node.memory.capacityBytes / 2,
    ...ctx.pods.flatMap((item) => [item.requests.memory ?? 0, getUsedBytes(node, item)]),
  );
  const layoutRowAt = (item: PlacementPod, y: number) =>
    layoutPodRow(ctx, node, item, { ...inside, y }, fullBarBytes);
  const waiting = ctx.pods.find(isUnscheduled);
  return [
    createNodeMark(buildNodeItem(ctx, node), box),
    ...layoutTotals(ctx, node, { ...inside, y: box.y + HEADER_HEIGHT }),
    ...pods.flatMap((item, i) => layoutRowAt(item, box.y + rowsTop + i * rowHeight)),
    ...(waiting ? layoutRowAt(waiting, space.y) : []),
  ];
}

/**
 * Draws the usage and request bars on the same scale. A red line marks each bar's limit: the
 * kubelet's eviction threshold for usage, and the node's allocatable memory for requests.
 */
function layoutTotals(ctx: PlacementContext, node: PlacementNode, { x, y, width }: Area): Mark[] {
  const { capacityBytes = 1, thresholdBytes = 0 } = node.memory ?? {};
  const { memoryTotals } = ctx.labels;
  const totals = [
    {
      name: 'used',
      getBytes: (item: PlacementPod) => getUsedBytes(node, item),
      limit: capacityBytes - thresholdBytes,
    },
    {
      name: 'requested',
      getBytes: (item: PlacementPod) => item.requests.memory ?? 0,
      limit: node.allocatable.memory ?? 0,
    },
  ] as const;
  const pods = listNodePods(ctx, node).sort(compareByAge);
  return totals.flatMap(({ name, getBytes, limit }, i) => {
    const { title, line, hint } = memoryTotals[name];
    const bar = area(x, y + i * TOTAL.height + TOTAL_TITLE_HEIGHT, width, TOTAL.barHeight);
    const segments = pods.map((item) => ({
      tone: buildPodItem(ctx, item).tone,
      fraction: getBytes(item) / capacityBytes,
    }));
    // As in the pods' rows, usage is solid and requests are pale.
    const parts = createBarParts(segments, { ...bar, x: 0, y: 0 }).map((part) =>
      name === 'used' && part.tone
        ? { ...part, fill: 'tone' as const, stroke: 'panel' as const, strokeWidth: 1.5 }
        : part,
    );
    const sum = sumBy(pods, getBytes);
    const lineX = x + (width * limit) / capacityBytes;
    const item = { layer: LAYER, label: hint(formatMemory(limit)) };
    return [
      createKitMark('label', { ...item, id: `all-${name}` }, 'muted', bar, { parts }),
      createLabelMark(
        { ...item, id: `sum-${name}`, text: title(formatMemory(sum)), style: 'strong' },
        { x, y: bar.y - TOTAL_TITLE_HEIGHT / 2 },
      ),
      createKitMark(
        'label',
        { ...item, id: `line-${name}` },
        'fail',
        area(
          lineX - LIMIT_LINE.width / 2,
          bar.y - LIMIT_LINE.overhang,
          LIMIT_LINE.width,
          bar.height + 2 * LIMIT_LINE.overhang,
        ),
        { body: { radius: 0, fill: 'tone' } },
      ),
      createLabelMark(
        { ...item, id: `limit-${name}`, text: line, style: sum > limit ? 'right no' : 'right' },
        { x: lineX, y: bar.y - TOTAL_TITLE_HEIGHT / 2 },
      ),
    ];
  });
}

/** Draws one pod's row, with a pale bar for its memory request and a solid bar for its usage. */
function layoutPodRow(
  ctx: PlacementContext,
  node: PlacementNode,
  item: PlacementPod,
  row: Area,
  fullBarBytes: number,
): Mark[] {
  const { labels, isNarrow } = ctx;
  const { metadata, spec, status } = item.pod;
  const pod = buildPodItem(ctx, item);
  const [used, request] = [getUsedBytes(node, item), item.requests.memory ?? 0];
  const disruption = status.conditions?.find(({ type }) => type === 'DisruptionTarget')?.reason;
  // For an evicted or preempted pod, the cause is shown instead of its usage and request.
  const disruptionText = labels.disruptions[disruption ?? ''];
  const amounts = labels.memoryUse(used === 0 ? '' : formatMemory(used), formatMemory(request));
  const label =
    disruptionText === undefined
      ? `${metadata.name}: ${amounts}`
      : (status.message ?? pod.label ?? '');
  const common = { layer: LAYER, label };
  const middle = row.y + ROW_Y.text;
  const barX = row.x + ROW.podWidth + ROW.priorityWidth + GAP.beforeBar;
  const bar = isNarrow
    ? area(row.x, row.y + ROW_Y.narrowBar, row.width, ROW.narrowBarHeight)
    : area(barX, row.y + ROW_Y.bar, row.x + row.width - ROW.textWidth - barX, ROW.barHeight);
  const toWidth = (bytes: number) => (bar.width * bytes) / fullBarBytes;
  const requestPart = {
    path: buildRect(area(0, 0, toWidth(request), bar.height)),
    ...({ fill: 'tint', stroke: 'tone', strokeWidth: 0.8 } as const),
  };
  return [
    createPodMark({ ...pod, layer: LAYER, label }, row, { width: ROW.podWidth }),
    createLabelMark(
      { ...common, id: `priority-${metadata.uid}`, text: labels.priority(spec.priority ?? 0) },
      { x: row.x + ROW.podWidth + GAP.afterPod, y: middle },
    ),
    createKitMark('label', { ...common, id: `request-${metadata.uid}` }, pod.tone, bar, {
      parts: hasTerminated(item) || request === 0 ? [] : [requestPart],
    }),
    createKitMark(
      'label',
      { ...common, id: `use-${metadata.uid}` },
      pod.tone,
      area(bar.x, bar.y + bar.height / 4, toWidth(used), bar.height / 2),
      { body: { radius: 0, fill: 'tone' } },
    ),
    createLabelMark(
      {
        ...common,
        id: `amounts-${metadata.uid}`,
        text: disruptionText ?? amounts,
        style: disruptionText === undefined ? 'right' : 'right strong no',
      },
      { x: row.x + row.width, y: middle },
    ),
  ];
}
