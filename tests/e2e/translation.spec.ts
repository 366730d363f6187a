import type { Page } from '@playwright/test';
import { translatePage } from '../support/translator';
import { playMoves } from './support/level';
import { expect, open, test, waitUntilReady } from './support/test';
import { enterLine } from './support/workspace';

const translate = (page: Page) => page.evaluate(`(${translatePage})()`);

/** Monospace type is the page's sign for commands, output and names. Times are set in it too. */
function listTranslatedCode(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('font > font')]
      .filter((font) => /mono/i.test(getComputedStyle(font).fontFamily))
      .filter((font) => font.closest('time, [translate="yes"]') === null)
      .map((font) => `${font.parentElement?.parentElement?.outerHTML.slice(0, 160)}`),
  );
}

test('a translated terminal runs commands, and leaves them and their output alone', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/two-nodes?lang=en');
  for (const line of [
    'kubectl create deployment web --image=nginx --replicas=2',
    'kubectl get pods',
  ]) {
    await translate(page);
    await enterLine(page, line);
    await expect(page.locator(`[data-command="${line}"] [data-output]`)).toContainText('web');
    await waitUntilReady(page);
  }
  await translate(page);
  await expect(page.locator('.tty-line code font, [data-output] font')).toHaveCount(0);
  await expect(page.getByRole('tab').locator('font').first()).toBeVisible();
  expect(await listTranslatedCode(page)).toEqual([]);
});

test('a translated level asks each question as the untranslated one does', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const level = page.locator('.labs-workspace[data-busy="false"] .level');
  async function play(beforeMove: () => Promise<unknown>): Promise<unknown[]> {
    await page.evaluate(() => window.orrery?.reset());
    await open(page, '#/lab/be-member-vote?seed=1&lang=en');
    const texts = [];
    for (const [count, move] of ['grant', 'reject', 'grant', 'grant'].entries()) {
      await expect(level).toHaveAttribute('data-moves', String(count));
      await level.locator('[data-move]').first().waitFor();
      await beforeMove();
      texts.push(await level.textContent());
      await playMoves(page, [move]);
    }
    return texts;
  }
  const untranslated = await play(async () => {});
  expect(untranslated.join()).toContain('term 3');
  expect(await play(() => translate(page))).toEqual(untranslated);
  await expect(level.locator('font').first()).toBeAttached();
});

test('each kind of page has prose to translate, and no code among it', async ({ page }) => {
  for (const route of [
    '',
    's/first-election?t=4s&free=1&p=etcd&f=etcd/e1',
    's/first-election',
    'talk/first-hour/1',
    'why-pending',
  ]) {
    await open(page, `#/${route}`);
    await expect(async () => {
      await translate(page);
      expect(await page.locator('#root font > font').count(), route).toBeGreaterThan(3);
    }).toPass();
    expect(await listTranslatedCode(page), route).toEqual([]);
  }
});
