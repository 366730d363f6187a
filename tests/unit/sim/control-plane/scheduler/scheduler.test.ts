import { expect, it } from 'vitest';
import type { SimEvent } from '../../../../../src/sim/base/kernel/types';
import type { ApiServerState } from '../../../../../src/sim/control-plane/apiserver/types';
import { listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import type { KubeEvent, Node, Pod } from '../../../../../src/sim/kube/api/types';
import { KubeCluster } from '../../../../support/kubeCluster';

const PODS = '/api/v1/namespaces/default/pods';
const SCHEDULER = 'scheduler/scheduler';
const STOP = { type: 'STOP', signal: 'KILL' } as const;

/**
 * Creates a cluster without kubelets. Nodes are created through the API, and nothing runs their
 * pods.
 */
function createEmptyCluster(
  options: ConstructorParameters<typeof KubeCluster>[0] = {},
): KubeCluster {
  const cluster = new KubeCluster({ cluster: { nodes: 0 }, ...options });
  // Wait for leader election.
  cluster.runUntilEvent(hasSchedulerNote('elected'));
  return cluster;
}

function addNode(cluster: KubeCluster, name: string, more: Partial<Node['spec']> = {}): void {
  const allocatable = { cpu: '2', memory: '4Gi', pods: '110' };
  const metadata = { name };
  const node = { apiVersion: 'v1', kind: 'Node', metadata, spec: more, status: { allocatable } };
  cluster.create('/api/v1/nodes', node);
  // Each node starts with a not-ready taint, which a controller removes.
  cluster.runUntilTrue(
    (current) =>
      current
        .listStored<Node>(`/registry/minions/${name}`)[0]
        ?.spec.taints?.some(({ key }) => key.endsWith('/not-ready')) !== true,
  );
}

function addPod(cluster: KubeCluster, name: string, cpu: string, spec: object = {}): Pod {
  const containers = [{ name: 'app', image: 'nginx', resources: { requests: { cpu } } }];
  const metadata = { name };
  return cluster.create<Pod>(PODS, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers, ...spec },
  });
}

/** Creates a pod without waiting for the response. */
function sendPod(cluster: KubeCluster, name: string): void {
  const resources = { requests: { cpu: '1', memory: '1Gi' } };
  const containers = [{ name: 'app', image: 'nginx', resources }];
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers } };
  const ask = { type: 'ASK', ask: { method: 'POST', path: PODS, body } } as const;
  cluster.send('kubectl/kubectl', ask);
}

function getPod(cluster: KubeCluster, name: string): Pod {
  const [pod] = cluster.listStored<Pod>(`/registry/pods/default/${name}`);
  if (pod === undefined) throw new Error(`there is no pod ${name}`);
  return pod;
}

const isBound = (name: string) => (cluster: KubeCluster) =>
  (getPod(cluster, name).spec.nodeName ?? '') !== '';

/** Returns the Events about a pod, oldest first. */
function getEventMessages(cluster: KubeCluster, name: string): string[] {
  return cluster
    .listStored<KubeEvent>('/registry/events/default/')
    .filter(({ involvedObject }) => involvedObject.name === name)
    .map(({ reason, message }) => `${reason}: ${message}`);
}

/** Returns the simulation events in which a scheduler recorded a note with this reason. */
function findSchedulerEvents({ events }: KubeCluster, reason: string): KubeCluster['events'] {
  return events.filter(hasSchedulerNote(reason));
}

function hasSchedulerNote(reason: string): (event: SimEvent) => boolean {
  return ({ to, notes }) =>
    to.startsWith('scheduler/') && notes.some((note) => note.reason === reason);
}

/** Returns the times of the scheduler's notes with this reason, in seconds. */
function getNoteTimes(cluster: KubeCluster, reason: string): number[] {
  return findSchedulerEvents(cluster, reason).map(({ at }) => at / 1_000_000);
}

it('binds an unscheduled pod and records a Scheduled event', () => {
  const cluster = createEmptyCluster();
  addNode(cluster, 'node-a');
  addPod(cluster, 'web', '500m');
  cluster.runUntilTrue(isBound('web'), 1);
  cluster.runFor(1);
  expect(getPod(cluster, 'web').status.conditions).toMatchObject([
    { type: 'PodScheduled', status: 'True' },
  ]);
  expect(getEventMessages(cluster, 'web')).toEqual([
    'Scheduled: Successfully assigned default/web to node-a',
  ]);
});

it('prefers the emptier node, counting assumed pods', () => {
  const cluster = createEmptyCluster();
  for (const name of ['node-a', 'node-b', 'node-c']) addNode(cluster, name);
  // The scheduler does not wait for earlier bindings to finish.
  for (const name of ['one', 'two', 'three']) sendPod(cluster, name);
  cluster.runFor(1);
  const nodes = cluster.listStored<Pod>('/registry/pods/').map(({ spec }) => spec.nodeName);
  expect([...nodes].sort()).toEqual(['node-a', 'node-b', 'node-c']);
});

it('explains why a pod is unschedulable, and binds it when a node with capacity is added', () => {
  const cluster = createEmptyCluster();
  addNode(cluster, 'node-a', { taints: [{ key: 'team', value: 'x', effect: 'NoSchedule' }] });
  addNode(cluster, 'node-b');
  addNode(cluster, 'node-c', { unschedulable: true });
  addPod(cluster, 'old', '1');
  addPod(cluster, 'big', '1500m');
  cluster.runFor(1);
  const message =
    '0/3 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s), ' +
    '1 node(s) were unschedulable. no new claims to deallocate, preemption: 0/3 nodes are ' +
    'available: 1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling.';
  expect(getEventMessages(cluster, 'big')).toEqual([`FailedScheduling: ${message}`]);
  expect(getPod(cluster, 'big').status.conditions).toMatchObject([
    { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message },
  ]);
  // No relevant cluster event happens, so the pod is not retried.
  cluster.runFor(20);
  expect(findSchedulerEvents(cluster, 'unschedulable')).toHaveLength(1);
  addNode(cluster, 'node-d');
  cluster.runUntilTrue(isBound('big'), 1);
  expect(getPod(cluster, 'big').spec.nodeName).toBe('node-d');
});

it('uses the messages of older releases', () => {
  const cluster = createEmptyCluster({ kubeVersion: '1.33.4' });
  addNode(cluster, 'node-a', { taints: [{ key: 'team', value: 'x', effect: 'NoSchedule' }] });
  addPod(cluster, 'web', '1');
  cluster.runFor(1);
  expect(getEventMessages(cluster, 'web')).toEqual([
    'FailedScheduling: 0/1 nodes are available: 1 node(s) had untolerated taint {team: x}. ' +
      'preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.',
  ]);
});

it('retries after 1, 2, 4, 8 and 10 seconds while there are no nodes', () => {
  const cluster = createEmptyCluster();
  addPod(cluster, 'web', '1');
  cluster.runFor(27);
  const tries = getNoteTimes(cluster, 'unschedulable');
  // The backoff queue is flushed once a second, so a retry can be up to a second late.
  [1, 2, 4, 8].forEach((backoff, i) => {
    const wait = (tries[i + 1] ?? 0) - (tries[i] ?? 0);
    expect(wait).toBeGreaterThan(backoff);
    expect(wait).toBeLessThan(backoff + 1.01);
  });
  // The second Event is separate because the pod has gained a condition. Later ones form a series.
  const storedEvents = cluster.listStored<KubeEvent>('/registry/events/default/');
  expect(storedEvents.map(({ message, series }) => [message, series?.count])).toEqual([
    ['no nodes available to schedule pods', undefined],
    ['no nodes available to schedule pods', 2],
  ]);
  // A node is added, but the pod still has to wait out its backoff.
  addNode(cluster, 'node-a');
  const came = cluster.now;
  cluster.runUntilTrue(isBound('web'), 11);
  expect(cluster.now - came).toBeGreaterThan(1);
});

it('ignores a pod that names another scheduler', () => {
  const cluster = createEmptyCluster();
  addNode(cluster, 'node-a');
  addPod(cluster, 'web', '1', { schedulerName: 'packer' });
  cluster.runFor(60);
  expect(isBound('web')(cluster)).toBe(false);
  expect(getEventMessages(cluster, 'web')).toEqual([]);
});

it('does not try a pod until its last scheduling gate is removed', () => {
  const cluster = createEmptyCluster();
  addNode(cluster, 'node-a');
  addPod(cluster, 'web', '1', { schedulingGates: [{ name: 'example.com/quota' }] });
  cluster.runFor(10);
  expect(getEventMessages(cluster, 'web')).toEqual([]);
  cluster.request('PATCH', `${PODS}/web`, { spec: { schedulingGates: null } });
  cluster.runUntilTrue(isBound('web'), 1);
});

it('preempts lower-priority pods for a higher-priority one', () => {
  const cluster = createEmptyCluster();
  addNode(cluster, 'node-a');
  addPod(cluster, 'small', '500m');
  addPod(cluster, 'large', '1500m');
  cluster.runUntilTrue(isBound('large'));
  const priorityClassName = 'system-cluster-critical';
  const { uid } = addPod(cluster, 'vital', '1500m', { priorityClassName }).metadata;
  cluster.runFor(1);
  expect(getPod(cluster, 'vital').status.nominatedNodeName).toBe('node-a');
  const victim = getPod(cluster, 'large');
  expect(victim.metadata.deletionTimestamp).toBeDefined();
  expect(victim.status.conditions).toContainEqual(
    expect.objectContaining({ type: 'DisruptionTarget', reason: 'PreemptionByScheduler' }),
  );
  expect(getEventMessages(cluster, 'large')).toContain(
    `Preempted: Preempted by pod ${uid} on node node-a`,
  );
  expect(getPod(cluster, 'small').metadata.deletionTimestamp).toBeUndefined();
  // Stand in for the kubelet, which deletes the pod once its containers have exited.
  cluster.request('DELETE', `${PODS}/large`, { gracePeriodSeconds: 0 });
  cluster.runUntilTrue(isBound('vital'), 2);
});

/** Short name of etcd's leader. */
function getEtcdLeader({ world }: KubeCluster): string | undefined {
  return listMembers(world).find(({ raft }) => raft.role === 'leader')?.config.name;
}

/**
 * Creates a cluster whose API server talks to an etcd follower, which forwards writes to the
 * leader.
 */
function createClusterOnFollower(): KubeCluster {
  for (let seed = 1; ; seed += 1) {
    const cluster = createEmptyCluster({ cluster: { nodes: 0, etcd: { members: 3 } }, seed });
    const server = cluster.world.entities.get('apiserver/apiserver')?.state as ApiServerState;
    const { endpoints, at } = server.etcd;
    if (endpoints[at] !== `etcd/${getEtcdLeader(cluster)}`) return cluster;
  }
}

it("binds later by etcd's request timeout when the etcd leader is lost", () => {
  const baseline = createClusterOnFollower();
  addNode(baseline, 'node-a');
  sendPod(baseline, 'web');
  baseline.runUntilEvent(hasSchedulerNote('scheduled'));
  const failed = baseline.fork();
  failed.send(`etcd/${getEtcdLeader(failed)}`, STOP);
  const [decided = 0] = getNoteTimes(baseline, 'scheduled');
  for (const current of [baseline, failed]) current.runUntilEvent(hasSchedulerNote('bound'));
  const [rejected = 0] = getNoteTimes(failed, 'bindingRejected');
  expect(rejected - decided).toBeCloseTo(7, 1);
  expect(getEventMessages(failed, 'web')).toEqual([
    expect.stringMatching(/^FailedScheduling: running Bind plugin "DefaultBinder": etcdserver: /),
  ]);
  // After an error the pod waits out its full backoff. The retry then takes as long as an
  // undisturbed attempt.
  const [again = 0] = getNoteTimes(failed, 'scheduled');
  expect(again).toBeGreaterThan(rejected + 1);
  expect(again).toBeLessThan(rejected + 2);
  expect(failed.now - again).toBeCloseTo(baseline.now - decided, 1);
});

it('schedules the pod after a restart in the middle of a cycle', () => {
  const cluster = createEmptyCluster();
  addNode(cluster, 'node-a');
  sendPod(cluster, 'web');
  // Wait until the scheduling cycle has started.
  cluster.runUntilEvent(hasSchedulerNote('transition'));
  cluster.send(SCHEDULER, STOP);
  cluster.runFor(5);
  expect(isBound('web')(cluster)).toBe(false);
  cluster.send(SCHEDULER, { type: 'START' });
  cluster.runUntilTrue(isBound('web'), 30);
});

it('runs in only one replica at a time', () => {
  const cluster = createEmptyCluster({ cluster: { nodes: 0, scheduler: { replicas: 2 } } });
  addNode(cluster, 'node-a');
  const leading = findSchedulerEvents(cluster, 'elected')[0]?.to ?? '';
  cluster.send(leading, STOP);
  addPod(cluster, 'web', '1');
  const since = cluster.now;
  cluster.runUntilTrue(isBound('web'), 30);
  // The lease has to expire first.
  expect(cluster.now - since).toBeGreaterThan(10);
  expect(findSchedulerEvents(cluster, 'scheduled')[0]?.to).not.toBe(leading);
});
