/** Counts scheduling attempts for `scheduler_scheduling_attempt_duration_seconds`. */

import type { Micros } from '../../../base/kernel/types';
import type { Pod } from '../../../kube/api/types';
import { listDoublingBounds } from '../../../kube/component-base/metrics/distribution';
import { addToHistogram } from '../../../kube/component-base/metrics/series';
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
