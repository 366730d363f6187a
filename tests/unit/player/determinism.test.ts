import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Action } from '../../../src/actions/registry';
import type { Scenario, UserAction } from '../../../src/scenario/format/types';
import { parseScenario } from '../../../src/scenario/read/yaml';
import { checkExpectation, getOutcome } from '../../../src/scenario/run/outcome';
import { canonicalJson } from '../../../src/sim/base/kernel/json';
import { runUntil } from '../../../src/sim/base/kernel/run';
import { InProcessPlayer } from '../../../src/worker/inProcessPlayer';
import { compileRun, createHistory } from '../../support/components';
import { testCases } from '../../support/testCases';

const crash: Action = { do: 'crash', target: 'e4', signal: 'KILL' };

function readShipped(id: string): Scenario {
  const parsed = parseScenario(
    readFileSync(new URL(`../../../public/scenarios/${id}.yaml`, import.meta.url), 'utf8'),
  );
  if ('scenario' in parsed) return parsed.scenario;
  throw new Error(JSON.stringify(parsed.problems));
}

const SCENARIOS = ['minority-leader', 'first-election'];

describe.each(SCENARIOS)('%s', (id) => {
  const scenario = readShipped(id);

  test.each([1, 7, 42])(
    'gives the same trace twice with seed %i, and meets its expectations',
    async (seed) => {
      const input = { scenario, seed, actions: [] };
      const hashes = [];
      for (const player of [new InProcessPlayer(), new InProcessPlayer()]) {
        await player.load(input);
        hashes.push((await player.query('traceHash', {})).hash);
      }
      expect(hashes[0]).toBe(hashes[1]);
      const history = createHistory(input);
      history.complete();
      for (const expectation of scenario.expect.filter(({ at }) => at === 'end')) {
        expect(
          checkExpectation(expectation, getOutcome(history.lastWorld, history.runContext)),
        ).toMatchObject({
          ok: true,
        });
      }
    },
  );

  const testSeedCounts = testCases([5, 50], (count) => count === 5);
  testSeedCounts('has every fact of its lesson, for %i seeds', async (count) => {
    for (let seed = 1; seed <= count; seed += 1) {
      const player = new InProcessPlayer();
      await player.load({ scenario, seed, actions: [] });
      const { steps } = await player.query('lesson', {});
      steps.forEach((step, i) => {
        expect(step.at, `seed ${seed}, step ${i + 1}`).not.toBeNull();
        const variants = scenario.lesson[i]?.say ?? [];
        const shown = variants.find(({ if: given }) => {
          if (given === null) return true;
          const fact = step.facts[given.fact];
          return fact?.kind === 'duration' && fact.micros > given.above;
        });
        for (const [, name = ''] of (shown?.text.en ?? '').matchAll(/\{([a-z-]+)(?::[^}]*)?\}/g)) {
          expect(step.facts[name], `seed ${seed}, step ${i + 1}, {${name}}`).toBeDefined();
        }
      });
      const stops = steps.map(({ at }) => at ?? 0);
      expect(stops, `seed ${seed}`).toEqual([...stops].sort((a, b) => a - b));
    }
  });
});

describe('seeking', () => {
  const scenario = readShipped('minority-leader');
  const input = { scenario, seed: 42, actions: [] };
  const history = createHistory(input);
  history.complete();

  test('to any step equals running straight there', () => {
    fc.assert(
      fc.property(fc.integer({ min: 0, max: history.length }), (eventCount) => {
        const { system, world } = compileRun(input);
        expect(canonicalJson(history.worldAt(eventCount))).toBe(
          canonicalJson(runUntil(system, world, { eventCount })),
        );
      }),
    );
  });

  test('equals running straight there in a consistency lab too, and on its branch', () => {
    const lab = { scenario: readShipped('cap-side-by-side'), seed: 42, actions: [] };
    const at = 15_000_000;
    const heal: UserAction = { at, action: { do: 'heal' } };
    const run = createHistory(lab);
    run.complete();
    const branch = run.fork({ ...lab, actions: [heal] }, at);
    branch.complete();
    expect(branch.length).not.toBe(run.length);
    const shares = [0.01, 0.2, 0.501, 1];
    for (const history of [run, branch]) {
      let { system, world } = compileRun(history.input);
      for (const share of shares) {
        const eventCount = Math.floor(share * history.length);
        world = runUntil(system, world, { eventCount });
        // Seek elsewhere first: the result must not depend on the previous position.
        history.worldAt(history.length - eventCount);
        // These are megabytes, so they are neither hashed nor printed on a mismatch.
        expect(
          canonicalJson(history.worldAt(eventCount)) === canonicalJson(world),
          `${eventCount}`,
        ).toBe(true);
      }
    }
  });

  test('in any order shows what a fresh player shows there', async () => {
    const player = new InProcessPlayer();
    await player.load(input);
    await fc.assert(
      fc.asyncProperty(
        fc.array(fc.integer({ min: 0, max: 12_000_000 }), { minLength: 1, maxLength: 6 }),
        async (times) => {
          for (const at of times) await player.seek({ at });
          const fresh = new InProcessPlayer();
          await fresh.load(input);
          const frame = await fresh.seek({ at: times.at(-1) ?? 0 });
          expect(await player.query('fingerprint', {})).toEqual(
            await fresh.query('fingerprint', {}),
          );
          expect(await player.query('stateFingerprint', {})).toEqual(
            await fresh.query('stateFingerprint', {}),
          );
          expect(frame.eventCount).toBe(history.getEventCountAt(times.at(-1) ?? 0));
        },
      ),
      { numRuns: 15 },
    );
  });

  test('names only earlier events as causes', () => {
    const history = createHistory(input);
    history.complete();
    const wrong = [...history.iterateEvents()].filter(({ id, causes }) =>
      causes.some((cause) => cause >= id),
    );
    expect(wrong).toEqual([]);
  });

  test('sends changes that add up to the complete view', async () => {
    const player = new InProcessPlayer();
    const first = await player.load(input);
    const view = new Map(first.changed.map(({ key, value }) => [key, value]));
    for (const at of [500_000, 2_900_000, 2_950_000, 100_000, 9_000_000]) {
      for (const { key, value } of (await player.seek({ at })).changed) {
        if (value === null) view.delete(key);
        else view.set(key, value);
      }
    }
    const fresh = new InProcessPlayer();
    await fresh.load(input);
    await fresh.seek({ at: 0 });
    const complete = new Map<string, unknown>();
    for (const frame of [await fresh.load(input), await fresh.seek({ at: 9_000_000 })]) {
      for (const { key, value } of frame.changed) {
        if (value === null) complete.delete(key);
        else complete.set(key, value);
      }
    }
    expect(canonicalJson(Object.fromEntries(view))).toBe(
      canonicalJson(Object.fromEntries(complete)),
    );
  });

  test('acting in the past replaces the future and nothing else', async () => {
    const player = new InProcessPlayer();
    await player.load(input);
    await player.seek({ at: 2_000_000 });
    const before = (await player.query('fingerprint', {})).fingerprint;
    const actions = [{ at: 3_000_000, action: crash }];
    await player.load({ ...input, actions });
    await player.seek({ at: 2_000_000 });
    expect((await player.query('fingerprint', {})).fingerprint).toBe(before);
    const frame = await player.seek({ at: 3_100_000 });
    expect(
      frame.changed.some(
        ({ value }) =>
          value?.kind === 'member' && value.name === 'e4' && value.status === 'stopped',
      ),
    ).toBe(true);
  });
});

test('a run that exceeds a limit stops at the event that exceeded it', () => {
  const scenario = readShipped('first-election');
  const { system, world } = compileRun({ scenario, seed: 1, actions: [] });
  const bounded = { ...system, bounds: { ...system.bounds, eventsPerRun: 10 } };
  expect(() => runUntil(bounded, world, { at: scenario.until })).toThrow(
    'a run has at most 10 events',
  );
});
