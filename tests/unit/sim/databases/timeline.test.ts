import { describe, expect, it } from 'vitest';
import type { TimelineNode } from '../../../../src/sim/databases/protocols/recordTimeline';
import type { TimelineSpec } from '../../../../src/sim/kube/config/consistencySpec';
import type { ClusterWorld } from '../../../../src/sim/kube/contract/contract';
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
  calledBetween,
  findMissingElements,
  findStaleReads,
  getInnerState,
  getMedianLatency,
  getReplicaView,
  getSuccessRate,
} from './laneResults';

const any: TimelineSpec = { kind: 'timeline', reads: 'any', mastership: 'fixed' };
const latest: TimelineSpec = { ...any, reads: 'latest' };
const critical: TimelineSpec = { ...any, reads: 'critical' };
const forced: TimelineSpec = { ...any, mastership: 'forced' };

const majority = partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5']);
const alone = partitionAction(['n1'], ['n2', 'n3', 'n4', 'n5']);

function getNode(world: ClusterWorld, lane: string, name: string): TimelineNode {
  return getInnerState(world, `lab/${lane}/${name}`);
}

function getLogs(world: ClusterWorld, lane: string) {
  return FIVE_NODES.map((name) => getNode(world, lane, name).log.slice());
}

describe('timeline consistency in the consistency cluster', () => {
  it('writes at the master, reads any version locally, and reads the latest after a round trip', () => {
    const world = runConsistency({
      protocols: { any, latest, critical },
      layout: 'cross',
      until: 6,
    });
    const getLatency = (lane: string, client: string, op: string) =>
      getMedianLatency(getClientRecords(world, lane), client, op);
    expect([
      getLatency('any', 'c1', 'put'),
      getLatency('any', 'c5', 'put'),
      getLatency('any', 'c5', 'get'),
    ]).toEqual([0, 80, 0]);
    expect([
      getLatency('latest', 'c1', 'get'),
      getLatency('latest', 'c5', 'put'),
      getLatency('latest', 'c5', 'get'),
    ]).toEqual([0, 80, 80]);
    // Everything a client has seen passed through its own node, so that node is never behind it.
    expect([getLatency('critical', 'c5', 'put'), getLatency('critical', 'c5', 'get')]).toEqual([
      80, 0,
    ]);
  });

  it('forwards a critical read to the master when the local replica is behind its client', () => {
    const options = { layout: 'cross', until: 8, workload: { keys: ['x', 'y'] } } as const;
    const found = getClientRecords(
      runConsistency({ protocols: { critical }, ...options }),
      'critical',
    );
    const times = new Set(
      found
        .filter(
          (record) =>
            record.client === 'c5' && record.operation.op === 'get' && record.outcome === 'ok',
        )
        .map(({ call, ret }) => (ret - call) / MS),
    );
    // The client tracks one version for two records, which is too high for the one written less
    // often.
    expect(times).toEqual(new Set([0, 80]));
    for (const client of ['c1', 'c2', 'c3', 'c4', 'c5']) {
      const own = found.filter((record) => record.client === client);
      for (const key of ['x', 'y'])
        expect(findStaleReads(own.filter(({ operation }) => operation.key === key))).toEqual([]);
    }
  });

  it.each([1, 2, 3])(
    'without faults, read-any can be stale but read-latest never is (seed %i)',
    (seed) => {
      const world = runConsistency({
        protocols: { any, latest },
        layout: 'cross',
        until: 8,
        seed,
        jitter: 9 * MS,
      });
      expect(findStaleReads(getClientRecords(world, 'any')).length).toBeGreaterThan(0);
      expect(findStaleReads(getClientRecords(world, 'latest'))).toEqual([]);
    },
  );

  it("writes only on the master's side and reads everywhere during a partition", () => {
    const protocols = { any, latest };
    const world = runConsistency({
      protocols,
      until: 20,
      actions: [
        [5, majority],
        [15, healAction],
      ],
    });
    const during = getClientRecords(world, 'any').filter(calledBetween(5, 13.9));
    const [here, there] = [
      ['c1', 'c2', 'c3'],
      ['c4', 'c5'],
    ];
    expect([getSuccessRate(during, here, 'put'), getSuccessRate(during, here, 'get')]).toEqual([
      1, 1,
    ]);
    expect([getSuccessRate(during, there, 'put'), getSuccessRate(during, there, 'get')]).toEqual([
      0, 1,
    ]);
    expect(
      findStaleReads(getClientRecords(world, 'any')).filter(calledBetween(5, 13.9)).length,
    ).toBeGreaterThan(10);
    const newest = getClientRecords(world, 'latest').filter(calledBetween(5, 13.9));
    expect([getSuccessRate(newest, here, 'get'), getSuccessRate(newest, there, 'get')]).toEqual([
      1, 0,
    ]);
    expect(findStaleReads(getClientRecords(world, 'latest'))).toEqual([]);
    expect(
      getSuccessRate(getClientRecords(world, 'any').filter(calledBetween(16, 19)), there, 'put'),
    ).toBe(1);
  });

  it('blocks writes on all other nodes when the master is isolated', () => {
    const world = runConsistency({ protocols: { any }, until: 14, actions: [[5, alone]] });
    const during = getClientRecords(world, 'any').filter(calledBetween(5, 12.9));
    expect([getSuccessRate(during, ['c1'], 'put'), getSuccessRate(during, ['c1'], 'get')]).toEqual([
      1, 1,
    ]);
    const rest = ['c2', 'c3', 'c4', 'c5'];
    expect([getSuccessRate(during, rest, 'put'), getSuccessRate(during, rest, 'get')]).toEqual([
      0, 1,
    ]);
  });

  it('survives lost, duplicated and reordered messages', () => {
    const rough = { loss: 0.1, duplicate: 0.1, reorder: true };
    const world = runConsistency({
      protocols: { any, latest },
      jitter: 20 * MS,
      until: 16,
      workload: { adds: 50 * MS, stop: 12 * S },
      actions: [[0.1, { do: 'network', ...rough }]],
    });
    for (const lane of ['any', 'latest']) {
      const [first, ...rest] = getLogs(world, lane);
      for (const log of rest) expect(log).toEqual(first);
      expect(new Set(first?.map(({ value, op }) => op + value)).size).toBe(first?.length);
      expect(findMissingElements(world, 'timeline', lane, 'n3')).toEqual([]);
    }
    expect(findStaleReads(getClientRecords(world, 'latest'))).toEqual([]);
  });

  it("lets the next node force mastership and discards the old master's branch afterwards", () => {
    const options = { until: 22, workload: { adds: 100 * MS, stop: 19 * S } };
    const world = runConsistency({
      protocols: { forced },
      ...options,
      actions: [
        [5, alone],
        [15, healAction],
      ],
    });
    const during = getClientRecords(world, 'forced').filter(calledBetween(8.2, 13.9));
    expect([
      getSuccessRate(during, ['c1'], 'put'),
      getSuccessRate(during, ['c2', 'c3', 'c4', 'c5'], 'put'),
    ]).toEqual([1, 1]);
    expect(getNode(world, 'forced', 'n1').reigns.map(({ master }) => master)).toEqual(['n1', 'n2']);
    const [first, ...rest] = getLogs(world, 'forced');
    for (const log of rest) expect(log).toEqual(first);
    // The writes acknowledged to s1 during the partition were on the old master's branch.
    const lost = findMissingElements(world, 'timeline', 'forced', 'n3');
    const branch = getClientRecords(world, 'forced', 's').filter(
      (record) =>
        record.client === 's1' &&
        lost.includes('value' in record.operation ? record.operation.value : ''),
    );
    expect(lost.length).toBeGreaterThan(90);
    expect(branch.length).toBe(lost.length);
  });

  it('has one master on each side after a forced takeover, and a single one after the heal', () => {
    const world = (until: number) =>
      runConsistency({
        protocols: { forced },
        until,
        actions: [
          [5, majority],
          [15, healAction],
        ],
      });
    const leaders = (at: ClusterWorld) =>
      FIVE_NODES.filter((name) => getReplicaView(at, 'timeline', `lab/forced/${name}`, 'x').leads);
    expect(leaders(world(4))).toEqual(['n1']);
    expect(leaders(world(14))).toEqual(['n1', 'n4']);
    expect(leaders(world(17))).toEqual(['n4']);
  });
});
