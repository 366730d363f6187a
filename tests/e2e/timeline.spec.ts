import type { Page } from '@playwright/test';
import { nightlyUnless } from '../support/nightly';
import { createQuestionLink, encodeSampleActions } from './support/links';
import { expect, expectAccessible, open, snapshot, test, waitUntilReady } from './support/test';
import { openTab } from './support/workspace';

function settled(page: Page): Promise<void> {
  return page.evaluate(() => window.orrery?.settled() ?? Promise.resolve());
}

/** Locates the bookmark flags. */
function flags(page: Page) {
  return page.locator('.tl-track-bookmark');
}

test('playing stops exactly where a condition is met, and says why', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=1s&rate=10&free=1');
  await openTab(page, 'Activity');
  await page.getByRole('button', { name: 'Bookmarks and pauses' }).click();
  const list = page.getByRole('dialog', { name: 'Bookmarks, conditions and search' });
  await expect(list).toBeVisible();
  await list.getByRole('checkbox', { name: 'the leader changes' }).check();
  await expect(list.getByText('3×')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Bookmarks and pauses (1)' })).toBeVisible();
  await list.getByRole('button', { name: 'Go to the next time the leader changes' }).click();
  await settled(page);
  const { step } = await snapshot(page);
  await page.evaluate(() => window.orrery?.seek({ at: 1_000_000 }));
  await page.keyboard.press('Escape');
  await expect(list).toBeHidden();
  await page.keyboard.press('Alt+k');
  await expect.poll(async () => (await snapshot(page)).playback).toBe('paused');
  expect((await snapshot(page)).step).toBe(step);
  await expect(page.locator('.tl-stopped')).toContainText('leader, term 5');
  await expect(page.locator('[data-announcer]')).toContainText('Paused at 2.618');
  await expect(page.locator('[data-announcer]')).toContainText('leader, term 5');
});

test('a member and a state make a custom condition', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=2.7s&free=1');
  await page.keyboard.press('Alt+Shift+B');
  const list = page.getByRole('dialog');
  await list.getByRole('combobox', { name: 'becomes' }).selectOption('follower');
  await list.getByRole('button', { name: 'Add' }).click();
  const row = list.getByRole('listitem').filter({ hasText: 'etcd/e1 becomes follower' });
  await expect(row).toContainText('1×');
  await row.getByRole('button', { name: /next time/ }).click();
  await expect.poll(async () => (await snapshot(page)).at).toBe(3_165_480);
});

test('a bookmark survives a reload, can be named, followed and removed', async ({
  reloading: page,
}) => {
  await open(page, '#/s/minority-leader?t=2s&free=1');
  await page.keyboard.press('Alt+b');
  await expect(flags(page)).toHaveCount(1);
  await expect.poll(() => page.url()).toContain('m=2s');
  await page.keyboard.press('Alt+Shift+B');
  const list = page.getByRole('dialog');
  await list.getByRole('textbox', { name: /Name of the bookmark/ }).fill('before, or at the vote');
  await page.keyboard.press('Escape');
  await page.keyboard.press('End');
  await expect.poll(() => page.url()).toMatch(/t=12s.*mn=/);
  await page.reload();
  await waitUntilReady(page);
  await settled(page);
  await expect(flags(page)).toHaveCount(1);
  await page.keyboard.press('Alt+Shift+B');
  await list.getByRole('button', { name: /^Go to 2/ }).click();
  await expect.poll(async () => (await snapshot(page)).at).toBe(2_000_000);
  await expect(list.getByRole('textbox', { name: /Name of the bookmark/ })).toHaveValue(
    'before, or at the vote',
  );
  await list.getByRole('button', { name: /Remove the bookmark/ }).click();
  await expect(flags(page)).toHaveCount(0);
});

test('a search counts its matches, jumps to them and selects them', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=0s');
  await page.keyboard.press('Alt+Shift+B');
  const field = page.getByRole('textbox', { name: 'Search events' });
  await field.fill('commit e4');
  await expect(page.getByRole('status').filter({ hasText: 'events' })).toBeVisible();
  await field.press('Enter');
  await expect(page.getByRole('dialog')).toContainText('1 of ');
  await settled(page);
  const first = (await snapshot(page)).at;
  expect(first).toBeGreaterThan(0);
  await field.press('Enter');
  await expect(page.getByRole('dialog')).toContainText('2 of ');
  await settled(page);
  expect((await snapshot(page)).at).toBeGreaterThan(first);
  await field.press('Shift+Enter');
  await expect.poll(async () => (await snapshot(page)).at).toBe(first);
  await expect(page.getByRole('dialog').locator('code')).toContainText('commit');
  await field.fill('no such thing');
  await expect(page.getByText('No event matches.')).toBeVisible();
  await field.press('Escape');
  await expect(field).toHaveValue('');
  await openTab(page, 'Inspect');
  await expect(page.locator('article[data-event]')).toContainText('commit');
});

test('nothing after an open question is on the timeline or in its list', async ({ page }) => {
  const link = await createQuestionLink();
  await open(page, `${link}?t=1.5s&m=1s,3s,9s&a=${await encodeSampleActions(3_000_000)}&b=A`);
  await page.keyboard.press('Alt+Shift+B');
  const list = page.getByRole('dialog');
  await expect(list.getByText('2 more come after the unanswered question.')).toBeVisible();
  await expect(list.getByText('2× so far').first()).toBeVisible();
  await list.getByRole('checkbox', { name: 'the leader changes' }).check();
  await list.getByRole('textbox', { name: 'Search events' }).fill('leader');
  await expect(flags(page)).toHaveCount(1);
  const shown = await page.evaluate(() => {
    const strip = document.querySelector('[data-panel="timeline"]');
    return {
      text: strip?.textContent ?? '',
      labels: [...(strip?.querySelectorAll('[aria-label]') ?? [])].map((element) =>
        element.getAttribute('aria-label'),
      ),
    };
  });
  // A seek past the question stops at the question.
  const target = 9_000_000;
  await page.evaluate((at) => window.orrery?.seek({ at }), target);
  const { at } = await snapshot(page);
  expect(at).toBe(2_101_834);
  expect(shown.text).not.toMatch(/heal|term 5|e4 leads/);
  expect(shown.labels.join()).not.toMatch(/heal|term 5/);
});

for (const [name, size, theme] of [
  ['study', { width: 1440, height: 900 }, ''],
  ['projector', { width: 1024, height: 768 }, '&theme=projector'],
  ['phone', { width: 390, height: 844 }, '&theme=dark&lang=ko'],
] as const) {
  test.describe(
    `in the ${name} layout, bookmarks and conditions`,
    nightlyUnless(name !== 'projector'),
    () => {
      test.use({ viewport: size });
      test('can be reached and are accessible', async ({ page }) => {
        await open(
          page,
          `#/s/minority-leader?t=2.5s&m=1s,2s${theme}&a=${await encodeSampleActions()}`,
        );
        if (name === 'phone') {
          await page.getByRole('tab', { name: '활동' }).click();
          await page.getByRole('button', { name: '책갈피와 멈출 조건' }).click();
        } else await page.keyboard.press('Alt+Shift+B');
        await expect(page.getByRole('dialog')).toBeVisible();
        await expect(flags(page).filter({ visible: true })).toHaveCount(2);
        await expectAccessible(page);
        const wide = await page.evaluate(
          () => document.documentElement.scrollWidth > window.innerWidth,
        );
        expect(wide).toBe(false);
      });
    },
  );
}
