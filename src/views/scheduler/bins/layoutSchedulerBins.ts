/**
 * Lays out the scheduling picture (BinsPicture.tsx): the controls for adding a pod, the scheduler's
 * queue, each node's filter or score result (its verdict), and the nodes as bins that pods fill.
 * Lengths are for a font size of 12, and the drawing is scaled as a whole.
 *
 * A pod's height is its CPU request, except that a large pod to add is drawn below scale, and that
 * a lesson with `spread` counts pods as equal blocks. Finished pods are omitted. The verdicts are
 * those of one attempt, and name a node's first rejection. Plugins that rate all nodes equally are
 * one number.
 */

import type { Size } from '../../../scenario/format/size';
import { type Area, area, clamp, getCenter } from '../../../viz/geometry';
import { type ButtonItem, createButtonHandle, measureButton } from '../../../viz/kit/handle';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { measureMarks, placeRow, splitRow, splitStack } from '../../../viz/stack';
import { layoutUsersLine } from '../../map/usersLine';
import { createDeleteHandle } from '../clusterHandles';
import { layoutNodeColumns } from '../node-columns/layoutNodeColumns';
import { ZONE_FRAME_HEIGHT } from '../node-columns/placeColumns';
import { findDeleteCenter } from '../node-columns/podBlock';
import { GAUGE_HEIGHT } from '../node-columns/resourceGauge';
import { schedulerLevelTexts } from '../node-columns/schedulerTexts';
import { layoutScoreLines, SCORE_LINE_HEIGHT } from '../node-columns/scoreLines';
import { VERDICT_HEIGHT } from '../node-columns/verdictTag';
import { BUTTON_HEIGHT, CONTROLS_HEIGHT, layoutControls } from './binsControls';
import {
  type BinNode,
  type BinsInput,
  getZoneInterest,
  hasFewControls,
  MIN_WIDTH_FOR_SIDE,
  showsMemory,
} from './binsModel';
import { buildAddNodeButton, buildColumn, layoutNodeHandles } from './binsNodes';
import { layoutOptions, layoutStrategy } from './binsOptions';
import { layoutQueue } from './binsQueue';
import { binsTexts } from './binsTexts';
import { getUnfoldedScores, layoutVerdict } from './binsVerdicts';

/** The smallest canvas on which nothing is cramped. */
const ROOMY_CANVAS = { width: 600, height: 310 };
/** The smallest canvases. In a smaller box, the type shrinks after all. */
const MIN_WIDTH = 290;
const MIN_HEIGHT = { besideControls: 180, belowControls: 240 };
/** A roomy box enlarges the type by at most this factor. */
const MAX_GROWTH = 17 / 14;
/** The nodes get narrow only if that lets them all fit. */
const MIN_NODE_PITCH = { narrow: 68, usual: 104 };
const TOGGLES_HEIGHT = 26;
/** Lower nodes take the room of their toggles, whose actions their cards have too. */
const MIN_BINS_HEIGHT = 84;
const MIN_BINS_HEIGHT_FOR_DEFAULT_ZONES = 165;
/** Plugins share a line of points rather than leave the nodes less than this. */
const MIN_BINS_HEIGHT_BELOW_SCORES = 52;
const STRATEGY_WIDTH = 140;
const GAP = { aboveBins: 4, belowBins: 5, besideQueue: 6 };

/** Returns the scale of the drawing in a box, and the size of its canvas. */
export function fitBins(box: Size, minFontSize: number): { scale: number; size: Size } {
  const roomy = Math.min(box.width / ROOMY_CANVAS.width, box.height / ROOMY_CANVAS.height);
  const least = minFontSize / BASE_FONT_SIZE;
  const scale = clamp(roomy, least, least * MAX_GROWTH);
  const width = Math.max(MIN_WIDTH, box.width / scale);
  const minHeight = MIN_HEIGHT[width >= MIN_WIDTH_FOR_SIDE ? 'besideControls' : 'belowControls'];
  const height = Math.max(minHeight, box.height / scale);
  const fittedScale = Math.max(0.5, Math.min(box.width / width, box.height / height));
  const size = { width: Math.max(width, box.width / fittedScale), height };
  return { scale: fittedScale, size };
}

function arrange(input: BinsInput) {
  const { size, users } = input;
  const { width, height } = size;
  const controlsHeight = users ? BUTTON_HEIGHT : CONTROLS_HEIGHT;
  const hasSide = width >= MIN_WIDTH_FOR_SIDE;
  const isRoomy = width >= ROOMY_CANVAS.width - 1 && height >= ROOMY_CANVAS.height - 1;
  const padding = isRoomy ? 10 : 4;
  const isTall = height >= ROOMY_CANVAS.height - 1;
  const inside = area(padding, padding, width - 2 * padding, height - 2 * padding);
  const [controls, picture] = hasSide
    ? splitRow(inside, [clamp(0.21 * width, 136, 160), {}], { gap: 2 * padding })
    : splitStack(inside, [controlsHeight, {}], { gap: 2 * padding });
  const [queueHeight, arrowHeight] = [isTall ? 48 : 44, isRoomy ? 22 : 14];
  const [queue, , verdicts, , belowVerdicts] = splitStack(picture, [
    queueHeight,
    arrowHeight,
    VERDICT_HEIGHT,
    GAP.aboveBins,
    {},
  ]);
  const spareLines = Math.floor(
    (belowVerdicts.height - MIN_BINS_HEIGHT_BELOW_SCORES) / SCORE_LINE_HEIGHT,
  );
  // One line is for the sum.
  const scores = getUnfoldedScores(input, Math.max(1, spareLines - 1));
  const scoresHeight = scores ? (scores.lines.length + 1) * SCORE_LINE_HEIGHT : 0;
  const [points, nodes] = splitStack(belowVerdicts, [scoresHeight, {}]);
  const [aboveToggles, toggles] = splitStack(nodes, [{}, TOGGLES_HEIGHT], { gap: GAP.belowBins });
  const room = aboveToggles.height;
  const isCramped = scores !== undefined && nodes.height < MIN_BINS_HEIGHT;
  const interest = users || isCramped ? 'none' : getZoneInterest(input);
  const hasZones =
    interest === 'rule' || (interest === 'default' && room >= MIN_BINS_HEIGHT_FOR_DEFAULT_ZONES);
  const extra = (hasZones ? ZONE_FRAME_HEIGHT : 0) + (showsMemory(input) ? GAUGE_HEIGHT : 0);
  const hasToggles = users !== undefined || room - extra >= MIN_BINS_HEIGHT;
  const bins = hasToggles ? aboveToggles : nodes;
  const fitsOptions = hasSide && isTall;
  return {
    inside,
    controls,
    queue,
    verdicts,
    scores,
    points,
    toggles,
    bins,
    hasToggles,
    hasZones,
    fitsOptions,
  };
}

type Areas = ReturnType<typeof arrange>;

/** Nodes that do not fit side by side are shown a page at a time. */
export function getNodePage(input: BinsInput, areas: Areas = arrange(input)) {
  const { nodes } = input.cluster;
  const { width } = areas.bins;
  const fitAll = nodes.length * MIN_NODE_PITCH.narrow <= width;
  const capacity = Math.max(1, fitAll ? nodes.length : Math.floor(width / MIN_NODE_PITCH.usual));
  const index = Math.max(
    0,
    nodes.findIndex(({ name }) => name === input.nodeInView),
  );
  const start = Math.max(0, Math.min(index - (index % capacity), nodes.length - capacity));
  const next = nodes[start + capacity] ?? nodes[0];
  return { start, nodes: nodes.slice(start, start + capacity), nextNode: next?.name ?? '' };
}

export function layoutSchedulerBins(input: BinsInput): Mark[] {
  const areas = arrange(input);
  // Unless they fit beside the picture, the options take its place.
  if (input.isChoosingRule && !areas.fitsOptions) return layoutOptions(input, areas.inside, false);
  const { nodes } = getNodePage(input, areas);
  const columns = layoutColumns(input, nodes, areas);
  const controls = input.isChoosingRule
    ? layoutOptions(input, areas.controls, true)
    : layoutControls(input, areas.controls, columns.cpuHeight);
  const queueControl = input.isChoosingRule
    ? layoutStrategy(input, { ...areas.queue, width: STRATEGY_WIDTH })
    : layoutNodeButton(input, areas);
  const [band, corner] = splitRow(areas.queue, [{}, measureMarks(queueControl).width], {
    gap: GAP.besideQueue,
  });
  const queue = layoutQueue(input, band);
  const from = { x: areas.queue.x + 24, y: areas.queue.y + areas.queue.height };
  const aroundNodes = nodes.flatMap((node) => {
    const box = columns.marks.find(({ key }) => key === `node/${node.name}`) ?? areas.bins;
    const { x, width } = box;
    return [
      ...layoutVerdict(input, node.name, from, { ...areas.verdicts, x, width }),
      ...(areas.scores
        ? layoutScoreLines(areas.scores, node.name, { ...areas.points, x, width })
        : []),
      ...layoutNodeHandles(
        input,
        node,
        box,
        areas.hasToggles ? { ...areas.toggles, x, width } : null,
      ),
    ];
  });
  const usersStart = { x: areas.toggles.x, y: getCenter(areas.toggles).y };
  const marks = [
    ...controls,
    ...columns.marks,
    ...aroundNodes,
    ...layoutDestination(input, nodes, areas),
    ...queue,
    ...placeRow(corner, queueControl),
    ...(input.users ? layoutUsersLine(input.users, usersStart, input.lang) : []),
  ];
  const draft = input.phase === 'draft' && controls.find(({ key }) => key === 'draft');
  const podId = input.arrivingPod ?? input.attempt?.podId;
  // The chosen line and the pod that travels come last, so that nothing covers them.
  const isOnTop = ({ key }: Mark) => Number(key === podId || key.startsWith('choice/'));
  const ordered = marks
    .map((mark) => (draft && mark.key === podId ? { ...mark, ...toArea(draft) } : mark))
    .sort((a, b) => isOnTop(a) - isOnTop(b));
  return hasFewControls(input) ? ordered : [...ordered, ...layoutDeleteHandles(input, ordered)];
}

function toArea({ x, y, width, height }: Mark): Area {
  return { x, y, width, height };
}

function layoutColumns(input: BinsInput, nodes: readonly BinNode[], areas: Areas) {
  const { bins: box, hasZones } = areas;
  if (nodes.some(({ milliCpu }) => milliCpu > 0)) {
    const columns = nodes.map((node) =>
      buildColumn(input, hasZones ? node : { ...node, zone: '' }),
    );
    return layoutNodeColumns(columns, box, schedulerLevelTexts[input.lang]);
  }
  const label = { id: 'no nodes', text: binsTexts[input.lang].noNodes, style: 'middle quiet' };
  return { marks: [createLabelMark(label, getCenter(box))], cpuHeight: 30 };
}

/** Outlines the space that the pod will take on the chosen node. */
function layoutDestination(input: BinsInput, nodes: readonly BinNode[], areas: Areas): Mark[] {
  const { attempt, cluster } = input;
  const pod = cluster.pods.find(({ id }) => id === attempt?.podId);
  if (input.phase !== 'score' || !attempt?.node || pod === undefined) return [];
  const pods = [...cluster.pods.filter((other) => other !== pod), { ...pod, node: attempt.node }];
  const bound: BinsInput = { ...input, phase: 'done', cluster: { ...cluster, pods } };
  return layoutColumns(bound, nodes, areas)
    .marks.filter(({ key }) => key === pod.id)
    .map((mark) => ({
      ...toArea(mark),
      key: 'destination',
      className: mark.className,
      layer: '',
      body: { radius: mark.body?.radius ?? 4, stroke: 'tone', strokeWidth: 1.5, dash: '5 4' },
    }));
}

/** Shows the next page of nodes if there is one, and otherwise adds a node. */
function layoutNodeButton(input: BinsInput, areas: Areas): Mark[] {
  const { start, nodes } = getNodePage(input, areas);
  const { nodes: all } = input.cluster;
  const texts = binsTexts[input.lang];
  const create = (item: ButtonItem, widestText = item.text): Mark[] => {
    const { width } = measureButton({ text: widestText });
    return [createButtonHandle(item, { ...areas.queue, width })];
  };
  if (nodes.length < all.length) {
    const text = texts.nodeRange(start + 1, start + nodes.length, all.length);
    const item = { id: 'next-nodes', text, label: `${text} ${texts.nextNodes}` };
    return create(item, texts.nodeRange(all.length, all.length, all.length));
  }
  const item = buildAddNodeButton(input);
  return item && !input.users && !hasFewControls(input) ? create(item) : [];
}

function layoutDeleteHandles({ cluster, lang }: BinsInput, marks: readonly Mark[]): Mark[] {
  const marksByKey = new Map(marks.map((mark) => [mark.key, mark]));
  return cluster.pods.flatMap((pod) => {
    const mark = marksByKey.get(pod.id);
    const center = mark && findDeleteCenter(mark);
    return center && !pod.isEnding ? [createDeleteHandle(pod, center, lang)] : [];
  });
}
