// @vitest-environment happy-dom

import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { LabRun } from '../../../../src/features/labs/labRun';
import { LevelDials } from '../../../../src/features/levels/LevelDials';
import { LevelContext, type OpenLevel } from '../../../../src/features/levels/levelContext';
import type { Dials } from '../../../../src/features/levels/useDials';
import { useFilm } from '../../../../src/features/levels/useFilm';
import { useMoves } from '../../../../src/features/levels/useMoves';
import {
  compareResults,
  findFailedGoals,
  findFirstDifference,
} from '../../../../src/features/levels/verdicts';
import type { GoalResult, Lab } from '../../../../src/scenario/labs/types';
import type { Frame, LevelPlay } from '../../../../src/scenario/levels/types';
import { createOrreryStore, type State } from '../../../../src/store/store';
import { partial } from '../../../support/partial';
import { createManualSession, renderAlone, renderHook } from '../../../support/renderAlone';

const LAB = partial<Lab>({ start: 0, takeover: { role: 'scheduler' } });
const createPlay = (...choices: string[]) =>
  partial<LevelPlay>({
    turns: choices.map((choice) => ({ choice, componentChoice: 'a' })),
    next: { options: ['a', 'b'], componentChoice: 'a' },
  });

test.each([
  ['solved', 'solved', 'both'],
  ['solved', 'lost', 'better'],
  ['lost', 'solved', 'worse'],
  ['lost', 'lost', 'neither'],
  ['waiting', 'lost', 'alone'],
] as const)(
  'a level that is %s, and %s by the component, has the verdict %s',
  (students, components, verdict) => {
    expect(
      compareResults(
        partial<LevelPlay>({ status: students }),
        partial<LevelPlay>({ status: components }),
      ),
    ).toBe(verdict);
  },
);

test("the first difference is the first move that is not the component's", () => {
  expect(
    [createPlay('b'), createPlay('a', 'b', 'b'), createPlay('a')].map(findFirstDifference),
  ).toEqual([0, 1, null]);
});

test('only dead ends fail while moves remain, and only the goals that broke first afterwards', () => {
  const listFailed = (goals: readonly Partial<GoalResult>[], isWaiting: boolean) => {
    const checklist = {
      goals: goals.map((goal) => ({ status: 'unmet' as const, ...goal })),
      ...(isWaiting && { waitsFor: {} }),
    };
    return findFailedGoals(partial<LevelPlay>({ checklist })).failed.map(({ id }) => id);
  };
  expect(listFailed([{ id: 'a' }, { id: 'b', isDeadEnd: true }], true)).toEqual(['b']);
  expect(listFailed([{ id: 'a' }, { id: 'b', status: 'met' }], false)).toEqual(['a']);
  expect(
    listFailed([{ id: 'a', brokenAt: 9 }, { id: 'b', brokenAt: 3 }, { id: 'c' }], false),
  ).toEqual(['b']);
});

test('a move is saved at once, and no second one is taken before its result', async () => {
  const { session, answer, listRequests } = createManualSession();
  const store = createOrreryStore();
  store.setState(partial<State>({ run: { input: { actions: [] } } }));
  const run = partial<LabRun>({ saveActions: vi.fn(), openActions: vi.fn(async () => {}) });
  const { read } = renderHook(() => useMoves(LAB, run), null, { store, session });
  await answer(createPlay());
  act(() => read().move('no such option'));
  expect(read()).toMatchObject({ isPending: false, canUndo: false });
  act(() => read().move('b'));
  act(() => read().move('a'));
  expect(read()).toMatchObject({ isPending: true, chosen: 'b', canUndo: true });
  expect(listRequests()).toEqual([{ moves: ['b'] }]);
  expect([
    vi.mocked(run.saveActions).mock.calls.length,
    vi.mocked(run.openActions).mock.calls.length,
  ]).toEqual([1, 0]);
  await answer(createPlay('b'));
  expect(run.openActions).toHaveBeenCalledOnce();
  act(() => read().undo());
  expect(listRequests()).toEqual([{ moves: [] }]);
});

test('a film plays from its first frame to its last, and replays from the start', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const frames = [0, 1, 2].map((at) => partial<Frame>({ at }));
  const { read } = renderHook(() => useFilm(frames, 1), null);
  expect(read()).toMatchObject({ frame: { at: 1 }, isOver: false });
  act(() => void vi.advanceTimersByTime(900));
  expect(read()).toMatchObject({ frame: { at: 2 }, isOver: true });
  act(() => read().replay());
  expect(read().frame.at).toBe(0);
});

test('a dial is marked at the first and the last value with which the component wins', () => {
  const dial = { variable: 'x', label: { en: 'X' }, unit: '', value: 1, values: [1, 2, 3, 4, 5] };
  const level = partial<OpenLevel>({
    level: { dials: [dial] },
    context: { lang: 'en' },
    realName: 'etcd',
  });
  const dials = partial<Dials>({ values: {}, listResults: () => [false, true, true, true, false] });
  const { container } = renderAlone(
    <LevelContext value={level}>
      <LevelDials dials={dials} />
    </LevelContext>,
  );
  const labels = [...container.querySelectorAll('button')].map((mark) =>
    mark.getAttribute('aria-label'),
  );
  expect(labels).toEqual(['solved from here: 2', 'solved up to here: 4']);
});
