import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { readDocument } from '../../../../../src/scenario/read/readDocument';
import type { ApiServerState } from '../../../../../src/sim/control-plane/apiserver/types';
import type { ApiRequest } from '../../../../../src/sim/kube/api/api';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { readUsage } from '../../../../../src/sim/nodes/kubelet/programUsage';
import { KubeCluster } from '../../../../support/kubeCluster';

const LIST_PODS = { verb: 'list', resource: 'pods', resourceVersion: 0, every: '5s' };
const MEBIBYTE = 2 ** 20;

const createPod = (name: string, spec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: { nodeName: 'node-a', containers: [{ name, image: name }], ...spec },
});

/** Lets every ServiceAccount read and write in all namespaces. */
const READERS = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  metadata: { name: 'readers' },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'edit' },
  subjects: [{ kind: 'Group', name: 'system:serviceaccounts' }],
};

/** 200 agents and 10,000 other pods. The agents start at 8 s, and the cluster runs for 4 s more. */
function startAgents(request: object, cluster: object = {}, kubeVersion = '1.34') {
  const running = new KubeCluster({
    kubeVersion,
    cluster: {
      nodes: 1,
      etcd: { members: 1 },
      requestCosts: { from: '7s' },
      standsFor: { worker: 200, objects: [{ kind: 'Pod', name: 'web', count: 10_000 }] },
      images: { agent: { size: '1M', apiRequests: [request], env: { NODE: 'node-b' } } },
      ...cluster,
    },
    objects: [READERS, createPod('web')],
    ready: 8,
  });
  running.create('/api/v1/namespaces/default/pods', createPod('agent'));
  running.runFor(4);
  return running;
}

const getServer = (cluster: KubeCluster) =>
  cluster.getState<ApiServerState>(cluster.findEntityIds(/^apiserver\//)[0] ?? '');
const getLimit = (cluster: KubeCluster) =>
  getServer(cluster).fairness.levels.find(({ name }) => name === 'workload-low')?.seats;
const getUsage = (cluster: KubeCluster) => getServer(cluster).load?.usage;
const listNotes = (cluster: KubeCluster, reason: string) =>
  cluster.events.flatMap(({ notes }) => notes.filter((note) => note.reason === reason));

/** Returns the CPU seconds that the server uses in the next seconds. */
function measureCpu(cluster: KubeCluster, seconds: number): number {
  const before = getServer(cluster).load?.cpuMicros ?? 0;
  cluster.runFor(seconds);
  return ((getServer(cluster).load?.cpuMicros ?? 0) - before) / 1_000_000;
}

describe('an agent on every node that lists all pods', () => {
  test('is counted among the stored objects with all that it stands for', () => {
    const cluster = startAgents({ ...LIST_PODS, atStart: false, every: '1h' });
    const metrics = String(cluster.request('GET', '/metrics').body);
    expect(metrics).toContain('apiserver_storage_objects{resource="pods"} 10200\n');
    expect(metrics).toContain('apiserver_storage_objects{resource="nodes"} 200\n');
  });

  test('fills its level and the CPU, and what waits for 15 s gets 429 and is retried alone', () => {
    const cluster = startAgents(LIST_PODS);
    expect(getServer(cluster).occupancyByLevel['workload-low']?.taken).toBe(getLimit(cluster));
    expect(getUsage(cluster)?.milliCpu).toBe(4_000);
    cluster.runFor(25);
    expect(listNotes(cluster, 'turnedAway')[0]?.data).toMatchObject({
      level: 'workload-low',
      why: 'time-out',
    });
    const retried = cluster.events.flatMap(({ body }) => (body as ApiRequest).copies ?? []);
    const { rejected } = getServer(cluster).counters;
    expect(rejected.map(({ value }) => value)).toEqual([retried[0]]);
    expect(retried[0]).toBeLessThan(200);
  });

  test('stops loading the server when its pod is deleted, or loses its rights', () => {
    for (const path of [
      '/api/v1/namespaces/default/pods/agent',
      '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/readers',
    ]) {
      const cluster = startAgents(LIST_PODS);
      cluster.request('DELETE', path);
      cluster.runFor(10);
      expect(measureCpu(cluster, 10)).toBeLessThan(3);
      expect(getServer(cluster).occupancyByLevel['workload-low']?.taken).toBe(0);
    }
  });

  test('costs little with a selector from its environment, or as a watch', () => {
    const selective = startAgents({ ...LIST_PODS, fieldSelector: 'spec.nodeName=$(NODE)' });
    expect(measureCpu(selective, 10)).toBeLessThan(3);
    expect(listNotes(selective, 'replied').map(({ data }) => data.path)).toContain(
      '/api/v1/pods?fieldSelector=spec.nodeName%3Dnode-b&resourceVersion=0',
    );
    const watching = startAgents({
      verb: 'watch',
      resource: 'pods',
      fieldSelector: 'spec.nodeName=node-a',
    });
    expect(measureCpu(watching, 10)).toBeLessThan(3);
    const countWatches = () =>
      [...getServer(watching).watchers.values()].flat().filter(({ sender }) => sender?.pod).length;
    expect(countWatches()).toBe(1);
    watching.request('DELETE', '/api/v1/namespaces/default/pods/agent');
    watching.runFor(5);
    expect(countWatches()).toBe(0);
  });

  test('needs memory only before lists are streamed, and too much of it restarts the server', () => {
    const getPeak = (version: string) => {
      const cluster = startAgents(LIST_PODS, {}, version);
      cluster.runFor(1);
      return (getUsage(cluster)?.bytes ?? 0) - (getServer(cluster).load?.cacheBytes ?? 0);
    };
    expect(getPeak('1.34')).toBeLessThan(2 * MEBIBYTE);
    expect(getPeak('1.32')).toBeGreaterThan(200 * MEBIBYTE);
    const small = startAgents(LIST_PODS, { requestCosts: { from: '7s', memory: '512Mi' } }, '1.32');
    small.runFor(6);
    expect(listNotes(small, 'exited')[0]?.data).toEqual({ why: 'OOMKilled' });
    expect(listNotes(small, 'watchFailed').length).toBeGreaterThan(0);
  });
});

test('without queues, the copies that find no seat within a second get 429', () => {
  const flags = { 'enable-priority-and-fairness': false, 'max-requests-inflight': 20 };
  const cluster = startAgents(LIST_PODS, { apiserver: { flags } });
  cluster.runFor(4);
  const rejection = listNotes(cluster, 'turnedAway').find(({ data }) => data.level === 'readOnly');
  expect(rejection?.data.why).toBe('concurrency-limit');
});

test('a request that times out frees the CPU', () => {
  const cluster = startAgents({ verb: 'list', resource: 'pods', timeout: '2s', backoff: '1h' });
  cluster.runFor(1);
  expect(listNotes(cluster, 'replied').some(({ data }) => data.code === 504)).toBe(true);
  expect(getServer(cluster).load?.jobs.filter(({ threads }) => threads > 1)).toEqual([]);
});

test('a change costs the server for each of its real watchers', () => {
  const cluster = startAgents({ verb: 'watch', resource: 'pods', labelSelector: 'app=agent' });
  cluster.runFor(5);
  const idle = measureCpu(cluster.fork(), 3);
  const patch = { metadata: { labels: { changed: 'yes' } } };
  const headers = { 'content-type': 'application/merge-patch+json' };
  cluster.request('PATCH', '/api/v1/namespaces/default/pods/agent', patch, headers);
  // 200 pods change, and 200 agents hear of each.
  expect(measureCpu(cluster, 3) - idle).toBeCloseTo(1.2, 0);
});

test('a program with `expires` responds only while its last answer is recent', () => {
  const request = { verb: 'list', resource: 'services', every: '1s', expires: '3s' };
  const cluster = startAgents(request);
  const lacksAnswer = () =>
    [...cluster.getState<KubeletState>('kubelet/node-a').machine.pods.values()].find(
      ({ name }) => name === 'agent',
    )?.containers[0]?.program.lacksApiAnswer;
  expect(lacksAnswer()).toBe(false);
  cluster.runAction({ do: 'crash', target: 'apiserver', signal: 'KILL' });
  cluster.runFor(1);
  expect(lacksAnswer()).toBe(false);
  cluster.runFor(3);
  expect(lacksAnswer()).toBe(true);
  cluster.runAction({ do: 'restart', target: 'apiserver' });
  cluster.runFor(10);
  expect(lacksAnswer()).toBe(false);
});

test('an image can create objects, and a failure is in its log', () => {
  const body = { metadata: { generateName: 'session-' } };
  const request = { verb: 'create', resource: 'configmaps', namespace: 'default', body };
  const cluster = startAgents({ ...request, every: '2s' });
  cluster.runFor(3);
  expect(cluster.listStored('/registry/configmaps/default/session-').length).toBeGreaterThan(1);
  const denied = startAgents({ verb: 'list', resource: 'nodes' });
  expect(denied.request('GET', '/api/v1/namespaces/default/pods/agent/log').code).toBe(200);
  denied.runFor(1);
  expect(JSON.stringify(denied.events.slice(-40).map(({ body }) => body))).toContain(
    'failed to list nodes: nodes is forbidden',
  );
});

describe('on a control plane node', () => {
  const boot = () => new KubeCluster({ cluster: { controlPlane: 1, nodes: 1 }, ready: 12 });

  test('a flood with a weight turns costs on, and the container uses its CPU', () => {
    const cluster = boot();
    expect(getServer(cluster).load).toBeUndefined();
    cluster.runAction({ do: 'flood', callers: 4, weight: 1_000, rounds: 20, path: '/api/v1/pods' });
    cluster.runFor(5);
    const id = 'apiserver/kube-apiserver-cp-1';
    expect(readUsage(cluster.world.entities, id, cluster.world.at)?.milliCpu).toBeGreaterThan(
      1_800,
    );
  });

  test('exempt requests that starve the CPU fail its probes', () => {
    const cluster = boot();
    const by = { user: 'root', groups: ['system:masters'] };
    cluster.runAction({
      do: 'flood',
      callers: 1,
      weight: 10_000,
      rounds: 20,
      path: '/api/v1/pods',
      by,
    });
    cluster.runFor(8);
    expect(listNotes(cluster, 'reported').map(({ data }) => data.message)).toContain(
      'Readiness probe failed: HTTP probe failed with statuscode: 500',
    );
  });
});

test.each([
  [{ verb: 'get', resource: 'pods' }, 'add the name of the object to get'],
  [{ verb: 'watch', resource: 'pods', limit: 5 }, 'remove limit'],
  [{ verb: 'list', resource: 'Pod' }, 'write a plural in lower case'],
  [{ verb: 'list', resource: 'pods', every: '1ms' }, 'at least 100ms'],
  [{ verb: 'list', resource: 'pods', expires: '5s' }, 'add every'],
])('the request %j is rejected with a fix', (request, fix) => {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'test', title: 'Test' },
    cluster: { nodes: 1, images: { agent: { apiRequests: [request] } } },
  });
  expect(JSON.stringify('findings' in read && read.findings)).toContain(fix);
});

test("a managed server's limits are rejected for one on a node", () => {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'test', title: 'Test' },
    cluster: { nodes: 1, controlPlane: 1, requestCosts: { cpu: 2 } },
  });
  expect(JSON.stringify('findings' in read && read.findings)).toContain('remove cpu');
});

test("the reference's example overloads the server until the agent's interval is longer", () => {
  const page = readFileSync('docs/scenario/fields.md', 'utf8');
  const { cluster, objects, timeline } = parse(
    /## Request costs.*?```yaml\n(.*?)```/s.exec(page)?.[1] ?? '',
  );
  const running = new KubeCluster({ cluster, objects, ready: 40 });
  expect(listNotes(running, 'turnedAway').length).toBeGreaterThan(0);
  expect(timeline[0].command).toContain('INTERVAL=1h');
  const containers = [{ name: 'agent', env: [{ name: 'INTERVAL', value: '1h' }] }];
  const patch = { spec: { template: { spec: { containers } } } };
  const headers = { 'content-type': 'application/strategic-merge-patch+json' };
  running.request('PATCH', '/apis/apps/v1/namespaces/default/daemonsets/agent', patch, headers);
  running.runUntil(80);
  expect(getUsage(running)?.milliCpu).toBeLessThan(2_000);
  expect(getServer(running).occupancyByLevel['workload-low']?.taken).toBe(0);
});
