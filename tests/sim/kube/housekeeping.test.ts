import { expect, test } from 'vitest';
import { isReady } from '../../../src/components/controllers/sim/machinery/pods';
import type { ControllersState } from '../../../src/components/controllers/types';
import type { KubeObject, Node, Pod } from '../../../src/kube/types';
import { KubeCluster, web } from '../../support/kubeCluster';

/** The small controllers, and the corners of the large ones that no vector reaches. */

const MANAGER = 'controllers/controller-manager';
const MERGE = { 'content-type': 'application/merge-patch+json' };

function clusterWith(nodes: number, own: object = {}, kubeVersion = '1.34.9') {
  const flags = { 'leader-elect': false, ...own };
  return new KubeCluster({
    cluster: { nodes, etcd: { members: 1 }, controllers: { flags } },
    kubeVersion,
    ready: 6,
  });
}
const reasonsIn = (cluster: KubeCluster) =>
  cluster.stored<KubeObject & { reason: string }>('/registry/events/').map(({ reason }) => reason);
const nodesIn = (cluster: KubeCluster) => cluster.stored<Node>('/registry/minions/');

test('nodes share the range of pods out, and whoever gets nothing waits', () => {
  const cluster = clusterWith(3, {
    'allocate-node-cidrs': true,
    'cluster-cidr': '192.168.0.0/29',
    'node-cidr-mask-size': 30,
  });
  const ranges = () =>
    nodesIn(cluster)
      .map((node) => `${node.spec.podCIDR} ${isReady(node)}`)
      .sort();
  const given = ['192.168.0.0/30 true', '192.168.0.4/30 true'];
  cluster.type({ do: 'apply', objects: [web(3)] });
  // A new leader learns from the nodes what is taken.
  cluster.act({ do: 'flags', target: 'controller-manager', set: { 'kube-api-qps': '21' } });
  cluster.for(7);
  expect(ranges()).toEqual([...given, 'undefined false']);
  const pods = cluster.stored<Pod>('/registry/pods/');
  expect(pods.map(({ status }) => status.podIP).sort()).toEqual([
    '192.168.0.2',
    '192.168.0.6',
    undefined,
  ]);
  expect(reasonsIn(cluster)).toEqual(
    expect.arrayContaining(['CIDRNotAvailable', 'FailedCreatePodSandBox']),
  );
  const path = `/api/v1/nodes/${pods[0]?.spec.nodeName}`;
  expect(cluster.ask('PATCH', path, { spec: { podCIDR: '10.0.0.0/24' } }, MERGE).code).toBe(422);
  cluster.ask('DELETE', path);
  cluster.for(12);
  expect(ranges()).toEqual(given);
});

test('ranges are given only when that is asked for, and only from a range', () => {
  expect(nodesIn(clusterWith(1))[0]?.spec).toEqual({});
  expect(
    clusterWith(0, { 'allocate-node-cidrs': true }).stateOf<ControllersState>(MANAGER).failure?.why,
  ).toBe('invalid CIDR[0]: <nil> (invalid CIDR address: )');
});
