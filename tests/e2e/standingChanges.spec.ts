/** A change made inside one component keeps a mark in the other views, and a press reverses it. */

import type { Page } from '@playwright/test';
import { holdMotion, resumeMotion } from './support/fastClock';
import { expect, open, reduceMotion, test } from './support/test';

const getHandle = (page: Page, key: string) => page.locator(`.home-live [data-handle^="${key}"]`);

async function openComponent(page: Page, name: string): Promise<void> {
  const card = page.locator(`.home-live [data-entity="open/${name}"]`).first();
  await card.click({ position: { x: 20, y: 14 } });
  await expect(page.locator('.opened-frame')).toBeVisible();
}

test('on a phone, changes stay in view, fold, and are reversed', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await reduceMotion(page);
  await holdMotion(page);
  await open(page, '#/?lang=en');
  for (const name of ['node-c', 'node-b', 'scheduler']) {
    await getHandle(page, `power/${name}`).click();
    await expect(page.locator('.home-live .step-sentence')).toContainText(name);
  }
  await resumeMotion(page);
  await openComponent(page, 'cloud-controller-manager');
  await getHandle(page, 'outage/cloud').click();
  await page.locator('.opened > .btn').click();
  await expect(getHandle(page, 'reverse/')).toHaveAccessibleName(/^Reverse: Cloud outage/);

  await openComponent(page, 'apiserver');
  const list = page.getByRole('region', { name: 'What has been changed' });
  await getHandle(page, 'changes/').press('Enter');
  await expect(list).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(list).toHaveCount(0);
  await expect(getHandle(page, 'changes/')).toBeFocused();
  await getHandle(page, 'changes/').click();
  await list.getByRole('button', { name: /node-c is off/ }).click();
  await expect(getHandle(page, 'changes/')).toHaveCount(0);
  await expect(getHandle(page, 'reverse/')).toHaveCount(3);

  await getHandle(page, 'reverse/outage/cloud').press('Enter');
  await expect(getHandle(page, 'reverse/outage/cloud')).toHaveCount(0);
});
