import { select } from 'd3-selection';
import { attrs, layer, say } from './svg';

/**
 * A figure that glides is a flat list of marks, the lowest first. A layout knows one instant and no motion: marks that
 * have the same key at two instants glide from one to the other, the rest come and go. CSS pixels.
 */
export interface Mark extends Area {
  readonly key: string;
  /** Classes of the style sheet. A `line` runs from its corner by its width and height. */
  readonly look: string;
  readonly layer: string;
  /** What a click selects, and what the card then says; absent = the click goes to what lies under it. */
  readonly is?: { readonly entity: string; readonly label: string };
  readonly words?: readonly Word[];
  /** The part of a glide, within 0 to 1, in which it comes or changes; absent = all of it. */
  readonly span?: readonly [number, number];
  /** It is seen only while it comes, on its way through these places. */
  readonly via?: readonly Area[];
  readonly opacity?: number;
}
export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}
/** Placed from the corner of its mark, by the middle of its line. */
export interface Word {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly size: number;
  /** Any of `mono`, `strong`, `quiet`, `middle`, `right`, `yes`, `no`. */
  readonly look: string;
}

/** Rather too wide than too narrow; exact for machine text. */
export function widthOf(text: string, size: number, look = ''): number {
  const wide = text.match(/[가-힣]/g)?.length ?? 0;
  return size * (wide * 0.9 + (text.length - wide) * (look.includes('mono') ? 0.6 : 0.51));
}

/** The first wording that has room, as large as it can be; none if there is no such one. */
export function fitted(
  texts: readonly string[],
  sizes: readonly number[],
  width: number,
  place: Omit<Word, 'text' | 'size'>,
): Word[] {
  return texts
    .flatMap((text) => sizes.map((size) => ({ ...place, text, size })))
    .filter(({ text, size, look }) => text !== '' && widthOf(text, size, look) <= width)
    .slice(0, 1);
}

/** Broken at spaces. */
export function wrapped(text: string, size: number, width: number, look = ''): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const fits = lines.length > 0 && widthOf(`${lines.at(-1)} ${word}`, size, look) <= width;
    lines.push(fits ? `${lines.pop()} ${word}` : word);
  }
  return lines;
}

export function area(x: number, y: number, width: number, height: number): Area {
  return { x, y, width, height };
}

export function word(text: string, x: number, y: number, size: number, look = ''): Word {
  return { text, x, y, size, look };
}

/** One that can be clicked, and then says `label`. */
export function mark(
  key: string,
  look: string,
  at: Area,
  label: string,
  words: Word[] = [],
  entity = key,
): Mark {
  return { ...at, key, look, layer: '', words, is: { entity, label } };
}

export function line(key: string, at: Area, look = ''): Mark {
  return { ...at, key, look: `line ${look}`, layer: '' };
}

/** Those that have no layer yet get this one. */
export function within(layer: string, marks: readonly Mark[]): Mark[] {
  return marks.map((one) => ({ ...one, layer: one.layer || layer }));
}

/** Those of the entity that was clicked stand out. */
export function highlighted(marks: readonly Mark[], entity: string | null): Mark[] {
  return marks.map((one) =>
    one.is?.entity === entity ? { ...one, look: `${one.look} lit` } : one,
  );
}

/** A line of a sheet; `aside` stands at its right end. */
export type Line = readonly [
  text: string,
  size: number,
  look: string,
  aside?: string,
  look?: string,
];

const LEADING = 1.36;

export function heightOf(lines: readonly Line[]): number {
  return lines.reduce((sum, [, size]) => sum + size * LEADING, 0);
}

/** Names of pods differ at their ends, so the middle gives way. */
export function cut(text: string, size: number, width: number, look: string): string {
  let short = text;
  for (let kept = text.length - 7; kept >= 0 && widthOf(short, size, look) > width; kept -= 1)
    short = `${text.slice(0, kept)}…${text.slice(-5)}`;
  return short;
}

/** A mark with its lines one under the other, each cut to its width. */
export function sheet(
  key: string,
  look: string,
  at: Area,
  label: string,
  lines: readonly Line[],
): Mark {
  const pad = look === 'plain' ? 0 : (lines[0]?.[1] ?? 0) > 16 ? 16 : 8;
  const words = lines.flatMap(([text, size, style, aside = '', other = ''], i) => {
    const y = (at.height - heightOf(lines) + size * LEADING) / 2 + heightOf(lines.slice(0, i));
    const room = at.width - 2 * pad - (aside ? widthOf(aside, size, other) + 6 : 0);
    return [
      word(
        cut(text, size, room, style),
        style.includes('middle') ? at.width / 2 : pad,
        y,
        size,
        style,
      ),
      ...(aside ? [word(aside, at.width - pad, y, size, `right ${other}`)] : []),
    ];
  });
  return mark(key, look, at, label, words);
}

/** A machine's message: as many of its lines as the room holds, `step` apart. */
export function printed(text: string, room: Area, size: number, step: number, look = 'mono') {
  const words = wrapped(text, size, room.width, look)
    .slice(0, room.height / step)
    .map((line, i) => word(line, room.x, room.y + (i + 0.5) * step, size, look));
  return { words, height: words.length * step };
}

/** It points down or to the right. */
export function arrow(
  shaft: Area,
  key: string,
  layer: string,
  span: readonly [number, number],
): Mark[] {
  const tip = { x: shaft.x + shaft.width, y: shaft.y + shaft.height };
  const barbs = [-1, 1].map((side) =>
    shaft.width === 0
      ? { ...tip, width: 4 * side, height: -6 }
      : { ...tip, width: -10, height: 6 * side },
  );
  return [shaft, ...barbs].map((line, i) => ({
    ...line,
    key: `${key} ${i}`,
    look: 'line',
    layer,
    span,
  }));
}

/** For the last row: small words grow as far as they touch nothing new, those of one kind alike. */
export function enlarged(marks: readonly Mark[], room: Area): Mark[] {
  const own = marks.map((mark) => ({
    ...mark,
    words: (mark.words ?? []).map((word) => ({ ...word })),
  }));
  const all = own.flatMap((mark) =>
    mark.words.map((word) => ({ mark, word, kind: `${mark.layer} ${word.look.includes('mono')}` })),
  );
  const bodies = [room, ...marks.filter(({ look, via }) => look !== 'plain' && !via)];
  for (const size of [16, 18, 20])
    for (const kind of new Set(all.map((one) => one.kind))) {
      const growing = all.filter((one) => one.kind === kind && one.word.size === size - 2);
      const fits = growing.every((one) => {
        const [before, after] = [areaOf(one), areaOf(one, size)];
        return (
          bodies.every((body) =>
            holds(body, before) ? holds(body, after) : meet(body, before) || !meet(body, after),
          ) &&
          all.every(
            (other) =>
              other === one ||
              !meet(after, growing.includes(other) ? areaOf(other, size) : areaOf(other)),
          )
        );
      });
      if (fits) for (const { word } of growing) word.size = size;
    }
  return own;
}

/** With a little air at its ends. */
function areaOf({ mark, word }: { mark: Area; word: Word }, size = word.size): Area {
  const width = widthOf(word.text, size, word.look) + (size > word.size ? 3 : 0);
  const before = word.look.includes('middle') ? width / 2 : word.look.includes('right') ? width : 0;
  return { x: mark.x + word.x - before, y: mark.y + word.y - size / 2, width, height: size };
}

function meet(a: Area, b: Area): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

function holds(a: Area, b: Area): boolean {
  return (
    a.x <= b.x && b.x + b.width <= a.x + a.width && a.y <= b.y && b.y + b.height <= a.y + a.height
  );
}

/** What goes is gone before what takes its place can be read. */
const HANDOVER = 0.3;

/** The picture at `share` of the way from one instant to the next. */
export function blend(from: readonly Mark[], to: readonly Mark[], share: number): Mark[] {
  if (share <= 0) return from.filter(({ via }) => via === undefined);
  const before = new Map(from.map((mark) => [mark.key, mark]));
  const within = ([start, end]: readonly [number, number]) =>
    Math.min(1, Math.max(0, (share - start) / (end - start)));
  const marks = to.flatMap((mark): Mark | [] => {
    const old = before.get(mark.key);
    if (mark.via !== undefined)
      return old === undefined && share < 1
        ? { ...mark, ...along([mark, ...mark.via], share) }
        : [];
    if (old === undefined) return { ...mark, opacity: within(mark.span ?? [HANDOVER, 1]) };
    const isThere = share >= (mark.span?.[0] ?? 1);
    const now = isThere ? mark : old;
    const words = (now.words ?? []).map((word, i) => {
      const [a = word, b = word] = [old.words?.[i], mark.words?.[i]];
      return { ...word, x: eased(a.x, b.x, share), y: eased(a.y, b.y, share) };
    });
    return { ...now, ...along([old, mark], share), words };
  });
  const staying = new Set(to.map(({ key }) => key));
  const going = from.filter(({ key, via }) => !staying.has(key) && via === undefined);
  const fading = going.map((mark) => ({
    ...mark,
    opacity: 1 - within((mark.layer === 'asked' && mark.span) || [0, HANDOVER]),
  }));
  return [...marks, ...fading].filter(({ opacity }) => opacity !== 0);
}

function eased(from: number, to: number, part: number): number {
  return from + (to - from) * part * part * (3 - 2 * part);
}

/** It slows down at each place. */
function along(places: readonly [Area, ...Area[]], share: number): Area {
  const way = share * (places.length - 1);
  const [from = places[0], to = from] = places.slice(Math.floor(way));
  const at = (side: keyof Area) => eased(from[side], to[side], way % 1);
  return { x: at('x'), y: at('y'), width: at('width'), height: at('height') };
}

export function drawMarks(
  svg: SVGSVGElement,
  { marks }: { readonly marks: readonly Mark[] },
): void {
  const groups = layer(select(svg), 'marks')
    .selectAll<SVGGElement, Mark>('g')
    .data(marks, ({ key }) => key)
    .join((enter) =>
      enter.append('g').each(function furnish({ look, is }) {
        const group = select(this).attr('tabindex', is === undefined ? null : -1);
        group.append(look.startsWith('line') ? 'line' : 'rect').attr('class', 'body');
      }),
    )
    .call(attrs, {
      class: ({ look }) => look,
      transform: ({ x, y }) => `translate(${x} ${y})`,
      opacity: ({ opacity }) => opacity,
      role: ({ is }) => is && 'button',
      'data-entity': ({ is }) => is?.entity,
      'data-layer': ({ layer: name }) => name,
      'aria-label': ({ is }) => is?.label,
    });
  groups
    .select('rect')
    .call(attrs, { width: ({ width }) => width, height: ({ height }) => height, rx: 4 });
  groups.select('line').call(attrs, { x2: ({ width }) => width, y2: ({ height }) => height });
  groups
    .selectAll<SVGTextElement, Word>('text')
    .data(({ words = [] }) => words)
    .join('text')
    .call(attrs, {
      class: ({ look }) => look.replaceAll(/\w+/g, 'is-$&'),
      x: ({ x }) => x,
      y: ({ y, size }) => y + size * 0.35,
      'font-size': ({ size }) => size,
    })
    .call(say, ({ text }) => text);
}
