/**
 * Checks that two-phase commit over all replicas is atomic under faults and blocks without its
 * coordinator.
 */

import { describe, expect, it } from 'vitest';
import type { TwoPhaseNode } from '../../../../../src/sim/databases/protocols/primary2pc/types';
import type { ClusterWorld } from '../../../../../src/sim/kube/contract/contract';
import {
  createFlappingActions,
  FIVE_NODES,
  getClientRecords,
  getSuccessPercent,
  healAction,
  MS,
  partitionAction,
  runConsistency,
  S,
} from '../cluster';
import { checkLaneHistory, getInnerState } from '../laneResults';
import { fenced, sync } from '../specs';
import { OTHER_CLIENTS } from './scenarios';
import { SEEDS } from './seeds';

/** Transactions that a node has committed, as `c1#4`. */
function getCommittedTransactions(world: ClusterWorld, lane: string, name: string): string[] {
  const { committed } = getInnerState<TwoPhaseNode>(world, `lab/${lane}/${name}`);
  return [...committed].map((tx) => tx.slice(tx.lastIndexOf('/') + 1)).sort();
}

describe.each(SEEDS)('two-phase commit (seed %i)', (seed) => {
  it('never reports conflicting decisions through partitions, flapping, crashes, pauses and slow disks', () => {
    const world = runConsistency({
      protocols: { sync, fenced },
      seed,
      layout: seed % 2 === 0 ? 'cross' : 'same',
      until: 24,
      jitter: 300,
      fsync: seed % 3 === 0 ? 2 * MS : 0,
      workload: { stop: 20 * S, keys: ['x', 'y'], adds: 200 * MS },
      actions: [
        ...createFlappingActions(['n1'], ['n2', 'n3', 'n4', 'n5'], 2.03, 6),
        [7, { do: 'crash', target: 'n1', signal: 'KILL' }],
        [8.5, { do: 'restart', target: 'n1' }],
        [10, { do: 'pause', target: 'n3' }],
        [11.5, { do: 'resume', target: 'n3' }],
        [13.011, partitionAction(['n1', 'n3'], ['n2', 'n4', 'n5'])],
        [16, healAction],
        [17, { do: 'crash', target: 'n4', signal: 'KILL' }],
        [18.5, { do: 'restart', target: 'n4' }],
      ],
    });
    for (const lane of ['sync', 'fenced']) {
      expect(checkLaneHistory(world, lane).linearizable).toBe(true);
      const committed = new Set(
        FIVE_NODES.flatMap((name) => getCommittedTransactions(world, lane, name)),
      );
      for (const kind of ['c', 's'])
        for (const { outcome, operation, client, number } of getClientRecords(world, lane, kind)) {
          if (operation.op === 'get' || outcome === 'info') continue;
          const id = `${client}#${number}`;
          expect([id, committed.has(id)]).toEqual([id, outcome === 'ok']);
        }
    }
    const equal = FIVE_NODES.map((name) => getCommittedTransactions(world, 'sync', name).join());
    expect(new Set(equal).size).toBe(1);
  });

  it('times out all operations on the key from a coordinator crash after PREPARE until its restart', () => {
    const options = {
      protocols: { sync },
      layout: 'cross',
      workload: { every: 500 * MS },
      seed,
    } as const;
    const writes = getClientRecords(runConsistency({ ...options, until: 12 }), 'sync').filter(
      ({ client, operation, call }) => client === 'c1' && operation.op === 'put' && call > 4 * S,
    );
    const [write] = writes;
    // By then PREPARE has reached every replica, and the first vote is in flight.
    const crash = ((write?.call ?? 0) + 60 * MS) / S;
    const back = crash + 6;
    const world = runConsistency({
      ...options,
      until: back + 6,
      // Stop the workload early, so that nothing is in flight when the copies are compared.
      workload: { ...options.workload, stop: (back + 5) * S },
      actions: [
        [crash, { do: 'crash', target: 'n1', signal: 'KILL' }],
        [back, { do: 'restart', target: 'n1' }],
      ],
    });
    const later = getClientRecords(world, 'sync').filter(
      ({ call }) => call > (crash + 0.1) * S && call < (back - 1.1) * S,
    );
    expect(later.length).toBeGreaterThan(12);
    expect(new Set(later.map(({ outcome }) => outcome))).toEqual(new Set(['info']));
    expect(
      getSuccessPercent(world, 'sync', {
        clients: ['c1', ...OTHER_CLIENTS],
        from: back + 2,
        to: back + 5,
      }),
    ).toBe(100);
    // No decision was made, so the write is aborted once the coordinator is back.
    expect(getCommittedTransactions(world, 'sync', 'n1')).not.toContain(`c1#${write?.number}`);
    const copies = FIVE_NODES.map((name) => getInnerState<TwoPhaseNode>(world, `lab/sync/${name}`));
    expect(new Set(copies.map(({ registers }) => registers.x)).size).toBe(1);
  });
});
