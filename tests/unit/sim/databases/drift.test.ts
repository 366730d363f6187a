import { describe, expect, test } from 'vitest';
import { checkLane } from '../../../../src/sim/databases/measure/laneChecker';
import { getLaneClients } from '../../../../src/sim/databases/measure/recordColumns';
import { getDriftedTime } from '../../../../src/sim/databases/runtime/lanes';
import {
  type ConsistencyOptions,
  createConsistencySpec,
  getClientRecords,
  partitionAction,
  runConsistency,
  S,
} from './cluster';
import { etcd } from './specs';

const REST = ['n2', 'n3', 'n4', 'n5'];
const PARTITION_SECOND = 3;

function createLeaseReadOptions(
  drift: ConsistencyOptions['drift'],
  seed: number,
): ConsistencyOptions {
  return {
    protocols: { etcd: { ...etcd, reads: 'lease' } },
    seed,
    until: 12,
    ...(drift !== undefined && { drift }),
    // A short timeout, so that an unanswered write does not block a client's reads.
    workload: { every: 20_000, reads: 0.8, timeout: 60_000 },
    actions: [[PARTITION_SECOND, partitionAction(['n1'], REST)]],
  };
}

/**
 * Returns how many seconds after the partition n1 last served a read, and the number of stale
 * reads.
 */
function measureIsolatedReads(options: ConsistencyOptions): { served: number; stale: number } {
  const world = runConsistency(options);
  const ok = getClientRecords(world, 'etcd').filter(
    ({ client, operation, outcome, ret }) =>
      client === 'c1' && operation.op === 'get' && outcome === 'ok' && ret > PARTITION_SECOND * S,
  );
  const spec = createConsistencySpec(options);
  const [lane] = spec.lanes;
  if (lane === undefined) throw new Error('there is a lane');
  const { labels } = checkLane(getLaneClients(world, spec, lane, 'c'), 12 * S);
  return {
    served: Math.max(0, ...ok.map(({ ret }) => ret / S - PARTITION_SECOND)),
    stale: labels?.stale ?? 0,
  };
}

describe('a drifting clock', () => {
  test('reads the true time plus its accumulated drift', () => {
    expect(getDriftedTime(200, 10 * S)).toBe(10 * S + 2_000);
    expect(getDriftedTime(-500_000, 10 * S)).toBe(5 * S);
    expect(getDriftedTime(0, 123)).toBe(123);
  });

  test('extends a lease, so the old leader serves stale reads after a new election', () => {
    const seeds = [1, 2, 3, 4];
    // The election timeout is 1 s. A leader without a quorum steps down after one to two timeouts
    // on its own clock.
    for (const seed of seeds) {
      const accurate = measureIsolatedReads(createLeaseReadOptions(undefined, seed));
      const slow = measureIsolatedReads(createLeaseReadOptions({ n1: -500_000 }, seed));
      expect(accurate.served, `seed ${seed}`).toBeGreaterThan(0.9);
      expect(accurate.served, `seed ${seed}`).toBeLessThan(2.1);
      expect(slow.served, `seed ${seed}`).toBeGreaterThan(1.9);
      expect(slow.served, `seed ${seed}`).toBeLessThan(4.1);
      expect(slow.stale, `seed ${seed}`).toBeGreaterThan(accurate.stale);
    }
  });

  test('does not make quorum reads stale', () => {
    const options = createLeaseReadOptions({ n1: -500_000, n3: 300_000 }, 1);
    expect(measureIsolatedReads({ ...options, protocols: { etcd } }).stale).toBe(0);
  });

  test('affects only the timers of its own host', () => {
    const measureHeartbeatInterval = (drift: ConsistencyOptions['drift']) => {
      const beats: number[] = [];
      runConsistency({
        protocols: { etcd },
        until: 3,
        // Delay the workload, because reads would trigger extra heartbeats.
        workload: { start: 10 * S },
        ...(drift !== undefined && { drift }),
        onEvent: ({ from, to, body, sentAt }) => {
          if (from === 'lab/etcd/n1' && to === 'lab/etcd/n2' && body.type === 'Heartbeat')
            beats.push(sentAt);
        },
      });
      return ((beats.at(-1) ?? 0) - (beats[0] ?? 0)) / (beats.length - 1);
    };
    expect(measureHeartbeatInterval(undefined)).toBeCloseTo(100_000, -3);
    expect(measureHeartbeatInterval({ n1: -500_000 })).toBeCloseTo(200_000, -3);
    expect(measureHeartbeatInterval({ n2: -500_000 })).toBeCloseTo(100_000, -3);
  });
});
