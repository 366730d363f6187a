/** Less common controller behavior that operators run into. */

import { describe, expect, test } from 'vitest';
import { isReady } from '../../../../../src/sim/kube/api/conditions';
import type { EndpointSlice } from '../../../../../src/sim/kube/api/endpoints';
import type {
  KubeEvent,
  KubeObject,
  Pod,
  PodDisruptionBudget,
} from '../../../../../src/sim/kube/api/types';
import { batchJob, KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const createSmallCluster = () =>
  new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } }, ready: 6 });
const STRATEGIC = { 'content-type': 'application/strategic-merge-patch+json' };
const DEFAULT = '/api/v1/namespaces/default';

test('a pod is ready only while the condition of its readiness gate is true', () => {
  const cluster = createSmallCluster();
  const readinessGates = [{ conditionType: 'example.com/lb' }];
  cluster.runCommand({ do: 'apply', objects: [webDeployment(1, 'nginx:1', { readinessGates })] });
  cluster.runFor(8);
  const pod = () => cluster.listStored<Pod>('/registry/pods/')[0] as Pod;
  const ready = () => pod().status.conditions?.find(({ type }) => type === 'Ready');
  function setGateCondition(status: string): void {
    const patch = { status: { conditions: [{ type: 'example.com/lb', status }] } };
    cluster.request('PATCH', `${DEFAULT}/pods/${pod().metadata.name}/status`, patch, STRATEGIC);
    cluster.runFor(1);
  }
  expect(ready()).toMatchObject({
    status: 'False',
    reason: 'ReadinessGatesNotReady',
    message: 'corresponding condition of pod readiness gate "example.com/lb" does not exist.',
  });
  setGateCondition('True');
  expect(isReady(pod())).toBe(true);
  setGateCondition('False');
  expect(ready()?.message).toBe(
    'the status of pod readiness gate "example.com/lb" is not "True", but False',
  );
});

test("a budget cannot count a Job's pods (kubernetes#129625)", () => {
  const cluster = createSmallCluster();
  const spec = { maxUnavailable: 1, selector: { matchLabels: { 'job-name': 'j' } } };
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'b' } };
  cluster.runCommand({ do: 'apply', objects: [batchJob('j', 'sleep 99'), { ...budget, spec }] });
  cluster.runFor(2);
  const [stored] = cluster.listStored<PodDisruptionBudget>('/registry/poddisruptionbudgets/');
  expect(stored?.status?.conditions).toMatchObject([
    { reason: 'SyncFailed', message: 'jobs.batch does not implement the scale subresource' },
  ]);
});

test('manually written Endpoints are mirrored into an EndpointSlice while their Service has no selector', () => {
  const cluster = createSmallCluster();
  const head = { apiVersion: 'v1', metadata: { name: 'db' } };
  const ports = [{ port: 80 }];
  const endpoints = (ip: string) => ({
    ...head,
    kind: 'Endpoints',
    subsets: [{ addresses: [{ ip }], notReadyAddresses: [{ ip: '192.0.2.9' }], ports }],
  });
  function applyAndGetMirrored(...objects: object[]) {
    cluster.runCommand({ do: 'apply', objects });
    cluster.runFor(2);
    return cluster
      .listStored<EndpointSlice>('/registry/endpointslices/default/db')
      .filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind === 'Endpoints')
      .map((one) => one.endpoints?.map((it) => `${it.addresses} ${it.conditions?.ready}`).sort());
  }
  expect(
    applyAndGetMirrored({ ...head, kind: 'Service', spec: { ports } }, endpoints('192.0.2.4')),
  ).toEqual([['192.0.2.4 true', '192.0.2.9 false']]);
  expect(applyAndGetMirrored(endpoints('192.0.2.5'))).toEqual([
    ['192.0.2.5 true', '192.0.2.9 false'],
  ]);
  const spec = { ports, selector: { app: 'db' } };
  expect(applyAndGetMirrored({ ...head, kind: 'Service', spec })).toEqual([]);
});

describe('an owner in another namespace', () => {
  const map = (metadata: object) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata });

  test('is treated as absent with a warning, and keeps its same-namespace dependents', () => {
    const cluster = createSmallCluster();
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
      cluster.runFor(1);
    }
    const left = cluster
      .listStored('/registry/configmaps/')
      .filter((one) => one.metadata.name === 'd');
    expect(left.map(({ metadata }) => metadata.namespace)).toEqual(['default']);
    expect(cluster.listStored<KubeEvent>('/registry/events/kube-public/')).toMatchObject([
      {
        reason: 'OwnerRefInvalidNamespace',
        message: `ownerRef [v1/ConfigMap, namespace: kube-public, name: o, uid: ${uid}] does not exist in namespace "kube-public"`,
      },
    ]);
  });
});

test("in a cloud cluster, a scenario's pods wait for all nodes and are spread over their zones", () => {
  const nodes = ['a', 'a', 'b', 'b', 'c'].map((zone, i) => ({ name: `n${i}`, zone }));
  const cluster = new KubeCluster({
    cluster: { nodes, etcd: { members: 1 }, cloud: {} },
    objects: [webDeployment(5)],
    ready: 14,
  });
  const taken = cluster.listStored<Pod>('/registry/pods/').map(({ spec }) => spec.nodeName);
  expect(new Set(taken).size).toBe(5);
});

test('a deleted kubernetes Service is recreated within ten seconds', () => {
  const cluster = createSmallCluster();
  expect(cluster.request('DELETE', `${DEFAULT}/services/kubernetes`).code).toBe(200);
  cluster.runFor(10.5);
  expect(cluster.request('GET', `${DEFAULT}/services/kubernetes`).code).toBe(200);
});
