import type { Page } from '@playwright/test';
import { nightlyUnless } from '../support/nightly';
import {
  expect,
  expectAccessible,
  getFingerprint,
  getTraceFingerprint,
  open,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';
import { chooseFromMenu } from './support/workspace';

interface AppSnapshot {
  readonly at: number;
  readonly step: number;
  readonly end: { readonly at: number };
  readonly branch: string;
  readonly branches: readonly { name: string; label: string; actions: number }[];
  readonly ghosts: readonly string[];
  readonly beside: string | null;
  readonly objects: Record<string, Record<string, unknown>>;
}

const getSnapshot = (page: Page) =>
  page.evaluate(() => window.orrery?.snapshot() as unknown) as Promise<AppSnapshot>;
const getMember = async (page: Page, name: string) =>
  (await getSnapshot(page)).objects[`etcd/${name}`];
const settled = (page: Page) => page.evaluate(() => window.orrery?.settled());
const seek = async (page: Page, at: number) => {
  await page.evaluate((to) => window.orrery?.seek({ at: to }), at);
};
const advanceBy = async (page: Page, micros: number) =>
  seek(page, (await getSnapshot(page)).at + micros);
const getBranchLetters = async (page: Page) =>
  (await getSnapshot(page)).branches.map(({ name }) => name).join('');

async function chooseMember(page: Page, name: string): Promise<void> {
  await page.locator(`.raft-ring [data-entity="etcd/${name}"]`).first().click();
}

/** Clicks one of the selection's buttons and waits until the branch holds the action. */
async function clickAction(page: Page, name: string): Promise<void> {
  const before = (await getSnapshot(page)).branches;
  await page.locator(`[data-action="${name}"]`).click();
  await waitForBranchChange(page, before);
}

async function waitForBranchChange(page: Page, before: AppSnapshot['branches']): Promise<void> {
  await expect
    .poll(async () => JSON.stringify((await getSnapshot(page)).branches))
    .not.toBe(JSON.stringify(before));
  await settled(page);
}

/** e2 leads five healthy members from 1.2 s on. */
const HEALTHY = '#/s/first-election?lang=en&t=3s&f=etcd/e2';

test.describe('a branch', () => {
  test('keeps the old run, and undo returns to the same instant', async ({ page }) => {
    await open(page, '#/s/minority-leader?t=2.92s&lang=en');
    const before = await getSnapshot(page);
    const originalFingerprint = await getFingerprint(page);
    await clickAction(page, 'stop');
    expect(await getBranchLetters(page)).toBe('AB');
    await expect.poll(async () => (await getSnapshot(page)).ghosts).toEqual(['A']);
    expect((await getMember(page, 'e1'))?.status).toBe('stopped');
    // The action's steps move the cursor until a seek ends them.
    await advanceBy(page, 0);
    const changedFingerprint = await getFingerprint(page);
    expect(changedFingerprint).not.toBe(originalFingerprint);
    const { at } = await getSnapshot(page);

    await expect(page.locator('[data-undo]')).toHaveAccessibleName('Undo: stop e1');
    await page.keyboard.press('Control+z');
    await expect.poll(() => getBranchLetters(page)).toBe('A');
    await settled(page);
    expect(await getFingerprint(page)).toBe(originalFingerprint);
    expect((await getSnapshot(page)).at).toBe(before.at);
    expect((await getSnapshot(page)).step).toBe(before.step);

    await chooseFromMenu(page, 'Branches');
    await expect(page.locator('[data-redo]')).toHaveText('Redo: stop e1');
    await page.keyboard.press('Control+Shift+z');
    await expect.poll(() => getBranchLetters(page)).toBe('AB');
    await settled(page);
    expect(await getFingerprint(page)).toBe(changedFingerprint);
    expect((await getSnapshot(page)).at).toBe(at);
  });

  test('can be named, switched, dropped and restored, and is kept in the link', async ({
    reloading: page,
  }) => {
    await open(page, '#/s/minority-leader?t=2.92s&lang=en');
    await clickAction(page, 'stop');
    await chooseFromMenu(page, 'Branches');
    await page.getByRole('textbox', { name: 'Name of branch B' }).fill('without e1');
    await page.keyboard.press('Enter');
    await chooseFromMenu(page, 'Branches');
    await expect(page.locator('.menu [data-branch="B"]')).toHaveText('B without e1');
    await advanceBy(page, 500_000);
    await settled(page);
    const originalFingerprint = await getFingerprint(page);
    await expect.poll(() => page.url()).toMatch(/[?&]a=/);
    await expect(page).toHaveURL(new RegExp(`[?&]h=${await getTraceFingerprint(page)}`));
    await page.reload();
    await waitUntilReady(page);
    await settled(page);
    expect((await getSnapshot(page)).branch).toBe('B');
    expect(await getFingerprint(page)).toBe(originalFingerprint);

    await chooseFromMenu(page, 'Branches', 'A ');
    await expect.poll(async () => (await getSnapshot(page)).branch).toBe('A');
    await chooseFromMenu(page, 'Branches', 'B ');
    await expect.poll(async () => (await getSnapshot(page)).branch).toBe('B');
    await chooseFromMenu(page, 'Branches', 'Delete branch');
    await expect.poll(() => getBranchLetters(page)).toBe('A');
    await expect(page.locator('[data-undo]')).toHaveAccessibleName('Undo: delete B without e1');
    await page.locator('[data-undo]').click();
    await expect.poll(() => getBranchLetters(page)).toBe('AB');
  });
});

test.describe('acting on a member', () => {
  test.beforeEach(async ({ page }) => {
    await open(page, HEALTHY);
    expect((await getMember(page, 'e2'))?.role).toBe('leader');
  });

  test('stops and restarts it', async ({ page }) => {
    await chooseMember(page, 'e3');
    await clickAction(page, 'stop');
    expect((await getMember(page, 'e3'))?.status).toBe('stopped');
    await expect(page.locator('[data-command]').last()).toContainText('stop e3');
    await expect(page.locator('.entity-actions [data-action]')).toHaveText(['Restart']);
    // A click does not keep the focus: Space plays, it does not press Restart.
    expect(await page.evaluate(() => document.activeElement === document.body)).toBe(true);
    await clickAction(page, 'restart');
    expect((await getMember(page, 'e3'))?.status).toBe('running');
  });
});

test.describe('acting on the cluster', () => {
  test.beforeEach(({ page }) => open(page, HEALTHY));

  test('writes, and shows OK when the write is committed', async ({ page }) => {
    await page.keyboard.press('Alt+c');
    await page.getByRole('textbox', { name: 'Value' }).fill('7');
    await page.getByRole('combobox', { name: 'At member' }).selectOption('e3');
    const before = (await getSnapshot(page)).branches;
    await page.getByRole('button', { name: 'Write to etcd' }).click();
    await waitForBranchChange(page, before);
    await expect(page.locator('[data-command]').last()).toContainText(/x.7/);
    await advanceBy(page, 200_000);
    await expect(page.locator('[data-output]').last()).toContainText('OK');
    expect((await getMember(page, 'e2'))?.commit).toBe((await getMember(page, 'e2'))?.last);
  });

  test('explains that an empty key is invalid', async ({ page }) => {
    await page.keyboard.press('Alt+c');
    await page.getByRole('textbox', { name: 'Key' }).fill('');
    await expect(page.getByRole('alert')).toHaveText('Write a key, for instance x.');
    await expect(page.getByRole('button', { name: 'Write to etcd' })).toBeDisabled();
    await page.keyboard.press('Escape');
    await expect(page.locator('.action-form')).toHaveCount(0);
  });

  test('reads in three ways, and shows a refusal verbatim', async ({ page }) => {
    await page.keyboard.press('Alt+c');
    await expect(page.getByRole('textbox', { name: 'Key' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect.poll(() => getBranchLetters(page)).toBe('AB');
    await advanceBy(page, 200_000);
    const read = async (kind: string, at: string) => {
      const before = (await getSnapshot(page)).branches;
      await chooseFromMenu(page, 'Change', 'Read');
      await page.getByRole('combobox', { name: 'Kind' }).selectOption(kind);
      await page.getByRole('combobox', { name: 'At member' }).selectOption(at);
      await page.getByRole('button', { name: 'Read from etcd' }).click();
      await waitForBranchChange(page, before);
      await advanceBy(page, 100_000);
    };
    const answer = page.locator('[data-output]').last();
    await read('linearizable', 'e1');
    await expect(answer).toHaveText('1');
    await read('serializable', 'e4');
    await expect(page.locator('[data-command]').last()).toContainText('e4');
    await expect(answer).toHaveText('1');
    await read('leader-local', 'e2');
    await expect(answer).toHaveText('1');
    await read('leader-local', 'e1');
    await expect(answer).toHaveText('etcdserver: not leader');
  });

  test('switches a rule off, which shows an indicator, and on again', async ({ page }) => {
    await chooseFromMenu(page, 'Change', 'Rules');
    const rule = page.locator('[data-rule="ownTermCommit"] input');
    await rule.click();
    await expect(page.locator('.quorum-indicator')).toHaveText('switched off: ownTermCommit');
    await expect(rule).not.toBeChecked();
    await rule.click();
    await expect(page.locator('.quorum-indicator')).toHaveCount(0);
  });

  test('an action at the end of the run extends it', async ({ page }) => {
    // The lesson switches e2 off.
    await open(page, '#/s/first-election?lang=en&t=3s&f=etcd/e4&free=1');
    await page.keyboard.press('End');
    const { end } = await snapshot(page);
    await expect.poll(async () => (await snapshot(page)).at).toBe(end.at);
    await page.locator('[data-action="stop"]').click();
    await expect.poll(async () => (await snapshot(page)).end.at).toBeGreaterThan(end.at);
  });
});

test("a member's actions, the rules and the branches work by keyboard", async ({ page }) => {
  await open(page, HEALTHY);
  await page.locator('[data-action="stop"]').press('Enter');
  await expect.poll(async () => (await getMember(page, 'e2'))?.status).toBe('stopped');
  await expect(page.locator('.entity-actions')).toBeFocused();
  await page.getByTitle('Change', { exact: true }).press('Enter');
  await expect(page.locator('[data-item="write"]')).toBeFocused();
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expect(page.locator('[data-rule="ownTermCommit"] input')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(page.locator('.quorum-indicator')).toContainText('ownTermCommit');
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-item="rules"]')).toBeFocused();
  const chip = page.getByTitle('Branches');
  await chip.press('Enter');
  await expect(page.getByRole('button', { name: 'A original run' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(chip).toHaveText('Branch A');
  await expect(chip).toBeFocused();
  await page.keyboard.press('Enter');
  await page.locator('[data-compare-with="B"]').press('Enter');
  await expect.poll(async () => (await getSnapshot(page)).beside).toBe('B');
});

for (const [width, height, theme] of [
  [1440, 900, 'dark'],
  [1024, 768, 'projector'],
  [390, 844, 'light'],
] as const) {
  test(
    `the forms for etcd are accessible at ${width}×${height}, ${theme}`,
    nightlyUnless(theme === 'dark'),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await open(page, `#/s/minority-leader?t=2.92s&lang=ko&theme=${theme}`);
      await clickAction(page, 'stop');
      // All sheets use the same controls, so each theme checks one sheet, and only one theme checks
      // them all.
      for (const name of theme === 'dark' ? ['쓰기', '읽기', '규칙'] : ['쓰기']) {
        await page.keyboard.press('Alt+c');
        await page.getByTitle('뒤로', { exact: true }).click();
        await page.locator('.cluster-menu').getByRole('button', { name, exact: true }).click();
        await expectAccessible(page);
        await page.keyboard.press('Escape');
      }
    },
  );
}
