/**
 * Draws a simplified ("folded") statechart. Each state holds name badges (tokens) for whatever is
 * in that state, such as etcd members. Each arrow is labeled with why the transition happens.
 */

import { type FoldedEdge, getEdgeId } from '../../sim/kube/contract/foldedChart';
import { type Area, area, areasOverlap, clamp, getCenter, type Point } from '../geometry';
import { createKitMark } from '../kit/kitMark';
import { createArrowMark } from '../kit/link';
import { fitMarkText, type Mark, markText, type Tone } from '../marks';
import { measureText, truncateEnd, wrapText } from '../text';
import { type EdgeRoute, type Grid, placeStates, routeEdge } from './foldedGrid';
import { layoutTokens, type Token } from './layoutTokens';

export interface FoldedDiagram {
  readonly tone: Tone;
  readonly states: readonly DiagramState[];
  readonly edges: readonly DiagramEdge[];
}

interface DiagramState {
  readonly name: string;
  /** The first that fits is shown. */
  readonly titles: readonly string[];
  readonly label: string;
  readonly isLit: boolean;
  readonly tokens: readonly Token[];
}

export interface DiagramEdge extends FoldedEdge {
  readonly text: string;
  readonly label: string;
  /** `lit` is the latest transition, which is highlighted. `taken` transitions led up to it. */
  readonly status: 'lit' | 'taken' | 'idle';
}

export interface FoldedLayout {
  readonly marks: readonly Mark[];
  /** The line of each arrow, by its edge's ID. */
  readonly routes: Readonly<Record<string, readonly Point[]>>;
}

/** In pixels: the width of the unpainted stroke that takes an edge's clicks. */
const TARGET_WIDTH = 32;
const LINE_HEIGHT = 1.2;

export function layoutFoldedChart(
  diagram: FoldedDiagram,
  bounds: Area,
  fontSize: number,
): FoldedLayout {
  const { tone, states, edges } = diagram;
  const names = states.map(({ name }) => name);
  const grid = placeStates(names, edges, bounds, fontSize);
  const routed = edges.flatMap((edge) => {
    const route = routeEdge(grid, edge, edges);
    return route === null ? [] : { edge, route };
  });
  // Arrows overlap in the margins. Drawing shorter arrows on top keeps each of them clickable.
  const arrows = routed
    .map(({ edge, route }) => createEdgeMark(edge, route, tone, fontSize))
    .sort((a, b) => b.height - a.height);
  const litLine = arrows
    .filter(({ state }) => state === 'lit')
    .map((arrow) =>
      createKitMark('link', { id: 'lit' }, tone, arrow, { parts: arrow.parts ?? [] }),
    );
  const labels = routed.flatMap(({ edge, route }) => layoutReason(edge, route, tone, grid));
  const litLabel = labels.find(({ state }) => state === 'lit');
  const marks = [
    ...arrows,
    ...litLine,
    ...labels.filter((label) => label === litLabel || !litLabel || !areasOverlap(label, litLabel)),
    ...states.flatMap((state) => layoutState(state, tone, grid)),
  ];
  const routes = Object.fromEntries(
    routed.map(({ edge, route }) => [getEdgeId(edge), route.points]),
  );
  return { marks, routes };
}

function createEdgeMark(edge: DiagramEdge, route: EdgeRoute, tone: Tone, fontSize: number): Mark {
  const arrow = createArrowMark(
    {
      id: `transition/${getEdgeId(edge)}`,
      label: edge.label,
      route: route.points,
      cornerRadius: fontSize / 2,
      ...(edge.status === 'idle' ? { weight: 'faint' } : { tone }),
      ...(edge.status === 'lit' && { weight: 'strong' }),
    },
    fontSize,
  );
  const { parts = [] } = arrow;
  const target = { path: parts[0]?.path ?? '', strokeWidth: TARGET_WIDTH };
  return { ...arrow, state: edge.status, parts: [...parts, target] };
}

/** Puts a label beside its arrow. If it does not fit, only the latest transition is labeled. */
function layoutReason(edge: DiagramEdge, route: EdgeRoute, tone: Tone, grid: Grid): Mark[] {
  const { fontSize, gap, bounds } = grid;
  const { text, status } = edge;
  const style = { lit: 'tone strong', taken: 'tone', idle: 'quiet' }[status];
  const padding = fontSize / 2;
  const lineHeight = LINE_HEIGHT * fontSize;
  const maxLines = gap >= 2 * lineHeight + 4 ? 2 : 1;
  const measure = (lines: readonly string[]) =>
    Math.max(...lines.map((line) => measureText(line, fontSize, style)));
  const room = route.labelWidth - padding;
  const besideLines = wrapText(text, fontSize, room, style);
  const isBeside = besideLines.length <= maxLines && measure(besideLines) <= room;
  if (text === '' || (!isBeside && status !== 'lit')) return [];

  const lines = isBeside ? besideLines : [truncateEnd(text, fontSize, bounds.width, style)];
  const width = measure(lines) + (isBeside ? 1 : 2) * padding;
  const height = lines.length * lineHeight + (isBeside ? 0 : 0.3 * fontSize);
  const preferredX = route.labelWidth > 0 ? route.anchor.x : route.anchor.x + 2 * padding - width;
  const x = clamp(preferredX, bounds.x - padding, bounds.x + bounds.width + padding - width);
  const box = area(x, route.anchor.y - height / 2, width, height);
  const firstY = height / 2 - ((lines.length - 1) * lineHeight) / 2;
  const mark = createKitMark('reason', { id: `reason/${getEdgeId(edge)}` }, tone, box, {
    body: isBeside ? {} : { fill: 'tone', radius: padding / 2 },
    texts: lines.map((line, i) =>
      markText(
        line,
        padding,
        firstY + i * lineHeight,
        fontSize,
        isBeside ? style : 'inverse strong',
      ),
    ),
  });
  const entity = `transition/${getEdgeId(edge)}`;
  return [{ ...mark, state: status, target: { entity, label: edge.label, isPointerOnly: true } }];
}

function layoutState(state: DiagramState, tone: Tone, { cells, fontSize }: Grid): Mark[] {
  const { name, label, titles, isLit } = state;
  const cell = cells.get(name);
  if (cell === undefined) return [];
  const padding = (cell.width < 7 * fontSize ? 0.5 : 0.9) * fontSize;
  const place = { x: padding, y: cell.height / 2, className: 'tone strong' };
  // The title leaves room for a token, so that it stays the same when one arrives.
  const [title = { ...place, text: titles.at(-1) ?? name, size: fontSize }] = fitMarkText(
    titles,
    [fontSize],
    cell.width - padding - 2 * fontSize,
    place,
  );
  const pill = createKitMark('state', { id: `state/${name}`, label }, tone, cell, {
    body: {
      radius: Math.min(cell.height / 2, 1.3 * fontSize),
      fill: isLit ? 'wash' : 'card',
      stroke: 'tone',
      strokeWidth: isLit ? 3 : 1.3,
    },
    texts: [title],
  });
  const left = cell.x + padding + measureText(title.text, fontSize, 'strong') + 0.3 * fontSize;
  const right = cell.x + cell.width - 0.4 * fontSize;
  const height = Math.min(1.8 * fontSize, cell.height - 4);
  const row = area(left, getCenter(cell).y - height / 2, right - left, height);
  return [
    { ...pill, state: isLit ? 'lit' : 'idle' },
    ...layoutTokens(state.tokens, name, row, tone, fontSize),
  ];
}
