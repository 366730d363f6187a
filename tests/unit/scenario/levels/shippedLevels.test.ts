/** What every level must hold to. `-t be-scheduler` selects a role. */

import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findChapter } from '../../../../src/features/session/catalog/lessonPath';
import { proveLab } from '../../../../src/scenario/labs/proofs';
import { compileRun } from '../../../../src/scenario/run/compile';
import { listMoves, toMoveActions } from '../../../../src/scenario/run/levelMoves';
import { randomUint32 } from '../../../../src/sim/base/kernel/random';
import { runUntil } from '../../../../src/sim/base/kernel/run';
import { addToDigest, EMPTY_DIGEST } from '../../../../src/sim/base/kernel/traceDigest';
import { buildMoveFilm, buildWholeFilm, describeLook } from '../../../../src/views/levels/film';
import { MIN_CANVASES } from '../../../../src/views/levels/levelCanvas';
import { ROLE_LOADERS } from '../../../../src/views/levels/roleLoaders';
import { findMarkProblems } from '../../../support/geometry';
import { readLabText, SHIPPED_LEVELS } from '../../../support/labs';
import { openLevel, playWith } from '../../../support/levels';
import { isChosenContent } from '../../../support/nightly';
import { testCases } from '../../../support/testCases';
import { findAvoidedWords, findParticleErrors } from '../shipped/lessonRules';

const RANDOM_TRIES = 30;
const NIGHTLY_RANDOM_TRIES = 100;
const NIGHTLY_SEEDS = 20;
const LESSON_IDS = readdirSync('public/scenarios').map((file) => file.replace('.yaml', ''));
const CANVASES = Object.values(MIN_CANVASES);

const countTo = (last: number) => Array.from({ length: last }, (_, i) => i + 1);

/** Returns a check that holds the first time that it is given a value. */
function createNoveltyCheck(): (value: unknown) => boolean {
  const seen = new Set<string>();
  return (value) => seen.size < seen.add(JSON.stringify(value)).size;
}

/** Two things are meant: a pod that does not fit sticks out of its node, and a request crosses the server's frame. */
function findProblems(marks, canvas): string[] {
  const overfull = marks.flatMap(({ key }) => /^lifted\/(.+)/.exec(key)?.[1] ?? []);
  const isMeant = (problem) =>
    problem.startsWith('you overlaps request/') ||
    overfull.some(
      (node) => problem.startsWith('pod/') && problem.endsWith(` outside node/${node}`),
    );
  return findMarkProblems({ ...canvas, marks }).filter((problem) => !isMeant(problem));
}

describe.each(SHIPPED_LEVELS)('$id', ({ id, text }) => {
  const { lab, ...scenario } = readLabText(text);
  const variantCount = new Set(countTo(5).map((seed) => readLabText(text, seed).lab.variant)).size;
  const seeds = countTo(Math.max(2, variantCount));
  const lastSeedInCi = isChosenContent(id) ? variantCount : 1;
  const testSeeds = testCases(countTo(NIGHTLY_SEEDS), (seed) => seed <= lastSeedInCi);
  const testTries = testCases(
    [RANDOM_TRIES, NIGHTLY_RANDOM_TRIES],
    (count) => count === RANDOM_TRIES && lab.order === 1,
  );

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

  testCases(countTo(NIGHTLY_SEEDS), (seed) => seed === 1)(
    'copying the component gives its very trace, with seed %i',
    async (seed) => {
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
    },
  );

  testSeeds('solutions pass and wrong plays fail, with seed %i', async (seed) => {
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

  testTries(
    'at most a fifth of %i random plays pass, or half in the first level of a role',
    async (tries) => {
      let passed = 0;
      for (const attempt of countTo(tries)) {
        const level = await openLevel(id, 1 + (attempt % Math.max(1, variantCount)));
        const choose = (options: readonly string[], index: number) =>
          options[randomUint32(attempt, 'random play', index) % options.length] ?? '';
        if ((await playWith(level, choose)).passed) passed += 1;
      }
      const isFirstOfRole = lab.order === 1;
      expect(passed / tries).toBeLessThanOrEqual(isFirstOfRole ? 0.5 : 0.2);
    },
  );

  test('each move of the solution changes the picture before the next question', async () => {
    const level = await openLevel(id);
    const view = await ROLE_LOADERS[level.lab.takeover?.role ?? 'scheduler']();
    const context = { lang: 'en', scenario: level.scenario } as const;
    const moves = listMoves(level.lab.solution);
    for (const count of countTo(moves.length)) {
      const { next, turns: earlier, frames } = await level.play(moves.slice(0, count - 1));
      const turn = next ?? expect.fail('the level ends before its solution');
      const input = { ...context, turn, earlier, chosen: null, picture: frames.at(-1)?.picture };
      const film = buildMoveFilm({
        view,
        context,
        play: await level.play(moves.slice(0, count)),
      });
      for (const canvas of CANVASES) {
        // It is not enough that the handles vanish.
        const board = view.layoutBoard({ ...input, canvas }).marks.filter(({ handle }) => !handle);
        const known = new Set(board.map((mark) => describeLook([mark])));
        const shown = film.flatMap((shot) => shot.layout(canvas));
        expect(
          shown.some((mark) => !known.has(describeLook([mark]))),
          `move ${count}`,
        ).toBe(true);
      }
    }
  });

  // In CI, the levels of one role take the languages in turn.
  testCases(['en', 'ko'] as const, (_, i) => isChosenContent(id) || i !== lab.order % 2)(
    'every option is on its board, and all is legible in %s',
    async (lang) => {
      const level = await openLevel(id);
      const view = await ROLE_LOADERS[level.lab.takeover?.role ?? 'scheduler']();
      const context = { lang, scenario: level.scenario };
      const plays = [level.lab.solution, ...level.lab.wrong.map(({ actions }) => actions)];
      const sentences: string[] = [];
      // The plays of a level begin alike, and most of their shots are the same drawing.
      const isNewStart = createNoveltyCheck();
      const isNewDrawing = createNoveltyCheck();
      for (const moves of [...plays.map(listMoves), null]) {
        const play = structuredClone(await level.play(moves));
        const { turns, frames } = play;
        const shots = buildWholeFilm({ view, context, play, isStudents: moves !== null });
        const starts = countTo(moves?.length ?? 0).map((count) => moves.slice(0, count));
        for (const start of starts.filter(isNewStart))
          shots.push(...buildMoveFilm({ view, context, play: await level.play(start) }));
        for (const canvas of CANVASES) {
          const boards = turns.flatMap((turn, i) => {
            const picture = frames.findLast(({ moveCount }) => moveCount <= i)?.picture;
            const input = {
              ...context,
              turn,
              earlier: turns.slice(0, i),
              chosen: null,
              picture,
              canvas,
            };
            return turn.options.map((option) => {
              const { marks } = view.layoutBoard({
                ...input,
                picks: view.listPicks?.(turn, option) ?? [],
              });
              const drawn = marks.flatMap(({ handle, data }) => (handle && data?.move) ?? []);
              expect(drawn).toContain(option);
              expect(turn.options).toEqual(expect.arrayContaining(drawn));
              return marks;
            });
          });
          for (const marks of [...boards, ...shots.map((shot) => shot.layout(canvas))]) {
            if (!isNewDrawing([canvas, marks])) continue;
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
            expect(findProblems(marks, canvas)).toEqual([]);
            const labels = marks.flatMap(({ texts = [] }) => texts);
            expect(labels.filter(({ size, text }) => size < 12 || /.…$/.test(text))).toEqual([]);
          }
        }
        for (const turn of turns)
          sentences.push(
            view.describeTurn(turn, context),
            view.describeMove(turn, context),
            ...turn.options.map((option) => view.describeOption(turn, option, context)),
            ...(turn.choice === turn.componentChoice
              ? []
              : [view.explainDifference(turn, context)]),
          );
        sentences.push(...shots.map(({ sentence }) => sentence));
        sentences.push(...frames.map(({ picture }) => view.summarize(picture, context)));
      }
      expect(sentences.filter((it) => it === '' || /undefined|NaN|``|\[object/.test(it))).toEqual(
        [],
      );
    },
  );
});
