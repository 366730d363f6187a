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
import { createPowerHandle, layoutClusterHandles } from '../clusterHandles';
import {
  layoutNodeColumns,
  MIN_WIDTH_FOR_POWER,
  type NodeColumn,
} from '../node-columns/layoutNodeColumns';
import { layoutPicture, splitRows } from '../node-columns/layoutPicture';
import { QUEUE_HEIGHT } from '../node-columns/layoutQueue';
import { ZONE_FRAME_HEIGHT } from '../node-columns/placeColumns';
import { GAUGE_HEIGHT } from '../node-columns/resourceGauge';
import { schedulerLevelTexts } from '../node-columns/schedulerTexts';
import { SCORE_LINE_HEIGHT } from '../node-columns/scoreLines';
import { VERDICT_PITCH } from '../node-columns/verdictTag';
import { getUnfoldedScores, readAttempt, readQueue } from './binsAttempt';
import { BUTTON_HEIGHT, CONTROLS_HEIGHT, layoutControls } from './binsControls';
import {
  type BinNode,
  type BinsInput,
  getZoneInterest,
  hasFewControls,
  MIN_WIDTH_FOR_SIDE,
  showsMemory,
} from './binsModel';
import { buildAddNodeButton, buildColumn, layoutNodeHandles, offersPower } from './binsNodes';
import { layoutOptions, layoutStrategy } from './binsOptions';
import { binsTexts } from './binsTexts';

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
const POWER_SPACE = 24;
const GAP = { belowBins: 5, besideQueue: 6 };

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
  const heights = { queue: QUEUE_HEIGHT.twoLines, verdicts: VERDICT_PITCH };
  const belowVerdicts = splitRows(picture, heights).nodes;
  const spareLines = Math.floor(
    (belowVerdicts.height - MIN_BINS_HEIGHT_BELOW_SCORES) / SCORE_LINE_HEIGHT,
  );
  // One line is for the sum.
  const scores = getUnfoldedScores(input, Math.max(1, spareLines - 1));
  const scoresHeight = scores ? (scores.lines.length + 1) * SCORE_LINE_HEIGHT : 0;
  const rows = splitRows(picture, { ...heights, scores: scoresHeight });
  const { nodes } = rows;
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
    queue: rows.queue,
    rows,
    scores,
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
  const { cluster, users, lang } = input;
  const queueControl = input.isChoosingRule
    ? layoutStrategy(input, { ...areas.queue, width: STRATEGY_WIDTH })
    : layoutNodeButton(input, areas);
  const [band, corner] = splitRow(areas.queue, [{}, measureMarks(queueControl).width], {
    gap: GAP.besideQueue,
  });
  const power = layoutSchedulerPower(input, band);
  const columns = buildColumns(input, nodes, areas);
  const picture = layoutPicture(
    {
      queues: [{ ...readQueue(input), reservedWidth: power.length * POWER_SPACE }],
      columns,
      attempt: readAttempt(input),
      scores: areas.scores,
      lang,
    },
    { ...areas.rows, queue: band, nodes: areas.bins },
  );
  const controls = input.isChoosingRule
    ? layoutOptions(input, areas.controls, true)
    : layoutControls(input, areas.controls, picture.nodes.cpuHeight);
  const noNodes = { id: 'no nodes', text: binsTexts[lang].noNodes, style: 'middle quiet' };
  const usersStart = { x: areas.toggles.x, y: getCenter(areas.toggles).y };
  const marks = [
    ...controls,
    ...(columns.length > 0
      ? picture.nodes.marks
      : [createLabelMark(noNodes, getCenter(areas.bins))]),
    ...picture.verdicts,
    ...picture.scores,
    ...layoutDestination(input, nodes, areas),
    ...picture.queue,
    ...power,
    ...placeRow(corner, queueControl),
    ...(users ? layoutUsersLine(users, usersStart, lang) : []),
  ];
  const draft = input.phase === 'draft' && controls.find(({ key }) => key === 'draft');
  const podId = input.arrivingPod ?? input.attempt?.podId;
  // The pod that travels comes last, so that nothing covers it.
  const ordered = marks
    .map((mark) => (draft && mark.key === podId ? { ...mark, ...toArea(draft) } : mark))
    .sort((a, b) => Number(a.key === podId) - Number(b.key === podId));
  const isWide = picture.nodes.areas.every(({ width }) => width >= MIN_WIDTH_FOR_POWER);
  const machines = nodes.filter((node) => offersPower(input, node));
  const deletable = hasFewControls(input) ? [] : cluster.pods.filter(({ isEnding }) => !isEnding);
  const handles = layoutClusterHandles(ordered, isWide ? machines : [], deletable, lang);
  const toggles = (areas.hasToggles ? nodes : []).flatMap((node, i) => {
    const column = picture.nodes.areas[i];
    if (column === undefined) return [];
    const needsPower =
      machines.includes(node) && handles.every(({ key }) => key !== `power/${node.name}`);
    const row = { ...areas.toggles, x: column.x, width: column.width };
    return layoutNodeHandles(input, node, row, needsPower);
  });
  return [...ordered, ...handles, ...toggles];
}

function layoutSchedulerPower({ cluster, lang }: BinsInput, band: Area): Mark[] {
  const { isSchedulerOff, reconfigureTarget } = cluster;
  if (isSchedulerOff === null) return [];
  const center = { x: band.x + band.width - POWER_SPACE / 2 - 4, y: getCenter(band).y };
  return [createPowerHandle(reconfigureTarget ?? 'scheduler', isSchedulerOff, center, lang)];
}

function toArea({ x, y, width, height }: Mark): Area {
  return { x, y, width, height };
}

function buildColumns(input: BinsInput, nodes: readonly BinNode[], areas: Areas): NodeColumn[] {
  if (nodes.every(({ milliCpu }) => milliCpu === 0)) return [];
  return nodes.map((node) => buildColumn(input, areas.hasZones ? node : { ...node, zone: '' }));
}

/** Outlines the space that the pod will take on the chosen node. */
function layoutDestination(input: BinsInput, nodes: readonly BinNode[], areas: Areas): Mark[] {
  const { attempt, cluster } = input;
  const pod = cluster.pods.find(({ id }) => id === attempt?.podId);
  if (input.phase !== 'score' || !attempt?.node || pod === undefined) return [];
  const pods = [...cluster.pods.filter((other) => other !== pod), { ...pod, node: attempt.node }];
  const bound: BinsInput = { ...input, phase: 'done', cluster: { ...cluster, pods } };
  const columns = buildColumns(bound, nodes, areas);
  return layoutNodeColumns(columns, areas.bins, schedulerLevelTexts[input.lang])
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
