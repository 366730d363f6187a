// @vitest-environment happy-dom

import { act } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { OutageReport } from '../../../../../src/features/activities/labs/OutageDebrief';
import { useLabProgress } from '../../../../../src/features/activities/labs/useLabProgress';
import { useSlide } from '../../../../../src/features/activities/labs/useSlide';
import type { OpenedLab } from '../../../../../src/features/session/saved-work/openLab';
import { readWork } from '../../../../../src/features/session/saved-work/savedWork';
import type { Outage } from '../../../../../src/scenario/format/labTypes';
import { createOrreryStore, type State } from '../../../../../src/store/store';
import { partial } from '../../../../support/partial';
import { renderAlone, renderHook } from '../../../../support/renderAlone';

test.each([
  { isSaved: true, storedHints: 2 },
  { isSaved: false, storedHints: 0 },
])('of 2 hints (saved: $isSaved), $storedHints are stored', ({ isSaved, storedHints }) => {
  onTestFinished(() => localStorage.clear());
  const opened = partial<OpenedLab>({ key: `saved-${isSaved}`, seed: 1, lab: {} });
  const { read } = renderHook(() => useLabProgress(opened, isSaved), null);
  act(() => read().record({ hints: 2 }));
  expect(read()).toMatchObject({ work: { hints: 2 }, isAssigned: false });
  expect(readWork(opened.key, 1).hints).toBe(storedHints);
});

const openLab = (lab, kube = {}) => partial<OpenedLab>({ lab, scenario: { cluster: { kube } } });

test.each([
  { presenting: 'dark', lab: { parts: [] }, kube: {}, isSlide: true },
  { presenting: 'dark', lab: {}, kube: {}, isSlide: false },
  { presenting: 'dark', lab: { parts: [], isGuided: true }, kube: {}, isSlide: false },
  { presenting: 'dark', lab: { parts: [] }, kube: null, isSlide: false },
  { presenting: null, lab: { parts: [] }, kube: {}, isSlide: false },
] as const)(
  'the task of $lab (kube: $kube, presenting: $presenting) is a slide: $isSlide',
  (row) => {
    const store = createOrreryStore({ presenting: row.presenting });
    const { read } = renderHook(useSlide, openLab(row.lab, row.kube), { store });
    expect(read() !== undefined).toBe(row.isSlide);
  },
);

test('a new command closes the slide, but neither saved work nor turning a page does', () => {
  const store = createOrreryStore({ presenting: 'dark' });
  const { read } = renderHook(useSlide, openLab({ parts: [] }), { store });
  const isOpenAfter = (...names: ('kubectl' | 'openPart')[]) => {
    const actions = names.map((name) => ({ action: { do: name } }));
    act(() => store.setState(partial<State>({ run: { input: { actions } } })));
    return read()?.isOpen;
  };
  expect(isOpenAfter('kubectl')).toBe(true);
  expect(isOpenAfter('kubectl', 'openPart')).toBe(true);
  expect(isOpenAfter('kubectl', 'openPart', 'kubectl')).toBe(false);
});

test("an outage's report names only what is known about its source", () => {
  const outage = partial<Outage>({
    report: { title: 'Postmortem', by: 'Example' },
    simplified: { en: 'Fewer nodes.' },
  });
  expect(renderAlone(<OutageReport outage={outage} />).listTexts('p')).toEqual([
    'Postmortem (Example)',
    'Fewer nodes.',
  ]);
});
