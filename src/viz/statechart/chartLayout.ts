/**
 * Lays out a statechart with ELK, trying several configurations and keeping the best fit.
 *
 * ELK gives straighter and lower charts than dagre, with less code here. It is large, so it loads
 * only with the first chart, in a worker. Its license is EPL 2.0, so it ships unchanged as a
 * separate file.
 */

import type { ElkExtendedEdge, ElkNode, LayoutOptions } from 'elkjs/lib/elk-api';
import type { ChartView } from '../../sim/kube/contract/contract';
import {
  type ChartArrangement,
  type ChartShape,
  countLabelRows,
  INITIAL_ARROW_LENGTH,
  LABEL_LINE_HEIGHT,
  LOOP_WIDTH,
  measureAnyStateEdge,
  measureChart,
  measureMonoText,
  measureStateSides,
  measureStateWidth,
  SPACE_WIDTH,
  STATE_HEIGHT,
  type StateShape,
  type TransitionBundle,
} from './chartShape';
import { filterRelevantTransitions } from './chartStatus';

/**
 * A chart's geometry, in units of one CSS pixel at the smallest font size. Plain data, independent
 * of the DOM and of the run's state.
 */
export interface ChartMarks {
  readonly width: number;
  readonly height: number;
  readonly states: readonly StateMark[];
  readonly edges: readonly EdgeMark[];
}

export interface StateMark extends Box {
  readonly path: string;
  readonly name: string;
  /** True for a compound state, drawn as a frame around its children. */
  readonly isFrame: boolean;
  /** The arrow from the dot to an initial state. Empty for other states. */
  readonly initialArrow: readonly Point[];
}

/** All transitions between the same two states. */
export interface EdgeMark {
  readonly id: string;
  /** From source to target. */
  readonly points: readonly Point[];
  /** Position of the "any state" label. Null unless the edge starts at the root. */
  readonly anyStateLabel: Point | null;
  readonly lines: readonly TransitionMark[];
}

/** One transition in the label of its edge. */
export interface TransitionMark {
  readonly id: string;
  /** The hit area. */
  readonly box: Box;
  /** Left end of the event text's baseline. */
  readonly event: Point;
  readonly guard: Point | null;
  /** Positions of the rows that give the reason, if this is the last transition taken. */
  readonly reasonRows: readonly Point[];
}

interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** ELK's layout interface: a worker in the browser, and the same code in-process in tests. */
export interface LayoutEngine {
  layout(graph: ElkNode): Promise<ElkNode>;
}

/** Maximum height of the compact chart, which shows only the relevant transitions. */
export const MAX_COMPACT_CHART_HEIGHT = 240;

/**
 * Lays out a statechart. The result depends only on the statechart and the width, not on guard
 * results. ELK has no maximum width, so several layouts are computed and the cheapest one that fits
 * is used. If none fits, the last transition's reason is omitted; it is also shown below the chart.
 */
export async function layoutChart(
  elk: LayoutEngine,
  chart: ChartView,
  width: number,
  isExpanded: boolean,
): Promise<ChartMarks> {
  const visibleChart = isExpanded ? chart : filterRelevantTransitions(chart);
  const maxHeight = isExpanded ? Number.POSITIVE_INFINITY : MAX_COMPACT_CHART_HEIGHT;
  // Horizontal overflow is clipped, so it counts ten times as much as vertical overflow.
  const getOverflow = ({ marks }: LayoutCandidate) =>
    10 * Math.max(0, marks.width - width) + Math.max(0, marks.height - maxHeight);
  const candidates: LayoutCandidate[] = [];
  for (const { attempts, showsReason } of isExpanded ? EXPANDED_ROUNDS : COMPACT_ROUNDS) {
    const pending = attempts.map(async (attempt) => {
      const shape = measureChart(visibleChart, attempt, showsReason);
      return readElkLayout(shape, await elk.layout(buildElkGraph(shape, attempt)), width);
    });
    candidates.push(...(await Promise.all(pending)));
    if (candidates.some((candidate) => getOverflow(candidate) === 0)) break;
  }
  const { marks } = candidates.reduce((a, b) => {
    const overflowDelta = getOverflow(b) - getOverflow(a);
    return overflowDelta < 0 || (overflowDelta === 0 && b.cost < a.cost) ? b : a;
  });
  return { ...marks, width: Math.max(width, marks.width) };
}

/** Equal keys produce equal layouts. Guard results are not part of the key. */
export function getLayoutKey(chart: ChartView, width: number, isExpanded: boolean): string {
  const visibleChart = isExpanded ? chart : filterRelevantTransitions(chart);
  const active = isExpanded ? [] : chart.states.filter((state) => state.active);
  const shape = measureChart(visibleChart, { top: 'initial', inlinesGuards: false }, true);
  return JSON.stringify([width, isExpanded, active.map(({ path }) => path), shape]);
}

interface LayoutCandidate {
  readonly marks: ChartMarks;
  /** Height plus a penalty of half a line of text per bend. */
  readonly cost: number;
}

interface LayoutAttempt extends ChartArrangement {
  /**
   * ELK's layering strategy, the maximum number of nodes per layer, and the node placement
   * strategy.
   */
  readonly layering: 'NETWORK_SIMPLEX' | 'STRETCH_WIDTH' | 'COFFMAN_GRAHAM';
  readonly layerBound?: number;
  readonly placement: 'BRANDES_KOEPF' | 'LINEAR_SEGMENTS' | 'NETWORK_SIMPLEX' | 'SIMPLE';
}

/**
 * Across all our statecharts and column widths, these five of the 48 combinations give nearly the
 * same results as trying them all.
 */
const HISTORY_FIRST_ATTEMPTS: readonly LayoutAttempt[] = (
  [
    { inlinesGuards: false, layering: 'COFFMAN_GRAHAM', layerBound: 2, placement: 'SIMPLE' },
    { inlinesGuards: false, layering: 'COFFMAN_GRAHAM', layerBound: 3, placement: 'BRANDES_KOEPF' },
    { inlinesGuards: false, layering: 'STRETCH_WIDTH', placement: 'NETWORK_SIMPLEX' },
    { inlinesGuards: true, layering: 'STRETCH_WIDTH', placement: 'SIMPLE' },
    { inlinesGuards: true, layering: 'NETWORK_SIMPLEX', placement: 'SIMPLE' },
  ] as const
).map((attempt) => ({ top: 'past', ...attempt }));

const INITIAL_FIRST_ATTEMPTS: readonly LayoutAttempt[] = (
  [
    { layering: 'NETWORK_SIMPLEX', placement: 'BRANDES_KOEPF' },
    { layering: 'NETWORK_SIMPLEX', placement: 'NETWORK_SIMPLEX' },
    { layering: 'STRETCH_WIDTH', placement: 'LINEAR_SEGMENTS' },
    { layering: 'STRETCH_WIDTH', placement: 'SIMPLE' },
    { layering: 'COFFMAN_GRAHAM', layerBound: 3, placement: 'NETWORK_SIMPLEX' },
    { layering: 'COFFMAN_GRAHAM', layerBound: 2, placement: 'SIMPLE' },
    // One node per layer: the narrowest possible layout.
    { layering: 'COFFMAN_GRAHAM', layerBound: 1, placement: 'SIMPLE' },
  ] as const
).map((attempt) => ({ top: 'initial', inlinesGuards: false, ...attempt }));

interface LayoutRound {
  readonly attempts: readonly LayoutAttempt[];
  /** Whether the reason for the last transition is shown. */
  readonly showsReason: boolean;
}

const EXPANDED_ROUNDS: readonly LayoutRound[] = [
  { attempts: INITIAL_FIRST_ATTEMPTS, showsReason: true },
];
const COMPACT_ROUNDS: readonly LayoutRound[] = [
  { attempts: HISTORY_FIRST_ATTEMPTS, showsReason: true },
  { attempts: HISTORY_FIRST_ATTEMPTS, showsReason: false },
  { attempts: INITIAL_FIRST_ATTEMPTS, showsReason: false },
];

/** Distance from the top of a line to its baseline. */
const BASELINE_OFFSET = 10.5;
/** Space that a line already includes above and below its text. */
const LINE_PADDING = 2;
const NODE_GAP = 9;
/** Between an edge and its label. */
const LABEL_GAP = 6;
const FRAME_TITLE_HEIGHT = 20;
const MARGIN = 2;

const ELK_OPTIONS: LayoutOptions = {
  'elk.algorithm': 'layered',
  'elk.direction': 'DOWN',
  'elk.hierarchyHandling': 'INCLUDE_CHILDREN',
  'elk.json.shapeCoords': 'ROOT',
  'elk.json.edgeCoords': 'ROOT',
  'elk.separateConnectedComponents': 'false',
  'elk.padding': `[top=${MARGIN},left=${MARGIN},bottom=${MARGIN},right=${MARGIN}]`,
  'elk.spacing.nodeNode': `${NODE_GAP}`,
  'elk.spacing.edgeNode': '7',
  'elk.spacing.edgeEdge': '6',
  'elk.spacing.portPort': '9',
  'elk.spacing.labelNode': '0',
  'elk.layered.spacing.nodeNodeBetweenLayers': '9',
  // An arrowhead needs a straight segment before the state.
  'elk.layered.spacing.edgeNodeBetweenLayers': '5',
  'elk.layered.spacing.edgeEdgeBetweenLayers': '6',
};

/**
 * Builds ELK's input graph. Each edge label is a node, and the edge runs along its left side, so
 * labels are placed in layers like states and never overlap anything. Decorations beside a state
 * become outside labels.
 */
function buildElkGraph({ linked, routed }: ChartShape, attempt: LayoutAttempt): ElkNode {
  const getParentPath = (path: string) => linked.find((state) => state.path === path)?.parent ?? '';
  const buildChildNodes = (frame: string): ElkNode[] => [
    ...linked
      .filter(({ parent }) => parent === frame)
      .map((state) => buildStateNode(state, buildChildNodes)),
    ...routed
      .filter(({ source, target }) => {
        const isInside = getParentPath(source) === frame && getParentPath(target) === frame;
        return isInside || (frame === '' && getParentPath(source) !== getParentPath(target));
      })
      .map(buildLabelNode),
  ];
  const edges = routed.flatMap(({ id, source, target, pointsDownward }): ElkExtendedEdge[] => {
    const [upper, lower] = pointsDownward ? [source, target] : [target, source];
    return [
      { id: `${id} above`, sources: [upper], targets: [`${id} in`] },
      { id: `${id} below`, sources: [`${id} out`], targets: [lower] },
    ];
  });
  const layoutOptions = {
    ...ELK_OPTIONS,
    'elk.layered.layering.strategy': attempt.layering,
    'elk.layered.layering.coffmanGraham.layerBound': `${attempt.layerBound ?? 1}`,
    'elk.layered.nodePlacement.strategy': attempt.placement,
  };
  return { id: '', layoutOptions, children: buildChildNodes(''), edges };
}

function buildStateNode(state: StateShape, buildChildNodes: (frame: string) => ElkNode[]): ElkNode {
  const { path, isFrame } = state;
  const { left, right, height } = measureStateSides(state);
  const buildSideLabels = (width: number, placement: string) =>
    width === 0
      ? []
      : [
          {
            text: placement,
            width,
            height,
            layoutOptions: { 'elk.nodeLabels.placement': `[${placement}, V_CENTER, OUTSIDE]` },
          },
        ];
  const width = measureStateWidth(state);
  return {
    id: path,
    width,
    height: STATE_HEIGHT,
    labels: [...buildSideLabels(left, 'H_LEFT'), ...buildSideLabels(right, 'H_RIGHT')],
    children: buildChildNodes(path),
    layoutOptions: {
      'elk.nodeSize.constraints': '[PORTS, MINIMUM_SIZE]',
      'elk.nodeSize.minimum': `(${width}, ${STATE_HEIGHT})`,
      ...(isFrame && { 'elk.padding': `[top=${FRAME_TITLE_HEIGHT + 6},left=9,bottom=9,right=9]` }),
    },
  };
}

function buildLabelNode({ id, width, height }: TransitionBundle): ElkNode {
  const buildPort = (name: string, side: string, y: number) => ({
    id: `${id} ${name}`,
    x: 0,
    y,
    layoutOptions: { 'elk.port.side': side },
  });
  return {
    id,
    width: LABEL_GAP + width,
    height: height - 2 * LINE_PADDING,
    ports: [buildPort('in', 'NORTH', 0), buildPort('out', 'SOUTH', height - 2 * LINE_PADDING)],
    layoutOptions: { 'elk.portConstraints': 'FIXED_POS' },
  };
}

/** Converts ELK's result to marks, and places the isolated states that were not in its input. */
function readElkLayout(
  { linked, routed, isolated }: ChartShape,
  graph: ElkNode,
  width: number,
): LayoutCandidate {
  const nodes = new Map(listDescendants(graph).map((node) => [node.id, node]));
  const pointsByEdge = new Map((graph.edges ?? []).map((edge) => [edge.id, getEdgePoints(edge)]));
  const getNodeBox = (id: string): Box => {
    const { x = 0, y = 0, width = 0, height = 0 } = nodes.get(id) ?? {};
    return { x, y, width, height };
  };
  const edges = routed.map((bundle): EdgeMark => {
    const { id, pointsDownward } = bundle;
    const points = [
      ...(pointsByEdge.get(`${id} above`) ?? []),
      ...(pointsByEdge.get(`${id} below`) ?? []),
    ];
    const { x, y } = getNodeBox(id);
    const lines = layoutLabelLines(bundle, x + LABEL_GAP, y - LINE_PADDING);
    return { id, points: pointsDownward ? points : points.reverse(), anyStateLabel: null, lines };
  });
  const placed = linked.map((state) => ({ state, box: getNodeBox(state.path) }));
  const occupied = [
    ...placed.map(({ state, box }) => getOuterBox(state, box)),
    ...edges.flatMap(({ points, lines }) => [
      ...points.slice(1).map(createSegmentBoxMapper(points)),
      ...lines.map(({ box }) => box),
    ]),
  ];
  for (const state of isolated) {
    const box = findFreePosition(
      state,
      placed.map((other) => other.box),
      occupied,
      width,
    );
    placed.push({ state, box });
    occupied.push(getOuterBox(state, box));
  }
  const height = Math.max(...occupied.map((box) => box.y + box.height)) + MARGIN;
  const bends = [...pointsByEdge.values()].reduce((sum, points) => sum + points.length - 2, 0);
  return {
    marks: {
      width: Math.ceil(Math.max(...occupied.map((box) => box.x + box.width)) + MARGIN),
      height: Math.ceil(height),
      states: placed.map(({ state, box }) => {
        const { path, name, isFrame } = state;
        return { ...box, path, name, isFrame, initialArrow: buildInitialArrow(state, box) };
      }),
      edges: [...placed.flatMap(({ state, box }) => buildLateralEdges(state, box)), ...edges],
    },
    cost: bends * (LABEL_LINE_HEIGHT / 2) + height,
  };
}

/**
 * Places a state without edges to the right of other states, in the lowest row with space, so that
 * it is not mistaken for the initial state. Otherwise it gets its own row.
 */
function findFreePosition(
  state: StateShape,
  stateBoxes: readonly Box[],
  occupied: readonly Box[],
  width: number,
): Box {
  const size = { width: measureStateWidth(state), height: STATE_HEIGHT };
  const { x, y, ...outerSize } = getOuterBox(state, { x: 0, y: 0, ...size });
  for (const top of [...new Set(stateBoxes.map((box) => box.y + y))].sort((a, b) => b - a)) {
    const sameRow = occupied.filter(
      (box) => box.y < top + outerSize.height + NODE_GAP && top < box.y + box.height + NODE_GAP,
    );
    const left = Math.max(...sameRow.map((box) => box.x + box.width)) + NODE_GAP;
    if (left + outerSize.width + MARGIN <= width) return { x: left - x, y: top - y, ...size };
  }
  const bottom = Math.max(MARGIN - NODE_GAP, ...occupied.map((box) => box.y + box.height));
  return { x: MARGIN - x, y: bottom + NODE_GAP - y, ...size };
}

/** Returns a state's box including the decorations at its sides. */
function getOuterBox(state: StateShape, { x, y, width, height }: Box): Box {
  const sides = measureStateSides(state);
  const extraHeight = Math.max(0, sides.height - height);
  return {
    x: x - sides.left,
    y: y - extraHeight / 2,
    width: sides.left + width + sides.right,
    height: height + extraHeight,
  };
}

function createSegmentBoxMapper(points: readonly Point[]) {
  return (end: Point, i: number): Box => {
    const start = points[i] ?? end;
    return {
      x: Math.min(start.x, end.x),
      y: Math.min(start.y, end.y),
      width: Math.abs(start.x - end.x),
      height: Math.abs(start.y - end.y),
    };
  };
}

function listDescendants({ children = [] }: ElkNode): readonly ElkNode[] {
  return children.flatMap((child) => [child, ...listDescendants(child)]);
}

function getEdgePoints({ sections = [] }: ElkExtendedEdge): readonly Point[] {
  return sections.flatMap(({ startPoint, bendPoints = [], endPoint }) => [
    startPoint,
    ...bendPoints,
    endPoint,
  ]);
}

function buildLateralEdges({ anyStateEdge, loop }: StateShape, box: Box): readonly EdgeMark[] {
  return [
    ...(anyStateEdge === null ? [] : [buildAnyStateEdge(anyStateEdge, box)]),
    ...(loop === null ? [] : [buildLoopEdge(loop, box)]),
  ];
}

function buildLoopEdge(loop: TransitionBundle, box: Box): EdgeMark {
  const right = box.x + box.width;
  const middle = box.y + box.height / 2;
  const loopX = right + LOOP_WIDTH - 3;
  return {
    id: loop.id,
    points: [
      { x: right, y: middle - 6 },
      { x: loopX, y: middle - 6 },
      { x: loopX, y: middle + 6 },
      { x: right, y: middle + 6 },
    ],
    anyStateLabel: null,
    lines: layoutLabelLines(loop, right + LOOP_WIDTH, middle - loop.height / 2),
  };
}

/** The transitions are listed above the arrow, and "any state" below it. */
function buildAnyStateEdge(anyStateEdge: TransitionBundle, box: Box): EdgeMark {
  const y = box.y + box.height / 2;
  const x = box.x - measureAnyStateEdge(anyStateEdge);
  return {
    id: anyStateEdge.id,
    points: [
      { x, y },
      { x: box.x, y },
    ],
    anyStateLabel: { x, y: y + LABEL_LINE_HEIGHT - 2 },
    lines: layoutLabelLines(anyStateEdge, x, y - 3 - anyStateEdge.height),
  };
}

function buildInitialArrow({ dot, anyStateEdge }: StateShape, box: Box): readonly Point[] {
  if (dot === null) return [];
  const [edge, dotOffset] =
    dot === 'right' ? [box.x + box.width, INITIAL_ARROW_LENGTH] : [box.x, -INITIAL_ARROW_LENGTH];
  // On the left, the "any state" arrow may already occupy the middle.
  const y = box.y + box.height / 2 + (dot === 'right' || anyStateEdge === null ? 0 : 7);
  return [
    { x: edge + dotOffset, y },
    { x: edge, y },
  ];
}

/**
 * Positions a label's lines from top to bottom: event, guard, and the reason if it was taken last.
 */
function layoutLabelLines(
  { lines, width, hasInlineGuards }: TransitionBundle,
  x: number,
  y: number,
): readonly TransitionMark[] {
  let top = y;
  return lines.map((line) => {
    const { id, event, guard, reasonRowWidths } = line;
    const rows = countLabelRows(line, hasInlineGuards);
    const getRowPosition = (row: number, left = x) => ({
      x: left,
      y: top + row * LABEL_LINE_HEIGHT + BASELINE_OFFSET,
    });
    const guardPosition = hasInlineGuards
      ? getRowPosition(0, x + measureMonoText(event) + SPACE_WIDTH)
      : getRowPosition(1);
    const mark: TransitionMark = {
      id,
      box: { x, y: top, width, height: rows * LABEL_LINE_HEIGHT },
      event: getRowPosition(0),
      guard: guard === '' ? null : guardPosition,
      reasonRows: reasonRowWidths.map((_width, i) =>
        getRowPosition(rows - reasonRowWidths.length + i),
      ),
    };
    top += rows * LABEL_LINE_HEIGHT;
    return mark;
  });
}
