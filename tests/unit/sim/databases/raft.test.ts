import { describe, expect, it } from 'vitest';
import { getClientRecords, MS, runConsistency, S } from './cluster';
import { findMissingElements } from './laneResults';
import { etcd } from './specs';

describe('Raft in the consistency cluster', () => {
  it('takes the round trip to the second nearest follower for a write, plus one to the leader for a remote write', () => {
    const world = runConsistency({ protocols: { etcd }, layout: 'cross', until: 5 });
    const ok = getClientRecords(world, 'etcd').filter(
      ({ outcome, call }) => outcome === 'ok' && call > 1_000_000,
    );
    const median = (client: string, op: string) => {
      const times = ok
        .filter((record) => record.client === client && record.operation.op === op)
        .map(({ call, ret }) => (ret - call) / MS)
        .sort((a, b) => a - b);
      return times[times.length >> 1];
    };
    expect([median('c1', 'put'), median('c5', 'put'), median('c5', 'get')]).toEqual([80, 160, 160]);
  });

  it('applies a request received during a pause before acknowledging it', () => {
    const world = runConsistency({
      protocols: { etcd },
      until: 6,
      workload: { adds: 100 * MS, stop: 4 * S },
      actions: [
        [2, { do: 'pause', target: 'n3' }],
        [2.6, { do: 'resume', target: 'n3' }],
      ],
    });
    const late = getClientRecords(world, 'etcd', 's').filter(
      ({ call, ret }) => ret - call > 300 * MS,
    );
    expect(late.map(({ client, outcome }) => [client, outcome])).toEqual([['s3', 'ok']]);
    expect(findMissingElements(world, 'raft', 'etcd', 'n1')).toEqual([]);
  });
});
