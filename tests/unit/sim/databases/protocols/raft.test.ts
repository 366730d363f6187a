/** Safety and availability properties of Raft under partitions and other faults. */

import { describe, expect, it } from 'vitest';
import type { RaftSpec } from '../../../../../src/sim/kube/config/consistencySpec';
import type { ClusterWorld } from '../../../../../src/sim/kube/contract/contract';
import { checkSequential } from '../../../../../tools/fuzz/sequential';
import {
  type ConsistencyOptions,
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
import { checkLaneHistory, findMissingElements, getLaneHistory } from '../laneResults';
import { etcd } from '../specs';
import { runWithRoleChanges } from './raftRuns';
import {
  END_SECOND,
  EVEN_PARTITION,
  FAULT_SECOND,
  FLAPPING,
  HEAL_SECOND,
  HEALTHY_CROSS_REGION,
  HEALTHY_LOCAL,
  LEADER_ISOLATED,
  MINORITY_PARTITION,
  OTHER_CLIENTS,
} from './scenarios';
import { cacheBySeed, MANY_SEEDS, SEEDS } from './seeds';

const serializable: RaftSpec = { ...etcd, reads: 'serializable' };

/** Adds elements until two seconds before the end, so that every node has time to receive them. */
const createAddWorkload = ({ until = END_SECOND }: Partial<ConsistencyOptions>) => ({
  adds: 200 * MS,
  stop: (until - 2) * S,
});

const s3 = cacheBySeed((seed) =>
  runWithRoleChanges(
    { ...MINORITY_PARTITION, seed, workload: createAddWorkload(MINORITY_PARTITION) },
    { etcd, serializable },
  ),
);
const s4 = cacheBySeed((seed) =>
  runWithRoleChanges(
    { ...LEADER_ISOLATED, seed, workload: createAddWorkload(LEADER_ISOLATED) },
    { etcd, serializable },
  ),
);

/** All faults at once: lossy links, clock skew, slow disks, flapping, crashes and a pause. */
const STORM: Partial<ConsistencyOptions> = {
  until: 20,
  jitter: 5 * MS,
  fsync: 2 * MS,
  clocks: { n1: 400 * MS, n3: -250 * MS, n5: 3 * S },
  workload: { adds: 200 * MS, stop: 17 * S },
  actions: [
    [0.2, { do: 'network', loss: 0.02, duplicate: 0.1, reorder: true }],
    ...createFlappingActions(['n1'], ['n2', 'n3', 'n4', 'n5'], 2, 6),
    [7, { do: 'crash', target: 'n1', signal: 'KILL' }],
    [8, { do: 'crash', target: 'n2', signal: 'KILL' }],
    [9, { do: 'restart', target: 'n1' }],
    [10, { do: 'restart', target: 'n2' }],
    [10.5, { do: 'pause', target: 'n3' }],
    [12, { do: 'resume', target: 'n3' }],
    [12.5, partitionAction(['n1', 'n4'], ['n2', 'n3', 'n5'])],
    [14.5, healAction],
  ],
};

describe.each(SEEDS)('Seed %i:', (seed) => {
  describe('Raft with linearizable reads', () => {
    const runs: readonly (readonly [string, () => ClusterWorld])[] = [
      ['S3', () => s3(seed).world],
      ['S4', () => s4(seed).world],
      ...Object.entries({
        S1: HEALTHY_LOCAL,
        S2: HEALTHY_CROSS_REGION,
        S5: EVEN_PARTITION,
        S6: FLAPPING,
        'a storm': STORM,
      }).map(
        ([name, options]) =>
          [
            name,
            () =>
              runConsistency({
                seed,
                workload: createAddWorkload(options),
                ...options,
                protocols: { etcd },
              }),
          ] as const,
      ),
    ];
    it.each(runs)('is linearizable and loses nothing in %s', (_name, getWorld) => {
      const world = getWorld();
      const verdict = checkLaneHistory(world, 'etcd');
      expect(verdict.linearizable).toBe(true);
      const { anomalies } = verdict;
      expect(anomalies).toMatchObject({ phantom: [], stale: [], inversion: [] });
      const running = FIVE_NODES.filter(
        (name) => world.entities.get(`lab/etcd/${name}`) !== undefined,
      );
      for (const name of running)
        expect(findMissingElements(world, 'raft', 'etcd', name)).toEqual([]);
      expect(getClientRecords(world, 'etcd', 's').length).toBeGreaterThan(50);
    });
  });

  describe('a Raft minority', () => {
    it('serves no reads or writes once a timeout has passed since the partition', () => {
      const window = { from: FAULT_SECOND + 1, to: HEAL_SECOND - 1 };
      for (const [world, clients] of [
        [s3(seed).world, ['c4', 'c5']],
        [s4(seed).world, ['c1']],
      ] as const)
        expect(getSuccessPercent(world, 'etcd', { clients, ...window })).toBe(0);
    });
  });

  describe('a Raft majority that keeps its leader', () => {
    it('holds no election and serves every request', () => {
      const { world, roles } = s3(seed);
      expect(roles.filter(({ at, to }) => at > S && to === 'leader')).toEqual([]);
      expect(
        getSuccessPercent(world, 'etcd', {
          clients: ['c1', 'c2', 'c3'],
          from: 0.5,
          to: END_SECOND - 2,
        }),
      ).toBe(100);
    });
  });

  describe('Raft with serializable reads', () => {
    it('serves reads on both sides of a partition, some of them stale', () => {
      for (const { world } of [s3(seed), s4(seed)])
        expect(
          getSuccessPercent(world, 'serializable', {
            clients: ['c1', ...OTHER_CLIENTS],
            op: 'get',
            from: 0.5,
            to: END_SECOND - 2,
          }),
        ).toBe(100);
      const { anomalies } = checkLaneHistory(s3(seed).world, 'serializable');
      expect(anomalies?.stale.length).toBeGreaterThan(0);
    });

    it('keeps read-your-writes and monotonic reads for a client that stays on one node', () => {
      for (const { world } of [s3(seed), s4(seed)])
        expect(checkLaneHistory(world, 'serializable').anomalies).toMatchObject({
          readYourWrites: [],
          monotonicReads: [],
        });
    });

    it('is sequentially consistent across a partition', () => {
      const few = { every: 500 * MS };
      const world = runConsistency({
        ...MINORITY_PARTITION,
        seed,
        until: 7,
        workload: few,
        protocols: { serializable },
      });
      const history = getLaneHistory(world, 'serializable');
      expect(checkSequential(history, { maxOps: 100 }).sequential).toBe(true);
    });
  });
});

describe('a Raft majority that has lost its leader', () => {
  it('accepts writes again within two election timeouts for 95 % of the seeds, and within four for all', () => {
    const after = MANY_SEEDS.map((seed) => {
      const { world } = runWithRoleChanges(
        { ...LEADER_ISOLATED, seed, until: FAULT_SECOND + 5 },
        { etcd },
      );
      const ok = getClientRecords(world, 'etcd').filter(
        ({ client, operation, outcome, ret }) =>
          client !== 'c1' && operation.op === 'put' && outcome === 'ok' && ret > FAULT_SECOND * S,
      );
      return (Math.min(...ok.map(({ ret }) => ret)) - FAULT_SECOND * S) / MS;
    });
    const bound = 2_000 + 3 * 1.3 + 100;
    expect(after.filter((ms) => ms <= bound).length / after.length).toBeGreaterThanOrEqual(0.95);
    expect(Math.max(...after)).toBeLessThanOrEqual(4_000);
  });
});
