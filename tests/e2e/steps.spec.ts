import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessible,
  open,
  SMOKE,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';
import { chooseFromMenu } from './support/workspace';

const card = (page: Page) => page.getByRole('list', { name: 'What this command does' });
const currentStep = (page: Page) => card(page).locator('[aria-current=step]');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function createDeployment(page: Page): Promise<void> {
  await open(page, '#/s/playground?lang=en');
  await page.getByRole('button', { name: /^kubectl create deployment/ }).click();
  await expect(page.locator('[data-output]')).toHaveText('deployment.apps/web created');
}

test('a step opens its component, and the next command skips the rest', SMOKE, async ({ page }) => {
  await createDeployment(page);
  await expect(card(page).getByRole('listitem')).toContainText([
    'API server',
    'etcd',
    'Deployment controller',
    'ReplicaSet controller',
    'The scheduler',
    'kubelet',
  ]);
  await card(page)
    .getByRole('button', { name: /The scheduler/ })
    .click();
  await expect(page.locator('.step-sentence [role=status]')).toContainText('The scheduler');
  await expect(page.locator('.map-card')).toBeVisible();
  await expect(page.locator('.steps-diff')).toContainText('nodeName');
  await expectAccessible(page);

  await page.locator('[data-console] textarea').fill('kubectl get deployment web');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-output]').last()).toContainText('3/3');
  await expect(page.locator('.map-card')).toBeHidden();
  expect(await snapshot(page)).toMatchObject({ branch: 'B' });
  await page.getByRole('button', { name: /^\d steps$/ }).click();
  await expect(card(page)).toHaveCount(2);
});

test('a link opens in the middle of a command, and the pace is remembered', async ({
  reloading: page,
}) => {
  await createDeployment(page);
  await card(page)
    .getByRole('button', { name: /The scheduler/ })
    .click();
  await button(page, 'Step back').click();
  await expect(currentStep(page)).toContainText('ReplicaSet controller');
  await chooseFromMenu(page, 'Other controls', 'Real time');
  await waitUntilReady(page);
  await expect(page).toHaveURL(new RegExp(`k=${(await snapshot(page)).step}\\b`));
  await page.reload();
  await waitUntilReady(page);
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await expect(currentStep(page)).toContainText('ReplicaSet controller');
  await chooseFromMenu(page, 'Other controls');
  await expect(button(page, 'Real time')).toHaveAttribute('aria-pressed', 'true');
});

test('a phone shows one step, and all of them on request', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await createDeployment(page);
  await expect(card(page).getByRole('listitem')).toHaveCount(1);
  await page.getByTitle('All steps').click();
  const list = page.getByRole('list', { name: 'All steps' });
  await expect(list).toContainText('$ kubectl create deployment');
  await list.getByRole('button', { name: /^The scheduler/ }).click();
  await expect(currentStep(page)).toContainText('The scheduler');
});

test('the list is one Tab stop, and the prompt says when a command runs', async ({ page }) => {
  await createDeployment(page);
  await card(page).getByRole('button').nth(2).click();
  await expect(card(page).locator('button[tabindex="0"]')).toHaveCount(1);
  await page.keyboard.press('ArrowDown');
  await expect(card(page).getByRole('button').nth(3)).toBeFocused();
  await button(page, 'Step back').click();
  await expect(page.locator('.tty-when')).toContainText('You are in the past');
  await button(page, 'Step forward').click();
  await expect(page.locator('.tty-when')).toContainText('The next command runs after');
});

test('a wide table offers its other columns, and a clicker blanks the screen', async ({ page }) => {
  await open(page, '#/s/playground?lang=en');
  const field = page.locator('[data-console] textarea');
  await field.fill('kubectl get nodes -o wide');
  await field.press('Enter');
  await button(page, 'More columns →').click();
  await expect(page.locator('[data-output]')).not.toHaveJSProperty('scrollLeft', 0);
  await expect(page.locator('.tty-pinned').first()).toBeInViewport();
  await chooseFromMenu(page, 'More', 'Present');
  await waitUntilReady(page);
  await field.press('.');
  expect(await snapshot(page)).toMatchObject({ view: { isBlack: true } });
  await page.keyboard.press('.');
  expect(await snapshot(page)).toMatchObject({ view: { isBlack: false } });
  await expect(field).toHaveValue('');
});
