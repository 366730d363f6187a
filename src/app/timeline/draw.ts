import { type Selection, select } from 'd3-selection';
import type { EventShape } from '../../components/contract';
import type { Lang } from '../../i18n/text';
import { formatTime } from '../../ui/axis';
import { attrs, say } from '../../ui/svg';
import type { Layout } from './layout';
import type { Mark } from './marks';
import { texts } from './texts';

/** Puts a layout on the page: d3 joins by key, nothing here decides where anything stands. */

/** Layers whose shapes are buttons. */
const PRESSED: ReadonlySet<string> = new Set(['marks', 'ghosts', 'signs']);

/** Draws everything that does not depend on the cursor or the selection. */
export function draw(canvas: HTMLElement, drawn: Layout, lang: Lang): void {
  // Only what can be pressed has a name; words beside it say the same again.
  for (const name of [...LAYERS_BELOW, ...LAYERS_ABOVE]) {
    layerOf(canvas, name).call(attrs, { 'aria-hidden': PRESSED.has(name) ? null : true });
  }
  drawBars(layerOf(canvas, 'bars'), drawn);
  drawLines(layerOf(canvas, 'lines'), drawn);
  drawBands(layerOf(canvas, 'bands'), layerOf(canvas, 'band-texts'), drawn);
  drawMarks(layerOf(canvas, 'marks'), drawn, lang);
  drawLabels(layerOf(canvas, 'labels'), drawn);
  drawFolds(layerOf(canvas, 'folds'), drawn, lang);
  drawTicks(layerOf(canvas, 'ticks'), drawn);
}

function drawBars(layer: Layer, { bars }: Layout): void {
  // One path: nobody asks a single bar, and each element is looked at in every frame.
  layer
    .selectAll<SVGPathElement, Layout['bars']>('path')
    .data([bars])
    .join('path')
    .call(attrs, { d: (all) => all.map(barAt).join('') });
}

function barAt({ x, y, width, height }: Layout['bars'][number]): string {
  return `M${round(x)} ${round(y)}h${width}v${round(height)}h${-width}z`;
}

function drawLines(layer: Layer, { frame, plotWidth }: Layout): void {
  const lanes = frame.histogram === null ? [] : frame.rows.map((y) => ({ y, kind: 'lane' }));
  const edges =
    frame.axisY === null ? [] : [(frame.histogram?.bottom ?? 0) + 0.5, frame.axisY + 0.5];
  layer
    .selectAll<SVGLineElement, { y: number; kind: string }>('line')
    .data([...lanes, ...edges.map((y) => ({ y, kind: 'edge' }))])
    .join('line')
    .call(attrs, {
      class: ({ kind }) => `tl-${kind}`,
      x2: plotWidth,
      y1: ({ y }) => (Number.isInteger(y) ? y + 0.5 : y),
      y2: ({ y }) => (Number.isInteger(y) ? y + 0.5 : y),
    });
}

function drawBands(layer: Layer, words: Layer, { bands, frame }: Layout): void {
  layer
    .selectAll<SVGRectElement, Layout['bands'][number]>('rect')
    .data(
      bands.filter(({ tint }) => tint !== null),
      ({ key }) => key,
    )
    .join('rect')
    .call(attrs, {
      class: ({ tint }) => `tl-term-${tint}`,
      x: ({ x }) => round(x),
      y: ({ y }) => y,
      width: ({ width }) => round(Math.max(width, 1)),
      height: ({ height }) => height,
    });
  words
    .selectAll<SVGTextElement, Layout['bands'][number]>('text')
    .data(
      bands.filter(({ text }) => text !== ''),
      ({ key }) => key,
    )
    .join('text')
    .call(attrs, {
      class: ({ tint }) => (tint === null ? 'tl-leaderless' : null),
      x: ({ textX }) => round(textX),
      // Optical middle of the letters: a third of their size below the band's middle.
      y: ({ y, height }) => round(y + height / 2 + frame.font * 0.35),
    })
    .call(say, ({ text }) => text);
}

function drawMarks(layer: Layer, { marks, frame }: Layout, lang: Lang): void {
  const more = texts[lang].more;
  layer
    .selectAll<SVGPathElement, Mark>('path')
    .data(marks, (mark) => mark.key)
    .join((enter) => enter.append('path').attr('tabindex', -1))
    .call(attrs, {
      class: ({ shape, event }) => `tl-mark tl-${shape}${event.visible ? '' : ' is-quiet'}`,
      'data-event': ({ event }) => event.id,
      role: ({ event }) => (event.visible ? 'button' : null),
      'aria-hidden': ({ event }) => (event.visible ? null : true),
      'aria-label': ({ event, count }) => {
        const rest = count > 1 ? `, ${more(count - 1)}` : '';
        return event.visible ? `${event.label}, ${formatTime(event.at)}${rest}` : null;
      },
      transform: (mark) => markTransform(mark, frame.scale),
      d: (mark) => markPath(mark, frame.scale),
    });
}

function drawLabels(layer: Layer, { labels }: Layout): void {
  layer
    .selectAll<SVGTextElement, Layout['labels'][number]>('text')
    .data(labels, ({ key }) => key)
    .join('text')
    .call(attrs, { x: ({ x }) => round(x), y: ({ y }) => y, 'text-anchor': ({ anchor }) => anchor })
    .call(say, ({ text }) => text);
}

function drawFolds(layer: Layer, { folds, frame }: Layout, lang: Lang): void {
  const top = frame.histogram === null ? 0 : frame.histogram.bottom + 2;
  const folded = layer
    .selectAll<SVGGElement, Layout['folds'][number]>('g')
    .data(folds)
    .join((enter) => {
      const fresh = enter.append('g');
      fresh.append('title');
      fresh.append('path').attr('class', 'tl-fold-ground');
      fresh.append('path').attr('class', 'tl-fold-edge');
      fresh.append('text').attr('text-anchor', 'middle');
      return fresh;
    })
    .call(attrs, { transform: ({ x }) => `translate(${round(x)} 0)` });
  const [head, foot] = [top, frame.bottom + 1];
  const lean = 5;
  folded
    .select('title')
    .call(say, ({ skipped, text }) => (skipped > 0 ? texts[lang].skipped(text.slice(1)) : ''));
  folded
    .select('.tl-fold-ground')
    .call(attrs, { d: ({ width }) => `M${lean} ${head}H${width}L${width - lean} ${foot}H0z` });
  folded.select('.tl-fold-edge').call(attrs, {
    d: ({ width }) => `M${lean} ${head}L0 ${foot}M${width} ${head}L${width - lean} ${foot}`,
  });
  folded
    .select('text')
    .call(attrs, { x: ({ width }) => width / 2, y: frame.height - 2 })
    .call(say, ({ text }) => (frame.axisY === null ? '' : text));
}

function drawTicks(layer: Layer, { ticks, frame }: Layout): void {
  const ticked = layer
    .selectAll<SVGGElement, Layout['ticks'][number]>('g')
    .data(ticks, ({ at }) => at)
    .join((enter) => {
      const fresh = enter.append('g');
      fresh.append('line').attr('y1', 1).attr('y2', 3);
      fresh.append('text').attr('y', 12).attr('text-anchor', 'middle');
      return fresh;
    })
    .call(attrs, { transform: ({ x }) => `translate(${Math.round(x) + 0.5} ${frame.axisY ?? 0})` });
  ticked.select('text').call(say, ({ text }) => text);
}

export type Layer = Selection<SVGGElement, unknown, null, undefined>;

/** Under the veil over the future. */
export const LAYERS_BELOW = ['bars', 'lines', 'bands', 'marks'];
/** Words and the axis stay legible through it, and so does what stands out. */
export const LAYERS_ABOVE = [
  'ghosts',
  'chain',
  'chained',
  'rings',
  'breakpoints',
  'band-texts',
  'labels',
  'folds',
  'ticks',
  'signs',
];

export function layerOf(canvas: HTMLElement, name: string): Layer {
  return select(canvas).select<SVGGElement>(`[data-layer="${name}"]`);
}

/** A tenth of a pixel is finer than any screen shows, and keeps the document short. */
export function round(value: number): number {
  return Math.round(value * 10) / 10;
}

/** One shape per class of event, around the origin, for lanes 12 px apart. */
const SHAPES: Readonly<Record<EventShape, string>> = {
  request: 'M-4 -5v10l8 -5z',
  response: 'M4 -5v10l-8 -5z',
  write: 'M-4 -4h8v8h-8z',
  commit: 'M0 -5v10',
  vote: 'M0 -5l5 5l-5 5l-5 -5z',
  heartbeat: 'M-1.8 0a1.8 1.8 0 1 0 3.6 0a1.8 1.8 0 1 0 -3.6 0',
  timer: 'M-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0 -7 0M0 -3.5v3.5h3.5',
  decision: 'M0 -5.5l5.5 5.5l-5.5 5.5l-5.5 -5.5z',
  error: 'M-3.2 -3.2l6.4 6.4m0 -6.4l-6.4 6.4',
  user: 'M0 -5l5.5 9h-11z',
  role: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0',
};

/**
 * Where a mark stands; null where its path says so itself. A transform of its own makes a layer of every
 * mark, in every frame, so only enlarged drawings have one.
 */
export function markTransform({ x, y }: Mark, scale: number): string | null {
  return scale === 1 ? null : `translate(${round(x)} ${y + 0.5}) scale(${scale})`;
}

export function markPath(mark: Mark, scale: number): string {
  const path = mark.shape === 'bar' ? barPath(mark) : SHAPES[mark.shape];
  return scale === 1 ? shifted(path, round(mark.x), mark.y + 0.5) : path;
}

function barPath(mark: Mark): string {
  const [width, height] = [round(mark.width), round(mark.height)];
  return `M0 ${round(-mark.height / 2)}h${width}v${height}h${-width}z`;
}

/** Only places that are absolute move; everything else in a shape is relative to them. */
function shifted(path: string, x: number, y: number): string {
  return path.replace(
    /M(-?[\d.]+) (-?[\d.]+)/g,
    (_place, dx: string, dy: string) => `M${round(x + Number(dx))} ${round(y + Number(dy))}`,
  );
}
