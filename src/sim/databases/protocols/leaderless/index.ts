import { LinkedMap } from '../../../base/kernel/linkedMap';
import type { Micros } from '../../../base/kernel/types';
import type { EntityStatechart } from '../../../kube/contract/contract';
import { createLaneActor } from '../../runtime/actor';
import { createStoppedProcess, type ProcessState } from '../../runtime/lifecycle';
import type { Protocol } from '../../runtime/protocol';
import { Elements } from './elements';
import { leaderlessNode } from './node';
import {
  findReplayableOwner,
  getElementSets,
  getKeyOwners,
  getVersionValues,
  isAlive,
  NO_VERSIONS,
  nodeChart,
  operationChart,
} from './rules';
import type { CoordinatedOperation, LeaderlessNode } from './types';

/**
 * Leaderless replication: the contacted node sends to all replicas and counts their responses
 * (Dynamo, Cassandra, Riak).
 */
export const leaderlessProtocol: Protocol<'leaderless', ProcessState<LeaderlessNode>> = {
  kind: 'leaderless',
  createNode: (setup) =>
    createStoppedProcess({
      setup,
      copies: {},
      hints: {},
      scheduledHintReplays: [],
      context: {},
      stamp: 0,
      count: 0,
      operations: [],
      pendingDiskWrites: LinkedMap.empty(),
      lastMessageAt: {},
      nextTimeoutAt: null,
      incarnationNumber: 0,
      value: 'replica',
    }),
  component: leaderlessNode,
  status: ({ status }) => status,
  replica: ({ inner }, key) => ({
    role: inner.value,
    leads: false,
    term: null,
    values: getVersionValues(inner.copies[key] ?? NO_VERSIONS),
    owns: getKeyOwners(inner, key).includes(inner.setup.name),
    hinted: Object.values(inner.hints).flatMap((hintCopies) =>
      getVersionValues(hintCopies[key] ?? NO_VERSIONS),
    ),
  }),
  actors: getLeaderlessActors,
  quorums: {
    of: ({ inner }) => inner.setup.spec,
    with(state, quorums) {
      const { n, r, w } = { ...state.inner.setup.spec, ...quorums };
      const setup = { ...state.inner.setup, spec: { ...state.inner.setup.spec, n, r, w } };
      return { ...state, inner: { ...state.inner, setup } };
    },
  },
  elements: ({ inner }, key) => Elements.union(getElementSets(inner.copies[key] ?? NO_VERSIONS)),
};

function getLeaderlessActors(
  { status, inner }: ProcessState<LeaderlessNode>,
  now: Micros,
): readonly EntityStatechart[] {
  const { value, setup, hints, scheduledHintReplays, operations, pendingDiskWrites } = inner;
  const alive = setup.nodes.filter((name) => name !== setup.name && isAlive(inner, name, now));
  const isRunning = status === 'running';
  return [
    createLaneActor({
      definition: nodeChart.definition,
      value: isRunning ? value : null,
      context: inner,
      fields: [
        { name: 'value', value },
        { name: 'operations', value: operations.length },
        { name: 'hints', value: Object.keys(hints).join(', ') || null },
        { name: 'replays', value: scheduledHintReplays.join(', ') || null },
        { name: 'syncing', value: Object.keys(pendingDiskWrites).length },
        { name: 'alive', value: alive.join(', ') || null },
        { name: 'clockOffset', value: setup.clockOffset, unit: 'duration' },
      ],
      triggers: findReplayableOwner(inner, now) === null ? {} : { REPLAY_SENT: 'fire' },
    }),
    ...operations.map((pending) => getOperationActor(pending, isRunning)),
  ];
}

function getOperationActor(operation: CoordinatedOperation, isRunning: boolean): EntityStatechart {
  const { request, value, kind, key, requiredResponses, targets, replicaResponses, repairs, due } =
    operation;
  return createLaneActor({
    definition: operationChart.definition,
    request: request.id,
    value: isRunning ? value : null,
    context: operation,
    fields: [
      { name: 'kind', value: kind },
      { name: 'key', value: key },
      { name: 'need', value: requiredResponses },
      { name: 'asked', value: targets.map(({ at }) => at).join(', ') },
      { name: 'heard', value: replicaResponses.map(({ from }) => from).join(', ') || null },
      { name: 'repairs', value: repairs.join(', ') || null },
      { name: 'due', value: due, unit: 'time' },
    ],
    triggers: { OUT_OF_TIME: 'fire' },
  });
}
