/**
 * Draws the nodes of the lessons' scheduling figure as bins (columns that pods fill by their CPU
 * requests), with tags for labels and taints, inside the frames of their zones.
 */

import type { PictureNode } from '../../../scenario/levels/roles/scheduler';
import { sumBy } from '../../../sim/base/kernel/lists';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import { MILLI_CPU_PER_CPU, toMilliValue } from '../../../sim/kube/api/quantity';
import { ZONE_LABEL } from '../../../sim/kube/api/wellKnownNames';
import { type Area, clamp } from '../../../viz/geometry';
import { createFrameMark } from '../../../viz/kit/component';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { truncateEnd } from '../../../viz/text';
import { countFittingTags, fillColumns, type NodeColumn } from '../node-columns/layoutNodeColumns';
import { placeColumns, wrapColumns } from '../node-columns/placeColumns';
import { DELETE_SPACE, type PodBlock } from '../node-columns/podBlock';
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
import { formatCpu } from './placementTexts';
import { buildUsageTags, describeUsage, measureUsageGauge } from './placementUsage';
import { describeVersion } from './rolloutPods';
import { countCeilingSlots } from './spreadCounts';
import { measureTaintMatch } from './taintMatch';

/** The part of a column's width that a tag cannot use. */
const TAG_MARGINS = 19;
const MIN_ROOMY_PITCH = 100;
const MAX_RELATIVE_WIDTH = 2.5;
const TAINTED_WIDTH = 1.3;
/** In a narrower node, the free CPU needs a line of its own. */
const MIN_WIDTH_FOR_FREE_CPU = 154;
const GAUGED_RESOURCES = ['memory', 'ephemeral-storage'] as const;

/** What gets one verdict and one count: a node, or a zone whose pods a spread constraint counts. */
export interface Domain {
  readonly name: string;
  readonly nodes: readonly PlacementNode[];
  readonly box: Area;
  /** How far its row of nodes is below the first. */
  readonly rowOffset: number;
}

export interface NodeLayout {
  readonly marks: readonly Mark[];
  readonly domains: readonly Domain[];
  readonly cpuHeight: number;
}

interface NodeRows {
  /** The height to reserve below the nodes, inside their zones' frames. */
  readonly footHeight?: number;
  /** Only nodes without zones take more than one row. */
  readonly rowCount?: number;
  readonly rowGap?: number;
}

export function layoutNodes(ctx: PlacementContext, bounds: Area, rows: NodeRows = {}): NodeLayout {
  const { footHeight = 0, rowCount = 1, rowGap = 0 } = rows;
  const { nodes, allLayers } = ctx;
  const hasFrames = allLayers.has('zones');
  const nodeZones = nodes.map(
    ({ node }) => (hasFrames && node.metadata.labels?.[ZONE_LABEL]) || '',
  );
  const isTight = bounds.width < nodes.length * MIN_ROOMY_PITCH;
  const widths = listRelativeWidths(ctx, bounds);
  const placed = placeColumns(nodeZones, bounds, { hasFrames, footHeight, isTight, widths });
  const areas = rowCount > 1 ? wrapColumns(nodes.length, bounds, rowCount, rowGap) : placed.areas;
  const zones = placed.zones.map((zone) => ({
    ...zone,
    rowOffset: 0,
    nodes: nodes.filter((_, i) => nodeZones[i] === zone.name),
  }));
  const nodeDomains = nodes.map((node, i): Domain => {
    const box = areas[i] ?? bounds;
    return { name: node.name, nodes: [node], box, rowOffset: rowCount > 1 ? box.y - bounds.y : 0 };
  });
  const columns = nodes.map((node, i) => buildColumn(ctx, node, areas[i] ?? bounds));
  const slotCount = Math.max(countCeilingSlots(ctx), ...columns.map(({ pods }) => pods.length));
  const { marks, cpuHeight } = fillColumns(
    ctx.spread ? columns.map((column) => ({ ...column, slotCount })) : columns,
    areas,
    schedulerLevelTexts[ctx.lang],
  );
  const frames = hasFrames ? zones.map((zone) => createZoneMark(ctx, zone)) : [];
  return {
    marks: [...frames, ...assignLayers(ctx, marks)],
    domains: hasFrames && ctx.spread ? zones : nodeDomains,
    cpuHeight,
  };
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
  return { name: node.name, zone: '', milliCpu, taints, isReady: true, isOff };
}

function buildColumn(ctx: PlacementContext, node: PlacementNode, box: Area): NodeColumn {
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
    tags: tags
      .slice(0, countFittingTags(box))
      .map((tag) => shortenTag(tag, box.width - TAG_MARGINS)),
    isAvoided: tags.some(({ layer }) => layer === 'soft'),
    hasHandles: true,
    ...(ctx.show.has('capacity') && {
      gauges: listGauges(ctx, node),
      lacksCpu: isLacking(ctx, node, 'cpu'),
    }),
    reservedHeight: measureTaintMatch(ctx, node),
    reservedWidth: measureUsageGauge(ctx, box),
    ...(hasOptionalStatus && { status: describeStatus(ctx, node, box) }),
  };
}

/** Skew, and usage without pods, show the free CPU only with `free`, and scores also where it takes no line. */
function describeStatus(ctx: PlacementContext, node: PlacementNode, box: Area): string {
  const { off, freeCpu } = schedulerLevelTexts[ctx.lang];
  if (isHostOff(ctx, node.name)) return off;
  const showsFree =
    ctx.show.has('free') || (ctx.show.has('terms') && box.width >= MIN_WIDTH_FOR_FREE_CPU);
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

function assignLayers(ctx: PlacementContext, marks: readonly Mark[]): Mark[] {
  const newKeys = ctx.show.has('pods')
    ? []
    : ctx.podGroups.flat().map((item) => getPodMarkKey(ctx, item));
  const layer = getNodeLayer(ctx);
  return marks.map((mark) => {
    const node = ctx.nodes.find(({ id }) => id === mark.key);
    if (node === undefined)
      return { ...mark, layer: mark.layer || (newKeys.includes(mark.key) ? 'waiting' : 'pods') };
    const { target, ...plain } = mark;
    const { label = '' } = buildNodeItem(ctx, node);
    return { ...plain, layer, ...(layer === 'nodes' && { target: { entity: node.id, label } }) };
  });
}

function createZoneMark(ctx: PlacementContext, { name, nodes, box }: Domain): Mark {
  const { labels } = ctx;
  const names = nodes.map((node) => node.name);
  const outage = names.every((node) => isHostOff(ctx, node)) ? ` ${labels.outage}` : '';
  const label = labels.zoneNodes(name, names.join(', ')) + outage;
  return createFrameMark(
    { id: `zone/${name}`, kind: 'zone', layer: 'zones', title: labels.zone(name), label },
    box,
  );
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

/** Shortens a tag to fit, by dropping first its icon and then its key. */
function shortenTag(tag: TagItem, width: number): TagItem {
  const { icon, isCode, ...plain } = tag;
  const withoutKey = {
    ...plain,
    text: truncateEnd(tag.text.replace(/.*: ?/, ''), BASE_FONT_SIZE, width + 4),
  };
  return [tag, plain].find((variant) => measureTag(variant).width <= width) ?? withoutKey;
}
