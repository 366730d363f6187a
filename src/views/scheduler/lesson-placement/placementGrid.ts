/** The compact arrangement for many nodes: new pods at the left or top, and a grid of nodes. */

import { shortenLabelKey } from '../../../explain/refusalTexts';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import { type Area, area } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createNodeMark, getNodeContentArea } from '../../../viz/kit/node';
import { createPodMark, measurePod } from '../../../viz/kit/pod';
import { createTagMark } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import { measureText } from '../../../viz/text';
import { isUnscheduled, listNodePods, type PlacementContext } from './placementContext';
import { getRevealSpan, layoutFilterResultInside } from './placementFilterResults';
import {
  buildNodeItem,
  buildNodeTags,
  buildPodItem,
  CELL_PITCH,
  layoutCells,
  layoutVacatedSlot,
} from './placementItems';
import { layoutGroupNotes } from './placementRules';
import { formatCpu } from './placementTexts';

const GAP = 6;
const MIN_HEIGHT_FOR_FACTS = 74;
const TAG_PITCH = 22;
const MIN_GROUP_WIDTH = 84;
/** The end of a card's first line is for its power button. */
const POWER_SPACE = 22;
const NEW_POD_WIDTH = 132;

interface NodeBox extends Area {
  readonly node: PlacementNode;
}

export function layoutGrid(ctx: PlacementContext, space: Area): Mark[] {
  const { isNarrow, show } = ctx;
  const sideWidth = Math.max(150, 0.22 * space.width);
  const pendingPods = isNarrow
    ? layoutPendingPodsAbove(ctx, space)
    : layoutPendingPodsBeside(ctx, space, sideWidth);
  const [left, top] = isNarrow
    ? [0, Math.max(52, pendingPods.height + GAP)]
    : [pendingPods.marks.some(({ layer }) => show.has(layer)) ? sideWidth + 8 : 0, 0];
  const field = area(space.x + left, space.y + top, space.width - left, space.height - top);
  const boxes = arrangeAsGrid(ctx, field);
  const cards = boxes.map((box, i) => layoutCard(ctx, box, getRevealSpan(i, boxes.length)));
  return [
    ...cards.flatMap(({ marks }) => marks),
    ...pendingPods.marks,
    ...cards.flatMap(({ pods }) => pods),
  ];
}

function arrangeAsGrid({ nodes }: PlacementContext, field: Area): NodeBox[] {
  const columns = Math.max(
    3,
    Math.round(Math.sqrt((nodes.length * field.width) / field.height / 2)),
  );
  const width = (field.width + 4) / columns;
  const height = Math.min(90, (field.height + 4) / Math.ceil(nodes.length / columns));
  return nodes.map((node, i) => ({
    node,
    ...area(
      field.x + (i % columns) * width,
      field.y + Math.floor(i / columns) * height,
      width - 4,
      height - 4,
    ),
  }));
}

function layoutCard(ctx: PlacementContext, box: NodeBox, timeSpan: readonly [number, number]) {
  const { kubelet, ...item } = buildNodeItem(ctx, box.node);
  const inside = { ...getNodeContentArea(item, box), y: box.y + 24, height: box.height - 30 };
  const isShown = ({ layer }: Mark) => ctx.show.has(layer);
  const result = layoutFilterResultInside(ctx, box.node, inside).filter(isShown);
  const facts = layoutFacts(ctx, box, inside).filter(isShown);
  const top = Math.max(inside.y + 4, ...result.map(({ y, height }) => y + height + 1));
  const bottom = facts[0]?.y ?? box.y + box.height - 2;
  const tags = buildNodeTags(ctx, box.node)
    .slice(0, Math.max(0, (bottom - top) / TAG_PITCH))
    .map(({ icon, isCode, ...tag }, i) =>
      createTagMark(tag, { x: inside.x, y: top + i * TAG_PITCH }, BASE_FONT_SIZE, inside.width),
    );
  const freeTop = top + tags.length * TAG_PITCH;
  const marks = [createNodeMark(item, box), ...result, ...facts, ...tags];
  return {
    marks: marks.map((mark) => ({ ...mark, timeSpan })),
    pods: layoutCardPods(ctx, box, { ...inside, y: freeTop, height: bottom - freeTop }),
  };
}

/** A card has no room for its pods, so its last line says what the filters will look at. */
function layoutFacts(
  { labels }: PlacementContext,
  { node, y, height }: NodeBox,
  inside: Area,
): Mark[] {
  if (height < MIN_HEIGHT_FOR_FACTS) return [];
  const free = labels.free(formatCpu((node.allocatable.cpu ?? 0) - (node.requested.cpu ?? 0)));
  const values = Object.entries(node.node.metadata.labels ?? {})
    .filter(([key]) => shortenLabelKey(key) === key)
    .map(([, value]) => value);
  const item = {
    id: `facts ${node.id}`,
    layer: 'needs',
    text: [free, ...values].join(', '),
    style: 'quiet',
  };
  return [
    createLabelMark(item, { x: inside.x, y: y + height - 11 }, BASE_FONT_SIZE, inside.width + 4),
  ];
}

function listShownPods(ctx: PlacementContext, node: PlacementNode): PlacementPod[] {
  return listNodePods(ctx, node).filter(
    (item) => ctx.show.has('pods') || ctx.podGroups.some((group) => group.includes(item)),
  );
}

/** The pods stand beside the node's name, and continue in the `free` part of its card. */
function layoutCardPods(ctx: PlacementContext, box: NodeBox, free: Area): Mark[] {
  const pods = listShownPods(ctx, box.node).map((item) => buildPodItem(ctx, item));
  const start =
    (buildNodeItem(ctx, box.node).isClosed ? 26 : 18) + measureText(box.node.name, 13, 'strong');
  const space = box.width - start - 4;
  const [first] = pods;
  if (first && pods.length === 1 && measurePod(first).width <= space) {
    const y = box.y + Math.min(4, (box.height - 24) / 2);
    return [createPodMark(first, { x: box.x + start, y })];
  }
  const header = area(
    box.x + Math.min(start, box.width - 18),
    box.y + 9,
    Math.max(CELL_PITCH, space - POWER_SPACE),
    CELL_PITCH,
  );
  const inHeader = layoutCells(pods, header);
  return [...inHeader, ...layoutCells(pods.slice(inHeader.length), free)];
}

interface PendingPodsLayout {
  readonly marks: readonly Mark[];
  readonly height: number;
}

/** Centers the new pods beside the nodes. */
function layoutPendingPodsBeside(
  ctx: PlacementContext,
  space: Area,
  width: number,
): PendingPodsLayout {
  // The pods that have left make room first.
  const rank = (item: PlacementPod) => Number(item === ctx.subject) + Number(isUnscheduled(item));
  const kept = keepHighest(ctx.podGroups.flat(), Math.floor(space.height / (24 + GAP)), rank);
  const stack = (top: number): PendingPodsLayout => {
    const marks: Mark[] = [];
    let y = top;
    const isLarge = ctx.podGroups.flat().length <= 3;
    for (const group of ctx.podGroups) {
      for (const item of group.filter((pod) => kept.includes(pod))) {
        const slot = area(space.x, y, NEW_POD_WIDTH, isLarge ? 46 : 24);
        if (y + slot.height > top + space.height) continue;
        marks.push(layoutSlot(ctx, item, slot));
        y += slot.height + GAP;
      }
      const notes = layoutGroupNotes(ctx, group, { x: space.x + 2, y }, width);
      marks.push(...notes);
      y += notes.reduce((sum, { height }) => sum + height, 14);
    }
    return { marks, height: y - top - 14 };
  };
  return stack(space.y + Math.max(0, space.height - stack(0).height) / 2);
}

/** The subject comes first. */
function layoutPendingPodsAbove(ctx: PlacementContext, space: Area): PendingPodsLayout {
  const { podGroups, subject } = ctx;
  const hasSubject = (pods: readonly PlacementPod[]) =>
    Number(pods.some((item) => item === subject));
  const groups = podGroups
    .toSorted((a, b) => hasSubject(b) - hasSubject(a))
    .slice(0, space.width / MIN_GROUP_WIDTH);
  const width = space.width / groups.length;
  const marks = groups.flatMap((group, i) => {
    const x = space.x + i * width;
    const item = group.find((pod) => pod === subject) ?? group.find(isUnscheduled) ?? group[0];
    const others = group.filter((pod) => pod !== item && isUnscheduled(pod));
    const isAlone = groups.length === 1;
    const slot = area(
      x,
      space.y,
      Math.min(NEW_POD_WIDTH, width - GAP),
      isAlone || ctx.show.has('priorities') ? 46 : 24,
    );
    const hasNotes = layoutGroupNotes(ctx, group, space, width).some(({ layer }) =>
      ctx.show.has(layer),
    );
    const rest = width - slot.width - 2;
    const cells = layoutCells(
      others.map((pod) => buildPodItem(ctx, pod)),
      area(
        x + slot.width + 2,
        space.y,
        hasNotes ? Math.min(CELL_PITCH, rest) : rest,
        3 * CELL_PITCH,
      ),
    );
    const indent = isAlone ? slot.width + (cells.length > 0 ? 22 : 10) : 14;
    const at = { x: x + indent, y: space.y + (isAlone ? 2 : slot.height + 3) };
    return [
      layoutSlot(ctx, item, slot),
      ...cells,
      ...layoutGroupNotes(ctx, group, at, width - indent),
    ];
  });
  return {
    marks,
    height: Math.max(0, ...marks.map(({ y, height }) => y + height - space.y)),
  };
}

/** A new pod, or a dotted outline once it has left for its node. */
function layoutSlot(ctx: PlacementContext, item: PlacementPod, slot: Area): Mark {
  const pod = buildPodItem(ctx, item);
  const { width, height } = slot;
  if (isUnscheduled(item))
    return createPodMark(pod, slot, { size: height > 24 ? 'large' : 'medium', width });
  return layoutVacatedSlot(ctx, item, slot);
}
