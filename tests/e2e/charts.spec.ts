/** The statecharts inside the opened components of the map. */

import { readFileSync } from 'node:fs';
import { createChartsLink } from '../support/chartsLesson';
import { downloadFromShare } from './support/share';
import { expect, expectAccessible, open, test } from './support/test';

test('the chart says why a paused Deployment scales and a StatefulSet waits', async ({ page }) => {
  // In a smaller window, the chart begins with only its path.
  await page.setViewportSize({ width: 1500, height: 920 });
  await open(page, `${await createChartsLink()}?free=1&t=9s&p=cluster&lang=en`);
  await page.locator('[data-entity="open/controller-manager"]').click();
  await page.getByRole('button', { name: 'Details' }).click();
  await page.locator('.kit-component[data-entity="worker"]').press('Enter');
  const panel = page.locator('[data-panel="reconcile"]');
  const state = (id: string) => panel.locator(`[data-entity="state/${id}"]`);
  await expect(panel.getByLabel('Object', { exact: true })).toHaveValue('default/web');

  // The next reconcile follows the change from two replicas to four.
  await panel.getByRole('button', { name: 'Next reconcile' }).press('Enter');
  await expect(panel.getByRole('button', { name: /^paused\? Yes\./ })).toContainText(/4\s*desired/);
  await expect(state('scale')).toHaveAccessibleName(/On the path\.$/);
  await expect(state('rolloutRolling')).toHaveAccessibleName(/Not on the path\.$/);
  await expect(panel.locator('[data-entity="call/scale/0"]')).toHaveText('PUT replicasets → 200');
  await panel.getByRole('button', { name: 'Previous reconcile' }).press('Enter');
  await expect(panel.locator('[data-entity="call/scale/0"]')).toHaveCount(0);

  const download = await downloadFromShare(page, 'Statechart for XState: deployment: JSON');
  const machine = JSON.parse(readFileSync(await download.path(), 'utf8'));
  expect(Object.keys(machine.states)).toContain('rolloutRolling');

  await panel.getByLabel('Controller', { exact: true }).selectOption('statefulset-controller');
  await expect(state('waitForPod')).toHaveAccessibleName(/On the path\.$/);
  await expect(state('createPod')).toHaveAccessibleName(/Not on the path\.$/);
  await expect(panel.locator('.chart-path-drawing')).toBeInViewport({ ratio: 0.99 });
  await state('processInOrder').focus();
  for (let guard = 0; guard < 4; guard += 1) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(panel.locator('[aria-live]')).toContainText(
    'db-1 is not created until db-0 is running and ready',
  );
  await expectAccessible(page);
});
