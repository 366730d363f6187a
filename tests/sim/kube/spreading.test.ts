import { expect, it } from 'vitest';
import type { SchedulerState } from '../../../src/components/scheduler/types';
import { sayRefusal } from '../../../src/explain/refusalWords';
import type { Pod } from '../../../src/kube/types';
import { KubeCluster, web } from '../../support/kubeCluster';

/** Pods that mind where other pods are, in whole clusters. Numbers in the names are issues of kubernetes/kubernetes. */

const SIBLINGS = {
  topologyKey: 'kubernetes.io/hostname',
  labelSelector: { matchLabels: { app: 'web' } },
};
const WEB = '/apis/apps/v1/namespaces/default/deployments/web';
const PODS = '/api/v1/namespaces/default/pods';
const MERGE = { 'content-type': 'application/merge-patch+json' };

function requiring(kind: 'podAffinity' | 'podAntiAffinity', term: object = SIBLINGS) {
  return { affinity: { [kind]: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } };
}

/** With the wording in which the situations were recorded. */
function clusterWith(objects: object, nodes: number | object[] = 3): KubeCluster {
  return new KubeCluster({
    cluster: { nodes },
    objects: [objects].flat(),
    kubeVersion: '1.34.1',
    featureGates: { DynamicResourceAllocation: false },
    ready: 10,
  });
}

const podsOf = (cluster: KubeCluster) =>
  cluster
    .stored<Pod>('/registry/pods/')
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined);
const places = (cluster: KubeCluster) =>
  podsOf(cluster)
    .flatMap(({ spec }) => spec.nodeName ?? [])
    .sort();
const images = (cluster: KubeCluster) =>
  podsOf(cluster).map(({ spec }) => spec.containers[0]?.image);
const refusals = (cluster: KubeCluster) =>
  podsOf(cluster)
    .filter(({ spec }) => spec.nodeName === undefined)
    .map(({ status }) => status.conditions?.[0]?.message);

function patch(cluster: KubeCluster, path: string, change: object): void {
  expect(cluster.ask('PATCH', path, change, MERGE).code).toBe(200);
  cluster.for(15);
}

it('spreads the pods of a ReplicaSet unasked, even where one node is far emptier', () => {
  const resources = { requests: { cpu: '500m' } };
  const containers = [{ name: 'web', image: 'nginx:1', resources }];
  const cluster = clusterWith(web(2, '', { containers }), [
    { name: 'large', cpu: 64 },
    { name: 'small' },
  ]);
  expect(places(cluster)).toEqual(['large', 'small']);
});

it('counts a tainted node as an empty domain, unless taints are honoured (107464)', () => {
  const taints = [{ key: 'node_group', value: 'special', effect: 'NoSchedule' }];
  const nodes = [{ name: 'n1' }, { name: 'n2' }, { name: 'n3', taints }];
  const spread = (more: object) =>
    web(6, 'nginx:1', {
      topologySpreadConstraints: [
        { ...SIBLINGS, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...more },
      ],
    });
  const cluster = clusterWith(spread({}), nodes);
  expect(places(cluster)).toEqual(['n1', 'n2']);
  expect(refusals(cluster)).toEqual(
    Array(4).fill(
      "0/3 nodes are available: 1 node(s) had untolerated taint {node_group: special}, 2 node(s) didn't match pod topology spread constraints. preemption: 0/3 nodes are available: 1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod.",
    ),
  );
  const even = ['n1', 'n1', 'n1', 'n2', 'n2', 'n2'];
  expect(places(clusterWith(spread({ nodeTaintsPolicy: 'Honor' }), nodes))).toEqual(even);
  // A node that goes takes its domain along, and that wakes them.
  cluster.ask('DELETE', '/api/v1/nodes/n3');
  cluster.for(5);
  expect(places(cluster)).toEqual(even);
});

it('cannot roll replicas that shun each other and fill all nodes, until one may be missing (116891)', () => {
  const cluster = clusterWith(web(3, 'nginx:1', requiring('podAntiAffinity')));
  patch(cluster, WEB, web(3, 'nginx:2'));
  expect(places(cluster)).toEqual(['node-a', 'node-b', 'node-c']);
  expect(refusals(cluster)).toEqual([
    "0/3 nodes are available: 3 node(s) didn't match pod anti-affinity rules. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.",
  ]);
  patch(cluster, WEB, { spec: { strategy: { rollingUpdate: { maxUnavailable: 1 } } } });
  expect(images(cluster)).toEqual(Array(3).fill('nginx:2'));
  expect(refusals(cluster)).toEqual([]);
});

it('rolls them where each shuns its own version only', () => {
  const term = { ...SIBLINGS, matchLabelKeys: ['pod-template-hash'] };
  const cluster = clusterWith(web(2, 'nginx:1', requiring('podAntiAffinity', term)), 2);
  patch(cluster, WEB, web(2, 'nginx:2'));
  expect(images(cluster)).toEqual(['nginx:2', 'nginx:2']);
  expect(places(cluster)).toEqual(['node-a', 'node-b']);
});

it('wakes a pod when another one gets the label that it seeks', () => {
  const term = { ...SIBLINGS, labelSelector: { matchLabels: { app: 'db' } } };
  const cluster = clusterWith(web(1, 'nginx:1', requiring('podAffinity', term)));
  const spec = { nodeName: 'node-b', containers: [{ name: 'db', image: 'redis' }] };
  cluster.create(PODS, { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'db' }, spec });
  cluster.for(2);
  expect(places(cluster)).toEqual(['node-b']);
  patch(cluster, `${PODS}/db`, { metadata: { labels: { app: 'db' } } });
  expect(places(cluster)).toEqual(['node-b', 'node-b']);
});

function podOf(name: string, cpu: string, spec: object = {}) {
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

const queueOf = (cluster: KubeCluster) =>
  cluster.stateOf<SchedulerState>('scheduler/scheduler').queue;

it('counts what pods request, however idle they are (minio/operator 1975)', () => {
  const cluster = clusterWith(podOf('idle', '3880m'), 1);
  cluster.create(PODS, podOf('large', '1'));
  cluster.create(PODS, podOf('small', '100m'));
  cluster.for(1);
  expect(refusals(cluster)).toEqual([
    '0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod.',
  ]);
  const [refusal] = queueOf(cluster).pods.get('default/large')?.last?.refusals ?? [];
  expect(refusal?.operands).toEqual([
    { resource: 'cpu', allocatable: 4000, used: 3880, request: 1000 },
  ]);
  expect(refusal && sayRefusal(refusal, 'en')).toContain('120m');
});

it('takes the node with the less important victim where each breaks a budget (128307)', () => {
  const budgets = ['low', 'mid'].map((app) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: app },
    spec: { minAvailable: 1, selector: { matchLabels: { app } } },
  }));
  const pods = [
    podOf('high', '1', { nodeName: 'w1', priorityClassName: 'high' }),
    podOf('low', '1', { nodeName: 'w1' }),
    podOf('mid', '2', {
      nodeName: 'w2',
      priorityClassName: 'mid',
      terminationGracePeriodSeconds: 1,
    }),
  ];
  const cluster = clusterWith(
    [...CLASSES, ...budgets, ...pods],
    ['w1', 'w2'].map((name) => ({ name, cpu: 2 })),
  );
  cluster.create(PODS, podOf('top', '2', { priorityClassName: 'top' }));
  const preemption = () => queueOf(cluster).pods.get('default/top')?.last?.preemption;
  cluster.untilTrue(() => preemption() != null);
  expect(preemption()).toMatchObject({
    decidedBy: 'highestPriority',
    candidates: [{ violations: 1 }, { violations: 1 }],
  });
  cluster.for(6);
  expect(podsOf(cluster).map(({ metadata, spec }) => `${metadata.name} ${spec.nodeName}`)).toEqual([
    'high w1',
    'low w1',
    'top w2',
  ]);
});

it('takes its nomination from a pod when a more important one preempts on the same node', () => {
  const cluster = clusterWith([...CLASSES, podOf('low', '4')], 1);
  for (const name of ['mid', 'top']) {
    cluster.create(PODS, podOf(name, '4', { priorityClassName: name }));
    cluster.for(0.3);
    const nominated = podsOf(cluster).filter(({ status }) => status.nominatedNodeName);
    expect(nominated.map(({ metadata }) => metadata.name)).toEqual([name]);
    expect(queueOf(cluster).nominated.map(({ pod }) => pod.metadata.name)).toEqual([name]);
  }
});
