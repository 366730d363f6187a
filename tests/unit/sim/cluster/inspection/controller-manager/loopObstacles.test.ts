/** The state of a controller's loop: its obstacles, its delayed events and its questions to a student. */

import { expect, test } from 'vitest';
import { OrderedMap } from '../../../../../../src/sim/base/kernel/orderedMap';
import { findObstacle } from '../../../../../../src/sim/cluster/inspection/controller-manager/loopDelays';
import { belongsToKey } from '../../../../../../src/sim/cluster/inspection/controller-manager/watchedObjects';
import { decidePodCount } from '../../../../../../src/sim/control-plane/controller-manager/controllers/takenOver';
import type { ReplicaSet } from '../../../../../../src/sim/kube/api/types';
import type { ClusterWorld, RunHistory } from '../../../../../../src/sim/kube/contract/contract';
import type {
  Controller,
  SyncContext,
} from '../../../../../../src/sim/kube/controller-runtime/controller';
import type { ManagerContext } from '../../../../../../src/sim/kube/controller-runtime/controllerState';
import type { Expectations } from '../../../../../../src/sim/kube/controller-runtime/pods';
import { delayWatchEvents } from '../../../../../../src/sim/kube/controller-runtime/watchDelay';
import {
  DELETING,
  meta,
  ownedBy,
  pod,
  spec,
  status,
  stored,
  WORKLOAD,
} from '../../../../../support/kubeObjects';
import { partial } from '../../../../../support/partial';

const KEY = 'default/web';
const CONTROLLER = {
  name: 'replicaset-controller',
  eventHandlers: { pods: null },
} as unknown as Controller;

function findCause({ manager = {}, queue = {}, reflector = 'watching' }) {
  const emptyQueue = { failures: new Map(), delayed: [], again: [], waiting: [] };
  const state = {
    name: 'a',
    status: 'running',
    election: { chart: { value: 'leading' } },
    connection: {
      servers: ['apiserver/a'],
      informers: new Map([['pods', { chart: { value: reflector } }]]),
    },
    controllers: new Map([
      [CONTROLLER.name, { queue: { ...emptyQueue, ...queue }, because: new Map() }],
    ]),
    ...manager,
  };
  const entities = {
    valuesWithPrefix: (prefix: string) => (prefix === 'controllers/' ? [{ state }] : []),
  };
  const network = { cuts: {}, linkBetween: () => ({ hostKey: '' }) };
  const world = { entities, network } as unknown as ClusterWorld;
  return findObstacle(partial<RunHistory>({}), world, CONTROLLER, KEY)?.cause;
}

test.each([
  ['stopped', { manager: { status: 'stopped' } }],
  ['noLeader', { manager: { election: { chart: { value: 'standby' } } } }],
  ['paused', { manager: { status: 'paused' } }],
  ['backoff', { queue: { failures: new Map([[KEY, 1]]), delayed: [{ key: KEY }] } }],
  ['listing', { reflector: 'listing' }],
  ['held', { queue: { again: [KEY] } }],
  ['busy', { queue: { waiting: [KEY] } }],
])('the obstacle %s is recognized', (cause, situation) => {
  expect(findCause(situation)).toBe(cause);
});

test('a key that is delayed without a failure has no obstacle', () => {
  expect(findCause({ queue: { delayed: [{ key: KEY }] } })).toBeUndefined();
});

const createReplicaSet = (...patches: object[]) =>
  stored<ReplicaSet>('ReplicaSet', 'web', WORKLOAD, ...patches);

test('a key concerns its own object and those that it owns in its namespace', () => {
  const owned = ownedBy(createReplicaSet());
  const objects = [
    createReplicaSet(),
    pod('a', owned),
    pod('a'),
    pod('a', owned, meta({ namespace: 'shop' })),
  ];
  expect(objects.map((object) => belongsToKey(object, KEY))).toEqual([true, true, false, false]);
});

test('only the events of a delayed informer are held back', () => {
  const listTimers = (id: string) => {
    const informers = OrderedMap.of([
      ['pods', { stream: 'w1' }],
      ['nodes', { stream: 'w2' }],
    ]);
    const state = { watchDelay: { pods: 5 }, connection: { informers } };
    const ctx = {
      state,
      event: { id: 1, body: { type: 'ApiWatch', id } },
      effects: [],
    } as unknown as ManagerContext;
    expect(delayWatchEvents(ctx)).toBe(ctx.effects.length > 0);
    return ctx.effects;
  };
  expect(listTimers('w1')).toMatchObject([{ after: 5, body: { watch: { id: 'w1' } } }]);
  expect(listTimers('w2')).toEqual([]);
});

test.each([
  ['a missing pod', [spec({ replicas: 2 })], 0, 'replicas: create-1'],
  ['a creation that the cache lacks', [spec({ replicas: 2 })], 1, 'expectations: nothing'],
  ['the right number of pods', [], 0, undefined],
  ['a ReplicaSet that is being deleted', [spec({ replicas: 2 }), DELETING], 0, undefined],
  [
    'a spec that shrank as a pod was lost',
    [status({ replicas: 2, observedGeneration: 0 })],
    0,
    'replicas: nothing',
  ],
])('the question for a student who sees %s', (_case, patches, add, expected) => {
  let asked: string | undefined;
  const decide = (kind: string, componentChoice: string) => {
    asked = `${kind}: ${componentChoice}`;
    return componentChoice;
  };
  const memory = new Map([[KEY, { add, del: 0, at: 0 }]]);
  const ctx = { key: KEY, memory, decide } as unknown as SyncContext<Expectations>;
  decidePodCount({ ctx, startedAt: 0, replicaSet: createReplicaSet(...patches), pods: [pod('a')] });
  expect(asked).toBe(expected);
});
