import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { downloadFromShare } from './support/share';
import { expect, expectAccessible, open, snapshot, test } from './support/test';
import { openTab, showLastStep } from './support/workspace';

const diagram = (page: Page) =>
  page.getByRole('group', { name: /^Sequence diagram|시퀀스 다이어그램/ });

async function download(page: Page, format: string): Promise<string> {
  const file = await downloadFromShare(page, new RegExp(`^The life of .*: ${format}$`));
  return readFile(await file.path(), 'utf8');
}

test('a typed Deployment gets its pods, which can be followed and exported', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, '#/s/playground?lang=en');
  await page.locator('[data-console] textarea').fill('kubectl create deployment web --image=nginx');
  await page.locator('[data-console] textarea').press('Enter');
  await showLastStep(page);
  await openTab(page, 'Activity');
  const feed = page.getByRole('list', { name: 'Activity' });
  await expect(feed).toContainText(/reported web-\S+ Ready/);

  await page.locator('.map [data-entity^="pod/default/web"]').first().click({ button: 'right' });
  await page.locator('.pointer-menu').getByRole('button', { name: 'Follow' }).click();
  await expect(page.getByRole('heading', { name: /^The life of pod\/web-/ })).toBeFocused();
  await expect(page).toHaveURL(/seq=pod\/default\/web-/);
  const rows = diagram(page).getByRole('button');
  await expect(rows.nth(1)).toHaveAccessibleName(/The scheduler picked .* \+ nodeName: node-/);
  await expectAccessible(page);

  await openTab(page, 'Activity');
  await rows.first().click();
  await expect(feed.getByRole('listitem').first()).toContainText('so it created web');
  const { step } = await snapshot(page);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(rows.nth(1)).toHaveClass(/is-current/);
  expect((await snapshot(page)).step).toBeGreaterThan(step);

  expect(await download(page, 'Mermaid')).toContain('scheduler->>apiserver: POST pods/binding');
  expect(await download(page, 'SVG')).toMatch(/^<svg .*scheduler.*POST pods\/binding/s);
  await page.keyboard.press('Escape');
  await expect(page.locator('.map')).toBeVisible();
});

test('a link opens the diagram of a Deployment on a phone, in Korean', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/s/node-dies?ed=1920a349&lang=ko&free=1&seq=deployment/default/web');
  await expect(
    diagram(page).getByRole('button', { name: /레플리카셋을 만들었어요/ }),
  ).toBeVisible();
  await expect(diagram(page).getByRole('button', { name: /축출했어요/ })).toBeAttached();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  const box = await diagram(page).boundingBox();
  expect(box?.x).toBeGreaterThanOrEqual(0);
  expect(Number(box?.x) + Number(box?.width)).toBeLessThanOrEqual(390);
  await diagram(page).getByRole('button').first().hover();
  // The diagram may gain rows after one turn of the wheel, while the run is still computed.
  await expect(async () => {
    await page.mouse.wheel(0, 100_000);
    await expect(diagram(page).locator('.kit-row').last()).toBeInViewport({ timeout: 2_000 });
  }).toPass({ timeout: 30_000 });
});
