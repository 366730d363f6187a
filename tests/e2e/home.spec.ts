/** The home page: one start button, the lesson path, and resuming a lesson. */

import type { Page } from '@playwright/test';
import { expect, expectAccessible, open, SMOKE, test } from './support/test';

const startButton = (page: Page) => page.locator('.home-start');
const chapter = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const picture = (page: Page) => page.locator('.contents-map .kit-component').first();
const card = (page: Page, name: string) =>
  page.locator('.contents-card', { hasText: `${name}.` }).last();

for (const [width, height] of [
  [1440, 900],
  [1366, 768],
  [1024, 768],
] as const)
  test(`at ${width}×${height} the home page and its chapters fit without scrolling`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await open(page, '#/');
    await expect(picture(page)).toBeVisible();
    for (const name of [null, 'etcd and Raft', 'CAP and PACELC']) {
      if (name !== null) await chapter(page, name).click();
      const isScrolled = await page.evaluate(() => {
        const { scrollHeight, scrollWidth } = document.documentElement;
        return scrollHeight > window.innerHeight || scrollWidth > window.innerWidth;
      });
      expect([name, isScrolled]).toEqual([name, false]);
      const cut = await page
        .locator('.lesson-title')
        .evaluateAll((all) =>
          all
            .filter((element) => element.scrollWidth > element.clientWidth)
            .map((element) => element.textContent),
        );
      expect(cut).toEqual([]);
    }
  });

test('a component of the map lists its lessons, and Escape goes back', async ({ page }) => {
  await open(page, '#/');
  await expect(page.locator('.contents-card')).toHaveCount(5);
  await expect(card(page, 'kube-scheduler')).toContainText('13 lessons');
  await card(page, 'kube-scheduler').click();
  await expect(page.locator('.sheet-title')).toHaveText([/filtering/, /scoring/]);
  await expect(page.locator('li[data-scenario]')).toHaveCount(13);
  await expect(startButton(page)).toHaveAttribute('href', '#/s/feasible');
  await page.keyboard.press('Escape');
  await expect(card(page, 'kube-scheduler')).toBeFocused();
  await card(page, 'cloud-controller-manager').click();
  await expect(page.locator('li[data-scenario]')).toHaveCount(2);
  await expect(startButton(page)).toHaveAttribute('href', '#/s/cloud');
});

test(
  'a first visit has one primary button, which starts the first lesson',
  SMOKE,
  async ({ page }) => {
    await open(page, '#/');
    await expect(startButton(page)).toHaveCount(1);
    await expect(startButton(page)).toContainText('First lesson');
    await startButton(page).click();
    await expect(page).toHaveURL(/#\/s\/cluster-components/);
    await expect(page.locator('html')).toHaveAttribute('data-page', /lesson|stage/);
  },
);

test('the Enter key presses the start button', async ({ page }) => {
  await open(page, '#/');
  await expect(startButton(page)).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#\/s\/cluster-components/);
});

test('a returning visitor sees their chapter and continues at their step', async ({
  reloading: page,
}) => {
  await open(page, '#/s/first-election?step=3');
  await page.evaluate(() => {
    window.location.hash = '/';
  });
  await expect(startButton(page)).toContainText('Next for you');
  await expect(startButton(page)).toHaveAttribute('href', '#/s/first-election?step=3&s=candidate');
  await expect(page.locator('.path-stop[data-current="true"]')).toContainText('etcd and Raft');
  await page.reload();
  await expect(startButton(page)).toHaveAttribute('href', '#/s/first-election?step=3&s=candidate');
});

test('progress in a lesson that is narrated in Explore is saved too', async ({ page }) => {
  await open(page, '#/s/split-vote?step=1&p=raft');
  await page.keyboard.press('PageDown');
  const readProgress = () => page.evaluate(() => window.localStorage.getItem('orrery.lessons'));
  await expect.poll(readProgress).toContain('"lesson":"split-vote","step":1');
});

test('every lesson can be reached with the keyboard alone', async ({ page }) => {
  await open(page, '#/');
  await chapter(page, 'kube-apiserver').focus();
  await page.keyboard.press('Enter');
  const lesson = page.getByRole('link', { name: /^Revisions, watches and compaction/ });
  await lesson.focus();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#\/s\/revisions-watch/);
});

test('More has themes, keys and files; the other language is one click away', async ({ page }) => {
  await open(page, '#/');
  await page.getByText('More', { exact: true }).click();
  await page.getByRole('button', { name: 'Dark' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Open a file…' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: '한국어' }).click();
  await expect(startButton(page)).toContainText('시작하기');
  await chapter(page, 'CAP과 PACELC').click();
  await expectAccessible(page);
});

test('a lesson that cannot be fetched keeps the home page and offers "Try again"', async ({
  browser,
}) => {
  // The request fails on purpose and logs a console error, so this test uses its own page.
  const page = await (await browser.newContext()).newPage();
  await page.route('**/assets/log-replication-*.js', (route) => route.abort());
  await open(page, '#/');
  await page.evaluate(() => {
    window.location.hash = '/s/log-replication';
  });
  await expect(page.locator('[data-notice="unfetched"]')).toBeVisible();
  await expect(chapter(page, 'etcd and Raft')).toBeVisible();
  await page.unroute('**/assets/log-replication-*.js');
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-page', /lesson|stage/);
  await page.context().close();
});

test('on a phone the start button stays in view while scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/');
  await expect(picture(page)).toBeInViewport();
  await page.getByRole('button', { name: 'Index of terms' }).scrollIntoViewIfNeeded();
  await expect(startButton(page)).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
});

test('search takes a question with a typo, and opens the step that answers', async ({ page }) => {
  await open(page, '#/');
  await page.keyboard.press('/');
  await page.getByRole('dialog').getByRole('combobox').fill('what is cascadng deletion');
  await page.getByRole('option', { name: 'this cascading deletion' }).click();
  await expect(page).toHaveURL(/#\/s\/deployments\?.*s=replicaset-restored/);
});
