import { expect, test } from 'vitest';
import { replicaSetController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/replicaSet';
import {
  ControllerBench,
  lacking,
  testChanges,
  testSyncs,
} from '../../../../../support/controllerBench';
import {
  DELETING,
  labeled,
  meta,
  onNode,
  ownedBy,
  pod,
  ready,
  spec,
  status,
  stored,
  UNREADY,
  WORKLOAD,
} from '../../../../../support/kubeObjects';

const set = (replicas: number, ...more: object[]) =>
  stored('ReplicaSet', 'web', WORKLOAD, spec({ replicas }), ...more);
const OWNED = ownedBy(set(1));
const STATUS = 'PUT replicasets/web/status';
const reports = (fields: unknown) => ({ sent: { [STATUS]: { status: fields } } });
const deployment = stored('Deployment', 'app', WORKLOAD);
const sibling = stored('ReplicaSet', 'old', WORKLOAD, ownedBy(deployment));
const FAILURE = status({
  conditions: [{ type: 'ReplicaFailure', status: 'True', message: 'first' }],
});

testSyncs(replicaSetController, 'default/web', [
  ['a matching orphan is adopted', [set(1), pod('a')], ['PATCH pods/a', STATUS]],
  [
    'an orphan of another namespace is not',
    [set(0), pod('a', meta({ namespace: 'other' }))],
    [STATUS],
  ],
  [
    'nothing is adopted if the server says that the owner is being deleted',
    [set(1), pod('a')],
    { writes: [], failed: true },
    { replies: { 'GET replicasets/web': set(1, DELETING) } },
  ],
  [
    'nothing is adopted if the owner has been replaced',
    [set(1), pod('a')],
    { writes: [], failed: true },
    { replies: { 'GET replicasets/web': set(1, meta({ uid: 'new' })) } },
  ],
  [
    'an orphan that has vanished is replaced',
    [set(1), pod('a')],
    ['PATCH pods/a', 'POST pods', STATUS],
    { replies: { 'PATCH pods/a': 404 } },
  ],
  [
    'an owner that is being deleted releases nothing',
    [set(1, DELETING), pod('a', OWNED, labeled({ app: 'db' }))],
    [STATUS],
  ],
  [
    'a terminating pod is replaced at once',
    [set(1), pod('a', OWNED, DELETING)],
    ['POST pods', STATUS],
  ],
  [
    'a failed creation stops the slow start and is reported',
    [set(5)],
    {
      writes: ['POST pods', STATUS],
      failed: true,
      ...reports({ conditions: [{ reason: 'FailedCreate' }] }),
    },
    { replies: { 'POST pods': 403 } },
  ],
  [
    'a failed deletion is reported',
    [set(0), pod('a', OWNED)],
    reports({ conditions: [{ reason: 'FailedDelete' }] }),
    { replies: { 'DELETE pods/a': 500 } },
  ],
  [
    'a pod that is already gone is no failure',
    [set(0), pod('a', OWNED)],
    { events: [], failed: false },
    { replies: { 'DELETE pods/a': 404 } },
  ],
  [
    'the first failure is kept',
    [set(1, FAILURE)],
    reports({ conditions: [{ message: 'first' }] }),
    { replies: { 'POST pods': 403 } },
  ],
  ['a success clears the failure', [set(1, FAILURE)], reports(lacking('conditions'))],
  [
    'a pod is available after minReadySeconds, and the next one is awaited',
    [
      set(3, spec({ minReadySeconds: 10 })),
      pod('a', OWNED, ready('True', 11)),
      pod('b', OWNED, ready('True', 7)),
      pod('c', OWNED, ready('True', 1)),
    ],
    { queued: ['default/web +3'], ...reports({ readyReplicas: 3, availableReplicas: 1 }) },
  ],
  [
    "a fully labeled pod has all of the template's labels",
    [
      set(2, spec({ template: labeled({ v: '1' }) })),
      pod('a', OWNED),
      pod('b', OWNED, labeled({ v: '1' })),
    ],
    reports({ replicas: 2, fullyLabeledReplicas: 1 }),
  ],
  [
    'a conflict on the status is retried once',
    [set(0)],
    { writes: [STATUS, STATUS], failed: true },
    { replies: { [STATUS]: 409 } },
  ],
  [
    "pods of the Deployment's other ReplicaSets make a node crowded",
    [
      set(1, ownedBy(deployment)),
      sibling,
      pod('a', OWNED),
      pod('b', OWNED, onNode('n2')),
      pod('c', ownedBy(sibling), onNode('n2')),
      ...['d', 'e'].map((name) => pod(name, ownedBy(sibling), DELETING)),
    ],
    ['DELETE pods/b', STATUS],
  ],
]);

test('unseen creations hold the next sync for five minutes', () => {
  const bench = new ControllerBench(replicaSetController, [set(1)]);
  expect(
    [0, 300, 301].map((at) => bench.at(at).sync('default/web').writes.includes('POST pods')),
  ).toEqual([true, false, true]);
});

test('a failed creation is not waited for', () => {
  const bench = new ControllerBench(replicaSetController, [set(3)], {
    replies: { 'POST pods': 403 },
  });
  bench.sync('default/web');
  expect(bench.sync('default/web').writes).toContain('POST pods');
});

test('a ReplicaSet that replaces one of its name does not inherit its expectations', () => {
  const bench = new ControllerBench(replicaSetController, [set(1)]);
  bench.sync('default/web');
  bench.see(set(1, meta({ uid: 'new' })));
  expect(bench.sync('default/web').writes).toContain('POST pods');
});

test('a deletion counts once, although it is seen twice', () => {
  const bench = new ControllerBench(replicaSetController, [
    set(0),
    pod('a', OWNED),
    pod('b', OWNED),
  ]);
  bench.sync('default/web');
  bench.see(pod('a', OWNED, DELETING));
  bench.see(pod('a', OWNED, DELETING), true);
  expect(bench.sync('default/web').writes).toEqual([STATUS]);
});

testChanges(replicaSetController, [
  ['a new orphan queues the matching ReplicaSet', [set(1)], pod('a'), ['default/web']],
  [
    'an orphan whose labels begin to match does too',
    [set(1), pod('a', labeled({ app: 'db' }))],
    pod('a'),
    ['default/web'],
  ],
  [
    'a pod that loses its owner queues that owner',
    [set(1), pod('a', OWNED)],
    pod('a', labeled({ app: 'db' })),
    ['default/web'],
  ],
  [
    'a pod of an earlier ReplicaSet of that name queues nothing',
    [set(1, meta({ uid: 'new' }))],
    pod('a', OWNED),
    [],
  ],
  [
    'a pod that becomes ready is checked again after minReadySeconds',
    [set(1, spec({ minReadySeconds: 10 })), pod('a', OWNED, UNREADY)],
    pod('a', OWNED),
    ['default/web', 'default/web +10'],
  ],
]);
