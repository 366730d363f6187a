import { select } from 'd3-selection';
import { getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import { drawLabels, drawLinks, drawNodes, drawSideBackgrounds } from './drawStrip';
import type { MessageMark } from './figureMessages';
import type { ReaderMark, StoreRowMarks } from './storeRowLayout';

/**
 * Draws one store of a lesson figure: the panel's row of nodes, with the lesson's additions around
 * it.
 */
export function drawStoreRow(svg: SVGSVGElement, marks: StoreRowMarks): void {
  const root = select(svg);
  drawSideBackgrounds(getOrCreateLayer(root, 'grounds'), marks);
  drawRegions(getOrCreateLayer(root, 'places'), marks);
  drawLinks(getOrCreateLayer(root, 'links'), marks);
  drawTrails(getOrCreateLayer(root, 'routes'), marks.messages);
  drawNodes(getOrCreateLayer(root, 'nodes'), marks.nodes);
  drawReaders(getOrCreateLayer(root, 'readers'), marks.readers);
  drawMessages(getOrCreateLayer(root, 'heads'), marks.messages);
  drawCaptions(getOrCreateLayer(root, 'captions'), marks);
}

function drawRegions(root: Layer, { regions, distances, separators }: StoreRowMarks): void {
  root
    .selectAll('rect')
    .data(regions, (_region, i) => i)
    .join('rect')
    .call(setAttrs, {
      x: ({ x }) => x,
      y: ({ y }) => y,
      width: ({ width }) => width,
      height: ({ height }) => height,
      rx: 8,
    });
  drawLabels(root, 'distance', distances);
  root
    .selectAll('path')
    .data(separators)
    .join('path')
    .call(setAttrs, { d: ({ from, to }) => `M${from} 0H${to}` });
}

/** Draws the path that each message has traveled. */
function drawTrails(root: Layer, messages: readonly MessageMark[]): void {
  root
    .selectAll('path')
    .data(messages)
    .join('path')
    .call(setAttrs, { class: ({ variant }) => `route ${variant}`, d: ({ path }) => path });
}

/** Messages are drawn above hosts and readers. */
function drawMessages(root: Layer, messages: readonly MessageMark[]): void {
  const groups = root
    .selectAll<SVGGElement, MessageMark>('g')
    .data(messages, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g');
      group.append('rect').attr('y', -14).attr('height', 28).attr('rx', 14);
      group.append('path').attr('d', 'M-8 -8l16 16m0 -16l-16 16');
      group.append('text').attr('y', 5).attr('text-anchor', 'middle');
      return group;
    })
    .call(setAttrs, {
      class: ({ variant }) => `head ${variant}`,
      'data-entity': ({ id }) => id.replace('flight/d', 'event/'),
      transform: ({ head }) => `translate(${head.x.toFixed(1)} ${head.y.toFixed(1)})`,
    });
  groups.select('rect').call(setAttrs, {
    x: ({ width }) => -Math.max(12, width) / 2,
    width: ({ width }) => Math.max(12, width),
  });
  groups.select('text').call(setTexts, ({ text }) => text);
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
    .call(setAttrs, {
      class: ({ selected }) => `reader${selected ? ' selected' : ''}`,
      'data-entity': ({ id }) => id,
      'data-layer': (reader) => reader.layer,
      'aria-pressed': ({ selected }) => String(selected),
      'aria-label': ({ label }) => label,
    });
  groups.select('.line').call(setAttrs, {
    d: ({ link, y, height }) => `M${link.from} ${y + height / 2}H${link.to}`,
  });
  groups.select('.body').call(setAttrs, {
    x: ({ x }) => x,
    y: ({ y }) => y,
    width: ({ width }) => width,
    height: ({ height }) => height,
  });
  groups.each(function ({ x, y, width, height, text, caption }) {
    const group: Layer = select(this);
    drawLabels(group, 'name', [{ x: x + width / 2, y: y + height / 2 + 6, text }]);
    drawLabels(group, 'fact', caption === null ? [] : [{ ...caption, text: caption.heading }]);
    drawLabels(
      group,
      'detail',
      caption?.lines.map((line, i) => ({
        ...caption,
        tone: 'plain',
        y: caption.y + caption.lineSpacing * (i + 1),
        text: line,
      })) ?? [],
    );
  });
}

function drawCaptions(
  root: Layer,
  { title, capLabel, summary, clocks, unreplicatedWrites }: StoreRowMarks,
): void {
  const head = root
    .selectAll('text.title')
    .data([title])
    .join((enter) => {
      const text = enter.append('text').attr('class', 'title');
      text.append('tspan').attr('class', 'store');
      text.append('tspan').attr('class', 'letters').attr('dx', 12);
      return text;
    })
    .call(setAttrs, { x: ({ x }) => x, y: ({ y }) => y });
  head.select('.store').call(setTexts, ({ text }) => text);
  head.select('.letters').call(setTexts, () => capLabel);
  drawLabels(root, 'outcome', summary === null ? [] : [summary]);
  drawLabels(root, 'clock', clocks);
  drawLabels(root, 'pile', unreplicatedWrites);
}
