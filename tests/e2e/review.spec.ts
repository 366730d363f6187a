/** A chapter's summary and self-test, and progress files. */

import type { Page } from '@playwright/test';
import { hasAnswerPicture } from '../../src/content/questions/answerPictures';
import { getLabel, QUESTIONS } from '../../src/content/questions/questionBank';
import { CORE_CHAPTERS, LESSON_PATH } from '../../src/features/session/catalog/lessonPath';
import { expect, expectAccessible, open, SMOKE, test, waitUntilReady } from './support/test';

test('every summary shows all its lessons and some YAML or commands on one page', async ({
  page,
}) => {
  await open(page, '#/course');
  await page.getByRole('link', { name: 'etcd and Raft', exact: true }).click();
  await page.getByRole('link', { name: 'One-page summary' }).click();
  await expect(page.locator('.sheet-picture svg').first()).toBeVisible();
  await expectAccessible(page);
  for (const format of ['A4', 'Letter'])
    expect((await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(
      1,
    );
  for (const lang of ['en', 'ko'])
    for (const { slug, name, lessons } of LESSON_PATH) {
      await page.evaluate((hash) => location.assign(hash), `#/review/${slug}?lang=${lang}`);
      await expect(page.locator('.summary-sheet h2')).toHaveText(lang === 'en' ? name.en : name.ko);
      const shown = await page.locator('.sheet-columns').evaluate((columns) => {
        const { right } = columns.getBoundingClientRect();
        return [...columns.children]
          .filter((item) => item.getBoundingClientRect().left < right)
          .map(({ className }) => className);
      });
      expect(
        shown.filter((item) => item === 'sheet-lesson'),
        `${slug} ${lang}`,
      ).toHaveLength(lessons.length);
      expect(shown, `${slug} ${lang}`).toContain('sheet-snippet');
    }
});

const press = (page: Page, name: string) =>
  page.getByRole('main').getByRole('button', { name, exact: true }).click();
const readMisses = (page: Page): Promise<string[]> =>
  page.evaluate(() => JSON.parse(localStorage.getItem('orrery.selfTests') ?? '{}').missed);

/** Waits for the question at `position`, and finds it in the bank by what the page shows. */
async function readQuestion(page: Page, position: string) {
  await expect(page.locator('.test-track')).toHaveText(position);
  const [prompt, listing] = await page.locator('.test-prompt, .self-test pre').allTextContents();
  return QUESTIONS.find((it) => it.prompt.en === prompt && it.listing === listing);
}

async function answerRightly(page: Page, position: string): Promise<void> {
  const question = await readQuestion(page, position);
  if (question) await press(page, getLabel(question, question.answer).en);
  else {
    await expect(page.locator('.test-picture')).toContainText('node-3');
    await page.locator('.test-options button', { hasText: 'created' }).click();
  }
  await expect(page.getByRole('main').getByRole('status')).toContainText('Correct.');
  await press(page, 'Continue');
}

test('wrong answers in a lesson and a test come back, and leave the review a day later', async ({
  cold: page,
}) => {
  // Only the date is replaced, so that timers and animation frames stay real.
  const setDay = (day: number) =>
    page.addInitScript((noon) => {
      const latest = Math.max(noon, Number(sessionStorage.getItem('noon')));
      sessionStorage.setItem('noon', `${latest}`);
      Date.now = () => latest + Math.floor(performance.now());
    }, new Date(2027, 0, day, 12).getTime());
  await setDay(4);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/node-selector?s=no-such-label&ed=f94d5587');
  await page.locator('.question-options button', { hasNotText: 'created' }).first().click();
  await expect.poll(() => readMisses(page)).toEqual(['step:node-selector/no-such-label']);

  await open(page, '#/self-test/etcd');
  const skipped = await readQuestion(page, '1 of 5');
  // The question is drawn at random, and no figure shows how many keys a member holds.
  const hasPicture = hasAnswerPicture(skipped);
  await expect(page.locator('.test-run')).toHaveText(
    hasPicture ? ['Answer, and see what the simulation does.'] : [],
  );
  await press(page, 'Show the answer');
  await expect(page.getByRole('main').getByRole('status')).toContainText(`${skipped?.reason.en}`);
  if (hasPicture) await expect(page.locator('.test-run svg text').first()).toBeAttached();
  await expectAccessible(page);
  await press(page, 'Continue');
  for (const position of ['2 of 5', '3 of 5', '4 of 5', '5 of 5', 'Asked again'])
    await answerRightly(page, position);
  await expect(page.locator('.self-test h2')).toHaveText('4 of 5 correct on the first try');
  await expect(page.locator('.self-test li')).toContainText(
    `${skipped?.listing ?? ''}The answer: ${skipped && getLabel(skipped, skipped.answer).en}`,
  );
  await expect(page.locator('.test-step')).toHaveAttribute(
    'href',
    new RegExp(`^#/s/${skipped?.step?.lesson}\\?s=${skipped?.step?.id}(&ed=\\w{8})?$`),
  );
  await expect(page.locator('.self-test a.primary')).toHaveAttribute(
    'href',
    /^#\/(?!course|self-test)/,
  );

  const review = page.getByRole('main').locator('a[href="#/self-test/missed"]');
  async function takeReview(result: string): Promise<void> {
    await expect(page.getByRole('main')).toContainText('4 of 5');
    await review.click();
    for (const position of ['1 of 2', '2 of 2']) await answerRightly(page, position);
    await expect(page.getByRole('main')).toContainText(result);
    await page.getByRole('link', { name: 'Back to the course' }).click();
    await expect(page.getByRole('main')).toContainText('4 of 5');
  }
  await open(page, '#/course');
  await takeReview('2 questions come back in tomorrow’s review.');
  await setDay(5);
  await page.reload();
  await waitUntilReady(page);
  await takeReview('Nothing is left to review.');
  await expect(review).toHaveCount(0);
  expect(await readMisses(page)).toEqual([]);
  const lessons = await page.evaluate(() => localStorage.getItem('orrery.lessons') ?? '');
  expect(JSON.parse(lessons)).toMatchObject([{ lesson: 'node-selector', isFinished: false }]);
});

test('a phone shows Continue, Course and a review’s options without scrolling', async ({
  cold: page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.addInitScript(() => {
    const missed = ['step:node-selector/no-such-label'];
    localStorage.setItem('orrery.selfTests', JSON.stringify({ missed, latest: {} }));
    localStorage.setItem('orrery.lessons', '[{"lesson":"feasible","step":0,"isFinished":true}]');
  });
  await open(page, '#/');
  const course = page.getByRole('banner').getByRole('link', { name: 'Course', exact: true });
  await expect(page.locator('.home-hour')).toHaveText('Continue →');
  await course.click({ trial: true });
  await page.locator('.home-review').click();
  await expect(page.locator('.test-picture')).toContainText('node-3');
  await expect(page.locator('.test-options')).toBeInViewport({ ratio: 1 });
  await expect(course).toBeInViewport();
});

test(
  'a summary leads to the course test, and a cell of its table to a run',
  SMOKE,
  async ({ page }) => {
    await open(page, '#/review/etcd');
    await page.getByRole('link', { name: 'Test of the whole course' }).click();
    await expect(page.locator('.test-track')).toHaveText(`1 of ${2 * CORE_CHAPTERS.length}`);
    const course = page.getByRole('banner').getByRole('link', { name: 'Course' });
    await expect(course).toBeVisible();
    await page.goBack();
    await expect(page.locator('.summary-sheet')).toBeVisible();
    await expect(course).toBeVisible();
    await page.getByRole('table').getByRole('link', { name: 'Yes' }).first().click();
    await expect(page).toHaveTitle(/The run behind the answer/);
  },
);

test('an imported progress file is stored and can be exported again', async ({
  reloading: page,
}) => {
  await open(page, '#/course');
  await page.locator('.header summary').click();
  await page.getByRole('button', { name: 'Export or import progress…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Import…').setInputFiles('package.json');
  await expect(dialog.getByRole('alert')).toContainText('not an Orrery progress file');
  await dialog.getByLabel('Import…').setInputFiles('tests/compat/recorded/progress-v1.json');
  await expect(dialog.getByRole('status')).toHaveText('Imported progress in 2 lessons.');
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Export' }).click();
  expect((await download).suggestedFilename()).toMatch(/^orrery-progress-[\d-]+\.json$/);
  await page.reload();
  await expect(page.locator('.contents-head p')).toContainText('(1 done)');
});
