import { describe, expect, test } from 'vitest';
import { isReady } from '../../src/components/controllers/sim/machinery/pods';
import type { EndpointSlice } from '../../src/kube/endpoints';
import type { KubeEvent, KubeObject, Pod, PodDisruptionBudget } from '../../src/kube/types';
import { batchJob, KubeCluster, web } from '../support/kubeCluster';

/** What operators meet beside the usual ways of the controllers. */

const small = () => new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } }, ready: 6 });
const STRATEGIC = { 'content-type': 'application/strategic-merge-patch+json' };
const DEFAULT = '/api/v1/namespaces/default';

test('a pod is ready only while the condition of its readiness gate is true', () => {
  const cluster = small();
  const readinessGates = [{ conditionType: 'example.com/lb' }];
  cluster.type({ do: 'apply', objects: [web(1, 'nginx:1', { readinessGates })] });
  cluster.for(8);
  const pod = () => cluster.stored<Pod>('/registry/pods/')[0] as Pod;
  const ready = () => pod().status.conditions?.find(({ type }) => type === 'Ready');
  function say(status: string): void {
    const patch = { status: { conditions: [{ type: 'example.com/lb', status }] } };
    cluster.ask('PATCH', `${DEFAULT}/pods/${pod().metadata.name}/status`, patch, STRATEGIC);
    cluster.for(1);
  }
  expect(ready()).toMatchObject({
    status: 'False',
    reason: 'ReadinessGatesNotReady',
    message: 'corresponding condition of pod readiness gate "example.com/lb" does not exist.',
  });
  say('True');
  expect(isReady(pod())).toBe(true);
  say('False');
  expect(ready()?.message).toBe(
    'the status of pod readiness gate "example.com/lb" is not "True", but False',
  );
});

test("a budget cannot count a Job's pods (kubernetes#129625)", () => {
  const cluster = small();
  const spec = { maxUnavailable: 1, selector: { matchLabels: { 'job-name': 'j' } } };
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'b' } };
  cluster.type({ do: 'apply', objects: [batchJob('j', 'sleep 99'), { ...budget, spec }] });
  cluster.for(2);
  const [stored] = cluster.stored<PodDisruptionBudget>('/registry/poddisruptionbudgets/');
  expect(stored?.status?.conditions).toMatchObject([
    { reason: 'SyncFailed', message: 'jobs.batch does not implement the scale subresource' },
  ]);
});

test('Endpoints written by hand are mirrored into a slice while their Service has no selector', () => {
  const cluster = small();
  const head = { apiVersion: 'v1', metadata: { name: 'db' } };
  const ports = [{ port: 80 }];
  const endpoints = (ip: string) => ({
    ...head,
    kind: 'Endpoints',
    subsets: [{ addresses: [{ ip }], notReadyAddresses: [{ ip: '192.0.2.9' }], ports }],
  });
  function mirroredAfter(...objects: object[]) {
    cluster.type({ do: 'apply', objects });
    cluster.for(2);
    return cluster
      .stored<EndpointSlice>('/registry/endpointslices/default/db')
      .filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind === 'Endpoints')
      .map((one) => one.endpoints?.map((it) => `${it.addresses} ${it.conditions?.ready}`).sort());
  }
  expect(
    mirroredAfter({ ...head, kind: 'Service', spec: { ports } }, endpoints('192.0.2.4')),
  ).toEqual([['192.0.2.4 true', '192.0.2.9 false']]);
  expect(mirroredAfter(endpoints('192.0.2.5'))).toEqual([['192.0.2.5 true', '192.0.2.9 false']]);
  const spec = { ports, selector: { app: 'db' } };
  expect(mirroredAfter({ ...head, kind: 'Service', spec })).toEqual([]);
});

describe('an owner in another namespace', () => {
  const map = (metadata: object) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata });

  test('counts as gone, says so, and keeps its rightful dependants', () => {
    const cluster = small();
    const { uid } = cluster.create<KubeObject>(
      `${DEFAULT}/configmaps`,
      map({ name: 'o' }),
    ).metadata;
    const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'o', uid }];
    for (const namespace of ['kube-public', 'default']) {
      cluster.create(
        `/api/v1/namespaces/${namespace}/configmaps`,
        map({ name: 'd', ownerReferences }),
      );
      cluster.for(1);
    }
    const left = cluster.stored('/registry/configmaps/').filter((one) => one.metadata.name === 'd');
    expect(left.map(({ metadata }) => metadata.namespace)).toEqual(['default']);
    expect(cluster.stored<KubeEvent>('/registry/events/kube-public/')).toMatchObject([
      {
        reason: 'OwnerRefInvalidNamespace',
        message: `ownerRef [v1/ConfigMap, namespace: kube-public, name: o, uid: ${uid}] does not exist in namespace "kube-public"`,
      },
    ]);
  });
});

test("in a cloud a document's pods wait for all nodes, and are spread over their zones", () => {
  const nodes = ['a', 'a', 'b', 'b', 'c'].map((zone, i) => ({ name: `n${i}`, zone }));
  const cluster = new KubeCluster({
    cluster: { nodes, etcd: { members: 1 }, cloud: {} },
    objects: [web(5)],
    ready: 14,
  });
  const taken = cluster.stored<Pod>('/registry/pods/').map(({ spec }) => spec.nodeName);
  expect(new Set(taken).size).toBe(5);
});

test('the Service kubernetes is back within ten seconds', () => {
  const cluster = small();
  expect(cluster.ask('DELETE', `${DEFAULT}/services/kubernetes`).code).toBe(200);
  cluster.for(10.5);
  expect(cluster.ask('GET', `${DEFAULT}/services/kubernetes`).code).toBe(200);
});
