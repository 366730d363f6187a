/**
 * Moves the scheduler's picture. An attempt takes about a millisecond, so its stages are played one
 * after another, and the cause comes before its effect.
 */

import { interpolateMarks } from '../../../viz/interpolateMarks';
import type { Mark } from '../../../viz/marks';

/** Each pair of neighboring layouts gets an equal part of `share`, which is from 0 to 1. */
export function interpolateStages(stages: readonly (readonly Mark[])[], share: number): Mark[] {
  const position = share * (stages.length - 1);
  const index = Math.max(0, Math.min(Math.floor(position), stages.length - 2));
  const [from = [], to = from] = stages.slice(index);
  return interpolatePicture(from, to, position - index);
}

/** Pods move smoothly. A verdict or an arrow cannot be stretched, so it switches at its turn. */
function interpolatePicture(from: readonly Mark[], to: readonly Mark[], share: number): Mark[] {
  const before = new Map(from.map((mark) => [mark.key, mark]));
  const after = new Map(to.map((mark) => [mark.key, mark]));
  const switchResult = (mark: Mark): Mark => {
    const [start, end] = [before.get(mark.key), after.get(mark.key)];
    if (!start || !end || !/^(verdict|line)\//.test(mark.key)) return mark;
    return share < (end.timeSpan?.[0] ?? 0) ? start : end;
  };
  return interpolateMarks(from.map(switchResult), to.map(switchResult), share).map((mark) => {
    const [start, end] = [before.get(mark.key), after.get(mark.key)];
    const isTraveling = start && end && differs(mark, start) && differs(mark, end);
    return isTraveling && mark.className.includes('kit-pod') ? keepOnlyName(mark) : mark;
  });
}

function differs(a: Mark, b: Mark): boolean {
  return Math.abs(a.x - b.x) > 0.01 && Math.abs(a.height - b.height) > 0.01;
}

/** The other texts of a moving pod may not fit while it resizes. */
function keepOnlyName(mark: Mark): Mark {
  const texts = (mark.texts ?? []).slice(0, 1).map((name) => ({ ...name, y: mark.height / 2 }));
  return texts.length > 0 ? { ...mark, parts: [], texts } : mark;
}
