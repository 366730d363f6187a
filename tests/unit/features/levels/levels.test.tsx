// @vitest-environment happy-dom

import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { LevelDials } from '../../../../src/features/levels/LevelDials';
import { LevelContext, type OpenLevel } from '../../../../src/features/levels/levelContext';
import type { Dials } from '../../../../src/features/levels/useDials';
import { useFilm } from '../../../../src/features/levels/useFilm';
import {
  compareResults,
  findFailedGoals,
  findFirstDifference,
} from '../../../../src/features/levels/verdicts';
import type { GoalResult } from '../../../../src/scenario/labs/types';
import type { Frame, LevelPlay } from '../../../../src/scenario/levels/types';
import { partial } from '../../../support/partial';
import { renderAlone, renderHook } from '../../../support/renderAlone';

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
