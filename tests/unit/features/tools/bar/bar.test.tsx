// @vitest-environment happy-dom

import { act } from 'react';
import { expect, test } from 'vitest';
import { Bar } from '../../../../../src/features/tools/bar/Bar';
import { renderAlone } from '../../../../support/renderAlone';

test('a short bar has Share and the speed in its menu', async () => {
  const { container, store, listTexts, click } = renderAlone(
    <Bar
      isShort
      buttons={null}
      track={null}
      speed={<button type="button">Speed</button>}
      hasShare
    />,
  );
  expect(listTexts('button')).toEqual([]);
  act(() => container.querySelector('summary')?.click());
  expect(listTexts('.menu-sheet button')).toEqual(['Share', 'Speed']);
  await click('.menu-sheet button');
  expect(store.getState().view.shareOpen).toBe(true);
});
