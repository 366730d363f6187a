import { select } from 'd3-selection';
import { attrs, changed, type Layer, layer, say } from '../../../ui/svg';
import { drawWords } from './drawStrip';
import type { PlaneMarks, PointMark } from './planeLayout';
import { LINE, type Shape } from './sentences';

/** Joins the marks of a plane to SVG. */
export function drawPlane(svg: SVGSVGElement, marks: PlaneMarks): void {
  const root = select(svg);
  drawGrid(layer(root, 'grid'), marks);
  drawTrails(layer(root, 'trails'), marks.points);
  drawPoints(layer(root, 'points'), marks.points);
}

type Ruled = Pick<PlaneMarks, 'plot'> &
  Record<'xTicks' | 'yTicks', readonly { readonly at: number }[]>;

/** A line across the plot at each tick. */
export function drawRules(root: Layer, { plot, xTicks, yTicks }: Ruled): void {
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
    .call(attrs, { d: (path) => path });
}

function drawGrid(root: Layer, marks: PlaneMarks): void {
  const { plot, xTicks, yTicks, xTitle } = marks;
  const { left, right, bottom } = plot;
  drawRules(root, marks);
  drawWords(
    root,
    'x',
    xTicks.map(({ at, text }) => ({ x: Math.min(at, right - 8), y: bottom + 17, text })),
  );
  drawWords(
    root,
    'y',
    yTicks.map(({ at, text }) => ({ x: left - 10, y: at + 4, text, anchor: 'end' })),
  );
  drawWords(root, 'title', [{ x: right, y: bottom + 36, text: xTitle, anchor: 'end' }]);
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
    .call(attrs, { class: ({ position }) => `lane-${position}` });
  groups.select('path').call(attrs, {
    d: ({ trail, x, y }) => `M${[...trail, { x, y }].map((at) => `${at.x} ${at.y}`).join('L')}`,
  });
  groups
    .selectAll<SVGCircleElement, PointMark['trail'][number]>('circle')
    .data(({ trail }) => trail)
    .join('circle')
    .call(attrs, { r: 3, cx: ({ x }) => x, cy: ({ y }) => y });
}

function drawPoints(root: Layer, points: readonly PointMark[]): void {
  const all = root
    .selectAll<SVGGElement, PointMark>('g.point')
    .data(points, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('circle').attr('class', 'reach').attr('r', 16);
      group.append('path').attr('class', 'leader');
      group.append('path').attr('class', 'halo');
      group.append('path').attr('class', 'body');
      group.append('g').attr('class', 'words');
      return group;
    });
  const groups = changed(all).call(attrs, {
    class: ({ position, selected }) => `point lane-${position}${selected ? ' selected' : ''}`,
    role: 'button',
    'data-entity': ({ id }) => id,
    'aria-pressed': ({ selected }) => String(selected),
    'aria-label': ({ label }) => label,
  });
  groups.select('.leader').call(attrs, { d: ({ title }) => title.leader });
  for (const name of ['.reach', '.halo', '.body'])
    groups.select(name).call(attrs, { transform: ({ x, y }) => `translate(${x} ${y})` });
  for (const name of ['.halo', '.body'])
    groups.select(name).call(attrs, { d: ({ shape }) => OUTLINES[shape] });
  groups
    .select('.words')
    .call(attrs, {
      'text-anchor': ({ title }) => title.anchor,
      transform: ({ title }) => `translate(${title.x} ${title.y})`,
    })
    .selectAll<SVGTextElement, string>('text')
    .data(({ title }) => title.lines)
    .join('text')
    .call(attrs, { y: (_line, i) => i * LINE })
    .call(say, (line) => line);
}

/** Outlines around (0, 0) that look equally large. */
export const OUTLINES: Readonly<Record<Shape, string>> = {
  circle: 'M-7 0a7 7 0 1 0 14 0a7 7 0 1 0 -14 0z',
  square: 'M-6.5 -6.5h13v13h-13z',
  diamond: 'M0 -8.5l8.5 8.5l-8.5 8.5l-8.5 -8.5z',
  triangle: 'M0 -8.5l8 14h-16z',
};
