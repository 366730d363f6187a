import type { Page } from '@playwright/test';
import type { NetworkView } from '../../src/sim/base/network/types';
import { nightlyUnless } from '../support/nightly';
import { createShortLabLink } from './support/links';
import { expect, expectAccessible, getFingerprint, open, SIZES, test } from './support/test';
import { chooseFromMenu } from './support/workspace';

/** Before any partition. */
const UNPARTITIONED = '#/s/cap-side-by-side?ed=78fd8537&t=5s&free=1';
const SHORT = `${await createShortLabLink()}?t=5s&free=1`;
const LATER = 7_000_000;
const STRIP = 'svg.cap-stores';
const TOOLS = '.net-tools';
const PANEL = '[data-panel="network"]';
const THREE_AND_TWO = [
  ['n1', 'n2', 'n3'],
  ['n4', 'n5'],
];

async function getNetwork(page: Page): Promise<NetworkView> {
  await page.evaluate(() => window.orrery?.settled());
  return page.evaluate(() => {
    const shown = window.orrery?.snapshot() as { objects: Record<string, NetworkView> } | undefined;
    const found = shown?.objects.network;
    if (found === undefined) throw new Error('there is no network');
    return found;
  });
}

const sides = async (page: Page) => (await getNetwork(page)).sides.map(({ members }) => members);

async function getLinkActions(page: Page): Promise<string> {
  await expect.poll(() => page.url()).toContain('a=');
  return new URL(page.url().replace('#', '')).searchParams.get('a') ?? '';
}

/** Gets the center of a node in the first store's row, in page coordinates. */
async function getNodeCenter(page: Page, name: string): Promise<{ x: number; y: number }> {
  const box = await page.locator(`${STRIP} [data-entity="lab/etcd/${name}"] .body`).boundingBox();
  if (box === null) throw new Error(`${name} is not drawn`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

async function stroke(page: Page, points: readonly { x: number; y: number }[]): Promise<void> {
  const [first = { x: 0, y: 0 }, ...rest] = points;
  await page.mouse.move(first.x, first.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 5 });
  await page.mouse.up();
}

async function openCutTool(page: Page): Promise<void> {
  await open(page, SHORT);
  await page.keyboard.press('Alt+x');
  await expect(page.locator(TOOLS)).toBeVisible();
}

async function getCutResult(page: Page): Promise<{ later: string; actions: string }> {
  await expect.poll(() => sides(page)).toEqual(THREE_AND_TWO);
  const actions = await getLinkActions(page);
  await page.evaluate((at) => window.orrery?.seek({ at }), LATER);
  return { later: await getFingerprint(page), actions };
}

/** Gets a vertical line between two nodes. */
async function getLineBetween(page: Page, left: string, right: string) {
  const [a, b] = [await getNodeCenter(page, left), await getNodeCenter(page, right)];
  const x = (a.x + b.x) / 2;
  return [
    { x, y: Math.min(a.y, b.y) - 20 },
    { x, y: Math.max(a.y, b.y) + 20 },
  ];
}

test('a line, a lasso, taps and keys create the same partition, in every store', async ({
  page,
}) => {
  test.slow();
  await openCutTool(page);
  await stroke(page, await getLineBetween(page, 'n3', 'n4'));
  const byLine = await getCutResult(page);
  await expect(page.locator('.cap-stores .kit-link[aria-label*=", cut"]')).toHaveCount(12);

  await openCutTool(page);
  const [four, five] = [await getNodeCenter(page, 'n4'), await getNodeCenter(page, 'n5')];
  await stroke(page, [
    { x: four.x - 26, y: four.y - 40 },
    { x: five.x + 26, y: five.y - 40 },
    { x: five.x + 26, y: five.y + 40 },
    { x: four.x - 26, y: four.y + 40 },
    { x: four.x - 26, y: four.y },
  ]);
  expect(await getCutResult(page)).toEqual(byLine);

  await openCutTool(page);
  for (const name of ['n5', 'n4']) {
    const { x, y } = await getNodeCenter(page, name);
    await page.mouse.click(x, y);
  }
  await page.getByRole('button', { name: 'Cut off n4, n5' }).click();
  expect(await getCutResult(page)).toEqual(byLine);

  await openCutTool(page);
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute('data-entity'));
  await expect.poll(focused).toBe('lab/etcd/n1');
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'Space', 'ArrowRight', 'Space'])
    await page.keyboard.press(key);
  await page.keyboard.press('Enter');
  expect(await getCutResult(page)).toEqual(byLine);
});

test('groups follow the line wherever it is drawn, and a second partition replaces the first', async ({
  page,
}) => {
  test.slow();
  await openCutTool(page);
  const [top, bottom] = await getLineBetween(page, 'n1', 'n2');
  // Drawn upwards: the same groups.
  await stroke(page, [bottom, top] as { x: number; y: number }[]);
  await expect.poll(() => sides(page)).toEqual([['n1'], ['n2', 'n3', 'n4', 'n5']]);
  await page.keyboard.press('Alt+x');
  await expect(page.locator(TOOLS)).toBeVisible();
  await stroke(page, await getLineBetween(page, 'n4', 'n5'));
  await expect.poll(() => sides(page)).toEqual([['n1', 'n2', 'n3', 'n4'], ['n5']]);
  await chooseFromMenu(page, 'Break', 'Heal the network');
  await expect.poll(() => sides(page)).toEqual([]);
  await page.keyboard.press('Control+z');
  await expect.poll(() => sides(page)).toEqual([['n1', 'n2', 'n3', 'n4'], ['n5']]);
});

test('Alt cuts one direction only, and a link has its own card', async ({ page }) => {
  test.slow();
  await openCutTool(page);
  await page.keyboard.down('Alt');
  await stroke(page, await getLineBetween(page, 'n4', 'n5'));
  await page.keyboard.up('Alt');
  // For a downward stroke, the stroke's right-hand side is the left of the page.
  await expect
    .poll(async () => (await getNetwork(page)).cuts.map(({ from, to }) => `${from}>${to}`).sort())
    .toEqual(['n1>n5', 'n2>n5', 'n3>n5', 'n4>n5']);
  await page.locator(`${STRIP} [data-entity="link/n1-n2"]`).first().dispatchEvent('click');
  const sheet = page.locator('.inspector');
  await expect(sheet).toBeVisible();
  await sheet.getByRole('button', { name: 'Cut n2 to n1' }).click();
  await expect
    .poll(async () => (await getNetwork(page)).cuts.map(({ from, to }) => `${from}>${to}`))
    .toContain('n2>n1');
});

test('a network preset is applied like any other action', async ({ page }) => {
  await open(page, SHORT);
  await chooseFromMenu(page, 'Change', 'Set the distances', 'Regions');
  await expect
    .poll(async () =>
      (await getNetwork(page)).links.find(({ from, to }) => from === 'n1' && to === 'n5'),
    )
    .toMatchObject({ latency: { kind: 'constant', value: 40_000 } });
  expect((await getNetwork(page)).links.find(({ to }) => to === 'n2')).toMatchObject({
    latency: { kind: 'constant', value: 500 },
  });
});

for (const { name, width, height } of SIZES)
  test(
    `the network of a consistency lab fits and is accessible at ${name}`,
    nightlyUnless(name === 'projector'),
    async ({ page }) => {
      test.slow();
      await page.setViewportSize({ width, height });
      await open(page, `${UNPARTITIONED}${name === 'projector' ? '&theme=projector' : ''}`);
      await chooseFromMenu(page, 'More', 'Network');
      await chooseFromMenu(page, 'Break', 'Draw a partition');
      await expect(page.locator(`${PANEL} .net-tools`)).toBeVisible();
      if (name !== 'phone') await expectAccessible(page);
      const wide = await page.evaluate(
        () => document.documentElement.scrollWidth - window.innerWidth,
      );
      expect(wide).toBeLessThanOrEqual(0);
    },
  );
