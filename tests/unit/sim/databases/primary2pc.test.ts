import { describe, expect, it } from 'vitest';
import type { Action } from '../../../../src/actions/registry';
import type { twoPhaseProtocol } from '../../../../src/sim/databases/protocols/primary2pc';
import type { ClusterWorld } from '../../../../src/sim/kube/contract/contract';
import {
  FIVE_NODES,
  getClientRecords,
  getMedianLatencies,
  getSuccessPercent,
  healAction,
  MS,
  partitionAction,
  runConsistency,
  S,
} from './cluster';
import { checkLaneHistory, getReplicaView } from './laneResults';
import { fenced, sync } from './specs';

const ALL = ['c1', 'c2', 'c3', 'c4', 'c5'];
const THREE = [
  ['n1', 'n2', 'n3'],
  ['n4', 'n5'],
];

/** Returns each node's register value, or the transactions it has committed. */
function getCopies(world: ClusterWorld, lane: string, what: 'x' | 'committed' = 'x'): string[] {
  return FIVE_NODES.map((name) => {
    const state = world.entities.get(`lab/${lane}/${name}`)?.state;
    const { inner } = state as ReturnType<typeof twoPhaseProtocol.createNode>;
    if (what === 'x') return inner.registers.x ?? '';
    return [...inner.committed].map((tx) => tx.slice(tx.lastIndexOf('/') + 1)).join(' ');
  });
}

const partitionBetween = (groups: string[][], from = 10, to = 30): [number, Action][] => [
  [from, partitionAction(...groups)],
  [to, healAction],
];

describe('Two-phase commit over all replicas', () => {
  it('takes the longest round trip for a write, one more to the primary for a remote write, and none for a read', () => {
    const workload = { every: S };
    const world = runConsistency({ protocols: { sync }, layout: 'cross', until: 40, workload });
    expect(getMedianLatencies(world, 'sync')).toEqual([80, 160, 0]);
  });

  it('blocks a read on the lock from the vote until the decision arrives', () => {
    const world = runConsistency({
      protocols: { sync },
      layout: 'cross',
      until: 60,
      workload: { every: 200 * MS },
    });
    const reads = getClientRecords(world, 'sync').filter(
      ({ operation, outcome }) => operation.op === 'get' && outcome === 'ok',
    );
    const waits = reads.map(({ call, ret }) => (ret - call) / MS);
    expect(Math.max(...waits)).toBeGreaterThan(40);
    // n5 votes one hop after PREPARE, and the decision arrives a round trip later.
    expect(Math.max(...waits)).toBeLessThanOrEqual(80.1);
  });

  it.each([
    ['S3', THREE],
    ['S4', [['n1'], ['n2', 'n3', 'n4', 'n5']]],
  ])(
    '%s: blocks writes on both sides of a partition but serves reads of unlocked keys',
    (_name, groups) => {
      const world = runConsistency({
        protocols: { sync },
        until: 45,
        actions: partitionBetween(groups),
        workload: { keys: ['x', 'y', 'z'] },
      });
      expect(getSuccessPercent(world, 'sync', { clients: ALL, op: 'put', from: 10, to: 29 })).toBe(
        0,
      );
      expect(
        getSuccessPercent(world, 'sync', { clients: ['c5'], op: 'get', from: 10, to: 30 }),
      ).toBeGreaterThan(40);
      expect(getSuccessPercent(world, 'sync', { clients: ALL, from: 32, to: 44 })).toBe(100);
      const failed = getClientRecords(world, 'sync').filter(({ outcome }) => outcome === 'fail');
      expect(new Set(failed.map(({ error }) => error))).toContain(
        'XA_RBTIMEOUT: Transaction branch was rolled back: took too long',
      );
    },
  );

  it('keeps a participant that voted YES prepared until it learns the decision that the client got', () => {
    // c1 writes at 9.95 s. YES leaves n4 at 9.99 s; the decision leaves n1 at 10.03 s and is
    // dropped by the partition.
    const options = {
      protocols: { sync },
      layout: 'cross',
      workload: { every: 10 * S, reads: 0, start: 9_950 * MS },
      actions: partitionBetween(THREE, 10.05, 30),
    } as const;
    const cutOff = runConsistency({ ...options, until: 11 });
    const [write] = getClientRecords(cutOff, 'sync');
    expect([write?.client, write?.outcome, write?.ret]).toEqual(['c1', 'ok', 10_030 * MS]);
    const role = (world: ClusterWorld, name: string) =>
      getReplicaView(world, 'primary2pc', `lab/sync/${name}`, 'x').role;
    expect([role(cutOff, 'n3'), role(cutOff, 'n4')]).toEqual(['idle', 'prepared']);
    expect(getCopies(runConsistency({ ...options, until: 29 }), 'sync')).toEqual([
      '1',
      '1',
      '1',
      '',
      '',
    ]);
    const healed = runConsistency({ ...options, until: 31.5 });
    expect(role(healed, 'n4')).toBe('idle');
    expect(getCopies(healed, 'sync', 'committed').every((ids) => ids.includes('c1#0'))).toBe(true);
  });

  it('becomes inconsistent when prepared participants decide heuristically', () => {
    const mixed: unknown[] = [];
    const options = { layout: 'cross', until: 14, workload: { every: 100 * MS } } as const;
    const outcomes = [0, 1, 2, 3].map((i) => {
      const world = runConsistency({
        ...options,
        protocols: { forced: { ...sync, heuristic: true }, sync },
        actions: partitionBetween(THREE, 4 + i / 50, 10),
        onEvent: ({ notes }) =>
          mixed.push(...notes.filter(({ reason }) => reason === 'heuristicMixed')),
      });
      expect(checkLaneHistory(world, 'sync').linearizable).toBe(true);
      // A participant that decides heuristically does not block.
      expect(
        getSuccessPercent(world, 'forced', { clients: ['c5'], op: 'get', from: 6, to: 10 }),
      ).toBe(100);
      return checkLaneHistory(world, 'forced').linearizable;
    });
    expect(outcomes).toContain(false);
    expect(mixed.length).toBeGreaterThan(0);
  });
});

describe('Two-phase commit with fencing', () => {
  it('continues on the larger side after the timeout and stops the smaller side', () => {
    const world = runConsistency({
      protocols: { fenced },
      until: 45,
      actions: partitionBetween(THREE),
    });
    expect(
      getSuccessPercent(world, 'fenced', {
        clients: ['c1', 'c2', 'c3'],
        op: 'put',
        from: 10.1,
        to: 11,
      }),
    ).toBe(0);
    expect(
      getSuccessPercent(world, 'fenced', { clients: ['c1', 'c2', 'c3'], from: 13.5, to: 44 }),
    ).toBe(100);
    expect(getSuccessPercent(world, 'fenced', { clients: ['c4', 'c5'], from: 12, to: 44 })).toBe(0);
    const refused = getClientRecords(world, 'fenced').filter(({ outcome }) => outcome === 'fail');
    expect(new Set(refused.map(({ error }) => error))).toEqual(new Set(['No connections.']));
    expect(checkLaneHistory(world, 'fenced').linearizable).toBe(true);
  });

  it('picks a new coordinator when the old one is on the losing side', () => {
    const alone = [['n1'], ['n2', 'n3', 'n4', 'n5']];
    for (let i = 0; i < 8; i += 1) {
      const world = runConsistency({
        protocols: { fenced },
        layout: 'cross',
        until: 20,
        actions: partitionBetween(alone, 4 + i / 50, 12),
      });
      expect(
        getSuccessPercent(world, 'fenced', { clients: ['c2', 'c3', 'c4', 'c5'], from: 8, to: 19 }),
      ).toBe(100);
      expect(getSuccessPercent(world, 'fenced', { clients: ['c1'], from: 7, to: 19 })).toBe(0);
      expect(checkLaneHistory(world, 'fenced').linearizable).toBe(true);
    }
  });

  it('keeps the half with the lowest node name in an even split, or halts both', () => {
    const nodes = ['n1', 'n2', 'n3', 'n4'];
    const world = runConsistency({
      protocols: { fenced, none: { ...fenced, evenSplit: 'halt' } },
      nodes,
      until: 30,
      actions: partitionBetween([
        ['n1', 'n2'],
        ['n3', 'n4'],
      ]),
    });
    expect(getSuccessPercent(world, 'fenced', { clients: ['c1', 'c2'], from: 14, to: 30 })).toBe(
      100,
    );
    expect(getSuccessPercent(world, 'fenced', { clients: ['c3', 'c4'], from: 13, to: 30 })).toBe(0);
    expect(
      getSuccessPercent(world, 'none', { clients: ['c1', 'c2', 'c3', 'c4'], from: 13, to: 30 }),
    ).toBe(0);
  });
});
