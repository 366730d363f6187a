import { expect, test } from 'vitest';
import { SortedMap } from '../../../../../src/sim/base/kernel/sortedMap';
import type { PostFilterInput } from '../../../../../src/sim/control-plane/scheduler/framework/framework';
import {
  createSnapshot,
  EMPTY_NODE_CACHE,
  placePod,
  putNode,
} from '../../../../../src/sim/control-plane/scheduler/framework/nodeCache';
import {
  findCandidates,
  getIneligibilityReason,
} from '../../../../../src/sim/control-plane/scheduler/plugins/defaultPreemption';
import type { Pod } from '../../../../../src/sim/kube/api/types';
import {
  ago,
  DELETING,
  labeled,
  meta,
  node,
  pod,
  spec,
  status,
  stored,
  WEB,
} from '../../../../support/kubeObjects';

const podWithPriority = (name: string, priority: number, ...more: object[]) =>
  pod(name, spec({ priority }), ...more);
const REFUSAL = {
  node: 'n1',
  plugin: '',
  code: 'Unschedulable',
  reasons: [],
  operands: [],
} as const;

/** A pod of priority 5 that fits on `n1` beside at most one other pod. */
function createFailure(pods: Pod[], budget?: object, ...more: object[]): PostFilterInput {
  const cache = pods.reduce(
    (all, item) => placePod(all, item, 'n1'),
    putNode(EMPTY_NODE_CACHE, node('n1')),
  );
  const snapshot = createSnapshot(cache, 0);
  const selector = spec({ selector: { matchLabels: WEB } });
  const poddisruptionbudgets = SortedMap.of(
    budget ? [['default/b', stored('PodDisruptionBudget', 'b', selector, budget)]] : [],
  );
  return {
    pod: podWithPriority('new', 5, ...more),
    snapshot: { ...snapshot, objects: { ...snapshot.objects, poddisruptionbudgets } },
    refusals: [REFUSAL],
    isBeforeFilter: false,
    filter: (info) => (info.pods.length > 1 ? REFUSAL : null),
  };
}

const started = (seconds: number) => status({ startTime: ago(seconds) });
/** The budget selects only `a`, which has the lower priority. */
const covered = [podWithPriority('a', 1), podWithPriority('b', 2, labeled({ app: 'db' }))];

test.each<[title: string, pods: Pod[], names: string, budget?: object]>([
  ['a pod of equal priority is no victim', [podWithPriority('a', 5), podWithPriority('b', 5)], ''],
  [
    'nothing is preempted if that does not make room',
    [podWithPriority('a', 9), podWithPriority('b', 9), podWithPriority('c', 1)],
    '',
  ],
  [
    'of equal pods the younger is the victim',
    [podWithPriority('a', 1, started(1)), podWithPriority('b', 1, started(9))],
    'a',
  ],
  [
    'a pod that has not started is the youngest',
    [podWithPriority('a', 1), podWithPriority('b', 1, started(1))],
    'a',
  ],
  ['a budget spares its pod before a more important one', covered, 'b', {}],
  ['a budget that allows a disruption does not', covered, 'a', status({ disruptionsAllowed: 1 })],
  ['a budget of another namespace does not', covered, 'a', meta({ namespace: 'other' })],
  [
    'a budget does not spare a pod that it has already given up',
    covered,
    'a',
    status({ disruptedPods: { a: ago(1) } }),
  ],
  [
    'a budget is violated if there is no other way',
    [podWithPriority('a', 1), podWithPriority('b', 2)],
    'a',
    {},
  ],
])('%s', (_, pods, names, budget) => {
  const { candidates } = findCandidates(createFailure(pods, budget));
  expect(
    candidates.flatMap(({ victims }) => victims.map(({ metadata }) => metadata.name)).join(),
  ).toBe(names);
});

test('a node whose rejection no eviction can resolve is no candidate', () => {
  const refusals = [{ ...REFUSAL, code: 'UnschedulableAndUnresolvable' }] as const;
  expect(findCandidates({ ...createFailure(covered), refusals }).candidates).toEqual([]);
});

const PREEMPTED = status({
  conditions: [{ type: 'DisruptionTarget', status: 'True', reason: 'PreemptionByScheduler' }],
});
const EVICTED = status({
  conditions: [{ type: 'DisruptionTarget', status: 'True', reason: 'EvictionByEvictionAPI' }],
});

test.each([
  ['waits for its terminating victim', podWithPriority('a', 1, PREEMPTED, DELETING), false],
  ['does not wait for a victim that was never deleted', podWithPriority('a', 1, PREEMPTED), true],
  ['does not wait for an evicted pod', podWithPriority('a', 1, EVICTED, DELETING), true],
  [
    "does not wait for another pod's victim of its own priority",
    podWithPriority('a', 5, PREEMPTED, DELETING),
    true,
  ],
])('a nominated pod %s', (_, other, isEligible) => {
  const failure = createFailure([other], undefined, status({ nominatedNodeName: 'n1' }));
  expect(getIneligibilityReason(failure) === null).toBe(isEligible);
});
