/** Slow wires have a button that repairs them, which their messages cannot cover. */

import { nightlyUnless } from '../support/nightly';
import { expect, open, reduceMotion, test } from './support/test';

for (const size of [
  { width: 390, height: 664 },
  { width: 1366, height: 640 },
])
  test(
    `one press repairs slow wires at ${size.width} px`,
    nightlyUnless(size.width === 390),
    async ({ page }) => {
      await page.setViewportSize(size);
      await reduceMotion(page);
      await open(page, '#/s/try-election?lang=en');
      const wire = page.locator('[data-entity="link/e1-e2"]');
      const slow = page.getByRole('button', { name: 'Slow all' });
      const repair = page.getByRole('button', { name: 'Make wires fast' });
      await wire.press('Enter');
      await expect(repair).toHaveCount(0);
      await slow.click();
      await repair.click();
      await expect(repair).toHaveCount(0);
      await wire.press('Enter');
      await expect(slow).toBeVisible();
    },
  );
