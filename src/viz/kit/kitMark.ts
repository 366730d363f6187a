/** What all marks of the kit have in common. */

import type { Area } from '../geometry';
import type { Mark, MarkPart, Tone } from '../marks';
import { buildOutline } from './paths';

/** The map's font size. Every length in the kit is given for it and scales with `fontSize`. */
export const BASE_FONT_SIZE = 12;

export interface KitItem {
  /** The mark's identity between two layouts, and by default the entity that a click selects. */
  readonly id: string;
  /** The accessible name, which also says why the mark is there. Without it, clicks pass through. */
  readonly label?: string;
  /** The entity that a click selects, if it is not `id`. */
  readonly entity?: string;
  readonly layer?: string;
}

export function createKitMark(
  kind: string,
  { id, label, entity = id, layer = '' }: KitItem,
  tone: Tone,
  { x, y, width, height }: Area,
  content: Pick<Mark, 'body' | 'parts' | 'texts'>,
): Mark {
  const className = `kit kit-${kind} tone-${tone}`;
  const mark = { key: id, className, layer, x, y, width, height, ...content };
  return label === undefined ? mark : { ...mark, target: { entity, label } };
}

/** Surrounds the mark at which the current step takes place. */
export function createHalo({ width, height }: Area, radius: number): MarkPart[] {
  return [
    { path: buildOutline(width, height, radius, 2.5), stroke: 'tint', strokeWidth: 3 },
    { path: buildOutline(width, height, radius, 0), stroke: 'tone', strokeWidth: 2.2 },
  ];
}
