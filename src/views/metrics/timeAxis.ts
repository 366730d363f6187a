/** The one time axis of the charts, the Users band and the scrubber. */

import { useMemo } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getQuestionHorizon } from '../../store/store';

/**
 * While a lesson waits for a prediction, the rest of the run is hidden. The visible part then takes
 * this share of the axis.
 */
export const REACHABLE_SHARE = 0.85;
/** A lab's axis begins this long before the student's work, to show how the trouble began. */
const LAB_LEAD_MICROS = 180e6;

export interface TimeAxis {
  /** The times at the two ends, in microseconds. */
  readonly from: number;
  readonly to: number;
  /** Nothing later may be shown. */
  readonly stop: number;
}

export function useTimeAxis(): TimeAxis {
  const workStart = useOrrery().labRules?.start ?? 0;
  const from = Math.max(0, workStart - LAB_LEAD_MICROS);
  const end = useOrreryState(({ instant }) => instant.end.at);
  const horizon = useOrreryState(getQuestionHorizon);
  const stop = Math.min(end, horizon ?? end);
  return useMemo(() => {
    const length = Math.max(1, stop - from) / (stop < end ? REACHABLE_SHARE : 1);
    return { from, to: from + length, stop };
  }, [from, stop, end]);
}
