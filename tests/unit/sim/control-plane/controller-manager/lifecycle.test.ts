/**
 * Tests how controllers handle unreachable nodes and deleted namespaces, with simulated kubelets
 * running.
 */

import { describe, expect, it } from 'vitest';
import type { SimEvent } from '../../../../../src/sim/base/kernel/types';
import { cloudObserver } from '../../../../../src/sim/control-plane/cloud-controller-manager/observer';
import { createControllersObserver } from '../../../../../src/sim/control-plane/controller-manager/observer';
import { isReady } from '../../../../../src/sim/kube/api/conditions';
import type { Node, Pod } from '../../../../../src/sim/kube/api/types';
import { STRATEGIC_PATCH_HEADERS } from '../../../../../src/sim/kube/controller-runtime/controllerRef';
import { isPodActive } from '../../../../../src/sim/kube/controller-runtime/pods';
import { getCausalAncestors, KubeCluster, webDeployment } from '../../../../support/kubeCluster';

/**
 * Creates a cluster with one pod on each node. The tests run for minutes, so etcd has one member
 * and slow timers.
 */
function createCluster(nodes: number | readonly object[], pod: object = {}): KubeCluster {
  const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };
  const cluster = new KubeCluster({ cluster: { nodes, etcd }, ready: 15 });
  const replicas = typeof nodes === 'number' ? nodes : nodes.length;
  cluster.runCommand({ do: 'apply', objects: [webDeployment(replicas, 'nginx:1', pod)] });
  cluster.runFor(5);
  return cluster;
}
const SHORT_TOLERATION = {
  tolerations: [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 40 }],
};

const pods = (cluster: KubeCluster) => cluster.listStored<Pod>('/registry/pods/');
const nodes = (cluster: KubeCluster) => cluster.listStored<Node>('/registry/minions/');
const getReadyPodNodes = (cluster: KubeCluster) =>
  pods(cluster)
    .filter(isReady)
    .map(({ spec }) => spec.nodeName)
    .sort();
const getTaintEffects = (cluster: KubeCluster) =>
  nodes(cluster)
    .flatMap(({ spec }) => spec.taints ?? [])
    .map(({ effect }) => effect)
    .sort();
const findEventsWithNote = ({ events }: KubeCluster, reason: string) =>
  events.filter(({ notes }) => notes.some((item) => item.reason === reason));
const isolate = (cluster: KubeCluster, letters: string) => {
  for (const letter of letters) cluster.runAction({ do: 'isolate', target: `node-${letter}` });
};
const taint = (cluster: KubeCluster, key: string) =>
  cluster.request(
    'PATCH',
    '/api/v1/nodes/node-b',
    { spec: { taints: [{ key, effect: 'NoExecute' }] } },
    STRATEGIC_PATCH_HEADERS,
  );

/**
 * Asserts that the last `reason` event is shown as a decision and descends from the last `cause`
 * event. Returns the seconds between them.
 */
function measureCausalDelay(cluster: KubeCluster, reason: string, cause: string): number {
  const [late, early] = [reason, cause].map((item) => findEventsWithNote(cluster, item).at(-1)) as [
    SimEvent,
    SimEvent,
  ];
  expect(createControllersObserver('controllers', cloudObserver).describe(late)).toMatchObject({
    shape: 'decision',
    visible: true,
  });
  expect(
    getCausalAncestors(cluster.events, late).has(early.id),
    `${cause} leads to ${reason}`,
  ).toBe(true);
  return Math.round((late.at - early.at) / 1_000_000);
}

describe('an unreachable node', () => {
  it('is noticed after 50 s, and its pod is replaced 300 s later and removed once the node is tainted out-of-service', () => {
    const cluster = createCluster(2);
    cluster.runFor(10);
    cluster.runAction({ do: 'crash', target: 'node-b', signal: 'KILL' });
    cluster.runFor(56);
    expect(getReadyPodNodes(cluster)).toEqual(['node-a']);
    expect(getTaintEffects(cluster)).toEqual(['NoExecute', 'NoSchedule']);
    const [silent] = findEventsWithNote(cluster, 'nodeSilent') as [SimEvent];
    const lastHeartbeat = cluster.events[Math.min(...silent.causes)] as SimEvent;
    expect(
      createControllersObserver('controllers', cloudObserver).describe(lastHeartbeat),
    ).toMatchObject({
      label: expect.stringContaining('Lease node-b'),
      visible: false,
    });
    expect(silent.at - lastHeartbeat.at).toBeGreaterThan(50_000_000);
    cluster.runFor(305);
    expect(measureCausalDelay(cluster, 'evicted', 'nodeSilent')).toBe(300);
    expect(getReadyPodNodes(cluster)).toEqual(['node-a', 'node-a']);
    expect(pods(cluster)).toHaveLength(3);
    taint(cluster, 'node.kubernetes.io/out-of-service');
    cluster.runFor(21);
    expect(pods(cluster)).toHaveLength(2);
  });

  it('keeps its pod if it is back in time', () => {
    const cluster = createCluster(2);
    isolate(cluster, 'b');
    cluster.runFor(60);
    cluster.runAction({ do: 'reconnect', from: 'node-b', to: null, oneWay: false });
    cluster.runFor(70);
    expect(getTaintEffects(cluster)).toEqual([]);
    expect(findEventsWithNote(cluster, 'evictionCancelled')).toHaveLength(1);
    expect(pods(cluster).filter(isPodActive)).toHaveLength(2);
    expect(getReadyPodNodes(cluster)).toEqual(['node-a', 'node-b']);
  });

  it('has its toleration timer restarted by a new leader', () => {
    const cluster = createCluster(2, SHORT_TOLERATION);
    isolate(cluster, 'b');
    cluster.runFor(60);
    cluster.send('controllers/controller-manager', { type: 'EXIT' });
    cluster.runFor(65);
    expect(measureCausalDelay(cluster, 'evicted', 'elected')).toBe(40);
  });
});

describe('many unreachable nodes', () => {
  it('have their pods evicted 10 s apart, and not at all once they are most of their zone', () => {
    const cluster = createCluster(4, SHORT_TOLERATION);
    isolate(cluster, 'ab');
    cluster.runFor(25);
    isolate(cluster, 'c');
    cluster.runFor(110);
    const times = findEventsWithNote(cluster, 'evicted').map(({ at }) => at / 1_000_000);
    expect(times.map((at) => Math.round(at - (times[0] ?? 0)))).toEqual([0, 10]);
    expect(nodes(cluster).filter(isReady)).toHaveLength(1);
  });

  it('keep their pods while they are most of their zone, and lose them when one is back', () => {
    const cluster = createCluster(5, SHORT_TOLERATION);
    isolate(cluster, 'abc');
    cluster.runFor(110);
    expect(getReadyPodNodes(cluster)).toEqual(['node-d', 'node-e']);
    expect(getTaintEffects(cluster)).toEqual(['NoSchedule', 'NoSchedule', 'NoSchedule']);
    expect(pods(cluster).map(isPodActive)).toEqual(Array(5).fill(true));
    cluster.runAction({ do: 'reconnect', from: 'node-c', to: null, oneWay: false });
    cluster.runFor(100);
    expect(findEventsWithNote(cluster, 'evicted')).toHaveLength(2);
  });

  it('lose their pods if they are a whole zone and another zone is healthy', () => {
    const zones = [...'abcd'].map((letter) => ({
      name: `node-${letter}`,
      labels: { 'topology.kubernetes.io/zone': letter === 'd' ? 'west' : 'east' },
    }));
    const cluster = createCluster(zones, SHORT_TOLERATION);
    const stranded = pods(cluster).filter(({ spec }) => spec.nodeName !== 'node-d');
    isolate(cluster, 'abc');
    cluster.runFor(125);
    expect(stranded.length).toBeGreaterThan(1);
    expect(findEventsWithNote(cluster, 'evicted')).toHaveLength(stranded.length);
    expect(getReadyPodNodes(cluster)).toEqual(Array(4).fill('node-d'));
  });

  it('keep their pods if all nodes are unreachable', () => {
    const cluster = createCluster(2, SHORT_TOLERATION);
    isolate(cluster, 'a');
    cluster.runFor(15);
    isolate(cluster, 'b');
    cluster.runFor(100);
    expect(measureCausalDelay(cluster, 'evictionCancelled', 'zoneState')).toBe(0);
    expect(getTaintEffects(cluster)).toEqual(['NoSchedule', 'NoSchedule']);
    expect(findEventsWithNote(cluster, 'evicted')).toEqual([]);
  });
});

it('a NoExecute taint immediately evicts pods that do not tolerate it', () => {
  const cluster = createCluster(2);
  taint(cluster, 'x');
  cluster.runFor(5);
  expect(measureCausalDelay(cluster, 'evicted', 'asked')).toBe(0);
  expect(getReadyPodNodes(cluster)).toEqual(['node-a', 'node-a']);
});

it("a pod is ready only while its readiness gate's condition is true", () => {
  const type = 'a.io/registered';
  const cluster = createCluster(1, { readinessGates: [{ conditionType: type }] });
  const ready = () => pods(cluster)[0]?.status.conditions?.find((item) => item.type === 'Ready');
  const after = (status: string) => {
    const path = `/api/v1/namespaces/default/pods/${pods(cluster)[0]?.metadata.name}/status`;
    cluster.request(
      'PATCH',
      path,
      { status: { conditions: [{ type, status }] } },
      STRATEGIC_PATCH_HEADERS,
    );
    cluster.runFor(0.5);
    return ready()?.message ?? ready()?.status;
  };
  expect(ready()).toMatchObject({
    reason: 'ReadinessGatesNotReady',
    message: `corresponding condition of pod readiness gate "${type}" does not exist.`,
  });
  expect(['True', 'False'].map(after)).toEqual([
    'True',
    `the status of pod readiness gate "${type}" is not "True", but False`,
  ]);
});

it('pods of a deleted node are garbage-collected after the quarantine period', () => {
  const cluster = createCluster(2);
  cluster.request('DELETE', '/api/v1/nodes/node-b');
  cluster.runFor(65);
  expect(measureCausalDelay(cluster, 'podCollected', 'asked')).toBeGreaterThanOrEqual(40);
  expect(findEventsWithNote(cluster, 'collected'), 'its lease').toHaveLength(1);
  expect(getReadyPodNodes(cluster)).toEqual(['node-a', 'node-a']);
});

it.each([
  [0, 5],
  [2, 10],
])('a namespace with %i pods is deleted with its contents after %i s', (replicas, seconds) => {
  const cluster = createCluster(1);
  const metadata = { name: 'e' };
  cluster.create('/api/v1/namespaces', { metadata });
  cluster.create('/apis/apps/v1/namespaces/e/deployments', webDeployment(replicas));
  cluster.create('/apis/coordination.k8s.io/v1/namespaces/e/leases', { metadata, spec: {} });
  cluster.create('/api/v1/namespaces/e/services', { metadata, spec: { ports: [{ port: 80 }] } });
  cluster.runFor(3);
  cluster.request('DELETE', '/api/v1/namespaces/e');
  cluster.runFor(11);
  expect(measureCausalDelay(cluster, 'emptied', 'asked')).toBe(seconds);
  const left = cluster
    .listStored('/registry/')
    .filter((item) => (item.metadata.namespace ?? item.metadata.name) === 'e');
  expect(left).toEqual([]);
  expect(getReadyPodNodes(cluster)).toEqual(['node-a']);
});

it('a manually created node has its full capacity allocatable and gets the beta labels', () => {
  const cluster = new KubeCluster({ cluster: { nodes: 0, etcd: { members: 1 } } });
  const metadata = { name: 'n', labels: { 'kubernetes.io/arch': 'arm64' } };
  cluster.create('/api/v1/nodes', { metadata, status: { capacity: { cpu: '2' } } });
  cluster.runFor(1);
  expect(nodes(cluster)).toMatchObject([
    {
      metadata: { labels: { 'beta.kubernetes.io/arch': 'arm64' } },
      status: { allocatable: { cpu: '2' } },
    },
  ]);
});
