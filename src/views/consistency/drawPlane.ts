import { select } from 'd3-selection';
import { filterChanged, getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import { drawLabels } from './drawStrip';
import { LABEL_LINE_HEIGHT, type LaneShape } from './laneSummary';
import type { PlaneMarks, PointMark } from './planeLayout';

/** Draws a plane's marks as SVG. */
export function drawPlane(svg: SVGSVGElement, marks: PlaneMarks): void {
  const root = select(svg);
  drawGrid(getOrCreateLayer(root, 'grid'), marks);
  drawTrails(getOrCreateLayer(root, 'trails'), marks.points);
  drawPoints(getOrCreateLayer(root, 'points'), marks.points);
}

type GridMarks = Pick<PlaneMarks, 'plot'> &
  Record<'xTicks' | 'yTicks', readonly { readonly at: number }[]>;

/** Draws a line across the plot at each tick. */
export function drawGridLines(root: Layer, { plot, xTicks, yTicks }: GridMarks): void {
  const { left, right, top, bottom } = plot;
  root
    .selectAll<SVGPathElement, string>('path')
    .data([
      [
        ...xTicks.map(({ at }) => `M${at} ${top}V${bottom}`),
        ...yTicks.map(({ at }) => `M${left} ${at}H${right}`),
      ].join(''),
    ])
    .join('path')
    .call(setAttrs, { d: (path) => path });
}

function drawGrid(root: Layer, marks: PlaneMarks): void {
  const { plot, xTicks, yTicks, xTitle } = marks;
  const { left, right, bottom } = plot;
  drawGridLines(root, marks);
  drawLabels(
    root,
    'x',
    xTicks.map(({ at, text }) => ({ x: Math.min(at, right - 8), y: bottom + 17, text })),
  );
  drawLabels(
    root,
    'y',
    yTicks.map(({ at, text }) => ({ x: left - 10, y: at + 4, text, anchor: 'end' })),
  );
  drawLabels(root, 'title', [{ x: right, y: bottom + 36, text: xTitle, anchor: 'end' }]);
}

function drawTrails(root: Layer, points: readonly PointMark[]): void {
  const groups = root
    .selectAll<SVGGElement, PointMark>('g')
    .data(
      points.filter(({ trail }) => trail.length > 0),
      ({ id }) => id,
    )
    .join((enter) => {
      const group = enter.append('g');
      group.append('path');
      return group;
    })
    .call(setAttrs, { class: ({ position }) => `lane-${position}` });
  groups.select('path').call(setAttrs, {
    d: ({ trail, x, y }) => `M${[...trail, { x, y }].map((at) => `${at.x} ${at.y}`).join('L')}`,
  });
  groups
    .selectAll<SVGCircleElement, PointMark['trail'][number]>('circle')
    .data(({ trail }) => trail)
    .join('circle')
    .call(setAttrs, { r: 3, cx: ({ x }) => x, cy: ({ y }) => y });
}

function drawPoints(root: Layer, points: readonly PointMark[]): void {
  const joined = root
    .selectAll<SVGGElement, PointMark>('g.point')
    .data(points, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('circle').attr('class', 'hit-area').attr('r', 16);
      group.append('path').attr('class', 'leader');
      group.append('path').attr('class', 'halo');
      group.append('path').attr('class', 'body');
      group.append('g').attr('class', 'words');
      return group;
    });
  const groups = filterChanged(joined).call(setAttrs, {
    class: ({ position, selected }) => `point lane-${position}${selected ? ' selected' : ''}`,
    role: 'button',
    'data-entity': ({ id }) => id,
    'aria-pressed': ({ selected }) => String(selected),
    'aria-label': ({ label }) => label,
  });
  groups.select('.leader').call(setAttrs, { d: ({ title }) => title.leaderLine });
  for (const name of ['.hit-area', '.halo', '.body'])
    groups.select(name).call(setAttrs, { transform: ({ x, y }) => `translate(${x} ${y})` });
  for (const name of ['.halo', '.body'])
    groups.select(name).call(setAttrs, { d: ({ shape }) => SHAPE_OUTLINES[shape] });
  groups
    .select('.words')
    .call(setAttrs, {
      'text-anchor': ({ title }) => title.anchor,
      transform: ({ title }) => `translate(${title.x} ${title.y})`,
    })
    .selectAll<SVGTextElement, string>('text')
    .data(({ title }) => title.lines)
    .join('text')
    .call(setAttrs, { y: (_line, i) => i * LABEL_LINE_HEIGHT })
    .call(setTexts, (line) => line);
}

/** Outlines around (0, 0) that appear equally large. */
export const SHAPE_OUTLINES: Readonly<Record<LaneShape, string>> = {
  circle: 'M-7 0a7 7 0 1 0 14 0a7 7 0 1 0 -14 0z',
  square: 'M-6.5 -6.5h13v13h-13z',
  diamond: 'M0 -8.5l8.5 8.5l-8.5 8.5l-8.5 -8.5z',
  triangle: 'M0 -8.5l8 14h-16z',
};
