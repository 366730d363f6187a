/** Checks the Job and CronJob controllers against the recorded runs. */

import { parseUnixSeconds } from '../../../../src/sim/control-plane/controller-manager/controllers/cronjob/schedule';
import type { BatchJob } from '../../../../src/sim/kube/api/jobs';
import { formatTimestamp, parseTime } from '../../../../src/sim/kube/api/time';
import type { KubeEvent, Pod } from '../../../../src/sim/kube/api/types';
import { writeStored } from '../../../support/fakePods';
import { batchJob, KubeCluster } from '../../../support/kubeCluster';
import recording from '../../vectors/controllers/recorded-traces-134.json';
import { compareLoosely } from '../compare';

/**
 * Replays a Job as in the 1.34 recording: it starts 0.6 s into a wall-clock second, and a script
 * ends each pod after 0.4 s.
 */
function replayJob(
  name: string,
  phase: string,
  spec: object,
  kubeVersion = '1.34.9',
  begins = 0.9,
) {
  const start = '2026-12-17T18:07:33Z';
  const cluster = new KubeCluster({
    cluster: { etcd: { members: 1 }, nodes: 0, clients: [{ name: 'c1' }] },
    kubeVersion,
    start,
    ready: 4.6,
  });
  cluster.create('/apis/batch/v1/namespaces/default/jobs', batchJob(name, '', spec));
  const times: number[] = [];
  const findJobNote = () =>
    cluster.events.at(-1)?.notes.find(({ reason }) => /^job(PodsMissing|Ended)$/.test(reason));
  for (;;) {
    cluster.runUntilTrue(() => findJobNote() !== undefined);
    times.push(cluster.now - 4.6 + begins);
    if (findJobNote()?.reason === 'jobEnded') break;
    cluster.runFor(0.4);
    const terminated = {
      exitCode: Number(phase === 'Failed'),
      finishedAt: formatTimestamp(parseTime(start), cluster.world.at),
    };
    const status = { phase, containerStatuses: [{ name, state: { terminated } }] };
    for (const pod of cluster.listStored<Pod>('/registry/pods/'))
      if (pod.status.phase === 'Pending') writeStored(cluster, [{ ...pod, status } as never]);
  }
  return { times, status: cluster.listStored<BatchJob>('/registry/jobs/')[0]?.status };
}

function compareStatus(name: string, status: unknown) {
  const real = recording.runs[0]?.jobs?.find((run) => run.name === name)?.status;
  return compareLoosely('its status, to the second', real, status);
}

function compareTimes(invariant: object, times: readonly number[], within: number) {
  const { at, failedAt } = invariant as Record<'at' | 'failedAt', number[]>;
  const real = [...at, ...failedAt];
  const near = times.map((time, i) => (Math.abs(time - Number(real[i])) < within ? real[i] : time));
  return compareLoosely(`creations and end, within ${within} s`, real, near);
}

/**
 * Runs the recorded CronJob from 8 s before `due`. Returns its events and the seconds after `due`
 * at which each was created.
 */
function runCronJob(kubeVersion: string, due: number, ready: number) {
  const pod = { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox' }] };
  const spec = { schedule: '* * * * *', jobTemplate: { spec: { template: { spec: pod } } } };
  const cluster = new KubeCluster({
    cluster: { nodes: 1, etcd: { members: 1 } },
    kubeVersion,
    objects: [{ apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'tick' }, spec }],
    start: formatTimestamp(0, (due - 8) * 1e6),
    ready,
  });
  const events = cluster.listStored<KubeEvent>('/registry/events/default/tick.');
  return {
    said: events.map(({ reason, message }) => `${reason}: ${message}`),
    after: events.map(({ metadata }) => parseUnixSeconds(metadata.creationTimestamp) - due),
  };
}

export const JOB_INVARIANTS = {
  'job-backoff': (invariant: object) => {
    const { times, status } = replayJob('flaky', 'Failed', { backoffLimit: 3 });
    return compareTimes(invariant, times, 0.2) ?? compareStatus('flaky', status);
  },
  'job-complete': () =>
    compareStatus('ok', replayJob('ok', 'Succeeded', { completions: 3, parallelism: 2 }).status),
  cronjob: () => {
    const { said, after } = runCronJob('1.34.9', 29_958_848 * 60, 18);
    const real = [
      'SuccessfulCreate: Created job tick-29958848',
      'SawCompletedJob: Saw completed job: tick-29958848, condition: Complete',
    ];
    return compareLoosely('all events, and the second of the first', [real, 0], [said, after[0]]);
  },
};

export const JOB_INVARIANTS_1_20 = {
  'job-backoff-1.20': (invariant: object) => {
    const { failedPods } = invariant as { failedPods: number };
    const { times, status } = replayJob('flaky', 'Failed', { backoffLimit: 3 }, '1.20.2', 1.1);
    const end = [status?.failed, status?.conditions?.map(({ type }) => type)];
    // The recording states that it is accurate only to one second.
    return (
      compareTimes(invariant, times, 1) ?? compareLoosely('its end', [failedPods, ['Failed']], end)
    );
  },
  cronjob: () => {
    const { said, after } = runCronJob('1.20.2', 1_795_336_140, 22);
    const [first = Number.NaN, second = Number.NaN] = after;
    const real = [
      'SuccessfulCreate: Created job tick-1795336140',
      'SawCompletedJob: Saw completed job: tick-1795336140, status: Complete',
    ];
    return compareLoosely(
      'all events, the first within a round, and the seconds between them',
      [real, true, 10],
      [said, first >= 0 && first <= 10, second - first],
    );
  },
};
