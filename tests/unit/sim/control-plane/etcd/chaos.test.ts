import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../../../src/sim/databases/checker/checkHistory';
import { listSeeds } from '../../../../support/seeds';
import { createChaosDocument, runChaos, serializeStore } from './chaos';

const SEEDS = listSeeds(12);

describe('etcd while members crash and partitions come and go', () => {
  it.each(SEEDS)(
    'stays linearizable, converges and delivers every watch event, seed %i',
    (seed) => {
      const { ops, watchEvents, canceled, members, divergences } = runChaos(seed);
      const { linearizable } = checkHistory({ initial: null, ops }, { budget: 2_000_000 });
      expect(linearizable, JSON.stringify(createChaosDocument(seed))).toBe(true);
      expect(ops.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(20);

      // All members applied the same entries, both at the end and during the run.
      expect(divergences).toEqual([]);
      const applied = members.map(({ raft }) => raft.applied);
      expect(new Set(applied).size).toBe(1);
      expect(new Set(members.map(({ store }) => serializeStore(store))).size).toBe(1);

      // Each watch received every change once and in order, whichever members served it.
      const all = [...(members[0]?.store.changes ?? [])];
      for (const [name, events] of Object.entries(watchEvents)) {
        if (canceled[name] === true) continue;
        expect(events.map(({ type, kv }) => [type, kv])).toEqual(
          all.map(({ type, kv }) => [type, kv]),
        );
      }
    },
  );
});
