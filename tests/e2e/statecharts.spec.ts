/** The statecharts beside the pictures and in lessons. */

import { expect, expectAccessible, open, test } from './support/test';

test('a transition leads to when it last fired, and the machine opens whole', async ({ page }) => {
  await open(page, '#/s/try-cluster?lang=en');
  const chart = page.locator('[data-statechart="replicaSet"]');
  await chart.getByRole('button', { name: /^Compare → Delete pods/ }).press('Enter');
  await expect(chart).toContainText('It has not fired yet.');
  await chart.locator('.kit-reason', { hasText: 'too few' }).click();
  await expect(chart.locator('.kit-reason[data-state="lit"]')).toHaveText(/wants\s3,\s?has\s0/);
  await expect(chart.locator('[data-token-state="create"]')).toBeVisible();
  await expectAccessible(page);
  await chart.getByRole('button', { name: /whole state machine/ }).click();
  await expect(page.locator('dialog [data-entity="state/claimPods"]')).toBeVisible();
});

test("a lesson's statechart does not answer the open question", async ({ page }) => {
  await page.goto('#/s/feasible?lang=en&step=2');
  const chart = page.locator('[data-statechart="scheduling"]');
  await expect(page.getByRole('button', { name: /It is filtered out/ })).toBeVisible();
  await expect(chart.locator('[data-token-state="filter"]')).toHaveText('checkout');
  await expect(chart).not.toContainText('fit');
});
