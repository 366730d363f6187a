/** A step of a command: a numbered disc in the color of the component that does it. */

import { area, type Point } from '../geometry';
import { type Mark, markText, type Tone } from '../marks';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { buildCircle } from './paths';

export interface StepItem extends KitItem {
  /** Counts from 1. */
  readonly number: number;
  readonly tone: Tone;
  /** A step that is done is solid, the current one has a ring, and one that is ahead is dashed. */
  readonly state: 'done' | 'current' | 'ahead';
}

export const STEP_RADIUS = 11;
export const STEP_RING_RADIUS = 14.5;

/** The mark's bounds are those of the disc in every state. The ring lies outside them. */
export function createStepMark(step: StepItem, center: Point, fontSize = BASE_FONT_SIZE): Mark {
  const { state } = step;
  const unit = fontSize / BASE_FONT_SIZE;
  const radius = STEP_RADIUS * unit;
  const bounds = area(center.x - radius, center.y - radius, 2 * radius, 2 * radius);
  const circle = (r: number) => buildCircle({ x: radius, y: radius }, r * unit);
  const outline = { fill: 'card', stroke: 'tone', strokeWidth: 1.3 * unit } as const;
  const style = `strong middle ${state === 'ahead' ? 'quiet' : 'inverse'}`;
  const mark = createKitMark('step', step, state === 'ahead' ? 'muted' : step.tone, bounds, {
    body: { radius },
    parts: [
      ...(state === 'current' ? [{ ...outline, path: circle(STEP_RING_RADIUS) }] : []),
      state === 'ahead'
        ? { ...outline, path: circle(STEP_RADIUS - 0.6), dash: '3 2.4' }
        : { path: circle(STEP_RADIUS), fill: 'tone' },
    ],
    texts: [markText(String(step.number), radius, radius, 13 * unit, style)],
  });
  return { ...mark, state };
}
