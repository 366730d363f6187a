/** Counts scheduling attempts for `scheduler_scheduling_attempt_duration_seconds`. */

import type { Micros } from '../../kernel/types';
import type { Pod } from '../../kube/types';
import { listDoublingBounds } from '../../metrics/distribution';
import { addToHistogram } from '../../metrics/series';
import { type SchedulerContext, updateSchedulerState } from './schedulerContext';

/**
 * The upper bounds of the histogram's buckets, in seconds (pkg/scheduler/metrics,
 * schedulingLatency).
 */
export const ATTEMPT_BOUNDS = listDoublingBounds(15);

export function countAttempt(
  ctx: SchedulerContext,
  pod: Pod,
  result: 'scheduled' | 'unschedulable' | 'error',
  startedAt: Micros = ctx.now,
): void {
  const profile = pod.spec.schedulerName ?? 'default-scheduler';
  const attemptDurations = addToHistogram(
    ctx.state.attemptDurations,
    { profile, result },
    { bounds: ATTEMPT_BOUNDS, duration: ctx.now - startedAt },
  );
  updateSchedulerState(ctx, { attemptDurations });
}
