import type { SeekTarget } from '../../player/types';
import type { State } from '../../store/store';

/** Whether the cursor is at a seek's target. An event count beyond the run's end means that end. */
export function isAtMoment(
  { instant, run }: Pick<State, 'instant' | 'run'>,
  moment: SeekTarget,
): boolean {
  // A named moment, such as the poster's, is known only to the player.
  if (typeof moment !== 'object') return false;
  if ('at' in moment && moment.at === instant.at) return true;
  if (!('eventCount' in moment) || moment.eventCount === undefined) return false;
  const lastEventCount = run?.isComplete ? instant.end.eventCount : Number.POSITIVE_INFINITY;
  return Math.min(moment.eventCount, lastEventCount) === instant.eventCount;
}
