/** What the pointer or the focus can be on: the mark of an event, a sign, another branch. */
import { least } from 'd3-array';
import type { Layout } from './layout';
import type { Mark } from './marks';
import type { Sign } from './signs';

/** `event/118`, `sign/bookmark/2480000`, `branch/B`: one word, so that equal targets are equal. */
export type Target = string;

export function eventOf(target: Target | null): number | null {
  return target?.startsWith('event/') === true ? Number(target.slice(6)) : null;
}

export function signOf(target: Target | null, signs: readonly Sign[]): Sign | null {
  if (target?.startsWith('sign/') !== true) return null;
  return signs.find(({ key }) => key === target.slice(5)) ?? null;
}

export function branchOf(target: Target | null): string | null {
  return target?.startsWith('branch/') === true ? target.slice(7) : null;
}

/** So near its middle a flag or a question mark goes before any mark. */
const SIGN_REACH = 11;

/** Marks are small, so the nearest one is taken within half a target: `reach` pixels, 22 for a finger. */
export function targetAt(
  drawn: Layout,
  signs: readonly Sign[],
  x: number,
  y: number,
  reach = 16,
): Target | null {
  const { frame, ghosts, plotWidth } = drawn;
  // A flag flies to the right of its pole.
  const asideOf = (sign: Sign) => Math.abs(x - sign.x - (sign.kind === 'bookmark' ? 3 : 0));
  const signWithin = (aside: number, above: number) => {
    const near = signs.filter((sign) => asideOf(sign) <= aside && Math.abs(y - sign.y) <= above);
    const sign = least(near, asideOf);
    return sign === undefined ? null : `sign/${sign.key}`;
  };
  const sign = signWithin(SIGN_REACH * frame.scale, 9);
  if (sign !== null) return sign;
  const ghost = ghosts.find((row) => Math.abs(y - row.y) <= 6 && x >= 0 && x <= plotWidth);
  if (ghost !== undefined) return `branch/${ghost.name}`;
  const mark = markAt(drawn, x, y, reach);
  return mark === null ? signWithin(reach, reach) : `event/${mark.event.id}`;
}

/** The target to which an arrow key moves the focus. */
export function neighbour(
  drawn: Layout,
  signs: readonly Sign[],
  from: Target,
  key: Arrow,
): Target | null {
  const stops: Stop[] = [
    ...drawn.marks
      .filter((mark) => mark.event.visible)
      .map((mark) => ({
        target: `event/${mark.event.id}`,
        kind: 'event' as const,
        order: mark.event.id,
        x: mark.x,
        y: mark.y,
      })),
    ...signs.map(({ key: name, at, x, y }) => {
      // On a merged lane signs and marks are as high as each other; signs count as above.
      return { target: `sign/${name}`, kind: 'sign' as const, order: at, x, y: y - 1 };
    }),
    ...drawn.ghosts.map(({ name, left, y }) => {
      return { target: `branch/${name}`, kind: 'branch' as const, order: 0, x: left, y };
    }),
  ];
  const holder = drawn.marks[drawn.holders.get(eventOf(from) ?? -1) ?? -1];
  const name = holder === undefined ? from : `event/${holder.event.id}`;
  return nearestStop(stops, name, key)?.target ?? null;
}

export function markAt({ marks }: Layout, x: number, y: number, reach = 16): Mark | null {
  const asideOf = (mark: Mark) => Math.max(0, mark.x - x, x - mark.x - mark.width);
  const near = marks.filter((mark) => Math.max(asideOf(mark), Math.abs(mark.y - y)) <= reach);
  // Rows lie closer than columns: a wrong row is worse than a few pixels aside.
  const distance = (mark: Mark) =>
    Math.hypot(asideOf(mark), 1.6 * (mark.y - y)) + (mark.event.visible ? 0 : 4);
  return least(near, distance) ?? null;
}

export type Arrow = 'ArrowLeft' | 'ArrowRight' | 'ArrowUp' | 'ArrowDown';

/** A place where the focus can be. */
interface Stop {
  readonly target: string;
  readonly kind: 'event' | 'sign' | 'branch';
  /** Left and right walk along this, among stops of one kind. */
  readonly order: number;
  readonly x: number;
  readonly y: number;
}

/** Left and right go through time, up and down to the nearest stop of the rows there. */
function nearestStop(stops: readonly Stop[], from: string, key: Arrow): Stop | null {
  const here = stops.find(({ target }) => target === from);
  if (here === undefined) return stops[0] ?? null;
  if (key === 'ArrowLeft' || key === 'ArrowRight') {
    const row = stops.filter(({ kind }) => kind === here.kind);
    row.sort((one, other) => one.order - other.order);
    return row[row.indexOf(here) + (key === 'ArrowLeft' ? -1 : 1)] ?? null;
  }
  const beyond = stops.filter(({ y }) => (key === 'ArrowUp' ? y < here.y : y > here.y));
  const distance = (stop: Stop) => Math.abs(stop.y - here.y) * 1000 + Math.abs(stop.x - here.x);
  return least(beyond, distance) ?? null;
}

// Focus inside the drawing: one Tab stop, arrows move from mark to mark, sign to sign, branch to branch.

/** What an element of the drawing stands for. */
export function targetOf(element: EventTarget): Target | null {
  if (!(element instanceof Element)) return null;
  const [event, sign, branch] = ['data-event', 'data-sign', 'data-branch'].map((name) =>
    element.getAttribute(name),
  );
  if (event != null) return `event/${event}`;
  if (sign != null) return `sign/${sign}`;
  return branch == null ? null : `branch/${branch}`;
}

/** Tab enters at the selected mark, else where the focus was last, else at the first. */
export function setTabStop(canvas: HTMLElement, drawn: Layout, chosen: number | null): void {
  const selected = drawn.marks[drawn.holders.get(chosen ?? -1) ?? -1];
  const before = canvas.querySelector('[role="button"][tabindex="0"]');
  const first = drawn.marks.find((mark) => mark.event.visible);
  const next =
    elementOf(canvas, selected?.event.visible ? `event/${selected.event.id}` : null) ??
    before ??
    elementOf(canvas, first === undefined ? null : `event/${first.event.id}`);
  moveTabStop(canvas, next);
}

export function focusOn(canvas: HTMLElement, target: Target | null): void {
  const element = elementOf(canvas, target);
  if (element === null) return;
  moveTabStop(canvas, element);
  element.focus({ preventScroll: true });
}

function moveTabStop(canvas: HTMLElement, next: Element | null): void {
  for (const stop of canvas.querySelectorAll('[tabindex="0"]')) stop.setAttribute('tabindex', '-1');
  next?.setAttribute('tabindex', '0');
}

function elementOf(canvas: HTMLElement, target: Target | null): SVGElement | null {
  if (target === null) return null;
  const cut = target.indexOf('/');
  const attribute = { event: 'data-event', sign: 'data-sign', branch: 'data-branch' }[
    target.slice(0, cut)
  ];
  return canvas.querySelector<SVGElement>(`[${attribute}="${target.slice(cut + 1)}"]`);
}
