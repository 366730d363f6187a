import { disruptionController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/disruption';
import type { KubeObject } from '../../../../../../src/sim/kube/api/types';
import { testChanges, testSyncs } from '../../../../../support/controllerBench';
import {
  ago,
  DELETING,
  labeled,
  meta,
  ownedBy,
  pod,
  spec,
  status,
  stored,
  UNREADY,
  WEB,
  WORKLOAD,
} from '../../../../../support/kubeObjects';

const budget = (limit: object, ...more: object[]) =>
  stored('PodDisruptionBudget', 'web', spec({ selector: { matchLabels: WEB }, ...limit }), ...more);
const replicaSet = (name: string, replicas: number, ...more: object[]) =>
  stored('ReplicaSet', name, WORKLOAD, spec({ replicas }), ...more);
const counts = (fields: object) => ({
  sent: { 'PUT poddisruptionbudgets/web/status': { status: fields } },
});
const withPods = (owner: KubeObject) => [
  owner,
  ...['a', 'b', 'c'].map((name) => pod(name, ownedBy(owner))),
];
const evicted = (seconds: number) => status({ disruptedPods: { a: ago(seconds) } });
const deployment = stored('Deployment', 'app', WORKLOAD, spec({ replicas: 4 }));
const threePods = withPods(replicaSet('rs', 3));

testSyncs(disruptionController, 'default/web', [
  [
    'an integer minAvailable counts the selected pods',
    [
      budget({ minAvailable: 1 }),
      pod('a'),
      pod('b'),
      pod('c', labeled({ app: 'db' })),
      pod('d', meta({ namespace: 'other' })),
    ],
    counts({ expectedPods: 2, desiredHealthy: 1, disruptionsAllowed: 1, observedGeneration: 1 }),
  ],
  [
    'unready and terminating pods are not healthy',
    [budget({ minAvailable: 2 }), pod('a'), pod('b', UNREADY), pod('c', DELETING)],
    counts({ currentHealthy: 1, disruptionsAllowed: 0 }),
  ],
  [
    'a percentage of minAvailable rounds up',
    [budget({ minAvailable: '40%' }), ...threePods],
    counts({ desiredHealthy: 2, disruptionsAllowed: 1 }),
  ],
  [
    'a percentage of maxUnavailable rounds up',
    [budget({ maxUnavailable: '10%' }), ...threePods],
    counts({ desiredHealthy: 2, disruptionsAllowed: 1 }),
  ],
  [
    'maxUnavailable 0 allows no eviction',
    [budget({ maxUnavailable: 0 }), ...threePods],
    counts({ desiredHealthy: 3, disruptionsAllowed: 0 }),
  ],
  [
    'maxUnavailable above the scale allows no more than all pods',
    [budget({ maxUnavailable: 9 }), ...threePods],
    counts({ desiredHealthy: 0, disruptionsAllowed: 3 }),
  ],
  [
    "the intended number is the Deployment's, not its ReplicaSet's",
    [
      budget({ maxUnavailable: 1 }),
      deployment,
      ...withPods(replicaSet('rs', 3, ownedBy(deployment))),
    ],
    counts({ expectedPods: 4, disruptionsAllowed: 0 }),
  ],
  [
    'the scales of several workloads add up',
    [
      budget({ maxUnavailable: 1 }),
      ...withPods(stored('StatefulSet', 'db', WORKLOAD, spec({ replicas: 5 }))),
      replicaSet('rs', 2),
      pod('d', ownedBy(replicaSet('rs', 2))),
    ],
    counts({ expectedPods: 7 }),
  ],
  [
    'unmanaged pods get a warning, and allow no disruption',
    [budget({ maxUnavailable: 1 }), pod('a')],
    { events: ['UnmanagedPods'], ...counts({ expectedPods: 0, disruptionsAllowed: 0 }) },
  ],
  ['a budget without pods says so', [budget({ minAvailable: 1 })], { events: ['NoPods'] }],
  [
    'an owner without a scale blocks evictions',
    [
      budget({ maxUnavailable: 1 }, status({ disruptionsAllowed: 1 })),
      ...withPods(stored('DaemonSet', 'ds', WORKLOAD)),
    ],
    {
      events: ['CalculateExpectedPodCountFailed'],
      ...counts({ disruptionsAllowed: 0, conditions: [{ reason: 'SyncFailed' }] }),
    },
  ],
  [
    'an evicted pod is not healthy for two minutes',
    [budget({ minAvailable: 1 }, evicted(119)), ...threePods],
    {
      queued: ['default/web +1'],
      ...counts({ currentHealthy: 2, disruptedPods: { a: ago(119) } }),
    },
  ],
  [
    'an evicted pod that was never deleted counts again',
    [budget({ minAvailable: 1 }, evicted(121)), ...threePods],
    { events: ['NotDeleted'], ...counts({ currentHealthy: 3 }) },
  ],
]);

testChanges(disruptionController, [
  ['a selected pod queues its budget', [budget({})], pod('a'), ['default/web']],
  ['another pod does not', [budget({})], pod('a', labeled({ app: 'db' })), []],
]);
