/** Tells the runs that are played by captions from the others. */

import type { RunInput } from './types';

/** In a link, this follows the fields of an action that was made with a handle. */
export const TOUCH_MARK = 't';

/** Whether the run invites touches, or has had one. */
export function isMadeForTouch({ scenario, actions }: RunInput): boolean {
  return scenario.tries !== undefined || actions.some(({ isTouch }) => isTouch);
}
