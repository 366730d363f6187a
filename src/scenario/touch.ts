/** How a link marks a touch, and which runs are played by captions. */

import type { RunInput } from './types';

/** In a link, this follows the fields of an action that was made with a handle. */
export const TOUCH_MARK = 't';

/** A packed action has its time, name and fields, and perhaps the mark. */
export function hasPackedLength(packed: readonly unknown[]): boolean {
  return packed.length === (packed[3] === TOUCH_MARK ? 4 : 3);
}

/** Whether the run invites touches, or has had one. */
export function isMadeForTouch({ scenario, actions }: RunInput): boolean {
  return scenario.tries !== undefined || actions.some(({ isTouch }) => isTouch);
}
