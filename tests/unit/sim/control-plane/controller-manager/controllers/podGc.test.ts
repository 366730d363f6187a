import { expect, test } from 'vitest';
import { podGarbageCollector } from '../../../../../../src/sim/control-plane/controller-manager/controllers/podGc';
import { ControllerBench, testSyncs } from '../../../../../support/controllerBench';
import {
  createdAgo,
  DELETING,
  node,
  onNode,
  phase,
  pod,
  spec,
  status,
  tainted,
  UNREADY,
} from '../../../../../support/kubeObjects';

const OUT_OF_SERVICE = spec({
  taints: ['not-ready', 'out-of-service'].map((name) => ({
    key: `node.kubernetes.io/${name}`,
    effect: 'NoExecute',
  })),
});
const FORCED = ['PATCH pods/a/status', 'DELETE pods/a'];
const keepOne = { flags: { 'terminated-pod-gc-threshold': 1 } };
const failed = (name: string, age: number, reason = '') =>
  pod(name, createdAgo(age), status({ phase: 'Failed', reason }));

testSyncs(podGarbageCollector, '*', [
  [
    'a terminating pod on an unready, out-of-service node is failed and force-deleted',
    [node('n1', UNREADY, OUT_OF_SERVICE), pod('a', DELETING)],
    {
      writes: FORCED,
      sent: {
        'PATCH pods/a/status': { status: { phase: 'Failed' } },
        'DELETE pods/a': { gracePeriodSeconds: 0 },
      },
    },
  ],
  [
    'the out-of-service taint on a ready node forces nothing',
    [node('n1', OUT_OF_SERVICE), pod('a', DELETING)],
    [],
  ],
  [
    'an unready node with another taint keeps its terminating pods',
    [node('n1', UNREADY, tainted('other', 'NoExecute')), pod('a', DELETING)],
    [],
  ],
  [
    'a pod that is not terminating stays on an out-of-service node',
    [node('n1', UNREADY, OUT_OF_SERVICE), pod('a')],
    [],
  ],
  ['an unscheduled terminating pod is collected', [pod('a', onNode(null), DELETING)], FORCED],
  [
    'a pod that has succeeded keeps its phase',
    [pod('a', onNode(null), DELETING, phase('Succeeded'))],
    ['DELETE pods/a'],
  ],
  [
    'a pod whose status cannot be written is not deleted',
    [pod('a', onNode(null), DELETING)],
    ['PATCH pods/a/status'],
    { replies: { 'PATCH pods/a/status': 500 } },
  ],
  [
    'beyond the threshold the oldest terminated pod goes',
    [failed('a', 1), failed('b', 9), pod('c')],
    ['DELETE pods/b'],
    keepOne,
  ],
  [
    'evicted pods go before older ones',
    [failed('a', 9), failed('b', 1, 'Evicted')],
    ['DELETE pods/b'],
    keepOne,
  ],
  [
    'a threshold of 0 keeps all terminated pods',
    [failed('a', 1), failed('b', 9)],
    [],
    { flags: { 'terminated-pod-gc-threshold': 0 } },
  ],
  [
    'a negative threshold does too',
    [failed('a', 1), failed('b', 9)],
    [],
    { flags: { 'terminated-pod-gc-threshold': -1 } },
  ],
]);

test('the pods of a missing node are collected after 40 s, as a disruption', () => {
  const bench = new ControllerBench(podGarbageCollector, [pod('a'), pod('waits', onNode(null))]);
  expect([0, 39].flatMap((at) => bench.at(at).sync('*').writes)).toEqual([]);
  const conditions = [{ type: 'DisruptionTarget', status: 'True', reason: 'DeletionByPodGC' }];
  expect(bench.at(40).sync('*')).toMatchObject({
    writes: FORCED,
    sent: { 'PATCH pods/a/status': { status: { conditions } } },
  });
});

test.each([
  ['has the node', node('n1')],
  ['fails', 500],
])('no pod is orphaned if the API server %s', (_, reply) => {
  const bench = new ControllerBench(podGarbageCollector, [pod('a')], {
    replies: { 'GET nodes/n1': reply },
  });
  expect([0, 40].flatMap((at) => bench.at(at).sync('*').writes)).toEqual([]);
});

test('each missing node has its own quarantine', () => {
  const bench = new ControllerBench(podGarbageCollector, [pod('a')]);
  bench.sync('*');
  bench.see(pod('b', onNode('n2')));
  expect(bench.at(40).sync('*').writes).toEqual(FORCED);
});
