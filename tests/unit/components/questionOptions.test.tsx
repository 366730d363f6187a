// @vitest-environment happy-dom

import type { ComponentProps } from 'react';
import { expect, test, vi } from 'vitest';
import { QuestionOptions } from '../../../src/components/QuestionOptions';
import { createOrreryStore } from '../../../src/store/store';
import type { View } from '../../../src/store/view';
import { pressKey } from '../../support/controls';
import { renderAlone } from '../../support/renderAlone';

const OPTIONS = [{ label: 'a', isExcluded: true }, { label: 'b' }, { label: 'c' }];

function show(props: Partial<ComponentProps<typeof QuestionOptions>>, view: Partial<View> = {}) {
  const onChoose = vi.fn();
  const page = renderAlone(
    <QuestionOptions className="" options={OPTIONS} onChoose={onChoose} {...props} />,
    { store: createOrreryStore(view) },
  );
  return { ...page, listChoices: () => onChoose.mock.calls.flat() };
}

test('a click or a digit chooses an option, unless it is excluded or does not exist', async () => {
  const { click, listChoices } = show({ hasKeys: true });
  await click('[data-option="0"]');
  await click('[data-option="2"]');
  for (const key of ['1', '2', '4']) await pressKey(key);
  expect(listChoices()).toEqual([2, 1]);
});

test.each([
  [{}, {}],
  [{ hasKeys: true }, { letterKeys: false }],
  [{ hasKeys: true }, { isBlack: true }],
  [{ hasKeys: true, state: 'closed' }, {}],
] as const)('with %j and the view %j, a digit chooses nothing', async (props, view) => {
  const { listChoices } = show(props, view);
  await pressKey('2');
  expect(listChoices()).toEqual([]);
});

test('locked options say so and cannot be chosen, but are not marked as wrong', async () => {
  const { click, listTexts, listChoices } = show({ state: 'locked' });
  await click('[data-option="1"]');
  expect(listChoices()).toEqual([]);
  expect(listTexts('[aria-disabled="true"]:not([disabled])')).toEqual(['1a', '2b', '3c']);
  expect(listTexts('[data-excluded]')).toEqual(['1a']);
});

test('a choice is pressed, and gets its verdict only with the answer', () => {
  const voted = show({ chosen: 1 });
  expect(voted.listTexts('[aria-pressed="true"], [data-verdict]')).toEqual(['2b']);
  const { listTexts } = show({ chosen: 1, answer: 2 });
  expect(['other', 'wrong', 'right'].flatMap((is) => listTexts(`[data-verdict=${is}]`))).toEqual([
    '1a',
    '✗b',
    '✓c',
  ]);
});
