/** The ways to do a lesson's task besides the command line, and a lab's layout on a phone. */

import { expect, open, test } from './support/test';

const PHONE = { width: 390, height: 844 };

test('on a phone, a wrong pick gets a reason, and the right one solves the task', async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await open(page, '#/lab/etc-to-etcd?lang=en');
  const choices = page.locator('.labs-prompt fieldset button');
  await expect(choices).toHaveCount(3);
  await choices.filter({ hasText: '/app --prefix' }).click();
  await expect(page.locator('.labs-reason')).toContainText('also matches /apple');
  await expect(page.locator('.labs-reason')).toBeInViewport();
  await page.locator('.labs-task').getByRole('button', { name: 'Start over' }).click();
  await expect(page.locator('[data-goal="gone"]')).toHaveAttribute('data-status', 'unmet');
  await choices.filter({ hasText: '/app/ --prefix' }).click();
  await expect(page.locator('[data-verdict="true"]')).toHaveText('Solved');
});

test("a phone shows a lab's goals and its command line together", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await open(page, '#/lab/pending-pods?seed=3&lang=en');
  await expect(page.getByText('0 of 2 pods are ready.')).toBeInViewport();
  await expect(page.locator('[data-console] textarea')).toBeInViewport();
});
