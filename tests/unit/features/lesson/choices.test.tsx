// @vitest-environment happy-dom

import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { Choices } from '../../../../src/features/lesson/Choices';
import { useDialResults } from '../../../../src/features/lesson/useDialResults';
import type { LessonDial } from '../../../../src/scenario/dials';
import { partial } from '../../../support/partial';
import { createManualSession, renderAlone, renderHook } from '../../../support/renderAlone';

test('a click or a digit chooses an option, unless it is excluded or does not exist', async () => {
  const onChoose = vi.fn();
  const page = renderAlone(<Choices labels={['a', 'b', 'c']} excluded={[0]} onChoose={onChoose} />);
  await page.click('[data-option="0"]');
  await page.click('[data-option="2"]');
  for (const key of ['1', '2', '4'])
    act(
      () =>
        void document.body.dispatchEvent(
          new KeyboardEvent('keydown', { key, code: `Digit${key}`, bubbles: true }),
        ),
    );
  expect(onChoose.mock.calls).toEqual([[2], [1]]);
});

test('disabled options say so and cannot be chosen, but are not marked as wrong', async () => {
  const onChoose = vi.fn();
  const page = renderAlone(
    <Choices labels={['a', 'b']} excluded={[0]} isDisabled={true} onChoose={onChoose} />,
  );
  await page.click('[data-option="1"]');
  expect(onChoose).not.toHaveBeenCalled();
  expect(page.listTexts('[aria-disabled="true"]')).toEqual(['1a', '2b']);
  expect(page.listTexts('[data-excluded]')).toEqual(['1a']);
});

test("a dial's settings are computed one at a time, nearest first", async () => {
  const { session, answer, listRequests } = createManualSession();
  const dial = partial<LessonDial>({ controls: [{ name: 'x', values: [1, 2, 3] }] });
  const setting = [2];
  const { read } = renderHook(() => useDialResults(dial, setting), null, { session });
  expect(listRequests()).toEqual([{ setting: [2] }]);
  await answer({ problem: 'first' });
  expect(listRequests()).toEqual([{ setting: [1] }]);
  expect([read()([2]), read()([1])]).toEqual([{ problem: 'first' }, undefined]);
});
