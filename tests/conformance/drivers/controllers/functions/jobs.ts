/** The function cases of the Job, CronJob and TTL controllers. */

import {
  getJobsBeyondHistoryLimit,
  getScheduledJobName,
  MAX_MISSED_SCHEDULES,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/cronjob';
import {
  formatZonedTime,
  getMostRecentScheduleTime,
  parseCronJobSchedule,
  parseUnixSeconds,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/cronjob/schedule';
import { summarizeJobPods } from '../../../../../src/sim/control-plane/controller-manager/controllers/job/podSummary';
import * as job from '../../../../../src/sim/control-plane/controller-manager/controllers/job/rules';
import { getRemainingTtl } from '../../../../../src/sim/control-plane/controller-manager/controllers/ttlAfterFinished';
import type { CronJob } from '../../../../../src/sim/kube/api/jobs';
import { SECOND } from '../durations';

/** An `index` of "-" means that the pod lacks the annotation. */
type IndexedPods = readonly { readonly index?: string | number; readonly phase?: string }[];

function buildIndexedPods(pods: IndexedPods = []) {
  return pods.map(({ index = '-', phase }) => {
    const annotations = index === '-' ? {} : { [job.COMPLETION_INDEX_KEY]: String(index) };
    return {
      metadata: { annotations, finalizers: [job.JOB_TRACKING_FINALIZER] },
      spec: {},
      status: { phase },
    } as never;
  });
}

const toMicros = (time: string) => Date.parse(time) * 1_000;

export const JOB_FUNCTIONS = {
  unmetScheduleTimes(
    input: CronJob['spec'] & CronJob['status'] & { created: string; now: string },
  ) {
    const cronJob = { metadata: { creationTimestamp: input.created }, status: input } as never;
    const next = parseCronJobSchedule(input);
    if (typeof next === 'string') return { error: true };
    const now = parseUnixSeconds(input.now);
    const { latest, missed } = getMostRecentScheduleTime(
      cronJob,
      next,
      now,
      input.startingDeadlineSeconds,
    );
    const mostRecent = latest === null ? null : formatZonedTime(latest);
    return { error: false, mostRecent, missed, tooManyMissed: missed > MAX_MISSED_SCHEDULES };
  },
  jobName: (input: { name: string; scheduledTime: string }) =>
    getScheduledJobName(input.name, parseUnixSeconds(input.scheduledTime)),
  historyDeletions(
    input: CronJob['spec'] & { finishedSucceeded?: number; finishedFailed?: number },
  ) {
    const buildJobs = (type: string, count = 0) =>
      Array(count).fill({ status: { conditions: [{ type, status: 'True' }] } });
    return getJobsBeyondHistoryLimit(input, [
      ...buildJobs('Complete', input.finishedSucceeded),
      ...buildJobs('Failed', input.finishedFailed),
    ]).length;
  },
  remainingBackoffSeconds(
    input: Partial<
      Record<'base' | 'max' | 'failuresSinceSuccess' | 'secondsSinceLastFailure', number>
    >,
  ) {
    const { base, max, failuresSinceSuccess: failures = 0, secondsSinceLastFailure = 0 } = input;
    const now = secondsSinceLastFailure * SECOND;
    return (
      job.getRemainingBackoff(
        { failures, last: 0 },
        now,
        base && base * SECOND,
        max && max * SECOND,
      ) / SECOND
    );
  },
  newBackoffRecord(input: {
    previousFailures?: number;
    succeededAt?: string[];
    failedAt?: string[];
  }) {
    const { previousFailures = 0, succeededAt = [], failedAt = [] } = input;
    const { failures, last } = job.updateFailureStreak(
      { failures: previousFailures, last: 0 },
      succeededAt.map(toMicros),
      failedAt.map(toMicros),
    );
    return {
      failuresAfterLastSuccess: failures,
      lastFailureTime: last === 0 ? null : new Date(last / 1_000).toISOString(),
    };
  },
  completedIndexes(input: { previous?: string; pods?: IndexedPods; completions: number }) {
    const spec = { completionMode: 'Indexed', completions: input.completions };
    const owner = { spec, status: { completedIndexes: input.previous } } as never;
    const memory = { streak: job.EMPTY_STREAK, finalizerRemovedUids: [] };
    return job.formatIndexes(
      summarizeJobPods(owner, buildIndexedPods(input.pods), memory).succeededIndexes,
    );
  },
  firstPendingIndexes(input: {
    count: number;
    completions: number;
    active?: IndexedPods;
    succeeded?: string;
    failed?: string;
  }) {
    const { count, completions, active, succeeded = '', failed = '' } = input;
    const taken = job.collectIndexes(
      `${succeeded},${failed}`,
      buildIndexedPods(active),
      completions,
    );
    return job.findFirstFreeIndexes(count, completions, taken);
  },
  podGenerateName: (input: { job: string; index: number }) =>
    job.getIndexedPodNamePrefix(input.job, input.index),
  ttlSecondsLeft(input: {
    finished?: string;
    ttlSecondsAfterFinished?: number;
    finishedSecondsAgo?: number;
  }) {
    const { finished: type, finishedSecondsAgo = 0 } = input;
    const conditions = type
      ? [{ type, status: 'True', lastTransitionTime: '1970-01-01T00:00:00Z' }]
      : [];
    const owner = { metadata: {}, spec: input, status: { conditions } } as never;
    const left = getRemainingTtl(owner, { epoch: 0, now: finishedSecondsAgo * SECOND });
    return left === null ? 'error' : left / SECOND;
  },
};
