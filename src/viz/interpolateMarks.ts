/** Motion: blends two layouts by the keys of their marks. */

import { interpolateNumber } from 'd3-interpolate';
import type { Area } from './geometry';
import type { Mark, MarkText } from './marks';

/**
 * Exiting marks fade out before this point of a transition and entering marks fade in after it, so
 * that their texts never overlap.
 */
export const FADE_SPLIT_FRACTION = 0.3;

/** Returns the marks at `progress` (0 to 1) of the transition between two layouts. */
export function interpolateMarks(
  from: readonly Mark[],
  to: readonly Mark[],
  progress: number,
): Mark[] {
  if (progress <= 0) return from.filter(({ waypoints }) => waypoints === undefined);
  const previousByKey = new Map(from.map((mark) => [mark.key, mark]));
  const getSpanProgress = ([start, end]: readonly [number, number]) =>
    Math.min(1, Math.max(0, (progress - start) / (end - start)));
  const marks = to.flatMap((mark): Mark | [] => {
    const previous = previousByKey.get(mark.key) ?? placeAtOrigin(mark);
    if (mark.waypoints !== undefined)
      return previous === undefined && progress < 1
        ? { ...mark, ...interpolateAreas([mark, ...mark.waypoints], progress) }
        : [];
    if (previous === undefined)
      return { ...mark, opacity: getSpanProgress(mark.timeSpan ?? [FADE_SPLIT_FRACTION, 1]) };
    const hasSwitched = progress >= (mark.timeSpan?.[0] ?? 1);
    const current = hasSwitched ? mark : previous;
    const isResizing = progress < 1 && previous.width !== mark.width;
    const texts = (current.texts ?? []).flatMap((textMark, i) => {
      const [a = textMark, b = textMark] = [previous.texts?.[i], mark.texts?.[i]];
      // A text that moves to or from the right edge would cross the others, or stick out.
      if (isResizing && isAtRight(previous.texts?.[i]) !== isAtRight(mark.texts?.[i])) return [];
      // A centered text and a left-aligned one have no position in common.
      if (!isResizing && isCentered(a) !== isCentered(b)) return textMark;
      return { ...textMark, x: smoothstep(a.x, b.x, progress), y: smoothstep(a.y, b.y, progress) };
    });
    return { ...current, ...interpolateAreas([previous, mark], progress), texts };
  });
  const remainingKeys = new Set(to.map(({ key }) => key));
  const exiting = from.filter(
    ({ key, waypoints }) => !remainingKeys.has(key) && waypoints === undefined,
  );
  const fading = exiting.map((mark) => ({
    ...mark,
    opacity: 1 - getSpanProgress([0, FADE_SPLIT_FRACTION]),
  }));
  return [...marks, ...fading].filter(({ opacity }) => opacity !== 0);
}

function isAtRight(text: MarkText | undefined): boolean {
  return /\bright\b/.test(text?.className ?? '');
}

function isCentered({ className }: MarkText): boolean {
  return /\bmiddle\b/.test(className);
}

function placeAtOrigin(mark: Mark): Mark | undefined {
  const { origin, width, height } = mark;
  return origin && { ...mark, x: origin.x - width / 2, y: origin.y - height / 2 };
}

function smoothstep(from: number, to: number, progress: number): number {
  return interpolateNumber(from, to)(progress * progress * (3 - 2 * progress));
}

/** Eases in and out at each area along the path. */
function interpolateAreas(areas: readonly [Area, ...Area[]], progress: number): Area {
  const position = progress * (areas.length - 1);
  const [from = areas[0], to = from] = areas.slice(Math.floor(position));
  const interpolateSide = (side: keyof Area) => smoothstep(from[side], to[side], position % 1);
  return {
    x: interpolateSide('x'),
    y: interpolateSide('y'),
    width: interpolateSide('width'),
    height: interpolateSide('height'),
  };
}
