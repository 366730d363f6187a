/** The statechart, the tries and the bar around a home picture that has little room. */

import type { Page } from '@playwright/test';
import { COMPONENT_TRIES } from '../../src/content/tries/builtInTries';
import { expect, expectAccessible, open, test } from './support/test';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('on a phone, the states move with the picture, above one row of buttons', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '#/s/try-election?lang=en');
  const row = page.locator('.state-row');
  await expect(row).toBeInViewport({ ratio: 1 });
  expect((await page.locator('#stage').boundingBox())?.height).toBeGreaterThanOrEqual(384);
  await page.locator('[data-handle="power/e3"]').click();
  await expect(row).toContainText('Off');
  await expect(page.getByTitle('All steps')).toContainText(/\d of \d/);
  expect((await page.locator('#timeline').boundingBox())?.height).toBe(44);
  await expect(button(page, 'Open the terminal')).toBeInViewport({ ratio: 1 });

  await button(page, 'Statechart').click();
  await expect(page.locator('.folded-chart')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(row).toBeVisible();

  await page.getByTitle('Other controls').click();
  await expect(page.getByRole('combobox', { name: 'Speed' })).toBeInViewport();
  await expectAccessible(page);
  await button(page, 'Start again').click();
  await expect(row).not.toContainText('Off');
});

test('in a low window, the tries are whole and the statechart unfolds', async ({ page }) => {
  await open(page, '#/s/try-cluster?lang=en&p=loops');
  const tries = page.locator('.stage-tries');
  for (const [width, height] of [
    [1366, 460],
    [844, 340],
    [667, 331],
    [720, 400],
  ]) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => tries.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
    if (width < 800) await expect(button(page, 'Statechart')).toBeInViewport({ ratio: 1 });
  }
  await expect(page.locator('.state-row')).toBeInViewport({ ratio: 1 });
  await button(page, 'Statechart').press('Enter');
  await expect(page.locator('.folded-chart')).toBeInViewport({ ratio: 1 });
});

test('the terminal’s button stays after a touch that has no command', async ({ page }) => {
  await open(page, '#/s/try-cluster?lang=en');
  await page.locator('.home-live [data-handle="power/node-a"]').click();
  await expect(page.locator('.latest-command.in-words')).toBeVisible();
  await button(page, 'Open the terminal').click();
  await expect(page.getByRole('tabpanel', { name: 'Terminal' })).toBeVisible();
});

for (const link of ['first-election?t=3s', 'feasible?step=4'])
  test(`on a phone, the row of states of ${link} unfolds`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await open(page, `#/s/${link}&lang=en`);
    await expect(page.locator('.state-row')).toBeInViewport({ ratio: 0.99 });
    await button(page, 'Statechart').click();
    await expect(page.locator('.companion-row .folded-chart')).toBeInViewport({ ratio: 0.99 });
    await page.keyboard.press('Escape');
    await expect(page.locator('.state-row')).toBeVisible();
  });

test('in a zoomed window, a lesson and the playground have their statecharts', async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 400 });
  await open(page, '#/s/feasible?ed=9fcfdeee&s=two-nodes-pass&lang=en');
  await button(page, 'Statechart').click();
  await expect(page.locator('.folded-chart')).toBeInViewport({ ratio: 0.99 });
  await open(page, '#/s/playground?lang=en');
  await page.getByRole('tab', { name: 'Statechart' }).click();
  await expect(page.locator('#dock .folded-chart')).toBeVisible();
});

test('on a phone, a lab’s terminal grows for a long output', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '#/lab/pending-pods?lang=en');
  await page.locator('.workspace-turn').click();
  await page.locator('[data-console] textarea').fill('kubectl describe pods');
  await page.keyboard.press('Enter');
  const terminal = page.getByRole('tabpanel', { name: 'Terminal' });
  await expect(terminal).toContainText('FailedScheduling');
  expect((await terminal.boundingBox())?.height).toBeGreaterThan(300);
});

test('on a phone, each try is one line', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  for (const lang of ['en', 'ko']) {
    await open(page, `#/s/try-cluster?lang=${lang}&p=gates`);
    const texts = Object.values(COMPONENT_TRIES).flatMap(({ tries }) =>
      tries.map(({ text }) => text[lang]),
    );
    const wrapped = await page.locator('[data-try][aria-current] > span').evaluate(
      (span, all) =>
        all.filter((text) => {
          span.firstChild.nodeValue = text;
          return span.clientHeight > 20;
        }),
      texts,
    );
    expect(wrapped).toEqual([]);
  }
});

test('on a low laptop, the drawings of Details are whole', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 640 });
  for (const panel of ['pipeline', 'controllers', 'cloud']) {
    await open(page, `#/s/try-cluster?lang=en&p=${panel}`);
    await expect(page.locator(`[data-panel="${panel}"] svg:has(text)`).first()).toBeInViewport({
      ratio: 0.995,
    });
  }
});
