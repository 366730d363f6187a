import type { Page } from '@playwright/test';
import { linkToButtonLesson } from './support/links';
import { ROTATING } from './support/plainTest';
import {
  expect,
  expectAccessible,
  getTraceFingerprint,
  loadNodeModel,
  open,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';
import { chooseFromMenu } from './support/workspace';

const button = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).and(page.locator(':not(.header *)'));
const findStatus = (page: Page) => page.locator('.search-summary');

async function openFound(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Open at that instant' }).click();
  await expect(page).toHaveURL(/#\/x\//);
  await waitUntilReady(page);
}

test('the page finds the same run as Node, and the link from either opens it', async ({ page }) => {
  const { runBatch, formatLink, createResultLink, resolveFindJob } = await loadNodeModel();
  const goal = 'two-leaders';
  const search = resolveFindJob({ goal });
  let report = await runBatch(search, 0);
  let { runs } = report;
  while (report.best.near < 1 && report.batch + 1 < search.batchSizes.length) {
    report = await runBatch(search, report.batch + 1);
    runs += report.runs;
  }
  const { best } = report;
  await open(page, await formatLink(createResultLink(best)));
  expect(await getTraceFingerprint(page)).toBe(best.fingerprint);
  await expect(page.locator('.notice')).toHaveCount(0);

  await page.evaluate(() => window.orrery?.seek({ at: 100_000 }));
  await expect(page).toHaveURL(/[?&]t=/);
  await chooseFromMenu(page, 'More', 'Find a run');
  await page.getByLabel('As text').fill(goal);
  await page.getByText('What may vary').click();
  await page.getByLabel('a plain cluster').check();
  await button(page, 'Search').click();
  await expect(findStatus(page)).toContainText(`Found after ${runs} run`);
  await expect(page.locator('.search-actions li')).toHaveCount(best.addedActions.length + 1);
  await page.keyboard.press('Enter');
  await expect.poll(() => snapshot(page)).toMatchObject({ at: best.at, selection: best.about });
  await waitUntilReady(page);
  expect(await getTraceFingerprint(page)).toBe(best.fingerprint);
  await expect(page.locator('[data-causes]')).toBeVisible();
  await expect(page.locator('.notice')).toHaveCount(0);

  await page.goBack();
  await expect.poll(() => snapshot(page)).toMatchObject({ at: 100_000 });
});

test("a summary's attempt plays in the workspace, and ends with its answer", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, `${await linkToButtonLesson('break-raft')}?n=8`);
  await button(page, 'Turn the rule on').click();
  await expect(page.locator('.challenge')).toContainText('Is an acknowledged write lost?');
  await expect(page.locator('[data-own-run]')).toContainText('The entry is never committed');
  await expect.poll(() => snapshot(page)).toMatchObject({ at: 3_100_000 });
});

test('a clicker alone can search at the end of a lesson, step through the match, and return', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/break-raft?n=8');
  await page.keyboard.press('p');
  await expect(button(page, 'Let Orrery search')).toBeVisible();
  for (const key of ['PageDown', 'PageUp']) {
    await page.keyboard.press(key);
    await expect(page.getByRole('dialog')).toHaveCount(key === 'PageDown' ? 1 : 0);
  }
  await page.keyboard.press('PageDown');
  // Back and forward again, before the browser has sent the dialog's close event.
  await page.getByRole('dialog').evaluate(async (dialog) => {
    const press = (target: Element, key: string) =>
      target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    press(dialog, 'PageUp');
    await Promise.resolve();
    press(document.body, 'PageDown');
  });
  await expect(page.getByRole('dialog')).toContainText(
    'Without the rule: A member votes at most once',
  );
  await page.keyboard.press('PageDown');
  await expect(findStatus(page)).toContainText('Found after');
  await expect(page.getByRole('link', { name: 'Open at that instant' })).toBeVisible();
  for (const opacity of ['0', '1']) {
    await page.keyboard.press('.');
    await expect(page.getByRole('dialog')).toHaveCSS('opacity', opacity);
  }
  await page.keyboard.press('PageDown');
  const caption = page.locator('.step-text');
  await expect(caption).toContainText('Without the rule');
  await page.keyboard.press('q');
  await expect(page.getByRole('img', { name: /#\/s\/break-raft\?n=8/ })).toBeVisible();
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog', { includeHidden: true })).toHaveCount(0);
  for (const words of ['isolate', 'has voted for both']) {
    await page.keyboard.press('PageDown');
    await expect(caption).toContainText(words);
  }
  await page.keyboard.press('PageDown');
  await expect(button(page, 'Let Orrery search')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page).toHaveURL(/disturbing-rejoin/);
});

test("a rollout match is narrated in its lesson's figure, and leads back to the lesson", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/break-rollout?n=8');
  await button(page, 'Let Orrery search').click();
  await button(page, 'Search').click();
  await expect(findStatus(page)).toContainText('Found after');
  await openFound(page);
  await expect(page.locator('.step-text')).toContainText('no node takes');
  await expect(page.locator('.picture')).toContainText('web:2');
  await page.getByRole('button', { name: 'Done' }).click();
  await expect(page).toHaveURL(/break-rollout\?n=8/);
});

test(
  "a lesson's search can be canceled, reports no match, and finds one with a rule off",
  ROTATING,
  async ({ page }) => {
    // Two of its searches may take a minute each.
    test.slow();
    await open(page, '#/s/own-term?step=9');
    // Workers of the previous test may still be shutting down, so only new ones are counted.
    const earlierWorkers = new Set(page.workers());
    const countFindWorkers = () =>
      page
        .workers()
        .filter((worker) => !earlierWorkers.has(worker) && worker.url().includes('/worker-'))
        .length;
    await button(page, 'Let Orrery search').click();
    await expect(page.getByLabel('As text')).toHaveValue('broken-promise');
    await page.getByText('What may vary').click();
    await expect(page.getByLabel('this scenario')).toBeChecked();
    await page.getByLabel('runs at most').fill('1000000');
    await button(page, 'Search').click();
    await expect(page.locator('.search-progress')).toHaveText(/^[1-9].* of 1\s000\s000 runs/);
    await button(page, 'Cancel').click();
    await expect(findStatus(page)).toContainText('Canceled after');
    await expect.poll(countFindWorkers).toBe(0);
    await page.getByRole('dialog').getByRole('button', { name: 'Continue', exact: true }).click();
    await expect.poll(countFindWorkers).toBeGreaterThan(0);
    await page.keyboard.press('Escape');
    await expect.poll(countFindWorkers).toBe(0);

    await button(page, 'Let Orrery search').click();
    await page.getByText('What may vary').click();
    await page.getByLabel('runs at most').fill('10');
    await button(page, 'Search').click();
    await expect(findStatus(page)).toHaveText(
      /None in 10 runs. That does not prove it impossible. Each run was 4s of etcd alone.*This run came closest/,
    );
    await expectAccessible(page);
    await button(page, 'Continue to 50 runs').click();
    await expect(findStatus(page)).toContainText('None in 50 runs');
    await openFound(page);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Not found');

    await chooseFromMenu(page, 'More', 'Find a run');
    await expect(findStatus(page)).toContainText('None in 50 runs');
    await page.getByText('What may vary').click();
    await page.getByLabel('a plain cluster').check();
    await page.getByLabel('runs at most').fill('');
    await page.getByLabel('A member votes at most once').check();
    await button(page, 'Search').click();
    await expect(findStatus(page)).toContainText('Found after');
    await button(page, 'Look for another').click();
    await expect(findStatus(page)).toContainText('Another one');
    await openFound(page);
    await expect(page.getByText(/is broken/).first()).toBeVisible();
    await page.goBack();
    await page.goBack();
    await expect(button(page, 'Let Orrery search')).toBeVisible();
  },
);

test("a custom goal is built from the run's paths, and its errors are explained", async ({
  page,
}) => {
  await open(page, '#/s/first-election?t=3s');
  await chooseFromMenu(page, 'More', 'Find a run');
  await page.getByLabel('Condition, part').selectOption('path');
  await page.getByLabel('Path').fill('term');
  await expect(page.locator('datalist option').first()).toHaveAttribute('value', 'etcd.term');
  await page.getByLabel('Path').fill('etcd.members.e9.term');
  await page.getByLabel('Value', { exact: true }).fill('many');
  await expect(page.locator('.search-errors')).toContainText('write a number');
  await page.getByLabel('Value', { exact: true }).fill('3');
  await button(page, '+ for a while').click();
  await page.getByLabel('For how long').fill('2');
  await expect(page.getByLabel('As text')).toHaveValue('etcd.members.e9.term >= 3 for 2s');
  await page.getByText('What may vary').click();
  await page.getByLabel('runs at most').fill('3');
  await page.keyboard.press('Enter');
  await expect(findStatus(page)).toContainText('etcd.members.e9.term did not exist');
  await expect(page.locator('.search-actions')).toHaveCount(0);
  await expectAccessible(page);
  await page.getByLabel('As text').fill('ectd.term >= 3');
  await page.keyboard.press('Enter');
  await expect(findStatus(page)).toContainText('did you mean "etcd"?');
});
