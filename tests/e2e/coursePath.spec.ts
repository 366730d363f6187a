/** A lesson's gestures, and the one Continue that leads through a chapter. */

import { expect, expectAccessible, open, test } from './support/test';

const gesture = (page, thing = '') => page.locator(`[data-gesture="${thing}"]`);
const getTraceHash = (page) => page.evaluate(() => window.orrery.traceHash());
const forward = (page) => page.locator('[data-frame=forward]');
const prompt = (page) => page.locator('.step-question:not(.later)');

test('a lesson waits for its gestures, and plays the same run as a link to their steps', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/quorum-loss?lang=en');
  await expect(prompt(page)).toHaveText('Switch off e2 and e3.');
  await expect(forward(page)).toHaveText('Show me');
  await expectAccessible(page);

  await page.locator('[data-entity="etcd/e2"] .body').first().click();
  await expect(page.locator('[data-gesture="etcd/e2"][data-nudged]')).toBeAttached();
  await expect(page.locator('.thing-card')).toHaveCount(0);

  await gesture(page, 'etcd/e2').click();
  await expect(gesture(page, 'etcd/e2')).toBeDisabled();
  await expect(page).not.toHaveURL(/two-members-stop/);
  await gesture(page, 'etcd/e3').press('Enter');
  await expect(page).toHaveURL(/s=two-members-stop/);
  await gesture(page).click();
  await expect(page).toHaveURL(/s=write-waits/);
  expect(page.url()).not.toContain('a=');
  const played = await getTraceHash(page);
  await open(page, '#/s/quorum-loss?s=write-waits');
  expect(await getTraceHash(page)).toBe(played);
});

test('a gesture follows its prediction, the clicker performs it, and other handles start a what-if', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/minority-leader?s=majority-write&lang=en');
  await expect(page.locator('[data-gesture]')).toHaveCount(0);
  await page.locator('[data-option="1"]').click();
  await expect(prompt(page)).toHaveText('Heal the network.');
  await expect(page.locator('.option.correct')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.option.correct')).toBeVisible();

  await open(page, '#/s/quorum-loss?lang=en');
  await page.locator('[data-handle="power/e1"]').click();
  await expect(page.locator('.step-text')).toContainText('That leaves the lesson.');
  await page.locator('[data-handle="power/e1"]').click();
  await expect(page).toHaveURL(/a=/);
  await expect(page.locator('[data-gesture]')).toHaveCount(0);
});

test('Continue leads from a lesson to its level, and past a typed lab to the chapter’s test', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '#/s/first-election?s=summary&lang=en');
  await forward(page).click();
  await expect(page).toHaveURL(/#\/lab\/be-member-vote/);

  await open(page, '#/s/service-endpoints?s=summary');
  await forward(page).click();
  await expect(page).toHaveURL(/#\/lab\/first-deployment/);
  const skip = page.getByRole('link', { name: 'Skip →' });
  await expect(skip).toBeInViewport({ ratio: 1 });
  await skip.click();
  await expect(page).toHaveURL(/#\/self-test\/overview/);
});

test('a returning student has Continue and Review on a phone’s first screen', async ({
  cold: page,
}) => {
  await page.setViewportSize({ width: 360, height: 664 });
  await page.addInitScript(
    (stored) => {
      for (const [key, value] of Object.entries(stored))
        localStorage[key] ??= JSON.stringify(value);
    },
    {
      'orrery.lessons': [{ lesson: 'service-endpoints', step: 0, isFinished: true }],
      'orrery.selfTests': {
        missed: ['taints/0'],
        latest: {},
        scores: { overview: { correct: 4, count: 5, takenAt: 1 } },
      },
    },
  );
  await open(page, '#/?lang=en');
  const link = (name) => page.getByRole('link', { name, exact: true });
  for (const name of ['Continue', 'Review 1'])
    await expect(link(name)).toBeInViewport({ ratio: 1 });
  await link('Continue').click();
  await expect(page).toHaveURL(/#\/s\/try-placement/);
  await link('Continue the course').click();
  await expect(page).toHaveURL(/#\/s\/feasible/);
});
