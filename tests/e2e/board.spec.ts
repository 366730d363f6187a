import type { Page } from '@playwright/test';
import { formatLink } from '../../src/protocols/link/link';
import { BOARD_SCENARIO } from '../support/boardScenario';
import { nightlyUnless } from '../support/nightly';
import { expect, expectAccessible, open, snapshot, test } from './support/test';

async function openBoard(page: Page, theme: 'light' | 'dark' | 'projector'): Promise<void> {
  const route = { kind: 'custom', document: BOARD_SCENARIO } as const;
  await open(page, await formatLink({ route, view: { t: 8e6, lang: 'en', theme } }));
}

test('the scheduler board explains a decision, by pointer and by keyboard', async ({ page }) => {
  await openBoard(page, 'light');
  const why = page.locator('.ng-why');
  const button = (name: string) =>
    page.locator('.opened').getByRole('button', { name }).and(page.locator('button'));

  await test.step('each message fragment highlights as many nodes as it counts, and a node highlights its fragments', async () => {
    await button('Earlier attempt').click();
    // The board scrolls, which would move a row under the pointer.
    await page.mouse.move(0, 0);
    const fragments = page.locator('[data-fragment]');
    await expect(fragments).toHaveCount(8);
    for (const fragment of await fragments.all()) {
      await fragment.focus();
      await expect(fragment).toHaveAttribute('data-lit', 'true');
      const count = Number.parseInt((await fragment.textContent()) ?? '', 10);
      await expect(page.locator('[data-node][data-lit=true]')).toHaveCount(count);
    }
    for (const key of ['Tab', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'End', 'ArrowLeft'])
      await page.keyboard.press(key);
    await expect(page.locator('[data-fragment][data-lit=true]')).toHaveText([
      '1 Insufficient memory',
      '2 Insufficient cpu',
      '3 No preemption victims found for incoming pod',
    ]);
    await expect(why).toContainText('node-a2, InterPodAffinity: Not run: NodeResourcesFit');
    // The grid handled the arrow keys, so the timeline did not move.
    expect((await snapshot(page)).at).toBe(8e6);
    await expectAccessible(page);
    await button('go to 5.').click();
    await button('Queue').click();
    await expect(page.locator('[data-queue=unschedulable]')).toContainText('checkout-2');
  });

  await test.step('it closes to the cluster map, and follows the selection', async () => {
    await page.getByRole('combobox', { name: 'Pod' }).selectOption('default/db-2');
    await button('Whole cluster').click();
    await expect(page.locator('#stage [data-panel]')).toHaveAttribute('data-panel', 'cluster');
    await page.locator('[data-entity="open/scheduler"]').press('Enter');
    await page.getByRole('button', { name: 'Details' }).click();
    await expect(page.getByRole('combobox', { name: 'Pod' })).toHaveValue('default/db-2');
  });
});

for (const theme of ['light', 'dark', 'projector'] as const)
  test(
    `every view of the board is accessible: ${theme}`,
    nightlyUnless(theme === 'dark'),
    async ({ page }) => {
      test.slow();
      await openBoard(page, theme);
      const views = {
        Filters: '.ng-matrix',
        Topology: '.board-tree',
        Scoring: '.ng-brief',
        Profiles: '.board-both',
      };
      for (const [name, view] of Object.entries(views)) {
        await page.getByRole('button', { name, exact: true }).click();
        await page.locator(view).press('ArrowDown');
        await expectAccessible(page);
      }
    },
  );

test('a typed scoring rule survives switching to the queue tab', async ({ page }) => {
  await open(page, '#/s/score?ed=44ce1382&t=10s&free=1&tab=scoring&lang=en');
  const rule = page.locator('[data-form="scoring"] textarea');
  await rule.fill("node.name == 'node-1' ? 100 : 0");
  for (const name of ['Queue', 'Scoring'])
    await page.getByRole('button', { name, exact: true }).click();
  await expect(rule).toHaveValue(/node-1/);
  await expect(page.locator('.board-trial [role="status"]')).toContainText('node-1');
});

test('a link to the placement view opens the nodes with their pods', async ({ page }) => {
  await open(page, '#/s/replicas-heal?t=5s&free=1&p=placement&tab=packing&lang=en');
  await expect(page.locator('[data-panel=placement] [data-entity^="node/"]')).toHaveCount(3);
});

test('a pod becomes Pending by keyboard, and its verdicts say why', async ({ page }) => {
  await open(page, '#/s/try-placement?lang=en&rate=2');
  await page.getByRole('slider', { name: 'It requests' }).press('End');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  const pod = page.locator('.bins [data-entity="pod/default/shop-1"]');
  await expect(pod).toContainText('Pending: no room');
  await page.locator('[data-entity="verdict/node-a"]').click();
  await expect(page.locator('.bins-why')).toContainText('NodeResourcesFit');
  await expectAccessible(page);
});

test('on a phone, a card deletes a pod, which ends its selection', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '#/s/try-cluster?p=placement&lang=en');
  await expect(page.locator('.bins [data-handle]')).toHaveCount(6);
  await page.locator('.bins [data-entity^="pod/"]').first().click();
  await expect(page.locator('.bins [data-entity^="pod/"].lit')).toHaveCount(1);
  await page.locator('.thing-card').getByRole('button', { name: 'Delete it' }).click();
  await expect(page.locator('.bins [data-entity^="pod/"].lit')).toHaveCount(0);
});
