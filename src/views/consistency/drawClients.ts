import { select } from 'd3-selection';
import { filterChanged, getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import type { BarMark, ClientsMarks } from './clientsLayout';

/** Draws the clients' rows as SVG. */
export function drawClients(svg: SVGSVGElement, marks: ClientsMarks): void {
  const root = select(svg);
  const shift = `translate(${marks.origin} 0)`;
  drawRows(getOrCreateLayer(root, 'rows'), marks);
  drawProofBoxes(getOrCreateLayer(root, 'boxes').call(setAttrs, { transform: shift }), marks);
  drawBars(getOrCreateLayer(root, 'bars').call(setAttrs, { transform: shift }), marks.bars);
  drawProofGap(getOrCreateLayer(root, 'measure').call(setAttrs, { transform: shift }), marks);
  drawAxis(getOrCreateLayer(root, 'axis'), marks);
}

function drawRows(root: Layer, { rows, separators, left, width }: ClientsMarks): void {
  const groups = root
    .selectAll<SVGGElement, ClientsMarks['rows'][number]>('g.client')
    .data(rows, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'client');
      group.append('path');
      group.append('text').attr('y', -4);
      return group;
    })
    .call(setAttrs, { transform: ({ y }) => `translate(0 ${y})` });
  groups.select('path').call(setAttrs, { d: `M${left} 0H${width}` });
  groups.select('text').call(setTexts, ({ name }) => name);
  root
    .selectAll<SVGPathElement, ClientsMarks['separators'][number]>('path.edge')
    .data(separators, ({ id }) => id)
    .join('path')
    .call(setAttrs, { class: 'edge', d: ({ y }) => `M0 ${y}H${width}M0 ${y + 5}H${width}` });
}

function drawBars(root: Layer, bars: readonly BarMark[]): void {
  const joined = root
    .selectAll<SVGGElement, BarMark>('g.bar')
    .data(bars, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'hit-area').attr('height', 28);
      group.append('path').attr('class', 'tail');
      group.append('path').attr('class', 'faint');
      group.append('rect').attr('class', 'body').attr('height', 10);
      group.append('path').attr('class', 'cross');
      group.append('text');
      return group;
    });
  const groups = filterChanged(joined).call(setAttrs, {
    class: ({ variant, tail, selected }) =>
      `bar ${variant}${tail === null ? '' : ' open'}${selected ? ' selected' : ''}`,
    role: 'button',
    'data-entity': ({ id }) => id,
    'data-event': ({ id }) => id.slice('event/'.length),
    'data-state': ({ variant }) => variant,
    'aria-pressed': ({ selected }) => String(selected),
    'aria-label': ({ label }) => label,
  });
  groups.select('.hit-area').call(setAttrs, {
    x: ({ x }) => x - 3,
    y: ({ y }) => y - 22,
    width: ({ hitWidth }) => hitWidth + 3,
  });
  groups.select('.body').call(setAttrs, {
    x: ({ x }) => x,
    y: ({ y }) => y - 10,
    width: ({ tail, width }) => (tail === null ? width : Math.max(2, tail.width)),
  });
  groups.select('.tail').call(setAttrs, {
    d: ({ tail, y }) => (tail === null ? null : `M${tail.x} ${y - 5}h${tail.width}`),
  });
  groups.select('.faint').call(setAttrs, {
    d: ({ tail, y }) =>
      tail === null || tail.faintWidth === 0
        ? null
        : `M${tail.x + tail.width + 2} ${y - 1}h${tail.faintWidth}`,
  });
  groups.select('.cross').call(setAttrs, {
    d: ({ variant, x, y, width }) =>
      variant === 'refused' ? `M${x + width / 2 - 4} ${y - 9}l8 8m0 -8l-8 8` : null,
  });
  groups
    .select('text')
    .call(setAttrs, {
      x: ({ caption }) => caption.x,
      y: ({ caption }) => caption.y,
      'text-anchor': ({ caption }) => caption.anchor,
    })
    .call(setTexts, ({ caption }) => caption.text);
}

function drawProofBoxes(root: Layer, { violation }: ClientsMarks): void {
  root
    .selectAll<SVGRectElement, NonNullable<ClientsMarks['violation']>['boxes'][number]>('rect')
    .data(violation?.boxes ?? [], ({ id }) => id)
    .join('rect')
    .call(setAttrs, {
      rx: 4,
      x: ({ x }) => x,
      y: ({ y }) => y,
      height: 20,
      width: ({ width }) => width,
    });
}

function drawProofGap(root: Layer, { violation }: ClientsMarks): void {
  const data = violation === null ? [] : [violation];
  root
    .selectAll<SVGPathElement, NonNullable<ClientsMarks['violation']>>('path')
    .data(data)
    .join('path')
    .call(setAttrs, {
      d: ({ from, to, y, connectorHeight }) =>
        `M${from} ${y - connectorHeight}V${y + 6}M${to} ${y - 6}V${y + 6}M${from} ${y}H${to}`,
    });
  root
    .selectAll<SVGTextElement, NonNullable<ClientsMarks['violation']>>('text')
    .data(data)
    .join('text')
    .call(setAttrs, {
      x: ({ labelPosition }) => labelPosition.x,
      y: ({ y }) => y + 4,
      'text-anchor': ({ labelPosition }) => labelPosition.anchor,
    })
    .call(setTexts, ({ gapLabel }) => gapLabel);
}

function drawAxis(root: Layer, { axis, left, width, origin }: ClientsMarks): void {
  root
    .selectAll<SVGPathElement, ClientsMarks['axis']>('path')
    .data([axis])
    .join('path')
    .call(setAttrs, {
      d: ({ y, ticks }) =>
        [`M${left} ${y}H${width}`, ...ticks.map(({ x }) => `M${x + origin} ${y}v4`)].join(''),
    });
  root
    .selectAll<SVGTextElement, ClientsMarks['axis']['ticks'][number]>('text')
    .data(axis.ticks, ({ text }) => text)
    .join('text')
    .call(setAttrs, {
      x: ({ x }) => Math.min(width - 18, Math.max(left, x + origin)),
      y: axis.y + 17,
      'text-anchor': 'middle',
    })
    .call(setTexts, ({ text }) => text);
}
