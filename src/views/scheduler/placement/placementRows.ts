/** The usual arrangement: new pods at the left or top, and one row for each node. */

import type { PlacementNode, PlacementPod } from '../../../sim/scheduler/placementView';
import { type Area, area, type Point } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createNodeMark, getNodeContentArea } from '../../../viz/kit/node';
import { createPodMark, measurePod } from '../../../viz/kit/pod';
import { createTagMark } from '../../../viz/kit/tag';
import { type Mark, markText } from '../../../viz/marks';
import { measureText, truncateText } from '../../../viz/text';
import {
  CORNER_WIDTH,
  canFitStages,
  isUnscheduled,
  listNodePods,
  type PlacementContext,
} from './placementContext';
import {
  getRevealSpan,
  layoutFilterResultInside,
  layoutFilterResults,
  MAX_NODE_SCORE,
  type NodeBox,
  sumShownScores,
} from './placementFilterResults';
import {
  buildNodeItem,
  buildNodeTags,
  buildPodItem,
  buildRequestBar,
  layoutNote,
} from './placementItems';
import { layoutRules } from './placementRules';

const GAP = 6;
const HEADER_HEIGHT = 32;
const NEW_POD_WIDTH = 132;
/** For the power handles. Without the stages, the figure has a margin anyway. */
const POWER_MARGIN = 26;
const MAX_NODE_HEIGHT = 150;
/** With less height for each node, nodes form a grid. */
const MIN_ROW_PITCH = 27;
/**
 * Assumed for the new pods, the footer and the stages, so that the choice of a grid holds
 * for a whole lesson.
 */
const RESERVED_HEIGHT = { card: 116, wide: 64, narrow: 150 };
/** From roomy to tight. `captioned` is a one-line pod with its note below it. */
const DENSITIES = ['large', 'captioned', 'medium', 'inline', 'cell'] as const;
type Density = (typeof DENSITIES)[number];

export function layoutRows(ctx: PlacementContext, space: Area): Mark[] {
  const { isNarrow, show, nodes, labels, bounds } = ctx;
  const reserved = RESERVED_HEIGHT[isNarrow ? 'narrow' : canFitStages(ctx) ? 'card' : 'wide'];
  const pitch = (bounds.height - reserved) / nodes.length;
  const isGrid = pitch < (isNarrow ? 44 : MIN_ROW_PITCH);
  const hasLines = !isGrid && ['verdicts', 'asked', 'rope'].some((layer) => show.has(layer));
  const sideWidth = Math.max(150, 0.22 * space.width);
  const lineWidth = isNarrow
    ? Number(hasLines) * (show.has('rope') ? 184 : 140)
    : isGrid
      ? 8
      : (show.has('rope') ? 0.38 : ctx.allLayers.has('pods') ? 0.26 : 0.42) * space.width;
  const headingHeight =
    isNarrow || nodes.length > 4 || (bounds.height < 320 && !show.has('later')) ? 0 : 20;
  const body = { ...space, y: space.y + headingHeight, height: space.height - headingHeight };
  const lobby = isNarrow ? layoutLobbyAbove(ctx, body) : layoutLobbyBeside(ctx, body, sideWidth);
  const [left, top] = isNarrow
    ? [lineWidth, Math.max(52, lobby.height + GAP)]
    : [lobby.marks.some(({ layer }) => show.has(layer)) || hasLines ? sideWidth + lineWidth : 0, 0];
  const margin = canFitStages(ctx) && !isGrid ? POWER_MARGIN : 0;
  const field = area(body.x + left, body.y + top, body.width - left - margin, body.height - top);
  const { boxes, density } = isGrid ? arrangeAsGrid(ctx, field) : arrangeAsRows(ctx, field);
  const headings = [
    { id: 'new pods', text: labels.newPods, x: space.x },
    { id: 'nodes heading', text: labels.nodes, x: field.x },
  ].map(({ x, ...item }) =>
    createLabelMark({ ...item, style: 'strong quiet' }, { x, y: space.y + 6 }),
  );
  const lineStart = isNarrow ? body.x + 12 : body.x + sideWidth + 0.1 * lineWidth;
  return [
    ...(headingHeight > 0 ? headings.slice(left > 0 ? 0 : 1) : []),
    ...boxes.flatMap((box, i) =>
      isGrid ? layoutCard(ctx, box, getRevealSpan(i, boxes.length)) : layoutRow(ctx, box, density),
    ),
    ...(hasLines && lobby.port ? layoutFilterResults(ctx, boxes, lobby.port, lineStart) : []),
    ...lobby.marks,
    ...boxes.flatMap((box) => layoutNodeContent(ctx, box, density).marks),
  ];
}

function arrangeAsRows(ctx: PlacementContext, field: Area) {
  const { nodes, isNarrow } = ctx;
  const gap = nodes.length > 4 ? 3 : isNarrow || field.height < 290 ? 5 : 12;
  const available = field.height - gap * (nodes.length - 1);
  const measure = (density: Density) =>
    nodes.map((node) => layoutNodeContent(ctx, { ...field, node }, density).height);
  const sum = (heights: readonly number[]) => heights.reduce((a, b) => a + b, 0);
  // A figure without the `pods` layer has only a few new pods to show.
  const density =
    ctx.allLayers.has('pods') || nodes.length <= 4
      ? DENSITIES.find((item) => sum(measure(item)) <= available)
      : undefined;
  const needs = density ? measure(density) : nodes.map(() => 0);
  const even = Math.min(MAX_NODE_HEIGHT, available / nodes.length);
  const spare = (available - sum(needs)) / nodes.length;
  const heights = needs.map((need) => (Math.max(...needs) <= even ? even : need + spare));
  let y = field.y + (available - sum(heights)) / 2 - gap;
  const boxes = nodes.map((node, i): NodeBox => {
    const height = heights[i] ?? even;
    y += gap + height;
    return { ...field, node, y: y - height, height };
  });
  return { boxes, density };
}

function arrangeAsGrid({ nodes }: PlacementContext, field: Area) {
  const columns = Math.max(
    3,
    Math.round(Math.sqrt((nodes.length * field.width) / field.height / 2)),
  );
  const width = (field.width + 4) / columns;
  const height = Math.min(90, (field.height + 4) / Math.ceil(nodes.length / columns));
  const boxes = nodes.map((node, i) => ({
    node,
    ...area(
      field.x + (i % columns) * width,
      field.y + Math.floor(i / columns) * height,
      width - 4,
      height - 4,
    ),
  }));
  return { boxes, density: undefined };
}

function layoutCard(ctx: PlacementContext, box: NodeBox, timeSpan: readonly [number, number]) {
  const { kubelet, ...item } = buildNodeItem(ctx, box.node);
  const inside = { ...getNodeContentArea(item, box), y: box.y + 24, height: box.height - 30 };
  const marks = [createNodeMark(item, box), ...layoutFilterResultInside(ctx, box.node, inside)];
  return marks.map((mark) => ({ ...mark, timeSpan }));
}

/** Pods in the header take the place of the bar. */
function layoutRow(ctx: PlacementContext, box: NodeBox, density: Density | undefined): Mark {
  const { kubelet = 'running', ...item } = buildNodeItem(ctx, box.node);
  const hasBar = density !== undefined || listShownPods(ctx, box.node).length === 0;
  const details = {
    ...(hasBar && { requests: buildRequestBar(ctx, box.node) }),
    ...(ctx.allLayers.has('pods') && density !== undefined && { kubelet }),
  };
  return { ...createNodeMark({ ...item, ...details }, box), timeSpan: [0.5, 1] };
}

/** Flows a node's tags and pods into lines. Without a density, only the header has space. */
function layoutNodeContent(ctx: PlacementContext, box: NodeBox, density: Density | undefined) {
  const { node } = box;
  const pods = listShownPods(ctx, node);
  if (density === undefined) return { marks: layoutPodsInHeader(ctx, box, pods), height: 0 };
  const item = { ...buildNodeItem(ctx, node), requests: buildRequestBar(ctx, node) };
  const inside = getNodeContentArea(item, { ...box, height: MAX_NODE_HEIGHT });
  const marks: Mark[] = [];
  let [x, y, bottom] = [inside.x, inside.y, inside.y - GAP];
  function place(width: number, height: number): Point {
    if (x > inside.x && x + width > inside.x + inside.width + 1) [x, y] = [inside.x, bottom + 4];
    bottom = Math.max(bottom, y + height);
    x += width + GAP;
    return { x: x - width - GAP, y };
  }
  for (const tag of buildNodeTags(ctx, node)) {
    const mark = createTagMark(tag, inside, 12, inside.width);
    marks.push({ ...mark, ...place(mark.width, mark.height) });
  }
  if (marks.length > 0 && density !== 'inline' && density !== 'cell') x = Infinity;
  for (const placed of pods) {
    const pod = buildPodItem(ctx, placed);
    const size = density === 'large' || density === 'cell' ? density : 'medium';
    const timer = describeTimer(ctx, placed);
    const caption = timer?.text ?? (density === 'captioned' ? (pod.status ?? '') : '');
    const natural = measurePod(pod, { size });
    const width = size === 'cell' ? 14 : Math.min(inside.width, natural.width);
    const height = (size === 'cell' ? width : natural.height) + (caption === '' ? 0 : 16);
    const at = place(Math.max(width, measureText(caption, 12, timer ? 'strong' : '') + 4), height);
    marks.push(createPodMark(pod, at, { size, width }));
    const note = timer ?? {
      id: `note ${pod.id}`,
      layer: pod.layer ?? '',
      text: caption,
      style: 'quiet',
    };
    if (caption !== '') marks.push(createLabelMark(note, { x: at.x + 2, y: at.y + height - 7 }));
  }
  return { marks, height: Math.max(HEADER_HEIGHT, bottom + GAP - box.y) };
}

function listShownPods(ctx: PlacementContext, node: PlacementNode): PlacementPod[] {
  return listNodePods(ctx, node).filter(
    (item) => ctx.show.has('pods') || ctx.podGroups.some((group) => group.includes(item)),
  );
}

function layoutPodsInHeader(ctx: PlacementContext, box: NodeBox, placed: PlacementPod[]): Mark[] {
  const pods = placed.map((item) => buildPodItem(ctx, item));
  const start =
    (buildNodeItem(ctx, box.node).isClosed ? 26 : 18) + measureText(box.node.name, 13, 'strong');
  const space = box.width - start - 4;
  const [first] = pods;
  if (first && pods.length === 1 && measurePod(first).width <= space) {
    const y = box.y + Math.min(4, (box.height - 24) / 2);
    return [createPodMark(first, { x: box.x + start, y })];
  }
  return pods
    .slice(0, Math.max(1, space / 15))
    .map((pod, i) =>
      createPodMark(
        pod,
        { x: box.x + Math.min(start, box.width - 18) + i * 15, y: box.y + 9 },
        { size: 'cell', width: 14 },
      ),
    );
}

/** The time that a pod has left on its node. */
function describeTimer({ show, labels, instant }: PlacementContext, item: PlacementPod) {
  const { countdown, pod } = item;
  const layer = countdown?.kind === 'grace' ? 'grace' : 'countdown';
  if (countdown === null || countdown.seconds === 0 || !show.has(layer)) return undefined;
  const seconds = Math.min(countdown.seconds, Math.max(0, countdown.until - instant.at) / 1e6);
  return {
    id: `${layer} ${item.id}`,
    entity: `left-${pod.metadata.name}`,
    label: labels[countdown.kind](countdown.seconds),
    text: labels.left(Math.ceil(seconds), countdown.seconds),
    style: 'strong',
    layer,
  };
}

interface Lobby {
  readonly marks: readonly Mark[];
  readonly height: number;
  /** Where the subject's lines start. */
  readonly port: Point | undefined;
}

/** Centers the new pods beside the nodes. With `pull`, a pod leans toward the leading node. */
function layoutLobbyBeside(ctx: PlacementContext, space: Area, width: number): Lobby {
  const stack = (top: number): Lobby => {
    const marks: Mark[] = [];
    let y = top;
    let port: Point | undefined;
    const isLarge = ctx.podGroups.flat().length <= 3;
    for (const group of ctx.podGroups) {
      for (const item of group) {
        const slot = area(space.x, y, NEW_POD_WIDTH, isLarge ? 46 : 24);
        if (y + slot.height > top + space.height) continue;
        if (item === ctx.subject) port = { x: slot.x + slot.width, y: y + slot.height / 2 };
        marks.push(layoutSlot(ctx, item, slot));
        y += slot.height + GAP;
      }
      const notes = layoutGroupNotes(ctx, group, { x: space.x + 2, y }, width);
      marks.push(...notes);
      y += notes.reduce((sum, { height }) => sum + height, 14);
    }
    return { marks, height: y - top - 14, port };
  };
  const [first = 0, second = 0] = ctx.nodes.map((node) => sumShownScores(ctx, node));
  const lead = ctx.show.has('pull')
    ? Math.max(-1, Math.min(1, (second - first) / MAX_NODE_SCORE))
    : 0;
  return stack(space.y + (Math.max(0, space.height - stack(0).height) * (1 + 0.6 * lead)) / 2);
}

/** The subject comes first, because its lines run down the left edge. */
function layoutLobbyAbove(ctx: PlacementContext, space: Area): Lobby {
  const { podGroups, subject } = ctx;
  const hasSubject = (pods: readonly PlacementPod[]) =>
    Number(pods.some((item) => item === subject));
  const groups = podGroups.toSorted((a, b) => hasSubject(b) - hasSubject(a));
  const width = (space.width - CORNER_WIDTH + 10) / groups.length;
  const marks = groups.flatMap((group, i) => {
    const x = space.x + i * width;
    const item = group.find((pod) => pod === subject) ?? group.find(isUnscheduled) ?? group[0];
    const others = group.filter((pod) => pod !== item && isUnscheduled(pod));
    const isAlone = groups.length === 1;
    const slot = area(
      x,
      space.y,
      Math.min(isAlone && !ctx.show.has('priorities') ? 112 : NEW_POD_WIDTH, width - GAP),
      isAlone || ctx.show.has('priorities') ? 46 : 24,
    );
    const cells = others
      .slice(0, 3)
      .map((pod, j) =>
        createPodMark(
          buildPodItem(ctx, pod),
          { x: x + slot.width + 2, y: space.y + j * 15 },
          { size: 'cell', width: 14 },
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
    port: marks[0] && { x: space.x + 4, y: space.y + marks[0].height * 0.8 },
  };
}

/** A new pod, or a dotted outline once it has left for its node. */
function layoutSlot(ctx: PlacementContext, item: PlacementPod, slot: Area): Mark {
  const pod = buildPodItem(ctx, item);
  const { width, height } = slot;
  if (isUnscheduled(item))
    return createPodMark(pod, slot, { size: height > 24 ? 'large' : 'medium', width });
  const lines = [`${pod.workload} ${pod.suffix}`.trim(), `→ ${item.pod.spec.nodeName}`];
  return createKitMark('label', { id: `left ${pod.id}`, layer: 'waiting' }, 'muted', slot, {
    body: { radius: height / 2, stroke: 'edge', strokeWidth: 1, dash: '1 3' },
    texts: lines.slice(0, height > 24 ? 2 : 1).map((text, i, { length }) => {
      const y = height / 2 + (i - (length - 1) / 2) * 16;
      return markText(truncateText(text, 12, width - 16), width / 2, y, 12, 'middle quiet');
    }),
  });
}

function layoutGroupNotes(
  ctx: PlacementContext,
  group: PlacementContext['podGroups'][number],
  at: Point,
  width: number,
): Mark[] {
  const rules = layoutRules(ctx, group[0], at, width);
  const node = group.find(isUnscheduled)?.pod.status.nominatedNodeName;
  if (!node || !ctx.show.has('nomination')) return rules;
  const nomination = layoutNote(
    {
      id: `nominated-${node}`,
      layer: 'nomination',
      label: ctx.labels.nominated(node),
      tone: 'scheduler',
      lines: [[`nominatedNodeName: ${node}`, 'mono tone']],
    },
    { x: at.x, y: at.y + (rules[0]?.height ?? 0) },
    width,
  );
  return [...rules, nomination];
}
