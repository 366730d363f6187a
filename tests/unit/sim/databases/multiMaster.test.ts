import { describe, expect, it } from 'vitest';
import type { Action } from '../../../../src/actions/registry';
import { multiMasterNode } from '../../../../src/sim/databases/protocols/multiMaster/node';
import type {
  Digest,
  MultiMasterNode,
} from '../../../../src/sim/databases/protocols/multiMaster/types';
import type {
  MultiMasterSpec,
  ProtocolSpec,
} from '../../../../src/sim/kube/config/consistencySpec';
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

const createSpec = (merge: MultiMasterSpec['merge']): MultiMasterSpec => ({
  kind: 'multiMaster',
  syncEvery: 500 * MS,
  merge,
});
const ALL = [
  'revTree',
  'lww',
  'siblings',
  'gCounter',
  'pnCounter',
  'orSet',
  'lwwRegister',
  'mvRegister',
] as const;
const _protocols: Record<string, ProtocolSpec> = Object.fromEntries(
  ALL.map((m) => [m, createSpec(m)]),
);
const CLIENTS = ['c1', 'c2', 'c3', 'c4', 'c5'];
const majority = partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5']);
const alone = partitionAction(['n1'], ['n2', 'n3', 'n4', 'n5']);

function getReplica(world: ClusterWorld, lane: string, node: string) {
  const { values, conflicts, elements } = getReplicaView(
    world,
    'multiMaster',
    `lab/${lane}/${node}`,
    'x',
  );
  return { values, conflicts, elements };
}

function expectConverged(world: ClusterWorld, lane: string) {
  const [first, ...rest] = FIVE_NODES.map((name) => getReplica(world, lane, name));
  for (const item of rest) expect(item).toEqual(first);
}

describe('multi-master replication in the consistency cluster', () => {
  it('responds immediately at every node and returns stale reads', () => {
    const world = runConsistency({
      protocols: { lww: createSpec('lww') },
      layout: 'cross',
      until: 6,
    });
    const found = getClientRecords(world, 'lww');
    const times = ['c1', 'c5'].flatMap((client) =>
      ['put', 'get'].map((op) => getMedianLatency(found, client, op)),
    );
    expect(times).toEqual([0, 0, 0, 0]);
    expect(findStaleReads(found).length).toBeGreaterThan(20);
  });

  it.each([
    ['between three and two', majority],
    ['around the first node', alone],
    ['that leaves everybody alone', partitionAction(...FIVE_NODES.map((name) => [name]))],
  ])('serves both sides of a partition %s', (_what, action: Action) => {
    const actions = [[3, action]] as const;
    const world = runConsistency({
      protocols: { couch: createSpec('revTree') },
      until: 9,
      actions,
    });
    expect(
      getSuccessRate(getClientRecords(world, 'couch').filter(calledBetween(3, 8.9)), CLIENTS, null),
    ).toBe(1);
  });

  it('returns siblings after a partition until a new write supersedes them', () => {
    const options = { reads: 0.5, stop: 6 * S } as const;
    const world = runConsistency({
      protocols: { riak: createSpec('siblings') },
      until: 9,
      workload: options,
      actions: [
        [3, majority],
        [6, healAction],
      ],
    });
    const { values, conflicts } = getReplica(world, 'riak', 'n3');
    expect(values.length).toBeGreaterThan(1);
    expect(conflicts).toBe(values.length - 1);
    const joined = getClientRecords(world, 'riak').filter(({ value }) => value?.includes('|'));
    expect(joined.length).toBeGreaterThan(0);
  });

  it("lets older writes win when their node's clock is ahead", () => {
    const options = { until: 6, clocks: { n5: 400 * MS } };
    const world = runConsistency({ protocols: { lww: createSpec('lww') }, ...options });
    const puts = getClientRecords(world, 'lww').filter(({ operation }) => operation.op === 'put');
    const last = puts.filter(({ client }) => client === 'c5').at(-1)?.operation;
    const shown = getReplica(world, 'lww', 'n5').values;
    expect(shown).toEqual([last !== undefined && 'value' in last ? last.value : '']);
    // n1's clock is behind timestamps it has already seen, so its writes are discarded immediately.
    const ignored = getClientRecords(world, 'lww').filter((item, i, all) => {
      const before = all.slice(0, i).findLast(({ client }) => client === item.client)?.operation;
      return (
        item.client === 'c1' &&
        item.operation.op === 'get' &&
        before?.op === 'put' &&
        item.value !== before.value
      );
    });
    expect(ignored.length).toBeGreaterThan(3);
  });

  it('sends a bounded number of messages regardless of the write rate', () => {
    const world = runConsistency({
      protocols: { crdt: createSpec('orSet') },
      until: 10,
      workload: { every: 20 * MS },
    });
    const sent = [...world.network.linkUsages]
      .filter(({ from, to }) => [from, to].every((id) => id.startsWith('lab/crdt/n')))
      .reduce((sum, use) => sum + use.sent, 0);
    // Each of five nodes starts two exchanges a second, of at most three messages each.
    expect(sent).toBeLessThanOrEqual(10 * 2 * 5 * 3);
    expect(sent).toBeGreaterThan(200);
  });

  it('contacts all unreachable peers as soon as one of them responds again', () => {
    const actions = [[3, alone]] as const;
    const world = runConsistency({ protocols: { crdt: createSpec('orSet') }, until: 8, actions });
    const inner = getInnerState<MultiMasterNode>(world, 'lab/crdt/n1');
    expect([...inner.unresponsivePartners].sort()).toEqual(['n2', 'n3', 'n4', 'n5']);
    const body: Digest = { type: 'Digest', known: {} };
    const [from, to] = ['lab/crdt/n3', 'lab/crdt/n1'];
    const event = { id: 0, kind: 'message', at: 0, sentAt: 0, from, to, body, causes: [] } as const;
    const [, effects] = multiMasterNode.react(inner, event, body);
    const recipients = effects.flatMap((item) =>
      item.kind === 'send' && item.body.type === 'Digest' ? [item.to] : [],
    );
    expect(recipients.sort()).toEqual(['n2', 'n4', 'n5'].map((name) => `lab/crdt/${name}`));
    expect(effects).toContainEqual(
      expect.objectContaining({ kind: 'note', reason: 'reconnected' }),
    );
  });

  it('keeps every acknowledged write through crashes and lost or duplicated messages', () => {
    const counted = { gCounter: createSpec('gCounter'), siblings: createSpec('siblings') };
    const world = runConsistency({
      protocols: counted,
      until: 16,
      fsync: 2 * MS,
      jitter: 20 * MS,
      workload: { adds: 50 * MS, stop: 11 * S },
      actions: [
        [0.1, { do: 'network', loss: 0.1, duplicate: 0.1, reorder: true }],
        [3, { do: 'crash', target: 'n2', signal: 'KILL' }],
        [6, { do: 'restart', target: 'n2' }],
        [7, { do: 'pause', target: 'n4' }],
        [8, { do: 'resume', target: 'n4' }],
      ],
    });
    for (const lane of ['gCounter', 'siblings']) {
      expectConverged(world, lane);
      expect(findMissingElements(world, 'multiMaster', lane, 'n4')).toEqual([]);
    }
    const puts = getClientRecords(world, 'gCounter').filter(
      ({ operation }) => operation.op === 'put',
    );
    const total = Number(getReplica(world, 'gCounter', 'n1').values[0]);
    expect(total).toBeGreaterThanOrEqual(puts.filter(({ outcome }) => outcome === 'ok').length);
    expect(total).toBeLessThanOrEqual(puts.length);
  });
});
