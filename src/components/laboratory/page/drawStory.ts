import { select } from 'd3-selection';
import { attrs, type Layer, layer, say } from '../../../ui/svg';
import { drawGrounds, drawLinks, drawNodes, drawWords } from './drawStrip';
import type { ReaderMark, StoryMarks } from './storyLayout';
import type { WayMark } from './storyWays';

/** Joins a store of a lesson to SVG: the panel's row of nodes, with what the lesson puts around it. */
export function drawStory(svg: SVGSVGElement, marks: StoryMarks): void {
  const root = select(svg);
  drawGrounds(layer(root, 'grounds'), marks);
  drawPlaces(layer(root, 'places'), marks);
  drawLinks(layer(root, 'links'), marks);
  drawWays(layer(root, 'ways'), marks.ways);
  drawNodes(layer(root, 'nodes'), marks.nodes);
  drawReaders(layer(root, 'readers'), marks.readers);
  drawHeads(layer(root, 'heads'), marks.ways);
  drawSaid(layer(root, 'said'), marks);
}

function drawPlaces(root: Layer, { places, distances, rules }: StoryMarks): void {
  root
    .selectAll('rect')
    .data(places, (_place, i) => i)
    .join('rect')
    .call(attrs, {
      x: ({ x }) => x,
      y: ({ y }) => y,
      width: ({ width }) => width,
      height: ({ height }) => height,
      rx: 8,
    });
  drawWords(root, 'distance', distances);
  root
    .selectAll('path')
    .data(rules)
    .join('path')
    .call(attrs, { d: ({ from, to }) => `M${from} 0H${to}` });
}

/** The way that a message has come. */
function drawWays(root: Layer, ways: readonly WayMark[]): void {
  root
    .selectAll('path')
    .data(ways)
    .join('path')
    .call(attrs, { class: ({ look }) => `way ${look}`, d: ({ path }) => path });
}

/** Messages stand above machines and readers. */
function drawHeads(root: Layer, ways: readonly WayMark[]): void {
  const groups = root
    .selectAll<SVGGElement, WayMark>('g')
    .data(ways, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g');
      group.append('rect').attr('y', -14).attr('height', 28).attr('rx', 14);
      group.append('path').attr('d', 'M-8 -8l16 16m0 -16l-16 16');
      group.append('text').attr('y', 5).attr('text-anchor', 'middle');
      return group;
    })
    .call(attrs, {
      class: ({ look }) => `head ${look}`,
      'data-entity': ({ id }) => id.replace('flight/d', 'event/'),
      transform: ({ head }) => `translate(${head.x.toFixed(1)} ${head.y.toFixed(1)})`,
    });
  groups.select('rect').call(attrs, {
    x: ({ width }) => -Math.max(12, width) / 2,
    width: ({ width }) => Math.max(12, width),
  });
  groups.select('text').call(say, ({ text }) => text);
}

function drawReaders(root: Layer, readers: readonly ReaderMark[]): void {
  const groups = root
    .selectAll<SVGGElement, ReaderMark>('g.reader')
    .data(readers, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1).attr('role', 'button');
      group.append('path').attr('class', 'line');
      group.append('rect').attr('class', 'body').attr('rx', 4);
      return group;
    })
    .call(attrs, {
      class: ({ selected }) => `reader${selected ? ' selected' : ''}`,
      'data-entity': ({ id }) => id,
      'data-layer': (reader) => reader.layer,
      'aria-pressed': ({ selected }) => String(selected),
      'aria-label': ({ label }) => label,
    });
  groups.select('.line').call(attrs, {
    d: ({ link, y, height }) => `M${link.from} ${y + height / 2}H${link.to}`,
  });
  groups.select('.body').call(attrs, {
    x: ({ x }) => x,
    y: ({ y }) => y,
    width: ({ width }) => width,
    height: ({ height }) => height,
  });
  groups.each(function ({ x, y, width, height, text, fact }) {
    const group: Layer = select(this);
    drawWords(group, 'name', [{ x: x + width / 2, y: y + height / 2 + 6, text }]);
    drawWords(group, 'fact', fact === null ? [] : [{ ...fact, text: fact.head }]);
    drawWords(
      group,
      'detail',
      fact?.lines.map((line, i) => ({
        ...fact,
        tone: 'plain',
        y: fact.y + fact.drop * (i + 1),
        text: line,
      })) ?? [],
    );
  });
}

function drawSaid(root: Layer, { title, letters, fate, clocks, pile }: StoryMarks): void {
  const head = root
    .selectAll('text.title')
    .data([title])
    .join((enter) => {
      const text = enter.append('text').attr('class', 'title');
      text.append('tspan').attr('class', 'store');
      text.append('tspan').attr('class', 'letters').attr('dx', 12);
      return text;
    })
    .call(attrs, { x: ({ x }) => x, y: ({ y }) => y });
  head.select('.store').call(say, ({ text }) => text);
  head.select('.letters').call(say, () => letters);
  drawWords(root, 'fate', fate === null ? [] : [fate]);
  drawWords(root, 'clock', clocks);
  drawWords(root, 'pile', pile);
}
