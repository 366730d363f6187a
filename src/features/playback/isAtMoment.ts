import type { SeekTarget } from '../../player/types';
import type { State } from '../../store/store';

/** A run that has become shorter stops at its end. */
export function isAtMoment(
  { instant, run }: Pick<State, 'instant' | 'run'>,
  moment: SeekTarget,
): boolean {
  if (typeof moment !== 'object') return false;
  const lastStep = run?.isComplete ? instant.end.step : Number.POSITIVE_INFINITY;
  return (
    ('at' in moment && moment.at === instant.at) ||
    ('step' in moment && Math.min(moment.step ?? -1, lastStep) === instant.step)
  );
}
