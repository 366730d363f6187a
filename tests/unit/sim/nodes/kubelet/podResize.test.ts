import { expect, test } from 'vitest';
import type { KubeEvent, Pod } from '../../../../../src/sim/kube/api/types';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

const PODS = '/api/v1/namespaces/default/pods';

function createPod(name: string, cpu: string, container: object = {}, spec: object = {}) {
  const resources = { requests: { cpu, memory: '200Mi' }, limits: { memory: '200Mi' } };
  const containers = [{ name: 'app', image: 'app:1', resources, ...container }];
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, ...spec } };
}

function boot(kubeVersion = '1.34.9', container: object = {}, uses: object = { memory: '100Mi' }) {
  return new KubeCluster({
    kubeVersion,
    cluster: {
      etcd: { members: 1 },
      nodes: [{ name: 'n1', cpu: 4, images: ['app:1'] }],
      images: { app: { uses } },
    },
    objects: [
      createPod('a', '1', container),
      createPod('b', '2', { image: 'nginx:1' }, { terminationGracePeriodSeconds: 1 }),
    ],
    ready: 12,
  });
}

function resize(cluster: KubeCluster, resources: object, name = 'a') {
  const patch = JSON.stringify({ spec: { containers: [{ name: 'app', resources }] } });
  return runConsoleCommand(cluster, `kubectl patch pod ${name} --subresource resize -p '${patch}'`);
}

const getPod = (cluster: KubeCluster, name = 'a') =>
  cluster.request('GET', `${PODS}/${name}`).body as Pod;
const getStatus = (cluster: KubeCluster) => getPod(cluster).status.containerStatuses?.[0];
const getConditions = (cluster: KubeCluster) =>
  getPod(cluster).status.conditions?.filter(({ type }) => type.startsWith('PodResize'));
const listEvents = (cluster: KubeCluster) =>
  cluster
    .listStored<KubeEvent>('/registry/events/default/a.')
    .filter(({ reason }) => /^(Resize|Killing)/.test(reason ?? ''))
    .map(({ message }) => message);

test('a resize that fits is applied without a restart', () => {
  const cluster = boot();
  expect(resize(cluster, { requests: { cpu: '2' } }).stdout).toBe('pod/a patched\n');
  cluster.runUntilTrue(() => getConditions(cluster)?.[0]?.type === 'PodResizeInProgress', 1);
  expect(getStatus(cluster)).toMatchObject({
    allocatedResources: { cpu: '2' },
    resources: { requests: { cpu: '1' } },
  });
  cluster.runFor(3);
  expect(getConditions(cluster)).toEqual([]);
  expect(getStatus(cluster)).toMatchObject({
    restartCount: 0,
    resources: { requests: { cpu: '2' } },
  });
  expect(listEvents(cluster)).toEqual([
    'Pod resize completed: {"containers":[{"name":"app","resources":{"limits":{"memory":"200Mi"},"requests":{"cpu":"2","memory":"200Mi"}}}]}',
  ]);
});

test('a deferred resize holds its request against new pods, and goes ahead when a pod leaves', () => {
  const cluster = boot('1.35');
  resize(cluster, { requests: { cpu: '3' } });
  cluster.runFor(2);
  expect(getConditions(cluster)).toMatchObject([
    {
      type: 'PodResizePending',
      reason: 'Deferred',
      message: "Node didn't have enough resource: cpu, requested: 3000, used: 2000, capacity: 4000",
      observedGeneration: 2,
    },
  ]);
  cluster.create(PODS, createPod('c', '500m'));
  cluster.runFor(2);
  expect(getPod(cluster, 'c').spec.nodeName).toBeUndefined();
  cluster.request('DELETE', `${PODS}/b`);
  cluster.runFor(8);
  expect(getConditions(cluster)).toEqual([]);
  expect(getStatus(cluster)?.resources?.requests?.cpu).toBe('3');
  expect(listEvents(cluster).map((text) => text?.split(':')[0])).toEqual([
    'Pod resize Deferred',
    'Pod resize started',
    'Pod resize completed',
  ]);
});

test('an infeasible resize reserves nothing, survives a kubelet restart and can be reverted', () => {
  const cluster = boot();
  resize(cluster, { requests: { cpu: '9' } });
  cluster.runFor(2);
  cluster.runAction({ do: 'crash', target: 'node/n1', signal: 'TERM' });
  cluster.runFor(1);
  cluster.runAction({ do: 'restart', target: 'node/n1' });
  cluster.create(PODS, createPod('c', '500m'));
  cluster.runFor(8);
  expect(getPod(cluster).status.phase).toBe('Running');
  expect(getConditions(cluster)).toMatchObject([
    {
      reason: 'Infeasible',
      message: "Node didn't have enough capacity: cpu, requested: 9000, capacity: 4000",
    },
  ]);
  expect(getPod(cluster, 'c').status.phase).toBe('Running');
  resize(cluster, { requests: { cpu: '1' } });
  cluster.runFor(2);
  expect(getConditions(cluster)).toEqual([]);
});

test('from 1.36 the API server rejects a resize that is larger than the node', () => {
  expect(resize(boot('1.36'), { requests: { cpu: '9' } }).stderr).toBe(
    `Error from server (Forbidden): pods "a" is forbidden: node didn't have enough allocatable resources: cpu, requested: 9000, allocatable: 4000\n`,
  );
});

test('a pending pod is scheduled once another has shrunk', () => {
  const cluster = boot();
  cluster.create(PODS, createPod('c', '2'));
  cluster.runFor(2);
  resize(cluster, { requests: { cpu: '500m' } }, 'b');
  cluster.runFor(6);
  expect(getPod(cluster, 'c').status.phase).toBe('Running');
});

test('RestartContainer restarts the container only for its own resource', () => {
  const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }];
  const cluster = boot('1.34.9', { resizePolicy });
  resize(cluster, { requests: { cpu: '500m' } });
  cluster.runFor(3);
  expect(getStatus(cluster)?.restartCount).toBe(0);
  resize(cluster, { limits: { memory: '300Mi' } });
  cluster.runFor(40);
  expect(getConditions(cluster)).toEqual([]);
  expect(getStatus(cluster)).toMatchObject({
    restartCount: 1,
    resources: { limits: { memory: '300Mi' } },
  });
  expect(listEvents(cluster)).toContain('Container app resize requires restart');
});

test('a memory limit below the usage is not applied', () => {
  const cluster = boot();
  resize(cluster, { requests: { memory: '50Mi' }, limits: { memory: '50Mi' } });
  cluster.runFor(3);
  expect(getConditions(cluster)).toMatchObject([
    {
      type: 'PodResizeInProgress',
      reason: 'Error',
      message: expect.stringMatching(/^cannot decrease memory limits/),
    },
  ]);
  expect(getStatus(cluster)).toMatchObject({
    restartCount: 0,
    resources: { limits: { memory: '200Mi' } },
  });
});

test('a higher memory limit postpones the OOM kill of a leaking container', () => {
  const restarts = [null, '2Gi'].map((memory) => {
    const cluster = boot('1.34.9', {}, { memory: '100Mi', grows: '5Mi' });
    if (memory !== null) resize(cluster, { limits: { memory } });
    cluster.runFor(25);
    return getStatus(cluster)?.restartCount;
  });
  expect(restarts).toEqual([1, 0]);
});

test('a quota limits a resize, and gets back what a pod gives up', () => {
  const cluster = boot();
  const quotas = '/api/v1/namespaces/default/resourcequotas';
  cluster.create(quotas, { metadata: { name: 'q' }, spec: { hard: { 'requests.cpu': '3' } } });
  cluster.runFor(2);
  expect(resize(cluster, { requests: { cpu: '1500m' } }).stderr).toContain(
    'exceeded quota: q, requested: requests.cpu=500m, used: requests.cpu=3',
  );
  resize(cluster, { requests: { cpu: '500m' } });
  cluster.runFor(3);
  expect(cluster.request('GET', `${quotas}/q`).body).toMatchObject({
    status: { used: { 'requests.cpu': '2500m' } },
  });
});
