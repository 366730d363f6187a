import { expect, it } from 'vitest';
import type { SimEvent } from '../../../../../src/sim/base/kernel/types';
import type {
  Deployment,
  KubeEvent,
  Lease,
  Pod,
  ReplicaSet,
} from '../../../../../src/sim/kube/api/types';
import type { ControllersState } from '../../../../../src/sim/kube/controller-runtime/types';
import { KubeCluster } from '../../../../support/kubeCluster';

const deployments = '/apis/apps/v1/namespaces/default/deployments';
const pods = '/api/v1/namespaces/default/pods';
const template = (image: string) => ({
  metadata: { labels: { app: 'web' } },
  spec: { containers: [{ name: 'app', image }] },
});
const web = (replicas: number) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: { replicas, selector: { matchLabels: { app: 'web' } }, template: template('v1') },
});

/** Creates a cluster in which nothing binds or runs pods. Tests set pod status themselves. */
function createClusterWithoutNodes(overrides: object = {}) {
  return new KubeCluster({ cluster: { nodes: 0, ...overrides }, ready: 6 });
}

function getPods(cluster: KubeCluster): Pod[] {
  return cluster.listStored<Pod>('/registry/pods/');
}

function makeReady(cluster: KubeCluster, { metadata }: Pod): void {
  const conditions = [
    { type: 'Ready', status: 'True', lastTransitionTime: '2026-01-05T09:00:00Z' },
  ];
  const body = { status: { phase: 'Running', conditions } };
  const path = `${pods}/${metadata.name}/status`;
  cluster.request('PATCH', path, body, { 'content-type': 'application/merge-patch+json' });
}

it('creates a ReplicaSet for a Deployment, and pods for the ReplicaSet', () => {
  const cluster = createClusterWithoutNodes();
  const { metadata } = cluster.create<Deployment>(deployments, web(3));
  cluster.runUntilTrue(() => getPods(cluster).length === 3, 2);
  const [set] = cluster.listStored<ReplicaSet>('/registry/replicasets/');
  expect(set?.metadata.ownerReferences).toMatchObject([{ uid: metadata.uid, controller: true }]);
  expect(set?.metadata.name).toMatch(/^web-[bcdf4-9]{1,10}$/);
  for (const pod of getPods(cluster))
    expect(pod.metadata.ownerReferences).toMatchObject([{ uid: set?.metadata.uid }]);
  for (const pod of getPods(cluster)) makeReady(cluster, pod);
  cluster.runFor(1);
  expect(cluster.listStored<Deployment>('/registry/deployments/')[0]?.status).toMatchObject({
    observedGeneration: 1,
    readyReplicas: 3,
    availableReplicas: 3,
    conditions: [
      { type: 'Available', status: 'True', message: 'Deployment has minimum availability.' },
      { type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable' },
    ],
  });
});

it('replaces a deleted pod', () => {
  const cluster = createClusterWithoutNodes();
  cluster.create(deployments, web(2));
  cluster.runUntilTrue(() => getPods(cluster).length === 2, 2);
  const [first] = getPods(cluster);
  cluster.request('DELETE', `${pods}/${first?.metadata.name}`);
  cluster.runFor(1);
  const names = getPods(cluster).map(({ metadata }) => metadata.name);
  expect(names).toHaveLength(2);
  expect(names).not.toContain(first?.metadata.name);
});

it('adopts a fourth pod with matching labels and deletes the pod that is not ready', () => {
  const cluster = createClusterWithoutNodes();
  cluster.create(deployments, web(3));
  cluster.runUntilTrue(() => getPods(cluster).length === 3, 2);
  const [waiting, ...ready] = getPods(cluster);
  for (const pod of ready) makeReady(cluster, pod);
  const [set] = cluster.listStored<ReplicaSet>('/registry/replicasets/');
  const { labels } = set?.spec.template.metadata ?? {};
  const { spec } = template('v1');
  const stray = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'stray' }, spec };
  makeReady(cluster, cluster.create<Pod>(pods, stray));
  const headers = { 'content-type': 'application/merge-patch+json' };
  cluster.request('PATCH', `${pods}/stray`, { metadata: { labels } }, headers);
  cluster.runFor(1);
  const names = getPods(cluster).map(({ metadata }) => metadata.name);
  expect(names).toHaveLength(3);
  expect(names).toContain('stray');
  expect(names).not.toContain(waiting?.metadata.name);
  const adopted = getPods(cluster).find(({ metadata }) => metadata.name === 'stray');
  expect(adopted?.metadata.ownerReferences).toMatchObject([{ name: set?.metadata.name }]);
});

it('replays identically from any point in the middle of a sync', () => {
  const cluster = createClusterWithoutNodes();
  cluster.create(deployments, web(6));
  const isSyncing = () =>
    cluster
      .getState<ControllersState>('controllers/controller-manager')
      .controllers.values()
      .some(({ workers }) =>
        workers.some(({ syncing }) => (syncing?.recordedResponses.length ?? 0) > 1),
      );
  const serialize = (events: readonly SimEvent[]) => JSON.stringify(events);
  for (let i = 0; i < 5; i += 1) {
    cluster.runUntilTrue(isSyncing, 5);
    const { world } = cluster;
    cluster.runFor(0.3);
    const first = serialize(cluster.events.slice(world.eventCount));
    cluster.rewindTo(world);
    cluster.runFor(0.3);
    expect(serialize(cluster.events.slice(world.eventCount))).toBe(first);
    cluster.rewindTo(world);
    cluster.runFor(0.01);
  }
});

const getLeaseSpec = (cluster: KubeCluster) =>
  cluster
    .listStored<Lease>('/registry/leases/')
    .find(({ metadata }) => metadata.name === 'kube-controller-manager')?.spec;
const getLeader = (cluster: KubeCluster) =>
  getLeaseSpec(cluster)?.holderIdentity?.split('_')[0] ?? '';

it('does no work for one lease duration after the leader dies', () => {
  const cluster = createClusterWithoutNodes({ controllers: { replicas: 2 } });
  cluster.runUntilTrue(() => getLeader(cluster) !== '');
  const leader = getLeader(cluster);
  cluster.runFor(5);
  cluster.send(`controllers/${leader}`, { type: 'STOP' });
  const died = cluster.now;
  cluster.create(deployments, web(1));
  cluster.runUntilTrue(() => getPods(cluster).length === 1, 30);
  expect(getLeader(cluster)).not.toBe(leader);
  expect(getLeaseSpec(cluster)?.leaseTransitions).toBe(1);
  // The standby waits 15 s from the last renewal it saw, and then until its next retry.
  expect(cluster.now - died).toBeGreaterThan(13);
  expect(cluster.now - died).toBeLessThan(24);
});

it('exits when it cannot renew its lease and restarts with empty state', () => {
  const cluster = createClusterWithoutNodes();
  cluster.runUntilTrue(() => getLeader(cluster) !== '');
  const before = getLeaseSpec(cluster)?.holderIdentity;
  cluster.send('apiserver/apiserver', { type: 'STOP' });
  const from = cluster.now;
  const manager = () => cluster.getState<ControllersState>('controllers/controller-manager');
  cluster.runUntilTrue(() => manager().status === 'stopped', 15);
  expect(cluster.now - from).toBeGreaterThan(9);
  cluster.runFor(2);
  expect(manager()).toMatchObject({ status: 'running', controllers: {} });
  cluster.send('apiserver/apiserver', { type: 'START' });
  cluster.runUntilTrue(() => getLeaseSpec(cluster)?.holderIdentity !== before, 30);
  expect(getLeader(cluster)).toBe('controller-manager');
});

it('retries events that it could not send while the API server was down', () => {
  const cluster = createClusterWithoutNodes();
  cluster.create(deployments, web(1));
  const findUnsentEvent = () =>
    cluster
      .getState<ControllersState>('controllers/controller-manager')
      .recorder.queue.find(({ event }) => event.reason === 'SuccessfulCreate');
  cluster.runUntilTrue(() => findUnsentEvent() !== undefined, 2);
  const { message } = findUnsentEvent()?.event ?? {};
  cluster.send('apiserver/apiserver', { type: 'STOP' });
  // The delay before the second try is random.
  cluster.runUntilTrue(() => findUnsentEvent()?.tries !== 0, 1);
  expect(findUnsentEvent()?.tries).toBe(1);
  cluster.send('apiserver/apiserver', { type: 'START' });
  cluster.runFor(20);
  const messages = cluster.listStored<KubeEvent>('/registry/events/').map((event) => event.message);
  expect(messages).toContain(message);
});

it.each([
  { policy: 'Background', left: 0 },
  { policy: 'Foreground', left: 0 },
  { policy: 'Orphan', left: 2 },
])('deleting a Deployment with policy $policy leaves $left pods', ({ policy, left }) => {
  const cluster = createClusterWithoutNodes();
  cluster.create(deployments, web(2));
  cluster.runUntilTrue(() => getPods(cluster).length === 2, 2);
  cluster.request('DELETE', `${deployments}/web`, { propagationPolicy: policy });
  cluster.runFor(3);
  expect(cluster.listStored('/registry/deployments/')).toEqual([]);
  const sets = cluster.listStored<ReplicaSet>('/registry/replicasets/');
  expect(getPods(cluster)).toHaveLength(left);
  expect(sets.map(({ metadata }) => metadata.ownerReferences)).toEqual(left > 0 ? [undefined] : []);
});

it('records a burst of at most 25 events for an object and combines most of them', () => {
  const cluster = createClusterWithoutNodes();
  cluster.create(deployments, web(30));
  cluster.runUntilTrue(() => getPods(cluster).length === 30, 10);
  cluster.runFor(2);
  const counts = cluster
    .listStored<KubeEvent>('/registry/events/')
    .filter(({ reason }) => reason === 'SuccessfulCreate')
    .map(({ message, count }) => [message.replace(/web-.*/, 'X'), count]);
  const single = ['Created pod: X', 1];
  const combined = ['(combined from similar events): Created pod: X', 16];
  expect(counts.sort()).toEqual([combined, ...Array.from({ length: 9 }, () => single)]);
});
