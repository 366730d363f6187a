/**
 * Draws nodes as boxes on one scale: width is CPU and height is memory. Pods are placed corner to
 * corner, so the top right remainder is exactly the free CPU and memory. The same marks render to
 * SVG or canvas.
 */

import type { CpuAndMemory, NodeBox, PackingView } from '../../../sim/scheduler/nodeViews';
import { createKitMark } from '../../../viz/kit/kitMark';
import type { Mark, PaintStyle, Tone } from '../../../viz/marks';
import { getPodTone } from './boardPods';

/** Beyond this many marks, SVG elements take longer than a frame. */
const MAX_SVG_MARKS = 1_500;
/** A node's outline, its free corner, and the pod being evaluated. */
const MARKS_PER_NODE = 3;

export interface PackingLayout {
  /** Drawn on a canvas, small and without labels. */
  readonly isDense: boolean;
  readonly columns: number;
  readonly rows: number;
  /** Size of a node's cell, and the margins above and below its drawing, in pixels. */
  readonly width: number;
  readonly height: number;
  readonly marginTop: number;
  readonly marginBottom: number;
}

export function computePackingLayout(
  { boxes: { ends }, pods }: PackingView,
  availableWidth: number,
  em: number,
): PackingLayout {
  const isDense = ends.length * MARKS_PER_NODE + pods > MAX_SVG_MARKS;
  const isFew = ends.length * 18 * em <= availableWidth;
  const columns = Math.max(
    1,
    Math.floor(availableWidth / (em * (isDense ? 4.5 : isFew ? 18 : 12))),
  );
  return {
    isDense,
    columns,
    rows: Math.ceil(ends.length / columns),
    width: Math.floor(availableWidth / columns),
    height: Math.round(em * (isDense ? 4 : isFew ? 19 : 13.5)),
    marginTop: 2,
    marginBottom: isDense ? 5 : Math.round(em * 4.7),
  };
}

export function getNodeCell({ columns, width, height }: PackingLayout, index: number) {
  return {
    left: (index % columns) * width,
    top: Math.floor(index / columns) * height,
    width,
    height,
  };
}

/** In painting order. A canvas has no classes, so it paints with the theme's `token`. */
const MARK_STYLES = {
  closed: { tone: 'muted', fill: 'panel', token: '--rule-strong' },
  open: { tone: 'kubelet', token: '--c-node' },
  free: { tone: 'muted', dash: '2 3', token: '--rule-strong' },
  limit: { tone: 'muted', dash: '5 2', token: '--ink3' },
  pod: { tone: 'muted', fill: 'tint', token: '--rule-strong' },
  home: { tone: 'scheduler', fill: 'tone', token: '--c-sched' },
  fits: { tone: 'scheduler', dash: '3 2', token: '--c-sched' },
  refused: { tone: 'muted', token: '--ink2' },
  unschedulable: { tone: 'fail', token: '--fail' },
} satisfies Record<string, PaintStyle & { tone: Tone; token: string }>;

export interface PackingMark {
  readonly kind: keyof typeof MARK_STYLES;
  /** Key of the pod that this mark drags, or ''. */
  readonly pod: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const INSET = 5;
/** The share of its cell that the largest node fills. The rest is for overflow. */
const MAX_FILL_RATIO = 0.84;
/** Keeps a pod visible if it requests none of a resource. */
const MIN_TILE_SIZE = 4;

export function buildNodeMarks(
  packing: PackingView,
  layout: PackingLayout,
  box: NodeBox,
  index: number,
): PackingMark[] {
  const { left, top } = getNodeCell(layout, index);
  const [innerWidth, innerHeight] = [
    layout.width - 2 * INSET,
    layout.height - layout.marginTop - layout.marginBottom,
  ];
  const cpuToPixels = (cpu: number) =>
    Math.round(
      Math.min(innerWidth, (MAX_FILL_RATIO * innerWidth * cpu) / packing.maxAllocatable[0]),
    );
  const memoryToPixels = (memory: number) =>
    Math.round(
      Math.min(innerHeight, (MAX_FILL_RATIO * innerHeight * memory) / packing.maxAllocatable[1]),
    );
  let used: CpuAndMemory = [0, 0];
  const createMark = (
    kind: PackingMark['kind'],
    [cpu, memory]: CpuAndMemory,
    pod = '',
  ): PackingMark => {
    const minSize = pod === '' ? 0 : MIN_TILE_SIZE;
    const width = Math.max(minSize, cpuToPixels(used[0] + cpu) - cpuToPixels(used[0]));
    // Without memory a tile would be a line, so use the node's full height.
    const height = packing.isFlat
      ? memoryToPixels(box.allocatable[1])
      : Math.max(minSize, memoryToPixels(used[1] + memory) - memoryToPixels(used[1]));
    return {
      kind,
      pod,
      width,
      height,
      x: left + INSET + cpuToPixels(used[0]),
      y: top + layout.marginTop + innerHeight - memoryToPixels(used[1]) - height,
    };
  };
  const buildLimitMarks = (requests: CpuAndMemory, [cpu, memory]: CpuAndMemory) =>
    !layout.isDense && (cpu > requests[0] || memory > requests[1])
      ? [createMark('limit', [Math.max(cpu, requests[0]), Math.max(memory, requests[1])])]
      : [];
  const isFeasible = box.refusals.length === 0;
  const marks = [createMark(isFeasible ? 'open' : 'closed', box.allocatable)];
  for (const [key, requests, limits] of box.tiles) {
    marks.push(...buildLimitMarks(requests, limits), createMark('pod', requests, key));
    used = [used[0] + requests[0], packing.isFlat ? 0 : used[1] + requests[1]];
  }
  if (!packing.isFlat && box.tiles.length > 0)
    marks.push(createMark('free', getFreeResources(box)));
  const [key, requests, limits] = packing.tile;
  if (box.name === packing.currentNode)
    marks.push(...buildLimitMarks(requests, limits), createMark('home', requests, key));
  else
    marks.push(
      createMark(
        isFeasible ? 'fits' : packing.feasible > 0 ? 'refused' : 'unschedulable',
        requests,
        key,
      ),
    );
  return marks;
}

export function getFreeResources({ allocatable, tiles }: NodeBox): CpuAndMemory {
  const getFree = (axis: 0 | 1) =>
    Math.max(
      0,
      tiles.reduce((rest, [, requests]) => rest - requests[axis], allocatable[axis]),
    );
  return [getFree(0), getFree(1)];
}

export function toKitMark({ kind, pod, ...bounds }: PackingMark, index: number): Mark {
  const { tone, token, ...style } = MARK_STYLES[kind];
  const item = { id: `${index} ${pod}` };
  const mark = createKitMark('box', item, kind === 'pod' ? getPodTone(pod) : tone, bounds, {
    body: { ...style, stroke: 'tone', radius: 1 },
  });
  return pod === '' ? mark : { ...mark, data: { pod } };
}

/** `top` is the canvas's y offset within the whole scrollable list. */
export function paintPackingCanvas(
  canvas: HTMLCanvasElement,
  marks: readonly PackingMark[],
  top: number,
): void {
  const context = canvas.getContext('2d');
  if (context === null) return;
  const tokens = getComputedStyle(document.documentElement);
  const ratio = window.devicePixelRatio;
  context.resetTransform();
  context.clearRect(0, 0, canvas.width, canvas.height);
  context.setTransform(ratio, 0, 0, ratio, 0, -top * ratio);
  for (const [name, { token }] of Object.entries(MARK_STYLES)) {
    context.fillStyle = tokens.getPropertyValue(name === 'closed' ? '--panel' : token);
    context.strokeStyle = tokens.getPropertyValue(token);
    for (const { kind, x, y, width, height } of marks) {
      if (kind !== name) continue;
      if ('fill' in MARK_STYLES[kind]) context.fillRect(x, y, width, height);
      context.strokeRect(x + 0.5, y + 0.5, width, height);
    }
  }
}
