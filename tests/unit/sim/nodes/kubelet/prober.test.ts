import { expect, test } from 'vitest';
import { formatProbeFailure } from '../../../../../src/sim/nodes/kubelet/probeHandlers';
import { PodCluster, script } from './podCluster';

const OPEN = { tcpSocket: { port: 80 }, periodSeconds: 1 };
const CLOSED = { tcpSocket: { port: 81 }, periodSeconds: 1 };

/** Starts nginx, which listens on port 80 and exits with 0 a second after SIGTERM. */
function start(probes: object, seconds: number, fields: object = {}): PodCluster {
  const cluster = new PodCluster({
    nodes: [{ name: 'node-a', images: ['nginx:1', 'busybox:1.36'] }],
  });
  return cluster.start(
    { containers: [{ name: 'app', image: 'nginx:1', ...probes }], ...fields },
    seconds,
  );
}

function getTimes({ events }: PodCluster, reason: string): number[] {
  return events.flatMap(({ at, notes }) =>
    notes
      .filter((note) => note.reason === 'reported' && note.data.reason === reason)
      .map(() => at / 1e6),
  );
}

test('initialDelaySeconds counts from each start of the container', () => {
  const cluster = start(
    { livenessProbe: { ...CLOSED, initialDelaySeconds: 3, failureThreshold: 1 } },
    11,
  );
  const [starts, failures] = [getTimes(cluster, 'Started'), getTimes(cluster, 'Unhealthy')];
  expect(failures.slice(0, 2).map((at, i) => Math.floor(at - Number(starts[i])))).toEqual([3, 3]);
});

test('by default the third failure, 10 s after the second, kills the container', () => {
  const cluster = start({ livenessProbe: { tcpSocket: { port: 81 } } }, 32);
  const failures = getTimes(cluster, 'Unhealthy');
  expect(failures.map((at) => Math.round(at - Number(failures[0])))).toEqual([0, 10, 20]);
  expect(getTimes(cluster, 'Killing')).toEqual([failures[2]]);
});

test('a restarted container gets the full failureThreshold again', () => {
  const cluster = start({ livenessProbe: { ...CLOSED, failureThreshold: 2 } }, 7);
  const failures = getTimes(cluster, 'Unhealthy');
  expect(getTimes(cluster, 'Killing').slice(0, 2)).toEqual([failures[1], failures[3]]);
});

test('failures count only if they are consecutive', () => {
  const exec = {
    command: ['sh', '-c', 'if [ -f /tmp/a ]; then rm /tmp/a; else touch /tmp/a; exit 1; fi'],
  };
  const cluster = start({ livenessProbe: { exec, periodSeconds: 1, failureThreshold: 2 } }, 6);
  expect(getTimes(cluster, 'Unhealthy').length).toBeGreaterThan(1);
  expect(getTimes(cluster, 'Killing')).toEqual([]);
});

test('a startup probe holds back the other probes, and kills the container when it fails', () => {
  const cluster = start({ startupProbe: CLOSED, livenessProbe: CLOSED, readinessProbe: OPEN }, 2.5);
  expect(cluster.status()).toMatchObject({ started: false, ready: false });
  cluster.runFor(1);
  expect(cluster.messages('Unhealthy').map((text) => text.split(' ')[0])).toEqual(
    Array(3).fill('Startup'),
  );
  expect(cluster.messages('Killing')).toEqual([
    'Container app failed startup probe, will be restarted',
  ]);
});

test('a startup probe that has succeeded does not run again', () => {
  const exec = { command: ['sh', '-c', 'if [ -f /tmp/a ]; then exit 1; fi; touch /tmp/a'] };
  const cluster = start({ startupProbe: { exec, periodSeconds: 1 } }, 4);
  expect([cluster.status()?.ready, cluster.messages('Unhealthy')]).toEqual([true, []]);
});

test.each([{ successThreshold: 4 }, { initialDelaySeconds: 3 }])(
  'a container is not ready before %j allows it',
  (fields) => {
    const cluster = start({ readinessProbe: { ...OPEN, ...fields } }, 3);
    expect(cluster.status()).toMatchObject({ started: true, ready: false });
    cluster.runFor(2);
    expect(cluster.status()?.ready).toBe(true);
  },
);

test('a ready container stays ready until failureThreshold, and is not restarted', () => {
  const exec = { command: ['sh', '-c', 'if [ -f /tmp/a ]; then exit 1; fi; touch /tmp/a'] };
  const cluster = start({ readinessProbe: { exec, periodSeconds: 1 } }, 3.5);
  expect([cluster.status()?.ready, cluster.messages('Unhealthy').length]).toEqual([true, 2]);
  cluster.runFor(2);
  expect(cluster.status()).toMatchObject({ ready: false, restartCount: 0 });
});

test('a command times out after one second by default', () => {
  const cluster = start({ readinessProbe: { exec: { command: ['sleep', '2'] } } }, 3);
  expect(cluster.messages('Unhealthy')[0]).toContain('timed out after 1s');
});

test('a port may be named', () => {
  const cluster = start(
    {
      ports: [
        { name: 'a', containerPort: 81 },
        { name: 'b', containerPort: 80 },
      ],
      readinessProbe: { httpGet: { port: 'b' } },
    },
    2,
  );
  expect(cluster.status()?.ready).toBe(true);
});

test.each([
  ['Never', 0, ''],
  ['OnFailure', 1, ', will be restarted'],
])(
  'under %s a server that its liveness probe stops is restarted %i times, although it exits with 0',
  (restartPolicy, restartCount, suffix) => {
    const cluster = start(
      { livenessProbe: { ...CLOSED, failureThreshold: 1, initialDelaySeconds: 2 } },
      5.5,
      { restartPolicy },
    );
    expect(cluster.messages('Killing')).toEqual([`Container app failed liveness probe${suffix}`]);
    expect([cluster.exit()?.exitCode, cluster.status()?.restartCount]).toEqual([0, restartCount]);
  },
);

test("a probe's terminationGracePeriodSeconds overrides the pod's", () => {
  const livenessProbe = { ...CLOSED, failureThreshold: 1, terminationGracePeriodSeconds: 3 };
  const cluster = start({ ...script('sleep 999'), livenessProbe }, 5);
  expect(
    Math.round(Number(getTimes(cluster, 'Started')[1]) - Number(getTimes(cluster, 'Killing')[0])),
  ).toBe(3);
});

test("a terminating pod's liveness is not probed", () => {
  const cluster = start(
    { ...script('sleep 999'), livenessProbe: { ...CLOSED, initialDelaySeconds: 2 } },
    1.5,
    { terminationGracePeriodSeconds: 4 },
  );
  cluster.remove();
  expect(cluster.messages('Unhealthy')).toEqual([]);
});

test.each([
  [200, true],
  [399, true],
  [400, false],
  [500, false],
])('the HTTP status %i is a success: %s', (code, isSuccess) => {
  expect(formatProbeFailure({ host: 'h', port: 80, path: '/', isTls: false }, code) === null).toBe(
    isSuccess,
  );
});
