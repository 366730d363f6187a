import type { Page } from '@playwright/test';
import { expect, expectAccessible, open, test, waitUntilReady } from './support/test';
import { chooseFromMenu } from './support/workspace';

interface AppSnapshot {
  readonly branch: string;
  readonly objects: Record<string, { readonly node?: string }>;
}

async function getPlacement(page: Page) {
  const { branch, objects } = await page.evaluate(
    () => window.orrery?.snapshot() as unknown as AppSnapshot,
  );
  return [branch, objects['pod/default/web']?.node];
}

test('another release runs as a branch, which a link keeps', async ({ reloading: page }) => {
  await open(page, '#/s/releases?t=10s');
  await expect.poll(() => getPlacement(page)).toEqual(['A', 'node-a']);

  await expect(page.getByTitle('Cluster settings')).toHaveText('v1.34');
  await chooseFromMenu(page, 'Cluster settings', 'Compare releases');
  const dialog = page.getByRole('dialog', { name: 'Releases' });
  await dialog.getByRole('button', { name: '1.37.0', exact: true }).click();
  await expect(
    dialog.getByRole('listitem').filter({ hasText: 'BalancedAllocation' }),
  ).toContainText('1.36, read from source');
  await expect(dialog).toContainText('everything else behaves as in 1.34');
  await expect(dialog).toContainText("does not change etcd's");
  await expectAccessible(page);
  await dialog.getByRole('button', { name: 'Run 1.37.0 as a branch' }).click();
  await expect.poll(() => getPlacement(page)).toEqual(['C', 'node-b']);
  // The example opens beside B, but the dialog compared 1.37.0 with A.
  const comparedBranch = page.locator('[data-compared="other"] > h2');
  await expect(comparedBranch).toHaveText('Kubernetes 1.34.9');

  await expect.poll(() => page.url()).toContain('a=');
  await page.reload();
  await waitUntilReady(page);
  await expect.poll(() => getPlacement(page)).toEqual(['C', 'node-b']);

  // The original run already has this release.
  await expect(page.getByTitle('Cluster settings')).toHaveText('v1.37');
  await chooseFromMenu(page, 'Cluster settings', 'Compare releases');
  await dialog.getByRole('button', { name: '1.34.9', exact: true }).click();
  await dialog.getByRole('button', { name: 'Run 1.34.9 as a branch' }).click();
  await expect.poll(() => getPlacement(page)).toEqual(['A', 'node-a']);
  await expect(comparedBranch).toHaveText('Kubernetes 1.37.0');
});

test('the chip changes the release, the size and the provider, and Back returns', async ({
  page,
}) => {
  await open(page, '#/s/playground?lang=en');
  const countObjects = () =>
    page.evaluate(() => {
      const { objects } = (window.orrery?.snapshot() ?? {}) as unknown as AppSnapshot;
      return ['node/', 'etcd/', 'cloud/'].map(
        (kind) => Object.keys(objects).filter((id) => id.startsWith(kind)).length,
      );
    });
  await chooseFromMenu(page, 'Cluster settings');
  const form = page.locator('.cluster-settings');
  await form.getByLabel('Worker nodes').selectOption('5');
  await form.getByLabel('Control plane nodes').selectOption('Managed');
  await form.getByLabel('etcd members').selectOption('1');
  await form.getByLabel('Cloud provider').uncheck();
  await chooseFromMenu(page, 'Cluster settings', 'Apply');
  await expect.poll(countObjects).toEqual([5, 1, 0]);
  await chooseFromMenu(page, 'Cluster settings');
  await form.getByLabel('Kubernetes').selectOption('1.34.9');
  await chooseFromMenu(page, 'Cluster settings', 'Apply');
  await expect(page.getByTitle('Cluster settings')).toHaveText('v1.34');
  await page.goBack();
  await expect.poll(countObjects).toEqual([6, 3, 3]);
});
