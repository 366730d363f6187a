/** Tests pod CIDR allocation, which no conformance vector covers. */

import { expect, test } from 'vitest';
import { isReady } from '../../../../../src/sim/kube/api/conditions';
import type { KubeObject, Node, Pod } from '../../../../../src/sim/kube/api/types';
import type { ControllersState } from '../../../../../src/sim/kube/controller-runtime/types';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const MANAGER = 'controllers/controller-manager';
const MERGE = { 'content-type': 'application/merge-patch+json' };

function createCluster(nodes: number, extraFlags: object = {}, kubeVersion = '1.34.9') {
  const flags = { 'leader-elect': false, ...extraFlags };
  return new KubeCluster({
    cluster: { nodes, etcd: { members: 1 }, controllers: { flags } },
    kubeVersion,
    ready: 6,
  });
}
const getEventReasons = (cluster: KubeCluster) =>
  cluster
    .listStored<KubeObject & { reason: string }>('/registry/events/')
    .map(({ reason }) => reason);
const getNodes = (cluster: KubeCluster) => cluster.listStored<Node>('/registry/minions/');

test('nodes get pod CIDRs from the cluster CIDR, and a node waits when none is left', () => {
  const cluster = createCluster(3, {
    'allocate-node-cidrs': true,
    'cluster-cidr': '192.168.0.0/29',
    'node-cidr-mask-size': 30,
  });
  const ranges = () =>
    getNodes(cluster)
      .map((node) => `${node.spec.podCIDR} ${isReady(node)}`)
      .sort();
  const allocated = ['192.168.0.0/30 true', '192.168.0.4/30 true'];
  cluster.runCommand({ do: 'apply', objects: [webDeployment(3)] });
  // After a restart, the manager reads the allocated CIDRs from the nodes.
  cluster.runAction({ do: 'flags', target: 'controller-manager', set: { 'kube-api-qps': '21' } });
  cluster.runFor(7);
  expect(ranges()).toEqual([...allocated, 'undefined false']);
  const pods = cluster.listStored<Pod>('/registry/pods/');
  expect(pods.map(({ status }) => status.podIP).sort()).toEqual([
    '192.168.0.2',
    '192.168.0.6',
    undefined,
  ]);
  expect(getEventReasons(cluster)).toEqual(
    expect.arrayContaining(['CIDRNotAvailable', 'FailedCreatePodSandBox']),
  );
  const path = `/api/v1/nodes/${pods[0]?.spec.nodeName}`;
  expect(cluster.request('PATCH', path, { spec: { podCIDR: '10.0.0.0/24' } }, MERGE).code).toBe(
    422,
  );
  cluster.request('DELETE', path);
  cluster.runFor(12);
  expect(ranges()).toEqual(allocated);
});

test('pod CIDRs are allocated only with --allocate-node-cidrs, which needs a cluster CIDR', () => {
  expect(getNodes(createCluster(1))[0]?.spec).toEqual({});
  expect(
    createCluster(0, { 'allocate-node-cidrs': true }).getState<ControllersState>(MANAGER).failure
      ?.why,
  ).toBe('invalid CIDR[0]: <nil> (invalid CIDR address: )');
});
