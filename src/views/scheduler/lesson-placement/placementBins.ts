/**
 * The usual arrangement, which is the home page's: the scheduler's queue, a verdict above each node,
 * and the nodes as bins that pods fill by their CPU requests.
 */

import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import { getColumn } from '../../../viz/arrange';
import { type Area, area, clamp, getCenter, type Point } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { measureTag, type TagItem } from '../../../viz/kit/tag';
import { type Mark, markText } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import { truncateEnd } from '../../../viz/text';
import { TERM_HEIGHT } from '../decision/lanes';
import { layoutNodeColumns, type NodeColumn } from '../node-columns/layoutNodeColumns';
import { createPodBlockMark, DELETE_SPACE, type PodBlock } from '../node-columns/podBlock';
import { schedulerLevelTexts } from '../node-columns/schedulerTexts';
import { isUnscheduled, listNodePods, type PlacementContext } from './placementContext';
import {
  getRevealSpan,
  isChosen,
  layoutVerdict,
  MAX_NODE_SCORE,
  sumShownScores,
} from './placementFilterResults';
import {
  buildNodeItem,
  buildNodeTags,
  buildPodItem,
  describeElapsedTime,
  layoutVacatedSlot,
} from './placementItems';
import { layoutGroupNotes } from './placementRules';
import { formatCpu } from './placementTexts';

const RULES = { width: 148, height: 36 };
const QUEUE = { height: 44, padding: 4, titleWidth: 104 };
const SLOT_WIDTH = { min: 100, max: 150, underRule: 180 };
const ARROW_HEIGHT = 16;
const VERDICT_HEIGHT = 38;
const MIN_NODE_PITCH = 88;
const MAX_NODE_PITCH = 260;
/** What a tag leaves of its column's width. */
const TAG_MARGINS = 24;

export function fitsBins(ctx: PlacementContext, space: Area): boolean {
  const { nodes } = ctx;
  const hasCpus = nodes.some(({ allocatable }) => allocatable.cpu);
  return hasCpus && nodes.length * MIN_NODE_PITCH <= arrange(ctx, space).bins.width;
}

/** The rows depend on the layers of all steps, so that they stay in place. */
function arrange({ allLayers, isNarrow, nodes }: PlacementContext, space: Area) {
  const hasRules = ['rules', 'needs', 'nomination'].some((layer) => allLayers.has(layer));
  const left = hasRules && !isNarrow ? RULES.width + 8 : 0;
  const top = space.y + (hasRules && isNarrow ? RULES.height : 0);
  const width = Math.min(space.width - left, Math.max(2, nodes.length) * MAX_NODE_PITCH);
  const x = space.x + left + (space.width - left - width) / 2;
  const queue = area(x, top, width, QUEUE.height);
  const verdictHeight = allLayers.has('rope') ? 3 * TERM_HEIGHT : VERDICT_HEIGHT;
  const verdicts = area(x, top + QUEUE.height + ARROW_HEIGHT, width, verdictHeight);
  const binsTop = verdicts.y + verdictHeight;
  return {
    rules: isNarrow
      ? { ...space, height: RULES.height }
      : area(x - left, space.y, RULES.width, space.height),
    queue,
    verdicts,
    bins: area(x, binsTop, width, space.y + space.height - binsTop - 2),
  };
}

export function layoutLessonBins(ctx: PlacementContext, space: Area): Mark[] {
  const areas = arrange(ctx, space);
  const queue = layoutQueue(ctx, areas.queue);
  const columns = layoutColumns(ctx, areas.bins);
  const verdicts = ctx.nodes.flatMap((node, i) => {
    const { x, width } = columns.find(({ key }) => key === node.id) ?? areas.bins;
    const box = { ...areas.verdicts, x, width };
    const marks = layoutVerdict(ctx, node, box).filter(({ layer }) => ctx.show.has(layer));
    const isAsked = marks.length > 0 || ctx.show.has('rope');
    const arrow = layoutArrow(ctx, node, queue.port, isAsked ? box : { ...box, y: areas.bins.y });
    const timeSpan = getRevealSpan(i, ctx.nodes.length);
    return [...arrow, ...marks].map((mark) =>
      ctx.show.has('rope') ? mark : { ...mark, timeSpan },
    );
  });
  // A pod that travels must not pass under a node.
  const isPod = ({ className }: Mark) => Number(className.includes('kit-pod'));
  const marks = [...layoutRules(ctx, areas.rules), ...queue.marks, ...verdicts, ...columns];
  return marks.sort((a, b) => isPod(a) - isPod(b));
}

function toBlock(ctx: PlacementContext, item: PlacementPod): PodBlock {
  const { id, entity, label = '', state, status = '', workload, suffix } = buildPodItem(ctx, item);
  const milliCpu = item.requests.cpu ?? 0;
  // The block shows its request by itself.
  const notes = status === formatCpu(milliCpu) ? [] : status.split(', ');
  const timer = describeTimer(ctx, item);
  return {
    ...{ id, state, milliCpu, ...(entity && { entity }) },
    name: item.pod.metadata.name,
    shortName: `${workload} ${suffix}`.trim(),
    label: timer ? `${label} ${timer.label}` : label,
    notes: [timer?.text ?? '', ...notes].filter(Boolean),
    needsNotes: true,
    handleSpace: DELETE_SPACE,
  };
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

function layoutColumns(ctx: PlacementContext, bins: Area): Mark[] {
  const tagWidth = bins.width / ctx.nodes.length - TAG_MARGINS;
  const columns = ctx.nodes.map((node): NodeColumn => {
    const { isClosed, isNotReady } = buildNodeItem(ctx, node);
    const tags = buildNodeTags(ctx, node);
    const taints = (node.node.spec.taints ?? []).map(({ key }) => key);
    return {
      node: {
        name: node.name,
        zone: '',
        milliCpu: node.allocatable.cpu ?? 0,
        taints: isClosed ? taints : [],
        isReady: true,
        isOff: isNotReady === true,
      },
      pods: listNodePods(ctx, node).map((item) => toBlock(ctx, item)),
      tags: tags.map((tag) => shortenTag(tag, tagWidth)),
      isAvoided: tags.some(({ layer }) => layer === 'soft'),
      hasHandles: true,
    };
  });
  return layoutNodeColumns(columns, bins, schedulerLevelTexts[ctx.lang]).marks.map((mark) => {
    const node = ctx.nodes.find(({ id }) => id === mark.key);
    const label = node && buildNodeItem(ctx, node).label;
    if (node && label) return { ...mark, layer: 'nodes', target: { entity: node.id, label } };
    const pod = ctx.pods.find((item) => item.pod.metadata.uid === mark.key);
    const isNew = ctx.podGroups.some((group) => pod && group.includes(pod));
    return mark.layer === ''
      ? { ...mark, layer: isNew && !ctx.show.has('pods') ? 'waiting' : 'pods' }
      : mark;
  });
}

/** A long tag gives up its icon, and then a taint's key. */
function shortenTag(tag: TagItem, width: number): TagItem {
  const { icon, isCode, ...plain } = tag;
  const effectOnly = {
    ...plain,
    text: truncateEnd(tag.text.replace(/.*:(?=\S)/, ''), BASE_FONT_SIZE, width + 4),
  };
  return [tag, plain].find((form) => measureTag(form).width <= width) ?? effectOnly;
}

/** `port` is below the pod that the verdicts are about. */
function layoutQueue(ctx: PlacementContext, band: Area): { marks: Mark[]; port: Point } {
  const { padding, titleWidth } = QUEUE;
  const elapsed = ctx.show.has('later') ? describeElapsedTime(ctx) : undefined;
  const room = band.width - padding - (elapsed ? titleWidth - 20 : 0);
  const all = ctx.podGroups.flat();
  const capacity = Math.max(1, Math.floor(room / SLOT_WIDTH.min));
  // The pods that have left make room first.
  const rank = (item: PlacementPod) => Number(item === ctx.subject) + Number(isUnscheduled(item));
  const pods = keepHighest(all, capacity, rank);
  const pitch = Math.min(ctx.isNarrow ? SLOT_WIDTH.underRule : SLOT_WIDTH.max, room / pods.length);
  const start = band.x + padding + getLeaning(ctx) * (room - pitch * pods.length);
  const slots = pods.map((_, i) =>
    area(start + i * pitch, band.y + padding, pitch - padding, band.height - 2 * padding),
  );
  const marks = pods.map((item, i): Mark => {
    const slot = slots[i] ?? band;
    if (!isUnscheduled(item)) return layoutVacatedSlot(ctx, item, slot);
    return { ...createPodBlockMark(toBlock(ctx, item), slot), layer: 'waiting' };
  });
  const right = { x: band.x + band.width - 8, y: getCenter(band).y };
  const hasTitle = !elapsed && start + pitch * pods.length + titleWidth <= band.x + band.width;
  const title = markText(
    'kube-scheduler',
    band.width - 8,
    band.height / 2,
    BASE_FONT_SIZE,
    'right strong tone',
  );
  const frame = createKitMark('box', { id: 'queue', layer: 'nodes' }, 'scheduler', band, {
    body: { radius: 8, fill: 'wash', stroke: 'tone' },
    texts: hasTitle ? [title] : [],
  });
  const subjectSlot = slots.find((_, i) => pods[i] === ctx.subject) ?? band;
  return {
    marks: [frame, ...marks, ...(elapsed ? [createLabelMark(elapsed, right)] : [])],
    port: { x: getCenter(subjectSlot).x, y: band.y + band.height },
  };
}

/** From 0 to 1. With `pull`, a pod leans toward the leading one of two nodes. */
function getLeaning(ctx: PlacementContext): number {
  if (!ctx.allLayers.has('pull')) return 0;
  const [first = 0, second = 0] = ctx.nodes.map((node) => sumShownScores(ctx, node));
  const lead = ctx.show.has('pull') ? clamp((second - first) / MAX_NODE_SCORE, -1, 1) : 0;
  return 0.5 + 0.5 * lead;
}

function layoutArrow(ctx: PlacementContext, node: PlacementNode, from: Point, to: Area): Mark[] {
  if (ctx.subject === null || !['verdicts', 'asked', 'rope'].some((layer) => ctx.show.has(layer)))
    return [];
  const { x } = getCenter(to);
  const y = from.y + 0.4 * ARROW_HEIGHT;
  const turns =
    Math.abs(x - from.x) < 1
      ? []
      : [
          { x: from.x, y },
          { x, y },
        ];
  const route = [from, ...turns, { x, y: to.y - 1 }];
  const weight = isChosen(ctx, node) ? 'strong' : 'faint';
  // A path is not interpolated, so a changed arrow is a new mark.
  const id = ['line', node.name, weight, from.x, x, to.y].join(' ');
  return [createArrowMark({ id, layer: 'nodes', route, tone: 'scheduler', weight })];
}

/** Above the queue in a narrow picture, and otherwise beside it under each pod's name. */
function layoutRules(ctx: PlacementContext, space: Area): Mark[] {
  const { podGroups, isNarrow } = ctx;
  let { y } = space;
  return podGroups.flatMap((group, i) => {
    if (isNarrow) {
      const hasRules = (other: typeof group) =>
        layoutGroupNotes(ctx, other, space, space.width).length > 0;
      const column =
        podGroups.filter(hasRules).length > 1 ? getColumn(space, i, podGroups.length, 8) : space;
      return layoutGroupNotes(ctx, group, column, column.width);
    }
    const notes = layoutGroupNotes(
      ctx,
      group,
      { x: space.x, y },
      space.width,
      buildPodItem(ctx, group[0]).workload,
    );
    y += notes.reduce((sum, { height }) => sum + height + 6, 0);
    return notes;
  });
}
