/** Properties of timeline consistency, and convergence of multi-master replicas. */

import { describe, expect, it } from 'vitest';
import type { Action } from '../../../../../src/actions/registry';
import type { TimelineNode } from '../../../../../src/sim/databases/protocols/recordTimeline';
import type {
  MultiMasterSpec,
  TimelineSpec,
} from '../../../../../src/sim/kube/config/consistencySpec';
import type { ClusterWorld } from '../../../../../src/sim/kube/contract/contract';
import {
  FIVE_NODES,
  getClientRecords,
  healAction,
  MS,
  partitionAction,
  runConsistency,
  S,
} from '../cluster';
import {
  checkLaneHistory,
  findMissingElements,
  getInnerState,
  getReplicaView,
} from '../laneResults';
import { OTHER_CLIENTS } from './scenarios';
import { cacheBySeed, SEEDS } from './seeds';

const any: TimelineSpec = { kind: 'timeline', reads: 'any', mastership: 'fixed' };
const latest: TimelineSpec = { ...any, reads: 'latest' };
const majority = partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5']);
const alone = partitionAction(['n1'], ['n2', 'n3', 'n4', 'n5']);

const getTimelineRun = cacheBySeed((seed) =>
  runConsistency({
    protocols: { any, latest },
    layout: 'cross',
    seed,
    jitter: 12 * MS,
    until: 17,
    workload: { adds: 100 * MS, stop: 14 * S },
    actions: [
      [2, majority],
      [4, healAction],
      [6, alone],
      [8, healAction],
      [9, { do: 'crash', target: 'n4', signal: 'KILL' }],
      [10, { do: 'crash', target: 'n1', signal: 'KILL' }],
      [11, { do: 'restart', target: 'n1' }],
      [12, { do: 'restart', target: 'n4' }],
    ],
  }),
);

const getLog = (world: ClusterWorld, lane: string, name: string) =>
  getInnerState<TimelineNode>(world, `lab/${lane}/${name}`).log.slice();

/**
 * Returns the versions that a client read, in order. Each client reads from its own node's replica.
 */
function getVersionsRead(world: ClusterWorld, client: string): number[] {
  const puts = getLog(world, 'any', 'n1').filter(({ op }) => op === 'put');
  const version = new Map(puts.map((update) => [update.value, update.version]));
  return getClientRecords(world, 'any')
    .filter(
      (item) => item.client === client && item.operation.op === 'get' && item.outcome === 'ok',
    )
    .map(({ value }) => (value === null ? 0 : (version.get(value) ?? Number.NaN)));
}

const isSorted = (list: readonly number[]) =>
  list.every((item, i) => i === 0 || item >= (list[i - 1] ?? 0));

describe.each(SEEDS)('timeline consistency (seed %i)', (seed) => {
  it('never returns an older version at the same replica', () => {
    for (const client of ['c1', ...OTHER_CLIENTS]) {
      const read = getVersionsRead(getTimelineRun(seed), client);
      expect(read.length).toBeGreaterThan(10);
      expect(isSorted(read)).toBe(true);
    }
  });

  it('loses nothing and never branches while mastership is fixed', () => {
    for (const lane of ['any', 'latest']) {
      for (const name of FIVE_NODES)
        expect(findMissingElements(getTimelineRun(seed), 'timeline', lane, name)).toEqual([]);
      const [first, ...rest] = FIVE_NODES.map((name) => getLog(getTimelineRun(seed), lane, name));
      for (const log of rest) expect(log).toEqual(first);
    }
  });

  it('has no anomalies with read-latest, and stale reads with read-any', () => {
    expect(checkLaneHistory(getTimelineRun(seed), 'latest').anomalies).toMatchObject({
      phantom: [],
      stale: [],
      inversion: [],
    });
    expect(checkLaneHistory(getTimelineRun(seed), 'any').anomalies?.stale.length).toBeGreaterThan(
      0,
    );
  });
});

const MERGES = [
  'revTree',
  'lww',
  'siblings',
  'gCounter',
  'pnCounter',
  'orSet',
  'lwwRegister',
  'mvRegister',
] as const;
const protocols: Readonly<Record<string, MultiMasterSpec>> = Object.fromEntries(
  MERGES.map((merge) => [merge, { kind: 'multiMaster', syncEvery: 500 * MS, merge }]),
);
const PARTITIONS: readonly Action[] = [
  majority,
  alone,
  partitionAction(['n1', 'n5'], ['n2', 'n4'], ['n3']),
];

const getMergeRun = cacheBySeed((seed) => {
  const healed = 4.13 + (seed % 5) * 0.17;
  return runConsistency({
    protocols,
    layout: seed % 2 === 0 ? 'cross' : 'same',
    seed,
    jitter: 2 * MS,
    // Use a raw network, so that only the protocol's sync rounds count. A connection would add its
    // retransmission delay.
    network: { raw: true },
    // Two sync rounds, plus the latency of the last delta.
    until: healed + 1 + 0.13,
    workload: { adds: 100 * MS, stop: healed * S },
    actions: [
      [1.5, PARTITIONS[seed % PARTITIONS.length] ?? majority],
      [healed, healAction],
    ],
  });
});

const getReplica = (world: ClusterWorld, lane: string, node: string) => {
  const { values, conflicts, elements } = getReplicaView(
    world,
    'multiMaster',
    `lab/${lane}/${node}`,
    'x',
  );
  return { values, conflicts, elements };
};

describe.each(SEEDS)('two sync rounds after a partition heals (seed %i)', (seed) => {
  it.each(MERGES)('all replicas are equal: %s', (lane) => {
    const [first, ...rest] = FIVE_NODES.map((name) => getReplica(getMergeRun(seed), lane, name));
    for (const item of rest) expect(item).toEqual(first);
    expect(first?.elements.length).toBeGreaterThan(20);
  });

  it.each(['gCounter', 'pnCounter'])(
    'the total is the number of acknowledged increments: %s',
    (lane) => {
      const increments = getClientRecords(getMergeRun(seed), lane).filter(
        ({ operation, outcome }) => operation.op === 'put' && outcome === 'ok',
      );
      expect(getReplica(getMergeRun(seed), lane, 'n4').values).toEqual([String(increments.length)]);
    },
  );

  it('no acknowledged element is missing, except with merges that keep only one of two sets', () => {
    for (const lane of ['siblings', 'gCounter', 'pnCounter', 'orSet', 'lwwRegister', 'mvRegister'])
      expect(findMissingElements(getMergeRun(seed), 'multiMaster', lane, 'n5')).toEqual([]);
    for (const lane of ['lww', 'revTree'])
      expect(
        findMissingElements(getMergeRun(seed), 'multiMaster', lane, 'n5').length,
      ).toBeGreaterThan(10);
    expect(getReplica(getMergeRun(seed), 'revTree', 'n2').conflicts).toBeGreaterThan(5);
    expect(getReplica(getMergeRun(seed), 'lww', 'n2').conflicts).toBe(0);
  });
});
