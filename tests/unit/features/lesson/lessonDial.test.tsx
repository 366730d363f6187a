// @vitest-environment happy-dom

import { expect, test, vi } from 'vitest';
import LessonDial from '../../../../src/features/lesson/LessonDial';
import {
  LessonContext,
  type LessonContextValue,
} from '../../../../src/features/lesson/lessonContext';
import type { Orrery } from '../../../../src/hooks/useOrrery';
import type { LessonScene } from '../../../../src/player/types';
import type { Experiment as DialSpec } from '../../../../src/scenario/types';
import { createOrreryStore } from '../../../../src/store/store';
import type { View } from '../../../../src/store/view';
import { press, pressKey } from '../../../support/controls';
import { partial } from '../../../support/partial';
import { createManualSession, renderAlone } from '../../../support/renderAlone';

const DIAL = partial<DialSpec>({
  question: { en: 'Does the write commit?' },
  controls: [
    {
      name: 'up',
      label: { en: 'Members up' },
      values: ['1', '2', '3'].map((name) => ({ name, label: { en: name } })),
      start: '2',
    },
  ],
  outcomes: [
    { text: { en: 'It waits.' } },
    { text: { en: 'It commits.' }, from: { en: 'quorum' } },
  ],
});
const SCENE: LessonScene = {
  points: [partial({ at: 0, eventCount: 0, changed: [] })],
  messages: [],
  clausePoints: [],
  clauseTimes: [],
  longestIdleMicros: null,
  minDuration: null,
};
const toResult = (outcome: number) => ({ outcome, facts: {}, scene: SCENE });

function renderDial(view: Partial<View> = {}, services: Partial<Orrery> = {}, hasNext = true) {
  const { session, answer } = createManualSession();
  const [setState, next] = [vi.fn(), vi.fn()];
  const context = partial<LessonContextValue>({
    lessonPlayback: { playbackStore: { setState } },
    lessonNavigation: { next },
  });
  const page = renderAlone(
    <LessonContext value={context}>
      <LessonDial dial={DIAL} hasNextLesson={hasNext} />
    </LessonContext>,
    { store: createOrreryStore(view), session, ...services },
  );
  /** Where the user is: at the dial's value, back at the summary, or in the next lesson. */
  function getPlace(): string {
    if (next.mock.calls.length > 0) return 'next lesson';
    const isClosed = setState.mock.lastCall?.[0].isDialOpen === false;
    return isClosed ? 'summary' : page.listTexts('.dial-value').join();
  }
  return { ...page, answer, getPlace };
}

test('the picture is dimmed until its result is there, and a mark shows where the outcome flips', async () => {
  const { listTexts, answer, container } = renderDial();
  const read = () => [
    ...listTexts('#narration [role=status]'),
    container.querySelector('.lesson-figure')?.getAttribute('aria-busy'),
  ];
  expect(read()).toEqual(['Working…', 'true']);
  await answer(toResult(1));
  expect(read()).toEqual(['It commits.', 'false']);
  expect(listTexts('.dial-marks button')).toEqual([]);
  await answer(toResult(0));
  expect(container.querySelector('.dial-marks button')?.getAttribute('aria-label')).toBe(
    'quorum: 2',
  );
});

test('values that cannot be run say why, and leave the picture dimmed', async () => {
  const { listTexts, answer } = renderDial();
  await answer({ problem: 'too few members' });
  expect(listTexts('#narration [role=status]')).toEqual([
    'These values cannot be run: too few members',
  ]);
  expect(listTexts('.lesson-figure[aria-busy=true]')).toHaveLength(1);
});

test.each([
  { presenting: 'dark', keys: ['PageDown'], place: '3' },
  { presenting: 'dark', keys: ['PageDown', 'PageDown'], place: 'next lesson' },
  { presenting: 'dark', keys: ['PageUp'], place: '1' },
  { presenting: 'dark', keys: ['PageUp', 'PageUp'], place: 'summary' },
  { presenting: null, keys: ['PageDown'], place: 'next lesson' },
  { presenting: null, keys: ['PageUp'], place: 'summary' },
  { presenting: null, keys: ['Escape'], place: 'summary' },
] as const)('$keys (presenting: $presenting) lead to $place', async (row) => {
  const { getPlace } = renderDial({ presenting: row.presenting });
  for (const key of row.keys) await pressKey(key);
  expect(getPlace()).toBe(row.place);
});

test.each([
  [true, 'Continue'],
  [false, 'Lessons'],
])('with a next lesson (%s), the main button is "%s"', async (hasNext, label) => {
  const { getPlace } = renderDial({}, {}, hasNext);
  await press(label);
  expect(getPlace()).toBe('next lesson');
});

test('an embedded dial has no header or landmark, and never leaves its lesson', async () => {
  const { listTexts, getPlace } = renderDial({}, { containerRef: { current: document.body } });
  expect(listTexts('header, #stage, .steps button')).toEqual(['Back to the summary']);
  expect(listTexts('main')).toEqual([]);
  await pressKey('PageDown');
  expect(getPlace()).toBe('summary');
});
