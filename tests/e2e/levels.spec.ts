import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { addBroker, BROKER_PATH } from '../../src/cli/start';
import {
  enableSaveData,
  expect,
  expectAccessible,
  loadNodeModel,
  open,
  SMOKE,
  test,
} from './support/test';

const LEVELS = readdirSync('public/labs')
  .filter((file) => file.startsWith('be-'))
  .map((file) => ({
    id: file.replace('.yaml', ''),
    text: readFileSync(`public/labs/${file}`, 'utf8'),
  }));
const FIRST_OF_EACH_ROLE = LEVELS.filter(({ text }) => /^ {2}order: 1$/m.test(text));
const PACKING = 'be-scheduler-packing';

const level = (page: Page) => page.locator('.labs-workspace[data-busy="false"] .level');
/** An option that the board draws also has a hidden button, which exists before the drawing does. */
const option = (page: Page, move: string) =>
  page.locator(`[data-entity="move:${move}"], [data-move="${move}"]:not([data-drawn])`).first();
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

async function readSolution(text: string): Promise<string[]> {
  const { parseScenario, listMoves } = await loadNodeModel();
  const parsed = parseScenario(text);
  return listMoves(('scenario' in parsed && parsed.scenario.lab?.solution) || []);
}

async function openLevel(page: Page, id: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, `#/lab/${id}?lang=en`);
  await expect(page.locator(`[data-lab="${id}"] .level`)).toHaveAttribute('data-status', 'waiting');
}

async function play(page: Page, moves: readonly string[], choose = clickOption): Promise<void> {
  for (const move of moves) {
    await expect(level(page)).toHaveAttribute('data-status', 'waiting');
    const before = await level(page).getAttribute('data-moves');
    await choose(page, move);
    await expect(level(page)).toHaveAttribute('data-moves', String(Number(before) + 1));
  }
}

/** The middle of a node may be covered by its pods. */
const NEAR_CORNER = { position: { x: 16, y: 10 } };

function clickOption(page: Page, move: string): Promise<void> {
  return option(page, move).click(NEAR_CORNER);
}

async function pressOption(page: Page, move: string): Promise<void> {
  const target = page.locator(`button[data-move="${move}"]`);
  const isFocused = () => target.evaluate((it) => it === document.activeElement);
  for (let presses = 0; presses < 40 && !(await isFocused()); presses += 1)
    await page.keyboard.press('Tab');
  await expect(target).toBeInViewport();
  await page.keyboard.press('Enter');
}

test.describe('on a laptop', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  for (const { id, text } of LEVELS)
    test(`${id} is solved with the mouse, and compared with the real component`, async ({
      page,
    }) => {
      await openLevel(page, id);
      await play(page, await readSolution(text));
      await expect(level(page)).toHaveAttribute('data-status', 'solved');
      await button(page, 'Side by side').click();
      await expect(page.locator('.level-side svg .kit:visible').first()).toBeVisible();
      await expect(page.locator('[data-side="component"] [data-status]')).toBeVisible();
      await expect(page.locator('[data-finding="rule"] a')).toHaveAttribute('href', /^#\/s\//);
    });

  test('a lost level says why, Undo takes the move back, and a reload keeps the moves', async ({
    reloading: page,
  }) => {
    await openLevel(page, PACKING);
    await expectAccessible(page);
    await play(page, ['node-a', 'node-a', 'node-a', 'node-a']);
    await expect(level(page)).toHaveAttribute('data-status', 'lost');
    await expect(page.locator('[data-goal="accepted"] [role="alert"]')).toContainText('OutOfcpu');
    await expect(page.locator('.level-sentence')).toContainText('The kubelet of node-a rejected');
    await expect(page.locator('.level-moves samp').first()).toHaveText(
      'POST …/pods/web-1/binding 201',
    );
    await button(page, 'Undo').click();
    await expect(level(page)).toHaveAttribute('data-moves', '3');
    await page.reload();
    await expect(level(page)).toHaveAttribute('data-moves', '3');

    await page.locator('.level-loose').dragTo(option(page, 'node-b'), { steps: 3 });
    await expect(level(page)).toHaveAttribute('data-moves', '4');
    await play(page, ['node-c'], () => page.keyboard.press('3'));
    await expect(level(page)).toHaveAttribute('data-status', 'solved');

    await test.step('the comparison follows by itself, with the price and a dial', async () => {
      const components = page.locator('[data-side="component"] header');
      await expect(components).toContainText('4 of 5 run');
      await expect(page.locator('[data-finding="difference"]')).toContainText('NodeResourcesFit');
      await expect(page.locator('[data-finding="price"]')).toContainText('you lose 3 web pods');
      await expect(page.getByText('solved up to here')).toBeVisible();
      await expectAccessible(page);
      await page.getByRole('slider').first().fill('2');
      await expect(components).toContainText('5 of 5 run');
    });

    await test.step('the cluster opens with the moves, and the list knows the result', async () => {
      await button(page, 'Open the cluster').click();
      await button(page, 'Back to the level').click();
      await expect(level(page)).toHaveAttribute('data-status', 'solved');
      await page.getByRole('link', { name: 'Labs', exact: true }).click();
      await expect(page.locator(`[data-level="${PACKING}"]`)).toHaveAttribute(
        'data-status',
        'solved',
      );
    });
  });

  test('a lesson leads to its level', SMOKE, async ({ page }) => {
    await open(page, '#/s/score?s=summary&lang=en');
    await page.getByRole('link', { name: 'Be the scheduler: Beat the default scheduler' }).click();
    await expect(page.locator(`[data-lab="${PACKING}"] .level`)).toBeVisible();
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  for (const { id, text } of FIRST_OF_EACH_ROLE)
    test(`${id} is solved by touch, and again by keyboard alone`, async ({ page }) => {
      const solution = await readSolution(text);
      await openLevel(page, id);
      await expectAccessible(page);
      await play(page, solution, (_, move) => option(page, move).tap(NEAR_CORNER));
      await expect(level(page)).toHaveAttribute('data-status', 'solved');
      expect(await level(page).evaluate((it) => it.scrollWidth)).toBeLessThanOrEqual(390);
      for (let count = solution.length - 1; count >= 0; count -= 1) {
        await page.keyboard.press('Control+z');
        await expect(level(page)).toHaveAttribute('data-moves', String(count));
      }
      await play(page, solution, pressOption);
      await expect(level(page)).toHaveAttribute('data-status', 'solved');
    });
});

test('in a talk, a phone votes on the next move, and follows the move that is made', async ({
  cold: wall,
  context,
}) => {
  const server = createServer();
  const endBroker = await addBroker(server);
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const { port } = server.address() as AddressInfo;
  await enableSaveData(context);
  await wall.setViewportSize({ width: 1024, height: 768 });
  await open(wall, '#/talk?lang=en');
  await wall.getByRole('searchbox').fill(PACKING);
  await wall.locator('.talk-picker .talk-offers button').click();
  await button(wall, /^Present$/).click();
  await expect(level(wall)).toHaveAttribute('data-status', 'waiting');
  await wall.keyboard.press('Shift+S');
  await wall.getByLabel('Address of an MQTT broker').fill(`ws://127.0.0.1:${port}${BROKER_PATH}`);
  await wall.keyboard.press('Enter');
  const join = await wall.locator('[data-join]').textContent();
  await wall.keyboard.press('Escape');
  const phone = await context.newPage();
  await phone.setViewportSize({ width: 390, height: 844 });
  await phone.goto(join ?? '');
  await button(phone, /^Follow$/).click();

  await clickOption(phone, 'node-b');
  await expect(wall.locator('.class-count')).toHaveText('1 of 1 have answered');
  await expect(level(phone)).toHaveAttribute('data-moves', '0');
  await wall.keyboard.press('h');
  await expect(wall.locator('.vote-chart tbody tr').nth(1)).toContainText('100%');
  await button(wall, /^Hide/).click();
  await play(wall, ['node-b']);
  await expect(level(phone)).toHaveAttribute('data-moves', '1');
  await expect(wall.locator('.class-count')).toHaveText('0 of 1 have answered');
  await phone.close();
  await endBroker();
  server.close();
});
