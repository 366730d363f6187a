/** Store actions and selectors whose rules no view shows directly. */

import { expect, test } from 'vitest';
import { isAtMoment } from '../../../src/features/session/playback/isAtMoment';
import type { UserAction } from '../../../src/scenario/format/types';
import { leaveCommandStep, movePresent } from '../../../src/store/actions/commandSteps';
import { askWhy, closeWhy, showAnswer, showProblems } from '../../../src/store/actions/diagnosis';
import { focusWorkload, showCausalChain } from '../../../src/store/actions/focus';
import { showLinkNotice, turnToLessonStep } from '../../../src/store/actions/navigation';
import {
  clearGuess,
  recordAnswer,
  recordGuess,
  skipPassedQuestions,
} from '../../../src/store/actions/questions';
import { extendLiveRun, rewordRun } from '../../../src/store/actions/run';
import { toggleBreakpoint } from '../../../src/store/actions/timeline';
import { isOpenEnded } from '../../../src/store/openEnded';
import { createOrreryStore, type State } from '../../../src/store/store';
import type { QuestionAnswer } from '../../../src/worker/protocol/types';
import { partial } from '../../support/partial';

function createStore(state: Parameters<typeof partial<State>>[0] = {}) {
  const store = createOrreryStore();
  store.setState(partial<State>(state));
  return store;
}

test('looking back keeps the present, and any other seek gives it up', () => {
  const store = createStore();
  movePresent(store, 5);
  leaveCommandStep(store, true);
  expect(store.getState().steps.present).toBe(5);
  leaveCommandStep(store, false);
  expect(store.getState().steps.present).toBeNull();
});

test('passing a question skips it unless it has a guess, and a cleared guess gets no answer', () => {
  const store = createStore({
    run: {
      input: { scenario: { lesson: [{ ask: {} }, { ask: null }, { ask: {} }, { ask: {} }] } },
    },
  });
  recordGuess(store, 0, { kind: 'choice', option: 1 });
  skipPassedQuestions(store, (index) => index < 3);
  expect(
    Object.entries(store.getState().guesses).map(([index, guess]) => `${index} ${guess?.state}`),
  ).toEqual(['0 guessed', '2 skipped']);
  clearGuess(store, 0);
  recordAnswer(store, 0, partial<QuestionAnswer>({ kind: 'choice' }));
  expect(Object.keys(store.getState().guesses)).toEqual(['2']);
});

test('a return to a lesson step does not carry over to the next turn', () => {
  const store = createStore({ place: { page: 'lesson', step: 2 } });
  turnToLessonStep(store, 1, true);
  expect(store.getState().place).toEqual({ page: 'lesson', step: 1, isReturn: true });
  turnToLessonStep(store, 2, false);
  expect(store.getState().place).toEqual({ page: 'lesson', step: 2 });
});

test('a notice before any page has opened is shown on the home page', () => {
  const store = createStore({ place: { page: 'opening' } });
  showLinkNotice(store, { kind: 'missing', id: 'x', similarIds: [] });
  expect(store.getState().place).toMatchObject({ page: 'home', notice: { id: 'x' } });
});

test.each([
  ['A', 1],
  ['B', 0],
])("a live run's action joins the original branch while %s is open", (current, openCount) => {
  const list = [
    { name: 'A', actions: [] },
    { name: 'B', actions: [] },
  ];
  const store = createStore({ run: { input: { actions: [] } }, branches: { current, list } });
  extendLiveRun(store, [partial<UserAction>({ at: 5 })], 9);
  const { run, branches } = store.getState();
  expect(branches.list.map(({ actions }) => actions.length)).toEqual([1, 0]);
  expect([run?.input.actions.length, run?.input.now]).toEqual([openCount, 9]);
});

test('a breakpoint that is toggled twice is gone', () => {
  const store = createStore();
  const spec = partial<Parameters<typeof toggleBreakpoint>[1]>({});
  toggleBreakpoint(store, spec);
  expect(store.getState().marks.breakpoints).toEqual([spec]);
  toggleBreakpoint(store, spec);
  expect(store.getState().marks.breakpoints).toEqual([]);
});

test("time goes on after the user's action, but not after one that the scenario offers", () => {
  const createAction = (at: number) => partial<UserAction>({ at, action: { do: 'heal' } });
  const isOpenAfter = (action: UserAction) => {
    const scenario = {
      id: 'lesson',
      cluster: { lab: null },
      lesson: [{}],
      branches: [{ actions: [createAction(1)] }],
    };
    return isOpenEnded(
      createStore({
        place: { page: 'stage' },
        run: { input: { scenario, actions: [action] } },
      }).getState(),
    );
  };
  expect([isOpenAfter(createAction(2)), isOpenAfter(createAction(1))]).toEqual([true, false]);
});

test('an event count beyond the end means the end, but only of a complete run', () => {
  const createState = (isComplete: boolean) =>
    partial<State>({
      run: { isComplete },
      instant: { at: 7, eventCount: 10, end: { eventCount: 10 } },
    });
  expect(
    [true, false].map((isComplete) => isAtMoment(createState(isComplete), { eventCount: 99 })),
  ).toEqual([true, false]);
  expect([7, 8].map((at) => isAtMoment(createState(true), { at }))).toEqual([true, false]);
});

test('an unchanged chain or list of problems notifies nobody', () => {
  const store = createStore();
  const chain = partial<NonNullable<State['chain']>>({});
  let notifications = 0;
  store.subscribe(() => (notifications += 1));
  for (let i = 0; i < 2; i += 1) {
    showCausalChain(store, chain);
    showProblems(store, partial<State['diagnosis']['problems']>([{ id: 'quorum' }]));
  }
  expect(notifications).toBe(2);
  expect(store.getState()).toMatchObject({ chain, diagnosis: { problems: [{ id: 'quorum' }] } });
});

test('a workload stays in focus when the chain is cleared', () => {
  const store = createStore({ chain: {} });
  focusWorkload(store, 'deployment/default/web');
  showCausalChain(store, null);
  expect(store.getState()).toMatchObject({ chain: null, workload: 'deployment/default/web' });
});

test('a question is about the cursor, and takes only its own answer', () => {
  const store = createStore({ instant: { at: 7 }, view: { dock: 'terminal', maximized: true } });
  const answer = partial<Parameters<typeof showAnswer>[2]>({ chain: { verdict: 'healthy' } });
  askWhy(store, 'etcd');
  const { diagnosis, view } = store.getState();
  expect(diagnosis.question).toEqual({ subject: 'etcd', at: 7 });
  expect(view).toEqual({ dock: 'why', maximized: false });
  showAnswer(store, { subject: 'network', at: 7 }, answer);
  expect(store.getState().diagnosis.answer?.chain).toBeUndefined();
  showAnswer(store, diagnosis.question ?? expect.fail('no question'), answer);
  expect(store.getState().diagnosis.answer?.chain).toBe(answer.chain);
});

test('closing "Why?" drops its question, and returns to the terminal', () => {
  const store = createStore();
  askWhy(store, 'etcd');
  closeWhy(store);
  expect(store.getState().diagnosis.question).toBeUndefined();
  expect(store.getState().view.dock).toBe('terminal');
});

test('a reworded run keeps what was computed, and forgets the guesses', () => {
  const store = createStore({ run: { computedUntil: 5, input: { seed: 1 } }, guesses: { 0: {} } });
  const input = partial<NonNullable<State['run']>['input']>({ seed: 1 });
  rewordRun(store, input);
  const { run, guesses } = store.getState();
  expect(run?.input).toBe(input);
  expect([run?.computedUntil, guesses]).toEqual([5, {}]);
});
