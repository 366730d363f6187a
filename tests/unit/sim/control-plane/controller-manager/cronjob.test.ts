import { expect, test } from 'vitest';
import {
  formatZonedTime,
  parseCronJobSchedule,
  parseUnixSeconds,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/cronjob/schedule';
import type { CronJob } from '../../../../../src/sim/kube/api/jobs';
import type { KubeEvent } from '../../../../../src/sim/kube/api/types';
import { KubeCluster } from '../../../../support/kubeCluster';

const jobTemplate = {
  spec: {
    template: { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox' }] } },
  },
};

test.each([
  ['0 9 * * *', 'Asia/Seoul', '01-05', ['01-06T09:00:00+09:00']],
  ['@monthly', 'Asia/Kathmandu', '01-05', ['02-01T00:00:00+05:45']],
  ['30 2 * * *', 'America/New_York', '03-07', ['03-07T02:30:00-05:00', '03-09T02:30:00-04:00']],
  ['30 2 * * 0', 'Europe/Berlin', '10-20', ['10-25T02:30:00+02:00', '10-25T02:30:00+01:00']],
  ['0 0 * * 1', 'Australia/Sydney', '09-25', ['09-28T00:00:00+10:00', '10-05T00:00:00+11:00']],
  ['0 0 13 * fri', 'UTC', '01-05', ['01-09T00:00:00Z', '01-13T00:00:00Z']],
  ['@every 90s', 'UTC', '01-05', ['01-05T00:01:30Z', '01-05T00:03:00Z']],
])('the schedule %s in %s follows local time', (schedule, timeZone, day, times) => {
  const next = parseCronJobSchedule({ schedule, timeZone });
  if (typeof next === 'string') expect.fail(next);
  let time = parseUnixSeconds(`2026-${day}T00:00:00Z`);
  for (const expected of times) {
    time = next(time);
    expect(formatZonedTime(time, timeZone)).toBe(`2026-${expected}`);
  }
});

const PATH = '/apis/batch/v1/namespaces/default/cronjobs';

/** Creates a cluster with a CronJob, just after 18:00. It has no nodes, so no Job finishes. */
function createEveningCluster(spec: object, kubeVersion = '1.34.9'): KubeCluster {
  const cluster = new KubeCluster({
    cluster: { nodes: 0, etcd: { members: 1 }, controllers: { flags: { 'leader-elect': false } } },
    start: '2026-01-05T17:59:55Z',
    kubeVersion,
  });
  cluster.create(PATH, {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'tick' },
    spec: { schedule: '* * * * *', jobTemplate, ...spec },
  });
  cluster.runUntil(6);
  return cluster;
}

const getJobMinutes = (cluster: KubeCluster, unit = 60) =>
  cluster
    .listStored('/registry/jobs/')
    .map(({ metadata }) => formatZonedTime(Number(metadata.name.slice(5)) * unit).slice(11, 16));
const getWarningReasons = (cluster: KubeCluster) =>
  cluster
    .listStored<KubeEvent>('/registry/events/default/tick.')
    .flatMap(({ type, reason }) => (type === 'Warning' ? reason : []));

test.each([
  ['1.34.9', {}, ['18:00', '08:00', '08:01'], ['TooManyMissedTimes']],
  ['1.34.9', { startingDeadlineSeconds: 200 }, ['18:00', '08:00', '08:01'], []],
  ['1.34.9', { startingDeadlineSeconds: 30 }, ['18:00', '08:01'], []],
  ['1.20.2', {}, ['18:00'], ['FailedNeedsStart']],
])(
  'a CronJob after a night without a control plane (kubernetes#42649): %s %j',
  (release, spec, jobs, warnings) => {
    const cluster = createEveningCluster(spec, release);
    // 1.20 polls every 10 s and names a Job by its scheduled second.
    cluster.runUntil(11);
    const unit = release === '1.20.2' ? 1 : 60;
    const needed = ['e1', 'apiserver', 'controller-manager'];
    for (const target of [...needed, 'scheduler'])
      cluster.runAction({ do: 'crash', target, signal: 'KILL' });
    const before = cluster.events.length;
    cluster.runFor(14 * 3_600 + 45);
    expect(cluster.events.length - before).toBeLessThan(200);
    for (const target of needed) cluster.runAction({ do: 'restart', target });
    cluster.runFor(10);
    expect([getJobMinutes(cluster, unit), getWarningReasons(cluster)]).toEqual([jobs, warnings]);
  },
);

test('a resumed CronJob runs its missed schedule once, even if that Job is deleted', () => {
  const cluster = createEveningCluster({ suspend: true });
  expect(getJobMinutes(cluster)).toEqual([]);
  cluster.request(
    'PATCH',
    `${PATH}/tick`,
    { spec: { suspend: false } },
    { 'content-type': 'application/merge-patch+json' },
  );
  cluster.runFor(1);
  expect(getJobMinutes(cluster)).toEqual(['18:00']);
  cluster.request('DELETE', PATH.replace('cronjobs', 'jobs'), { propagationPolicy: 'Background' });
  cluster.runFor(1);
  expect(getJobMinutes(cluster)).toEqual([]);
  expect(cluster.listStored<CronJob>('/registry/cronjobs/')[0]?.status).toEqual({
    lastScheduleTime: '2026-01-05T18:00:00Z',
  });
});

test('a crash between creating a Job and updating the status leaves one Job, which is listed as active after the restart', () => {
  const cluster = createEveningCluster({ schedule: '@every 5s' });
  cluster.runUntilTrue(() => getJobMinutes(cluster).length > 0);
  cluster.runAction({ do: 'crash', target: 'controller-manager', signal: 'KILL' });
  cluster.runFor(0.1);
  cluster.runAction({ do: 'restart', target: 'controller-manager' });
  cluster.runFor(2);
  expect([getJobMinutes(cluster), getWarningReasons(cluster)]).toEqual([
    ['18:00'],
    ['UnexpectedJob'],
  ]);
  expect(cluster.listStored<CronJob>('/registry/cronjobs/')[0]?.status?.active).toHaveLength(1);
});

test('a schedule that never fires gets a warning, and an unknown time zone is rejected', () => {
  expect(getWarningReasons(createEveningCluster({ schedule: '0 0 31 2 *' }))).toEqual([
    'InvalidSchedule',
  ]);
  expect(() => createEveningCluster({ timeZone: 'Asia/Busan' })).toThrow(
    'unknown time zone Asia/Busan',
  );
});
