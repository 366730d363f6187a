/** Lessons and levels on a phone, upright and on its side. */

import { readdirSync } from 'node:fs';
import { nightlyUnless } from '../support/nightly';
import { expect, open, pickLessonPerFigure, reduceMotion, test } from './support/test';

const LEVELS = readdirSync('public/labs').flatMap(
  (name) => /^(be-.+)\.yaml$/.exec(name)?.[1] ?? [],
);
const IN_CI = ['s/node-dies', 'lab/be-member-vote'];
const ROUTES = [
  ...pickLessonPerFigure().map((id) => `s/${id}`),
  ...LEVELS.map((id) => `lab/${id}`),
];

for (const route of new Set([...IN_CI, ...ROUTES]))
  test(
    `${route} has labels of 12 px at 844×340`,
    nightlyUnless(IN_CI.includes(route)),
    async ({ page }) => {
      await page.setViewportSize({ width: 844, height: 340 });
      await reduceMotion(page);
      await open(page, `#/${route}`);
      const labels = page.locator('#stage svg text');
      await expect(labels.first()).toBeAttached();
      const sizes = await labels.evaluateAll((all) =>
        all.map(
          (text) => Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a,
        ),
      );
      expect(Math.min(...sizes)).toBeGreaterThan(11.95);
      await expect(page.locator('[data-frame=forward]')).toBeInViewport();
    },
  );

test('a summary has its title, its misconception and its task in view', async ({ page }) => {
  await reduceMotion(page);
  await open(page, '#/s/quorum-loss?lang=en&s=summary');
  for (const size of [
    { width: 390, height: 664 },
    { width: 1366, height: 640 },
  ]) {
    await page.setViewportSize(size);
    for (const part of ['h1', '.summary-misconception', '.task-link:visible'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator('main .btn.primary')).toHaveText(['Continue']);
  }
});
