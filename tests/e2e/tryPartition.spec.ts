import { holdMotion, playUntil, speedUpMotion } from './support/fastClock';
import { expect, open, test } from './support/test';

test('three quick gestures give a stale read, which PACELC’s table keeps until Undo', async ({
  page,
}) => {
  await holdMotion(page);
  await open(page, '#/s/try-partition?rate=2');
  for (const key of ['cut/sites', 'write', 'read'])
    await page.locator(`[data-handle="${key}"]`).click();
  await playUntil(page, '.cap-stores', 'stale: 10');
  await speedUpMotion(page);
  await expect(page.locator('[data-case="PA"]')).toContainText('Cassandra');
  await page.keyboard.press('Control+z');
  await expect(page.locator('[data-case="PA"]')).toHaveAttribute('data-filled', 'false');
});

test('the keyboard moves Frankfurt away, where etcd then waits', async ({ page }) => {
  await open(page, '#/s/try-partition?rate=5');
  await speedUpMotion(page);
  await page.getByRole('slider', { name: 'Distance to Frankfurt' }).press('End');
  await page.locator('[data-handle="read"]').press('Enter');
  await expect(page.locator('[data-case="EC"]')).toContainText('etcd waited 801 ms');
});

test('the gestures replay on another store, and its link keeps the choice', async ({
  reloading: page,
}) => {
  await open(page, '#/s/try-partition?rate=4');
  await speedUpMotion(page);
  for (const key of ['cut/sites', 'write', 'read'])
    await page.locator(`[data-handle="${key}"]`).click();
  await expect(page.locator('[data-case="PA"]')).toContainText('Cassandra');
  await page.locator('[data-entity="lab/cassandra"]').first().press('Enter');
  await page.getByRole('button', { name: 'CouchDB' }).click();
  await expect(page.locator('[data-case="PA"]')).toContainText('CouchDB');
  await page.reload();
  await expect(page.locator('.cap-stores')).toContainText('CouchDB');
});
