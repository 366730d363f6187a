/**
 * Tests topology spread, pod affinity and preemption in whole clusters. Numbers in test titles are
 * kubernetes/kubernetes issues.
 */

import { expect, it } from 'vitest';
import { describeRefusal } from '../../../../../src/explain/refusalTexts';
import type { SchedulerState } from '../../../../../src/sim/control-plane/scheduler/types';
import type { Pod } from '../../../../../src/sim/kube/api/types';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const SIBLINGS = {
  topologyKey: 'kubernetes.io/hostname',
  labelSelector: { matchLabels: { app: 'web' } },
};
const WEB = '/apis/apps/v1/namespaces/default/deployments/web';
const PODS = '/api/v1/namespaces/default/pods';
const MERGE = { 'content-type': 'application/merge-patch+json' };

function requiredAffinity(kind: 'podAffinity' | 'podAntiAffinity', term: object = SIBLINGS) {
  return { affinity: { [kind]: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } };
}

/** Uses the release and feature gates whose messages the situations were recorded with. */
function createCluster(objects: object, nodes: number | object[] = 3): KubeCluster {
  return new KubeCluster({
    cluster: { nodes },
    objects: [objects].flat(),
    kubeVersion: '1.34.1',
    featureGates: { DynamicResourceAllocation: false },
    ready: 10,
  });
}

const getActivePods = (cluster: KubeCluster) =>
  cluster
    .listStored<Pod>('/registry/pods/')
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined);
const getPodNodes = (cluster: KubeCluster) =>
  getActivePods(cluster)
    .flatMap(({ spec }) => spec.nodeName ?? [])
    .sort();
const images = (cluster: KubeCluster) =>
  getActivePods(cluster).map(({ spec }) => spec.containers[0]?.image);
const getUnschedulableMessages = (cluster: KubeCluster) =>
  getActivePods(cluster)
    .filter(({ spec }) => spec.nodeName === undefined)
    .map(({ status }) => status.conditions?.[0]?.message);

function patch(cluster: KubeCluster, path: string, change: object): void {
  expect(cluster.request('PATCH', path, change, MERGE).code).toBe(200);
  cluster.runFor(15);
}

it('spreads the pods of a ReplicaSet by default, even if one node is far emptier', () => {
  const resources = { requests: { cpu: '500m' } };
  const containers = [{ name: 'web', image: 'nginx:1', resources }];
  const cluster = createCluster(webDeployment(2, '', { containers }), [
    { name: 'large', cpu: 64 },
    { name: 'small' },
  ]);
  expect(getPodNodes(cluster)).toEqual(['large', 'small']);
});

it('counts a tainted node as an empty domain, unless nodeTaintsPolicy is Honor (107464)', () => {
  const taints = [{ key: 'node_group', value: 'special', effect: 'NoSchedule' }];
  const nodes = [{ name: 'n1' }, { name: 'n2' }, { name: 'n3', taints }];
  const spread = (more: object) =>
    webDeployment(6, 'nginx:1', {
      topologySpreadConstraints: [
        { ...SIBLINGS, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...more },
      ],
    });
  const cluster = createCluster(spread({}), nodes);
  expect(getPodNodes(cluster)).toEqual(['n1', 'n2']);
  expect(getUnschedulableMessages(cluster)).toEqual(
    Array(4).fill(
      "0/3 nodes are available: 1 node(s) had untolerated taint {node_group: special}, 2 node(s) didn't match pod topology spread constraints. preemption: 0/3 nodes are available: 1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod.",
    ),
  );
  const even = ['n1', 'n1', 'n1', 'n2', 'n2', 'n2'];
  expect(getPodNodes(createCluster(spread({ nodeTaintsPolicy: 'Honor' }), nodes))).toEqual(even);
  // Deleting the node removes its domain, which requeues the pending pods.
  cluster.request('DELETE', '/api/v1/nodes/n3');
  cluster.runFor(5);
  expect(getPodNodes(cluster)).toEqual(even);
});

it('cannot roll out anti-affine replicas that fill all nodes until maxUnavailable is 1 (116891)', () => {
  const cluster = createCluster(webDeployment(3, 'nginx:1', requiredAffinity('podAntiAffinity')));
  patch(cluster, WEB, webDeployment(3, 'nginx:1.28'));
  expect(getPodNodes(cluster)).toEqual(['node-a', 'node-b', 'node-c']);
  expect(getUnschedulableMessages(cluster)).toEqual([
    "0/3 nodes are available: 3 node(s) didn't match pod anti-affinity rules. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.",
  ]);
  patch(cluster, WEB, { spec: { strategy: { rollingUpdate: { maxUnavailable: 1 } } } });
  expect(images(cluster)).toEqual(Array(3).fill('nginx:1.28'));
  expect(getUnschedulableMessages(cluster)).toEqual([]);
});

it('rolls out anti-affine replicas when the term matches only their own version', () => {
  const term = { ...SIBLINGS, matchLabelKeys: ['pod-template-hash'] };
  const cluster = createCluster(
    webDeployment(2, 'nginx:1', requiredAffinity('podAntiAffinity', term)),
    2,
  );
  patch(cluster, WEB, webDeployment(2, 'nginx:1.28'));
  expect(images(cluster)).toEqual(['nginx:1.28', 'nginx:1.28']);
  expect(getPodNodes(cluster)).toEqual(['node-a', 'node-b']);
});

it('requeues a pod when another pod gets the label that its affinity needs', () => {
  const term = { ...SIBLINGS, labelSelector: { matchLabels: { app: 'db' } } };
  const cluster = createCluster(webDeployment(1, 'nginx:1', requiredAffinity('podAffinity', term)));
  const spec = { nodeName: 'node-b', containers: [{ name: 'db', image: 'redis' }] };
  cluster.create(PODS, { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'db' }, spec });
  cluster.runFor(2);
  expect(getPodNodes(cluster)).toEqual(['node-b']);
  patch(cluster, `${PODS}/db`, { metadata: { labels: { app: 'db' } } });
  expect(getPodNodes(cluster)).toEqual(['node-b', 'node-b']);
});

function createPod(name: string, cpu: string, spec: object = {}) {
  const containers = [
    { name, image: 'busybox', command: ['sleep', '3600'], resources: { requests: { cpu } } },
  ];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name } },
    spec: { containers, ...spec },
  };
}

const CLASSES = Object.entries({ mid: 100, high: 1000, top: 10_000 }).map(([name, value]) => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name },
  value,
}));

const getSchedulingQueue = (cluster: KubeCluster) =>
  cluster.getState<SchedulerState>('scheduler/scheduler').queue;

it('counts pod requests, not actual usage (minio/operator 1975)', () => {
  const cluster = createCluster(createPod('idle', '3880m'), 1);
  cluster.create(PODS, createPod('large', '1'));
  cluster.create(PODS, createPod('small', '100m'));
  cluster.runFor(1);
  expect(getUnschedulableMessages(cluster)).toEqual([
    '0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod.',
  ]);
  const [refusal] = getSchedulingQueue(cluster).pods.get('default/large')?.last?.refusals ?? [];
  expect(refusal?.operands).toEqual([
    { resource: 'cpu', allocatable: 4000, used: 3880, request: 1000 },
  ]);
  expect(refusal && describeRefusal(refusal, 'en')).toContain('120m');
});

it('preempts on the node with the lower-priority victim when both nodes violate a budget (128307)', () => {
  const budgets = ['low', 'mid'].map((app) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: app },
    spec: { minAvailable: 1, selector: { matchLabels: { app } } },
  }));
  const pods = [
    createPod('high', '1', { nodeName: 'w1', priorityClassName: 'high' }),
    createPod('low', '1', { nodeName: 'w1' }),
    createPod('mid', '2', {
      nodeName: 'w2',
      priorityClassName: 'mid',
      terminationGracePeriodSeconds: 1,
    }),
  ];
  const cluster = createCluster(
    [...CLASSES, ...budgets, ...pods],
    ['w1', 'w2'].map((name) => ({ name, cpu: 2 })),
  );
  cluster.create(PODS, createPod('top', '2', { priorityClassName: 'top' }));
  const preemption = () => getSchedulingQueue(cluster).pods.get('default/top')?.last?.preemption;
  cluster.runUntilTrue(() => preemption() != null);
  expect(preemption()).toMatchObject({
    decidedBy: 'highestPriority',
    candidates: [{ violations: 1 }, { violations: 1 }],
  });
  cluster.runFor(6);
  expect(
    getActivePods(cluster).map(({ metadata, spec }) => `${metadata.name} ${spec.nodeName}`),
  ).toEqual(['high w1', 'low w1', 'top w2']);
});

it("clears a pod's nomination when a higher-priority pod preempts on the same node", () => {
  const cluster = createCluster([...CLASSES, createPod('low', '4')], 1);
  for (const name of ['mid', 'top']) {
    cluster.create(PODS, createPod(name, '4', { priorityClassName: name }));
    cluster.runFor(0.3);
    const nominated = getActivePods(cluster).filter(({ status }) => status.nominatedNodeName);
    expect(nominated.map(({ metadata }) => metadata.name)).toEqual([name]);
    expect(getSchedulingQueue(cluster).nominated.map(({ pod }) => pod.metadata.name)).toEqual([
      name,
    ]);
  }
});
