/** Browser faults (storage, hidden tabs, Back) and what the user sees after them. */

import { readFileSync } from 'node:fs';
import { chromium, type Page } from '@playwright/test';
import { listPagePackages } from '../../tools/build/viteLicenses';
import { nightlyUnless } from '../support/nightly';
import {
  enableSaveData,
  expect,
  expectAccessible,
  open,
  snapshot,
  test,
  waitForHooks,
  waitUntilReady,
} from './support/test';

const RUN = '#/s/minority-leader?t=1s&free=1&lang=en&rate=0.1';

const go = (page: Page, hash: string) => page.evaluate((to) => window.location.assign(to), hash);
const editor = (page: Page) => page.getByRole('textbox', { name: 'Scenario as YAML' });

/** Whether the browser would ask for confirmation before leaving the page. */
function warnsOnUnload(page: Page): Promise<boolean> {
  return page.evaluate(
    () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true })),
  );
}

async function downloadText(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name, exact: true }).click(),
  ]);
  return readFileSync(await file.path(), 'utf8');
}

const FAULTS = {
  /** Fills the real storage to the last character. */
  full: () => {
    for (const storage of [localStorage, sessionStorage])
      for (let size = 2 ** 22, text = ''; size >= 1 && storage.length <= 1; size /= 2)
        try {
          storage.setItem('', text + 'x'.repeat(size));
          text += 'x'.repeat(size);
        } catch {
          // Too large; retry with half the size.
        }
  },
  /** As when all cookies are blocked. */
  denied: () => {
    for (const name of ['localStorage', 'sessionStorage'])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('Access is denied for this document.', 'SecurityError');
        },
      });
  },
};

for (const fault of ['full', 'denied'] as const)
  test(
    `when storage is ${fault}, notes, progress and drafts warn, stay in memory, and can be downloaded`,
    nightlyUnless(fault === 'denied'),
    async ({ cold: page, context }) => {
      await enableSaveData(context);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.addInitScript(FAULTS[fault]);
      await page.goto('/?mode=speaker&room=a#/s/minority-leader?lang=en');
      const note = page.getByRole('textbox', { name: /Your own note/ });
      await note.fill('Ask the back row.');
      await expect(page.getByRole('alert')).toHaveText(/storage is full or (blocked|denied)/);
      await note.press('PageDown');
      await expect(note).toHaveValue('');
      await note.fill('Then wait.');
      await expect(page.getByRole('alert')).toHaveCount(1);
      await note.press('PageUp');
      await expect(note).toHaveValue('Ask the back row.');
      expect(await warnsOnUnload(page)).toBe(true);
      expect(await downloadText(page, 'Download it')).toBe(
        '# minority-leader.1\nAsk the back row.\n\n# minority-leader.2\nThen wait.\n',
      );
      expect(await warnsOnUnload(page)).toBe(false);

      await open(page, '#/s/minority-leader?step=2&e=8&lang=en');
      await go(page, '#/');
      await expect(page.getByRole('alert')).toContainText('last until this page is closed');
      await go(page, '#/build');
      await editor(page).press('ControlOrMeta+a');
      await page.keyboard.insertText('# mine');
      await expect(page.locator('.bd-alerts')).toHaveText(/^Not saved: my-cluster/);
      await expect(page.locator('.storage-notice')).toContainText('work is lost');
      await go(page, '#/');
      await expect(page.locator('.home-tabs')).toBeVisible();
      expect(await warnsOnUnload(page)).toBe(true);
      await go(page, '#/build');
      expect(await downloadText(page, 'Download')).toBe('# mine');
    },
  );

test('a scoring rule that cannot be stored shows a warning and survives closing its form', async ({
  page,
}) => {
  await open(page, '#/s/score?ed=44ce1382&t=10s&free=1&tab=scoring&lang=en');
  const rule = page.locator('[data-form="scoring"] textarea');
  const written = await rule.inputValue();
  await page.evaluate(FAULTS.full);
  await rule.fill('42');
  for (const name of ['Queue', 'Scoring'])
    await page.getByRole('button', { name, exact: true }).click();
  await expect(rule).toHaveValue('42');
  await expect(page.getByRole('alert')).toHaveText(/storage is full or (blocked|denied)/);
  expect(await warnsOnUnload(page)).toBe(true);
  await rule.fill(written);
  await expect(page.getByRole('alert')).toHaveCount(0);
  expect(await warnsOnUnload(page)).toBe(false);
});

test("two tabs do not overwrite each other's progress, preferences and drafts", async ({
  reloading: one,
}) => {
  const other = await one.context().newPage();
  // This tab gets no storage events, like a tab that the browser has frozen.
  await other.addInitScript(() =>
    addEventListener('storage', (event) => event.stopImmediatePropagation()),
  );
  await open(other, '#/');
  await open(one, '#/s/first-election?s=election-won');
  await one.keyboard.press('m');
  await open(other, '#/s/minority-leader?step=3&e=8');
  await other.keyboard.press('?');
  await other.getByRole('switch').click();
  await open(other, '#/build');
  await expect(editor(other)).toBeVisible();
  await open(one, '#/build');
  const stored = (key: string) =>
    other.evaluate((name) => localStorage.getItem(name), `orrery.${key}`);
  for (const [page, text] of [
    [one, '# one'],
    [other, '# other'],
  ] as const) {
    await editor(page).press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
    await expect.poll(() => stored('draft/my-cluster')).toBe(text);
  }
  expect(await stored('draft/my-cluster-2')).toBe('# one');
  expect(JSON.parse((await stored('lessons')) ?? '')).toMatchObject([
    { lesson: 'first-election', step: 1 },
    { lesson: 'minority-leader', step: 2 },
  ]);
  expect(JSON.parse((await stored('preferences')) ?? '')).toMatchObject({
    reducedMotion: true,
    letterKeys: false,
  });
  await other.close();
});

function setHidden(page: Page, hidden: boolean): Promise<void> {
  return page.evaluate(async (value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
    await window.orrery?.settled();
  }, hidden);
}

async function play(page: Page): Promise<void> {
  const { at, playback } = await snapshot(page);
  if (playback !== 'playing') await page.keyboard.press('Alt+k');
  await expect.poll(async () => (await snapshot(page)).at).toBeGreaterThan(at);
}

test('a hidden tab pauses, and is at the same time when it is shown again', async ({ page }) => {
  await open(page, RUN);
  await play(page);
  await setHidden(page, true);
  // The frame in flight still arrives.
  await waitUntilReady(page);
  const { at } = await snapshot(page);
  await setHidden(page, false);
  expect(await snapshot(page)).toMatchObject({ at, playback: 'paused' });
  await page.evaluate(() => Reflect.deleteProperty(document, 'hidden'));
});

/**
 * Performs an action, leaves the page while it plays, and goes Back. Returns the time at which it
 * left.
 */
async function leaveAndReturn(page: Page): Promise<number> {
  await open(page, RUN);
  // Turns off idle-time compression, so that a frame covers a known duration.
  await page.keyboard.press('Alt+g');
  await page.keyboard.press('Alt+c');
  await page.getByRole('button', { name: 'Write to etcd' }).click();
  await expect.poll(() => snapshot(page)).toMatchObject({ branch: 'B' });
  await waitUntilReady(page);
  await play(page);
  await page.evaluate(() => {
    Object.assign(window, { isOld: true });
    addEventListener('pagehide', () =>
      localStorage.setItem('leftAt', document.documentElement.dataset.time ?? ''),
    );
  });
  // A same-origin file without an icon would make the browser request the missing /favicon.ico.
  await page.goto('data:text/html,elsewhere');
  await page.goBack({ waitUntil: 'commit' });
  await waitForHooks(page);
  await waitUntilReady(page);
  return Number(await page.evaluate(() => localStorage.getItem('leftAt')));
}

test('Back to a page that the browser discarded restores the instant and the branch', async ({
  reloading: page,
}) => {
  const at = await leaveAndReturn(page);
  expect(await page.evaluate(() => 'isOld' in window)).toBe(false);
  expect(await snapshot(page)).toMatchObject({ at, branch: 'B', playback: 'paused' });
});

test('Back restores them also if the URL was written too late for the history', async ({
  cold: page,
  context,
}) => {
  await enableSaveData(context);
  await page.addInitScript(() =>
    addEventListener('pagehide', () => {
      if ('isOld' in window) history.replaceState(null, '', `${location.hash}&theme=light`);
    }),
  );
  const at = await leaveAndReturn(page);
  expect(await snapshot(page)).toMatchObject({ at, branch: 'B', playback: 'paused' });
});

test('Back to a page in the back/forward cache reuses it, and its worker still plays', async ({
  baseURL,
  launchOptions,
}) => {
  const browser = await chromium.launch({
    ...launchOptions,
    // The headless shell enables the cache only on request.
    args: [...(launchOptions.args ?? []), '--enable-bfcache'],
    ignoreDefaultArgs: ['--disable-back-forward-cache'],
  });
  try {
    const context = await browser.newContext({ baseURL: baseURL ?? '' });
    await enableSaveData(context);
    const page = await context.newPage();
    // Chromium discards a page that writes its URL while it is being left, which the test above
    // covers. The delayed write of the last action could fall into that instant.
    await page.addInitScript(() => {
      const replaceState = history.replaceState.bind(history);
      let hasReturned = false;
      addEventListener('pageshow', ({ persisted }) => {
        hasReturned = persisted;
      });
      history.replaceState = (...args) => {
        if (hasReturned || !('isOld' in window)) replaceState(...args);
      };
    });
    const at = await leaveAndReturn(page);
    expect(await page.evaluate(() => 'isOld' in window)).toBe(true);
    const back = await snapshot(page);
    expect(back).toMatchObject({ branch: 'B', playback: 'paused' });
    // One frame may have been in flight: at most a tenth of a second at this rate.
    expect(Math.abs(back.at - at)).toBeLessThanOrEqual(10_000);
    await play(page);
  } finally {
    await browser.close();
  }
});

test('the licenses of everything bundled are reachable from home and from help', async ({
  page,
}) => {
  await open(page, '#/?lang=en');
  await page.locator('.header summary').click();
  await page.getByRole('button', { name: 'Licenses' }).click();
  const dialog = page.locator('dialog.licenses');
  await expect(dialog).toContainText('github.com/kieler/elkjs');
  // Includes transitive dependencies: one of the page and one of a worker's library.
  const expected = [...listPagePackages(), 'scheduler', 'mqtt-packet', 'Kubernetes', 'etcd'];
  const listed = await dialog.locator('summary b').allTextContents();
  expect(expected.filter((name) => !listed.includes(name))).toEqual([]);
  await dialog.getByText('elkjs', { exact: true }).click();
  await expect(dialog.locator('[open] pre')).toContainText('Eclipse Public License');
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await open(page, '#/?lang=ko');
  await page.keyboard.press('?');
  await page.locator('.keys-dialog').getByRole('button', { name: '라이선스' }).click();
  await dialog.getByRole('button', { name: '닫기' }).click();
  await expect(
    page.locator('.keys-dialog').getByRole('button', { name: '라이선스' }),
  ).toBeFocused();
});
