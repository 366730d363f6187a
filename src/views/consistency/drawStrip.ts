/** Draws a store's row of nodes and the links between them. */

import { select } from 'd3-selection';
import { filterChanged, getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import { LABEL_LINE_HEIGHT } from './laneSummary';
import type { NodeMark, SideBackgroundMark, StripMarks } from './stripLayout';

/** Two blades and two rings, pointing down, drawn around (0, 0). */
const SCISSORS_PATH =
  'M-8.6 -4.2a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0 -5.2 0M-8.6 4.2a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0 -5.2 0M-3.9 -2.7L9 4.6M-3.9 2.7L9 -4.6';

export function drawStrip(svg: SVGSVGElement, marks: StripMarks): void {
  const root = select(svg);
  drawSideBackgrounds(getOrCreateLayer(root, 'grounds'), marks);
  drawLinks(getOrCreateLayer(root, 'links'), marks);
  drawNodes(getOrCreateLayer(root, 'nodes'), marks.nodes);
}

export function drawSideBackgrounds(
  root: Layer,
  { backgrounds, partitionGaps, height }: StripMarks,
): void {
  const groups = root
    .selectAll<SVGGElement, SideBackgroundMark>('g.ground')
    .data(backgrounds, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'ground');
      group.append('rect').attr('class', 'plain');
      group.append('rect').attr('class', 'hatch');
      group.append('text').attr('class', 'letter').attr('y', 22);
      group.append('g').attr('class', 'words');
      return group;
    });
  for (const name of ['.plain', '.hatch'])
    groups.select(name).call(setAttrs, { x: ({ x }) => x, width: ({ width }) => width, height });
  groups
    .select('.hatch')
    .call(setAttrs, { visibility: ({ isHatched }) => (isHatched ? null : 'hidden') });
  groups
    .select('.letter')
    .call(setAttrs, { x: ({ textX }) => textX, 'text-anchor': ({ anchor }) => anchor })
    .call(setTexts, ({ letter }) => letter);
  groups
    .select('.words')
    .call(setAttrs, {
      transform: ({ textX }) => `translate(${textX} ${height - 14})`,
      'text-anchor': ({ anchor }) => anchor,
    })
    .selectAll<SVGTextElement, string>('text')
    .data(({ labels }) => labels)
    .join('text')
    .call(setAttrs, { y: (_line, i, all) => (i - all.length + 1) * LABEL_LINE_HEIGHT })
    .call(setTexts, (line) => line);
  root
    .selectAll<SVGPathElement, StripMarks['partitionGaps'][number]>('path.scissors')
    .data(partitionGaps, ({ id }) => id)
    .join('path')
    .call(setAttrs, {
      class: 'scissors',
      d: SCISSORS_PATH,
      transform: ({ x, scale }) =>
        `translate(${x} ${14 * scale}) rotate(90)${scale === 1 ? '' : ` scale(${scale})`}`,
    });
}

export function drawLinks(root: Layer, { links, dropMarkers }: StripMarks): void {
  const groups = root
    .selectAll<SVGGElement, StripMarks['links'][number]>('g.link')
    .data(links, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1).attr('role', 'button');
      group.append('path').attr('class', 'hit-area');
      group.append('path').attr('class', 'body');
      return group;
    })
    .call(setAttrs, {
      class: ({ cut, selected }) => `link${cut ? ' cut' : ''}${selected ? ' selected' : ''}`,
      'data-entity': ({ link }) => link,
      'aria-pressed': ({ selected }) => String(selected),
      'aria-label': ({ label }) => label,
    });
  for (const name of ['.hit-area', '.body'])
    groups.select(name).call(setAttrs, { d: ({ x1, x2, y }) => `M${x1} ${y}H${x2}` });
  root
    .selectAll<SVGPathElement, StripMarks['dropMarkers'][number]>('path.cross')
    .data(dropMarkers, ({ id }) => id)
    .join('path')
    .call(setAttrs, { class: 'cross', d: ({ x, y }) => `M${x - 4.5} ${y - 4.5}l9 9m0 -9l-9 9` });
}

export function drawNodes(root: Layer, nodes: readonly NodeMark[]): void {
  const joined = root
    .selectAll<SVGGElement, NodeMark>('g.node')
    .data(nodes, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('circle').attr('class', 'ring');
      group.append('circle').attr('class', 'body');
      group.append('path').attr('class', 'strike');
      group.append('text').attr('class', 'name');
      group.append('text').attr('class', 'value');
      return group;
    });
  const groups = filterChanged(joined).call(setAttrs, {
    class: ({ variant, selected }) => `node ${variant}${selected ? ' selected' : ''}`,
    role: 'button',
    'data-entity': ({ id }) => id,
    'data-state': ({ variant }) => variant,
    'aria-pressed': ({ selected }) => String(selected),
    'aria-label': ({ label }) => label,
    transform: ({ x, y }) => `translate(${x} ${y})`,
  });
  groups.select('.ring').call(setAttrs, { r: ({ r }) => r + 3.5 });
  groups
    .select('.body')
    .call(setAttrs, { r: ({ variant, r }) => (variant === 'leads' ? r - 1 : r) });
  groups.select('.strike').call(setAttrs, {
    d: ({ variant, r }) =>
      variant === 'stopped'
        ? `M${-r * 0.7} ${-r * 0.7}L${r * 0.7} ${r * 0.7}M${-r * 0.7} ${r * 0.7}L${r * 0.7} ${-r * 0.7}`
        : null,
  });
  groups
    .select('.name')
    .call(setAttrs, { y: 5, 'text-anchor': 'middle' })
    .call(setTexts, ({ name }) => name);
  groups
    .select('.value')
    .call(setAttrs, {
      class: ({ isBehind }) => (isBehind ? 'value behind' : 'value'),
      y: ({ valueOffsetY }) => valueOffsetY,
      'text-anchor': 'middle',
    })
    .call(setTexts, ({ value }) => value);
}

/** A standalone label, centered on `x` unless it has another anchor. */
export interface LabelMark {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  /** An additional CSS class. */
  readonly tone?: string;
  readonly anchor?: 'start' | 'middle' | 'end';
}

/** Draws all labels of one class in a group. */
export function drawLabels(root: Layer, className: string, labels: readonly LabelMark[]): void {
  root
    .selectAll(`text.${className}`)
    .data(labels)
    .join('text')
    .call(setAttrs, {
      class: ({ tone }) => (tone === undefined ? className : `${className} ${tone}`),
      x: ({ x }) => x,
      y: ({ y }) => y,
      'text-anchor': ({ anchor }) => anchor ?? 'middle',
    })
    .call(setTexts, ({ text }) => text);
}
