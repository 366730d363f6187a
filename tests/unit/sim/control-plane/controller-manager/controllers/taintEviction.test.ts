import { expect, test } from 'vitest';
import { taintEvictionController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/taintEviction';
import {
  ControllerBench,
  lacking,
  testChanges,
  testSyncs,
} from '../../../../../support/controllerBench';
import {
  meta,
  node,
  onNode,
  pod,
  spec,
  tainted,
  UNREADY,
} from '../../../../../support/kubeObjects';

const TAINTED = node('n1', tainted('k', 'NoExecute'));
const tolerating = (...seconds: (number | undefined)[]) =>
  spec({
    tolerations: seconds.map((tolerationSeconds) => ({
      key: 'k',
      operator: 'Exists',
      tolerationSeconds,
    })),
  });
const EVICTION = ['PATCH pods/a/status', 'DELETE pods/a'];

testSyncs(taintEvictionController, 'default/a', [
  [
    'a pod without a toleration is marked as disrupted and deleted gracefully',
    [TAINTED, pod('a')],
    {
      writes: EVICTION,
      sent: {
        'PATCH pods/a/status': { status: { conditions: [{ reason: 'DeletionByTaintManager' }] } },
        'DELETE pods/a': lacking('gracePeriodSeconds'),
      },
    },
  ],
  ['a NoSchedule taint evicts nothing', [node('n1', tainted('k', 'NoSchedule')), pod('a')], []],
  ['negative tolerationSeconds evict at once', [TAINTED, pod('a', tolerating(-1))], EVICTION],
  [
    'the first matching toleration counts',
    [TAINTED, pod('a', tolerating(30, 10))],
    { writes: [], queued: ['default/a +30'] },
  ],
  [
    'a deletion is tried five times',
    [TAINTED, pod('a')],
    Array(5).fill(EVICTION).flat(),
    { replies: { 'DELETE pods/a': 500 } },
  ],
  [
    'every taint must be tolerated',
    [
      node('n1', spec({ taints: ['k', 'l'].map((key) => ({ key, effect: 'NoExecute' })) })),
      pod('a', tolerating(30)),
    ],
    EVICTION,
  ],
  [
    'an unlimited toleration schedules nothing',
    [TAINTED, pod('a', tolerating(undefined))],
    { writes: [], queued: [] },
  ],
  [
    'a pod that cannot be read is not deleted',
    [TAINTED, pod('a')],
    [],
    { replies: { 'GET pods/a': 500 } },
  ],
]);

test.each([
  ['the taint is removed', node('n1'), []],
  ['the pod is replaced by one with its name', pod('a', tolerating(30), meta({ uid: 'new' })), []],
  ['the toleration becomes unlimited', pod('a', tolerating(undefined)), []],
  ['nothing that matters changes', pod('a', tolerating(30), UNREADY), EVICTION],
])('a scheduled eviction when %s', (_, change, writes) => {
  const bench = new ControllerBench(taintEvictionController, [TAINTED, pod('a', tolerating(30))]);
  bench.sync('default/a');
  bench.at(10).see(change);
  bench.sync('default/a');
  expect(bench.at(30).sync('default/a').writes).toEqual(writes);
});

testChanges(taintEvictionController, [
  [
    "a new taint queues only the node's pods",
    [node('n1'), pod('a'), pod('b', onNode('n2'))],
    TAINTED,
    ['default/a'],
  ],
  ['a removed taint queues them too', [TAINTED, pod('a')], node('n1'), ['default/a']],
  [
    'a pod that is bound to a tainted node is queued',
    [TAINTED, pod('a', onNode(null))],
    pod('a'),
    ['default/a'],
  ],
  [
    'a change of tolerations is noticed',
    [TAINTED, pod('a')],
    pod('a', tolerating(5)),
    ['default/a'],
  ],
]);
