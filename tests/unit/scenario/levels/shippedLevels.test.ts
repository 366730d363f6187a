/** What every level must hold to. `-t be-scheduler` selects a role, and `ORRERY_FULL=1` adds seeds. */

import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findChapter } from '../../../../src/features/catalog/lessonPath';
import { compileRun } from '../../../../src/scenario/compile';
import { proveLab } from '../../../../src/scenario/labs/proofs';
import { listMoves, toMoveActions } from '../../../../src/scenario/levels/moves';
import { randomUint32 } from '../../../../src/sim/kernel/random';
import { runUntil } from '../../../../src/sim/kernel/run';
import { addToDigest, EMPTY_DIGEST } from '../../../../src/sim/kernel/traceDigest';
import { ROLE_LOADERS } from '../../../../src/views/levels/roleLoaders';
import { toOption } from '../../../../src/views/levels/roleView';
import { readLabText, SHIPPED_LEVELS } from '../../../support/labs';
import { openLevel, playWith } from '../../../support/levels';
import { findAvoidedWords, findParticleErrors } from '../lessonRules';

const IS_FULL = process.env.ORRERY_FULL === '1';
const RANDOM_TRIES = IS_FULL ? 100 : 30;
const LESSON_IDS = readdirSync('public/scenarios').map((file) => file.replace('.yaml', ''));
const CANVASES = [
  { width: 330, height: 320, isNarrow: true },
  { width: 640, height: 400, isNarrow: false },
];

const countTo = (last: number) => Array.from({ length: last }, (_, i) => i + 1);

describe.each(SHIPPED_LEVELS)('$id', ({ id, text }) => {
  const { lab, ...scenario } = readLabText(text);
  const variantCount = new Set(countTo(5).map((seed) => readLabText(text, seed).lab.variant)).size;
  const seeds = countTo(IS_FULL ? 20 : Math.max(2, variantCount));

  test('is short, has both languages, and belongs to a lesson', () => {
    expect(scenario.id).toBe(id);
    expect(lab.task.en.split(/\s+/).length).toBeLessThanOrEqual(40);
    expect([2, 3, 4]).toContain(scenario.minutes);
    expect(findChapter(lab.chapter)).not.toBeNull();
    // Naming the first lesson makes an empty list fail too.
    expect(LESSON_IDS).toEqual(expect.arrayContaining([lab.lessons[0], ...lab.lessons]));
    expect(lab.hints.length).toBeGreaterThan(1);
    expect(lab.wrong.length).toBeGreaterThan(0);
    expect(lab.takeover?.end).toBeLessThanOrEqual(scenario.until);
    const reasons = lab.goals.flatMap(({ because, notes = [] }) => [
      because ?? notes[0]?.text ?? { en: '', ko: 'every goal says why it was missed' },
      ...notes.map((note) => note.text),
    ]);
    const parts = [...lab.goals, ...lab.hints].map((part) => part.text);
    const texts = [scenario.title, scenario.description, lab.task, lab.cause, ...parts, ...reasons];
    for (const { en, ko } of texts) {
      expect(en).not.toMatch(/[가-힣]/);
      expect(ko).toMatch(/[가-힣]/);
      expect([...findAvoidedWords(`${en} ${ko}`), ...findParticleErrors(ko)]).toEqual([]);
    }
  });

  test('differs from seed to seed', () => {
    const setups = countTo(8).map((seed) => {
      const { cluster, timeline } = readLabText(text, seed);
      return JSON.stringify([cluster, timeline]);
    });
    expect(new Set(setups).size).toBeGreaterThan(1);
  });

  test.each(seeds)('copying the component gives its very trace, with seed %i', async (seed) => {
    const level = await openLevel(id, seed);
    const { first, turns } = await level.replayer.playComponent();
    const choices = turns.map(({ componentChoice }) => componentChoice);
    const copied = await level.replayer.play(choices);
    expect(copied.turns.map(({ move }) => move)).toEqual(choices);
    expect(copied.next).toBeNull();

    const { takeover, ...withoutTakeover } = level.lab;
    const input = { scenario: { ...level.scenario, lab: withoutTakeover }, seed, actions: [] };
    const { system } = compileRun(input, level.modules, first.world);
    let digest = EMPTY_DIGEST;
    runUntil(system, first.world, { at: takeover?.end ?? 0 }, (event) => {
      digest = addToDigest(digest, event);
    });
    expect(copied.steps.map(({ event }) => event).reduce(addToDigest, EMPTY_DIGEST)).toBe(digest);
  });

  test.each(seeds)('solutions pass and wrong plays fail, with seed %i', async (seed) => {
    const level = await openLevel(id, seed);
    const proofs = await proveLab(level.lab, level.checker, false);
    expect(proofs.flatMap(({ name, problem }) => (problem ? `${name}: ${problem}` : []))).toEqual(
      [],
    );
    for (const { name, actions } of level.lab.wrong) {
      const { status, turns } = await level.play(listMoves(actions));
      expect([name, status, turns.length]).toEqual([name, 'lost', actions.length]);
    }
    const withoutLastMove = toMoveActions(level.lab, listMoves(level.lab.solution).slice(0, -1));
    expect((await level.checker.judge({ actions: withoutLastMove })).passed).toBe(false);
  });

  test.each([0, -1])('always taking option %i fails with some seed', async (position) => {
    const choose = (options: readonly string[]) => options.at(position) ?? '';
    let isLost = false;
    for (const seed of seeds)
      isLost ||= !(await playWith(await openLevel(id, seed), choose)).passed;
    expect(isLost).toBe(true);
  });

  test('random play passes at most one try in five, or one in two in the first level of a role', async () => {
    let passed = 0;
    for (const attempt of countTo(RANDOM_TRIES)) {
      const level = await openLevel(id, 1 + (attempt % Math.max(1, variantCount)));
      const choose = (options: readonly string[], index: number) =>
        options[randomUint32(attempt, 'random play', index) % options.length] ?? '';
      if ((await playWith(level, choose)).passed) passed += 1;
    }
    if (IS_FULL) process.stdout.write(`${id}: ${passed} of ${RANDOM_TRIES} random plays pass\n`);
    const isFirstOfRole = lab.order === 1;
    expect(passed / RANDOM_TRIES).toBeLessThanOrEqual(isFirstOfRole ? 0.5 : 0.2);
  });

  test.each(['en', 'ko'] as const)('every board and frame fits its canvas in %s', async (lang) => {
    const level = await openLevel(id);
    const view = await ROLE_LOADERS[level.lab.takeover?.role ?? 'scheduler']();
    const context = { lang, scenario: level.scenario };
    const plays = [level.lab.solution, ...level.lab.wrong.map(({ actions }) => actions)];
    const sentences: string[] = [];
    for (const moves of [...plays.map(listMoves), null]) {
      const { turns, frames } = structuredClone(await level.play(moves));
      for (const canvas of CANVASES) {
        const boards = turns.map((turn, i) => {
          const picture = frames.findLast(({ moveCount }) => moveCount <= i)?.picture;
          const earlier = turns.slice(0, i);
          const input = { ...context, turn, earlier, chosen: null, picture, canvas };
          const { marks } = view.layoutBoard(input);
          const drawn = marks.flatMap(({ target }) => toOption(target?.entity) ?? []);
          expect(turn.options).toEqual(expect.arrayContaining(drawn));
          return marks;
        });
        const pictures = frames.map(({ picture, moveCount }) => {
          const sides = { turns: turns.slice(0, moveCount), differingMove: 0, isStudents: true };
          return view.layoutPicture({ ...context, ...sides, picture, canvas });
        });
        for (const marks of [...boards, ...pictures]) {
          expect(new Set(marks.map(({ key }) => key)).size, 'unique keys').toBe(marks.length);
          const outside = marks.filter(
            ({ x, y, width, height }) =>
              !(
                x >= -3 &&
                y >= -3 &&
                x + width <= canvas.width + 3 &&
                y + height <= canvas.height + 3
              ),
          );
          expect(outside.map(({ key }) => key)).toEqual([]);
        }
      }
      for (const turn of turns)
        sentences.push(
          view.describeTurn(turn, context),
          view.describeMove(turn, context),
          ...turn.options.map((option) => view.describeOption(turn, option, context)),
          ...(turn.choice === turn.componentChoice ? [] : [view.explainDifference(turn, context)]),
        );
      for (const { picture } of frames)
        sentences.push(view.describePicture(picture, context), view.summarize(picture, context));
    }
    expect(sentences.filter((it) => it === '' || /undefined|NaN|``|\[object/.test(it))).toEqual([]);
  });
});
