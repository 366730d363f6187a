import { select } from 'd3-selection';
import type { Box, Extent, PackingView } from '../../nodeViews';

/**
 * Nodes as boxes, all to one scale: width is cpu, height is memory. Pods stand corner to corner, so that what is left
 * at the top right is exactly what is free of both. The same marks go into an SVG or onto a canvas.
 */

/** Beyond so many, elements cost more than a frame has. */
const SVG_MARKS = 1_500;
/** A node's outline, its free corner, and the pod that is asked about. */
const MARKS_OF_A_NODE = 3;

export interface Plan {
  /** On a canvas, small and without words. */
  readonly isDense: boolean;
  readonly columns: number;
  readonly rows: number;
  /** Pixels: of a node's place, and of what lies above and below its drawing there. */
  readonly width: number;
  readonly height: number;
  readonly above: number;
  readonly below: number;
}

export function planOf({ boxes: { ends }, pods }: PackingView, room: number, em: number): Plan {
  const isDense = ends.length * MARKS_OF_A_NODE + pods > SVG_MARKS;
  const isFew = ends.length * 18 * em <= room;
  const columns = Math.max(1, Math.floor(room / (em * (isDense ? 4.5 : isFew ? 18 : 12))));
  return {
    isDense,
    columns,
    rows: Math.ceil(ends.length / columns),
    width: Math.floor(room / columns),
    height: Math.round(em * (isDense ? 4 : isFew ? 19 : 13.5)),
    above: 2,
    below: isDense ? 5 : Math.round(em * 4.7),
  };
}

export function placeOf({ columns, width, height }: Plan, index: number) {
  return {
    left: (index % columns) * width,
    top: Math.floor(index / columns) * height,
    width,
    height,
  };
}

interface Look {
  readonly fill?: string;
  readonly stroke?: string;
  readonly dash?: readonly number[];
}

/** By the names of tokens, in the order in which they are painted. */
const LOOKS = {
  closed: { fill: '--panel', stroke: '--rule-strong' },
  open: { stroke: '--ink' },
  free: { stroke: '--rule-strong', dash: [2, 3] },
  limit: { stroke: '--ink3', dash: [5, 2] },
  pod: { fill: '--rule-strong' },
  home: { fill: '--c-sched' },
  fits: { stroke: '--c-sched', dash: [3, 2] },
  refused: { stroke: '--fail' },
} satisfies Record<string, Look>;

export interface Mark {
  readonly kind: keyof typeof LOOKS;
  /** Key of the pod that is dragged by it; '' = none. */
  readonly pod: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const INSET = 5;
/** Of its place the largest node takes this much; the rest is for what sticks out. */
const FILLED = 0.84;
/** A pod that asks for nothing of one resource is still seen. */
const THINNEST = 4;

export function marksOf(packing: PackingView, plan: Plan, box: Box, index: number): Mark[] {
  const { left, top } = placeOf(plan, index);
  const [wide, high] = [plan.width - 2 * INSET, plan.height - plan.above - plan.below];
  const across = (cpu: number) =>
    Math.round(Math.min(wide, (FILLED * wide * cpu) / packing.most[0]));
  const up = (memory: number) =>
    Math.round(Math.min(high, (FILLED * high * memory) / packing.most[1]));
  let used: Extent = [0, 0];
  const mark = (kind: Mark['kind'], [cpu, memory]: Extent, pod = ''): Mark => {
    const least = pod === '' ? 0 : THINNEST;
    const width = Math.max(least, across(used[0] + cpu) - across(used[0]));
    // A tile without memory would be a line.
    const height = packing.isFlat
      ? up(box.allocatable[1])
      : Math.max(least, up(used[1] + memory) - up(used[1]));
    return {
      kind,
      pod,
      width,
      height,
      x: left + INSET + across(used[0]),
      y: top + plan.above + high - up(used[1]) - height,
    };
  };
  const overhang = (requests: Extent, [cpu, memory]: Extent) =>
    !plan.isDense && (cpu > requests[0] || memory > requests[1])
      ? [mark('limit', [Math.max(cpu, requests[0]), Math.max(memory, requests[1])])]
      : [];
  const isOpen = box.refusals.length === 0;
  const marks = [mark(isOpen ? 'open' : 'closed', box.allocatable)];
  for (const [key, requests, limits] of box.tiles) {
    marks.push(...overhang(requests, limits), mark('pod', requests, key));
    used = [used[0] + requests[0], packing.isFlat ? 0 : used[1] + requests[1]];
  }
  if (!packing.isFlat && box.tiles.length > 0) marks.push(mark('free', freeOf(box)));
  const [key, requests, limits] = packing.tile;
  if (box.name === packing.home)
    marks.push(...overhang(requests, limits), mark('home', requests, key));
  else marks.push(mark(isOpen ? 'fits' : 'refused', requests, key));
  return marks;
}

export function freeOf({ allocatable, tiles }: Box): Extent {
  const free = (axis: 0 | 1) =>
    Math.max(
      0,
      tiles.reduce((rest, [, requests]) => rest - requests[axis], allocatable[axis]),
    );
  return [free(0), free(1)];
}

export function drawMarks(svg: SVGSVGElement, marks: readonly Mark[]): void {
  const look = ({ kind }: Mark): Look => LOOKS[kind];
  const colour = (token?: string) => (token === undefined ? 'none' : `var(${token})`);
  select(svg)
    .selectAll('rect')
    .data(marks)
    .join((enter) => enter.append('rect').call((rect) => rect.append('title')))
    .attr('data-mark', ({ kind }) => kind)
    .attr('data-pod', ({ pod }) => pod || null)
    .attr('x', ({ x }) => x + 0.5)
    .attr('y', ({ y }) => y + 0.5)
    // Neighbours of one colour are told apart by a gap.
    .attr('width', ({ kind, width }) => (kind === 'pod' ? width - 1 : width))
    .attr('height', ({ height }) => height)
    .attr('stroke-dasharray', (mark) => look(mark).dash?.join(' ') ?? null)
    .style('fill', (mark) => colour(look(mark).fill))
    .style('stroke', (mark) => colour(look(mark).stroke))
    .select('title')
    .text(({ pod }) => pod);
}

/** `top`: the height on the whole floor at which the canvas begins. */
export function paintMarks(canvas: HTMLCanvasElement, marks: readonly Mark[], top: number): void {
  const context = canvas.getContext('2d');
  if (context === null) return;
  const tokens = getComputedStyle(document.documentElement);
  const ratio = window.devicePixelRatio;
  context.resetTransform();
  context.clearRect(0, 0, canvas.width, canvas.height);
  context.setTransform(ratio, 0, 0, ratio, 0, -top * ratio);
  for (const [name, { fill, stroke }] of Object.entries<Look>(LOOKS)) {
    if (fill) context.fillStyle = tokens.getPropertyValue(fill);
    if (stroke) context.strokeStyle = tokens.getPropertyValue(stroke);
    for (const { kind, x, y, width, height } of marks) {
      if (kind !== name) continue;
      if (fill) context.fillRect(x, y, width, height);
      if (stroke) context.strokeRect(x + 0.5, y + 0.5, width, height);
    }
  }
}
