import type { Page } from '@playwright/test';
import { expect, expectAccessible, open, snapshot, test } from './support/test';
import { chooseFromMenu, openTab } from './support/workspace';

const WRONG_PORT =
  'sed -i s/127.0.0.1:2379/127.0.0.1:2380/ /etc/kubernetes/manifests/kube-apiserver.yaml';

const prompt = (page: Page) => page.getByRole('textbox', { name: 'Command line' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function enter(page: Page, line: string): Promise<void> {
  await expect(page.locator('[data-console]')).toHaveAttribute('data-console', 'ready');
  await prompt(page).fill(line);
  await page.keyboard.press('Enter');
}

test('a failed command leads back to the edit, and a branch without that edit is healthy', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/two-nodes?lang=en');
  await chooseFromMenu(page, 'Other controls', 'Real time');
  for (const line of [WRONG_PORT, 'sleep 60', 'kubectl get pods']) await enter(page, line);
  await button(page, 'Why did it fail?').press('Enter');
  await expect(page.getByRole('heading', { name: 'Why did this command fail?' })).toBeFocused();
  await expect(button(page, '1 problem')).toBeVisible();

  const links = page.locator('.causes > li');
  await expect(links.last()).toContainText(WRONG_PORT);
  await expect(links.last()).toContainText('Proved by replay');
  const discs = page.locator('.map-drawing [data-entity^="cause/"]');
  await expect(discs).toHaveCount(await links.count());
  await expect(page.locator('.map-drawing')).toContainText('+ https://127.0.0.1:2380');
  await discs.last().press('Enter');
  await expect(links.last()).toBeFocused();
  await expectAccessible(page);

  await links.last().locator('.cause-evidence').click();
  await expect(prompt(page)).toHaveValue(/^ssh controlplane /);
  await page.getByRole('tab', { name: 'Why' }).click();

  const askedAt = (await snapshot(page)).at;
  await button(page, 'Go to that moment').click();
  await expect(button(page, '1 problem')).toBeHidden();
  await expect(discs).toHaveCount(0);
  await button(page, 'Replay without it').click();
  await expect(page.getByRole('button', { name: 'Back to your run' })).toBeVisible();
  await expect.poll(async () => (await snapshot(page)).at).toBe(askedAt);
  await expect(page.getByRole('heading', { name: 'No problem found' })).toBeVisible();
  await page.setViewportSize({ width: 1024, height: 768 });
  await expect(page.getByRole('tab', { name: 'Why' })).toBeInViewport({ ratio: 1 });
  await openTab(page, 'Terminal');
  await expect(page.locator('.tty-entry').last()).toContainText('No resources found');
});

test('a lab withholds the causes until the student gives up', async ({ page }) => {
  await page.goto('/#/lab/no-endpoints?lang=en');
  await enter(page, 'orrery why');
  await expect(page.locator('.tty-entry').last()).toContainText('withheld');
  await expect(page.locator('.problem-count, .tty-why')).toHaveCount(0);
  await button(page, 'Give up').click();
  await button(page, 'Show the solution').click();
  await expect(page.locator('.labs-debrief .causes')).toContainText('has no ready endpoints');
  await expect(button(page, '1 problem')).toBeVisible();
  await enter(page, 'orrery why 1');
  await expect(page.locator('.tty-entry').last()).toContainText('has no ready endpoints');
  await button(page, 'Show it on the map').click();
  await expect(page.locator('.map-drawing [data-entity="cause/0"]')).toBeVisible();
});
