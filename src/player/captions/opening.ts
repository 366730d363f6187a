/** When a Kubernetes run gets the sentence that is on screen before its first touch. */

import type { Scenario } from '../../scenario/types';
import { SECOND } from '../../sim/kernel/time';
import type { Micros } from '../../sim/kernel/types';

/** Narrators speak only at events, so the opening is due a little before the poster. */
const OPENING_LEAD_MICROS = SECOND / 4;

/** Returns null if the run opens at its start, or at a time that is not known in advance. */
export function getOpeningTime({ poster }: Scenario): Micros | null {
  return 'at' in poster && poster.at > 0 ? poster.at - OPENING_LEAD_MICROS : null;
}
