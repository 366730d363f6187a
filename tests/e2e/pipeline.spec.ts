import { expect, expectAccessible, open, openAsNewVisitor, test } from './support/test';
import { chooseFromMenu } from './support/workspace';

test('a request sent from the panel shows why it is rejected, and succeeds with another flag', async ({
  page,
}) => {
  await open(page, '#/s/rejected?t=17s&lang=en');
  const panel = page.locator('.pipeline');
  const verdicts = panel.locator('.pipeline-verdict b');
  const answer = panel.locator('[data-entity="the-answer"]');
  // The form starts over when another request is shown, so wait for the one of this moment.
  await expect(answer).toHaveText('201 Created');
  await panel.getByRole('button', { name: 'What if' }).click();
  await panel.getByLabel('Who', { exact: true }).selectOption({ label: 'Bob' });
  await panel.getByLabel('Name', { exact: true }).fill('test');
  await panel.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(answer).toHaveText('403 Forbidden');
  await panel.getByLabel('The same request with').selectOption('--authorization-mode=AlwaysAllow');
  await expect(verdicts).toHaveText(['403 Forbidden', '201 Created']);
  await panel.locator('[data-entity="station-mutation"]').first().click();
  await expect(
    panel.getByRole('button', { name: /^ServiceAccount set .* serviceAccountName: default/ }),
  ).toBeVisible();
  await expectAccessible(page);
  await panel.getByRole('button', { name: 'Other requests' }).click();
  await panel.getByRole('button', { name: /^401/ }).click();
  await expect(page).toHaveURL(/req=.*with=/);
  await openAsNewVisitor(page, page.url());
  await expect(verdicts).toHaveText(['401 Unauthorized', '401 Unauthorized']);
});

test('a flag is changed from the figure, and another is found through the palette', async ({
  page,
}) => {
  await open(page, '#/s/options?t=40s&p=gate&free=1&lang=en');
  const mark = page.locator('[data-entity="switch-enable-admission-plugins"]');
  await mark.click();
  await expect(page.locator('[data-panel="inspector"]')).toBeVisible();
  await page.getByRole('textbox', { name: '--enable-admission-plugins' }).fill('Magic');
  await page.getByRole('button', { name: 'Restart with this' }).click();
  await expect(mark).toContainText('Magic');
  await mark.press('/');
  await page.getByRole('dialog').getByRole('combobox').fill('flag anonymous');
  await page.getByRole('option', { name: '--anonymous-auth' }).click();
  await expect(page.getByRole('textbox', { name: '--anonymous-auth' })).toBeVisible();
  // The dialog's close event comes with the next frame. Until then, the key would not reopen it.
  await expect(page.locator('dialog.palette')).toHaveCount(0);
  await mark.press('/');
  await page.getByRole('dialog').getByRole('combobox').fill('kube-api-burst');
  await page.getByRole('option', { name: '--kube-api-burst' }).click();
  await page.getByRole('textbox', { name: '--kube-api-burst' }).fill('0');
  await page.getByRole('button', { name: 'Restart with this' }).click();
  await expect(page.locator('.server-failure')).toContainText('burst is required');
});

test("a short frame shows both results of a comparison, and the figure shows its step's flag", async ({
  page,
}) => {
  await page.setViewportSize({ width: 700, height: 400 });
  await open(page, '#/s/options?t=5.5s&with=--allow-privileged%3Dtrue&lang=en');
  const verdicts = page.locator('.pipeline-verdict b');
  await expect(verdicts).toHaveText(['422 Invalid', '201 Created']);
  await expect(verdicts.last()).toBeInViewport({ ratio: 1 });
  await chooseFromMenu(page, 'More', 'Lesson picture');
  await expect(page.locator('[data-entity^="switch-"]')).toContainText('--allow-privileged');
});
