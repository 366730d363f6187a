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
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createBarParts } from '../../../viz/kit/node';
import { buildRect } from '../../../viz/kit/paths';
import type { Mark } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import { splitRow, splitStack } from '../../../viz/stack';
import type { NodeColumn } from '../node-columns/layoutNodeColumns';
import { layoutPicture, splitRows } from '../node-columns/layoutPicture';
import {
  compareByAge,
  hasTerminated,
  listNodePods,
  type PlacementContext,
} from './placementContext';
import { buildPodItem, getPodMarkKey } from './placementItems';
import { toBlock, toPictureNode } from './placementNodes';
import { measureQueues, readQueues } from './placementQueue';

const PADDING = 10;
const HEADER_HEIGHT = 28;
const TOTAL = { height: 42, barHeight: 16 };
const ROW = { podWidth: 180, textWidth: 190, barHeight: 14, narrowBarHeight: 7, usualCount: 4 };
const LAYER = 'memory';

const MEBIBYTE = 2 ** 20;
const MIN_ROW_HEIGHT = 26;
const GAP = 6;
const MAX_NODE_HEIGHT = 250;
/** The height of the title above each of the two total bars. */
const TOTAL_TITLE_HEIGHT = 20;
/** The red line at a limit reaches `overhang` above and below its bar. */
const LIMIT_LINE = { width: 2, overhang: 3 };

const formatMemory = (bytes = 0) => `${Math.round(bytes / MEBIBYTE)}Mi`;

const getUsedBytes = ({ memory }: PlacementNode, { pod }: PlacementPod) =>
  memory?.usedByPod[pod.metadata.uid] ?? 0;

export function layoutMemory(ctx: PlacementContext, space: Area): Mark[] {
  const [node] = ctx.nodes;
  if (node?.memory === undefined) return [];
  const pictureRows = splitRows(space, { queue: measureQueues(ctx), arrows: GAP });
  const [box] = splitStack(pictureRows.nodes, [{ max: MAX_NODE_HEIGHT }]);
  const rowsHeight = box.height - HEADER_HEIGHT - 2 * TOTAL.height - GAP;
  const pods = listRowPods(ctx, node, Math.floor(rowsHeight / MIN_ROW_HEIGHT));
  const column: NodeColumn = {
    node: toPictureNode(ctx, node),
    pods: pods.map((item) => ({ ...toBlock(ctx, item), hasOnlyNotes: true })),
    hasHandles: true,
    status: '',
    reservedHeight: 2 * TOTAL.height,
    reservedWidth: box.width - ROW.podWidth,
    slotCount: Math.max(ROW.usualCount, pods.length),
  };
  const { queue, nodes } = layoutPicture(
    { queues: readQueues({ ...ctx, podGroups: [] }), columns: [column], lang: ctx.lang },
    { ...pictureRows, nodes: box },
  );
  const [, inside] = splitRow(box, [PADDING, {}, PADDING]);
  // All pods' bars share one scale.
  const fullBarBytes = Math.max(
    node.memory.capacityBytes / 2,
    ...ctx.pods.flatMap((item) => [item.requests.memory ?? 0, getUsedBytes(node, item)]),
  );
  const drawn = [...queue, ...nodes.marks];
  const rows = pods.flatMap((item) => {
    const block = nodes.marks.find(({ key }) => key === getPodMarkKey(ctx, item));
    if (block === undefined) return [];
    const [, row] = splitRow({ ...inside, y: block.y, height: block.height }, [
      ROW.podWidth - PADDING,
      {},
    ]);
    return layoutPodRow(ctx, node, item, row, fullBarBytes);
  });
  return [
    ...drawn.map((mark) => ({ ...mark, layer: mark.key === node.id ? 'nodes' : LAYER })),
    ...layoutTotals(ctx, node, { ...inside, y: box.y + HEADER_HEIGHT }),
    ...rows,
  ];
}

/** Terminated pods give up their rows first, the oldest first, and then those that use the least. */
function listRowPods(ctx: PlacementContext, node: PlacementNode, capacity: number): PlacementPod[] {
  const pods = ctx.pods.filter(({ pod }) => pod.spec.nodeName === node.name).sort(compareByAge);
  const omitted = pods.filter(hasTerminated).slice(0, Math.max(0, pods.length - ROW.usualCount));
  return keepHighest(
    pods.filter((item) => !omitted.includes(item)),
    Math.max(ROW.usualCount, capacity),
    (item) => getUsedBytes(node, item),
  );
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

/** Draws the row beside a pod, with a pale bar for its memory request and a solid bar for its usage. */
function layoutPodRow(
  ctx: PlacementContext,
  node: PlacementNode,
  item: PlacementPod,
  row: Area,
  fullBarBytes: number,
): Mark[] {
  const { labels, isNarrow } = ctx;
  const { metadata, status } = item.pod;
  const pod = buildPodItem(ctx, item);
  const [used, request] = [getUsedBytes(node, item), item.requests.memory ?? 0];
  const disruption = status.conditions?.find(({ type }) => type === 'DisruptionTarget')?.reason;
  // For an evicted or preempted pod, the cause is shown instead of its usage and request.
  const disruptionText = labels.disruptions[disruption ?? ''];
  const amounts = labels.memoryUse(used === 0 ? '' : formatMemory(used), formatMemory(request));
  // A narrow row names the unit once.
  const shownAmounts = isNarrow ? amounts.replace('Mi,', ',') : amounts;
  const label =
    disruptionText === undefined
      ? `${metadata.name}: ${amounts}`
      : (status.message ?? pod.label ?? '');
  const common = { layer: LAYER, label };
  // On a narrow canvas, the bar is below the text.
  const [line, bar] = isNarrow
    ? splitStack(row, [{}, ROW.narrowBarHeight])
    : [row, splitStack(splitRow(row, [{}, ROW.textWidth])[0], [{}, ROW.barHeight, {}])[1]];
  const middle = line.y + line.height / 2;
  const toWidth = (bytes: number) => (bar.width * bytes) / fullBarBytes;
  const requestPart = {
    path: buildRect(area(0, 0, toWidth(request), bar.height)),
    ...({ fill: 'tint', stroke: 'tone', strokeWidth: 0.8 } as const),
  };
  return [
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
        text: disruptionText ?? shownAmounts,
        style: disruptionText === undefined ? 'right' : 'right strong no',
      },
      { x: row.x + row.width, y: middle },
      BASE_FONT_SIZE,
      row.width,
    ),
  ];
}
