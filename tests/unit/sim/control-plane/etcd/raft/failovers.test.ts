import { describe, expect, test } from 'vitest';
import { runUntil } from '../../../../../../src/sim/base/kernel/run';
import { compileRun } from '../../../../../support/components';
import { listSeeds } from '../../../../../support/seeds';
import { createEtcdScenario, findLeader, getMembers, measureFailover, median } from './failovers';

/** Checks the timing statistics of Raft failover. */
const seeds = listSeeds(200);
const fewer = listSeeds(40);

describe.each([
  { size: 3, low: 1.05, high: 1.35 },
  { size: 5, low: 0.95, high: 1.35 },
])('the leader of $size members is killed', ({ size, low, high }) => {
  const failovers = seeds.map((seed) => measureFailover(size, seed, 'KILL'));

  test('no new leader is elected before 0.8 s', () => {
    expect(Math.min(...failovers.map(({ seconds }) => seconds))).toBeGreaterThanOrEqual(0.8);
  });

  test(`the median is between ${low} and ${high} s`, () => {
    const middle = median(failovers.map(({ seconds }) => seconds));
    expect(middle).toBeGreaterThanOrEqual(low);
    expect(middle).toBeLessThanOrEqual(high);
  });

  test('at least 85 % need only one term', () => {
    const once = failovers.filter(({ terms }) => terms === 1).length;
    expect(once / failovers.length).toBeGreaterThanOrEqual(0.85);
  });
});

test('a leader that gets SIGTERM hands over within 0.15 s', () => {
  for (const size of [3, 5]) {
    const slowest = Math.max(...fewer.map((seed) => measureFailover(size, seed, 'TERM').seconds));
    expect(slowest).toBeLessThan(0.15);
  }
});

test('an isolated leader steps down after one to two election timeouts', () => {
  const cutAt = 6_000_000;
  const scenario = createEtcdScenario({ members: 5 }, [
    { at: '6s', do: 'isolate', target: 'leader' },
  ]);
  const after = fewer.map((seed) => {
    const { system, world: start } = compileRun({ scenario, seed, actions: [] });
    const world = runUntil(system, start, { at: cutAt - 1 });
    const leader = findLeader(world)?.config.name ?? '';
    let steppedDown = 0;
    runUntil(system, world, { at: cutAt + 5_000_000, when: () => steppedDown > 0 }, (event) => {
      const down = event.notes.some(
        ({ reason, about, data }) =>
          reason === 'role' && about === leader && data.from === 'leader',
      );
      if (down) steppedDown = event.at;
    });
    return (steppedDown - cutAt) / 1_000_000;
  });
  expect(Math.min(...after)).toBeGreaterThanOrEqual(0.98);
  expect(Math.max(...after)).toBeLessThanOrEqual(2.02);
});

describe('a follower rejoins after being isolated for 8 s', () => {
  /**
   * Returns how much the highest term has risen one second after the heal, and once all members
   * agree on a leader.
   */
  function measureTermIncrease(
    seed: number,
    preVote: boolean,
  ): { readonly brought: number; readonly settled: number } {
    const scenario = createEtcdScenario(
      { members: 5, preVote },
      [
        { at: '6s', do: 'isolate', target: 'follower' },
        { at: '14s', do: 'heal' },
      ],
      '60s',
    );
    const { system, world: start } = compileRun({ scenario, seed, actions: [] });
    const term = (world: typeof start) =>
      Math.max(...getMembers(world).map(({ raft }) => raft.term));
    const before = runUntil(system, start, { at: 5_999_999 });
    const healed = runUntil(system, before, { at: 15_000_000 });
    let settled = healed;
    runUntil(
      system,
      healed,
      { at: 60_000_000, when: () => allAgreeOnLeader(settled) },
      (_event, after) => {
        settled = after;
      },
    );
    return { brought: term(healed) - term(before), settled: term(settled) - term(before) };
  }

  function allAgreeOnLeader(world: Parameters<typeof getMembers>[0]): boolean {
    const all = getMembers(world);
    return all.every(
      ({ raft }) =>
        raft.lead !== null && raft.lead === all[0]?.raft.lead && raft.term === all[0]?.raft.term,
    );
  }

  test("with pre-vote the cluster's term does not change", () => {
    expect(fewer.map((seed) => measureTermIncrease(seed, true))).toEqual(
      fewer.map(() => ({ brought: 0, settled: 0 })),
    );
  });

  test('without pre-vote the term rises by 4 to 10, and nine of ten clusters settle within that range', () => {
    const rises = fewer.map((seed) => measureTermIncrease(seed, false));
    expect(Math.min(...rises.map(({ brought }) => brought))).toBeGreaterThanOrEqual(4);
    expect(Math.max(...rises.map(({ brought }) => brought))).toBeLessThanOrEqual(10);
    // Members with older logs may then campaign first several times in a row, which gives a
    // geometric tail.
    const within = rises.filter(({ settled }) => settled <= 10).length;
    expect(within / rises.length).toBeGreaterThanOrEqual(0.9);
  });
});
