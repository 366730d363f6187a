import { expect, open, test } from './support/test';

test('looking gets no note, and a dead end can be undone after further commands', async ({
  page,
}) => {
  await open(page, '#/lab/reconcile-loop?lang=en');
  await page.locator('[data-console="ready"]').waitFor();
  const entries = page.locator('.tty-entry');
  const note = page.locator('.labs-reason');
  async function enter(line: string): Promise<void> {
    await page.getByLabel('Command line').fill(line);
    await page.keyboard.press('Enter');
    await expect(entries.last()).toContainText(line);
  }
  await enter('kubectl delete pods --all --dry-run=client');
  await page.locator('.labs-buttons .primary').click();
  await expect(page.locator('[data-verdict="false"]')).toBeVisible();
  await expect(note).toHaveCount(0);

  await enter('kubectl delete pods --all');
  await expect(note).toContainText('can no longer be met');
  await enter('kubectl get pods');
  await note.getByRole('button', { name: 'Undo the mistake' }).click();
  await expect(entries).toHaveCount(1);
  await expect(note).toHaveCount(0);

  await enter('kubectl label pods --all app-');
  await expect(page.locator('[data-verdict="true"]')).toHaveText('Solved');
});
