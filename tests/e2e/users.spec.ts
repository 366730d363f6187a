import type { Page } from '@playwright/test';
import { expect, expectAccessible, open, snapshot, test } from './support/test';
import { chooseFromMenu } from './support/workspace';

const band = (page: Page) => page.getByRole('region', { name: 'Users', exact: true });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('the band rewinds, and a failure leads to its cause', async ({ page }) => {
  await open(page, '#/s/traffic?lang=en&t=20s');
  await expect(band(page).locator('[data-count="failed"]')).toHaveText('0 failed');
  await band(page)
    .getByRole('button', { name: /requests failed$/ })
    .nth(3)
    .press('Enter');
  await expect(band(page).locator('[data-count="failed"]')).toBeEnabled();
  await expect(page.locator('.causes > li').last()).toContainText('node-b');
  await page.evaluate(() => window.orrery?.seek({ at: 20e6 }));
  await expect(band(page).locator('[data-count="failed"]')).toHaveText('0 failed');
});

test('the charts share the scrubber’s axis, move the cursor, and are in the link', async ({
  page,
}) => {
  await open(page, '#/s/traffic?lang=en&t=20s');
  await button(page, 'Charts').click();
  await expect(
    page.getByRole('button', { name: /^Users’ requests that succeed: 100/ }),
  ).toBeVisible();
  await expect(page).toHaveURL(/p=charts/);
  const track = await page.locator('.tl-track').boundingBox();
  if (track === null) throw new Error('there is no scrubber');
  await page.mouse.click(track.x + track.width / 2, 160);
  await expect.poll(async () => Math.round((await snapshot(page)).at / 1e6)).toBe(55);
  await expectAccessible(page);
  await button(page, 'Back to the map').click();
  await expect(page.locator('[data-figure="cluster"]')).toBeVisible();
});

test('one item of the Change menu starts traffic in an empty cluster', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/playground?lang=en&rate=5');
  await expect(band(page)).toHaveCount(0);
  await chooseFromMenu(page, 'Change', 'Send requests to a new app');
  await expect(band(page).locator('[data-state="served"]').first()).toBeVisible();
  await expect(band(page).locator('[data-state="failed"]')).toHaveCount(0);
});
