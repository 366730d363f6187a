/** A presented talk is the same whatever its presenter has saved, or tries in class. */

import type { Page } from '@playwright/test';
import { encodePayload, parseLink } from '../../src/protocols/link/link';
import { waitForExperiment } from './support/experiment';
import { getLevel, playMoves } from './support/level';
import { expect, open, reduceMotion, test, waitUntilReady } from './support/test';
import { chooseFromMenu, enterLine, presentTalk } from './support/workspace';

const COMMANDS = [
  'kubectl create deployment web --image=nginx --replicas=3',
  'kubectl scale deployment web --replicas=4',
  'kubectl get nodes',
];

const getSentence = (page: Page) => page.locator('.step-sentence');
const getEntries = (page: Page) => page.locator('.tty-entry');

async function present(page: Page, ...parts: readonly object[]): Promise<void> {
  const timed = parts.map((part) => ({ minutes: 1, ...part }));
  await open(
    page,
    `#/talk/${await encodePayload({ version: 1, title: '', parts: timed })}?lang=en`,
  );
  await presentTalk(page);
  await page.locator('html[data-clicker]').waitFor();
}

async function presentDraft(page: Page): Promise<void> {
  await chooseFromMenu(page, 'More', 'Add to talk', 'Added. Open the talk');
  await presentTalk(page);
  await page.locator('html[data-clicker]').waitFor();
}

async function endTalk(page: Page): Promise<void> {
  await page.locator('.talk-menu summary').click();
  await page.getByRole('button', { name: 'End the talk' }).click();
  await waitUntilReady(page);
}

async function click(page: Page, key: 'PageDown' | 'PageUp' = 'PageDown'): Promise<void> {
  await page.keyboard.press(key);
  await waitUntilReady(page);
  await expect(page.locator('[data-busy="true"]')).toHaveCount(0);
}

async function clickUntil(
  page: Page,
  isDone: () => Promise<boolean>,
  key?: 'PageDown' | 'PageUp',
): Promise<void> {
  for (let presses = 0; !(await isDone()); presses += 1) {
    expect(presses).toBeLessThan(40);
    await click(page, key);
  }
}

const countActions = (page: Page) =>
  page.evaluate(() => {
    const { branch, branches } = Object(window.orrery?.snapshot());
    return branches.find(({ name }: { name: string }) => name === branch).actions;
  });

const measureWidth = async (page: Page, selector: string) =>
  (await page.locator(selector).boundingBox())?.width ?? 0;

const readSavedWork = (page: Page) =>
  page.evaluate(() => Object.entries(localStorage).filter(([key]) => key !== 'orrery.preferences'));

test('each kind of what-if in a demonstration leads back to its step', async ({
  reloading: page,
}) => {
  await reduceMotion(page);
  await open(page, '#/s/playground?lang=en');
  // The test resizes the window, which Chromium refuses in full screen.
  await page.evaluate(() => Reflect.deleteProperty(Element.prototype, 'requestFullscreen'));
  for (const command of COMMANDS) await enterLine(page, command);
  await expect(getEntries(page).last()).toContainText('Ready');
  await presentDraft(page);
  await expect(getSentence(page)).toContainText('Step 1 of');
  const saved = await readSavedWork(page);
  await click(page);
  await click(page);
  await expect(getSentence(page)).toContainText('Step 3 of');
  const isBack = async () =>
    (await countActions(page)) === 3 &&
    (await getSentence(page)
      .filter({ hasText: /Step \d+ of/ })
      .count()) === 1;
  async function expectReturn(step: string, command: number): Promise<void> {
    await expect.poll(isBack).toBe(false);
    await clickUntil(page, async () => {
      expect(
        await getEntries(page)
          .filter({ hasText: String(COMMANDS[command + 1]) })
          .count(),
      ).toBe(0);
      return isBack();
    });
    await expect(getSentence(page)).toContainText(step);
    await expect(getEntries(page)).toHaveCount(command + 1);
  }
  const power = page.locator('.workspace [data-handle^="power/node-"]');

  await test.step('a touch', async () => {
    await power.first().click();
    await expect(page.getByTitle('Branches')).toBeVisible();
    const size = page.viewportSize();
    await page.setViewportSize({ width: 1024, height: 768 });
    await expect.poll(() => measureWidth(page, '.story-marks')).toBeGreaterThan(150);
    await page.setViewportSize({ width: 390, height: 664 });
    const countWidth = await measureWidth(page, '.story-count');
    expect(await measureWidth(page, '.story-steps')).toBeGreaterThanOrEqual(countWidth);
    await page.setViewportSize(size);
    await expectReturn('Step 3 of', 0);
  });
  await test.step('a typed command', async () => {
    await enterLine(page, 'kubectl delete deployment web');
    await expectReturn('Step 3 of', 0);
  });
  await test.step('a form', async () => {
    await chooseFromMenu(page, 'Break', 'Stop a node', 'node-a');
    await expectReturn('Step 3 of', 0);
  });
  await test.step('a touch, and a reload', async () => {
    async function linksTouch(): Promise<boolean> {
      const { link } = await parseLink(new URL(page.url()).hash);
      return JSON.stringify(link.view.actions).includes('node-c');
    }
    await page.locator('.workspace [data-handle="power/node-c"]').click();
    await expect.poll(linksTouch).toBe(true);
    await page.reload();
    await waitUntilReady(page);
    await page.locator('html[data-clicker]').waitFor();
    await expectReturn('Step 1 of', 0);
  });
  await test.step('a touch in the last command', async () => {
    await clickUntil(page, async () => (await getEntries(page).count()) === 3);
    await expect(getEntries(page).last()).not.toContainText('NotReady');
    await power.first().click();
    await expectReturn('Step 1 of', 2);
  });
  await test.step('another run', async () => {
    await page.evaluate(() => location.assign('#/s/two-nodes'));
    await expect(getEntries(page)).toHaveCount(0);
    await waitUntilReady(page);
    await page.keyboard.press('PageDown');
    await expect(page).toHaveURL(/s\/playground/);
    await expect(getEntries(page).first()).toContainText('web created');
  });
  await endTalk(page);
  expect(await readSavedWork(page)).toEqual(saved);
});

test('a what-if in a story returns to its sentence', async ({ page }) => {
  await reduceMotion(page);
  await open(page, '#/s/try-cluster?lang=en');
  await page.locator('.workspace [data-handle="increase/shop"]').click();
  await expect(getSentence(page)).toContainText('You asked');
  await page.evaluate(() => window.orrery?.seek({ at: 40_000_000 }));
  await expect(page).toHaveURL(/t=40s/);
  await present(page, { kind: 'moment', target: new URL(page.url()).hash });
  await expect(getSentence(page)).toContainText('You asked');
  await click(page);
  const sentence = String(await getSentence(page).textContent());
  for (const key of ['PageDown', 'PageUp'] as const) {
    await page.locator('.workspace [data-handle="power/node-b"]').click();
    await expect.poll(() => countActions(page)).toBe(2);
    await clickUntil(page, async () => (await countActions(page)) === 1, key);
    await expect(getSentence(page)).toHaveText(sentence);
  }
});

test("a what-if in a moment that is a lesson's step returns to that step", async ({ page }) => {
  await reduceMotion(page);
  await present(page, { kind: 'moment', target: '#/s/replicas-heal?s=summary' });
  await page.locator('.picture [data-entity^="pod/"]').first().click();
  await page
    .locator('.thing-card fieldset')
    .getByRole('button', { name: /^Delete/ })
    .first()
    .click();
  await expect(getSentence(page)).toContainText('delete');
  await clickUntil(page, async () => (await page.locator('.what-if-page').count()) === 0);
  await expect(page.locator('.lesson-summary')).toBeVisible();
});

test("a guide's next command runs without the presenter's what-if", async ({ page }) => {
  await reduceMotion(page);
  await present(page, { kind: 'lab', target: 'new-user' });
  await page.locator('.guide').waitFor();
  await clickUntil(page, async () => (await getEntries(page).count()) === 1);
  const whatIf = getEntries(page).filter({ hasText: 'what-if' });
  for (const key of ['PageUp', 'PageDown'] as const) {
    await enterLine(page, 'kubectl create namespace what-if');
    await expect(whatIf).toContainText('created');
    await clickUntil(page, async () => (await whatIf.count()) === 0, key);
    await expect(getEntries(page)).toHaveCount(1);
  }
  await clickUntil(page, async () => (await getEntries(page).count()) > 1);
  await expect(whatIf).toHaveCount(0);
});

test("the presenter's own work neither shows in a talk, nor changes", async ({ page }) => {
  await reduceMotion(page);
  const lab = page.locator('.labs-workspace');
  await open(page, '#/lab/no-endpoints?lang=en');
  const seed = await lab.getAttribute('data-seed');
  await open(page, '#/lab/no-endpoints?seed=77&lang=en');
  await expect(lab).toHaveAttribute('data-seed', '77');
  await enterLine(page, 'kubectl create namespace mine');
  await expect(getEntries(page).last()).toContainText('created');
  await open(page, '#/s/replicas-heal?step=2&lang=en');
  const saved = await readSavedWork(page);

  const lesson = { kind: 'lesson', target: 'replicas-heal', from: 'summary' };
  await present(page, lesson, { kind: 'lab', target: 'no-endpoints' });
  await page.locator('.lesson-summary').waitFor();
  await page.keyboard.press('PageDown');
  await expect(lab).toHaveAttribute('data-seed', String(seed));
  await enterLine(page, 'kubectl create namespace class');
  await expect(getEntries(page)).toHaveText([/namespace\/class created/]);

  await test.step('one press too many loses no command', async () => {
    await expect(page).toHaveURL(/[?&]a=/);
    await clickUntil(page, async () => (await lab.count()) === 0, 'PageUp');
    await page.locator('.lesson-summary').waitFor();
    await page.keyboard.press('PageDown');
    await expect(getEntries(page)).toHaveText([/namespace\/class created/]);
    await clickUntil(page, async () => (await lab.count()) === 0, 'PageUp');
  });
  await endTalk(page);
  expect(await readSavedWork(page)).toEqual(saved);

  await test.step('a rehearsal leaves nothing behind', async () => {
    await present(page, lesson, { kind: 'lab', target: 'no-endpoints', seed: 77 });
    await page.locator('.lesson-summary').waitFor();
    await page.keyboard.press('PageDown');
    await expect(lab).toHaveAttribute('data-seed', '77');
    await enterLine(page, 'kubectl get namespace mine');
    await expect(getEntries(page)).toHaveText([/NotFound/]);
  });
});

test("the presenter's guesses, tries and moves are not in a talk, nor are a rehearsal's", async ({
  page,
}) => {
  await reduceMotion(page);
  const question = { kind: 'lesson', target: 'minority-leader', from: 'minority-write' };
  const experiment = { kind: 'lesson', target: 'anti-affinity', from: 'update-apart' };
  const level = { kind: 'lab', target: 'be-scheduler-packing' };
  const pressed = page.locator('[data-option][aria-pressed="true"]');
  const tries = page.locator('.setting-table [data-try]');

  await open(page, `#/lab/${level.target}?lang=en`);
  await playMoves(page, ['node-a']);
  await present(page, level);
  await expect(getLevel(page)).toHaveAttribute('data-moves', '0');
  await endTalk(page);

  await open(page, `#/s/${question.target}?s=${question.from}&lang=en`);
  for (const _ of ['after own work', 'after a rehearsal']) {
    await page.locator('[data-option="1"]:enabled').click();
    await expect(page.locator('.option.correct')).toBeVisible();
    await present(page, question);
    await expect(page.locator('[data-option="1"]:enabled')).toBeVisible();
    await expect(pressed).toHaveCount(0);
  }
  await endTalk(page);

  await open(page, `#/s/${experiment.target}?s=${experiment.from}&lang=en`);
  for (const _ of ['after own work', 'after a rehearsal']) {
    await waitForExperiment(page, 'set');
    await page.keyboard.press('PageDown');
    await waitForExperiment(page, 'judged');
    await expect(tries).toHaveCount(1);
    await present(page, experiment);
    await waitForExperiment(page, 'set');
    await expect(tries).toHaveCount(0);
  }
});
