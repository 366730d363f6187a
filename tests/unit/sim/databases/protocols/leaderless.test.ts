/** Properties of leaderless stores: overlapping quorums, clock skew and sloppy quorums. */

import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../../../src/sim/databases/checker/checkHistory';
import type { HistoryOperation } from '../../../../../src/sim/databases/checker/types';
import { getPreferenceList } from '../../../../../src/sim/databases/protocols/leaderless/rules';
import type { LeaderlessSpec } from '../../../../../src/sim/kube/config/consistencySpec';
import vectors from '../../../../conformance/vectors/consistency/histories-inversion.json';
import { FIVE_NODES, getClientRecords, MS, runConsistency, S } from '../cluster';
import {
  checkRecords,
  countStaleReads,
  findLostElements,
  getNodeRole,
  getOkPercent,
  getReplicaCopies,
  R3W3,
} from '../leaderlessCluster';
import { ManualCluster } from '../manualCluster';
import { END_SECOND, FAULT_SECOND, HEAL_SECOND, MINORITY_PARTITION } from './scenarios';
import { SEEDS } from './seeds';

const blocking: LeaderlessSpec = { ...R3W3, readRepair: 'blocking' };

describe.each(SEEDS)('overlapping quorums without faults (seed %i)', (seed) => {
  it.each(['same', 'cross'] as const)('never return stale reads: %s', (layout) => {
    const world = runConsistency({
      protocols: { off: R3W3, blocking, two: { ...R3W3, n: 3, r: 2, w: 2 } },
      seed,
      layout,
      jitter: 10 * MS,
      workload: { every: 20 * MS },
      until: 2.5,
    });
    for (const lane of ['off', 'blocking', 'two']) {
      const clientRecords = getClientRecords(world, lane);
      expect(clientRecords.length).toBeGreaterThan(50);
      expect(countStaleReads(clientRecords)).toBe(0);
    }
  });

  it('need a second round trip for blocking read repair', () => {
    const protocols = { off: R3W3, blocking };
    const world = runConsistency({ protocols, seed, layout: 'cross', jitter: 9 * MS, until: 8 });
    const longest = (lane: string) =>
      Math.max(
        ...getClientRecords(world, lane)
          .filter(({ f, outcome }) => f === 'read' && outcome === 'ok')
          .map(({ call, ret }) => (ret - call) / MS),
      );
    // One hop takes 40 to 49 ms.
    expect(longest('off')).toBeLessThanOrEqual(98);
    expect(longest('blocking')).toBeGreaterThanOrEqual(160);
    expect(longest('blocking')).toBeLessThanOrEqual(196);
  });
});

describe('a write that reaches one of three replicas long before the others', () => {
  const vector = vectors.histories.find(({ id }) => id === 'inversion-strict-quorum');
  // Three nodes own x; the other two only coordinate.
  const [a = '', b = '', c = '', writer = '', reader = ''] = getPreferenceList(FIVE_NODES, 'x');
  const link = (from: string, to: string, ms: number) => {
    const latency = { kind: 'constant', value: ms * MS } as const;
    return { from, to, oneWay: true, latency };
  };

  /** Runs one write and two reads, and returns their history. */
  function runHistory(readRepair: LeaderlessSpec['readRepair']): HistoryOperation[] {
    const links = [
      link(writer, a, 1),
      link(writer, b, 150),
      link(writer, c, 150),
      link(reader, c, 5),
      // The second reader is replica b itself, and a is further from it than c.
      link(b, a, 5),
    ];
    const dynamo: LeaderlessSpec = { ...R3W3, n: 3, r: 2, w: 3, readRepair };
    const calls = new ManualCluster({ protocols: { dynamo }, network: { links } });
    const requests = [
      { client: writer, f: 'write', call: S },
      { client: reader, f: 'read', call: S + 50 * MS },
      { client: b, f: 'read', call: S + 80 * MS },
    ] as const;
    const ids = requests.map(({ client, f, call }) =>
      calls.send(
        call,
        client,
        f === 'write' ? { op: 'put', key: 'x', value: '1' } : { op: 'get', key: 'x' },
      ),
    );
    // Wait for the responses in the order they arrive.
    const [, first, second] = [null, ...ids.slice(1).map((id) => calls.waitForResponse(id))];
    const answers = [calls.waitForResponse(ids[0] ?? ''), first, second];
    return requests.map(({ client, f, call }, id) => {
      const answer = answers[id];
      expect(answer?.ok).toBe(true);
      const value = f === 'write' ? '1' : (answer?.value ?? null);
      return { id, client, key: 'x', f, value, call, ret: answer?.at ?? null, outcome: 'ok' };
    });
  }

  /** Lists calls and responses in time order. */
  const toEventOrder = (ops: readonly Pick<HistoryOperation, 'id' | 'call' | 'ret' | 'f'>[]) =>
    ops
      .flatMap(({ id, f, call, ret }) => [
        { at: call, what: `${f} ${id} called` },
        { at: ret ?? Number.POSITIVE_INFINITY, what: `${f} ${id} answered` },
      ])
      .sort((one, other) => one.at - other.at)
      .map(({ what }) => what);

  it('produces the read inversion from the test vectors', () => {
    const ops = runHistory('off');
    // The vectors' file holds operations of this shape.
    expect(toEventOrder(ops)).toEqual(toEventOrder(vector?.ops as HistoryOperation[]));
    expect(ops.map(({ value }) => value)).toEqual(['1', '1', null]);
    const { linearizable, anomalies } = checkHistory({ initial: null, ops });
    expect({ linearizable, anomalies }).toEqual({
      linearizable: vector?.expect.linearizable,
      anomalies: vector?.expect.anomalies,
    });
  });

  it('is linearizable with blocking read repair', () => {
    const ops = runHistory('blocking');
    expect(ops.map(({ value }) => value)).toEqual(['1', '1', '1']);
    expect(checkHistory({ initial: null, ops }).linearizable).toBe(true);
  });
});

describe.each(SEEDS)('last-writer-wins with a clock that is 50 ms ahead (seed %i)', (seed) => {
  it.each([
    { layout: 'same', isStale: true },
    { layout: 'cross', isStale: false },
  ] as const)(
    'picks the wrong write unless writes take longer than the skew: $layout',
    ({ layout, isStale }) => {
      const world = runConsistency({
        protocols: { blocking },
        clocks: { n1: 50 * MS },
        seed,
        layout,
        // Stop early, because operations still open at the end are not recorded.
        workload: { every: 20 * MS, stop: 3.5 * S },
        until: 4,
      });
      const clientRecords = getClientRecords(world, 'blocking');
      expect(clientRecords.every(({ outcome }) => outcome === 'ok')).toBe(true);
      const { linearizable, anomalies } = checkRecords(clientRecords);
      expect(linearizable).toBe(!isStale);
      if (isStale) expect(anomalies?.stale.length).toBeGreaterThan(20);
      else expect(anomalies?.stale).toEqual([]);
    },
  );
});

describe.each(SEEDS)('sloppy quorums (seed %i)', (seed) => {
  it('serve both sides, hand off hints, and lose only what last-writer-wins overwrites', () => {
    const sloppy: LeaderlessSpec = { ...R3W3, n: 3, r: 2, w: 2, sloppy: true };
    const protocols = {
      vector: { ...sloppy, resolve: 'versionVector' as const },
      lww: sloppy,
      all: { ...sloppy, n: 5, resolve: 'versionVector' as const },
    };
    const workload = { adds: 200 * MS, stop: END_SECOND * S };
    const world = runConsistency({
      ...MINORITY_PARTITION,
      protocols,
      seed,
      workload,
      until: END_SECOND + 4,
    });
    for (const lane of Object.keys(protocols)) {
      const clientRecords = [
        ...getClientRecords(world, lane),
        ...getClientRecords(world, lane, 's'),
      ];
      const side = (numbers: number[]) =>
        getOkPercent(clientRecords, {
          clients: numbers.flatMap((i) => [`c${i}`, `s${i}`]),
          // Allow for a timeout and the failure detector.
          from: FAULT_SECOND + 2,
          to: HEAL_SECOND,
        });
      expect([side([1, 2, 3]), side([4, 5])]).toEqual([100, 100]);
    }
    for (const node of FIVE_NODES) expect(getNodeRole(world, 'vector', node)).toBe('replica');
    const owners = (key: string) => getPreferenceList(FIVE_NODES, key).slice(0, 3);
    const same = (lane: string, key: 'x' | 'set', nodes: readonly string[]) => {
      const copies = getReplicaCopies(world, lane, nodes).map((copy) => copy[key]);
      expect(copies[0]?.length).toBeGreaterThan(0);
      for (const copy of copies) expect(copy).toEqual(copies[0]);
    };
    for (const key of ['x', 'set'] as const) {
      same('vector', key, owners(key));
      same('lww', key, owners(key));
      same('all', key, FIVE_NODES);
    }
    const [owner = ''] = owners('set');
    expect(findLostElements(world, 'vector', owner)).toEqual([]);
    expect(findLostElements(world, 'all', 'n1')).toEqual([]);
    expect(findLostElements(world, 'lww', owner).length).toBeGreaterThan(10);
  });
});
