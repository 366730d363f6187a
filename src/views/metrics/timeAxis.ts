/** The time range shared by the metric charts, the strip of users' requests and the scrubber. */

import { useMemo } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getQuestionHorizon } from '../../store/store';

/**
 * While a lesson waits for the student to predict what happens next, the run is hidden from that
 * time on. The visible part of the run then takes this fraction of the axis.
 */
export const REACHABLE_SHARE = 0.85;
/**
 * In a lab, the axis begins this long before the student takes over, to show how the problem began.
 */
const LAB_LEAD_MICROS = 180e6;

export interface TimeAxis {
  /** The times at the two ends, in microseconds. */
  readonly from: number;
  readonly to: number;
  /**
   * The latest time whose data may be shown: the end of the run, or the time of an open question.
   */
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
