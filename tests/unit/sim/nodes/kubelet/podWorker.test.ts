import { expect, test } from 'vitest';
import { isReady } from '../../../../../src/sim/kube/api/conditions';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { getNextBackoff, isBackingOff } from '../../../../../src/sim/nodes/kubelet/containerStart';
import { labeled, meta, phase, UNREADY, WEB } from '../../../../support/kubeObjects';
import { DEFAULT_NAMESPACE, PodCluster, script } from './podCluster';

const POD = `${DEFAULT_NAMESPACE}/pods/p`;
const PATCH = { 'content-type': 'application/merge-patch+json' };
const SLEEPER = script('sleep 999');
const NGINX = { name: 'app', image: 'nginx:1' };
const createCluster = () =>
  new PodCluster({
    nodes: [{ name: 'node-a', images: ['nginx:1', 'nginx:latest', 'busybox:1.36'] }],
  });
const preStop = (seconds: number) => ({ lifecycle: { preStop: { sleep: { seconds } } } });

// The container's fields, the number of pulls, and the reason why it waits.
test.each([
  ['a tag that is present is not pulled', NGINX, 0, undefined],
  ['latest is pulled although it is present', { image: 'nginx' }, 1, undefined],
  ['Always pulls a tag that is present', { imagePullPolicy: 'Always' }, 1, undefined],
  ['Never uses an image that is present', { imagePullPolicy: 'Never' }, 0, undefined],
  [
    'Never does not pull a missing one',
    { image: 'nginx:1.27', imagePullPolicy: 'Never' },
    0,
    'ErrImageNeverPull',
  ],
  ['a name in upper case is invalid', { image: 'Nginx' }, 0, 'InvalidImageName'],
])('%s', (_, fields, pulls, reason) => {
  const cluster = createCluster().start({ containers: [{ ...NGINX, ...fields }] }, 2);
  expect([cluster.messages('Pulling').length, cluster.status()?.state.waiting?.reason]).toEqual([
    pulls,
    reason,
  ]);
});

test.each([
  [160, 599, 300],
  [300, 599, 300],
  [300, 601, 10],
])('a backoff of %i s, after a run of %i s, becomes %i s', (wait, ran, next) => {
  const times = { initial: 10e6, max: 300e6 };
  expect(
    getNextBackoff({ wait: wait * 1e6, at: 0 }, { since: ran * 1e6, now: ran * 1e6, times }).wait,
  ).toBe(next * 1e6);
  expect(isBackingOff({ wait: wait * 1e6, at: 0 }, ran * 1e6, ran * 1e6)).toBe(next > 10);
});

// The grace period is 5 s. The number is how many seconds the deletion takes.
test.each([
  ['SIGTERM follows the preStop hook', { ...NGINX, ...preStop(3) }, 4],
  ['the hook counts toward the grace period', { ...SLEEPER, ...preStop(2) }, 5],
  ['a hook that uses up the grace period gets two more seconds', { ...SLEEPER, ...preStop(5) }, 7],
])('%s', (_, container, seconds) => {
  expect(
    createCluster()
      .start({ terminationGracePeriodSeconds: 5, containers: [container] }, 2)
      .remove(),
  ).toBe(seconds);
});

test.each([[[3]], [[20, 3]], [[3, 20]]])(
  'deletions with the grace periods %j take the shortest',
  (periods) => {
    const cluster = createCluster().start({ containers: [SLEEPER] }, 2);
    for (const gracePeriodSeconds of periods)
      cluster.request('DELETE', POD, { gracePeriodSeconds });
    expect(cluster.remove()).toBe(3);
  },
);

test('activeDeadlineSeconds counts from the start time, also across a restart of the kubelet', () => {
  const cluster = createCluster().start({ activeDeadlineSeconds: 5, containers: [NGINX] }, 3);
  cluster.runAction({ do: 'crash', target: 'node-a', signal: 'TERM' });
  cluster.runAction({ do: 'restart', target: 'node-a' });
  cluster.runFor(4.5);
  expect(cluster.pod.status.reason).toBe('DeadlineExceeded');
});

test("a finished pod's requests are free again", () => {
  const resources = { requests: { cpu: '3' } };
  const cluster = createCluster().start(
    { restartPolicy: 'Never', containers: [{ ...script('true'), resources }] },
    3,
  );
  cluster.start({ containers: [{ ...NGINX, resources }] }, 2, { name: 'a' });
  expect(cluster.pod).toMatchObject({ ...meta({ name: 'a' }), ...phase('Running') });
});

test('a rejected pod is not started by a restarted kubelet', () => {
  const cluster = createCluster().start({ nodeSelector: WEB, containers: [NGINX] }, 1);
  cluster.request('PATCH', '/api/v1/nodes/node-a', labeled(WEB), PATCH);
  cluster.runAction({ do: 'crash', target: 'node-a', signal: 'TERM' });
  cluster.runAction({ do: 'restart', target: 'node-a' });
  cluster.runFor(2);
  expect([cluster.pod.status.reason, cluster.messages('Started')]).toEqual(['NodeAffinity', []]);
});

test('the containers of a pod that was deleted while the kubelet was down are removed', () => {
  const cluster = createCluster().start({ containers: [NGINX] }, 2);
  cluster.runAction({ do: 'crash', target: 'node-a', signal: 'TERM' });
  cluster.request('DELETE', POD, { gracePeriodSeconds: 0 });
  cluster.runAction({ do: 'restart', target: 'node-a' });
  cluster.runFor(3);
  expect(cluster.getState<KubeletState>('kubelet/node-a').machine.pods.size).toBe(0);
});

test('the kubelet corrects a Ready condition that another writer has set to false', () => {
  const cluster = createCluster().start({ containers: [NGINX] }, 2);
  cluster.request('PATCH', `${POD}/status`, UNREADY, PATCH);
  cluster.runFor(1);
  expect(isReady(cluster.pod)).toBe(true);
});

const items = [{ key: 'missing', path: 'a' }];

test.each([
  [
    'a missing Secret blocks the pod',
    { secret: { secretName: 'none' } },
    'secret "none" not found',
  ],
  ['an optional Secret does not', { secret: { secretName: 'none', optional: true } }, undefined],
  [
    'a missing item blocks the pod',
    { configMap: { name: 'm', items } },
    'configmap references non-existent config key: missing',
  ],
  [
    'a missing item of an optional ConfigMap does not',
    { configMap: { name: 'm', items, optional: true } },
    undefined,
  ],
  [
    'an item may be binary',
    { configMap: { name: 'm', items: [{ key: 'bytes', path: 'a' }] } },
    undefined,
  ],
  [
    'each source of a projection is required',
    { projected: { sources: [{ configMap: { name: 'm' } }, { secret: { name: 'none' } }] } },
    'secret "none" not found',
  ],
])('%s', (_, source, error) => {
  const cluster = createCluster()
    .add('ConfigMap', 'm', { binaryData: { bytes: 'eA==' } })
    .start(
      {
        containers: [{ ...NGINX, volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
        volumes: [{ name: 'v', ...source }],
      },
      2,
    );
  expect([cluster.messages('FailedMount')[0]?.split(' : ')[1], isReady(cluster.pod)]).toEqual([
    error,
    !error,
  ]);
});
