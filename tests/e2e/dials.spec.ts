import { turnDial } from './support/dial';
import { expect, expectAccessible, open, test } from './support/test';

const SUMMARY = '#/s/jobs?lang=en&s=summary';

test("a lesson's dial answers while it is dragged, and marks where the Job completes", async ({
  page,
}) => {
  await open(page, SUMMARY);
  await page.getByRole('button', { name: 'Turn the dial' }).click();
  const answer = page.locator('#narration [role="status"]');
  await expect(answer).toContainText('gives up');
  const mark = page.getByRole('button', { name: 'completes from here: 3' });
  await expect(page.locator('.steps .next')).toHaveText('Continue');
  await expectAccessible(page);
  const slider = page.getByRole('slider', { name: 'backoffLimit' });
  const { x = 0, y = 0, width = 0, height = 0 } = (await slider.boundingBox()) ?? {};
  await page.mouse.move(x + 12, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2, { steps: 4 });
  await expect(answer).toContainText('completes');
  await page.mouse.up();
  await mark.click();
  await expect(answer).toContainText('completes');
  await slider.press('ArrowLeft');
  await expect(answer).toContainText('gives up');
  await page.keyboard.press('Escape');
  await expect(page.locator('.lesson-summary')).toBeVisible();
});

test('a clicker opens the dial, turns it, and leaves it', async ({ page }) => {
  await open(page, SUMMARY);
  await expect(page.getByRole('button', { name: 'Turn the dial' })).toBeVisible();
  await page.keyboard.press('p');
  await expect(page.locator('[data-theme="projector"]')).toBeAttached();
  await page.keyboard.press('PageDown');
  const slider = page.getByRole('slider', { name: 'backoffLimit' });
  await expect(slider).toHaveAttribute('aria-valuetext', '0');
  await page.keyboard.press('PageDown');
  await expect(slider).toHaveAttribute('aria-valuetext', '1');
  await page.keyboard.press('PageUp');
  await page.keyboard.press('PageUp');
  await expect(page.locator('.lesson-summary')).toBeVisible();
});

test("releasing a weight's dial restarts the scheduler with it", async ({ page }) => {
  await open(page, '#/s/replicas-heal?lang=en&t=3s&f=scheduler/scheduler');
  await page.getByText('How default-scheduler scores').click();
  await turnDial(page.getByRole('slider', { name: 'ImageLocality' }), '× 3');
  await expect(page).toHaveURL(/&a=/);
  await expect(page.getByRole('button', { name: 'Restart with these' })).toBeDisabled();
});
