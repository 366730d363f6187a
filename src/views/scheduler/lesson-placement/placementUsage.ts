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
import { type Area, area } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import type { TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { COLUMN_INSET, MIN_BLOCK_HEIGHT } from '../node-columns/layoutNodeColumns';
import { formatCpu } from '../node-columns/podBlock';
import { schedulerLevelTexts } from '../node-columns/schedulerTexts';
import { hasUsage, listNodePods, type PlacementContext } from './placementContext';
import { buildPodItem } from './placementItems';
import { formatAmount, resourceTexts } from './resourceTexts';
import { sumResource } from './submittedPod';

/** Of its node's width. */
const GAUGE_SHARE = 0.14;
/** Of its node's CPU. */
const THIN_POD_SHARE = 0.1;

const getRequest = ({ requests }: PlacementPod): number => requests.cpu ?? 0;

function readUsedCpu({ kubelets }: PlacementContext, item: PlacementPod): number {
  return kubelets.flatMap(({ pods }) => pods).find(({ id }) => id === item.id)?.cpu.used ?? 0;
}

/** The width to keep free in a node. */
export function measureUsageGauge(ctx: PlacementContext, column: Area): number {
  return hasUsage(ctx) ? GAUGE_SHARE * column.width + COLUMN_INSET : 0;
}

/** What a running pod uses, or how much more than its request. */
export function describeUsage(ctx: PlacementContext, item: PlacementPod): string[] {
  const used = ctx.show.has('use') ? readUsedCpu(ctx, item) : 0;
  if (used === 0) return [];
  const { uses, borrows } = resourceTexts[ctx.lang];
  const borrowed = used - getRequest(item);
  return [borrowed > 0 ? borrows(formatAmount('cpu', borrowed)) : uses(formatAmount('cpu', used))];
}

/** The sums of a node's usage, requests and limits. */
export function buildUsageTags(ctx: PlacementContext, node: PlacementNode): TagItem[] {
  const { show, labels, lang } = ctx;
  if (!show.has('use') || show.has('limits')) return [];
  const pods = listNodePods(ctx, node);
  const used = sumBy(pods, (item) => readUsedCpu(ctx, item));
  const size = node.allocatable.cpu ?? 0;
  const busy = schedulerLevelTexts[lang].busy(Math.floor((100 * used) / (size || 1)));
  const requested = sumBy(pods, getRequest) / MILLI_CPU_PER_CPU;
  const limits = sumBy(pods, ({ pod }) => sumResource(pod.spec.containers, 'limits', 'cpu'));
  const { limitSum, limitSumHint } = resourceTexts[lang];
  if (show.has('overcommit') && limits > 0) {
    const text = limitSum(limits / MILLI_CPU_PER_CPU, formatCpu(size));
    const sum = { id: 'all-limits', layer: 'overcommit', text, label: limitSumHint, isSolid: true };
    return [sum, ...pods.flatMap((item) => buildThinPodTag(ctx, item, size))];
  }
  const text = show.has('pods')
    ? labels.usedAndRequested(used / MILLI_CPU_PER_CPU, requested, formatCpu(size))
    : busy;
  return [{ id: 'sum-use', layer: 'use', text, label: labels.usageHint, tone: 'muted' }];
}

/** A pod that is too thin for its request and its limit has them on a tag. */
function buildThinPodTag(
  { labels }: PlacementContext,
  item: PlacementPod,
  size: number,
): TagItem[] {
  const { metadata, spec } = item.pod;
  const limit = sumResource(spec.containers, 'limits', 'cpu');
  if (limit === 0 || getRequest(item) >= THIN_POD_SHARE * size) return [];
  const text = `${metadata.name}: ${formatCpu(getRequest(item))}, limit: ${formatCpu(limit)}`;
  return [{ id: `limit-${metadata.name}`, layer: 'overcommit', text, label: labels.limitHint }];
}

/** With the layer `seats`, each pod's usage is drawn inside its request instead of stacked. */
export function layoutUsageGauges(
  ctx: PlacementContext,
  { marks, cpuHeight }: { readonly marks: readonly Mark[]; readonly cpuHeight: number },
): Mark[] {
  const { labels, show } = ctx;
  const getHeight = (milliCpu: number) => (milliCpu / MILLI_CPU_PER_CPU) * cpuHeight;
  return ctx.nodes.flatMap((node) => {
    const bin = marks.find(({ key }) => key === node.id);
    if (bin === undefined) return [];
    const size = node.allocatable.cpu ?? 0;
    const reserved = measureUsageGauge(ctx, bin);
    const getSegment = (below: number, amount: number): Area => {
      const top = Math.min(size, below + amount);
      const y = bin.y + bin.height - COLUMN_INSET - getHeight(top);
      const height = getHeight(Math.max(0, top - below));
      return area(bin.x + bin.width - reserved, y, reserved - COLUMN_INSET, height);
    };
    // The node's column has its small pods on top.
    const rank = (item: PlacementPod) => Number(getHeight(getRequest(item)) < MIN_BLOCK_HEIGHT);
    const pods = listNodePods(ctx, node).sort((a, b) => rank(a) - rank(b));
    const segments = pods.flatMap((item, i) => {
      const { name } = item.pod.metadata;
      const { tone } = buildPodItem(ctx, item);
      const used = readUsedCpu(ctx, item);
      const label = labels.uses(name, formatCpu(used), formatCpu(getRequest(item)));
      const requestedBelow = sumBy(pods.slice(0, i), getRequest);
      const usedBelow = sumBy(pods.slice(0, i), (other) => readUsedCpu(ctx, other));
      const seat = getSegment(requestedBelow, getRequest(item));
      const usage = getSegment(show.has('seats') ? requestedBelow : usedBelow, used);
      return [
        createKitMark('label', { id: `seat-${name}`, layer: 'seats', label }, tone, seat, {
          body: { radius: 0, fill: 'tint', stroke: 'tone', strokeWidth: 0.8 },
        }),
        createKitMark('label', { id: `use-${name}`, label }, tone, usage, {
          body: { radius: 0, fill: 'tone' },
        }),
      ];
    });
    const frame = { id: 'all-use', label: labels.usageHint };
    return [
      createKitMark('label', frame, 'muted', getSegment(0, size), {
        body: { radius: 0, fill: 'card', stroke: 'edge', strokeWidth: 0.8 },
      }),
      ...segments.filter(({ layer }) => layer === '' || show.has(layer)),
    ];
  });
}
