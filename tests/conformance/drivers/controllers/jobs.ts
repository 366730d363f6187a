import * as job from '../../../../src/components/controllers/sim/job/rules';
import { tallyOf } from '../../../../src/components/controllers/sim/job/tally';
import { timeToLive } from '../../../../src/components/controllers/sim/ttlafterfinished';

type Indexed = readonly { readonly index: string; readonly phase: string }[];
const podsOf = (pods: Indexed) =>
  pods.map(({ index, phase }) => {
    const annotations = index === '-' ? {} : { [job.INDEX]: String(index) };
    return {
      metadata: { annotations, finalizers: [job.TRACKING] },
      spec: {},
      status: { phase },
    } as never;
  });
const instants = (times: readonly string[]) => times.map((time) => Date.parse(time) * 1_000);

export const JOB_FUNCTIONS = {
  remainingBackoffSeconds: (
    given: Record<'base' | 'max' | 'failuresSinceSuccess' | 'secondsSinceLastFailure', number>,
  ) =>
    job.backOffLeft(
      { failures: given.failuresSinceSuccess, last: 0 },
      given.secondsSinceLastFailure,
      given.base,
      given.max,
    ),
  newBackoffRecord: (given: {
    previousFailures: number;
    succeededAt: string[];
    failedAt: string[];
  }) => {
    const before = { failures: given.previousFailures, last: 0 };
    const { failures, last } = job.streakAfter(
      before,
      instants(given.succeededAt),
      instants(given.failedAt),
    );
    return {
      failuresAfterLastSuccess: failures,
      lastFailureTime: last === 0 ? null : new Date(last / 1_000).toISOString(),
    };
  },
  completedIndexes: (given: { previous: string; pods: Indexed; completions: number }) => {
    const spec = { completionMode: 'Indexed', completions: given.completions };
    const owner = { spec, status: { completedIndexes: given.previous } } as never;
    return job.textOf(
      tallyOf(owner, podsOf(given.pods), { streak: job.NO_STREAK, released: [] }).done,
    );
  },
  firstPendingIndexes: (given: {
    count: number;
    completions: number;
    active: Indexed;
    succeeded: string;
    failed?: string;
  }) => {
    const { count, completions, active, succeeded, failed = '' } = given;
    return job.lowestFree(
      count,
      completions,
      job.indexesOf(`${succeeded},${failed}`, podsOf(active), completions),
    );
  },
  podGenerateName: (given: { job: string; index: number }) =>
    job.namePrefix(given.job, given.index),
  ttlSecondsLeft: (given: {
    finished: string | null;
    ttlSecondsAfterFinished: number | null;
    finishedSecondsAgo: number;
  }) => {
    const conditions = [
      { type: given.finished, status: 'True', lastTransitionTime: '1970-01-01T00:00:00Z' },
    ];
    const spec = { ttlSecondsAfterFinished: given.ttlSecondsAfterFinished ?? undefined };
    const left = timeToLive({ metadata: {}, spec, status: { conditions } } as never, {
      epoch: 0,
      now: given.finishedSecondsAgo * job.SECOND,
    });
    return left === null ? 'error' : left / job.SECOND;
  },
};
