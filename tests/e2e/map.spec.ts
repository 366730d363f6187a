import { speedUpMotion } from './support/fastClock';
import { expect, expectAccessible, open, test } from './support/test';
import { showLastStep } from './support/workspace';

const RUN = '#/s/replicas-heal?t=12s&mode=explore';

test('a component takes the stage by click, key and link, and Esc goes back', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await open(page, RUN);
  const map = page.locator('[data-panel="cluster"]');
  await expect(page.locator('[data-panel="inspector"]')).toHaveCount(0);
  await expectAccessible(page);

  const scheduler = map.getByRole('button', { name: /^Open kube-scheduler/ });
  await scheduler.click({ position: { x: 20, y: 15 } });
  await expect(map.locator('.opened .bins')).toBeVisible();
  await expect(page).toHaveURL(/p=placement/);
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Details' }).click();
  await expect(map.locator('.map-card [data-panel="scheduler"] .board')).toBeVisible();
  await expect(page).toHaveURL(/p=scheduler/);
  await expect(map.getByRole('button', { name: /^Open etcd/ })).toBeVisible();
  await expectAccessible(page);

  await page.keyboard.press('Escape');
  await expect(scheduler).toBeFocused();
  await map.getByRole('button', { name: /^Open kube-apiserver/ }).press('Enter');
  await page.getByRole('button', { name: 'Details' }).click();
  await page.getByRole('button', { name: 'Watch cache' }).click();
  await expect(page.getByRole('row', { name: /^pods / })).toContainText('kubelet ×3');
  await page.getByRole('button', { name: 'Whole cluster' }).click();

  await map.getByRole('button', { name: 'Open node-b' }).click();
  await expect(page.getByRole('region', { name: 'node-b' })).toContainText('Pod IP');
  await page.getByRole('button', { name: 'Close node-b' }).click();
  await expect(map.locator('.map-card')).toHaveCount(0);

  await open(page, `${RUN}&p=raft`);
  await expect(
    page.getByRole('region', { name: 'etcd' }).locator('[data-panel="raft"]'),
  ).toBeVisible();
});

test("a command's steps stay on the map, and a disc opens its component", async ({ page }) => {
  await open(page, '#/s/playground');
  const prompt = page.locator('[data-console] textarea');
  await prompt.fill('kubectl run web --image=nginx');
  await prompt.press('Enter');
  await showLastStep(page);
  const map = page.locator('.map-drawing');
  await expect(map.locator('[data-entity^="step/"]')).toHaveCount(5);
  await expectAccessible(page);
  await map.getByRole('button', { name: /^\d\. The scheduler/ }).click();
  await expect(page.locator('.map-card .board')).toBeVisible();
});

test('three quick presses of + add three pods', async ({ page }) => {
  await speedUpMotion(page);
  await open(page, '#/s/try-cluster?rate=5');
  const map = page.locator('.map-layers');
  await map.locator('[data-handle="increase/shop"]').click({ clickCount: 3 });
  await expect(map.locator('.kit-pod[aria-label$="Running"]')).toHaveCount(6);
  await expect(map).toContainText('all served');
  await expect(map.getByRole('img', { name: 'Users: all served' })).toBeAttached();
});
