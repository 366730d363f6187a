/** The home page and the pages behind its doors: the course, the levels and the instructors' page. */

import { readdirSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, expectAccessible, open, SMOKE, test } from './support/test';

const startButton = (page: Page) => page.locator('.home-start');
const resumeLink = (page: Page) => page.locator('.home-resume');
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const hourLink = (page: Page) => page.locator('.home-hour');

test("a component's address lists its lessons", async ({ page }) => {
  await open(page, '#/course/about-scheduler');
  await expect(page.locator('.sheet-title')).toContainText([/filtering/, /scoring/]);
  await expect(startButton(page)).toHaveAttribute('href', '#/s/feasible');
  await open(page, '#/course/about-cloud-controller-manager');
  await expect(page.locator('li[data-scenario]')).toHaveCount(2);
  await expect(startButton(page)).toHaveAttribute('href', '#/s/cloud');
});

test(
  'a first visit offers the first hour, and the course starts with Enter',
  SMOKE,
  async ({ page }) => {
    await open(page, '#/');
    await expect(hourLink(page)).toHaveAttribute('href', '#/talk/first-hour');
    await expect(resumeLink(page)).toHaveCount(0);
    await link(page, 'Course').click();
    await expect(page.locator('.contents-head')).toContainText(/\d h \d+ min in all/);
    await expect(startButton(page)).toHaveAttribute('href', '#/talk/first-hour');
    await link(page, 'Overview').click();
    await expect(page.locator('.contents-sheet')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('.home-live [data-handle]').first()).toBeVisible();
    await link(page, 'Continue the course').click();
    await expect(page).toHaveURL(/#\/s\/cluster-components/);
    await expect(page.locator('.lesson-figure svg').first()).toBeVisible();
  },
);

test('a returning visitor continues at their step, and sees their chapter', async ({
  reloading: page,
}) => {
  const step = /^#\/s\/first-election\?step=3&s=heartbeats&ed=[0-9a-f]{8}&resume=1$/;
  await open(page, '#/s/first-election?s=heartbeats');
  await page.evaluate(() => {
    window.location.hash = '/';
  });
  await expect(resumeLink(page)).toContainText('Continue');
  await page.reload();
  await expect(resumeLink(page)).toHaveAttribute('href', step);
  await link(page, 'Course').click();
  await expect(link(page, 'etcd and Raft')).toHaveAttribute('aria-current', 'true');
  await expect(startButton(page)).toHaveAttribute('href', step);
});

test('the doors lead to the levels and to the ready lecture', async ({ page }) => {
  await open(page, '#/');
  const count = readdirSync('public/labs').filter((file) => file.startsWith('be-')).length;
  await link(page, 'Practice').click();
  await expect(page.locator('[data-level]')).toHaveCount(count);
  await expectAccessible(page);
  await page.goBack();
  await link(page, 'For instructors').click();
  await expect(link(page, '50 minutes')).toHaveAttribute('href', '#/talk/first-hour-50');
  await expectAccessible(page);
});

test('progress in a lesson that is narrated in Explore is saved too', async ({ page }) => {
  await open(page, '#/s/split-vote?step=1&p=raft');
  await page.keyboard.press('PageDown');
  const readProgress = () => page.evaluate(() => window.localStorage.getItem('orrery.lessons'));
  await expect.poll(readProgress).toContain('"lesson":"split-vote","step":1');
});

test('every lesson can be reached with the keyboard alone', async ({ page }) => {
  await open(page, '#/course');
  await link(page, 'kube-apiserver').focus();
  await page.keyboard.press('Enter');
  await expect(page.locator('.sheet-title')).toHaveText([/kube-apiserver/]);
  await expect(page.locator('.contents-sheet')).toBeFocused();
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
  await expect(hourLink(page)).toContainText('시작하기');
  await link(page, '코스').click();
  await link(page, 'CAP과 PACELC').click();
  await expect(page.locator('li[data-scenario="cap-databases"]')).toBeVisible();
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
  await expect(link(page, 'Course')).toBeVisible();
  await page.unroute('**/assets/log-replication-*.js');
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-page', /lesson|stage/);
  await page.context().close();
});

test('on a phone the first hour and each place are one press away', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '#/');
  await expect(page.locator('.home-live [data-handle]').first()).toBeVisible();
  await expect(hourLink(page)).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
  for (const place of ['Notes', 'Course', 'Practice']) {
    await link(page, place).click();
    await expect(page.locator('.place-links [aria-current]')).toHaveText(place);
    await link(page, 'Live cluster').click();
    await expect(hourLink(page)).toBeVisible();
  }
  await link(page, 'Stories').click();
  await link(page, 'What if a node dies?').click();
  await expect(page.locator('.home-live')).toContainText('Shared story');
});

test('search takes a question with a typo, and opens the step that answers', async ({ page }) => {
  await open(page, '#/');
  await page.keyboard.press('/');
  await page.getByRole('dialog').getByRole('combobox').fill('what is cascadng deletion');
  await page.getByRole('option', { name: 'this cascading deletion' }).click();
  await expect(page).toHaveURL(/#\/s\/deployments\?.*s=replicaset-restored/);
});
