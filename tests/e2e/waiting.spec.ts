import { ROTATING } from './support/plainTest';
import { expect, open, snapshot, test } from './support/test';
import { enterLine, holdWorker } from './support/workspace';

const PLAYGROUND = '#/s/playground?lang=en';
const CREATE = 'kubectl create deployment web --image=nginx';
const SLOW = { timeout: 60_000 };

test('a line shows while the worker is silent, and Ctrl+C stops it', async ({ page }) => {
  await open(page, PLAYGROUND);
  const release = await holdWorker(page);
  await enterLine(page, 'sleep 3000');
  await expect(page.locator('.tty-pending')).toHaveText('sleep 3000');
  await expect(page.locator('.tty-progress progress')).toBeVisible();
  await page.keyboard.press('Control+c');
  await release();
  await expect(page.locator('.tty-entry')).toContainText('^C', SLOW);
  await expect(page.locator('.tty-pending, .tty-progress')).toHaveCount(0, SLOW);
  expect((await snapshot(page)).end.at).toBeLessThan(3_000e6);
});

test('work survives a reload and a closed tab', ROTATING, async ({ cold: page }) => {
  test.slow();
  await open(page, PLAYGROUND);
  await enterLine(page, CREATE);
  await enterLine(page, 'sleep 400');
  await expect(page).toHaveURL(/[?&]t=4\d\d/, SLOW);
  // No frame of the terminal may lack the earlier output.
  await page.addInitScript(() => {
    const check = () => {
      const text = document.querySelector('[data-console] [role=log]')?.textContent;
      if (text?.includes('web created') === false) sessionStorage.setItem('gap', text);
      requestAnimationFrame(check);
    };
    check();
  });
  await page.reload();
  await enterLine(page, 'kubectl get deployment web');
  await expect(page.locator('[data-command]').last()).toContainText('1/1', SLOW);
  expect(await page.evaluate(() => sessionStorage.getItem('gap'))).toBeNull();

  const tab = await page.context().newPage();
  await open(tab, PLAYGROUND);
  await tab.getByRole('link', { name: /Continue your last session 3 commands/ }).click();
  await expect(tab.locator('[data-command]').last()).toContainText('1/1', SLOW);
  await tab.close();
});
