import { describe, expect, it } from 'vitest';
import type { ProtocolSpec } from '../../../../src/sim/kube/config/consistencySpec';
import { getClientRecords, healAction, MS, partitionAction, runConsistency } from './cluster';
import {
  calledBetween,
  findMissingElements,
  findStaleReads,
  getMedianLatency,
  getSuccessRate,
} from './laneResults';

const single: ProtocolSpec = { kind: 'single' };

describe('a single node in the consistency cluster', () => {
  it('responds immediately to local clients and after a round trip to remote ones', () => {
    const found = getClientRecords(
      runConsistency({ protocols: { single }, layout: 'cross', until: 5 }),
      'single',
    );
    expect([
      getMedianLatency(found, 'c1', 'put'),
      getMedianLatency(found, 'c1', 'get'),
      getMedianLatency(found, 'c2', 'put'),
      getMedianLatency(found, 'c5', 'put'),
      getMedianLatency(found, 'c5', 'get'),
    ]).toEqual([0, 0, 1, 80, 80]);
  });

  it('waits for the disk on writes but not on reads', () => {
    const world = runConsistency({
      protocols: { single },
      layout: 'cross',
      until: 5,
      fsync: 3 * MS,
    });
    const found = getClientRecords(world, 'single');
    expect([getMedianLatency(found, 'c1', 'put'), getMedianLatency(found, 'c5', 'put')]).toEqual([
      3, 83,
    ]);
    expect(getMedianLatency(found, 'c5', 'get')).toBe(80);
  });

  it('serves only its own side during a partition, and all clients after it heals', () => {
    const world = runConsistency({
      protocols: { single },
      until: 20,
      actions: [
        [5, partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5'])],
        [15, healAction],
      ],
    });
    const found = getClientRecords(world, 'single');
    const during = found.filter(calledBetween(5, 14));
    const after = found.filter(calledBetween(16, 19));
    expect(getSuccessRate(during, ['c1', 'c2', 'c3'], null)).toBe(1);
    expect(getSuccessRate(during, ['c4', 'c5'], null)).toBe(0);
    expect(during.filter(({ outcome }) => outcome === 'fail')).toEqual([]);
    expect(getSuccessRate(after, ['c4', 'c5'], null)).toBe(1);
  });

  it('serves only its own client when it is isolated', () => {
    const actions = [[5, partitionAction(['n1'], ['n2', 'n3', 'n4', 'n5'])]] as const;
    const during = getClientRecords(
      runConsistency({ protocols: { single }, until: 14, actions }),
      'single',
    ).filter(calledBetween(5, 12));
    expect(getSuccessRate(during, ['c1'], null)).toBe(1);
    expect(getSuccessRate(during, ['c2', 'c3', 'c4', 'c5'], null)).toBe(0);
  });

  it('serves its own half of an even split, and remote clients only between flaps', () => {
    const half = [[3, partitionAction(['n1', 'n2'], ['n3', 'n4'])]] as const;
    const nodes = ['n1', 'n2', 'n3', 'n4'];
    const even = runConsistency({ protocols: { single }, until: 9, nodes, actions: half });
    const during = getClientRecords(even, 'single').filter(calledBetween(3, 7.9));
    expect([
      getSuccessRate(during, ['c1', 'c2'], null),
      getSuccessRate(during, ['c3', 'c4'], null),
    ]).toEqual([1, 0]);

    const alone = partitionAction(['n1'], ['n2', 'n3', 'n4', 'n5']);
    const flapping = [3, 6, 9].flatMap((at) => [
      [at, alone] as const,
      [at + 1.5, healAction] as const,
    ]);
    const world = runConsistency({ protocols: { single }, until: 13, actions: flapping });
    const found = getClientRecords(world, 'single').filter(calledBetween(3, 12));
    expect(getSuccessRate(found, ['c1'], null)).toBe(1);
    expect(getSuccessRate(found, ['c2', 'c3', 'c4', 'c5'], null)).toBeGreaterThan(0.5);
    expect(getSuccessRate(found, ['c2', 'c3', 'c4', 'c5'], null)).toBeLessThan(0.95);
  });

  it('returns the latest write to every client', () => {
    const found = getClientRecords(
      runConsistency({ protocols: { single }, layout: 'cross', until: 10 }),
      'single',
    );
    expect(findStaleReads(found)).toEqual([]);
    const reads = found.filter(({ operation, value }) => operation.op === 'get' && value !== null);
    expect(reads.length).toBeGreaterThan(150);
  });

  it('keeps acknowledged writes through a crash and serves nothing while down', () => {
    const world = runConsistency({
      protocols: { single },
      until: 12,
      fsync: 30 * MS,
      actions: [
        [4, { do: 'crash', target: 'n1', signal: 'KILL' }],
        [6, { do: 'restart', target: 'n1' }],
      ],
      workload: { adds: 20 * MS },
    });
    const adds = getClientRecords(world, 'single', 's');
    expect(adds.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(500);
    expect(findMissingElements(world, 'single', 'single', 'n1')).toEqual([]);
    expect(getSuccessRate(adds.filter(calledBetween(4, 5.9)), ['s1', 's2'], null)).toBe(0);
    expect(getSuccessRate(adds.filter(calledBetween(7, 11)), ['s1', 's2'], null)).toBe(1);
  });
});
