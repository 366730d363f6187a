/** What Safari and iOS need, with their behavior emulated in Chromium, and the scaled layouts. */

import type { Locator } from '@playwright/test';
import { nightlyUnless } from '../support/nightly';
import { expect, open, SIZES, test } from './support/test';

const LESSON = '#/s/minority-leader?lang=en';
const CLUSTER = '#/s/replicas-heal?t=12s&mode=explore&lang=en';

async function getBox(locator: Locator) {
  const box = await locator.boundingBox();
  if (box === null) throw new Error(`${locator} is not visible`);
  return box;
}

test('the Enter that ends a composition submits nothing, and a long line grows without field-sizing', async ({
  page,
}) => {
  await open(page, CLUSTER);
  await page.keyboard.press('`');
  const field = page.locator('[data-console] textarea');
  await field.fill('echo 한글');
  // Safari sends this after `compositionend`.
  await field.dispatchEvent('keydown', { key: 'Enter', keyCode: 229, isComposing: false });
  await expect(field).toHaveValue('echo 한글');
  await field.press('Enter');
  await expect(field).toHaveValue('');

  const undo = await field.evaluateHandle((element) => {
    element.style.setProperty('field-sizing', 'fixed');
    const { supports } = CSS;
    CSS.supports = () => false;
    return () => void Object.assign(CSS, { supports });
  });
  const { height } = await getBox(field);
  await field.fill('word '.repeat(100));
  expect((await getBox(field)).height).toBeGreaterThan(1.9 * height);
  await field.fill('word');
  expect((await getBox(field)).height).toBe(height);
  await undo.evaluate((restore) => restore());
});

test('on an enlarged page, a definition opens below its term and dialogs fit the window', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await open(page, `${LESSON}&theme=projector`);
  const term = page.locator('button.term').first();
  await term.click();
  const card = page.locator('.term-card:popover-open');
  await expect(card.locator('b')).toBeVisible();
  const [termBox, cardBox] = [await getBox(term), await getBox(card)];
  expect(cardBox.x).toBeCloseTo(termBox.x, 0);
  expect(cardBox.y).toBeCloseTo(termBox.y + termBox.height + 8, 0);
  // A synthetic event does not trigger the browser's own light dismiss, which iOS 17 lacks.
  await page.locator('.header').dispatchEvent('pointerdown');
  await expect(card).toHaveCount(0);

  await page.keyboard.press('q');
  const dialog = page.locator('dialog.fullscreen');
  await expect(dialog).toBeVisible();
  const { x, y, width, height } = await getBox(dialog);
  for (const gap of [x, y, width - 1920, height - 1080]) expect(gap).toBeCloseTo(0, 0);
});

test.describe('with touch', () => {
  test.use({ hasTouch: true });

  test('a lesson fills a phone that is held sideways, and a pinch leaves its layout alone', async ({
    page,
  }) => {
    await page.setViewportSize({ width: 844, height: 340 });
    await open(page, LESSON);
    const lesson = page.locator('.lesson-page');
    const { x, y, width, height } = await getBox(lesson);
    for (const gap of [x, y, width - 844, height - 340]) expect(gap).toBeCloseTo(0, 0);
    expect(
      await page.evaluate(() => [
        document.documentElement.scrollWidth,
        document.documentElement.scrollHeight,
      ]),
    ).toEqual([844, 340]);

    const figure = page.locator('.lesson-figure');
    const style = await figure.getAttribute('style');
    const styleDuringPinch = await figure.evaluate(async (element) => {
      const { innerWidth, innerHeight, visualViewport } = Object.getOwnPropertyDescriptors(window);
      Object.assign(window, { innerWidth: 422, innerHeight: 170, visualViewport: { scale: 2 } });
      window.dispatchEvent(new Event('resize'));
      await new Promise(requestAnimationFrame);
      Object.defineProperties(window, { innerWidth, innerHeight, visualViewport });
      return element.getAttribute('style');
    });
    expect(styleDuringPinch).toBe(style);
  });

  for (const { name, width, height } of SIZES)
    test(
      `a long press opens the menu of a node without a contextmenu event (${name})`,
      nightlyUnless(name === 'phone'),
      async ({ page }) => {
        await page.setViewportSize({ width, height });
        await open(page, CLUSTER);
        // The listener for long presses loads with the menus, which a phone hides.
        await expect(page.locator('.menu > summary[title="Break"]')).toBeAttached();
        const label = page.locator('.map-drawing [data-entity="kubelet/node-a"] text').first();
        await label.scrollIntoViewIfNeeded();
        const node = await getBox(label);
        const touch = await page.context().newCDPSession(page);
        const removeListener = await page.evaluateHandle(() => {
          const swallow = (event: Event) => event.stopImmediatePropagation();
          document.addEventListener('contextmenu', swallow, true);
          return () => document.removeEventListener('contextmenu', swallow, true);
        });
        await touch.send('Input.dispatchTouchEvent', {
          type: 'touchStart',
          touchPoints: [{ x: node.x + 4, y: node.y + 4 }],
        });
        const menu = page.locator('[data-menu="kubelet/node-a"]');
        await expect(menu).toBeVisible();
        await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
        await removeListener.evaluate((remove) => remove());
        await menu.getByRole('button', { name: 'Cordon' }).tap();
        await expect(page.locator('[data-command]').last()).toContainText('kubectl cordon node-a');
      },
    );
});
