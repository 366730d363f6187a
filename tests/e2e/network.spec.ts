import type { Page } from '@playwright/test';
import type { NetworkView } from '../../src/sim/base/network/types';
import { nightlyUnless } from '../support/nightly';
import {
  expect,
  expectAccessible,
  getFingerprint,
  open,
  openAsNewVisitor,
  SIZES,
  snapshot,
  test,
} from './support/test';
import { chooseFromMenu } from './support/workspace';

/** A leader is established, and there is no partition yet. */
const UNPARTITIONED = '#/s/first-election?t=3s&p=net';
const LATER = 4_800_000;
const TWO_AND_THREE = [
  ['e1', 'e2'],
  ['e3', 'e4', 'e5'],
];
const panel = '[data-panel="network"]';

async function getNetwork(page: Page): Promise<NetworkView> {
  await page.evaluate(() => window.orrery?.settled());
  return page.evaluate(() => {
    const snapshot = window.orrery?.snapshot() as
      | { objects: Record<string, NetworkView> }
      | undefined;
    const found = snapshot?.objects.network;
    if (found === undefined) throw new Error('there is no network');
    return found;
  });
}

async function sides(page: Page): Promise<readonly (readonly string[])[]> {
  return (await getNetwork(page)).sides.map(({ members }) => members);
}

/** Gets the encoded actions from the link. */
async function getLinkActions(page: Page): Promise<string> {
  await expect.poll(() => page.url()).toContain('a=');
  return new URL(page.url().replace('#', '')).searchParams.get('a') ?? '';
}

/** Gets the fingerprint at a much later time, and the actions in the link. */
async function getCutResult(page: Page): Promise<{ later: string; actions: string }> {
  await expect.poll(() => sides(page)).toEqual(TWO_AND_THREE);
  const actions = await getLinkActions(page);
  await page.evaluate((at) => window.orrery?.seek({ at }), LATER);
  return { later: await getFingerprint(page), actions };
}

async function openCutting(page: Page): Promise<void> {
  await open(page, UNPARTITIONED);
  await page.keyboard.press('Alt+x');
  await expect(page.locator(`${panel} .net-tools`)).toBeVisible();
}

/** Drags across a ring of five. A point is in units in which e1 is (0, 0), e2's x is 1 and e3's y is 1. */
async function stroke(page: Page, drawing: string, points: readonly (readonly [number, number])[]) {
  const locate = async (name: string) => {
    const box = await page.locator(`${drawing} [data-entity="etcd/${name}"] .body`).boundingBox();
    if (box === null) throw new Error(`${name} is not drawn`);
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  };
  const [e1, e2, e3] = await Promise.all([locate('e1'), locate('e2'), locate('e3')]);
  const at = ([x, y]: readonly [number, number]) =>
    [e1.x + x * (e2.x - e1.x), e1.y + y * (e3.y - e1.y)] as const;
  const [first = [0, 0] as const, ...rest] = points;
  await page.mouse.move(...at(first));
  await page.mouse.down();
  for (const point of rest) await page.mouse.move(...at(point), { steps: 6 });
}

const LINE = [
  [-0.7, 0.1],
  [1.05, 0.8],
] as const;

async function cutByLine(page: Page): Promise<void> {
  await openCutting(page);
  await stroke(page, `${panel} svg.net-canvas`, LINE);
  const letters = page.locator(`${panel} [data-letter="A"]`);
  await expect(letters).toHaveCount(2);
  await expect(page.locator(`${panel} .net-hint`)).toHaveText('e1, e2 | e3, e4, e5');
  await page.mouse.up();
}

async function cutByKeys(page: Page): Promise<void> {
  await openCutting(page);
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute('data-entity'));
  await expect.poll(focused).toBe('etcd/e1');
  await page.keyboard.press('Space');
  await page.keyboard.press('ArrowRight');
  expect(await focused()).toBe('etcd/e2');
  await page.keyboard.press('Space');
  await page.keyboard.press('Enter');
}

test('a line on the canvas or the ring, a lasso, taps and keys create the same partition', async ({
  page,
}) => {
  await cutByLine(page);
  const byLine = await getCutResult(page);

  // A mouse needs no tool.
  await open(page, '#/s/first-election?t=3s');
  await stroke(page, 'svg.raft-ring', [LINE[1], LINE[0]]);
  await page.mouse.up();
  expect(await getCutResult(page)).toEqual(byLine);

  await openCutting(page);
  await stroke(page, `${panel} svg.net-canvas`, [...LINE, [1.15, -0.08], [-0.7, -0.08]]);
  await page.mouse.up();
  expect(await getCutResult(page)).toEqual(byLine);

  await openCutting(page);
  for (const name of ['e5', 'e3', 'e4'])
    await page.locator(`${panel} [data-entity="etcd/${name}"]`).click();
  await page.getByRole('button', { name: 'Cut off e3, e4, e5' }).click();
  expect(await getCutResult(page)).toEqual(byLine);

  await cutByKeys(page);
  expect(await getCutResult(page)).toEqual(byLine);
});

test('a partition can be undone, redone and shared in a link', async ({ page }) => {
  await open(page, UNPARTITIONED);
  const before = await getFingerprint(page);
  await cutByKeys(page);
  await expect.poll(() => sides(page)).toEqual(TWO_AND_THREE);
  // Redo returns to the instant of the undo, so the partition's steps must not move the cursor.
  const { at, step } = await snapshot(page);
  await page.evaluate((to) => window.orrery?.seek(to), { at, step });
  const cut = await getFingerprint(page);
  expect(cut).not.toBe(before);
  await getLinkActions(page);
  const link = page.url();
  await page.keyboard.press('Control+z');
  await expect.poll(() => sides(page)).toEqual([]);
  expect(await getFingerprint(page)).toBe(before);
  await page.keyboard.press('Control+Shift+z');
  await expect.poll(() => getFingerprint(page)).toBe(cut);
  await openAsNewVisitor(page, link);
  expect(await sides(page)).toEqual(TWO_AND_THREE);
});

test('a stroke that separates no members says so and does nothing; Escape cancels a stroke', async ({
  page,
}) => {
  await openCutting(page);
  await stroke(page, `${panel} svg.net-canvas`, [
    [-1, -0.08],
    [1, -0.08],
  ]);
  await page.mouse.up();
  await expect(page.locator(`${panel} .net-hint`)).toContainText('separates no members');
  await stroke(page, `${panel} svg.net-canvas`, LINE);
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect(page.locator(`${panel} .net-tools`)).toHaveCount(0);
  expect(await sides(page)).toEqual([]);
  expect(page.url()).not.toContain('a=');
});

test('a preset is one undo step, and a healed network stays healed', async ({ page }) => {
  await openCutting(page);
  await page.keyboard.press('Escape');
  await chooseFromMenu(page, 'Break', 'Degrade', 'Flapping');
  await expect.poll(async () => (await getNetwork(page)).flapping).toHaveLength(1);
  await expect(page.locator(`${panel} .net-head`)).toContainText('is flapping');
  await chooseFromMenu(page, 'Break', 'Heal the network');
  await expect.poll(async () => (await getNetwork(page)).flapping).toEqual([]);
  await page.keyboard.press('Control+z');
  await expect.poll(async () => (await getNetwork(page)).flapping).toHaveLength(1);
  await page.keyboard.press('Control+z');
  await expect.poll(async () => (await getNetwork(page)).flapping).toEqual([]);
  expect((await getNetwork(page)).links[0]?.latency).toEqual({
    kind: 'uniform',
    min: 10_000,
    max: 15_000,
  });
});

test('edits in the link table become an action in the URL', async ({ page }) => {
  await openCutting(page);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Individual links' }).click();
  const loss = page.getByRole('textbox', { name: 'loss, %, e1 → e2' });
  await loss.fill('150');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByRole('alert')).toContainText('from 0 to 100');
  await expect(loss).toBeFocused();
  await loss.fill('25');
  await page.getByRole('checkbox', { name: 'cut, e3 → e1' }).check();
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  const changed = async () => {
    const { links, cuts } = await getNetwork(page);
    const of = links.find(({ from, to }) => from === 'e1' && to === 'e2');
    return { loss: of?.loss, cuts };
  };
  const expected = { loss: 0.25, cuts: [{ from: 'e3', to: 'e1' }] };
  await expect.poll(changed).toEqual(expected);
  await getLinkActions(page);
  await openAsNewVisitor(page, page.url());
  expect(await changed()).toEqual(expected);
});

test('arrow keys reach every member and link, and only members while the cut tool is open', async ({
  page,
}) => {
  const reached = () =>
    page.evaluate((canvas) => {
      const found = new Set<string>();
      const visit = (id: string) => {
        if (found.has(id)) return;
        found.add(id);
        for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
          const mark = document.querySelector<SVGElement>(`${canvas} [data-entity="${id}"]`);
          mark?.focus();
          mark?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
          visit(document.activeElement?.getAttribute('data-entity') ?? '');
        }
      };
      visit('etcd/e1');
      return [...found];
    }, `${panel} svg.net-canvas`);
  await openCutting(page);
  expect(await reached()).toHaveLength(5);
  await page.keyboard.press('Escape');
  await expect(page.locator(`${panel} .net-tools`)).toHaveCount(0);
  expect(await reached()).toHaveLength(15);
});

test('a link can be selected, cut one way, and restored', async ({ page }) => {
  await openCutting(page);
  await page.keyboard.press('Escape');
  await page.locator(`${panel} [data-entity="link/e1-e3"]`).focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('e1 ↔ e3');
  await page.getByRole('button', { name: 'Cut e1 to e3' }).click();
  await expect.poll(async () => (await getNetwork(page)).cuts).toEqual([{ from: 'e1', to: 'e3' }]);
  const link = page.locator(`${panel} [data-entity="link/e1-e3"]`);
  await expect(link).toHaveAttribute('data-state', 'oneWay');
  await page.getByRole('button', { name: 'Reconnect e1 – e3' }).click();
  await expect.poll(async () => (await getNetwork(page)).cuts).toEqual([]);
  await page.getByRole('button', { name: 'Cut e1 – e3' }).click();
  await expect(link).toHaveAttribute('data-state', 'cut');
});

test('lost messages leave a cross where they were dropped', async ({ page }) => {
  await openCutting(page);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Individual links' }).click();
  await page.getByRole('textbox', { name: 'loss, %, all links' }).fill('100');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect.poll(async () => (await getNetwork(page)).links[0]?.loss).toBe(1);
  await page.evaluate(() => window.orrery?.seek({ at: 3_100_000 }));
  await page.getByRole('button', { name: 'Raft', exact: true }).click();
  await expect(page.locator('svg.raft-ring .dropped')).not.toHaveCount(0);
  expect((await getNetwork(page)).dropped).toBeGreaterThan(0);
});

for (const size of SIZES) {
  test.describe(`at ${size.width}×${size.height}`, nightlyUnless(size.name !== 'projector'), () => {
    test.use({
      viewport: { width: size.width, height: size.height },
      hasTouch: size.name === 'phone',
    });

    test('the network can be partitioned, and the cut tool is accessible', async ({ page }) => {
      const theme = size.name === 'projector' ? 'projector' : 'dark';
      await open(page, `${UNPARTITIONED}&theme=${theme}&lang=ko`);
      await page.keyboard.press('Alt+x');
      await expect(page.locator('.net-tools')).toBeVisible();
      const members = page.locator(`${panel} [data-layer="hosts"]`);
      for (const index of [0, 1]) {
        if (size.name === 'phone') await members.nth(index).tap();
        else await members.nth(index).click();
      }
      if (size.name !== 'phone') await expectAccessible(page);
      await page.getByRole('button', { name: 'e1, e2 끊기' }).click();
      await expect.poll(() => sides(page)).toEqual(TWO_AND_THREE);
      if (size.name === 'study') await expectAccessible(page);
      const isWide = () =>
        page.evaluate(() => document.documentElement.scrollWidth > window.innerWidth);
      expect(await isWide()).toBe(false);
    });
  });
}

test('the network of a partitioned run counts the dropped messages', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=2.92s');
  await chooseFromMenu(page, 'More', 'Network');
  await expect(page.locator(panel)).toBeVisible();
  await expect(page.locator(`${panel} tr[data-links="AB"] .dropped`)).toContainText('✕');
  const before = await snapshot(page);
  await page.getByRole('button', { name: 'Raft', exact: true }).click();
  await expect(page.locator(panel)).toHaveCount(0);
  expect((await snapshot(page)).step).toBe(before.step);
});
