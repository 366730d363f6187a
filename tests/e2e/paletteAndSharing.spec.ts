/**
 * Tests the palette, keyboard shortcuts, the share dialog, and the notice for a fingerprint
 * mismatch.
 */

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { ENGINE } from '../../src/protocols/link/link';
import { nightlyUnless } from '../support/nightly';
import {
  expect,
  expectAccessible,
  getFingerprint,
  loadNodeModel,
  open,
  openAsNewVisitor,
  SIZES,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';
import { expectBriefText } from './support/watchers';
import { chooseFromMenu } from './support/workspace';

const palette = (page: Page) => page.getByRole('dialog', { name: /^Find an action|찾기$/ });
const field = (page: Page) => page.getByRole('dialog').getByRole('combobox');
const option = (page: Page, id: string) => page.locator(`[data-entry="${id}"]`);

async function runPaletteEntry(page: Page, query: string, id: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await expect(field(page)).toBeFocused();
  await field(page).fill(query);
  await expect(option(page, id)).toBeVisible();
  while ((await option(page, id).getAttribute('aria-selected')) !== 'true')
    await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(palette(page)).toHaveCount(0);
  await page.evaluate(() => window.orrery?.settled());
}

/** Copies the link to this moment. */
async function copyLink(page: Page): Promise<string> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.keyboard.press('Alt+l');
  const copy = page.getByRole('dialog').locator('.btn.primary');
  await expect(copy).toBeFocused();
  const moment = page.locator('[name="share-scope"]').nth(-2);
  if (!(await moment.isChecked())) {
    await moment.check();
    await copy.focus();
  }
  await expectBriefText(page, { selector: 'dialog .btn.primary', text: /Copied|복사했어요/ }, () =>
    page.keyboard.press('Enter'),
  );
  const url = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  return url;
}

test.describe('the palette', () => {
  test('opens a scenario from the home page by keyboard alone', async ({ page }) => {
    await open(page, '#/');
    await page.keyboard.press('/');
    await expect(field(page)).toBeFocused();
    await expect(page.locator('[cmdk-item]').first()).toHaveAttribute('aria-selected', 'true');
    await page.keyboard.type('스플릿');
    await expect(option(page, 'scenario/minority-leader')).toHaveAttribute('aria-selected', 'true');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/#\/s\/minority-leader/);
    await expect(page.locator('html')).toHaveAttribute('data-page', 'lesson');
  });

  test('answers that arrive late leave the chosen entry active', async ({ cold: page }) => {
    let sendIndex = () => {};
    const isReleased = new Promise<void>((resolve) => {
      sendIndex = resolve;
    });
    await page.route('**/courseIndex-*.js', (route) => isReleased.then(() => route.continue()));
    await open(page, '#/course?lang=en');
    await page.keyboard.press('/');
    await expect(field(page)).toBeFocused();
    await page.keyboard.type('not ready');
    const entries = page.locator('[cmdk-item]');
    const first = await entries.first().getAttribute('data-entry');
    const chosen = option(page, 'lab/stopped-kubelet');
    await page.keyboard.press('ArrowDown');
    await expect(chosen).toHaveAttribute('aria-selected', 'true');
    sendIndex();
    await expect(entries.first()).not.toHaveAttribute('data-entry', first);
    await expect(chosen).toHaveAttribute('aria-selected', 'true');
    await expect(chosen).toBeInViewport();
    await page.keyboard.press('Backspace');
    await expect(entries.first()).toHaveAttribute('aria-selected', 'true');
  });

  test('selects an entity, goes to a time, runs a command, and suggests what else to type', async ({
    page,
  }) => {
    await open(page, '#/s/minority-leader?free=1');
    await runPaletteEntry(page, 'e4', 'entity/etcd/e4');
    expect(await snapshot(page)).toMatchObject({ selection: 'etcd/e4' });
    await runPaletteEntry(page, 't 3.5s', 'typed/time/3500000');
    expect((await snapshot(page)).at).toBe(3_500_000);
    await runPaletteEntry(page, '표로', 'command/table');
    expect(await snapshot(page)).toMatchObject({ view: { tableView: true } });
    await runPaletteEntry(page, 'seed 7', 'typed/seed/7');
    await expect.poll(async () => (await snapshot(page)) as unknown).toMatchObject({ seed: 7 });
    await waitUntilReady(page);
    await page.keyboard.press('/');
    await expect(field(page)).toBeFocused();
    await page.keyboard.type('qqqq');
    await expect(palette(page)).toContainText('Nothing fits “qqqq”.');
    await expect(palette(page)).toContainText('event 118');
  });

  test('acts on a member, and then offers the actions that apply next', async ({ page }) => {
    await open(page, '#/s/minority-leader?t=3.5s&rate=5');
    await runPaletteEntry(page, 'crash e3', 'action/crash/e3');
    await expect.poll(async () => (await snapshot(page)).playback).toBe('paused');
    await page.keyboard.press('ArrowRight');
    await page.evaluate(() => window.orrery?.settled());
    await page.keyboard.press('/');
    await expect(field(page)).toBeFocused();
    await page.keyboard.type('e3');
    await expect(option(page, 'action/restart/e3')).toBeVisible();
    await expect(option(page, 'action/crash/e3')).toHaveCount(0);
    await page.keyboard.press('Control+k');
    await expect(palette(page)).toHaveCount(0);
  });
});

test('single keys can be switched off, and stay off after a reload', async ({
  reloading: page,
}) => {
  await open(page, '#/s/minority-leader?free=1');
  await page.keyboard.press('?');
  const single = page.getByRole('switch', { name: /Single-key shortcuts/ });
  await expect(single).toBeChecked();
  await single.press(' ');
  await expect(single).not.toBeChecked();
  await page.keyboard.press('Escape');
  await page.reload();
  await waitUntilReady(page);
  const before = await snapshot(page);
  for (const key of ['t', '?', '/', 'l']) await page.keyboard.press(key);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect(await snapshot(page)).toMatchObject({ view: { tableView: false } });
  await page.keyboard.press('ArrowRight');
  await page.evaluate(() => window.orrery?.settled());
  expect((await snapshot(page)).step).toBeGreaterThan(before.step);
  await page.keyboard.press('Control+k');
  await expect(palette(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await chooseFromMenu(page, 'More', 'Keyboard shortcuts');
  await expect(page.getByRole('switch', { name: /Single-key shortcuts/ })).not.toBeChecked();
});

test.describe('sharing', () => {
  test('a copied link gives the same state, branches and language elsewhere', async ({
    page,
    reloading: other,
  }) => {
    await open(page, '#/s/minority-leader?t=2.92s&lang=ko');
    await runPaletteEntry(page, 'crash e3', 'action/crash/e3');
    await page.keyboard.press('ArrowRight');
    await page.evaluate(() => window.orrery?.settled());
    const url = await copyLink(page);
    await openAsNewVisitor(other, url);
    expect(await getFingerprint(other)).toBe(await getFingerprint(page));
    expect((await snapshot(other)).step).toBe((await snapshot(page)).step);
    await expect(other.locator('html')).toHaveAttribute('lang', 'ko');
    await expect(other.locator('.notice')).toHaveText([]);
    await other.keyboard.press('/');
    await expect(option(other, 'branch/A')).toBeVisible();
  });

  test("a link without the user's changes opens the unmodified run", async ({ page }) => {
    await open(page, '#/s/minority-leader?t=3.5s');
    await runPaletteEntry(page, 'crash e3', 'action/crash/e3');
    await page.keyboard.press('Alt+l');
    await page.getByLabel('This moment').check();
    await page.getByText('More options').click();
    await page.getByRole('checkbox', { name: 'my changes' }).uncheck();
    const link = page.getByRole('textbox', { name: 'Link' });
    // The field is empty at first, and keeps the previous link until the new one is built.
    await expect(link).not.toHaveValue(/^$|[?&](a|h|w)=/);
    const url = await link.inputValue();
    expect(url).not.toMatch(/[?&](a|h|w)=/);
    await openAsNewVisitor(page, url);
    await expect(page.locator('.notice')).toHaveText([]);
  });

  test('a short link has a QR code, and a long one says why it has none', async ({ page }) => {
    // The bookmarks put the second link well over the limit, whatever times its actions get.
    await open(page, `#/s/minority-leader?t=2.92s&m=1s,2s&mn=${'a'.repeat(60)},${'b'.repeat(60)}`);
    await page.keyboard.press('Alt+l');
    await page.getByRole('button', { name: 'QR code' }).click();
    await expect(page.getByRole('img', { name: /^QR code of the link/ })).toBeVisible();
    await page.keyboard.press('Escape');
    for (const name of ['two data', 'lossy', 'asymmetric', 'flapping', 'two data', 'lossy']) {
      await page.keyboard.press('Control+k');
      await expect(field(page)).toBeFocused();
      await field(page).fill(name);
      await expect(page.locator('[cmdk-item][aria-selected="true"]')).toContainText('preset');
      await page.keyboard.press('Enter');
      await expect(page.getByRole('dialog')).toHaveCount(0);
      await page.evaluate(() => window.orrery?.settled());
    }
    await page.keyboard.press('Alt+l');
    await page.getByLabel('This moment').check();
    await page.getByRole('button', { name: 'QR code' }).click();
    await expect(page.getByRole('dialog')).toContainText('No QR code: the link has');
    await expect(page.getByRole('dialog')).toContainText('Put the link on your course page');
    await expect(page.getByRole('dialog')).toContainText('opens on this computer only');
    await page.getByRole('dialog').getByRole('button', { name: 'Class on phones' }).click();
    await expect(page.getByLabel('Address of an MQTT broker')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await page.keyboard.press('Alt+q');
    await page.getByLabel('Address of your page').pressSequentially('https://e.org/q');
    await expect(page.getByRole('img', { name: /link: https:\/\/e\.org\/q$/ })).toBeVisible();
  });

  test("the scenario file includes the user's actions", async ({ page }) => {
    await open(page, '#/s/minority-leader?t=3.5s&seed=7');
    await runPaletteEntry(page, 'crash e3', 'action/crash/e3');
    await page.keyboard.press('Alt+l');
    await page.getByRole('button', { name: 'Files' }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download file' }).click(),
    ]);
    expect(download.suggestedFilename()).toBe('minority-leader.yaml');
    const { parseScenario } = await loadNodeModel();
    const parsed = parseScenario(readFileSync(await download.path(), 'utf8'));
    if (!('scenario' in parsed)) throw new Error(JSON.stringify(parsed.problems));
    expect(parsed.scenario.seed).toBe(7);
    expect(parsed.scenario.timeline.at(-1)).toMatchObject({
      action: { do: 'crash', target: 'e3', signal: 'KILL' },
    });
    await expect(page.getByRole('dialog')).toContainText('minority-leader.yaml is saved.');
  });
});

test.describe('a fingerprint mismatch', () => {
  test('is reported and explained only once the fingerprint differs', async ({ page }) => {
    await open(page, '#/s/first-election?t=1s&seed=3');
    const link = await copyLink(page);
    await openAsNewVisitor(page, link);
    await expect(page.locator('.notice')).toHaveText([]);
    await openAsNewVisitor(page, link.replace(/h=t[0-9a-f]{8}/, 'h=t00000000'));
    const notice = page.locator('[data-notice="mismatch"]');
    await expect(notice).toContainText(
      `This link was made with engine ${ENGINE}, as it runs here.`,
    );
    await notice.getByRole('button', { name: 'Show difference' }).click();
    await expect(notice.locator('[data-difference="print"]')).toContainText('00000000');
    await expectAccessible(page);
    await notice.getByRole('button', { name: 'Hide this message' }).click();
    await expect(notice).toHaveCount(0);
  });

  test('leads to where the replay diverges from the recorded run', async ({ page }) => {
    await open(page, '#/s/minority-leader?t=4.1s');
    const link = await copyLink(page);
    // Alters the second half of the recorded hashes, as a changed rule in a newer engine would.
    const changed = link
      .replace(/h=t[0-9a-f]{8}/, 'h=t00000000')
      .replace(/e=[\w.]+/, 'e=1')
      .replace(/(w=[^&~]+~[\w-]{24})[\w-]{24}/, `$1${'A'.repeat(24)}`);
    await openAsNewVisitor(page, changed);
    const notice = page.locator('[data-notice="mismatch"]');
    await expect(notice).toContainText('This link was made with engine 1.');
    const reportedTime = /differs from t = (\d+\.\d{3})/.exec(
      (await notice.textContent()) ?? '',
    )?.[1];
    await notice.getByRole('button', { name: 'Show difference' }).click();
    await page.evaluate(() => window.orrery?.settled());
    const { at } = await snapshot(page);
    expect(at).toBeGreaterThan(0);
    expect(at).toBeLessThan(4_100_000);
    expect((Math.floor(at / 1000) / 1000).toFixed(3)).toBe(reportedTime);
    await notice.locator('[data-difference="way"] button').last().click();
    await page.evaluate(() => window.orrery?.settled());
    expect((await snapshot(page)).at).toBeGreaterThan(at);
  });
});

for (const { name, width, height } of SIZES) {
  test(
    `the dialogs are accessible in the ${name} layout`,
    nightlyUnless(name === 'study'),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      const theme = name === 'projector' ? '&theme=projector' : '';
      await open(
        page,
        `#/s/minority-leader?t=2.92s&lang=${name === 'phone' ? 'ko' : 'en'}${theme}`,
      );
      for (const [key, ready] of [
        ['/', '[cmdk-item]'],
        ['?', '.keys'],
        ['Alt+l', '.share-url'],
      ] as const) {
        await page.keyboard.press(key);
        await expect(page.locator(ready).first()).toBeVisible();
        if (name === 'study' || (name === 'projector' && key === 'Alt+l'))
          await expectAccessible(page);
        const wide = await page
          .getByRole('dialog')
          .evaluate((dialog) => dialog.scrollWidth > dialog.clientWidth);
        expect(wide).toBe(false);
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toHaveCount(0);
      }
    },
  );
}
