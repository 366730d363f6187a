/** A guide in a small window. Playwright scrolls before a click, so each press first checks the view. */

import type { Locator } from '@playwright/test';
import { NIGHTLY } from '../support/nightly';
import { ROTATING } from './support/plainTest';
import { expect, open, test } from './support/test';

/** `maxScrolls` limits the presses on "Choose to continue" before an action is in view. */
const WINDOWS = [
  { width: 390, height: 664, lang: 'ko', hasTouch: true, maxScrolls: 0 },
  { width: 844, height: 340, lang: 'ko', hasTouch: true, maxScrolls: 1 },
  { width: 683, height: 320, lang: 'en', hasTouch: false, maxScrolls: 1 },
];
const PART_COUNT = 8;

/** Whether nothing cuts off or covers the top or the bottom of any of the elements. */
function isInView(elements: Locator): Promise<boolean> {
  return elements.evaluateAll(
    (all) =>
      all.length > 0 &&
      all.every((element) => {
        const { left, width, top, bottom } = element.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) =>
          element.contains(document.elementFromPoint(left + width / 2, y)),
        );
      }),
  );
}

async function press(button: Locator): Promise<void> {
  await expect.poll(() => isInView(button), `${button} is in view`).toBe(true);
  await button.click();
}

for (const { width, height, lang, hasTouch, maxScrolls } of WINDOWS)
  test.describe(() => {
    test.use({ viewport: { width, height }, hasTouch });
    test(
      `at ${width}×${height}, a guide shows each question and each output with the map`,
      width === 390 ? ROTATING : NIGHTLY,
      async ({ page }) => {
        test.slow();
        await page.emulateMedia({ reducedMotion: 'reduce' });
        await open(page, `#/lab/control-plane-by-hand?lang=${lang}`);
        const guide = page.locator('.guide');
        const onward = guide.locator('.guide-onward');
        const options = guide.locator('[data-option]:not([data-excluded])');
        const question = guide.locator('.question:has([data-option]) > p');
        for (let part = 1; part <= PART_COUNT; part += 1) {
          await expect(guide).toHaveAttribute('data-part', String(part));
          while (await onward.isVisible()) {
            const isAsking = (await options.count()) > 0;
            const targets = isAsking ? options : guide.locator('[data-run="new"]').first();
            for (let pages = 0; pages < maxScrolls && !(await isInView(targets)); pages += 1)
              await press(onward);
            await expect.poll(() => isInView(targets), `part ${part}'s actions`).toBe(true);
            const isFirstTry = isAsking && (await guide.locator('[data-excluded]').count()) === 0;
            if (isFirstTry)
              expect.soft(await isInView(question), `part ${part}'s question`).toBe(true);
            await press(targets.first());
            await expect(guide).toHaveAttribute('data-busy', 'false');
            await expect.poll(() => isInView(guide.locator('[data-latest]'))).toBe(true);
            await expect(page.locator('.map-drawing').first()).toBeInViewport({ ratio: 0.99 });
          }
          await press(guide.locator('.labs-buttons > .btn').last());
        }
      },
    );
  });
