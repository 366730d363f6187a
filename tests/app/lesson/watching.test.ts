import { describe, expect, test } from 'vitest';
import { createMoves } from '../../../src/app/lesson/moves';
import { createScreening } from '../../../src/app/lesson/screening';
import { segmentAt, segmentsOf } from '../../../src/app/lesson/segments';
import type { Scene } from '../../../src/player/types';
import type { LessonStep } from '../../../src/scenario/types';
import type { Run } from '../../../src/store/shownRun';
import { changeView, createOrreryStore } from '../../../src/store/store';
import type { Orrery } from '../../../src/ui/orrery';
import { sceneBy } from '../../support/scene';

/** A lesson of four steps: the second asks, the third answers. */
const lesson = [
  { ask: null, scene: { isAnswer: false } },
  { ask: { kind: 'choice', options: [] }, scene: { isAnswer: false } },
  { ask: null, scene: { isAnswer: true } },
  { ask: null, scene: { isAnswer: false } },
] as unknown as readonly LessonStep[];

const moving = sceneBy({ points: [0, 1], flights: [{ start: 0, end: 1 }], clauses: [0, 1] });
const still = sceneBy({ points: [0] });

function watched(
  scenes: readonly (Scene | null)[] = [still, moving, moving, moving],
  closing: object | null = {},
  steps = lesson,
) {
  const store = createOrreryStore();
  const scenario = { id: 'mine', lesson: steps, closing };
  store.setState({
    place: {
      page: 'lesson',
      route: { kind: 'scenario', id: 'mine' },
      explicit: { lang: false, theme: false, rate: false },
      step: 0,
      notice: null,
    },
    run: { input: { scenario, seed: 1, actions: [] } } as unknown as Run,
  });
  let due: ((millis: number) => void) | null = null;
  let now = 0;
  const screening = createScreening({
    store,
    scene: async (step) => scenes[step] ?? null,
    clock: {
      request(callback) {
        due = callback;
        return 1;
      },
      cancel() {
        due = null;
      },
    },
  });
  let ended = 0;
  const waiting: ((answer: object | null) => void)[] = [];
  const session = { query: () => new Promise((resolve) => waiting.push(resolve)) };
  const orrery = { store, session } as unknown as Orrery;
  const moves = createMoves(orrery, screening, () => {
    ended += 1;
  });
  const settle = () => new Promise((resolve) => setTimeout(resolve, 0));
  /** As the page does it: the place says which step is to be seen. */
  async function arrive() {
    const { place } = store.getState();
    if (place.page !== 'lesson') throw new Error('the lesson was left');
    moves.arrive(place.step);
    screening.go(place.step, place.isReturn ? 'ended' : 'playing');
    await settle();
  }
  return {
    store,
    screening,
    moves,
    arrive,
    judge(answer: object | null) {
      for (const tell of waiting) tell(answer);
      return settle();
    },
    shown: () => screening.screen.getState(),
    isTicking: () => due !== null,
    hasEnded: () => ended,
    run(millis: number) {
      for (const end = now + millis; now < end && due !== null; ) {
        now += 20;
        const callback = due;
        due = null;
        callback(now);
      }
    },
  };
}

describe('a lesson', () => {
  test('does not go on before its first step has appeared', async () => {
    const { moves, arrive, shown } = watched();
    moves.next();
    await arrive();
    expect(shown().step).toBe(0);
  });

  test('plays a step when one comes to it, asks for no frame afterwards, and plays it again', async () => {
    const page = watched();
    await page.arrive();
    expect(page.shown()).toMatchObject({ step: 0, state: 'over' });
    expect(page.isTicking()).toBe(false);
    page.moves.next();
    await page.arrive();
    expect(page.shown()).toMatchObject({ step: 1, state: 'playing' });
    page.run(10_000);
    expect(page.shown()).toMatchObject({ state: 'over', shot: { told: 2 } });
    expect(page.isTicking()).toBe(false);
    page.screening.again();
    expect(page.shown()).toMatchObject({ state: 'playing', millis: 0, shot: { told: 0 } });
  });

  test('is not left before its closing has appeared', async () => {
    const page = watched([still, moving, moving, moving, still]);
    page.moves.goTo(3);
    await page.arrive();
    page.moves.next();
    page.moves.next();
    expect(page.hasEnded()).toBe(0);
    await page.arrive();
    page.moves.next();
    expect(page.hasEnded()).toBe(1);
  });

  test('keeps one press while a step is on its way, and drops the others', async () => {
    const page = watched(undefined, {}, [lesson[0], lesson[0], lesson[0], lesson[0]] as never);
    await page.arrive();
    for (let i = 0; i < 9; i += 1) page.moves.next();
    await page.arrive();
    expect(page.shown()).toMatchObject({ step: 1, state: 'playing' });
  });

  test('takes one guess while its answer is on its way, and does not run into the next lesson', async () => {
    const page = watched();
    page.moves.goTo(1);
    await page.arrive();
    for (let option = 0; option < 9; option += 1) page.moves.answer({ kind: 'choice', option });
    await page.arrive();
    expect([page.shown().step, page.hasEnded()]).toEqual([2, 0]);
    expect(Object.values(page.store.getState().guesses)).toMatchObject([{ guess: { option: 0 } }]);
  });

  test('pauses, and goes on from there', async () => {
    const page = watched();
    page.moves.goTo(3);
    await page.arrive();
    page.run(500);
    page.screening.toggle();
    const { millis } = page.shown();
    expect(page.shown().state).toBe('paused');
    expect(page.isTicking()).toBe(false);
    page.screening.toggle();
    expect(page.shown()).toMatchObject({ state: 'playing', millis });
  });

  test('does not run past a question: it is the next thing, then "Show me" skips it', async () => {
    const page = watched();
    page.moves.goTo(1);
    await page.arrive();
    page.moves.next();
    expect(page.shown()).toMatchObject({ step: 1, state: 'over' });
    expect(page.store.getState().guesses).toEqual({});
    page.moves.next();
    await page.arrive();
    expect(page.shown()).toMatchObject({ step: 2, state: 'playing' });
    expect(page.store.getState().guesses[1]?.state).toBe('skipped');
  });

  test.each([true, false])(
    'finishes an answer before it leaves it (begun: %s)',
    async (hasBegun) => {
      const page = watched();
      page.moves.goTo(1);
      await page.arrive();
      page.screening.finish();
      page.moves.next();
      if (!hasBegun) page.moves.next();
      await page.arrive();
      expect(page.shown()).toMatchObject({ step: 2, state: 'playing' });
      page.moves.next();
      expect(page.shown()).toMatchObject({ step: 2, state: 'over' });
      page.moves.next();
      await page.arrive();
      expect(page.shown().step).toBe(3);
    },
  );

  test('a guess plays on; Back opens the question again, with the guess in it', async () => {
    const page = watched();
    page.moves.goTo(1);
    await page.arrive();
    page.screening.finish();
    page.moves.answer({ kind: 'choice', option: 1 });
    await page.arrive();
    expect(page.shown()).toMatchObject({ step: 2, state: 'playing' });
    page.moves.back();
    await page.arrive();
    expect(page.shown()).toMatchObject({ step: 1, state: 'over' });
    expect(page.store.getState().guesses[1]).toMatchObject({ guess: { option: 1 } });
    page.moves.answer({ kind: 'choice', option: 0 });
    expect(page.store.getState().guesses[1]).toMatchObject({ guess: { option: 0 }, answer: null });
  });

  test.each([{ kind: 'choice' }, null])(
    'stays with a guess until the run has answered %j',
    async (answer) => {
      const page = watched();
      page.moves.goTo(1);
      await page.arrive();
      page.moves.answer({ kind: 'choice', option: 1 });
      await page.arrive();
      for (let i = 0; i < 3; i += 1) {
        page.moves.next();
        expect(page.store.getState().place).toMatchObject({ step: 2 });
        expect(page.shown()).toMatchObject({ step: 2, state: 'over' });
      }
      expect(page.shown().unmarked).toBe(2);
      await page.judge(answer);
      expect(page.shown().unmarked).toBeNull();
      page.moves.next();
      await page.arrive();
      expect(page.shown().step).toBe(3);
    },
  );

  test('without a closing stays on its last step', async () => {
    const page = watched(undefined, null);
    page.moves.goTo(3);
    await page.arrive();
    page.moves.next();
    expect([page.shown().step, page.hasEnded()]).toEqual([3, 0]);
  });

  test('ends on its last picture, and then leads on', async () => {
    const page = watched();
    page.moves.goTo(3);
    await page.arrive();
    page.moves.next();
    await page.arrive();
    expect(page.shown()).toMatchObject({ step: 4, state: 'over', shot: { isOver: true } });
    page.moves.next();
    expect(page.hasEnded()).toBe(1);
  });

  test('with less motion stands still, and shows one picture for each clause when asked', async () => {
    const page = watched();
    changeView(page.store, { reducedMotion: true });
    page.moves.goTo(3);
    await page.arrive();
    expect(page.shown()).toMatchObject({ state: 'over', shot: { told: 2 } });
    page.screening.again();
    // Its question waits for the last of them.
    expect(page.shown()).toMatchObject({ state: 'paused', shot: { told: 1 } });
    page.screening.toggle();
    expect(page.isTicking()).toBe(false);
    expect(page.shown()).toMatchObject({ state: 'over', shot: { told: 2 } });
  });

  test('tells its words also where the run has no such scene', async () => {
    const page = watched([still, null, moving, moving]);
    page.moves.goTo(1);
    await page.arrive();
    expect(page.shown()).toMatchObject({ step: 1, film: null, state: 'over' });
  });
});

describe('the track', () => {
  const segments = segmentsOf(lesson, true);

  test('has one piece for a question and its answer, and one for the end', () => {
    expect(segments).toEqual([
      { step: 0, asks: false },
      { step: 1, asks: true },
      { step: 3, asks: false },
      { step: 4, asks: false },
    ]);
    expect([0, 1, 2, 3, 4].map((step) => segmentAt(segments, step))).toEqual([0, 1, 1, 2, 3]);
  });
});
