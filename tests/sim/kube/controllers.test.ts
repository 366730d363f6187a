import { expect, it } from 'vitest';
import type { ControllersState } from '../../../src/components/controllers/types';
import type { SimEvent } from '../../../src/kernel/types';
import type { Deployment, KubeEvent, Lease, Pod, ReplicaSet } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';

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

/** Nobody binds or runs pods here: a test says how they are. */
function clusterWithout(kubelets: object = {}) {
  return new KubeCluster({ cluster: { nodes: 0, ...kubelets }, ready: 6 });
}

function podsOf(cluster: KubeCluster): Pod[] {
  return cluster.stored<Pod>('/registry/pods/');
}

function makeReady(cluster: KubeCluster, { metadata }: Pod): void {
  const conditions = [
    { type: 'Ready', status: 'True', lastTransitionTime: '2026-01-05T09:00:00Z' },
  ];
  const body = { status: { phase: 'Running', conditions } };
  const path = `${pods}/${metadata.name}/status`;
  cluster.ask('PATCH', path, body, { 'content-type': 'application/merge-patch+json' });
}

it('makes a ReplicaSet of a Deployment, and pods of the ReplicaSet', () => {
  const cluster = clusterWithout();
  const { metadata } = cluster.create<Deployment>(deployments, web(3));
  cluster.untilTrue(() => podsOf(cluster).length === 3, 2);
  const [set] = cluster.stored<ReplicaSet>('/registry/replicasets/');
  expect(set?.metadata.ownerReferences).toMatchObject([{ uid: metadata.uid, controller: true }]);
  expect(set?.metadata.name).toMatch(/^web-[bcdf4-9]{1,10}$/);
  for (const pod of podsOf(cluster))
    expect(pod.metadata.ownerReferences).toMatchObject([{ uid: set?.metadata.uid }]);
  for (const pod of podsOf(cluster)) makeReady(cluster, pod);
  cluster.for(1);
  expect(cluster.stored<Deployment>('/registry/deployments/')[0]?.status).toMatchObject({
    observedGeneration: 1,
    readyReplicas: 3,
    availableReplicas: 3,
    conditions: [
      { type: 'Available', status: 'True', message: 'Deployment has minimum availability.' },
      { type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable' },
    ],
  });
});

it('replaces a pod that somebody deletes', () => {
  const cluster = clusterWithout();
  cluster.create(deployments, web(2));
  cluster.untilTrue(() => podsOf(cluster).length === 2, 2);
  const [first] = podsOf(cluster);
  cluster.ask('DELETE', `${pods}/${first?.metadata.name}`);
  cluster.for(1);
  const names = podsOf(cluster).map(({ metadata }) => metadata.name);
  expect(names).toHaveLength(2);
  expect(names).not.toContain(first?.metadata.name);
});

it('takes a fourth pod with its labels, and deletes the one whose loss is felt least', () => {
  const cluster = clusterWithout();
  cluster.create(deployments, web(3));
  cluster.untilTrue(() => podsOf(cluster).length === 3, 2);
  const [waiting, ...ready] = podsOf(cluster);
  for (const pod of ready) makeReady(cluster, pod);
  const [set] = cluster.stored<ReplicaSet>('/registry/replicasets/');
  const { labels } = set?.spec.template.metadata ?? {};
  const { spec } = template('v1');
  const stray = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'stray' }, spec };
  makeReady(cluster, cluster.create<Pod>(pods, stray));
  const headers = { 'content-type': 'application/merge-patch+json' };
  cluster.ask('PATCH', `${pods}/stray`, { metadata: { labels } }, headers);
  cluster.for(1);
  const names = podsOf(cluster).map(({ metadata }) => metadata.name);
  expect(names).toHaveLength(3);
  expect(names).toContain('stray');
  expect(names).not.toContain(waiting?.metadata.name);
  const adopted = podsOf(cluster).find(({ metadata }) => metadata.name === 'stray');
  expect(adopted?.metadata.ownerReferences).toMatchObject([{ name: set?.metadata.name }]);
});

it('comes to the same end from any instant in the middle of a sync', () => {
  const cluster = clusterWithout();
  cluster.create(deployments, web(6));
  const isSyncing = () =>
    Object.values(
      cluster.stateOf<ControllersState>('controllers/controller-manager').controllers,
    ).some(({ workers }) => workers.some(({ syncing }) => (syncing?.heard.length ?? 0) > 1));
  const told = (events: readonly SimEvent[]) => JSON.stringify(events);
  for (let i = 0; i < 5; i += 1) {
    cluster.untilTrue(isSyncing, 5);
    const { world } = cluster;
    cluster.for(0.3);
    const first = told(cluster.events.slice(world.step));
    cluster.back(world);
    cluster.for(0.3);
    expect(told(cluster.events.slice(world.step))).toBe(first);
    cluster.back(world);
    cluster.for(0.01);
  }
});

const leaseOf = (cluster: KubeCluster) =>
  cluster
    .stored<Lease>('/registry/leases/')
    .find(({ metadata }) => metadata.name === 'kube-controller-manager')?.spec;
const leaderOf = (cluster: KubeCluster) => leaseOf(cluster)?.holderIdentity?.split('_')[0] ?? '';

it('stands still for the length of a lease when the working copy dies', () => {
  const cluster = clusterWithout({ controllers: { replicas: 2 } });
  cluster.untilTrue(() => leaderOf(cluster) !== '');
  const leader = leaderOf(cluster);
  cluster.for(5);
  cluster.tell(`controllers/${leader}`, { type: 'STOP' });
  const died = cluster.now;
  cluster.create(deployments, web(1));
  cluster.untilTrue(() => podsOf(cluster).length === 1, 30);
  expect(leaderOf(cluster)).not.toBe(leader);
  expect(leaseOf(cluster)?.leaseTransitions).toBe(1);
  // 15 s since the other copy saw the last renewal, and then until its next try.
  expect(cluster.now - died).toBeGreaterThan(13);
  expect(cluster.now - died).toBeLessThan(24);
});

it('ends by itself when it cannot renew its lease, and starts again without memory', () => {
  const cluster = clusterWithout();
  cluster.untilTrue(() => leaderOf(cluster) !== '');
  const before = leaseOf(cluster)?.holderIdentity;
  cluster.tell('apiserver/apiserver', { type: 'STOP' });
  const from = cluster.now;
  const manager = () => cluster.stateOf<ControllersState>('controllers/controller-manager');
  cluster.untilTrue(() => manager().status === 'stopped', 15);
  expect(cluster.now - from).toBeGreaterThan(9);
  cluster.for(2);
  expect(manager()).toMatchObject({ status: 'running', controllers: {} });
  cluster.tell('apiserver/apiserver', { type: 'START' });
  cluster.untilTrue(() => leaseOf(cluster)?.holderIdentity !== before, 30);
  expect(leaderOf(cluster)).toBe('controller-manager');
});

it('tells what it could not tell while the API server was away', () => {
  const cluster = clusterWithout();
  cluster.create(deployments, web(1));
  const untold = () =>
    cluster
      .stateOf<ControllersState>('controllers/controller-manager')
      .recorder.queue.find(({ event }) => event.reason === 'SuccessfulCreate');
  cluster.untilTrue(() => untold() !== undefined, 2);
  const { message } = untold()?.event ?? {};
  cluster.tell('apiserver/apiserver', { type: 'STOP' });
  // When the second try follows is drawn.
  cluster.untilTrue(() => untold()?.tries !== 0, 1);
  expect(untold()?.tries).toBe(1);
  cluster.tell('apiserver/apiserver', { type: 'START' });
  cluster.for(20);
  const said = cluster.stored<KubeEvent>('/registry/events/').map((event) => event.message);
  expect(said).toContain(message);
});

it.each([
  { policy: 'Background', left: 0 },
  { policy: 'Foreground', left: 0 },
  { policy: 'Orphan', left: 2 },
])('deletes a Deployment with policy $policy, and $left pods stay', ({ policy, left }) => {
  const cluster = clusterWithout();
  cluster.create(deployments, web(2));
  cluster.untilTrue(() => podsOf(cluster).length === 2, 2);
  cluster.ask('DELETE', `${deployments}/web`, { propagationPolicy: policy });
  cluster.for(3);
  expect(cluster.stored('/registry/deployments/')).toEqual([]);
  const sets = cluster.stored<ReplicaSet>('/registry/replicasets/');
  expect(podsOf(cluster)).toHaveLength(left);
  expect(sets.map(({ metadata }) => metadata.ownerReferences)).toEqual(left > 0 ? [undefined] : []);
});

it('says 25 things about an object at once, most of them together', () => {
  const cluster = clusterWithout();
  cluster.create(deployments, web(30));
  cluster.untilTrue(() => podsOf(cluster).length === 30, 10);
  cluster.for(2);
  const counts = cluster
    .stored<KubeEvent>('/registry/events/')
    .filter(({ reason }) => reason === 'SuccessfulCreate')
    .map(({ message, count }) => [message.replace(/web-.*/, 'X'), count]);
  const single = ['Created pod: X', 1];
  const combined = ['(combined from similar events): Created pod: X', 16];
  expect(counts.sort()).toEqual([combined, ...Array.from({ length: 9 }, () => single)]);
});
