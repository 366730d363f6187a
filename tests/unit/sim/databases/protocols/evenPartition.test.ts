import { describe, expect, it } from 'vitest';
import type { ProtocolSpec } from '../../../../../src/sim/kube/config/consistencySpec';
import { getSuccessPercent, MS, partitionAction, runConsistency, S } from '../cluster';
import { R3W3 } from '../leaderlessCluster';
import { etcd } from '../specs';
import { EVEN_PARTITION, FAULT_SECOND, HEAL_SECOND } from './scenarios';
import { SEEDS } from './seeds';

/** Protocols that need a majority of `n` nodes for every operation. */
const createMajorityProtocols = (n: number): Readonly<Record<string, ProtocolSpec>> => ({
  raft: etcd,
  quorums: { ...R3W3, n },
  primary: {
    kind: 'primary',
    failover: 'quorumElection',
    w: 'majority',
    reads: 'linearizable',
    heartbeat: 200 * MS,
    election: S,
    downAfter: S,
    minReplicas: 0,
    maxLag: S,
    session: null,
  },
});
const toClientNames = (side: readonly string[]) => side.map((name) => name.replace('n', 'c'));

describe.each(SEEDS)('an even partition (seed %i)', (seed) => {
  it('leaves both halves unavailable when a majority is needed', () => {
    const world = runConsistency({
      ...EVEN_PARTITION,
      seed,
      protocols: createMajorityProtocols(4),
    });
    const window = { clients: ['c1', 'c2', 'c3', 'c4'], from: FAULT_SECOND, to: HEAL_SECOND - 1 };
    // Anything answered before the partition was also called before it, so it is outside the
    // window.
    for (const lane of ['raft', 'quorums', 'primary'])
      expect(getSuccessPercent(world, lane, window)).toBe(0);
  });

  it.each([
    [
      ['n1', 'n2', 'n5'],
      ['n3', 'n4'],
    ],
    [
      ['n3', 'n4', 'n5'],
      ['n1', 'n2'],
    ],
  ])('is won by the side that has a fifth node: %j', (larger, smaller) => {
    const world = runConsistency({
      seed,
      until: HEAL_SECOND,
      jitter: 150,
      protocols: createMajorityProtocols(5),
      actions: [[FAULT_SECOND, partitionAction(larger, smaller)]],
    });
    // Allow for at most two elections, plus a timeout for clients that sent requests meanwhile.
    const window = { from: FAULT_SECOND + 4, to: HEAL_SECOND - 0.1 };
    for (const lane of ['raft', 'quorums', 'primary']) {
      expect(getSuccessPercent(world, lane, { ...window, clients: toClientNames(larger) })).toBe(
        100,
      );
      expect(
        getSuccessPercent(world, lane, {
          ...window,
          clients: toClientNames(smaller),
          to: HEAL_SECOND - 1,
        }),
      ).toBe(0);
    }
  });
});
