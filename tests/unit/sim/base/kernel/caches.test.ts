import { describe, expect, it } from 'vitest';
import { createHistory } from '../../../../../src/player/history';
import { mergeCauses } from '../../../../../src/sim/base/kernel/effects';
import { canonicalJson, createTraceSerializer } from '../../../../../src/sim/base/kernel/json';
import { RecentMap } from '../../../../../src/sim/base/kernel/recentMap';
import { Vector } from '../../../../../src/sim/base/kernel/vector';
import { listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import { createWorkloadW } from '../../../../../tools/bench/workload';

describe('shortcuts for speed', () => {
  it('a recent map keeps its newest entries and forgets old ones', () => {
    const map = new RecentMap<number, number>(3);
    for (let i = 0; i < 10; i += 1) map.set(i, 2 * i);
    expect([3, 7, 8, 9].map((key) => map.get(key))).toEqual([undefined, 14, 16, 18]);
  });

  it('a vector of several levels leaves older versions unchanged', () => {
    const items = Array.from({ length: 600 }, (_, i) => i);
    const vector = Vector.of(items);
    expect([...vector.with(513, -1).append(-2)]).toEqual([...items.with(513, -1), -2]);
    expect([[...vector], vector.at(600), vector.at(-1)]).toEqual([items, undefined, undefined]);
  });

  it('causes are merged into a sorted set, whether they are few or many', () => {
    expect(mergeCauses([5], [7, -1, 2, 5, 6])).toEqual([2, 5, 6, 7]);
    expect(mergeCauses([5], [9, 8, 7, 6, 5, 4, 3, -1, 3])).toEqual([3, 4, 5, 6, 7, 8, 9]);
  });

  it('the trace serializer writes repeated values as canonicalJson does', () => {
    const object = { metadata: { name: 'a' }, data: { text: '"'.repeat(300) } };
    const event = { objects: [object, object], value: object.data.text };
    const serialize = createTraceSerializer();
    expect([serialize(event), serialize(event)]).toEqual(Array(2).fill(canonicalJson(event)));
  });

  it('etcd members share one store, also after one of them has restarted', async () => {
    const history = await createHistory(createWorkloadW(15));
    history.complete();
    const members = listMembers(history.lastWorld);
    const applied = new Set(members.map(({ raft }) => raft.applied));
    expect(members.some(({ starts }) => starts > 1)).toBe(true);
    expect(new Set(members.map(({ store }) => store)).size).toBeLessThanOrEqual(applied.size);
  });
});
