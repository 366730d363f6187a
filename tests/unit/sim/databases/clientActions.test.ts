import { describe, expect, it } from 'vitest';
import { viewLanes } from '../../../../src/sim/databases/measure/lane';
import type { LeaderlessSpec, TimelineSpec } from '../../../../src/sim/kube/config/consistencySpec';
import {
  type ConsistencyOptions,
  createConsistencySpec,
  getClientRecords,
  MS,
  runConsistency,
  S,
} from './cluster';
import { mongo as PRIMARY, etcd as RAFT } from './specs';

const LEADERLESS: LeaderlessSpec = {
  kind: 'leaderless',
  n: 5,
  r: 1,
  w: 1,
  sloppy: false,
  hintReplay: S,
  hintWindow: 0,
  readRepair: 'off',
  antiEntropy: null,
  resolve: 'lww',
  detector: S,
};
const TIMELINE: TimelineSpec = { kind: 'timeline', reads: 'latest', mastership: 'fixed' };

/** Tests for actions that change a consistency cluster's clients during a run. */

const getLaneViews = (options: ConsistencyOptions) =>
  viewLanes(runConsistency(options), createConsistencySpec(options), (options.until ?? 10) * S, []);
/** Omits event IDs, because the action itself adds an event. */
const getEtcdHistory = (world: ReturnType<typeof runConsistency>) =>
  getClientRecords(world, 'etcd').map(({ id, call, ret, value }) => [id, call, ret, value]);
const countOffered = (options: ConsistencyOptions, f: 'read' | 'write') =>
  getLaneViews(options).map(({ rows }) => rows.find((row) => row.f === f)?.offered ?? 0);

describe('the client request interval', () => {
  const protocols = { etcd: RAFT, ring: LEADERLESS };

  it('changes for all stores at once and shows in the lane view', () => {
    const usual = runConsistency({ protocols, until: 4 });
    const often = runConsistency({
      protocols,
      until: 4,
      actions: [[0, { do: 'clients', every: 50 * MS }]],
    });
    for (const lane of ['etcd', 'ring']) {
      const ratio = getClientRecords(often, lane).length / getClientRecords(usual, lane).length;
      expect(ratio).toBeGreaterThan(1.9);
      expect(ratio).toBeLessThan(2.1);
    }
    expect(
      getLaneViews({ protocols, until: 4, actions: [[0, { do: 'clients', every: 50 * MS }]] })[0]
        ?.pace,
    ).toBe(50 * MS);
  });

  it('set at time zero gives the same history as configuring it in the consistency cluster', () => {
    const actions = [[0, { do: 'clients', every: 50 * MS }]] as const;
    const changed = runConsistency({ protocols, until: 3, actions });
    const built = runConsistency({ protocols, until: 3, workload: { every: 50 * MS } });
    expect(getEtcdHistory(changed)).toEqual(getEtcdHistory(built));
  });

  it('changed mid-run neither loses nor double-counts a request', () => {
    const actions = [
      [2, { do: 'clients', every: 250 * MS }],
      [3.007, { do: 'clients', every: 20 * MS }],
    ] as const;
    const world = runConsistency({ protocols: { ring: LEADERLESS }, until: 4, actions });
    for (const name of ['c1', 'c2', 'c5']) {
      const own = getClientRecords(world, 'ring').filter(({ client }) => client === name);
      expect(own.map(({ number }) => number)).toEqual(own.map((_, i) => i));
      const gaps = own.map(({ call }, i) => call - (own[i - 1]?.call ?? call)).slice(1);
      expect(new Set(gaps.filter((gap) => [100, 250, 20].includes(gap / MS)))).toEqual(
        new Set([100 * MS, 250 * MS, 20 * MS]),
      );
    }
    const options = { protocols: { ring: LEADERLESS }, until: 4, actions };
    const all = (countOffered(options, 'read')[0] ?? 0) + (countOffered(options, 'write')[0] ?? 0);
    const open = 5;
    expect(all - getClientRecords(world, 'ring').length).toBeGreaterThanOrEqual(0);
    expect(all - getClientRecords(world, 'ring').length).toBeLessThanOrEqual(open);
  });
});

describe('the read mode', () => {
  const p50 = (options: ConsistencyOptions) =>
    getLaneViews({ ...options, layout: 'cross', until: 5 })[0]?.rows.find(({ f }) => f === 'read')
      ?.p50 ?? -1;

  it('set by an action gives the same latency and history as configuring it in the store', () => {
    const protocols = { etcd: RAFT };
    const actions = [[0, { do: 'reads', lane: 'etcd', mode: 'serializable' }]] as const;
    expect(p50({ protocols })).toBeGreaterThan(70 * MS);
    expect(p50({ protocols, actions })).toBe(0);
    const changed = runConsistency({ protocols, layout: 'cross', until: 5, actions });
    const built = runConsistency({
      protocols: { etcd: { ...RAFT, reads: 'serializable' } },
      layout: 'cross',
      until: 5,
    });
    expect(getEtcdHistory(changed)).toEqual(getEtcdHistory(built));
  });

  it('can be lease, where the leader answers without contacting followers', () => {
    const actions = [[0, { do: 'reads', lane: 'etcd', mode: 'lease' }]] as const;
    const changed = runConsistency({
      protocols: { etcd: RAFT },
      layout: 'cross',
      until: 5,
      actions,
    });
    const own = getClientRecords(changed, 'etcd').filter(
      ({ f, client }) => f === 'read' && client === 'c1',
    );
    expect(own.length).toBeGreaterThan(5);
    for (const { call, ret } of own.slice(3)) expect(ret - call).toBe(0);
  });

  it('changes only for its own lane and can be changed back', () => {
    const actions = [
      [0, { do: 'reads', lane: 'quick', mode: 'any' }],
      [0, { do: 'reads', lane: 'record', mode: 'any' }],
      [2, { do: 'reads', lane: 'quick', mode: 'linearizable' }],
    ] as const;
    const options = { protocols: { quick: PRIMARY, other: PRIMARY, record: TIMELINE }, actions };
    const modes = (until: number) =>
      getLaneViews({ ...options, until }).map(({ protocol }) =>
        'reads' in protocol ? protocol.reads : '',
      );
    expect(modes(1)).toEqual(['any', PRIMARY.reads, 'any']);
    expect(modes(3)).toEqual(['linearizable', PRIMARY.reads, 'any']);
  });

  it('also changes on a paused node', () => {
    const actions = [
      [1, { do: 'pause', target: 'n1' }],
      [1.5, { do: 'reads', lane: 'etcd', mode: 'serializable' }],
    ] as const;
    const [lane] = getLaneViews({ protocols: { etcd: RAFT }, until: 2, actions });
    expect(lane?.protocol).toMatchObject({ reads: 'serializable' });
    expect(lane?.nodes[0]?.status).toBe('paused');
  });
});
