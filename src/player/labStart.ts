/** Finds where an object's history must begin in a lab, whose setup would give its fault away. */

import { SECOND } from '../sim/kernel/time';
import type { Micros } from '../sim/kernel/types';
import type { History } from './history';

/** Time for the writes of an action to be stored. */
const WRITE_MICROS = SECOND;

/**
 * Returns the moment before which nothing may be shown at `now`, or null outside a lab. A lab that
 * acts again while the student works moves that moment past its action.
 */
export function findLabStart(history: History, now: Micros): Micros | null {
  const { lab } = history.input.scenario;
  if (lab === undefined) return null;
  history.activity.scan(history);
  const latest = history.activity.actions.findLast(
    ({ at, activity }) => activity.actor === 'scenario' && at >= lab.start && at <= now,
  );
  return latest === undefined ? lab.start : Math.min(now, latest.at + WRITE_MICROS);
}
