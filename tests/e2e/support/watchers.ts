/** Watches from inside the page what polling from outside could miss. */

import { expect, type Page } from '@playwright/test';

/** Expects that `act` shows a text, however soon a timer removes it again. */
export async function expectBriefText(
  page: Page,
  wanted: { readonly selector: string; readonly text: RegExp },
  act: () => Promise<unknown>,
): Promise<void> {
  const sighting = await page.evaluateHandle(({ selector, text }) => {
    const result = { wasShown: false };
    new MutationObserver((_, observer) => {
      result.wasShown = [...document.querySelectorAll(selector)].some(
        (element) => text.test(element.textContent) && element.checkVisibility(),
      );
      if (result.wasShown) observer.disconnect();
    }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
    return result;
  }, wanted);
  await act();
  await expect
    .poll(() => sighting.jsonValue(), `${wanted.selector} shows ${wanted.text}`)
    .toEqual({ wasShown: true });
}

/**
 * Presses a key, and waits until the workers have answered every call that follows from it. A lab
 * has a session of its own, which `window.orrery.settled` does not cover.
 */
export async function pressInLab(page: Page, key: string): Promise<void> {
  const waitForAnswers = await page.evaluateHandle(() => {
    const { postMessage } = Worker.prototype;
    const pendingIds = new Set<number>();
    const onMessage = ({ data }: MessageEvent) => 'progress' in data || pendingIds.delete(data.id);
    const listening = new AbortController();
    Worker.prototype.postMessage = function (this: Worker, message) {
      this.addEventListener('message', onMessage, { signal: listening.signal });
      if (message.id >= 0) pendingIds.add(message.id);
      postMessage.call(this, message);
    };
    const isBusy = () => pendingIds.size > 0 || document.querySelector('[data-console="busy"]');
    return async () => {
      // Drawing an answer can lead to another call.
      for (let calmFrames = 0; calmFrames < 3; calmFrames = isBusy() ? 0 : calmFrames + 1)
        await new Promise(requestAnimationFrame);
      listening.abort();
      Worker.prototype.postMessage = postMessage;
    };
  });
  await page.keyboard.press(key);
  await waitForAnswers.evaluate((wait) => wait());
}
