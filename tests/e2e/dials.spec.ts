import { turnDial } from './support/dial';
import { expect, expectAccessible, open, test } from './support/test';

const SUMMARY = '#/s/certificates?lang=en&s=summary';

test("a lesson's dial answers while it is dragged, and marks how long kubectl works", async ({
  page,
}) => {
  await open(page, SUMMARY);
  await page.getByRole('button', { name: 'Turn the dial' }).click();
  const answer = page.locator('#narration [role="status"]');
  await expect(answer).toContainText('works');
  const mark = page.getByRole('button', { name: 'works up to here: 364d' });
  await expect(page.locator('[data-frame=forward]')).toHaveText('Continue');
  await expectAccessible(page);
  const slider = page.getByRole('slider', { name: 'Age of the cluster' });
  const { x = 0, y = 0, width = 0, height = 0 } = (await slider.boundingBox()) ?? {};
  await page.mouse.move(x + 12, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2, { steps: 4 });
  await expect(answer).toContainText('have expired');
  await page.mouse.up();
  await mark.click();
  await expect(answer).toContainText('works');
  await slider.press('ArrowRight');
  await expect(answer).toContainText('have expired');
  await page.keyboard.press('Escape');
  await expect(page.locator('.lesson-summary')).toBeVisible();
});

test('a clicker opens the dial, turns it, and leaves it', async ({ page }) => {
  await open(page, SUMMARY);
  await expect(page.getByRole('button', { name: 'Turn the dial' })).toBeVisible();
  await page.keyboard.press('p');
  await expect(page.locator('[data-theme="projector"]')).toBeAttached();
  await page.keyboard.press('PageDown');
  const slider = page.getByRole('slider', { name: 'Age of the cluster' });
  await expect(slider).toHaveAttribute('aria-valuetext', '300d');
  await page.keyboard.press('PageDown');
  await expect(slider).toHaveAttribute('aria-valuetext', '364d');
  for (const age of ['300d', '180d', '30d']) {
    await page.keyboard.press('PageUp');
    await expect(slider).toHaveAttribute('aria-valuetext', age);
  }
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
