import { expect, expectAccessible, open, test } from './support/test';

test('a request is sent from the panel, says why it stops, and passes under another option', async ({
  page,
}) => {
  await open(page, '#/s/rejected?t=17s&lang=en');
  const panel = page.locator('.pipeline');
  const verdicts = panel.locator('.pipeline-verdict b');
  await panel.getByLabel('Who', { exact: true }).selectOption({ label: 'Bob' });
  await panel.getByRole('button', { name: 'Send' }).click();
  await expect(verdicts).toHaveText(['403 Forbidden']);
  await panel.getByLabel('The same request with').selectOption('--authorization-mode=AlwaysAllow');
  await expect(verdicts).toHaveText(['403 Forbidden', '201 Created']);
  await panel.locator('.second [data-stage="mutation"]').click();
  await expect(panel.locator('.pipeline-why')).toContainText('+ spec.serviceAccountName: default');
  await expectAccessible(page);
});
