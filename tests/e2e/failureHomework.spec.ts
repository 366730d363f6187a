/** The failure table as homework. */

import type { Page } from '@playwright/test';
import { expect, open, test } from './support/test';

const REASON = 'stays Pending';

const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('a cell is homework, and the instructor sees its wrong answer', async ({ page }) => {
  await open(page, '#/assign?lang=en');
  await page.locator('.table-picker summary').click();
  await page.locator('[data-cell="scheduler/new-pod"]').click();
  await getButton(page, 'Create assignment').click();
  const tryIt = page.getByRole('link', { name: 'Try it as a student' });
  await expect(tryIt).toHaveAttribute('href', /assignment\/./);
  await page.evaluate((hash) => location.assign(hash ?? ''), await tryIt.getAttribute('href'));

  await page.getByLabel('Your name or student number').fill('Ana');
  await getButton(page, 'Start').click();
  await expect(page.locator('#stage')).not.toContainText(REASON);
  await getButton(page, 'Yes').click();
  await expect(page.locator('.quiz-question')).toContainText('Not quite. Answer: No.');
  await getButton(page, 'Continue').click();
  await expect(page.locator('.labs-results')).toContainText('1 of 1 answered, 0 right');
  await expect(page.getByRole('region', { name: 'Your wrong answers' })).toContainText(REASON);

  const handIn = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  await page.evaluate((url) => location.assign(new URL(url).hash), handIn);
  const mostWrong = page.getByRole('region', { name: 'Most wrong answers' });
  await expect(mostWrong).toContainText('1 of 1kube-scheduler is down. You create a pod');
  await expect(mostWrong).toContainText(REASON);
  await expect(mostWrong).not.toContainText('Users are served');
  await expect(page.getByRole('table')).toContainText('10 points');
});
