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
import type { KubeEvent, Pod } from '../../../../src/kube/types';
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
  // Upstream takes a pod without a time of creation for the newest.
  sortActivePods: ({ pods }: { pods: Pod[] }) =>
    pods
      .map((pod) => {
        const creationTimestamp = pod.metadata.creationTimestamp || '2200-01-01T00:00:00Z';
        return {
          ...pod,
          metadata: { ...pod.metadata, creationTimestamp },
          status: { ...pod.status },
        };
      })
      .sort(job.byProgress)
      .map(({ metadata }) => metadata.name),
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

/** As in the recording of 1.34: it begins 0.6 s into a second of the clock, and a script ends each pod after 0.4 s. */
function replay(name: string, phase: string, spec: object, kubeVersion = '1.34.9', begins = 0.9) {
  const start = '2026-12-17T18:07:33Z';
  const cluster = new KubeCluster({
    cluster: { etcd: { members: 1 }, nodes: 0, clients: [{ name: 'c1' }] },
    kubeVersion,
    start,
    ready: 4.6,
  });
  cluster.create('/apis/batch/v1/namespaces/default/jobs', batchJob(name, '', spec));
  const times: number[] = [];
  const heard = () =>
    cluster.events.at(-1)?.notes.find(({ reason }) => /^job(PodsMissing|Ended)$/.test(reason));
  for (;;) {
    cluster.untilTrue(() => heard() !== undefined);
    times.push(cluster.now - 4.6 + begins);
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
  return { times, status: cluster.stored<BatchJob>('/registry/jobs/')[0]?.status };
}

function unlikeStatus(name: string, status: unknown) {
  const real = recording.runs[0]?.jobs?.find((one) => one.name === name)?.status;
  return differ('its status, to the second', real, status);
}

function unlikeTimes(invariant: object, times: readonly number[], within: number) {
  const { at, failedAt } = invariant as Record<'at' | 'failedAt', number[]>;
  const real = [...at, ...failedAt];
  const near = times.map((time, i) => (Math.abs(time - Number(real[i])) < within ? real[i] : time));
  return differ(`creations and end, within ${within} s`, real, near);
}

/** Events of the recorded CronJob in a run that begins 8 s before `due`, and the seconds after it at which they came. */
function tick(kubeVersion: string, due: number, ready: number) {
  const pod = { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox' }] };
  const spec = { schedule: '* * * * *', jobTemplate: { spec: { template: { spec: pod } } } };
  const cluster = new KubeCluster({
    cluster: { nodes: 1, etcd: { members: 1 } },
    kubeVersion,
    objects: [{ apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'tick' }, spec }],
    start: timestamp(0, (due - 8) * 1e6),
    ready,
  });
  const events = cluster.stored<KubeEvent>('/registry/events/default/tick.');
  return {
    said: events.map(({ reason, message }) => `${reason}: ${message}`),
    after: events.map(({ metadata }) => secondsOf(metadata.creationTimestamp) - due),
  };
}

export const JOB_INVARIANTS = {
  'job-backoff': (invariant: object) => {
    const { times, status } = replay('flaky', 'Failed', { backoffLimit: 3 });
    return unlikeTimes(invariant, times, 0.2) ?? unlikeStatus('flaky', status);
  },
  'job-complete': () =>
    unlikeStatus('ok', replay('ok', 'Succeeded', { completions: 3, parallelism: 2 }).status),
  cronjob: () => {
    const { said, after } = tick('1.34.9', 29_958_848 * 60, 18);
    const real = [
      'SuccessfulCreate: Created job tick-29958848',
      'SawCompletedJob: Saw completed job: tick-29958848, condition: Complete',
    ];
    return differ('all events, and the second of the first', [real, 0], [said, after[0]]);
  },
};

export const EARLIER_JOB_INVARIANTS = {
  'job-backoff-1.20': (invariant: object) => {
    const { failedPods } = invariant as { failedPods: number };
    const { times, status } = replay('flaky', 'Failed', { backoffLimit: 3 }, '1.20.2', 1.1);
    const end = [status?.failed, status?.conditions?.map(({ type }) => type)];
    // The recording says of itself that less than a second means nothing.
    return unlikeTimes(invariant, times, 1) ?? differ('its end', [failedPods, ['Failed']], end);
  },
  cronjob: () => {
    const { said, after } = tick('1.20.2', 1_795_336_140, 22);
    const [first = Number.NaN, second = Number.NaN] = after;
    const real = [
      'SuccessfulCreate: Created job tick-1795336140',
      'SawCompletedJob: Saw completed job: tick-1795336140, status: Complete',
    ];
    return differ(
      'all events, the first within a round, and the seconds between them',
      [real, true, 10],
      [said, first >= 0 && first <= 10, second - first],
    );
  },
};
