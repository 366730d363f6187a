import { beyondHistory, jobNameOf } from '../../../../src/components/controllers/sim/cronjob';
import {
  calendarOf,
  secondsOf,
  unmet,
  zoned,
} from '../../../../src/components/controllers/sim/cronjob/calendar';
import * as job from '../../../../src/components/controllers/sim/job/rules';
import { tallyOf } from '../../../../src/components/controllers/sim/job/tally';
import { timeToLive } from '../../../../src/components/controllers/sim/ttlafterfinished';
import type { BatchJob, CronJob } from '../../../../src/kube/jobs';
import { parseTime, timestamp } from '../../../../src/kube/time';
import type { Pod } from '../../../../src/kube/types';
import { batchJob, KubeCluster } from '../../../support/kubeCluster';
import { writeStored } from '../../../support/playPods';
import recording from '../../vectors/controllers/recorded-traces-134.json';
import { differ } from '../differ';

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
  unmetScheduleTimes: (
    given: CronJob['spec'] & CronJob['status'] & { created: string; now: string },
  ) => {
    const cron = { metadata: { creationTimestamp: given.created }, status: given } as never;
    const next = calendarOf(given);
    if (typeof next === 'string') return next;
    const { latest, missed } = unmet(
      cron,
      next,
      secondsOf(given.now),
      given.startingDeadlineSeconds ?? undefined,
    );
    return { mostRecent: latest === null ? null : zoned(latest), missed };
  },
  jobName: (given: { name: string; scheduledTime: string }) =>
    jobNameOf(given.name, secondsOf(given.scheduledTime)),
  historyDeletions: (
    given: CronJob['spec'] & { finishedSucceeded: number; finishedFailed: number },
  ) => {
    const ended = (count: number, type: string) =>
      Array(count).fill({ status: { conditions: [{ type, status: 'True' }] } });
    return beyondHistory(given, [
      ...ended(given.finishedSucceeded, 'Complete'),
      ...ended(given.finishedFailed, 'Failed'),
    ]).length;
  },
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

/** As in the recording: it begins at 0.9 s, 0.6 s into a second of the clock, and a script ends each pod after 0.4 s. */
function replay(name: string, phase: string, spec: object) {
  const start = '2026-12-17T18:07:33Z';
  const cluster = new KubeCluster({
    cluster: { etcd: { members: 1 }, nodes: 0, clients: [{ name: 'c1' }] },
    start,
    ready: 4.6,
  });
  cluster.create('/apis/batch/v1/namespaces/default/jobs', batchJob(name, '', spec));
  const times: number[] = [];
  const heard = () =>
    cluster.events.at(-1)?.notes.find(({ reason }) => /^job(PodsMissing|Ended)$/.test(reason));
  for (;;) {
    cluster.untilTrue(() => heard() !== undefined);
    times.push(cluster.now - 4.6 + 0.9);
    if (heard()?.reason === 'jobEnded') break;
    cluster.for(0.4);
    const terminated = {
      exitCode: Number(phase === 'Failed'),
      finishedAt: timestamp(parseTime(start), cluster.world.at),
    };
    const status = { phase, containerStatuses: [{ name, state: { terminated } }] };
    for (const pod of cluster.stored<Pod>('/registry/pods/'))
      if (pod.status.phase === 'Pending') writeStored(cluster, [{ ...pod, status } as never]);
  }
  const real = recording.runs[0]?.jobs?.find((one) => one.name === name)?.status;
  return {
    times,
    failure: differ(
      'its status, to the second',
      real,
      cluster.stored<BatchJob>('/registry/jobs/')[0]?.status,
    ),
  };
}

export const JOB_INVARIANTS = {
  'job-backoff': (invariant: object) => {
    const { at, failedAt } = invariant as Record<'at' | 'failedAt', number[]>;
    const real = [...at, ...failedAt];
    const { times, failure } = replay('flaky', 'Failed', { backoffLimit: 3 });
    const near = times.map((time, i) => (Math.abs(time - Number(real[i])) < 0.2 ? real[i] : time));
    return differ('creations and end, within 0.2 s', real, near) ?? failure;
  },
  'job-complete': () => replay('ok', 'Succeeded', { completions: 3, parallelism: 2 }).failure,
};
