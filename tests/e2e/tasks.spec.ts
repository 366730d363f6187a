/** The ways to do a lesson's task besides the command line, and a lab's layout on a phone. */

import { holdMotion, playUntil, speedUpMotion } from './support/fastClock';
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

test('in an older revision, an action is edited as YAML', async ({ page }) => {
  await open(page, '#/lab/quorum-loss?r=0a45baef&lang=en');
  const draft = page.locator('.labs-prompt textarea');
  await draft.fill('do: restart\ntarget: e9');
  await draft.press('Control+Enter');
  await expect(page.locator('.labs-prompt [role="alert"]')).toContainText('e9');
  await draft.fill('do: restart\ntarget: e3');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(page.locator('.tty-entry')).toContainText('e3');
  await expect(page.locator('[data-verdict="true"]')).toHaveText('Solved');
});

test('selecting a component of the map offers what the task allows', async ({ page }) => {
  await open(page, '#/lab/cloud?r=dac028bb&lang=en');
  await page.getByRole('button', { name: /^cloud-controller-manager\./ }).press('Enter');
  await expect(page.locator('.pointer-menu button')).toHaveText(['Restart', 'Details']);
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-verdict="true"]')).toHaveText('Solved');
});

test("a phone shows a lab's goals and its command line together", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await open(page, '#/lab/pending-pods?seed=3&lang=en');
  await expect(page.getByText('0 of 2 pods are ready.')).toBeInViewport();
  await expect(page.locator('[data-console] textarea')).toBeInViewport();
});

test('a newcomer solves an outage by picking, and reads what it cost', async ({ page }) => {
  await open(page, '#/lab/oncall-upgrade?lang=en');
  const choices = page.locator('.labs-prompt fieldset button');
  await choices.filter({ hasText: 'kubectl uncordon' }).click();
  await expect(page.locator('.labs-reason')).toContainText('descheduler');
  await page.getByRole('button', { name: 'Pick from a list' }).click();
  await holdMotion(page);
  await choices.filter({ hasText: 'create pdb' }).click();
  await playUntil(page, '.labs-task', 'Watch what your change does.');
  await expect(page.getByText('Watch what your change does.')).toBeVisible();
  await expect(page.locator('[data-verdict="true"]')).toHaveCount(0);
  await speedUpMotion(page);
  await expect(page.locator('[data-verdict="true"]')).toHaveText('Solved');
  await expect(page.locator('.labs-harm dd')).toHaveText([/^[\d,]+$/, /^[\d,]+$/]);
  await expect(page.getByRole('link', { name: 'Incident on 2025-03-18' })).toBeVisible();
});

test('on call, a slow command waits for the clock, and Ctrl+C stops it there', async ({ page }) => {
  await open(page, '#/lab/oncall-new-team?seed=1&lang=en');
  const prompt = page.locator('[data-console] textarea');
  const output = page.locator('.tty-entry [data-output]').last();
  await prompt.fill('sleep 20; echo late');
  await prompt.press('Enter');
  await page.locator('[data-answer-wait]:not([data-answer-wait="0"])').waitFor();
  await prompt.press('Control+c');
  await expect(output).toHaveText('^C');
  await prompt.fill('sleep 20; echo late');
  await prompt.press('Enter');
  await page.locator('[data-answer-wait] button').click();
  await expect(output).toHaveText('late');
});
