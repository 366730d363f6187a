/** Tests a Raft leader that serves reads without confirming that it is still the leader. */

import { describe, expect, it } from 'vitest';
import type { RaftSpec } from '../../../../../src/sim/kube/config/consistencySpec';
import type { ClusterWorld } from '../../../../../src/sim/kube/contract/contract';
import { getClientRecords, healAction, MS, partitionAction, S } from '../cluster';
import { checkLaneHistory } from '../laneResults';
import { etcd } from '../specs';
import { runWithRoleChanges } from './raftRuns';
import { MANY_SEEDS, SEEDS } from './seeds';

describe('a Raft leader that serves reads locally', () => {
  const local: RaftSpec = { ...etcd, reads: 'leader-local' };
  const oblivious: RaftSpec = { ...local, checkQuorum: false };
  // Mostly reads, because a client that writes on the minority side blocks until its timeout.
  const workload = { every: 40 * MS, reads: 0.95 };
  const alone = partitionAction(['n1'], ['n2', 'n3', 'n4', 'n5']);
  /** Returns the records of the reads that the checker finds stale. */
  function findStaleRecords(world: ClusterWorld, lane: string) {
    const stale = new Set(checkLaneHistory(world, lane).anomalies?.stale);
    return getClientRecords(world, lane).filter(({ id }) => stale.has(id));
  }

  it('still leads after a new election in four of five clean partitions, and reads stale only then', () => {
    let overlaps = 0;
    let stale = 0;
    for (const seed of MANY_SEEDS) {
      const actions = [[2, alone]] as const;
      const { world, roles } = runWithRoleChanges(
        { seed, until: 4.2, jitter: 150, workload, actions },
        { local, etcd },
      );
      const roleChanges = roles.filter(
        ({ node, at }) => node.startsWith('lab/local/') && at > 2 * S,
      );
      const elected = roleChanges.find(({ to }) => to === 'leader')?.at ?? 0;
      const down = roleChanges.find(({ node }) => node.endsWith('/n1'))?.at ?? 0;
      if (down > elected) overlaps += 1;
      const late = findStaleRecords(world, 'local');
      stale += late.length;
      for (const { client, ret } of late) {
        expect(client).toBe('c1');
        expect(ret).toBeGreaterThan(elected);
        expect(ret).toBeLessThanOrEqual(down);
      }
      expect(findStaleRecords(world, 'etcd')).toEqual([]);
    }
    expect(overlaps / MANY_SEEDS.length).toBeGreaterThan(0.8);
    expect(stale).toBeGreaterThan(0);
  });

  it.each(SEEDS)(
    'serves stale reads for the whole partition without CheckQuorum (seed %i)',
    (seed) => {
      for (const end of [6, 9]) {
        const actions = [[2, alone] as const, [end, healAction] as const];
        const { world } = runWithRoleChanges(
          { seed, until: end + 1, workload, actions },
          { oblivious },
        );
        const own = getClientRecords(world, 'oblivious').filter(
          ({ client, call }) => client === 'c1' && call > 2 * S && call < end * S,
        );
        const last = Math.max(...findStaleRecords(world, 'oblivious').map(({ call }) => call));
        // Between the last stale read and the heal there are only blocked writes and reads still in
        // flight.
        const later = own.filter(({ call }) => call > last);
        expect(own.length).toBeGreaterThan(10);
        for (const { operation, ret } of later)
          expect(operation.op !== 'get' || ret > end * S).toBe(true);
      }
    },
  );

  it.each(SEEDS)(
    'serves stale reads after a pause of any length if it is isolated (seed %i)',
    (seed) => {
      for (const pause of [3, 5]) {
        const actions = [
          [2, { do: 'pause', target: 'n1' }],
          [2, alone],
          [2 + pause, { do: 'resume', target: 'n1' }],
        ] as const;
        const { world } = runWithRoleChanges(
          { seed, until: 5 + pause, workload, actions },
          { local },
        );
        const late = findStaleRecords(world, 'local');
        const last = Math.max(...late.map(({ call }) => call));
        expect(last).toBeGreaterThanOrEqual((2 + pause) * S);
      }
    },
  );
});
