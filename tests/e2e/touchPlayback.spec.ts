import { holdMotion } from './support/fastClock';
import {
  expect,
  expectAccessible,
  getTraceFingerprint,
  open,
  snapshot,
  test,
} from './support/test';

test('a long wait is a countdown that can be skipped, and survives a reload', async ({
  reloading: page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await holdMotion(page);
  await open(page, '#/s/try-cluster?lang=en');
  await page.locator('.workspace [data-handle="power/node-b"]').click();
  const sentence = page.locator('.step-caption');
  await expect(sentence).toContainText('You switched off node-b');
  const countdown = page.getByRole('timer');
  do {
    await page.keyboard.press('PageDown');
    await page.evaluate(() => window.orrery?.settled());
  } while (!(await countdown.isVisible()));
  const waiting = (await sentence.textContent()) ?? '';
  await expect(page).toHaveURL(new RegExp(`h=${await getTraceFingerprint(page)}`));
  await page.reload();
  await expect(sentence).toHaveText(waiting);
  await expect(sentence).toBeVisible();
  await countdown.getByRole('button', { name: 'Skip' }).click();
  await expect(sentence).not.toHaveText(waiting);
});

test('a picture with tries is alive, and rests while its page is hidden', async ({ page }) => {
  const getPlayback = async () => (await snapshot(page)).playback;
  const setHidden = (value: boolean) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
      Reflect.deleteProperty(document, 'hidden');
    }, value);
  await open(page, '#/s/try-election?lang=en');
  await expect.poll(getPlayback).toBe('playing');
  await setHidden(true);
  await expect.poll(getPlayback).toBe('paused');
  await setHidden(false);
  await expect.poll(getPlayback).toBe('playing');
  await expect(page).toHaveURL(/try-election\?lang=en$/);
});

test('the bar goes from sentence to sentence, by its buttons, marks and keys', async ({ page }) => {
  await open(page, '#/s/try-election?lang=en');
  await page.locator('[data-handle="power/e3"]').click();
  const sentence = page.locator('.step-caption');
  const marks = page.getByRole('radiogroup', { name: 'Steps' }).getByRole('radio');
  await marks.first().click();
  await expect(sentence).toContainText('You switched off e3');
  await page.getByRole('button', { name: 'Step forward' }).click();
  await expect(marks.nth(1)).toBeChecked();
  await expect(marks.nth(1)).toHaveAccessibleName((await sentence.textContent()) ?? '');
  await marks.nth(1).press('ArrowLeft');
  await expect(marks.first()).toBeChecked();
  await expect(marks.first()).toBeFocused();
  await page.keyboard.press('<');
  await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('0.5');
  await expectAccessible(page);
});
