import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { parse } from 'yaml';
import { createOlderLessonLink } from './support/links';
import { expect, open, snapshot, test } from './support/test';

/**
 * Tests lessons that are narrated beside the panels in Explore. Lessons with scenes have their own
 * page and tests.
 */
interface LessonDocument {
  readonly cluster?: { readonly lab?: object };
  readonly lesson: readonly { readonly ask?: { readonly kind: string } }[];
}

const OLDER = 'tests/unit/scenario/older';
const LESSONS = ['public/scenarios', OLDER]
  .flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
  .filter((name) => name.endsWith('.yaml'))
  .sort()
  .map((name) => ({ name, text: readFileSync(name, 'utf8') }))
  .filter(({ text }) => !/^figure:/m.test(text))
  .map(({ name, text }) => {
    const document = parse(text) as LessonDocument;
    const kinds = document.lesson.flatMap(({ ask }) => (ask === undefined ? [] : [ask.kind]));
    if (document.cluster?.lab !== undefined) kinds.push('laboratory');
    const id = name.slice(name.lastIndexOf('/') + 1, -'.yaml'.length);
    const link = async () => (name.startsWith(OLDER) ? createOlderLessonLink(id) : `#/s/${id}`);
    return { id, link, steps: document.lesson.length, kinds };
  });

/**
 * The lessons that are read from first step to last: the first with each kind of question, and the
 * first consistency cluster. The lessons suite checks all lessons, with every seed and in both
 * languages.
 */
const READ_TO_END = new Set(
  [...new Set(LESSONS.flatMap(({ kinds }) => kinds))].map(
    (kind) => LESSONS.find(({ kinds }) => kinds.includes(kind))?.id,
  ),
);

for (const { id, link, steps } of LESSONS) {
  test(`${id} opens in the middle of its lesson, with narration in both languages`, async ({
    page,
  }) => {
    const step = Math.ceil(steps / 2);
    await open(page, `${await link()}?step=${step}&lang=en`);
    const sentences = page.locator('.sentences');
    await expect(sentences).toHaveAttribute('data-step', String(step));
    await expect(page.locator('.dots li')).toHaveCount(steps);
    await showBothLanguages(page);
    await expectNarration(page);
  });
}

async function showBothLanguages(page: Page): Promise<void> {
  await expect(page.locator('.sentences p[lang="en"]')).toBeVisible();
  await expect(page.locator('#narration [lang="ko"]')).toHaveCount(0);
  await page.keyboard.press('/');
  await page.locator('[data-entry="view/both"]').click();
}

async function expectNarration(page: Page): Promise<void> {
  await expect(page.locator('#narration [data-missing]')).toHaveCount(0);
  for (const lang of ['en', 'ko'])
    await expect(page.locator(`.sentences p[lang="${lang}"]`)).not.toBeEmpty();
}

for (const { id, link } of LESSONS.filter((lesson) => READ_TO_END.has(lesson.id))) {
  test(`${id} can be read to its end, in English and Korean, question by question`, async ({
    page,
  }) => {
    await open(page, `${await link()}?step=1&lang=en`);
    await showBothLanguages(page);
    // With reduced motion steps jump to their stops, which is all that this test checks.
    await page.keyboard.press('Alt+m');
    await expect(page.locator('.dots li').nth(4)).toBeVisible();
    const total = await page.locator('.dots li').count();
    const seen = new Set<number>();
    let questionCount = 0;
    // A question may reveal its answer before the next stop, so a step can take two presses.
    for (let press = 0; press < 3 * total && !seen.has(total); press += 1) {
      const sentences = page.locator('.sentences');
      seen.add(Number(await sentences.getAttribute('data-step')));
      await expectNarration(page);
      if ((await openQuestion(page).count()) > 0) {
        questionCount += 1;
        await expectFutureHidden(page);
        await page.locator('.skip-question').click();
      } else await page.keyboard.press('Shift+ArrowRight');
      await page.evaluate(() => window.orrery?.settled());
    }
    expect([...seen]).toEqual(Array.from({ length: total }, (_, i) => i + 1));
    expect(questionCount).toBeGreaterThanOrEqual(1);
    // Skipping a last question advances to its answer.
    const { at, end } = await snapshot(page);
    expect(at).toBeLessThanOrEqual(end.at);
  });
}

/**
 * Expects that the answer is not on the page and that later events can be neither seen nor reached.
 */
async function expectFutureHidden(page: Page): Promise<void> {
  const index = await openQuestion(page).getAttribute('data-question');
  await expect(page.locator(`[data-question="${index}"] [data-answer]`)).toHaveCount(0);
  const { at } = await snapshot(page);
  await page.keyboard.press('End');
  await page.evaluate(() => window.orrery?.settled());
  expect((await snapshot(page)).at).toBe(at);
  await expect(page.locator('.tl-track-hidden')).toBeVisible();
}

function openQuestion(page: Page) {
  return page.locator('.question:not(.answered):not(.pinned):has(.skip-question)');
}

/** Skips the first question of a scenario, advances, and returns the run's answer. */
async function getAnswerForSeed(page: Page, seed: number): Promise<string> {
  await open(page, `#/s/first-election?t=0s&lang=en&seed=${seed}`);
  for (let i = 0; i < 10 && (await openQuestion(page).count()) === 0; i += 1) {
    await page.keyboard.press('Shift+ArrowRight');
    await page.evaluate(() => window.orrery?.settled());
  }
  await expectFutureHidden(page);
  await page.locator('.skip-question').click();
  // Skipping goes to the moment that reveals the answer.
  return (await page.locator('[data-answer]').first().textContent()) ?? '';
}

test('another seed gives another answer', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(page.locator('html')).toHaveAttribute('data-motion', 'reduced');
  const answers = new Set<string>();
  for (const seed of [1, 2, 3, 7, 42]) answers.add(await getAnswerForSeed(page, seed));
  expect(answers.size).toBeGreaterThan(1);
});

test('a guess stays pinned until the run has shown the answer, and is then graded', async ({
  page,
}) => {
  await open(page, `${await createOlderLessonLink('log-replication')}?step=2&lang=en`);
  await page.keyboard.press('Alt+m');
  await page.keyboard.press(
    await page
      .getByRole('button', { name: /^Now, since/ })
      .locator('b')
      .first()
      .textContent()
      .then(String),
  );
  const pinned = page.locator('.question.pinned[data-question="1"]');
  await expect(pinned).toContainText('Now');
  await expect(page.locator('[data-answer]')).toHaveCount(0);
  const verdict = page.locator('.question.answered[data-question="1"]');
  await page.evaluate(() => window.orrery?.settled());
  // The verdict needs a query, so it can come later than the reveal. One more step would hide it.
  for (let i = 0; i < 8 && (await pinned.count()) > 0; i += 1) {
    if ((await openQuestion(page).count()) > 0) await page.locator('.skip-question').click();
    else await page.keyboard.press('Shift+ArrowRight');
    await page.evaluate(() => window.orrery?.settled());
  }
  await expect(verdict).toHaveAttribute('data-right', 'false');
  await expect(verdict.locator('[data-answer]')).toContainText('one more copy');
  // Asking again reopens the question and hides the future.
  await verdict.getByRole('button', { name: 'Ask me again' }).click();
  await page.evaluate(() => window.orrery?.settled());
  await expectFutureHidden(page);
});
