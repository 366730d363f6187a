// @vitest-environment happy-dom

/** A visitor who only ever presses what has the halo gets every try ticked. */

import { expect, test, vi } from 'vitest';
import { isAtRest } from '../../../../src/features/playback/captionPacer';
import { Workspace } from '../../../../src/features/workspace/Workspace';
import type { Size } from '../../../../src/scenario/panel';
import { changeView } from '../../../../src/store/store';
import { mountPage } from '../../../recordings/support/mountPage';
import { openPlayedApp } from '../../../support/playedApp';

const MAX_PRESSES = 10;
const HALO = '[data-handle] .stroke-halo, [data-invited]';

function measure(element: Element): Size {
  if (element.closest('.stage-companion')) return { width: 380, height: 556 };
  if (element.closest('.stage-picture')) return { width: 1_026, height: 556 };
  return { width: 1_440, height: 750 };
}

/** Returns a function that lets every running interval elapse once. */
function stubIntervals(): () => void {
  const callbacks = new Set<() => void>();
  vi.stubGlobal('setInterval', (callback: () => void) => callbacks.add(callback) && callback);
  vi.stubGlobal('clearInterval', (callback: () => void) => callbacks.delete(callback));
  return () => {
    for (const callback of callbacks) callback();
  };
}

function operate(handle: Element): void {
  if (handle instanceof HTMLButtonElement) handle.click();
  else {
    const key = handle.getAttribute('role') === 'slider' ? 'End' : 'Enter';
    handle.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  }
}

test.each([
  ['try-cluster', 'delete power power'],
  ['try-election', 'power cut write power power'],
  ['try-election?seed=7', 'power cut write power power'],
  ['try-partition', 'cut write read cut distance read'],
  ['try-placement', 'add-pod cpu add-pod taint add-pod'],
  ['try-cluster?p=raft', 'increase power power increase power'],
  ['try-cluster?p=gates', 'send rule send rule increase'],
  ['try-cluster?p=loops', 'leave release leave delete break'],
  ['try-cluster?p=provider', 'add-machine destroy outage add-service'],
  ['try-cluster?p=placement', 'increase taint increase cpu add-pod'],
])('the halo leads through %s: %s', async (link, verbs) => {
  const app = await openPlayedApp(`#/s/${link}`);
  changeView(app.store, { reducedMotion: true, rate: 5 });
  const passPause = stubIntervals();
  vi.stubGlobal('requestAnimationFrame', (callback: () => void) => setTimeout(callback));
  const { container, perform } = await mountPage(<Workspace />, app, [app], measure);
  async function findInvited(): Promise<Element | null | undefined> {
    await perform(passPause);
    return container.querySelector(HALO)?.closest('[data-handle]');
  }
  async function watchStory(): Promise<Element | null | undefined> {
    await perform(() => {
      app.session.play();
      return app.playUntil(isAtRest);
    });
    return findInvited();
  }

  const pressed: string[] = [];
  while (pressed.length < MAX_PRESSES) {
    const handle = (await findInvited()) ?? (await watchStory());
    if (!handle) break;
    pressed.push(handle.getAttribute('data-handle'));
    await perform(() => operate(handle));
  }
  expect(container.querySelectorAll('[data-done="true"]').length, pressed.join()).toBe(3);
  expect(pressed.map((key) => key.split('/')[0]).join(' ')).toBe(verbs);
});
