import { expect, expectAccessible, open, ready, test } from './support/test';

const inspector = '[data-panel="inspector"]';

test('a pod that is clicked says why it stands on its node, and leads to that moment', async ({
  page,
}) => {
  await open(page, '#/s/replicas-heal?t=12s&mode=explore');
  const pod = page.locator('.cluster-drawing .pod.ready').first();
  const id = (await pod.getAttribute('data-entity')) ?? '';
  await pod.click();
  const card = page.locator(`${inspector} article[data-entity="${id}"]`);
  const why = card.locator('[data-why^="pod"]');
  await expect(why.getByRole('heading')).toHaveText(/^Why on node-[abc]\?$/);
  const node = ((await why.getByRole('heading').textContent()) ?? '').slice('Why on '.length, -1);
  await expect(why).toContainText(`${id.split('/').at(-1)} goes to ${node}`);
  // The map, the scheduler and the object itself say the same.
  await expect(card.locator('[data-field="Node"] dd')).toHaveText(node);
  await expectAccessible(page);
  await why.getByRole('button').first().click();
  await expect(page.locator(`${inspector} article[data-event] h2`)).toHaveText(
    new RegExp(`${id.slice('pod/'.length)} → ${node}`),
  );
});

test('while nothing is selected the objects are listed, and lead to their cards', async ({
  page,
}) => {
  await open(page, '#/s/replicas-heal?t=12s&mode=explore');
  const row = page.locator(inspector).getByRole('button', { name: /^web \d of 3 ready$/ });
  await row.click();
  await expect(page.locator(`${inspector} article`)).toHaveAttribute(
    'data-entity',
    'replicaset/default/web',
  );
  await expect(page.locator('.cluster-drawing .record.selected')).toContainText('ReplicaSet');
  await page.keyboard.press('Escape');
  await expect(row).toBeVisible();
});

test('a right click on a node offers what can be done to it, and does it', async ({ page }) => {
  await open(page, '#/s/replicas-heal?t=12s&mode=explore');
  const node = page.locator('.cluster-drawing [data-entity="kubelet/node-a"]');
  await node.dispatchEvent('contextmenu', { clientX: 900, clientY: 200 });
  const menu = page.locator('[data-menu="kubelet/node-a"]');
  await expect(menu.getByRole('button')).toHaveText([
    'Stop',
    'Pause',
    'Isolate',
    'Delete',
    'Cordon',
    'Drain',
  ]);
  await menu.getByRole('button', { name: 'Cordon' }).click();
  await expect(menu).toBeHidden();
  await expect(page.locator('.last-line')).toContainText('kubectl cordon node-a');
  await ready(page);
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.last-line')).toContainText('node/node-a cordoned');
  await expect(node).toHaveClass(/cordoned/);
});

test('a node that is isolated has a cross on its line, which leads to the link', async ({
  page,
}) => {
  await open(page, '#/s/apply-journey?t=28s&mode=explore');
  const node = page.locator('.cluster-drawing [data-entity="kubelet/node-a"]');
  await node.dispatchEvent('contextmenu', { clientX: 900, clientY: 200 });
  await page.locator('[data-menu]').getByRole('button', { name: 'Isolate' }).click();
  await page.locator('.cluster-drawing').getByRole('button', { name: 'node-a is cut off' }).click();
  await expect(page.locator(`${inspector} h2`)).toHaveText(/node-a ↔|↔ node-a/);
});

test('a manifest that is written by hand is applied; what is no YAML says so in its line', async ({
  page,
}) => {
  await open(page, '#/s/replicas-heal?t=12s&mode=explore');
  await page.locator('summary', { hasText: 'Apply' }).click();
  const form = page.locator('[data-form="apply"]');
  const text = form.getByRole('textbox');
  const manifest = await text.inputValue();
  await text.fill(manifest.replace('kind: Deployment', 'kind:Deployment'));
  await form.getByRole('button').click();
  await expect(form.getByRole('alert')).toContainText('Line 2: ');
  await text.fill(manifest);
  await form.getByRole('button').click();
  await expect(page.locator('.last-line')).toContainText('kubectl apply -f -');
  await ready(page);
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.last-line')).toContainText('deployment.apps/shop created');
});

test('an API server is restarted from its card with a bad flag, and says why it stays down', async ({
  page,
}) => {
  await open(page, '#/s/replicas-heal?t=12s&mode=explore');
  await page.locator('.cluster-drawing [data-entity="apiserver/apiserver"]').first().click();
  await page.locator('[data-fold=options] > summary').click();
  await page.getByLabel('--authorization-mode').fill('Foo');
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Restart with these' }).click();
  await expect(page.locator('.setting.edited')).toHaveCount(0);
  await ready(page);
  await page.evaluate(() => window.orrery?.seek({ at: 14e6 }));
  await expect(page.locator('.server-failure')).toContainText('"Foo" is not a valid mode');
});
