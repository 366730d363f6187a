/** The failure table: a prediction, its story, and the way back to the user's own run. */

import { speedUpMotion } from './support/fastClock';
import { expect, expectAccessible, open, test } from './support/test';

const getCell = (page, key) => page.locator(`[data-cell="${key}"]`);
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();

test('a wrong prediction plays, is kept, and goes to Review', async ({ reloading: page }) => {
  await speedUpMotion(page);
  await open(page, '#/?lang=en');
  await page.getByRole('tab', { name: 'Failures' }).click();
  await getCell(page, 'scheduler/scale').click();
  const sentence = page.locator('.stage-sentence');
  await expect(sentence).toContainText('kube-scheduler is down. You scale the app up by one.');
  await expect(page.locator('#stage')).toContainText('Switched off');
  await expect(page.locator('#stage')).not.toContainText('Pending');
  await expect(page.locator('#stage [aria-label*="undefined"]')).toHaveCount(0);
  await expect(page).toHaveURL(/failures=1\/scheduler\/scale/);

  await press(page, 'Yes');
  await expect(getCell(page, 'scheduler/scale')).toHaveAttribute('data-missed');
  await expect(sentence).toContainText('The scheduler is off, so 1 pod stays Pending');
  await press(page, 'Compare');
  await expect(sentence).toContainText('4 ready pods');
  await press(page, 'Compare');
  await press(page, 'Switch it on');
  await expect(sentence).toContainText('4 pods are Ready');

  await getCell(page, 'scheduler/restart').click();
  await press(page, 'Yes');
  await expect(sentence).toHaveText(
    /^kube-scheduler is down. The kubelet restarted the container within \d s.$/,
  );
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await press(page, 'Next');
  await expect(sentence).toContainText('You create a ConfigMap');

  await press(page, 'Back to the table');
  await expect(page.locator('.failures-legend')).toBeVisible();
  await expect(page.locator('[data-cell]:not([tabindex="-1"])')).toHaveCount(1);
  await expect(page).toHaveURL(/failures=1(&|$)/);
  await page.reload();
  await expect(getCell(page, 'scheduler/scale')).toHaveAccessibleName(
    'Scaling adds a pod, with kube-scheduler down: No. You predicted otherwise.',
  );
  await expect(getCell(page, 'etcd/scale')).toHaveAttribute('data-state', 'hidden');
  expect(await page.evaluate(() => localStorage.getItem('orrery.selfTests'))).toContain(
    'failure:scheduler/scale/1-1/no',
  );
});

test('the table copies the playground, and leaves its run as it was', async ({ page }) => {
  await open(page, '#/s/playground?lang=en');
  const prompt = page.locator('#dock [role="tabpanel"]:not([hidden])').getByRole('textbox');
  await prompt.fill('kubectl create deployment web --image=nginx');
  await prompt.press('Enter');
  await expect(page.locator('#dock')).toContainText('deployment.apps/web created');

  await page.getByRole('tab', { name: 'Failures' }).click();
  await expect(getCell(page, 'nothing/scale')).toHaveAttribute('data-state', 'yes');
  await expect(page.locator('.failures-reason')).toHaveText('No Service has a ready pod.');
  await getCell(page, 'scheduler/new-pod').click();
  await press(page, 'Show me');
  await press(page, 'Back to the table');

  await page.getByRole('tab', { name: 'Terminal' }).click();
  await expect(page.locator('#dock')).toContainText('deployment.apps/web created');
  await expect(page.locator('#stage')).not.toContainText('solo');
  await expect(page).not.toHaveURL(/failures=/);
});

test('the keys and Back move through the table, and Share keeps the cell and its cluster', async ({
  reloading: page,
}) => {
  await open(page, '#/?lang=en');
  await page.locator('[data-handle="increase/shop"]').last().click();
  await expect(page.locator('.stage-sentence')).toContainText('4');
  await page.getByRole('tab', { name: 'Failures' }).click();
  await expect(page).toHaveURL(/failures=1/);
  await getCell(page, 'nothing/users').press('ArrowRight');
  await expect(getCell(page, 'etcd/users')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.stage-sentence')).toContainText('Are the app’s users still served?');
  await expect(page.locator('#stage')).not.toContainText('all served');

  await press(page, 'Share');
  const link = page.locator('.share-url textarea');
  await expect(link).toHaveValue(/failures=1\/etcd\/users/);
  await expect(link).not.toHaveValue(/story=/);
  await page.keyboard.press('Escape');

  await page.goBack();
  await expect(page.getByRole('button', { name: 'Show all' })).toBeVisible();
  await getCell(page, 'etcd/write').click();
  await expect(page.getByRole('button', { name: 'Yes', exact: true })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(getCell(page, 'etcd/write')).toBeFocused();
});

test('a zone’s cell plays until its users are served again, and the table stays with the nodes', async ({
  page,
}) => {
  await speedUpMotion(page);
  await open(page, '#/failures?lang=en');
  await press(page, 'Nodes');
  await getCell(page, 'zone_b/users').click();
  const sentence = page.locator('.stage-sentence');
  await expect(sentence).toContainText('Every node in zone b has lost power.');

  await press(page, 'Yes');
  await expect(sentence).toContainText(/all users were served again after \d\d s/);
  await press(page, 'Back to the table');
  await expect(page).toHaveURL(/failures=1\/nodes(&|$)/);
  await expect(getCell(page, 'zone_b/users')).toHaveAttribute('data-state', 'late');
  await expectAccessible(page);
  expect(await page.evaluate(() => localStorage.getItem('orrery.selfTests') ?? '')).not.toContain(
    'zone_b',
  );
});
