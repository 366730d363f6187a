/** Chooses what the lessons' scheduling figure shows of each node and pod. */

import type { PictureNode } from '../../../scenario/levels/roles/scheduler';
import { sumBy } from '../../../sim/base/kernel/lists';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import { MILLI_CPU_PER_CPU, toMilliValue } from '../../../sim/kube/api/quantity';
import { ZONE_LABEL } from '../../../sim/kube/api/wellKnownNames';
import { type Area, clamp } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import type { NodeColumn } from '../node-columns/layoutNodeColumns';
import { MIN_ROOMY_PITCH, type NodeGrid } from '../node-columns/placeColumns';
import { DELETE_SPACE, formatCpu, type PodBlock } from '../node-columns/podBlock';
import type { ResourceGauge } from '../node-columns/resourceGauge';
import { schedulerLevelTexts } from '../node-columns/schedulerTexts';
import { buildErasedTags } from './labelChanges';
import {
  hasDomains,
  hasUsage,
  isHostOff,
  listNodePods,
  type PlacementContext,
} from './placementContext';
import {
  buildNodeItem,
  buildNodeTags,
  buildPodItem,
  describeRequirements,
  formatRequest,
  getPodMarkKey,
  getShortName,
} from './placementItems';
import { buildUsageTags, describeUsage, measureUsageGauge } from './placementUsage';
import { describeVersion } from './rolloutPods';
import { countCeilingSlots } from './spreadCounts';
import { measureTaintMatch } from './taintMatch';

const MAX_RELATIVE_WIDTH = 2.5;
const TAINTED_WIDTH = 1.3;
const GAUGED_RESOURCES = ['memory', 'ephemeral-storage'] as const;

export function readColumns(ctx: PlacementContext, bounds: Area): NodeColumn[] {
  const columns = ctx.nodes.map((node) => buildColumn(ctx, node, bounds));
  if (!ctx.spread) return columns;
  const slotCount = Math.max(countCeilingSlots(ctx), ...columns.map(({ pods }) => pods.length));
  return columns.map((column) => ({ ...column, slotCount }));
}

export function readGrid(ctx: PlacementContext, bounds: Area): NodeGrid {
  return {
    hasFrames: ctx.allLayers.has('zones'),
    isZoneDomain: countsByZone(ctx),
    widths: listRelativeWidths(ctx, bounds),
  };
}

function countsByZone({ allLayers, spread }: PlacementContext): boolean {
  return allLayers.has('zones') && spread !== undefined;
}

function getZone({ allLayers }: PlacementContext, { node }: PlacementNode): string {
  return (allLayers.has('zones') && node.metadata.labels?.[ZONE_LABEL]) || '';
}

/** The node or zone whose verdict speaks for this node. */
export function getDomainName(ctx: PlacementContext, node: PlacementNode): string {
  return countsByZone(ctx) ? getZone(ctx, node) : node.name;
}

/**
 * In a spread figure, a node's height shows its pod count. If scores are shown too, its width shows
 * its CPU, which affects them. With `taintMatch`, a tainted node needs the width for its table.
 */
function listRelativeWidths({ nodes, spread, show }: PlacementContext, { width }: Area): number[] {
  if (show.has('taintMatch'))
    return nodes.map(({ node }) => (node.spec.taints?.length ? TAINTED_WIDTH : 1));
  if (spread === undefined || !show.has('terms')) return [];
  const sizes = nodes.map(({ allocatable }) => allocatable.cpu || 1);
  const minCpu = Math.min(...sizes);
  const spareColumns = width / MIN_ROOMY_PITCH - nodes.length;
  const largerCount = Math.max(1, sizes.filter((size) => size > minCpu).length);
  const maxWidth = clamp(1 + spareColumns / largerCount, 1, MAX_RELATIVE_WIDTH);
  return sizes.map((size) => Math.min(maxWidth, size / minCpu));
}

export function toPictureNode(ctx: PlacementContext, node: PlacementNode): PictureNode {
  const { isClosed, isNotReady: isOff = false } = buildNodeItem(ctx, node);
  const taints = isClosed ? (node.node.spec.taints ?? []).map(({ key }) => key) : [];
  const milliCpu = node.allocatable.cpu ?? 0;
  return { name: node.name, zone: getZone(ctx, node), milliCpu, taints, isReady: true, isOff };
}

function buildColumn(ctx: PlacementContext, node: PlacementNode, bounds: Area): NodeColumn {
  const isOff = isHostOff(ctx, node.name);
  const tags =
    isOff && hasDomains(ctx)
      ? []
      : [...buildErasedTags(ctx, node), ...buildNodeTags(ctx, node), ...buildUsageTags(ctx, node)];
  const hasOptionalStatus =
    ctx.spread !== undefined || (hasUsage(ctx) && !ctx.show.has('pods')) || ctx.show.has('terms');
  return {
    node: toPictureNode(ctx, node),
    pods: listNodePods(ctx, node)
      .filter((item) => ctx.spread?.pods.includes(item) ?? true)
      .map((item) => toBlock(ctx, item)),
    tags,
    isAvoided: tags.some(({ layer }) => layer === 'soft'),
    hasHandles: true,
    ...(ctx.show.has('capacity') && {
      gauges: listGauges(ctx, node),
      lacksCpu: isLacking(ctx, node, 'cpu'),
    }),
    reservedHeight: measureTaintMatch(ctx, node),
    // A figure about usage has one node, which is as wide as the row.
    reservedWidth: measureUsageGauge(ctx, bounds),
    ...(hasOptionalStatus && {
      status: describeStatus(ctx, node),
      isStatusOptional: !isOff && !ctx.show.has('free'),
    }),
  };
}

/** Skew, and usage without pods, show the free CPU only with `free`, and scores also where it takes no line. */
function describeStatus(ctx: PlacementContext, node: PlacementNode): string {
  const { off, freeCpu } = schedulerLevelTexts[ctx.lang];
  if (isHostOff(ctx, node.name)) return off;
  const showsFree = ctx.show.has('free') || ctx.show.has('terms');
  const freeMilliCpu = (node.allocatable.cpu ?? 0) - (node.requested.cpu ?? 0);
  return showsFree ? freeCpu(freeMilliCpu / MILLI_CPU_PER_CPU) : '';
}

/** Whether a pod that fits nowhere has found too little of the resource on this node. */
function isLacking({ review }: PlacementContext, node: PlacementNode, resource: string): boolean {
  const result =
    review?.node === '' ? review.nodes.find(({ name }) => name === node.name) : undefined;
  const operands = result?.refusals.flatMap((refusal) => refusal.operands) ?? [];
  return operands.some((operand) => operand.resource === resource);
}

function listGauges(ctx: PlacementContext, node: PlacementNode): ResourceGauge[] {
  return GAUGED_RESOURCES.map((resource) => ({
    resource,
    requested: node.requested[resource] ?? 0,
    total: node.allocatable[resource] ?? 0,
    scaleMax: Math.max(...ctx.nodes.map(({ allocatable }) => allocatable[resource] ?? 0)),
    isLacking: isLacking(ctx, node, resource),
  })).filter(({ total }) => total > 0);
}

/**
 * Returns the layer that the nodes belong to. Without the layer `nodes`, a click on a node selects
 * its zone.
 */
export function getNodeLayer({ allLayers }: PlacementContext): string {
  return allLayers.has('nodes') ? 'nodes' : 'zones';
}

export function assignNodeLayers(ctx: PlacementContext, marks: readonly Mark[]): Mark[] {
  const newKeys = ctx.show.has('pods')
    ? []
    : ctx.podGroups.flat().map((item) => getPodMarkKey(ctx, item));
  const layer = getNodeLayer(ctx);
  return marks.map((mark) => {
    if (mark.key.startsWith('zone/')) return { ...mark, layer: 'zones' };
    const node = ctx.nodes.find(({ id }) => id === mark.key);
    if (node === undefined)
      return { ...mark, layer: mark.layer || (newKeys.includes(mark.key) ? 'waiting' : 'pods') };
    const { target, ...plain } = mark;
    const { label = '' } = buildNodeItem(ctx, node);
    return { ...plain, layer, ...(layer === 'nodes' && { target: { entity: node.id, label } }) };
  });
}

export function toBlock(ctx: PlacementContext, item: PlacementPod): PodBlock {
  const { id, entity, label = '', state, status = '' } = buildPodItem(ctx, item);
  const milliCpu = item.requests.cpu ?? 0;
  // The block already prints its CPU request, so do not repeat it as a note.
  const notes = status === formatCpu(milliCpu) ? [] : status.split(', ');
  const limit = describeLimit(ctx, item);
  const timer = describeTimer(ctx, item);
  return {
    ...{ id, state, milliCpu, ...(entity && { entity }) },
    name: item.pod.metadata.name,
    shortName: getShortName(ctx, item),
    ...describeVersion(ctx, item),
    label: [label, timer?.label, limit?.label].filter(Boolean).join(' '),
    notes: [
      timer?.text ?? '',
      ...notes,
      ...describeRequirements(ctx, item),
      ...(limit?.notes ?? []),
      ...describeUsage(ctx, item),
    ].filter(Boolean),
    needsNotes: true,
    ...(ctx.show.has('memory') && { request: formatRequest(ctx, item) }),
    isUnschedulable: status === 'Pending',
    ...(ctx.show.has('controls') ? { prefersNote: true } : { handleSpace: DELETE_SPACE }),
  };
}

function describeLimit({ show, labels }: PlacementContext, { pod }: PlacementPod) {
  if (!show.has('use') || show.has('limits')) return undefined;
  const limit = sumBy(pod.spec.containers, ({ resources }) => toMilliValue(resources?.limits?.cpu));
  if (limit === 0) return undefined;
  const notes = [`limit: ${formatCpu(limit)}`];
  return { notes, label: `(${notes.join(', ')}) ${labels.limitHint}` };
}

/** The time that a pod has left on its node. */
function describeTimer({ show, labels, instant }: PlacementContext, { countdown }: PlacementPod) {
  const layer = countdown?.kind === 'grace' ? 'grace' : 'countdown';
  if (countdown === null || countdown.seconds === 0 || !show.has(layer)) return undefined;
  const seconds = clamp((countdown.until - instant.at) / 1e6, 0, countdown.seconds);
  return {
    label: labels[countdown.kind](countdown.seconds),
    text: labels.left(Math.ceil(seconds), countdown.seconds),
  };
}
