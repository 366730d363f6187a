import type { Page } from '@playwright/test';
import { expect, open, snapshot, test, waitUntilReady } from './support/test';
import { enterLine, holdWorker, openTab } from './support/workspace';

const RUN = '#/s/first-election?t=4s&free=1&lang=en';

async function pressAll(page: Page, keys: readonly string[], isPatient: boolean) {
  // The address of the previous round may still be that of the run.
  await open(page, '#/course?lang=en');
  await open(page, RUN);
  await openTab(page, 'Terminal');
  await enterLine(page, 'put color red');
  await expect(page.locator('[data-command]').last()).toContainText('OK');
  await page.evaluate(() => window.orrery?.seek('end'));
  await page.locator('#stage').focus();
  const release = isPatient ? null : await holdWorker(page);
  for (const key of keys) {
    await page.keyboard.press(key);
    if (isPatient) await waitUntilReady(page);
  }
  await release?.();
  await waitUntilReady(page);
  const { at, step, playback } = await snapshot(page);
  return { at, step, playback, state: await page.evaluate(() => window.orrery?.fingerprint()) };
}

test('keys that are pressed while the worker is silent end as they do one by one', async ({
  page,
}) => {
  const keys = ['Control+z', 'Home', 'ArrowRight', 'Control+Shift+z', 'ArrowLeft', 'ArrowLeft'];
  const patient = await pressAll(page, keys, true);
  expect(await pressAll(page, keys, false)).toEqual(patient);
});

test('the address has an undo before the worker has answered', async ({ page }) => {
  await open(page, RUN);
  await openTab(page, 'Terminal');
  await enterLine(page, 'put color red');
  await expect(page).toHaveURL(/[?&]a=/);
  await page.evaluate(() => window.orrery?.seek('end'));
  await expect(page).toHaveURL(/[?&]h=/);
  const release = await holdWorker(page);
  await page.locator('#stage').focus();
  await page.keyboard.press('Control+z');
  await expect(page).not.toHaveURL(/[?&]a=/);
  await release();
});
