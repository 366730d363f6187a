import { describe, expect, it } from 'vitest';
import type { primaryProtocol } from '../../../../src/sim/databases/protocols/primary';
import type { PrimarySpec } from '../../../../src/sim/kube/config/consistencySpec';
import type { ClusterWorld } from '../../../../src/sim/kube/contract/contract';
import {
  createFlappingActions,
  getClientRecords,
  getMedianLatencies,
  getSuccessPercent,
  healAction,
  MS,
  partitionAction,
  runConsistency,
  S,
} from './cluster';
import { checkLaneHistory } from './laneResults';
import { findLostWrites } from './lostWrites';
import { mongo } from './specs';

const majority: PrimarySpec = { ...mongo, w: 'majority' };
const redis: PrimarySpec = { ...mongo, failover: 'sentinel' };

describe('primary-backup latencies across regions', () => {
  const world = runConsistency({
    protocols: {
      w1: mongo,
      any: { ...mongo, reads: 'any' },
      majority,
      strongest: { ...majority, reads: 'linearizable' },
      two: { ...mongo, w: 2 },
      all: { ...mongo, w: 5 },
      known: { ...majority, reads: 'majority' },
    },
    layout: 'cross',
    until: 10,
  });
  it.each([
    ['w1', [0, 80, 80]],
    ['any', [0, 80, 0]],
    ['majority', [80, 160, 80]],
    ['strongest', [80, 160, 160]],
    ['two', [1, 81, 80]],
    ['all', [80, 160, 80]],
    ['known', [80, 160, 80]],
  ])('%s: write at n1, write at n5, read at n5 take %j ms', (lane, expected) => {
    expect(getMedianLatencies(world, lane)).toEqual(expected);
  });
});

/** Partitions the network at 10 s and heals it at `until`. By default n1 is isolated until 30 s. */
const partitionThenHeal = (until = 30, groups = [['n1'], ['n2', 'n3', 'n4', 'n5']]) =>
  [
    [10, partitionAction(...groups)],
    [until, healAction],
  ] as const;

const REST = ['c2', 'c3', 'c4', 'c5'];

describe('a primary elected by its members', () => {
  const world = runConsistency({
    protocols: {
      w1: mongo,
      any: { ...mongo, reads: 'any' },
      majority,
      strongest: { ...majority, reads: 'linearizable' },
    },
    until: 45,
    actions: partitionThenHeal(),
  });

  it('serves for an election timeout when isolated, then steps down while the rest elect a new one', () => {
    expect(getSuccessPercent(world, 'w1', { clients: ['c1'], from: 10, to: 11.9 })).toBe(100);
    expect(getSuccessPercent(world, 'w1', { clients: ['c1'], from: 13, to: 30 })).toBe(0);
    expect(getSuccessPercent(world, 'w1', { clients: REST, from: 14, to: 30 })).toBe(100);
    expect(getSuccessPercent(world, 'w1', { clients: ['c1', ...REST], from: 31.5, to: 44 })).toBe(
      100,
    );
  });

  it('serves majority writes and linearizable reads only on the majority side', () => {
    for (const lane of ['majority', 'strongest']) {
      expect(getSuccessPercent(world, lane, { clients: ['c1'], op: 'put', from: 10, to: 30 })).toBe(
        0,
      );
      expect(getSuccessPercent(world, lane, { clients: REST, from: 14, to: 30 })).toBe(100);
    }
    expect(getSuccessPercent(world, 'strongest', { clients: ['c1'], from: 10, to: 30 })).toBe(0);
  });

  it('lets every node serve reads from its own copy, even if stale', () => {
    expect(getSuccessPercent(world, 'any', { clients: ['c1'], op: 'get', from: 10, to: 30 })).toBe(
      100,
    );
    expect(getSuccessPercent(world, 'any', { clients: ['c1'], op: 'put', from: 14, to: 30 })).toBe(
      0,
    );
  });

  it('rejects requests with MongoDB\'s "not primary" as a definite failure', () => {
    const refused = getClientRecords(world, 'w1').filter(({ outcome }) => outcome === 'fail');
    expect(new Set(refused.map(({ error }) => error))).toEqual(new Set(['not primary']));
  });

  it('needs no election when a partition leaves it with a majority', () => {
    const three = [
      ['n1', 'n2', 'n3'],
      ['n4', 'n5'],
    ];
    const s3 = runConsistency({
      protocols: { w1: mongo, majority },
      until: 32,
      actions: partitionThenHeal(30, three),
    });
    for (const lane of ['w1', 'majority']) {
      expect(getSuccessPercent(s3, lane, { clients: ['c1', 'c2', 'c3'], from: 0, to: 30 })).toBe(
        100,
      );
      expect(getSuccessPercent(s3, lane, { clients: ['c4', 'c5'], from: 11, to: 30 })).toBe(0);
    }
  });

  it.each([1, 2, 3])(
    'is linearizable with linearizable reads through partitions and flapping (seed %i)',
    (seed) => {
      const strongest: PrimarySpec = { ...majority, reads: 'linearizable' };
      const world = runConsistency({
        protocols: { strongest, any: { ...mongo, reads: 'any' } },
        seed,
        layout: 'cross',
        jitter: 10 * MS,
        until: 45,
        actions: [
          ...createFlappingActions(['n1', 'n2'], ['n3', 'n4', 'n5'], 2, 9),
          ...partitionThenHeal(),
          ...createFlappingActions(['n1'], ['n2', 'n3', 'n4', 'n5'], 32, 38),
        ],
      });
      expect(checkLaneHistory(world, 'strongest').linearizable).toBe(true);
      expect(checkLaneHistory(world, 'any').linearizable).toBe(false);
    },
  );

  it('converges to equal logs through flapping, crashes and pauses', () => {
    for (const seed of [1, 2]) {
      const world = runConsistency({
        protocols: {
          w1: mongo,
          majority,
          redis,
          hbase: { ...redis, w: 'majority', session: 4 * S },
          nobody: { ...mongo, failover: 'none', w: 2 },
        },
        seed,
        until: 60,
        jitter: 300,
        fsync: 2 * MS,
        workload: { every: 200 * MS, stop: 50 * S },
        actions: [
          ...createFlappingActions(['n1'], ['n2', 'n3', 'n4', 'n5'], 5, 20),
          [22, { do: 'crash', target: 'n2', signal: 'KILL' }],
          [24, { do: 'pause', target: 'n3' }],
          [28, { do: 'resume', target: 'n3' }],
          [30, { do: 'restart', target: 'n2' }],
          [34, partitionAction(['n1', 'n3'], ['n2', 'n4', 'n5'])],
          [42, healAction],
        ],
      });
      for (const lane of ['w1', 'majority', 'redis', 'hbase', 'nobody']) {
        const logs = getNodeLogs(world, lane);
        expect([seed, lane, new Set(logs.map((log) => log.join())).size]).toEqual([seed, lane, 1]);
      }
      expect(findLostWrites(world, 'majority')).toEqual([]);
    }
  });
});

function getNodeLogs(world: ClusterWorld, lane: string): string[][] {
  return [...world.entities].flatMap(([id, { state }]) => {
    if (!/\/n\d+$/.test(id) || !id.startsWith(`lab/${lane}/`)) return [];
    const { inner } = state as ReturnType<typeof primaryProtocol.createNode>;
    return inner.what === 'node' ? [[...inner.log.entries].map(({ value }) => value)] : [];
  });
}

describe('a primary that sentinels replace', () => {
  it('keeps serving alongside its successor for the whole partition', () => {
    const world = runConsistency({ protocols: { redis }, until: 45, actions: partitionThenHeal() });
    expect(getSuccessPercent(world, 'redis', { clients: ['c1'], from: 10, to: 30 })).toBe(100);
    expect(getSuccessPercent(world, 'redis', { clients: REST, from: 15, to: 30 })).toBe(100);
    expect(getSuccessPercent(world, 'redis', { clients: ['c1', ...REST], from: 32, to: 44 })).toBe(
      100,
    );
    expect(checkLaneHistory(world, 'redis').linearizable).toBe(false);
  });

  it('is not replaced without a majority of sentinels', () => {
    const nodes = ['n1', 'n2', 'n3', 'n4'];
    const even = runConsistency({
      protocols: { redis },
      nodes,
      until: 30,
      actions: partitionThenHeal(30, [
        ['n1', 'n2'],
        ['n3', 'n4'],
      ]),
    });
    expect(getSuccessPercent(even, 'redis', { clients: ['c1', 'c2'], from: 10, to: 30 })).toBe(100);
    expect(getSuccessPercent(even, 'redis', { clients: ['c3', 'c4'], from: 10, to: 30 })).toBe(0);
  });
});

describe('a primary that holds a session', () => {
  const hbase: PrimarySpec = { ...redis, w: 'majority', session: 6 * S };
  it('is replaced only after its session expires, by which time it has stopped serving', () => {
    const world = runConsistency({ protocols: { hbase }, until: 45, actions: partitionThenHeal() });
    const ok = getClientRecords(world, 'hbase').filter(
      ({ outcome, call }) => outcome === 'ok' && call > 10 * S,
    );
    const byOld = ok
      .filter(({ client, ret }) => client === 'c1' && ret < 30 * S)
      .map(({ ret }) => ret);
    const byNew = ok.filter(({ client }) => client !== 'c1').map(({ ret }) => ret);
    expect(Math.max(...byOld)).toBeLessThanOrEqual(16 * S);
    expect(Math.min(...byNew)).toBeGreaterThan(Math.max(...byOld));
    expect(Math.min(...byNew)).toBeGreaterThan(15.4 * S);
    expect(getSuccessPercent(world, 'hbase', { clients: REST, from: 19, to: 30 })).toBe(100);
    expect(getSuccessPercent(world, 'hbase', { clients: ['c1', ...REST], from: 34, to: 44 })).toBe(
      100,
    );
  });
});
