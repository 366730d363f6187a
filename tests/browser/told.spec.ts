import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { parse } from 'yaml';
import { olderLink } from './support/links';
import { expect, open, snapshot, test } from './support/test';

/** Lessons that are told beside the panels, in Explore. Those with scenes have a page and tests of their own. */
interface Document {
  readonly figure?: string;
  readonly cluster?: { readonly lab?: object };
  readonly lesson: readonly { readonly ask?: { readonly kind: string } }[];
}

const OLDER = 'tests/scenario/older';
const LESSONS = ['public/scenarios', OLDER]
  .flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
  .filter((name) => name.endsWith('.yaml'))
  .sort()
  .map((name) => ({
    name,
    document: parse(readFileSync(name, 'utf8')) as Document,
  }))
  .filter(({ document }) => document.figure === undefined)
  .map(({ name, document }) => {
    const kinds = document.lesson.flatMap(({ ask }) => (ask === undefined ? [] : [ask.kind]));
    if (document.cluster?.lab !== undefined) kinds.push('laboratory');
    const id = name.slice(name.lastIndexOf('/') + 1, -'.yaml'.length);
    const link = async () => (name.startsWith(OLDER) ? olderLink(id) : `#/s/${id}`);
    return { id, link, steps: document.lesson.length, kinds };
  });

/**
 * Read from the first step to the last: the first lesson with each kind of question, and the first laboratory.
 * That all lessons can be told, with every seed and in both languages, `tests/scenario/lessons.suite.ts` proves.
 */
const READ = new Set(
  [...new Set(LESSONS.flatMap(({ kinds }) => kinds))].map(
    (kind) => LESSONS.find(({ kinds }) => kinds.includes(kind))?.id,
  ),
);

for (const { id, link, steps } of LESSONS) {
  test(`${id} opens in the midst of its lesson, with words in both languages`, async ({ page }) => {
    const step = Math.ceil(steps / 2);
    await open(page, `${await link()}?step=${step}&lang=en`);
    const sentences = page.locator('.sentences');
    await expect(sentences).toHaveAttribute('data-step', String(step));
    await expect(page.locator('.dots li')).toHaveCount(steps);
    await askForBoth(page);
    await expectTold(page);
  });
}

async function askForBoth(page: Page): Promise<void> {
  await expect(page.locator('.sentences p[lang="en"]')).toBeVisible();
  await expect(page.locator('[lang="ko"]')).toHaveCount(0);
  await page.keyboard.press('/');
  await page.locator('[data-entry="view/both"]').click();
}

async function expectTold(page: Page): Promise<void> {
  await expect(page.locator('#narration [data-missing]')).toHaveCount(0);
  for (const lang of ['en', 'ko'])
    await expect(page.locator(`.sentences p[lang="${lang}"]`)).not.toBeEmpty();
}

for (const { id, link } of LESSONS.filter((lesson) => READ.has(lesson.id))) {
  test(`${id} can be read to its end, in English and Korean, question by question`, async ({
    page,
  }) => {
    await open(page, `${await link()}?step=1&lang=en`);
    await askForBoth(page);
    // Steps jump where motion is reduced: the stops are what is looked at here.
    await page.keyboard.press('m');
    await expect(page.locator('.dots li').nth(4)).toBeVisible();
    const total = await page.locator('.dots li').count();
    const seen = new Set<number>();
    let asked = 0;
    // A question may reveal before the next stop: then a step takes two presses.
    for (let press = 0; press < 3 * total && !seen.has(total); press += 1) {
      const sentences = page.locator('.sentences');
      seen.add(Number(await sentences.getAttribute('data-step')));
      await expectTold(page);
      if ((await openQuestion(page).count()) > 0) {
        asked += 1;
        await expectSealed(page);
        await page.locator('.skip-question').click();
      } else await page.keyboard.press('Shift+ArrowRight');
      await page.evaluate(() => window.orrery?.settled());
    }
    expect([...seen]).toEqual(Array.from({ length: total }, (_, i) => i + 1));
    expect(asked).toBeGreaterThanOrEqual(1);
    // A last question, skipped, leads on to what the run shows.
    const { at, end } = await snapshot(page);
    expect(at).toBeLessThanOrEqual(end.at);
  });
}

/** Nothing of the answer is on the page, and the future can be neither seen nor reached. */
async function expectSealed(page: Page): Promise<void> {
  const index = await openQuestion(page).getAttribute('data-question');
  await expect(page.locator(`[data-question="${index}"] [data-answer]`)).toHaveCount(0);
  const { at } = await snapshot(page);
  await page.keyboard.press('End');
  await page.evaluate(() => window.orrery?.settled());
  expect((await snapshot(page)).at).toBe(at);
  await expect(page.locator('.tl-hidden').first()).toBeVisible();
}

function openQuestion(page: Page) {
  return page.locator('.question:not(.answered):not(.pinned):has(.skip-question)');
}

/** The run's answer to the first question of a scenario, after skipping it and going on to its end. */
async function answerWith(page: Page, seed: number): Promise<string> {
  await open(page, `#/s/first-election?t=0s&lang=en&seed=${seed}`);
  await page.keyboard.press('m');
  for (let i = 0; i < 10 && (await openQuestion(page).count()) === 0; i += 1) {
    await page.keyboard.press('Shift+ArrowRight');
    await page.evaluate(() => window.orrery?.settled());
  }
  await expectSealed(page);
  await page.locator('.skip-question').click();
  const answer = page.locator('[data-answer]').first();
  for (let i = 0; i < 10; i += 1) {
    await page.evaluate(() => window.orrery?.settled());
    // The run is asked for the answer only when it shows it, so that takes a moment.
    if (await answer.waitFor({ timeout: 700 }).then(isThere, isNotThere)) break;
    if ((await openQuestion(page).count()) > 0) await page.locator('.skip-question').click();
    else await page.keyboard.press('Shift+ArrowRight');
  }
  return (await answer.textContent()) ?? '';
}
const isThere = () => true;
const isNotThere = () => false;

test('another seed gives another answer', async ({ page }) => {
  const answers = new Set<string>();
  for (const seed of [1, 2, 3, 7, 42]) answers.add(await answerWith(page, seed));
  expect(answers.size).toBeGreaterThan(1);
});

test('a guess stays pinned until the run has shown the answer, then it is judged', async ({
  page,
}) => {
  await open(page, `${await olderLink('log-replication')}?step=2&lang=en`);
  await page.keyboard.press('m');
  await page.keyboard.press(
    await page
      .getByRole('button', { name: /^Now, since/ })
      .locator('b')
      .first()
      .textContent()
      .then(String),
  );
  await expect(page.locator('.question.pinned')).toContainText('Now');
  await expect(page.locator('[data-answer]')).toHaveCount(0);
  const verdict = page.locator('.question.answered[data-question="1"]');
  for (let i = 0; i < 8 && (await verdict.count()) === 0; i += 1) {
    if ((await openQuestion(page).count()) > 0) await page.locator('.skip-question').click();
    else await page.keyboard.press('Shift+ArrowRight');
    await page.evaluate(() => window.orrery?.settled());
  }
  await expect(verdict).toHaveAttribute('data-right', 'false');
  await expect(verdict.locator('[data-answer]')).toContainText('one more copy');
  // Asked again, the question is open as before and the future is sealed.
  await verdict.getByRole('button', { name: 'Ask me again' }).click();
  await page.evaluate(() => window.orrery?.settled());
  await expectSealed(page);
});
