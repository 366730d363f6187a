/** A chapter's summary and self-test, and progress files. */

import { LESSON_PATH } from '../../src/features/catalog/lessonPath';
import { getLabel, QUESTIONS } from '../../src/features/review/questions/questionBank';
import { expect, expectAccessible, open, SMOKE, test } from './support/test';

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

test('a skipped question comes back at the end and on a later visit', async ({ page }) => {
  await open(page, '#/self-test/etcd');
  const readTest = async () => {
    await expect(page.locator('.test-track')).toHaveText('1 of 8');
    const stored = await page.evaluate(() => localStorage.getItem('orrery.selfTests') ?? '');
    const ids: string[] = JSON.parse(stored).latest.etcd ?? [];
    return ids.flatMap((id) => QUESTIONS.filter((question) => question.id === id));
  };
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const questions = await readTest();
  await press('Show the answer');
  await expect(page.getByRole('link', { name: 'Open the run' })).toBeVisible();
  await expectAccessible(page);
  await press('Continue');
  for (const question of [...questions.slice(1), ...questions.slice(0, 1)]) {
    await press(getLabel(question, question.answer).en);
    await press('Continue');
  }
  await expect(page.locator('.self-test h2')).toHaveText('7 of 8 correct on the first try');
  await expect(page.getByRole('link', { name: 'Open the lesson' })).toHaveAttribute(
    'href',
    `#/s/${questions[0]?.topic.lesson}`,
  );
  expect(await page.evaluate(() => localStorage.getItem('orrery.lessons') ?? '[]')).toBe('[]');
  await page.reload();
  expect(await readTest()).toContain(questions[0]);
});

test(
  'a summary leads to the course test, and a cell of its table to a run',
  SMOKE,
  async ({ page }) => {
    await open(page, '#/review/etcd');
    await page.getByRole('link', { name: 'Test of the whole course' }).click();
    await expect(page.locator('.test-track')).toHaveText(`1 of ${2 * LESSON_PATH.length}`);
    const course = page.getByRole('banner').getByRole('link', { name: 'Course' });
    await expect(course).toBeVisible();
    await page.goBack();
    await expect(page.locator('.summary-sheet')).toBeVisible();
    await expect(course).toBeVisible();
    await page.getByRole('table').getByRole('link', { name: 'Yes' }).first().click();
    await expect(page).toHaveTitle(/The run behind the answer/);
  },
);

test('an imported progress file is stored and can be exported again', async ({ page }) => {
  await open(page, '#/course');
  await page.locator('.home-bar summary').click();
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
  await expect(page.locator('.contents-head p')).toContainText('1 of');
});
