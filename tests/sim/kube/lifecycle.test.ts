import { describe, expect, it } from 'vitest';
import { controllersSeen } from '../../../src/components/controllers/observe';
import { STRATEGIC } from '../../../src/components/controllers/sim/machinery/owning';
import { isActive, isReady } from '../../../src/components/controllers/sim/machinery/pods';
import type { SimEvent } from '../../../src/kernel/types';
import type { Node, Pod } from '../../../src/kube/types';
import { KubeCluster, upstream, web } from '../../support/kubeCluster';

/** What controllers do about nodes that fall silent and namespaces that go, with real kubelets around them. */

/** A pod on each node. Minutes pass here: etcd has one member, which seldom looks at its clock. */
function clusterOf(nodes: number | readonly object[], pod: object = {}): KubeCluster {
  const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };
  const cluster = new KubeCluster({ cluster: { nodes, etcd }, ready: 15 });
  const replicas = typeof nodes === 'number' ? nodes : nodes.length;
  cluster.type({ do: 'apply', objects: [web(replicas, 'nginx:1', pod)] });
  cluster.for(5);
  return cluster;
}
const IMPATIENT = {
  tolerations: [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 40 }],
};

const pods = (cluster: KubeCluster) => cluster.stored<Pod>('/registry/pods/');
const nodes = (cluster: KubeCluster) => cluster.stored<Node>('/registry/minions/');
const readyOn = (cluster: KubeCluster) =>
  pods(cluster)
    .filter(isReady)
    .map(({ spec }) => spec.nodeName)
    .sort();
const effects = (cluster: KubeCluster) =>
  nodes(cluster)
    .flatMap(({ spec }) => spec.taints ?? [])
    .map(({ effect }) => effect)
    .sort();
const told = ({ events }: KubeCluster, reason: string) =>
  events.filter(({ notes }) => notes.some((one) => one.reason === reason));
const isolate = (cluster: KubeCluster, letters: string) => {
  for (const letter of letters) cluster.act({ do: 'isolate', target: `node-${letter}` });
};
const taint = (cluster: KubeCluster, key: string) =>
  cluster.ask(
    'PATCH',
    '/api/v1/nodes/node-b',
    { spec: { taints: [{ key, effect: 'NoExecute' }] } },
    STRATEGIC,
  );

/** The last decision of that name is on the timeline, and leads back to the last of another; gives the seconds between. */
function secondsTo(cluster: KubeCluster, reason: string, cause: string): number {
  const [late, early] = [reason, cause].map((one) => told(cluster, one).at(-1)) as [
    SimEvent,
    SimEvent,
  ];
  expect(controllersSeen.describe(late)).toMatchObject({ shape: 'decision', visible: true });
  expect(upstream(cluster.events, late).has(early.id), `${cause} leads to ${reason}`).toBe(true);
  return Math.round((late.at - early.at) / 1_000_000);
}

describe('a silent node', () => {
  it('is noticed after 50 s, and its pod replaced 300 s later and removed when somebody vouches for it', () => {
    const cluster = clusterOf(2);
    cluster.for(10);
    cluster.act({ do: 'crash', target: 'node-b', signal: 'KILL' });
    cluster.for(56);
    expect(readyOn(cluster)).toEqual(['node-a']);
    expect(effects(cluster)).toEqual(['NoExecute', 'NoSchedule']);
    const [silent] = told(cluster, 'nodeSilent') as [SimEvent];
    const beat = cluster.events[Math.min(...silent.causes)] as SimEvent;
    expect(controllersSeen.describe(beat)).toMatchObject({
      label: expect.stringContaining('Lease node-b'),
      visible: false,
    });
    expect(silent.at - beat.at).toBeGreaterThan(50_000_000);
    cluster.for(305);
    expect(secondsTo(cluster, 'evicted', 'nodeSilent')).toBe(300);
    expect(readyOn(cluster)).toEqual(['node-a', 'node-a']);
    expect(pods(cluster)).toHaveLength(3);
    taint(cluster, 'node.kubernetes.io/out-of-service');
    cluster.for(21);
    expect(pods(cluster)).toHaveLength(2);
  });

  it('keeps its pod if it is back in time', () => {
    const cluster = clusterOf(2);
    isolate(cluster, 'b');
    cluster.for(60);
    cluster.act({ do: 'mend', from: 'node-b', to: null, oneWay: false });
    cluster.for(70);
    expect(effects(cluster)).toEqual([]);
    expect(told(cluster, 'evictionCancelled')).toHaveLength(1);
    expect(pods(cluster).filter(isActive)).toHaveLength(2);
    expect(readyOn(cluster)).toEqual(['node-a', 'node-b']);
  });

  it('has its time counted anew by a new leader', () => {
    const cluster = clusterOf(2, IMPATIENT);
    isolate(cluster, 'b');
    cluster.for(60);
    cluster.tell('controllers/controller-manager', { type: 'EXIT' });
    cluster.for(65);
    expect(secondsTo(cluster, 'evicted', 'elected')).toBe(40);
  });
});

describe('many silent nodes', () => {
  it('lose their pods 10 s after each other, and not at all once they are most of their zone', () => {
    const cluster = clusterOf(4, IMPATIENT);
    isolate(cluster, 'ab');
    cluster.for(25);
    isolate(cluster, 'c');
    cluster.for(110);
    const times = told(cluster, 'evicted').map(({ at }) => at / 1_000_000);
    expect(times.map((at) => Math.round(at - (times[0] ?? 0)))).toEqual([0, 10]);
    expect(nodes(cluster).filter(isReady)).toHaveLength(1);
  });

  it('keep their pods while they are most of their zone, and lose them when one is back', () => {
    const cluster = clusterOf(5, IMPATIENT);
    isolate(cluster, 'abc');
    cluster.for(110);
    expect(readyOn(cluster)).toEqual(['node-d', 'node-e']);
    expect(effects(cluster)).toEqual(['NoSchedule', 'NoSchedule', 'NoSchedule']);
    expect(pods(cluster).map(isActive)).toEqual(Array(5).fill(true));
    cluster.act({ do: 'mend', from: 'node-c', to: null, oneWay: false });
    cluster.for(100);
    expect(told(cluster, 'evicted')).toHaveLength(2);
  });

  it('lose their pods if they are a whole zone, and another is there', () => {
    const zones = [...'abcd'].map((letter) => ({
      name: `node-${letter}`,
      labels: { 'topology.kubernetes.io/zone': letter === 'd' ? 'west' : 'east' },
    }));
    const cluster = clusterOf(zones, IMPATIENT);
    const stranded = pods(cluster).filter(({ spec }) => spec.nodeName !== 'node-d');
    isolate(cluster, 'abc');
    cluster.for(125);
    expect(stranded.length).toBeGreaterThan(1);
    expect(told(cluster, 'evicted')).toHaveLength(stranded.length);
    expect(readyOn(cluster)).toEqual(Array(4).fill('node-d'));
  });

  it('keep their pods if no node at all is heard', () => {
    const cluster = clusterOf(2, IMPATIENT);
    isolate(cluster, 'a');
    cluster.for(15);
    isolate(cluster, 'b');
    cluster.for(100);
    expect(secondsTo(cluster, 'evictionCancelled', 'zoneState')).toBe(0);
    expect(effects(cluster)).toEqual(['NoSchedule', 'NoSchedule']);
    expect(told(cluster, 'evicted')).toEqual([]);
  });
});

it('a NoExecute taint drives out at once who does not tolerate it', () => {
  const cluster = clusterOf(2);
  taint(cluster, 'x');
  cluster.for(5);
  expect(secondsTo(cluster, 'evicted', 'asked')).toBe(0);
  expect(readyOn(cluster)).toEqual(['node-a', 'node-a']);
});

it('a pod is ready only while its readiness gate says so', () => {
  const type = 'a.io/registered';
  const cluster = clusterOf(1, { readinessGates: [{ conditionType: type }] });
  const ready = () => pods(cluster)[0]?.status.conditions?.find((one) => one.type === 'Ready');
  const after = (status: string) => {
    const path = `/api/v1/namespaces/default/pods/${pods(cluster)[0]?.metadata.name}/status`;
    cluster.ask('PATCH', path, { status: { conditions: [{ type, status }] } }, STRATEGIC);
    cluster.for(0.5);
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

it('pods of a node that is deleted go after their quarantine', () => {
  const cluster = clusterOf(2);
  cluster.ask('DELETE', '/api/v1/nodes/node-b');
  cluster.for(65);
  expect(secondsTo(cluster, 'podCollected', 'asked')).toBeGreaterThanOrEqual(40);
  expect(told(cluster, 'collected'), 'its lease').toHaveLength(1);
  expect(readyOn(cluster)).toEqual(['node-a', 'node-a']);
});

it.each([
  [0, 5],
  [2, 10],
])('a namespace with %i pods is gone after %i s, with all that was in it', (replicas, seconds) => {
  const cluster = clusterOf(1);
  const metadata = { name: 'e' };
  cluster.create('/api/v1/namespaces', { metadata });
  cluster.create('/apis/apps/v1/namespaces/e/deployments', web(replicas));
  cluster.create('/apis/coordination.k8s.io/v1/namespaces/e/leases', { metadata, spec: {} });
  cluster.create('/api/v1/namespaces/e/services', { metadata, spec: { ports: [{ port: 80 }] } });
  cluster.for(3);
  cluster.ask('DELETE', '/api/v1/namespaces/e');
  cluster.for(11);
  expect(secondsTo(cluster, 'emptied', 'asked')).toBe(seconds);
  const left = cluster
    .stored('/registry/')
    .filter((one) => (one.metadata.namespace ?? one.metadata.name) === 'e');
  expect(left).toEqual([]);
  expect(readyOn(cluster)).toEqual(['node-a']);
});

it('a node made by hand offers all that it has, and gets its beta labels', () => {
  const cluster = new KubeCluster({ cluster: { nodes: 0, etcd: { members: 1 } } });
  const metadata = { name: 'n', labels: { 'kubernetes.io/arch': 'arm64' } };
  cluster.create('/api/v1/nodes', { metadata, status: { capacity: { cpu: '2' } } });
  cluster.for(1);
  expect(nodes(cluster)).toMatchObject([
    {
      metadata: { labels: { 'beta.kubernetes.io/arch': 'arm64' } },
      status: { allocatable: { cpu: '2' } },
    },
  ]);
});
