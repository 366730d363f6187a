/** Checks that the time of a heal does not affect any earlier event. */

import { describe, expect, it } from 'vitest';
import type { SimEvent } from '../../../../../src/sim/base/kernel/types';
import type { ProtocolSpec } from '../../../../../src/sim/kube/config/consistencySpec';
import { healAction, MS, partitionAction, runConsistency, S } from '../cluster';
import { R3W3 } from '../leaderlessCluster';
import { etcd } from '../specs';
import { SEEDS } from './seeds';

/** One lane of each kind. */
const protocols: Readonly<Record<ProtocolSpec['kind'], ProtocolSpec>> = {
  raft: etcd,
  leaderless: { ...R3W3, readRepair: 'blocking' },
  single: { kind: 'single' },
  primary2pc: {
    kind: 'primary2pc',
    prepareTimeout: 500 * MS,
    heuristic: false,
    evenSplit: 'halt',
    fencing: false,
  },
  primary: {
    kind: 'primary',
    failover: 'sentinel',
    w: 1,
    reads: 'primary',
    heartbeat: 200 * MS,
    election: S,
    downAfter: S,
    minReplicas: 0,
    maxLag: S,
    session: null,
  },
  timeline: { kind: 'timeline', reads: 'any', mastership: 'forced' },
  multiMaster: { kind: 'multiMaster', syncEvery: 500 * MS, merge: 'siblings' },
};

/** Returns every event, as JSON, of a run that is partitioned at 1.5 s and healed at `healedAt`. */
function collectEvents(
  seed: number,
  healedAt: number,
): { readonly at: number; readonly text: string }[] {
  const found: { at: number; text: string }[] = [];
  runConsistency({
    protocols,
    seed,
    layout: seed % 2 === 0 ? 'cross' : 'same',
    jitter: 300,
    until: 4.8,
    workload: { every: 200 * MS, adds: 500 * MS },
    actions: [
      [1.5, partitionAction(['n1', 'n2'], ['n3', 'n4', 'n5'])],
      [healedAt, healAction],
    ],
    onEvent: (event: SimEvent) => found.push({ at: event.at, text: JSON.stringify(event) }),
  });
  return found;
}

describe.each(SEEDS)('an earlier heal (seed %i)', (seed) => {
  it('leaves all events before it unchanged and changes those after it', () => {
    const [early, late] = [collectEvents(seed, 3.5), collectEvents(seed, 4.5)];
    const earlier = (list: typeof early) =>
      list.filter(({ at }) => at < 3.5 * S).map(({ text }) => text);
    const [one, other] = [earlier(early), earlier(late)];
    expect(one.length).toBeGreaterThan(3_000);
    expect(one.findIndex((text, i) => text !== other[i])).toBe(-1);
    expect(one.length).toBe(other.length);
    const later = (list: typeof early) =>
      list
        .filter(({ at }) => at >= 3.5 * S)
        .map(({ text }) => text)
        .join('\n');
    expect(later(early) === later(late)).toBe(false);
  });
});
