import { expect, test } from 'vitest';
import { nodeLifecycleController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/nodeLifecycle/index';
import { ControllerBench, testChanges, testSyncs } from '../../../../../support/controllerBench';
import {
  ago,
  labeled,
  meta,
  node,
  onNode,
  pod,
  ready,
  spec,
  status,
  stored,
  tainted,
  UNREADY,
  WEB,
} from '../../../../../support/kubeObjects';

const NOT_READY = 'node.kubernetes.io/not-ready';
const UNREACHABLE = 'node.kubernetes.io/unreachable';
const taints = (...keys: string[]) => ({
  sent: { 'PATCH nodes/n1': spec({ taints: keys.map((key) => ({ key })) }) },
});
const lease = (name: string, seconds: number) =>
  stored('Lease', name, meta({ namespace: 'kube-node-lease' }), spec({ renewTime: ago(-seconds) }));
const EXCLUDED = labeled({ 'node.kubernetes.io/exclude-disruption': '' });

testSyncs(nodeLifecycleController, 'n1', [
  [
    'a cordoned node is tainted, and keeps its other taints',
    [node('n1', tainted('mine', 'NoSchedule'), spec({ unschedulable: true }))],
    taints('mine', 'node.kubernetes.io/unschedulable'),
  ],
  [
    'the NoSchedule pass leaves the NoExecute taint of the same key',
    [
      node(
        'n1',
        spec({ taints: ['NoSchedule', 'NoExecute'].map((effect) => ({ key: NOT_READY, effect })) }),
      ),
    ],
    { sent: { 'PATCH nodes/n1': spec({ taints: [{ effect: 'NoExecute' }] }) } },
  ],
  [
    'a conflict is tried five times',
    [node('n1', UNREADY)],
    { writes: Array(5).fill('PATCH nodes/n1'), failed: true },
    { replies: { 'PATCH nodes/n1': 409 } },
  ],
]);

testSyncs(nodeLifecycleController, 'default/a', [
  [
    'a pod on an unready node is marked not ready',
    [node('n1', UNREADY), pod('a')],
    { events: ['NodeNotReady'], sent: { 'PUT pods/a/status': ready('False', 0) } },
  ],
  ['a pod on a ready node is not', [node('n1'), pod('a')], []],
  ['a pod is not marked twice', [node('n1', UNREADY), pod('a', UNREADY)], []],
  [
    'a pod that is gone is no error',
    [node('n1', UNREADY), pod('a')],
    { events: [], failed: false },
    { replies: { 'PUT pods/a/status': 404 } },
  ],
]);

testSyncs(nodeLifecycleController, '*', [
  [
    'one unready node of two gets the NoExecute taint',
    [node('n1', UNREADY), node('n2')],
    taints(NOT_READY),
  ],
  [
    'a ready node that is excluded from disruption checks does not prove that the cluster is up',
    [node('n1', UNREADY), node('n2', EXCLUDED)],
    [],
  ],
  [
    'excluded nodes do not make their zone unhealthy',
    [...['n1', 'n2', 'n3'].map((name) => node(name, ready('Unknown'), EXCLUDED)), node('n4')],
    taints(UNREACHABLE),
  ],
  [
    'each zone has its own rate limit',
    [
      node('n1', UNREADY),
      node('n2', UNREADY, labeled({ 'topology.kubernetes.io/zone': 'b' })),
      node('n3'),
    ],
    ['PATCH nodes/n1', 'PATCH nodes/n2'],
  ],
  [
    'zones of one name in two regions are different zones',
    [
      node('n1', UNREADY),
      node('n2', UNREADY, labeled({ 'topology.kubernetes.io/region': 'b' })),
      node('n3'),
    ],
    ['PATCH nodes/n1', 'PATCH nodes/n2'],
  ],
]);

test.each([
  ['nothing', lease('n1', 0), true],
  ['a renewed Lease', lease('n1', 30), false],
  [
    'a status update',
    node(
      'n1',
      status({ conditions: [{ type: 'Ready', status: 'True', lastHeartbeatTime: ago(-30) }] }),
    ),
    false,
  ],
  ['a new label', node('n1', labeled(WEB)), true],
])('only a heartbeat extends the grace period: %s', (_, change, isSilent) => {
  const bench = new ControllerBench(nodeLifecycleController, [
    node('n1'),
    lease('n1', 0),
    pod('a'),
    pod('b', onNode('n2')),
  ]);
  bench.sync('*');
  bench.at(30).see(change);
  expect([30, 50].flatMap((at) => bench.at(at).sync('*').writes)).toEqual([]);
  expect(bench.at(51).sync('*').writes).toEqual(
    isSilent ? ['PUT nodes/n1/status', 'PUT pods/a/status'] : [],
  );
});

test('when all nodes are down, their NoExecute taints are removed', () => {
  const bench = new ControllerBench(nodeLifecycleController, [node('n1'), node('n2')]);
  bench.sync('*');
  bench.see(node('n1', UNREADY, tainted(NOT_READY, 'NoExecute')));
  bench.see(node('n2', UNREADY));
  expect(bench.at(5).sync('*')).toMatchObject({
    writes: ['PATCH nodes/n1'],
    sent: { 'PATCH nodes/n1': spec({ taints: null }) },
  });
});

test('when a full disruption ends, every node gets a new grace period', () => {
  const bench = new ControllerBench(nodeLifecycleController, [
    node('n1', UNREADY),
    node('n2', UNREADY),
  ]);
  bench.sync('*');
  bench.see(node('n2'));
  bench.at(40).sync('*');
  expect(bench.at(60).sync('*').writes).not.toContain('PUT nodes/n1/status');
  expect(bench.at(91).sync('*').writes).toContain('PUT nodes/n1/status');
});

testChanges(nodeLifecycleController, [
  [
    'a pod that is bound to an unready node is checked',
    [node('n1', UNREADY), pod('a', onNode(null))],
    pod('a'),
    ['default/a'],
  ],
]);
