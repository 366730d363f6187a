import type { Lang } from '../../i18n/text';
import type { Axis } from '../../player/pace';
import { formatTime } from '../../ui/axis';
import { attrs } from '../../ui/svg';
import { layerOf, round } from './draw';
import type { Frame, Layout } from './layout';
import { type QuestionState, texts } from './texts';

/** What was put on the run from outside: bookmarks, questions, and places to pause. */

export interface TimelineBookmark {
  readonly at: number;
  readonly label: string;
}
export interface TimelineQuestion {
  readonly at: number;
  /** Number of the lesson's step, from 1. */
  readonly step: number;
  readonly state: QuestionState;
}
export interface TimelineBreakpoint {
  readonly event: number;
  readonly at: number;
}

/** A bookmark or a question: it can be pressed. */
export interface Sign {
  readonly key: string;
  readonly kind: 'bookmark' | 'question';
  readonly at: number;
  readonly x: number;
  /** Middle of the glyph. */
  readonly y: number;
  readonly label: string;
  /** Of a question; null otherwise. */
  readonly state: QuestionState | null;
  /** Bookmarks that this one stands for, its own included. */
  readonly count: number;
}

/** An octagon around the mark of the event at which playing stops. */
export interface Octagon {
  readonly key: string;
  readonly x: number;
  readonly y: number;
}

export interface Place {
  readonly axis: Axis;
  /** Width of what may be shown. */
  readonly plotWidth: number;
  /** Last time that may be shown, in virtual microseconds. */
  readonly end: number;
  readonly frame: Frame;
}

/** Closer than this two flags or two octagons cannot be told apart. */
const SPACING = 9;
/** Half the playhead's handle and half a question mark. */
const BESIDE = 15;

export function placeSigns(
  bookmarks: readonly TimelineBookmark[],
  questions: readonly TimelineQuestion[],
  place: Place,
): readonly Sign[] {
  const { histogram, rows } = place.frame;
  // Without a histogram the signs stand on the one lane that there is.
  const y = histogram === null ? (rows[0] ?? 0) : (histogram.top + histogram.bottom) / 2;
  const placed: Sign[] = [];
  for (const { at, label } of [...bookmarks].sort((one, other) => one.at - other.at)) {
    const x = xIn(place, at);
    if (x === null) continue;
    const before = placed.at(-1);
    if (before !== undefined && x - before.x < SPACING * place.frame.scale) {
      placed[placed.length - 1] = { ...before, count: before.count + 1 };
    } else {
      const key = `bookmark/${at}`;
      placed.push({ key, kind: 'bookmark', at, x, y, label, state: null, count: 1 });
    }
  }
  // Questions are few, and each has its own state: none stands for another.
  for (const { at, step, state } of questions) {
    const found = xIn(place, at);
    const label = String(step);
    const key = `question/${step}`;
    if (found === null) continue;
    // At the end of what may be shown it stands behind it, clear of the playhead that waits there.
    const x = found >= place.plotWidth - 1 ? found + BESIDE * place.frame.scale : found;
    placed.push({ key, kind: 'question', at, x, y, label, state, count: 1 });
  }
  return placed.sort((one, other) => one.at - other.at);
}

export function placeOctagons(
  breakpoints: readonly TimelineBreakpoint[],
  laneOf: (event: number) => string | undefined,
  place: Place,
): readonly Octagon[] {
  const heights = new Map(place.frame.lanes.map(({ lane, y }) => [lane, y]));
  const octagons: Octagon[] = [];
  const last = new Map<number, number>();
  for (const { event, at } of breakpoints) {
    const x = xIn(place, at);
    const lane = laneOf(event);
    const y = lane === undefined ? undefined : heights.get(lane);
    if (x === null || y === undefined) continue;
    if (x - (last.get(y) ?? Number.NEGATIVE_INFINITY) < SPACING * place.frame.scale) continue;
    last.set(y, x);
    octagons.push({ key: `${event}`, x, y });
  }
  return octagons;
}

/** Where a time stands; null where it is hidden, folded away or out of view. */
function xIn({ axis, plotWidth, end }: Place, at: number): number | null {
  if (at > end) return null;
  const x = axis.toX(at, plotWidth);
  return x < 0 || x > plotWidth ? null : x;
}

/** The pole stands at the time itself. */
const FLAG = 'M0 7V-7H8L5.5 -3.75L8 -0.5H1.2V7z';
const OCTAGON = 'M-3 -7.2h6l4.2 4.2v6l-4.2 4.2h-6l-4.2 -4.2v-6z';

export function drawSigns(
  canvas: HTMLElement,
  { frame }: Layout,
  signs: readonly Sign[],
  octagons: readonly Octagon[],
  lang: Lang,
): void {
  const drawn = layerOf(canvas, 'signs')
    .selectAll<SVGGElement, Sign>('g')
    .data(signs, ({ key }) => key)
    .join((enter) => {
      const fresh = enter.append('g').attr('role', 'button').attr('tabindex', -1);
      fresh
        .filter(({ kind }) => kind === 'bookmark')
        .append('path')
        .attr('d', FLAG);
      const question = fresh.filter(({ kind }) => kind === 'question');
      question.append('circle').attr('r', 7);
      question.append('text').attr('text-anchor', 'middle').attr('y', 4.2).text('?');
      return fresh;
    })
    .call(attrs, {
      class: ({ kind, state }) => `tl-${kind}${state === null ? '' : ` is-${state}`}`,
      'data-sign': ({ key }) => key,
      'aria-label': (sign) => nameOfSign(sign, lang),
      transform: ({ x, y }) => `translate(${round(x)} ${y}) scale(${frame.scale})`,
    });
  drawn.order();
  layerOf(canvas, 'breakpoints')
    .selectAll<SVGPathElement, Octagon>('path')
    .data(octagons, ({ key }) => key)
    .join('path')
    .call(attrs, {
      d: OCTAGON,
      'data-break': ({ key }) => key,
      transform: ({ x, y }) => `translate(${round(x)} ${y + 0.5}) scale(${frame.scale})`,
    });
}

/** A sign in one line: for its name and its card. */
export function nameOfSign({ kind, at, label, state, count }: Sign, lang: Lang): string {
  const words = texts[lang];
  const time = formatTime(at);
  if (kind === 'question') return words.question(label, words.questionStates[state ?? 'ahead']);
  const rest = count > 1 ? `, ${words.more(count - 1)}` : '';
  return `${words.bookmark(time, label)}${rest}`;
}
