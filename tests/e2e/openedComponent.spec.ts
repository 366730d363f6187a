/** A component of the home page's cluster opens in place, and a pressed thing shows its card. */

import type { Page } from '@playwright/test';
import { holdMotion, playUntil, speedUpMotion } from './support/fastClock';
import { expect, open, reduceMotion, test, waitUntilReady } from './support/test';
import { holdWorker } from './support/workspace';

const find = (page: Page, selector: string) => page.locator(`.home-live ${selector}`).first();
const getHandle = (page: Page, key: string) => find(page, `[data-handle="${key}"]`);

async function openComponent(page: Page, name: string): Promise<void> {
  await find(page, `[data-entity="open/${name}"]`).click({ position: { x: 20, y: 14 } });
  await expect(page.locator('.opened-frame')).toBeVisible();
}

/** Needs held motion. Each press is awaited, because presses that pile up would pass the words. */
async function stepUntil(page: Page, words: string): Promise<void> {
  async function step(): Promise<string | null> {
    await page.locator('#stage').press('ArrowRight');
    await waitUntilReady(page);
    return page.locator('.home-live').textContent();
  }
  await expect.poll(step, { intervals: [0] }).toContain(words);
}

test('in the opened etcd, + on the shop changes a key, and the link opens there', async ({
  reloading: page,
}) => {
  await holdMotion(page);
  await open(page, '#/?lang=en');
  await openComponent(page, 'etcd');
  await expect(page.locator('.opened-keys')).toContainText('wants 3');
  await getHandle(page, 'increase/shop').click();
  await stepUntil(page, 'wants 4');
  await expect(page).toHaveURL(/p=raft/);
  await page.reload();
  await expect(page.locator('.opened-keys')).toContainText('wants 4');
});

test('Details opens inside the frame, and leaves the controls and the statechart in place', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 800 });
  await reduceMotion(page);
  await open(page, '#/?lang=en');
  const details = page.getByRole('button', { name: 'Details' });
  const places = new Set<string>();
  for (const name of [
    'etcd',
    'scheduler',
    'apiserver',
    'controller-manager',
    'cloud-controller-manager',
  ]) {
    await openComponent(page, name);
    const power = page.locator(`[data-handle="power/${name}"]`);
    for (const content of ['.opened-details', '.opened-picture']) {
      await details.press('Enter');
      await expect(find(page, `${content} :is(svg, [role="grid"])`)).toBeVisible();
      await expect(details).toBeFocused();
      await expect(power).toHaveCount(1);
      const parts = ['.opened-frame', '.map-title-bar svg', '.opened-toggle', '.stage-companion'];
      const [frame, button, ...fixed] = await Promise.all(
        parts.map((part) => find(page, part).boundingBox()),
      );
      // The power button is in the frame's corner.
      places.add(JSON.stringify([Math.round(button.x - frame.x), button.y, fixed]));
    }
  }
  expect([...places]).toHaveLength(1);
});

test('Escape and Back close a component, and the run keeps its touches', async ({ page }) => {
  await open(page, '#/?lang=en');
  await getHandle(page, 'increase/shop').click();
  const command = page.locator('.latest-command');
  for (const close of [() => page.keyboard.press('Escape'), () => page.goBack()]) {
    await openComponent(page, 'scheduler');
    await expect(page).toHaveURL(/p=placement/);
    await close();
    await expect(page.locator('.opened-frame')).toBeHidden();
    await expect(page).not.toHaveURL(/p=placement/);
    await expect(command).toContainText('--replicas=4');
  }
});

test('a member is read from its card with the keyboard, and Escape closes only the card', async ({
  page,
}) => {
  await holdMotion(page);
  await open(page, '#/?lang=en');
  await openComponent(page, 'etcd');
  const card = page.getByRole('region', { name: 'e2, a member of etcd' });
  const member = find(page, '.kit-member[data-entity="etcd/e2"]');
  await member.click();
  await expect(card).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(card).toBeHidden();
  await expect(page.locator('.opened-frame')).toBeVisible();
  await member.click();
  await card.getByRole('button', { name: 'Read here' }).press('Enter');
  await expect(card).toBeHidden();
  await stepUntil(page, 'A majority has confirmed the leader');
});

test('the scheduler’s picture adds a node, and a score unfolds into its plugins', async ({
  page,
}) => {
  await holdMotion(page);
  await open(page, '#/?lang=en');
  await openComponent(page, 'scheduler');
  await page.getByRole('button', { name: 'Add node-d to the cluster' }).click();
  await stepUntil(page, 'node-d');
  await getHandle(page, 'increase/shop').click();
  await stepUntil(page, '›');
  await find(page, '[data-entity^="verdict/"]:has-text("›")').click();
  await expect(find(page, '[data-entity$="/NodeResourcesFit"]').first()).toContainText('Resources');
});

test('Bob’s request stops at its gate, until a switch lets it through', async ({ page }) => {
  await holdMotion(page);
  await open(page, '#/?lang=en');
  await find(page, '[data-entity="open/controller-manager"]').focus();
  const server = find(page, '[data-entity="open/apiserver"]');
  for (let i = 0; i < 2 && !(await server.evaluate((it) => it.matches(':focus'))); i += 1)
    await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  const send = page.getByRole('button', { name: 'Send', exact: true });
  await send.click();
  await stepUntil(page, '403 Forbidden');
  const release = await holdWorker(page);
  await getHandle(page, 'rule/authorization').press('Enter');
  // The request waits until the rule holds, even if the worker has yet to hear of the switch.
  await send.click();
  await release();
  await expect(getHandle(page, 'send')).toHaveText('Waits…');
  await playUntil(page, '.home-live', 'to scheduler, controllers');
  await speedUpMotion(page);
  await expect(page.locator('[data-try="bobStored"]')).toHaveAttribute('data-done', 'true');
});

test('without motion, a request that waits for its rule is sent too', async ({ page }) => {
  await reduceMotion(page);
  await holdMotion(page);
  await open(page, '#/s/try-cluster?lang=en&p=gates');
  await getHandle(page, 'rule/authorization').click();
  await getHandle(page, 'send').click();
  await speedUpMotion(page);
  await expect(page.locator('[data-try="bobStored"]')).toHaveAttribute('data-done', 'true');
});

test('the controllers’ picture turns to an added Job, and the cloud’s gets a machine', async ({
  page,
}) => {
  await holdMotion(page);
  await open(page, '#/?lang=en');
  await openComponent(page, 'controller-manager');
  await page.getByLabel('+ Add an object').selectOption('job');
  await stepUntil(page, 'so the Job is complete');
  await page.getByRole('radio', { name: 'The Job controller creates a pod' }).click();
  await expect(find(page, '[data-entity="job/default/report"]')).toBeVisible();
  await expect(page.locator('[data-statechart="job"]')).toBeVisible();
  await find(page, '[data-entity="open/cloud-controller-manager"]').click();
  await getHandle(page, 'add-machine').click();
  await stepUntil(page, 'node-d is a Node with a route');
  await expect(find(page, '[data-entity="route/node-d"]')).toContainText(/10\.244|^route/);
});

test('a press on Bob leads to the choice of who asks', async ({ page }) => {
  await open(page, '#/?lang=en');
  await openComponent(page, 'apiserver');
  await getHandle(page, 'sender').click();
  await expect(find(page, '.opened-controls select')).toBeFocused();
});

test('an empty case of PACELC has no outline that makes it look like a button', async ({
  page,
}) => {
  await open(page, '#/s/try-partition?lang=en');
  const blank = page.locator('.pacelc-case[data-filled="false"]').first();
  await expect(blank).toHaveCSS('border-top-color', 'rgba(0, 0, 0, 0)');
});

test('a controller that is left out has one switch', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '#/s/try-cluster?p=loops&lang=en');
  await page.locator('[data-handle="leave/deployment"]').click();
  await expect(page.locator('.opened')).toContainText('left out');
  await expect(page.locator('[data-handle="reverse/leftOut/deployment"]')).toHaveCount(0);
});
