import { type BaseType, type Selection, select } from 'd3-selection';
import { filterChanged, getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import type { ClusterMarks, MapLabel, MapShape, Wire } from './clusterMarks';

/** Draws the control plane map, from back to front. */
export function drawCluster(svg: SVGSVGElement, marks: ClusterMarks): void {
  const root = select(svg);
  drawShapes(getOrCreateLayer(root, 'shapes'), marks.shapes, true);
  getOrCreateLayer(root, 'wires')
    .selectAll<SVGPathElement, Wire>('path')
    .data(marks.wires)
    .join('path')
    .call(setAttrs, { class: ({ className }) => `wire ${className}`, d: ({ path }) => path });
  drawLabels(getOrCreateLayer(root, 'words'), () => marks.textLabels);
  drawShapes(getOrCreateLayer(root, 'capsules'), marks.capsules, false);
}

/** Static shapes are buttons. Moving shapes respond to the pointer only. */
function drawShapes(root: Layer, shapes: readonly MapShape[], isStatic: boolean): void {
  const isButton = ({ id }: MapShape) => isStatic && id !== '';
  const getLabel = ({ label, textLabels }: MapShape) =>
    label ?? textLabels.map(({ text }) => text).join(' ');
  const joined = root
    .selectAll<SVGGElement, MapShape>('g')
    .data(shapes, (shape, i) => (isStatic ? `${shape.layer} ${shape.id}` : i))
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', (shape) => (isButton(shape) ? -1 : null));
      group.append('title');
      group.append('rect').attr('class', 'body');
      group.append('path').attr('class', 'trim');
      return group;
    });
  const groups = filterChanged(joined).call(setAttrs, {
    class: ({ className }) => className,
    role: (shape) => (isButton(shape) ? 'button' : null),
    'aria-label': (shape) => (isButton(shape) ? getLabel(shape) : null),
    'data-entity': ({ id }) => id || null,
    'data-layer': (shape) => shape.layer,
  });
  groups.select('title').call(setTexts, getLabel);
  groups.select('.body').call(setAttrs, {
    x: ({ x }) => x,
    y: ({ y }) => y,
    width: ({ width }) => width,
    height: ({ height }) => height,
    rx: ({ radius }) => radius,
  });
  groups.select('.trim').call(setAttrs, { d: ({ accentPath = '' }) => accentPath });
  drawLabels(groups, ({ textLabels }) => textLabels);
}

function drawLabels<D>(
  groups: Selection<SVGGElement, D, BaseType, unknown>,
  getLabels: (datum: D) => readonly MapLabel[],
): void {
  groups
    .selectAll<SVGTextElement, MapLabel>('text')
    .data(getLabels)
    .join('text')
    .call(setAttrs, {
      class: ({ tone }) => tone,
      x: ({ x }) => x,
      y: ({ y }) => y,
      'font-size': ({ size }) => size,
      'text-anchor': ({ anchor }) => anchor,
    })
    .call(setTexts, ({ text }) => text);
}
