/** The arrangement that shows the first node's CPU twice on one scale: as used and as requested. */

import { sumBy } from '../../../sim/base/kernel/lists';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import { toMilliValue } from '../../../sim/kube/api/quantity';
import { type Area, area } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createBarParts, createNodeMark } from '../../../viz/kit/node';
import { buildRect } from '../../../viz/kit/paths';
import { createPodMark, measurePod } from '../../../viz/kit/pod';
import type { Mark, MarkPart } from '../../../viz/marks';
import { measureTracks } from '../../../viz/stack';
import { createPodBlockMark, DELETE_SPACE, MIN_WIDTH_FOR_ICON } from '../node-columns/podBlock';
import { isUnscheduled, listNodePods, type PlacementContext } from './placementContext';
import {
  buildNodeItem,
  buildPodItem,
  describeNode,
  layoutCells,
  layoutNote,
} from './placementItems';
import { toBlock } from './placementNodes';
import { formatCpu } from './placementTexts';

const PADDING = 10;
const POD_GAP = 4;
/** A narrower capsule has no room for a name. */
const MIN_CAPSULE_WIDTH = 58;

export function layoutUsage(ctx: PlacementContext, space: Area): Mark[] {
  const { labels, show } = ctx;
  const [node] = ctx.nodes;
  if (node === undefined) return [];
  const pending = ctx.pods.filter(isUnscheduled);
  const pendingHeight = 2 * 52;
  // A fifth of the width is left for a request that does not fit.
  const box = area(
    space.x,
    space.y + pendingHeight,
    0.8 * space.width,
    Math.min(250, space.height - pendingHeight),
  );
  const total = node.allocatable.cpu ?? 1;
  const barHeight = Math.min(28, (box.height - 124) / 2);
  const usedBar = area(box.x + PADDING, box.y + 50, box.width - 2 * PADDING, barHeight);
  const requestBar = { ...usedBar, y: usedBar.y + barHeight + 28 };
  const unit = usedBar.width / total;
  const running = ctx.kubelets.find(({ name }) => name === node.name)?.pods ?? [];
  const pods = listNodePods(ctx, node).map((item) => ({
    item: buildPodItem(ctx, item),
    name: item.pod.metadata.name,
    request: item.requests.cpu ?? 0,
    used: running.find(({ id }) => id === item.id)?.cpu.used ?? 0,
  }));
  const sum = (field: 'used' | 'request', count = pods.length) =>
    pods.slice(0, count).reduce((amount, pod) => amount + pod[field], 0);
  const createBar = (layer: 'use' | 'pods', bar: Area, text: string, parts: MarkPart[]) => [
    createLabelMark(
      { id: `sum ${layer}`, layer, text, style: 'strong' },
      { x: bar.x, y: bar.y - 11 },
    ),
    createKitMark(
      'label',
      { id: `all-${layer}`, layer, label: labels.usageHints[layer] },
      'muted',
      bar,
      { parts },
    ),
  ];
  const local = { ...usedBar, x: 0, y: 0 };
  const segments = pods.map(({ item, request }) => ({
    tone: item.tone,
    fraction: request / total,
  }));
  const percent = Math.floor((sum('used') * 100) / total);
  const usedText = show.has('pods')
    ? labels.used(sum('used') / 1_000, formatCpu(total), percent)
    : labels.busy(percent);
  const marks = [
    createNodeMark(buildNodeItem(ctx, node), box),
    ...createBar('use', usedBar, usedText, [
      ...createBarParts([], local),
      { path: buildRect({ ...local, width: sum('used') * unit }), fill: 'edge' },
    ]),
    ...createBar(
      'pods',
      requestBar,
      labels.requestedSum(sum('request') / 1_000, formatCpu(total)) +
        (show.has('seats') ? labels.usedPart : ''),
      createBarParts(segments, local),
    ),
  ];
  const podsY = requestBar.y + barHeight + 8;
  const blocks = listNodePods(ctx, node).map((item) => toBlock(ctx, item));
  const maxWidth = (usedBar.width + POD_GAP) / pods.length - POD_GAP;
  const widths = pods.map(({ item }) =>
    Math.min(maxWidth, Math.max(MIN_WIDTH_FOR_ICON, measurePod(item).width + DELETE_SPACE)),
  );
  const isCrowded = maxWidth < MIN_CAPSULE_WIDTH;
  const podHeight = box.height < 170 ? 24 : 34;
  if (isCrowded) {
    const items = pods.map(({ item }) => ({ ...item, layer: 'pods' }));
    marks.push(...layoutCells(items, { ...usedBar, y: podsY, height: box.y + box.height - podsY }));
  }
  let nextX = requestBar.x;
  for (const [i, { item, name, request, used }] of pods.entries()) {
    const start = requestBar.x + sum('request', i) * unit;
    // With `seats`, each pod's usage moves into its request.
    const at = show.has('seats')
      ? { ...requestBar, x: start }
      : { ...usedBar, x: usedBar.x + sum('used', i) * unit };
    const label = labels.uses(name, formatCpu(used), formatCpu(request));
    const rest = measureTracks(widths.slice(i), POD_GAP);
    const x = Math.min(Math.max(nextX, start), requestBar.x + requestBar.width - rest);
    nextX = x + (widths[i] ?? 0) + POD_GAP;
    marks.push(
      createKitMark(
        'label',
        { id: `use-${name}`, layer: 'use', label },
        item.tone,
        { ...at, width: used * unit },
        { body: { radius: 0, fill: 'tone' } },
      ),
    );
    const block = isCrowded ? undefined : blocks[i];
    const slot = area(x, podsY, widths[i] ?? 0, podHeight);
    if (block) marks.push({ ...createPodBlockMark(block, slot), layer: 'pods' });
  }
  const limited = listNodePods(ctx, node).findLast((item) => getCpuLimit(item) > 0);
  if (limited !== undefined && pending.length < 2) {
    const { metadata, status } = limited.pod;
    const text = `${metadata.name}: request ${formatCpu(limited.requests.cpu)}, limit ${formatCpu(getCpuLimit(limited))}, ${status.qosClass}`;
    const item = { id: 'limit', layer: 'pods', text, label: labels.usageHints.limit };
    marks.push(createLabelMark(item, { x: box.x, y: box.y - 14 }, 12, space.width));
  }
  const shown = pending.slice(0, 2);
  const tooLarge = shown.find(({ requests }) => sum('request') + (requests.cpu ?? 0) > total);
  for (const [i, item] of shown.entries()) {
    marks.push(...layoutNewPod(ctx, item, node, { ...space, y: space.y + i * 52 }));
    const request = item.requests.cpu ?? 0;
    if (item !== tooLarge) continue;
    const x = requestBar.x + sum('request') * unit;
    const width = Math.min(request * unit, space.x + space.width - x);
    const { workload } = buildPodItem(ctx, item);
    marks.push(
      createKitMark(
        'label',
        { id: `overflow ${item.id}`, layer: 'pods' },
        'fail',
        { ...requestBar, x, width },
        {
          body: { radius: 0, fill: 'wash', stroke: 'tone', strokeWidth: 1.3, dash: '4 3' },
        },
      ),
      createLabelMark(
        { id: `overflow name ${item.id}`, layer: 'pods', text: workload, style: 'middle no' },
        { x: x + width / 2, y: requestBar.y + barHeight / 2 },
      ),
    );
  }
  return marks;
}

function getCpuLimit({ pod }: PlacementPod): number {
  return sumBy(pod.spec.containers, ({ resources }) => toMilliValue(resources?.limits?.cpu));
}

function layoutNewPod(
  ctx: PlacementContext,
  item: PlacementPod,
  node: PlacementNode,
  at: Area,
): Mark[] {
  const { name } = item.pod.metadata;
  const filterResult = item.review?.nodes.find((review) => review.name === node.name);
  const reasons = ctx.show.has('verdicts') ? filterResult?.refusals[0]?.reasons : undefined;
  const limit = getCpuLimit(item);
  const amounts = `request: ${formatCpu(item.requests.cpu)}`;
  const note = reasons
    ? { id: `verdict-${name}`, layer: 'verdicts', label: describeNode(ctx, node, filterResult) }
    : { id: `limit-${name}`, layer: 'use', label: ctx.labels.usageHints.limit };
  const lines = [
    [amounts, 'mono'],
    [limit > 0 ? `limit: ${formatCpu(limit)}` : '', 'mono strong'],
    [reasons ? `✕ ${reasons.join(', ')}` : '', 'strong no'],
  ] as const;
  const pod = buildPodItem(ctx, item);
  return [
    createPodMark(pod, at, { size: 'large', width: 120 }),
    layoutNote({ ...note, lines }, { x: at.x + 132, y: at.y + 7 }, at.width - 132),
  ];
}
