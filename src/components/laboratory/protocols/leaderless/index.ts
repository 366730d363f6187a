import { Cells } from '../../../../kernel/cells';
import type { Micros } from '../../../../kernel/types';
import type { InnerChart } from '../../../contract';
import { actor } from '../../sim/actor';
import { type Living, unborn } from '../../sim/life';
import type { Protocol } from '../../sim/replication';
import { Elements } from './elements';
import { leaderlessNode } from './node';
import {
  isAlive,
  NO_VERSIONS,
  nodeChart,
  operationChart,
  ownersOf,
  replayable,
  setsOf,
  valuesOf,
} from './rules';
import type { LeaderlessNode, Operation } from './types';

/** No leader: whoever is contacted sends to all replicas and counts (Dynamo, Cassandra, Riak). */
export const leaderless: Protocol<'leaderless', Living<LeaderlessNode>> = {
  kind: 'leaderless',
  found: (setup) =>
    unborn({
      setup,
      copies: {},
      hints: {},
      replays: [],
      context: {},
      stamp: 0,
      count: 0,
      operations: [],
      syncing: Cells.none(),
      heard: {},
      overdue: null,
      lives: 0,
      value: 'replica',
    }),
  component: leaderlessNode,
  status: ({ status }) => status,
  replica: ({ inner }, key) => ({
    role: inner.value,
    leads: false,
    term: null,
    values: valuesOf(inner.copies[key] ?? NO_VERSIONS),
    owns: ownersOf(inner, key).includes(inner.setup.name),
    hinted: Object.values(inner.hints).flatMap((kept) => valuesOf(kept[key] ?? NO_VERSIONS)),
  }),
  actors: leaderlessActors,
  elements: ({ inner }, key) => Elements.union(setsOf(inner.copies[key] ?? NO_VERSIONS)),
};

function leaderlessActors(
  { status, inner }: Living<LeaderlessNode>,
  now: Micros,
): readonly InnerChart[] {
  const { value, setup, hints, replays, operations, syncing } = inner;
  const alive = setup.nodes.filter((name) => name !== setup.name && isAlive(inner, name, now));
  const isRunning = status === 'running';
  return [
    actor({
      machine: nodeChart.machine,
      value: isRunning ? value : null,
      context: inner,
      fields: [
        { name: 'value', value },
        { name: 'operations', value: operations.length },
        { name: 'hints', value: Object.keys(hints).join(', ') || null },
        { name: 'replays', value: replays.join(', ') || null },
        { name: 'syncing', value: Object.keys(syncing).length },
        { name: 'alive', value: alive.join(', ') || null },
        { name: 'clockOffset', value: setup.clockOffset, unit: 'duration' },
      ],
      hand: replayable(inner, now) === null ? {} : { REPLAY_SENT: 'fire' },
    }),
    ...operations.map((one) => operationActor(one, isRunning)),
  ];
}

function operationActor(operation: Operation, isRunning: boolean): InnerChart {
  const { request, value, kind, key, need, asked, heard, repairs, due } = operation;
  return actor({
    machine: operationChart.machine,
    request: request.id,
    value: isRunning ? value : null,
    context: operation,
    fields: [
      { name: 'kind', value: kind },
      { name: 'key', value: key },
      { name: 'need', value: need },
      { name: 'asked', value: asked.map(({ at }) => at).join(', ') },
      { name: 'heard', value: heard.map(({ from }) => from).join(', ') || null },
      { name: 'repairs', value: repairs.join(', ') || null },
      { name: 'due', value: due, unit: 'time' },
    ],
    hand: { OUT_OF_TIME: 'fire' },
  });
}
