import { describe, expect, it } from 'vitest';
import type { LeaderlessSpec } from '../../../../src/sim/kube/config/consistencySpec';
import {
  FIVE_NODES,
  getClientRecords,
  healAction,
  MS,
  partitionAction,
  runConsistency,
  S,
} from './cluster';
import {
  checkRecords,
  countStaleReads,
  getNodeRole,
  getOkPercent,
  getReplicaCopies,
  R3W3,
} from './leaderlessCluster';

const R1W1: LeaderlessSpec = { ...R3W3, r: 1, w: 1 };

describe('a leaderless store in the consistency cluster', () => {
  it('responds after the round trip to the slowest replica in its quorum', () => {
    const protocols = {
      r1w1: R1W1,
      r3w3: R3W3,
      r1w5: { ...R3W3, r: 1, w: 5 },
      r5w1: { ...R3W3, r: 5, w: 1 },
    };
    const world = runConsistency({ protocols, layout: 'cross', until: 5 });
    const median = (lane: string, client: string, op: string) => {
      const times = getClientRecords(world, lane)
        .filter(
          (record) =>
            record.client === client && record.operation.op === op && record.outcome === 'ok',
        )
        .map(({ call, ret }) => (ret - call) / MS)
        .sort((a, b) => a - b);
      return times[times.length >> 1];
    };
    const measured = Object.keys(protocols).map((lane) => [
      lane,
      ...['c1', 'c5'].flatMap((client) => ['put', 'get'].map((op) => median(lane, client, op))),
    ]);
    expect(measured).toEqual([
      ['r1w1', 0, 0, 0, 0],
      ['r3w3', 80, 80, 80, 80],
      ['r1w5', 80, 0, 80, 0],
      ['r5w1', 0, 80, 0, 80],
    ]);
  });

  it.each([
    { sides: 'n1 n2 n3 | n4 n5', quorum: [100, 0] },
    { sides: 'n1 | n2 n3 n4 n5', quorum: [0, 100] },
    { sides: 'n1 n2 | n3 n4', quorum: [0, 0] },
  ])(
    'serves both sides of a partition with a quorum of one, and only a side with three nodes with a quorum of three: $sides',
    ({ sides: text, quorum }) => {
      const sides = text.split(' | ').map((side) => side.split(' '));
      const nodes = sides.flat();
      const n = nodes.length;
      const world = runConsistency({
        nodes,
        protocols: { one: { ...R1W1, n }, three: { ...R3W3, n } },
        until: 11,
        actions: [
          [3, partitionAction(...sides)],
          [10, healAction],
        ],
      });
      const share = (lane: string) =>
        sides.map((side) =>
          getOkPercent(getClientRecords(world, lane), {
            clients: side.map((name) => name.replace('n', 'c')),
            // The minority side first has to notice, through a timeout and the failure detector.
            from: 3,
            to: 9,
          }),
        );
      expect(share('one')).toEqual([100, 100]);
      expect(share('three')).toEqual(quorum);
    },
  );

  it('times out until the failure detector fires, then rejects requests before writing anything', () => {
    const world = runConsistency({
      protocols: { three: R3W3 },
      until: 9,
      actions: [[3, partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5'])]],
    });
    const lost = getClientRecords(world, 'three').filter(
      ({ client, call }) => client === 'c4' && call > 3e6,
    );
    const first = lost.findIndex(({ outcome }) => outcome === 'fail');
    expect(lost.slice(0, first).map(({ outcome }) => outcome)).toEqual(['info']);
    const refused = lost.slice(first);
    expect(new Set(refused.map(({ outcome }) => outcome))).toEqual(new Set(['fail']));
    expect(refused[0]?.error).toBe(
      'Error from server: code=1000 [Unavailable exception] message="Cannot achieve consistency level QUORUM" ' +
        "info={'consistency': 'QUORUM', 'required_replicas': 3, 'alive_replicas': 2}",
    );
  });

  it('is linearizable with overlapping quorums, synchronized clocks and blocking read repair, even across a partition', () => {
    const blocking = { ...R3W3, readRepair: 'blocking' as const };
    for (const seed of [1, 2, 3]) {
      const world = runConsistency({
        protocols: { all: blocking, some: { ...blocking, n: 3, r: 2, w: 2 } },
        seed,
        fsync: MS,
        jitter: 10 * MS,
        workload: { every: 50 * MS, stop: 5 * S },
        until: 6.5,
        actions: [
          [2, partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5'])],
          [4, healAction],
        ],
      });
      const verdicts = ['all', 'some'].map(
        (lane) => checkRecords(getClientRecords(world, lane)).linearizable,
      );
      expect(verdicts).toEqual([true, true]);
    }
  });

  it('returns stale reads with a quorum of one when replicas are far apart', () => {
    const world = runConsistency({ protocols: { one: R1W1 }, layout: 'cross', until: 4 });
    expect(countStaleReads(getClientRecords(world, 'one'))).toBeGreaterThan(10);
  });

  it('keeps hints for replicas that it considers down', () => {
    const world = runConsistency({
      protocols: { three: R3W3 },
      until: 8,
      actions: [[3, partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5'])]],
    });
    const roles = FIVE_NODES.map((node) => getNodeRole(world, 'three', node));
    expect(roles.slice(0, 3)).toEqual(['keepingHints', 'keepingHints', 'keepingHints']);
  });

  it('repairs through anti-entropy the writes that had no hint', () => {
    const without: LeaderlessSpec = { ...R1W1, hintWindow: 0, resolve: 'versionVector' };
    const protocols = { never: without, trees: { ...without, antiEntropy: 2 * S } };
    const world = runConsistency({
      protocols,
      workload: { adds: 200 * MS, stop: 8 * S },
      until: 12,
      actions: [
        [3, partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5'])],
        [8, healAction],
      ],
    });
    const sets = (lane: string) =>
      getReplicaCopies(world, lane, ['n1', 'n5']).map(({ set }) => set.length);
    const added = getClientRecords(world, 'trees', 's').length;
    expect(sets('trees')).toEqual([added, added]);
    expect(Math.max(...sets('never'))).toBeLessThan(added);
    expect(
      new Set(getReplicaCopies(world, 'trees', FIVE_NODES).map(({ x }) => x.join())).size,
    ).toBe(1);
  });

  it('returns siblings to readers until a write supersedes them', () => {
    const spec: LeaderlessSpec = { ...R1W1, resolve: 'versionVector', readRepair: 'async' };
    const world = runConsistency({ protocols: { vector: spec }, layout: 'cross', until: 5 });
    const values = getClientRecords(world, 'vector').map(({ value }) => value ?? '');
    expect(values.some((value) => value.includes('|'))).toBe(true);
    const maxSiblings = Math.max(...values.map((value) => value.split('|').length));
    expect(maxSiblings).toBeLessThanOrEqual(FIVE_NODES.length);
  });
});
