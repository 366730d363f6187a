import { describe, expect, test } from 'vitest';
import { viewLane } from '../../../../src/sim/databases/measure/lane';
import { getLaneClients, getNodeVisits } from '../../../../src/sim/databases/measure/recordColumns';
import { getShortName } from '../../../../src/sim/databases/runtime/protocol';
import type { ProtocolSpec } from '../../../../src/sim/kube/config/consistencySpec';
import {
  type ConsistencyOptions,
  createConsistencySpec,
  getClientRecords,
  partitionAction,
  runConsistency,
  S,
} from './cluster';
import { etcd } from './specs';

const ROAM = { path: ['n1', 'n5', 'n3'], stay: 400_000 };

function createOptions(
  protocol: ProtocolSpec,
  more: Partial<ConsistencyOptions> = {},
): ConsistencyOptions {
  return {
    protocols: { store: protocol },
    layout: 'cross',
    until: 8,
    workload: { every: 50_000, roam: ROAM },
    ...more,
  };
}

function getFeedback(options: ConsistencyOptions) {
  const world = runConsistency(options);
  const spec = createConsistencySpec(options);
  const [lane] = spec.lanes;
  if (lane === undefined) throw new Error('there is a lane');
  return viewLane(world, spec, lane, (options.until ?? 10) * S, []).verdict;
}

/** Isolates n5, so that reads there are clearly stale. */
const withIsolatedNode = (roam: typeof ROAM | null): Partial<ConsistencyOptions> => ({
  layout: 'same',
  workload: { every: 50_000, timeout: 100_000, roam },
  actions: [[2, partitionAction(['n1', 'n2', 'n3', 'n4'], ['n5'])]],
});

describe('a roaming client', () => {
  test('violates read-your-writes and monotonic reads when reads are local', () => {
    const local: ProtocolSpec = { ...etcd, reads: 'serializable' };
    const roams = getFeedback(createOptions(local, withIsolatedNode(ROAM)));
    const stays = getFeedback(createOptions(local, withIsolatedNode(null)));
    expect(roams.readYourWrites).toBeGreaterThan(0);
    expect(roams.monotonicReads).toBeGreaterThan(0);
    expect(stays.readYourWrites + stays.monotonicReads).toBe(0);
  });

  test('keeps both session guarantees with session reads or quorum reads', () => {
    for (const protocol of [
      { ...etcd, reads: 'serializable', sessionReads: true },
      etcd,
    ] as const) {
      const { readYourWrites, monotonicReads } = getFeedback(
        createOptions(protocol, withIsolatedNode(ROAM)),
      );
      expect({ readYourWrites, monotonicReads }).toEqual({ readYourWrites: 0, monotonicReads: 0 });
    }
  });

  test('visits each node on its path with no network delay and writes unique values', () => {
    const requests: { at: number; node: string }[] = [];
    const options = createOptions(etcd, {
      onEvent: ({ to, from, body, at, sentAt }) => {
        if (from !== 'lab/store/r1' || body.type !== 'Request') return;
        expect(at).toBe(sentAt);
        requests.push({ at, node: getShortName(to) });
      },
    });
    const world = runConsistency(options);
    expect([...new Set(requests.map(({ node }) => node))]).toEqual(ROAM.path);
    const spec = createConsistencySpec(options);
    const [lane] = spec.lanes;
    if (lane === undefined) throw new Error('there is a lane');
    const all = getLaneClients(world, spec, lane, 'c');
    const roamer = all.at(-1);
    if (roamer === undefined) throw new Error('there is a client that roams');
    // The recorded visits match the requests that were sent.
    const visits = getNodeVisits(roamer, 0, 8 * S);
    for (const { at, node } of requests)
      expect(visits.find(({ from, to }) => from <= at && at <= to)?.node).toBe(node);
    const values = getClientRecords(world, 'store').concat(getClientRecords(world, 'store', 'r'));
    const written = values.flatMap(({ operation }) =>
      operation.op === 'put' ? [operation.value] : [],
    );
    expect(new Set(written).size).toBe(written.length);
  });

  test("does not change the other clients' operations", () => {
    const kinds = (roam: typeof ROAM | null) =>
      getClientRecords(
        runConsistency(createOptions(etcd, { workload: { every: 50_000, roam } })),
        'store',
      ).map(({ client, number, f }) => `${client} ${number} ${f}`);
    expect(new Set(kinds(ROAM))).toEqual(new Set(kinds(null)));
  });

  test('is counted on the partition side of the node it contacted', () => {
    const options = createOptions(etcd, {
      layout: 'same',
      until: 6,
      actions: [[2, partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5'])]],
    });
    const world = runConsistency(options);
    const spec = createConsistencySpec(options);
    const [lane] = spec.lanes;
    if (lane === undefined) throw new Error('there is a lane');
    const sides = [
      { letter: 'A', members: ['n1', 'n2', 'n3'], majority: true },
      { letter: 'B', members: ['n4', 'n5'], majority: false },
    ];
    const view = viewLane(world, spec, lane, 6 * S, [{ from: 2 * S, to: null, sides }]);
    const countOffered = (letter: string) =>
      view.rows.filter(({ side }) => side === letter).reduce((sum, row) => sum + row.offered, 0);
    // Operations that are still open are counted only when they end.
    const all = getLaneClients(world, spec, lane, 'c').length;
    // Each client sends 20 requests a second for four seconds. The roaming one spends a third of
    // its time on side B.
    expect(countOffered('A') + countOffered('B')).toBeGreaterThanOrEqual(6 * 80 - all);
    expect(countOffered('B')).toBeGreaterThan(2 * 80 + 10);
    expect(countOffered('B')).toBeLessThan(3 * 80);
  });
});
