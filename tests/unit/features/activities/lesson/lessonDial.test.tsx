// @vitest-environment happy-dom

import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { getOpenLesson } from '../../../../../src/features/activities/lesson/lessonContext';
import { findControl, press, pressKey, waitUntil } from '../../../../support/controls';
import { renderExperiment } from './renderExperiment';

async function renderDial(view = {}, services = {}) {
  const page = await renderExperiment('s=summary&set=request.2,limit.none,run', view, services);
  const { lessonNavigation } = getOpenLesson(page.store.getState());
  const next = vi.spyOn(lessonNavigation, 'next').mockImplementation(() => undefined);
  /** Where the user is: at the dial's value, back at the summary, or in the next lesson. */
  function getPlace(): string {
    if (next.mock.calls.length > 0) return 'next lesson';
    return page.find('[role=slider]')?.getAttribute('aria-valuetext') ?? 'summary';
  }
  return { ...page, getPlace };
}

test('settings are computed nearest first, and a mark waits until the dial is turned', async () => {
  const { play, listTexts, operate } = await renderDial();
  await waitUntil(() => expect(play).toHaveResolvedTimes(5));
  expect(play.mock.calls.map(([{ setting }]) => setting.join(''))).toEqual([
    '10',
    '00',
    '20',
    '11',
    '12',
  ]);
  expect(listTexts('#narration [role=status], .dial-marks button')).toEqual(['It fits.']);
  await operate('request', 'ArrowRight');
  expect(listTexts('#narration [role=status]')).toEqual(['It waits.']);
  await press('fits: 2');
  expect(listTexts('#narration [role=status]')).toEqual(['It fits.']);
});

test('the picture is dimmed while a result is awaited, and for values that cannot be run', async () => {
  const { play, listTexts, find, operate } = await renderDial();
  const read = () => [
    ...listTexts('#narration [role=status]'),
    find('.lesson-figure').getAttribute('aria-busy'),
  ];
  expect(read()).toEqual(['It fits.', 'false']);
  let answer = (_result: object) => {};
  play.mockReturnValue(
    new Promise((resolve) => {
      answer = resolve;
    }),
  );
  await operate('request', 'End');
  await operate('limit', 'End');
  expect(read()).toEqual(['Working…', 'true']);
  await act(async () => answer({ problem: 'too few members' }));
  expect(read()).toEqual(['These values cannot be run: too few members', 'true']);
});

test.each([
  { presenting: 'dark', keys: ['PageDown'], place: '3' },
  { presenting: 'dark', keys: ['PageDown', 'PageDown'], place: 'next lesson' },
  { presenting: 'dark', keys: ['PageUp'], place: '1' },
  { presenting: 'dark', keys: ['PageUp', 'PageUp'], place: 'summary' },
  { presenting: 'dark', keys: ['Escape', 'PageDown'], place: 'next lesson' },
  { presenting: null, keys: ['PageDown'], place: 'next lesson' },
  { presenting: null, keys: ['PageUp'], place: 'summary' },
  { presenting: null, keys: ['Escape'], place: 'summary' },
] as const)('$keys (presenting: $presenting) lead to $place', async (row) => {
  const { getPlace } = await renderDial({ presenting: row.presenting });
  for (const key of row.keys) await pressKey(key);
  expect(getPlace()).toBe(row.place);
});

test('without a next lesson, the main button leads to the list', async () => {
  const { getPlace } = await renderDial();
  expect(findControl('Lessons').className).toContain('primary');
  await press('Lessons');
  expect(getPlace()).toBe('next lesson');
});

test('an embedded dial has no header or landmark, and never leaves its lesson', async () => {
  const { listTexts, getPlace } = await renderDial(
    {},
    { containerRef: { current: document.body } },
  );
  expect(listTexts('header, #stage, .frame-footer button')).toEqual([
    'Back to the summary',
    'Play again',
  ]);
  expect(listTexts('main')).toEqual([]);
  await pressKey('PageDown');
  expect(getPlace()).toBe('summary');
});
