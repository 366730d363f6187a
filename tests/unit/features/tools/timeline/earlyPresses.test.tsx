// @vitest-environment happy-dom

import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { StageBar } from '../../../../../src/features/stage/StageBar';
import { RunButtons } from '../../../../../src/features/tools/story/RunButtons';
import { RunScrubber } from '../../../../../src/features/tools/timeline/RunScrubber';
import { renderAlone } from '../../../../support/renderAlone';
import { openApp } from '../../../../support/testApp';

const START = '#/s/first-election?t=0s&free=1';

test('↑ and ↓ on the scrubber count from where the presses before them lead', async () => {
  const app = await openApp(START);
  const { container, listTexts } = renderAlone(<RunScrubber isEven={false} />, app);
  await vi.waitFor(async () => {
    await act(() => app.session.query('lesson', {}));
    expect(listTexts('.tl-milestones li').length).toBeGreaterThan(1);
  });
  async function press(keys: string[], repeat = false) {
    await act(() => {
      for (const key of keys)
        container
          .querySelector('[role="slider"]')
          ?.dispatchEvent(new KeyboardEvent('keydown', { key, repeat, bubbles: true }));
      return app.session.waitUntilSettled();
    });
    return app.store.getState().instant.at;
  }
  const [first, second] = [await press(['ArrowUp']), await press(['ArrowUp'])];
  expect(second).toBeGreaterThan(first);
  expect(await press(['ArrowDown', 'ArrowDown'])).toBe(0);
  expect(await press(['ArrowUp', 'ArrowUp', 'ArrowUp', 'ArrowDown'])).toBe(second);
  expect(await press(['ArrowDown', 'ArrowDown'], true)).toBe(first);
});

test('Previous takes back a Next that has not left the start yet', async () => {
  const app = await openApp(START);
  // The link's moment lies after the events of time zero.
  app.session.pauseAndSeek({ eventCount: 0 });
  await app.session.waitUntilSettled();
  const { container } = renderAlone(<RunButtons />, app);
  expect(container.querySelector('.is-previous')?.getAttribute('aria-disabled')).toBe('true');
  const seek = vi.spyOn(app.session, 'pauseAndSeek');
  await act(() => {
    for (const icon of ['next', 'previous'])
      container.querySelector<HTMLElement>(`.is-${icon}`)?.click();
    expect(app.session.isBusy()).toBe(true);
    return app.session.waitUntilSettled();
  });
  expect(seek.mock.calls).toEqual([['next'], ['previous']]);
  expect(app.store.getState().instant.at).toBe(0);
});

test('Undo takes back the first action before the player has answered', async () => {
  const app = await openApp(START);
  const { container } = renderAlone(
    <StageBar hasDock isShort={false} isHeightLimited={false} />,
    app,
  );
  act(() => void app.session.act([{ do: 'crash', target: 'e1', signal: 'KILL' }]));
  container.querySelector<HTMLElement>('[data-undo]')?.click();
  await act(() => app.session.waitUntilSettled());
  const { run, branches } = app.store.getState();
  expect([run?.input.actions, branches.future.length]).toEqual([[], 1]);
});
