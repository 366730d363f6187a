import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessible,
  fingerprint,
  inNode,
  open,
  ready,
  snapshot,
  test,
} from './support/test';

/** Each search starts workers, which is dear: every day there is one, and a short one. */
const FULL = process.env.ORRERY_FULL === '1';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const said = (page: Page) => page.locator('.find-said');

async function openFound(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Open at that instant' }).click();
  await expect(page).toHaveURL(/#\/x\//);
  await ready(page);
}

test('the page finds the run that Node finds, and the link of either opens it', async ({
  page,
}) => {
  const { explore, formatLink, linkOfShown, searchOf } = await inNode();
  const goal = FULL ? 'two-leaders' : 'etcd.leaderCount = 1';
  const search = searchOf({ goal });
  let report = await explore(search, 0);
  let { runs } = report;
  while (report.best.near < 1 && report.expedition + 1 < search.expeditions.length) {
    report = await explore(search, report.expedition + 1);
    runs += report.runs;
  }
  const { best } = report;
  await open(page, await formatLink(linkOfShown(best)));
  expect(await fingerprint(page)).toBe(best.fingerprint);
  await expect(page.locator('.notice')).toHaveCount(0);

  await page.evaluate(() => window.orrery?.seek({ at: 100_000 }));
  await expect(page).toHaveURL(/[?&]t=/);
  await button(page, 'Find a run').click();
  await page.getByLabel('As text').fill(goal);
  await page.getByText('What may vary').click();
  await page.getByLabel('a plain cluster').check();
  await button(page, 'Search').click();
  await expect(said(page)).toContainText(`Found after ${runs} run`);
  await expect(page.locator('.find-deeds li')).toHaveCount(best.deeds.length + 1);
  await page.keyboard.press('Enter');
  await expect.poll(() => snapshot(page)).toMatchObject({ at: best.at, selection: best.about });
  await ready(page);
  expect(await fingerprint(page)).toBe(best.fingerprint);
  await expect(page.locator('[data-causes]')).toBeVisible();
  await expect(page.locator('.notice')).toHaveCount(0);

  await page.goBack();
  await expect.poll(() => snapshot(page)).toMatchObject({ at: 100_000 });
});

test("a closing's deed plays in the lesson's picture, beside what the lesson has", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/break-raft?n=8');
  await button(page, 'Switch it on').click();
  await expect(page.locator('.say')).toContainText('never gets its “ok”');
  const picture = page.locator('.picture');
  await expect(picture).toContainText(/with\s*the rule/);
  await expect(picture).not.toContainText('after 3');
  await button(page, 'As in the lesson').click();
  await expect(picture).toContainText(/without\s*the rule/);
  await expect(picture).toContainText('after 3');
  await page.keyboard.press('Escape');
  await expect(button(page, 'Let Orrery search')).toBeVisible();
});

if (FULL) {
  test('a clicker alone searches at the end of a lesson, goes through the find, and comes back', async ({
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
    await expect(page.getByRole('dialog')).toContainText('Without the rule: A member votes once');
    await page.keyboard.press('PageDown');
    await expect(said(page)).toContainText('Found after', { timeout: 45_000 });
    await expect(page.getByRole('link', { name: 'Open at that instant' })).toBeVisible();
    for (const opacity of ['0', '1']) {
      await page.keyboard.press('.');
      await expect(page.getByRole('dialog')).toHaveCSS('opacity', opacity);
    }
    await page.keyboard.press('PageDown');
    const caption = page.locator('.say');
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

  test("a rollout's find is told in the picture of its lesson, and leads back there", async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, '#/s/break-rollout?n=8');
    await button(page, 'Let Orrery search').click();
    await button(page, 'Search').click();
    await expect(said(page)).toContainText('Found after', { timeout: 45_000 });
    await openFound(page);
    await expect(page.locator('.say')).toContainText('no node takes');
    await expect(page.locator('.picture')).toContainText('v2');
    await page.getByRole('button', { name: 'Done' }).click();
    await expect(page).toHaveURL(/break-rollout\?n=8/);
  });

  test("a lesson's question is cancelled, ends honestly, and is found without a rule", async ({
    page,
  }) => {
    await open(page, '#/s/own-term?step=9');
    const workers = page.workers().length;
    await button(page, 'Let Orrery search').click();
    await expect(page.getByLabel('As text')).toHaveValue('broken-promise');
    await page.getByText('What may vary').click();
    await expect(page.getByLabel('this scenario')).toBeChecked();
    await page.getByLabel('runs at most').fill('1000000');
    await button(page, 'Search').click();
    await expect(page.locator('.find-progress')).toHaveText(/^[1-9].* of 1\s000\s000 runs/);
    await button(page, 'Cancel').click();
    await expect(said(page)).toContainText('Cancelled after');
    await expect.poll(() => page.workers().length).toBe(workers);
    await button(page, 'Go on').click();
    await expect.poll(() => page.workers().length).toBeGreaterThan(workers);
    await page.keyboard.press('Escape');
    await expect.poll(() => page.workers().length).toBe(workers);

    await button(page, 'Let Orrery search').click();
    await page.getByText('What may vary').click();
    await page.getByLabel('runs at most').fill('10');
    await button(page, 'Search').click();
    await expect(said(page)).toHaveText(
      /None in 10 runs. That is no proof. Each run was 4s of etcd alone.*Here is the nearest/,
    );
    await expectAccessible(page);
    await button(page, 'Go on to 50 runs').click();
    await expect(said(page)).toContainText('None in 50 runs');
    await openFound(page);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Not found');

    await button(page, 'Find a run').click();
    await expect(said(page)).toContainText('None in 50 runs');
    await page.getByText('What may vary').click();
    await page.getByLabel('a plain cluster').check();
    await page.getByLabel('runs at most').fill('');
    await page.getByLabel('A member votes once').check();
    await button(page, 'Search').click();
    await expect(said(page)).toContainText('Found after', { timeout: 45_000 });
    await button(page, 'Look for another').click();
    await expect(said(page)).toContainText('Another one', { timeout: 45_000 });
    await openFound(page);
    await expect(page.getByText(/is broken/).first()).toBeVisible();
    await page.goBack();
    await page.goBack();
    await expect(button(page, 'Let Orrery search')).toBeVisible();
  });

  test('a sentence of its own is built from what the run has, and says what is wrong', async ({
    page,
  }) => {
    await open(page, '#/s/first-election?t=3s');
    await button(page, 'Find a run').click();
    await page.getByLabel('What is looked for').selectOption('path');
    await page.getByLabel('Path').fill('term');
    await expect(page.locator('datalist option').first()).toHaveAttribute('value', 'etcd.term');
    await page.getByLabel('Path').fill('etcd.members.e9.term');
    await page.getByLabel('Value', { exact: true }).fill('many');
    await expect(page.locator('.find-wrong')).toContainText('write a number');
    await page.getByLabel('Value', { exact: true }).fill('3');
    await button(page, '+ for a while').click();
    await page.getByLabel('For how long').fill('2');
    await expect(page.getByLabel('As text')).toHaveValue('etcd.members.e9.term >= 3 for 2s');
    await page.getByText('What may vary').click();
    await page.getByLabel('runs at most').fill('3');
    await page.keyboard.press('Enter');
    await expect(said(page)).toContainText('etcd.members.e9.term led nowhere');
    await expect(page.locator('.find-deeds')).toHaveCount(0);
    await expectAccessible(page);
    await page.getByLabel('As text').fill('ectd.term >= 3');
    await page.keyboard.press('Enter');
    await expect(said(page)).toContainText('did you mean "etcd"?');
  });
}
