import { describe, expect, it } from 'vitest';
import type { LatencyModel, NetworkSpec } from '../../../../src/sim/base/network/types';
import type { LaneOperation } from '../../../../src/sim/databases/runtime/protocol';
import type { LeaderlessSpec } from '../../../../src/sim/kube/config/consistencySpec';
import { FIVE_NODES, healAction, MS, partitionAction, S } from './cluster';
import { getReplicaCopies, R3W3 } from './leaderlessCluster';
import { ManualCluster } from './manualCluster';

const put = (value: string): LaneOperation => ({ op: 'put', key: 'x', value });
const get: LaneOperation = { op: 'get', key: 'x' };
const add = (value: string): LaneOperation => ({ op: 'add', key: 'x', value });

type Links = NetworkSpec['links'];

const _link = (from: string, to: string, latency: LatencyModel): Links[number] => ({
  from,
  to,
  oneWay: true,
  latency,
});
const _ms = (value: number): LatencyModel => ({ kind: 'constant', value: value * MS });

describe('a leaderless store with scripted requests', () => {
  it('keeps a write that missed its quorum and reports only a timeout', () => {
    const calls = new ManualCluster({
      protocols: { dynamo: R3W3 },
      // Use a raw network: connections would retransmit the copies that the partition drops, and
      // they would arrive in time.
      network: { raw: true },
      actions: [
        [3, partitionAction(['n1', 'n2', 'n3'], ['n4', 'n5'])],
        [4, healAction],
      ],
    });
    const written = calls.waitForResponse(calls.send(3 * S + 100 * MS, 'n4', put('partial')));
    expect(written).toMatchObject({
      ok: false,
      certain: false,
      at: 5 * S + 100 * MS,
      error:
        "Error from server: code=1100 [Coordinator node timed out waiting for replica nodes' responses] " +
        'message="Operation timed out - received only 2 responses." ' +
        "info={'received_responses': 2, 'required_responses': 3, 'consistency': 'QUORUM', 'write_type': 'SIMPLE'}",
    });
    const handedOver = calls.waitForResponse(calls.send(7 * S, 'n1', get));
    expect(handedOver.value).toBe('partial');
    expect(
      new Set(getReplicaCopies(calls.world, 'dynamo', FIVE_NODES).map(({ x }) => x.join())),
    ).toEqual(new Set(['partial']));
  });

  it('loses an unsynced write in a crash and does not claim to have seen it afterwards', () => {
    const spec: LeaderlessSpec = { ...R3W3, r: 1, w: 2, resolve: 'versionVector' };
    const calls = new ManualCluster({ protocols: { dynamo: spec }, fsync: 2 * MS });
    expect(calls.waitForResponse(calls.send(1 * S, 'n1', add('1'))).ok).toBe(true);
    // n1 has sent its message but stops before its own disk write completes.
    calls.send(2 * S, 'n1', add('2'));
    calls.signal(2 * S + 1 * MS, 'n1', { type: 'STOP' });
    calls.signal(3 * S, 'n1', { type: 'START' });
    expect(calls.waitForResponse(calls.send(4 * S, 'n1', get)).value).toBe('1');
    expect(calls.waitForResponse(calls.send(5 * S, 'n1', add('3'))).ok).toBe(true);
    const merged = calls.waitForResponse(calls.send(6 * S, 'n2', get));
    expect(merged.value?.split('|').map((one) => one.split(',').sort().join())).toEqual([
      '1,2',
      '1,3',
    ]);
    calls.waitForResponse(calls.send(7 * S, 'n2', add('4')));
    const all = calls.waitForResponse(calls.send(8 * S, 'n3', get));
    expect(all.value?.split(',').sort()).toEqual(['1', '2', '3', '4']);
  });
});
