import type { Page } from '@playwright/test';
import { expect, expectAccessible, open, test } from './support/test';

/** Home: one beginning, the path, and the way back to where one was. */

const begin = (page: Page) => page.locator('.home-begin');
const chapter = (page: Page, name: string) => page.getByRole('button', { name });
const picture = (page: Page) => page.locator('[data-picture] svg :is(circle, rect.body)').first();

for (const [width, height] of [
  [1440, 900],
  [1366, 768],
  [1024, 768],
] as const)
  test(`at ${width}×${height} all of it is in view, chapters too`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, '#/');
    await expect(picture(page)).toBeVisible();
    for (const name of [null, 'One truth, several copies', 'When the network breaks']) {
      if (name !== null) await chapter(page, name).click();
      const isScrolled = await page.evaluate(() => {
        const { scrollHeight, scrollWidth } = document.documentElement;
        return scrollHeight > window.innerHeight || scrollWidth > window.innerWidth;
      });
      expect([name, isScrolled]).toEqual([name, false]);
      const cut = await page
        .locator('.lesson-title')
        .evaluateAll((all) =>
          all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent),
        );
      expect(cut).toEqual([]);
    }
  });

test('nothing of a first picture is cut off', async ({ page }) => {
  await open(page, '#/');
  for (const name of [null, 'One truth, several copies', 'When the network breaks']) {
    if (name !== null) await chapter(page, name).click();
    await expect(picture(page)).toBeVisible();
    const beyond = await page.evaluate(() => {
      const paper = document.querySelector('[data-picture]')?.getBoundingClientRect();
      const drawn = [...document.querySelectorAll('[data-picture] :is(text, [data-layer] > *)')];
      return drawn.filter((thing) => {
        const { left, right, top, bottom, width } = thing.getBoundingClientRect();
        if (paper === undefined || width === 0) return false;
        const isInside = left >= paper.left - 1 && right <= paper.right + 1;
        return !isInside || top < paper.top - 1 || bottom > paper.bottom + 1;
      }).length;
    });
    expect([name, beyond]).toEqual([name, 0]);
  }
});

test('a first visit has one filled button, which begins the first lesson', async ({ page }) => {
  await open(page, '#/');
  await expect(begin(page)).toHaveCount(1);
  await expect(begin(page)).toContainText('Press Enter');
  await begin(page).click();
  await expect(page).toHaveURL(/#\/s\/replicas-heal/);
  await expect(page.locator('html')).toHaveAttribute('data-page', /lesson|stage/);
});

test('the Enter key sends the typed command, which names a pod of the picture', async ({
  page,
}) => {
  await open(page, '#/');
  const pod = await page.locator('[data-picture] .pod.ready').textContent();
  await expect(page.locator('.home-typed code')).toHaveText(`$ kubectl delete pod ${pod}`);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#\/s\/replicas-heal/);
});

test('whoever comes back finds the own chapter, and goes on at the own step', async ({
  reloading: page,
}) => {
  await open(page, '#/s/first-election?step=3');
  await page.evaluate(() => {
    window.location.hash = '/';
  });
  await expect(begin(page)).toContainText('Go on');
  await expect(begin(page)).toHaveAttribute('href', '#/s/first-election?step=3');
  await expect(chapter(page, 'One truth, several copies')).toHaveAttribute('aria-pressed', 'true');
  await page.reload();
  await expect(begin(page)).toHaveAttribute('href', '#/s/first-election?step=3');
});

test('a lesson that is told beside the panels is remembered as well', async ({ page }) => {
  await open(page, '#/s/split-vote?step=1&p=raft');
  await page.keyboard.press('PageDown');
  const kept = () => page.evaluate(() => window.localStorage.getItem('orrery.lessons'));
  await expect.poll(kept).toContain('"lesson":"split-vote","step":1');
});

test('every lesson can be reached with the keyboard alone', async ({ page }) => {
  await open(page, '#/');
  await chapter(page, 'The gate and the memory').focus();
  await page.keyboard.press('Enter');
  const lesson = page.getByRole('link', { name: /^Every change has a number/ });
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
  await expect(begin(page)).toContainText('Enter 누르기');
  await chapter(page, '네트워크가 끊기면').click();
  await expectAccessible(page);
});

test('a lesson that cannot be fetched leaves the path, with "Try again"', async ({ browser }) => {
  // The network fails on purpose, and the console speaks of it.
  const page = await (await browser.newContext()).newPage();
  await page.route('**/assets/log-replication-*.js', (route) => route.abort());
  await open(page, '#/');
  await page.evaluate(() => {
    window.location.hash = '/s/log-replication';
  });
  await expect(page.locator('[data-notice="unfetched"]')).toBeVisible();
  await expect(chapter(page, 'One truth, several copies')).toBeVisible();
  await page.unroute('**/assets/log-replication-*.js');
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-page', /lesson|stage/);
  await page.context().close();
});

test('on a phone the way in stays at the thumb', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/');
  await expect(picture(page)).toBeInViewport();
  await page.getByRole('button', { name: 'The study note' }).scrollIntoViewIfNeeded();
  await expect(begin(page)).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
});
