// @vitest-environment happy-dom

import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { ActivityFrame } from '../../../../../src/features/tools/activity/ActivityFrame';
import { ChapterBarContext } from '../../../../../src/features/tools/activity/chapterBarContext';
import type { RunningTalk } from '../../../../../src/protocols/talk';
import { changeView } from '../../../../../src/store/store';
import { partial } from '../../../../support/partial';
import { renderAlone } from '../../../../support/renderAlone';

test('choices that go away keep their room, and leave the focus to the picture', () => {
  const createFrame = (choices?: string | null) => (
    <ActivityFrame sentence="Choose." choices={choices}>
      picture
    </ActivityFrame>
  );
  const { listTexts, rerender } = renderAlone(createFrame('options'));
  expect(document.activeElement).toBe(document.body);
  rerender(createFrame(null));
  expect(listTexts('[data-frame="choices"]')).toEqual(['']);
  expect(document.activeElement?.id).toBe('stage');
  rerender(createFrame());
  expect(listTexts('[data-frame="choices"]')).toEqual([]);
});

test("a talk's chapters come before the steps, and a follower has no footer", async () => {
  const onPress = vi.fn();
  const { listTexts, click, store } = renderAlone(
    <ChapterBarContext value={() => 'chapters, '}>
      <ActivityFrame sentence="Look." track="2 of 4" forward={{ label: 'Next', onPress }}>
        picture
      </ActivityFrame>
    </ChapterBarContext>,
  );
  expect(listTexts('[data-frame="progress"]')).toEqual(['2 of 4']);
  await click('[data-frame="forward"]');
  expect(onPress).toHaveBeenCalledOnce();
  act(() => changeView(store, { talk: partial<RunningTalk>({ index: 0, parts: [] }) }));
  expect(listTexts('[data-frame="progress"]')).toEqual(['chapters, 2 of 4']);
  act(() => changeView(store, { isLed: true }));
  expect(listTexts('footer')).toEqual([]);
});
