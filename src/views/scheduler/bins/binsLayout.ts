/**
 * Lays out the scheduling picture (BinsPicture.tsx): the controls for adding a pod, the scheduler's
 * queue, each node's filter or score result (its verdict), and the nodes as bins that pods fill.
 * Lengths are for a font size of 12, and the drawing is scaled as a whole.
 */

import type { Size } from '../../../scenario/panel';
import { type Area, area, clamp, getCenter } from '../../../viz/geometry';
import { createButtonHandle, measureButton } from '../../../viz/kit/handle';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { layoutNodeColumns } from '../../levels/scheduler/layoutNodeColumns';
import { schedulerLevelTexts } from '../../levels/scheduler/schedulerTexts';
import { layoutUsersLine } from '../../usersLine';
import { createDeleteHandle } from '../clusterHandles';
import { BUTTON_HEIGHT, CONTROLS_HEIGHT, layoutControls } from './binsControls';
import type { BinNode, BinsInput } from './binsModel';
import { buildColumn, layoutNodeHandles } from './binsNodes';
import { layoutQueue } from './binsQueue';
import { binsTexts } from './binsTexts';
import { layoutVerdict } from './binsVerdicts';

/** The smallest canvas on which nothing is cramped. */
const ROOMY_CANVAS = { width: 600, height: 310 };
/** In a narrower canvas, the controls are above the nodes. */
const MIN_WIDTH_FOR_SIDE = 510;
/** The smallest canvases. In a smaller box, the type shrinks after all. */
const MIN_WIDTH = 290;
const MIN_HEIGHT = { besideControls: 200, belowControls: 300 };
const MIN_NODE_PITCH = 104;
const VERDICT_HEIGHT = 20;
/** A narrower pod is drawn as a status icon, without a delete button. */
const MIN_DELETABLE_WIDTH = 40;

/** Type has 12 px on a phone, 14 to 17 px on a laptop, and at least 18 px on a projector. */
function getScale({ width, height }: Size, isProjector: boolean): number {
  const fitting = Math.min(width / ROOMY_CANVAS.width, height / ROOMY_CANVAS.height);
  if (isProjector) return Math.max(1.5, fitting);
  const isLaptop = width >= 640 && height >= 320;
  return clamp(fitting, isLaptop ? 14 / 12 : 1, 17 / 12);
}

/** Returns the scale of the drawing in a box, and the size of its canvas. */
export function fitBins(
  box: Size,
  isProjector: boolean,
  minFontSize: number | null = null,
): { scale: number; size: Size } {
  const scale = Math.max(getScale(box, isProjector), (minFontSize ?? 0) / BASE_FONT_SIZE);
  const width = Math.max(MIN_WIDTH, box.width / scale);
  const minHeight = MIN_HEIGHT[width >= MIN_WIDTH_FOR_SIDE ? 'besideControls' : 'belowControls'];
  const height = Math.max(minHeight, box.height / scale);
  const fittedScale = Math.max(0.5, Math.min(box.width / width, box.height / height));
  const size = { width: Math.max(width, box.width / fittedScale), height };
  return { scale: fittedScale, size };
}

function arrange({ size: { width, height }, users }: BinsInput) {
  const controlsHeight = users ? BUTTON_HEIGHT : CONTROLS_HEIGHT;
  const hasSide = width >= MIN_WIDTH_FOR_SIDE;
  const isRoomy = width >= ROOMY_CANVAS.width - 1 && height >= ROOMY_CANVAS.height - 1;
  const padding = isRoomy ? 10 : 4;
  const controls = hasSide
    ? area(padding, padding, clamp(0.21 * width, 136, 160), height - 2 * padding)
    : area(padding, padding, width - 2 * padding, controlsHeight);
  const x = hasSide ? controls.width + 3 * padding : padding;
  const createRow = (y: number, rowHeight: number) => area(x, y, width - x - padding, rowHeight);
  const queueHeight = height >= ROOMY_CANVAS.height - 1 ? 48 : 44;
  const queue = createRow(hasSide ? padding : controlsHeight + 3 * padding, queueHeight);
  const verdicts = createRow(queue.y + queueHeight + (isRoomy ? 22 : 14), VERDICT_HEIGHT);
  const toggles = createRow(height - padding - 26, 26);
  const top = verdicts.y + VERDICT_HEIGHT + 4;
  return { controls, queue, verdicts, toggles, bins: createRow(top, toggles.y - 5 - top) };
}

/** Nodes that do not fit side by side are shown a page at a time. */
export function getNodePage(input: BinsInput) {
  const { nodes } = input.cluster;
  const capacity = Math.max(1, Math.floor(arrange(input).bins.width / MIN_NODE_PITCH));
  const index = Math.max(
    0,
    nodes.findIndex(({ name }) => name === input.nodeInView),
  );
  const start = Math.max(0, Math.min(index - (index % capacity), nodes.length - capacity));
  const next = nodes[start + capacity] ?? nodes[0];
  return { start, nodes: nodes.slice(start, start + capacity), nextNode: next?.name ?? '' };
}

export function layoutBins(input: BinsInput): Mark[] {
  const areas = arrange(input);
  const { nodes } = getNodePage(input);
  const columns = layoutColumns(input, nodes, areas.bins);
  const controls = layoutControls(input, areas.controls, columns.cpuHeight);
  const pager = layoutPager(input, areas.queue);
  const pagerSpace = pager[0] ? pager[0].width + 6 : 0;
  const queue = layoutQueue(input, { ...areas.queue, width: areas.queue.width - pagerSpace });
  const from = { x: areas.queue.x + 24, y: areas.queue.y + areas.queue.height };
  const aroundNodes = nodes.flatMap((node) => {
    const box = columns.marks.find(({ key }) => key === `node/${node.name}`) ?? areas.bins;
    const { x, width } = box;
    return [
      ...layoutVerdict(input, node.name, from, { ...areas.verdicts, x, width }),
      ...layoutNodeHandles(input, node, box, { ...areas.toggles, x, width }),
    ];
  });
  const usersStart = { x: areas.toggles.x, y: getCenter(areas.toggles).y };
  const marks = [
    ...controls,
    ...aroundNodes,
    ...columns.marks,
    ...layoutDestination(input, nodes, areas.bins),
    ...queue,
    ...pager,
    ...(input.users ? layoutUsersLine(input.users, usersStart, input.lang) : []),
  ];
  const draft = input.phase === 'draft' && controls.find(({ key }) => key === 'draft');
  const podId = input.attempt?.podId;
  // The chosen line and the pod that travels come last, so that nothing covers them.
  const isOnTop = ({ key }: Mark) => Number(key === podId || key.startsWith('choice/'));
  const ordered = marks
    .map((mark) => (draft && mark.key === podId ? { ...mark, ...toArea(draft) } : mark))
    .sort((a, b) => isOnTop(a) - isOnTop(b));
  return [...ordered, ...layoutDeleteHandles(input, ordered)];
}

function toArea({ x, y, width, height }: Mark): Area {
  return { x, y, width, height };
}

function layoutColumns(input: BinsInput, nodes: readonly BinNode[], box: Area) {
  if (nodes.some(({ milliCpu }) => milliCpu > 0)) {
    const columns = nodes.map((node) => buildColumn(input, node));
    return layoutNodeColumns(columns, box, schedulerLevelTexts[input.lang]);
  }
  const label = { id: 'no nodes', text: binsTexts[input.lang].noNodes, style: 'middle quiet' };
  return { marks: [createLabelMark(label, getCenter(box))], cpuHeight: 30 };
}

/** Outlines the space that the pod will take on the chosen node. */
function layoutDestination(input: BinsInput, nodes: readonly BinNode[], box: Area): Mark[] {
  const { attempt, cluster } = input;
  const pod = cluster.pods.find(({ id }) => id === attempt?.podId);
  if (input.phase !== 'score' || !attempt?.node || pod === undefined) return [];
  const pods = [...cluster.pods.filter((other) => other !== pod), { ...pod, node: attempt.node }];
  const bound: BinsInput = { ...input, phase: 'done', cluster: { ...cluster, pods } };
  return layoutColumns(bound, nodes, box)
    .marks.filter(({ key }) => key === pod.id)
    .map((mark) => ({
      ...toArea(mark),
      key: 'destination',
      className: mark.className,
      layer: '',
      body: { radius: mark.body?.radius ?? 4, stroke: 'tone', strokeWidth: 1.5, dash: '5 4' },
    }));
}

function layoutPager(input: BinsInput, row: Area): Mark[] {
  const { start, nodes } = getNodePage(input);
  const count = input.cluster.nodes.length;
  if (nodes.length === count) return [];
  const texts = binsTexts[input.lang];
  const text = texts.nodeRange(start + 1, start + nodes.length, count);
  const { width } = measureButton({ text: texts.nodeRange(count, count, count) });
  const item = { id: 'next-nodes', text, label: `${text} ${texts.nextNodes}` };
  return [createButtonHandle(item, { ...row, x: row.x + row.width - width, width })];
}

/** A pod's handle is at the end of the line with its name. */
function layoutDeleteHandles({ cluster, lang }: BinsInput, marks: readonly Mark[]): Mark[] {
  const marksByKey = new Map(marks.map((mark) => [mark.key, mark]));
  return cluster.pods.flatMap((pod) => {
    const mark = marksByKey.get(pod.id);
    if (mark === undefined || pod.isEnding || mark.width < MIN_DELETABLE_WIDTH) return [];
    const center = { x: mark.x + mark.width - 12, y: mark.y + (mark.texts?.[0]?.y ?? 0) };
    return [createDeleteHandle(pod, center, lang)];
  });
}
