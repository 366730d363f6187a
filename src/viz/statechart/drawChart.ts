/** Renders a laid-out statechart to SVG with D3. */

import { type BaseType, type Selection, select } from 'd3-selection';
import { buildArcPath, setAttrs, setTexts } from '../svg';
import type { ChartMarks, EdgeMark, Point, StateMark, TransitionMark } from './chartLayout';
import { GUARD_SIGN_WIDTH } from './chartShape';
import type { ChartStatus } from './chartStatus';

type Layer = Selection<SVGGElement, unknown, BaseType, unknown>;

/** Joins the marks to the SVG. Between instants only classes and text change. */
export function drawChart(
  svg: SVGSVGElement,
  { states, edges }: ChartMarks,
  status: ChartStatus,
  anyStateText: string,
): void {
  const root = select(svg);
  const [frameLayer, edgeLayer, stateLayer, labelLayer] = [
    'frames',
    'edges',
    'states',
    'labels',
  ].map((name) => joinLayer(root, name)) as [Layer, Layer, Layer, Layer]; // There is one layer per name.
  drawStates(
    frameLayer,
    states.filter(({ isFrame }) => isFrame),
    status,
  );
  drawEdges(edgeLayer, edges, status, anyStateText);
  drawStates(
    stateLayer,
    states.filter(({ isFrame }) => !isFrame),
    status,
  );
  drawLabels(labelLayer, edges, status);
}

function joinLayer(root: Selection<SVGSVGElement, unknown, null, undefined>, name: string): Layer {
  return root
    .selectAll<SVGGElement, string>(`g.${name}`)
    .data([name])
    .join('g')
    .call(setAttrs, { class: name }) as unknown as Layer; // The joined group has no data of its own.
}

function drawStates(root: Layer, states: readonly StateMark[], status: ChartStatus): void {
  const groups = root
    .selectAll<SVGGElement, StateMark>('g.state')
    .data(states, ({ path }) => path)
    .join((enter) => {
      const group = enter.append('g');
      group.append('path').attr('class', 'initial');
      group.append('rect').attr('class', 'body').attr('rx', 4);
      group.append('text');
      return group;
    })
    .attr('class', ({ path, isFrame }) => {
      const isActive = status.states.get(path)?.isActive ?? false;
      return `state${isFrame ? ' frame' : ''}${isActive ? ' active' : ''}`;
    })
    .attr('role', 'img')
    .attr('aria-label', ({ path }) => status.states.get(path)?.label ?? path)
    .attr('data-state-path', ({ path }) => path)
    .attr('data-active', ({ path }) => String(status.states.get(path)?.isActive ?? false));
  groups.select('.initial').attr('d', ({ initialArrow }) => buildInitialPath(initialArrow));
  groups
    .select('.body')
    .attr('x', ({ x }) => x)
    .attr('y', ({ y }) => y)
    .attr('width', ({ width }) => width)
    .attr('height', ({ height }) => height);
  groups
    .select('text')
    .call(setAttrs, {
      x: ({ x, width, isFrame }) => (isFrame ? x + 8 : x + width / 2),
      y: ({ y, height, isFrame }) => (isFrame ? y + 14 : y + height / 2 + 4),
    })
    .call(setTexts, ({ name }) => name);
}

function drawEdges(
  root: Layer,
  edges: readonly EdgeMark[],
  status: ChartStatus,
  anyStateText: string,
): void {
  const groups = root
    .selectAll<SVGGElement, EdgeMark>('g.edge')
    .data(edges, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g');
      group.append('path').attr('class', 'hit');
      group.append('path').attr('class', 'route');
      group.append('path').attr('class', 'head');
      group.append('text').attr('class', 'any');
      return group;
    })
    .attr('class', (edge) => `edge ${getEdgeClasses(edge, status)}`)
    .attr('data-edge', ({ id }) => id)
    .attr('aria-hidden', 'true');
  groups.select('.hit').attr('d', ({ points }) => buildLinePath(points));
  groups.select('.route').attr('d', ({ points }) => buildLinePath(points));
  groups.select('.head').attr('d', ({ points }) => buildArrowheadPath(points));
  groups
    .select('.any')
    .call(setAttrs, {
      x: ({ anyStateLabel }) => anyStateLabel?.x ?? 0,
      y: ({ anyStateLabel }) => anyStateLabel?.y ?? 0,
    })
    .call(setTexts, ({ anyStateLabel }) => (anyStateLabel === null ? '' : anyStateText));
}

function drawLabels(root: Layer, edges: readonly EdgeMark[], status: ChartStatus): void {
  const lines = edges.flatMap((edge) => edge.lines);
  const getTransitionStatus = ({ id }: TransitionMark) => status.transitions.get(id);
  const groups = root
    .selectAll<SVGGElement, TransitionMark>('g.transition')
    .data(lines, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g');
      group.append('rect').attr('class', 'body').attr('rx', 2);
      for (const name of ['event', 'sign', 'guard']) group.append('text').attr('class', name);
      return group;
    })
    .attr('class', (line) => `transition ${getTransitionStatus(line)?.classes ?? ''}`)
    .attr('role', 'button')
    .attr('data-transition', ({ id }) => id)
    .attr('aria-label', (line) => getTransitionStatus(line)?.label ?? '')
    .attr('aria-pressed', (line) => String(getTransitionStatus(line)?.isSelected ?? false));
  groups
    .select('.body')
    .attr('x', ({ box }) => box.x - 3)
    .attr('y', ({ box }) => box.y)
    .attr('width', ({ box }) => box.width + 6)
    .attr('height', ({ box }) => box.height);
  groups
    .select('.event')
    .attr('x', ({ event }) => event.x)
    .attr('y', ({ event }) => event.y)
    .text((line) => getTransitionStatus(line)?.event ?? '');
  groups
    .select('.sign')
    .attr('x', ({ guard }) => guard?.x ?? 0)
    .attr('y', ({ guard }) => guard?.y ?? 0)
    .text((line) => getTransitionStatus(line)?.guard?.sign ?? '');
  groups
    .select('.guard')
    .attr('x', ({ guard }) => (guard?.x ?? 0) + GUARD_SIGN_WIDTH)
    .attr('y', ({ guard }) => guard?.y ?? 0)
    .text((line) => getTransitionStatus(line)?.guard?.name ?? '');
  groups
    .selectAll<SVGTextElement, Point & { readonly text: string }>('text.because')
    .data((line) => {
      const rows = getTransitionStatus(line)?.reasonRows ?? [];
      return line.reasonRows.map((position, i) => ({ ...position, text: rows[i] ?? '' }));
    })
    .join('text')
    .call(setAttrs, { class: 'because', x: ({ x }) => x, y: ({ y }) => y })
    .call(setTexts, ({ text }) => text);
}

/** An edge gets the classes of all its transitions, so it is styled like the most prominent one. */
function getEdgeClasses({ lines }: EdgeMark, status: ChartStatus): string {
  const classNames = lines.flatMap(
    ({ id }) => status.transitions.get(id)?.classes.split(' ') ?? [],
  );
  return [...new Set(classNames)].sort().join(' ');
}

/**
 * Returns the transition that a click on an edge selects: an enabled one, else the last one taken,
 * else the first.
 */
export function findEdgeTransition(
  marks: ChartMarks,
  status: ChartStatus,
  edge: string,
): string | null {
  const lines = marks.edges.find(({ id }) => id === edge)?.lines ?? [];
  const findByClass = (className: string) =>
    lines.find(({ id }) => status.transitions.get(id)?.classes.split(' ').includes(className));
  return (findByClass('enabled') ?? findByClass('last') ?? lines[0])?.id ?? null;
}

const ARROWHEAD_LENGTH = 6;
const CORNER_RADIUS = 5;
const DOT_RADIUS = 3.5;

/** Builds a dot with an arrow into the initial state. Returns '' for other states. */
function buildInitialPath(points: readonly Point[]): string {
  const [dot] = points;
  if (dot === undefined) return '';
  return `${buildArcPath(dot, DOT_RADIUS)}${buildArrowheadPath(points)}${buildLinePath(points)}`;
}

/** Builds a polyline with rounded corners that ends inside the arrowhead. */
function buildLinePath(points: readonly Point[]): string {
  const [first, ...rest] = points;
  const end = points.at(-1);
  const beforeEnd = points.at(-2);
  if (first === undefined || end === undefined || beforeEnd === undefined) return '';
  const corners = rest.slice(0, -1).map((corner, i) => {
    // Every corner has a point before and after it.
    const [previous, next] = [points[i], points[i + 2]] as [Point, Point];
    const radius = Math.min(
      CORNER_RADIUS,
      distance(previous, corner) / 2,
      distance(corner, next) / 2,
    );
    return `L${formatPoint(moveToward(corner, previous, radius))}Q${formatPoint(corner)} ${formatPoint(moveToward(corner, next, radius))}`;
  });
  return `M${formatPoint(first)}${corners.join('')}L${formatPoint(moveToward(end, beforeEnd, ARROWHEAD_LENGTH - 1))}`;
}

/** Builds a filled arrowhead whose tip is the last point. */
function buildArrowheadPath(points: readonly Point[]): string {
  const tip = points.at(-1);
  const beforeEnd = points.at(-2);
  if (tip === undefined || beforeEnd === undefined) return '';
  const base = moveToward(tip, beforeEnd, ARROWHEAD_LENGTH);
  const half = { x: (tip.y - base.y) / 2, y: (base.x - tip.x) / 2 };
  const formatBaseCorner = (sign: number) =>
    formatPoint({ x: base.x + sign * half.x, y: base.y + sign * half.y });
  return `M${formatPoint(tip)}L${formatBaseCorner(1)}L${formatBaseCorner(-1)}Z`;
}

function moveToward(from: Point, to: Point, length: number): Point {
  const fraction = length / (distance(from, to) || 1);
  return { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function formatPoint({ x, y }: Point): string {
  return `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`;
}
