/** Properties of primary failover, by election and by sentinels. */

import { describe, expect, it } from 'vitest';
import type { PrimarySpec } from '../../../../../src/sim/kube/config/consistencySpec';
import type { ClusterWorld } from '../../../../../src/sim/kube/contract/contract';
import {
  type ConsistencyOptions,
  getClientRecords,
  healAction,
  partitionAction,
  runConsistency,
  S,
} from '../cluster';
import { checkLaneHistory } from '../laneResults';
import { findLostWrites } from '../lostWrites';
import { mongo } from '../specs';
import { FAULT_SECOND, LEADER_ISOLATED } from './scenarios';
import { cacheBySeed, MANY_SEEDS, SEEDS } from './seeds';

const majority: PrimarySpec = { ...mongo, w: 'majority' };
const strongest: PrimarySpec = { ...majority, reads: 'linearizable' };

interface Run {
  readonly world: ClusterWorld;
  /** Values that nodes rolled back, by lane. */
  readonly gone: ReadonlyMap<string, readonly string[]>;
}

function runWithRollbacks(options: ConsistencyOptions): Run {
  const gone = new Map<string, string[]>();
  const world = runConsistency({
    ...options,
    onEvent: ({ to, notes }) => {
      for (const { reason, data } of notes) {
        if (reason !== 'rolledBack') continue;
        const lane = to.split('/')[1] ?? '';
        gone.set(lane, [...(gone.get(lane) ?? []), ...(data.values as string[])]);
      }
    },
  });
  return { world, gone };
}

const getWrittenValue = ({ operation }: ReturnType<typeof getClientRecords>[number]) =>
  operation.op === 'get' ? '' : operation.value;
const getValuesByOutcome = (world: ClusterWorld, lane: string, outcome: string) =>
  new Set(
    getClientRecords(world, lane)
      .filter((record) => record.outcome === outcome)
      .map(getWrittenValue),
  );

const s4 = cacheBySeed((seed) =>
  runWithRollbacks({
    ...LEADER_ISOLATED,
    seed,
    until: 13,
    protocols: { w1: mongo, majority, strongest },
  }),
);

describe.each(SEEDS)('an isolated primary (seed %i)', (seed) => {
  it('rolls back exactly the writes it acknowledged before stepping down that its successor lacks', () => {
    const { world, gone } = s4(seed);
    const missing = findLostWrites(world, 'w1');
    expect(missing.length).toBeGreaterThan(0);
    expect(new Set(missing.map(({ client }) => client))).toEqual(new Set(['c1']));
    const acknowledged = getValuesByOutcome(world, 'w1', 'ok');
    const rolledBack = (gone.get('w1') ?? []).filter((value) => acknowledged.has(value));
    expect(rolledBack.sort()).toEqual(missing.map(getWrittenValue).sort());
    // n1 stops acknowledging writes within one election timeout.
    expect(Math.max(...missing.map(({ call }) => call))).toBeLessThan((FAULT_SECOND + 2.1) * S);
  });

  it('loses no majority write and rolls back only unacknowledged ones', () => {
    const { world, gone } = s4(seed);
    for (const lane of ['majority', 'strongest']) {
      expect(findLostWrites(world, lane)).toEqual([]);
      const unanswered = getValuesByOutcome(world, lane, 'info');
      expect((gone.get(lane) ?? []).filter((value) => !unanswered.has(value))).toEqual([]);
    }
  });

  it('is linearizable with linearizable reads', () => {
    expect(checkLaneHistory(s4(seed).world, 'strongest').linearizable).toBe(true);
  });
});

describe('majority writes with reads from the primary', () => {
  it('are not linearizable in some runs, because a read can see a write that no majority holds', () => {
    const runs = MANY_SEEDS.map((seed) =>
      runWithRollbacks({ ...LEADER_ISOLATED, seed, until: 10.5, protocols: { majority } }),
    );
    const verdicts = runs.map(({ world }) => checkLaneHistory(world, 'majority').linearizable);
    expect(verdicts).toContain(false);
    expect(runs.some(({ gone }) => gone.has('majority'))).toBe(true);
  });
});

describe.each(SEEDS)('a primary that sentinels replace (seed %i)', (seed) => {
  const redis: PrimarySpec = { ...mongo, failover: 'sentinel' };
  const fenced: PrimarySpec = { ...redis, minReplicas: 1, maxLag: S };
  const runPartitionUntil = (end: number) =>
    runConsistency({
      seed,
      until: end + 4,
      jitter: 150,
      protocols: { redis, fenced },
      actions: [
        [FAULT_SECOND, partitionAction(['n1'], ['n2', 'n3', 'n4', 'n5'])],
        [end, healAction],
      ],
    });
  const lengths = [6, 9, 12];
  const worlds = cacheBySeed(() =>
    lengths.map((length) => runPartitionUntil(FAULT_SECOND + length)),
  );

  it('loses every write it acknowledges during a partition, so longer partitions lose more', () => {
    const losses = worlds(seed).map((world, i) => {
      const end = FAULT_SECOND + (lengths[i] ?? 0);
      const writes = getClientRecords(world, 'redis').filter(
        ({ client, operation, call }) =>
          client === 'c1' && operation.op === 'put' && call >= FAULT_SECOND * S && call < end * S,
      );
      // c1 is served throughout, and all its writes are lost.
      expect(writes.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
      const values = findLostWrites(world, 'redis').map(getWrittenValue);
      expect(writes.map(getWrittenValue).filter((value) => !values.includes(value))).toEqual([]);
      // So are its writes until the sentinels reach n1 again: at most one second, with one request
      // every 100 ms.
      expect(values.length - writes.length).toBeLessThanOrEqual(10);
      return values.length;
    });
    // c1 sends a request every 100 ms and half are writes, so about 15 more are lost every three
    // seconds.
    expect(losses).toEqual([...losses].sort((a, b) => a - b));
    expect(new Set(losses).size).toBe(lengths.length);
  });

  it('loses only the writes within the maximum replica lag when fenced', () => {
    const losses = worlds(seed).map((world) => findLostWrites(world, 'fenced'));
    for (const missing of losses) {
      expect(missing.length).toBeGreaterThan(0);
      expect(Math.max(...missing.map(({ call }) => call))).toBeLessThan((FAULT_SECOND + 1.1) * S);
    }
    expect(new Set(losses.map(({ length }) => length)).size).toBe(1);
  });
});
