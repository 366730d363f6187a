import { expect, test } from 'vitest';
import { isReady } from '../../../../../src/sim/kube/api/conditions';
import type { Node } from '../../../../../src/sim/kube/api/types';
import { meta, status } from '../../../../support/kubeObjects';
import { PodCluster } from './podCluster';

const NODE = '/api/v1/nodes/node-a';
const LEASE = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-a';
const STRATEGIC = { 'content-type': 'application/strategic-merge-patch+json' };
const getNode = (cluster: PodCluster) => cluster.request('GET', NODE).body as Node;

test('a deleted Lease is created again, owned by its Node', () => {
  const cluster = new PodCluster();
  cluster.request('DELETE', LEASE);
  cluster.runFor(11);
  expect(cluster.request('GET', LEASE).body).toMatchObject(
    meta({ ownerReferences: [{ kind: 'Node', uid: getNode(cluster).metadata.uid }] }),
  );
});

test("the kubelet corrects its own conditions within 10 s, and keeps other writers'", () => {
  const cluster = new PodCluster();
  const conditions = [
    { type: 'Ready', status: 'Unknown' },
    { type: 'KernelDeadlock', status: 'False' },
  ];
  cluster.request('PATCH', `${NODE}/status`, status({ conditions }), STRATEGIC);
  cluster.runFor(10);
  const updated = getNode(cluster);
  expect(isReady(updated)).toBe(true);
  expect(updated.status.conditions?.map(({ type }) => type)).toContain('KernelDeadlock');
});

test('a deleted Node is registered again only when its kubelet restarts', () => {
  const cluster = new PodCluster();
  cluster.request('DELETE', NODE);
  cluster.runFor(11);
  expect(cluster.request('GET', NODE).code).toBe(404);
  cluster.runAction({ do: 'crash', target: 'node-a', signal: 'TERM' });
  cluster.runAction({ do: 'restart', target: 'node-a' });
  cluster.runFor(1);
  expect(cluster.request('GET', NODE).code).toBe(200);
});

test.each([
  ['TERM', 0],
  ['KILL', 1],
])('a restart after %s reports %i reboots', (signal, count) => {
  const cluster = new PodCluster();
  cluster.runAction({ do: 'crash', target: 'node-a', signal });
  cluster.runAction({ do: 'restart', target: 'node-a' });
  cluster.runFor(2);
  expect(cluster.messages('Rebooted')).toHaveLength(count);
});
