import { expect, test } from 'vitest';
import {
  calendarOf,
  secondsOf,
  zoned,
} from '../../../src/components/controllers/sim/cronjob/calendar';
import type { CronJob } from '../../../src/kube/jobs';
import type { KubeEvent } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';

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
])('%s in %s follows the clock on the wall', (schedule, timeZone, day, times) => {
  const next = calendarOf({ schedule, timeZone });
  if (typeof next === 'string') expect.fail(next);
  let time = secondsOf(`2026-${day}T00:00:00Z`);
  for (const expected of times) {
    time = next(time);
    expect(zoned(time, timeZone)).toBe(`2026-${expected}`);
  }
});

const PATH = '/apis/batch/v1/namespaces/default/cronjobs';

/** Just after 18:00. Without nodes, no Job ends. */
function evening(spec: object, kubeVersion = '1.34.9'): KubeCluster {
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
  cluster.until(6);
  return cluster;
}

const minutesOf = (cluster: KubeCluster, unit = 60) =>
  cluster
    .stored('/registry/jobs/')
    .map(({ metadata }) => zoned(Number(metadata.name.slice(5)) * unit).slice(11, 16));
const warningsOf = (cluster: KubeCluster) =>
  cluster
    .stored<KubeEvent>('/registry/events/default/tick.')
    .flatMap(({ type, reason }) => (type === 'Warning' ? reason : []));

test.each([
  ['1.34.9', {}, ['18:00', '08:00', '08:01'], ['TooManyMissedTimes']],
  ['1.34.9', { startingDeadlineSeconds: 200 }, ['18:00', '08:00', '08:01'], []],
  ['1.34.9', { startingDeadlineSeconds: 30 }, ['18:00', '08:01'], []],
  ['1.20.2', {}, ['18:00'], ['FailedNeedsStart']],
])(
  'B1-09: a night without a control plane (kubernetes#42649): %s %j',
  (release, spec, jobs, warnings) => {
    const cluster = evening(spec, release);
    // 1.20 looks every 10 s, and names a Job by its second.
    cluster.until(11);
    const unit = release === '1.20.2' ? 1 : 60;
    const needed = ['e1', 'apiserver', 'controller-manager'];
    for (const target of [...needed, 'scheduler'])
      cluster.act({ do: 'crash', target, signal: 'KILL' });
    const before = cluster.events.length;
    cluster.for(14 * 3_600 + 45);
    expect(cluster.events.length - before).toBeLessThan(200);
    for (const target of needed) cluster.act({ do: 'restart', target });
    cluster.for(10);
    expect([minutesOf(cluster, unit), warningsOf(cluster)]).toEqual([jobs, warnings]);
  },
);

test('a CronJob that is resumed makes up its minute, and not again when that Job is deleted', () => {
  const cluster = evening({ suspend: true });
  expect(minutesOf(cluster)).toEqual([]);
  cluster.ask(
    'PATCH',
    `${PATH}/tick`,
    { spec: { suspend: false } },
    { 'content-type': 'application/merge-patch+json' },
  );
  cluster.for(1);
  expect(minutesOf(cluster)).toEqual(['18:00']);
  cluster.ask('DELETE', PATH.replace('cronjobs', 'jobs'), { propagationPolicy: 'Background' });
  cluster.for(1);
  expect(minutesOf(cluster)).toEqual([]);
  expect(cluster.stored<CronJob>('/registry/cronjobs/')[0]?.status).toEqual({
    lastScheduleTime: '2026-01-05T18:00:00Z',
  });
});

test('a manager that dies between a Job and the status leaves one Job, which the next one lists', () => {
  const cluster = evening({ schedule: '@every 5s' });
  cluster.untilTrue(() => minutesOf(cluster).length > 0);
  cluster.act({ do: 'crash', target: 'controller-manager', signal: 'KILL' });
  cluster.for(0.1);
  cluster.act({ do: 'restart', target: 'controller-manager' });
  cluster.for(2);
  expect([minutesOf(cluster), warningsOf(cluster)]).toEqual([['18:00'], ['UnexpectedJob']]);
  expect(cluster.stored<CronJob>('/registry/cronjobs/')[0]?.status?.active).toHaveLength(1);
});

test('a day that never comes is warned of, a zone that there is not is refused', () => {
  expect(warningsOf(evening({ schedule: '0 0 31 2 *' }))).toEqual(['InvalidSchedule']);
  expect(() => evening({ timeZone: 'Asia/Busan' })).toThrow('unknown time zone Asia/Busan');
});
