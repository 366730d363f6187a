/** The notes: their figures, addresses, static copy and printing. */

import type { Locator, Page } from '@playwright/test';
import { NIGHTLY } from '../support/nightly';
import { speedUpMotion } from './support/fastClock';
import {
  expect,
  expectAccessible,
  open,
  openAsNewVisitor,
  reduceMotion,
  SMOKE,
  test,
} from './support/test';
import { expectBriefText } from './support/watchers';

async function openNotes(page: Page, path: string): Promise<void> {
  await reduceMotion(page);
  await speedUpMotion(page);
  await open(page, `#/notes${path}`);
  await page.locator('#load-balancers .notes-still > *').waitFor({ state: 'attached' });
  await expect(page.locator('.notes-still:empty, .notes-controls:empty')).toHaveCount(0);
}

/** Each miss of an assertion describes the whole page, which takes long here. A wait does not. */
async function expectText(part: Locator, text: string): Promise<void> {
  await part.filter({ hasText: text }).waitFor({ state: 'attached' });
  await expect(part).toContainText(text);
}

const waitForFigure = (page: Page, section: string, status: string) =>
  page.locator(`${section} .notes-live[data-status="${status}"]`).waitFor();
const getOutcome = (page: Page, id: string) => page.locator(`#${id} .notes-outcome`);
const getChoice = (page: Page, id: string, name: string) =>
  page.locator(`#${id} [data-handle="control/${name}"]`);

function listTextPositions(page: Page): Promise<number[]> {
  return page
    .locator('.notes-text > *, .notes-margin')
    .evaluateAll((all) => all.map((it) => Math.round(it.getBoundingClientRect().top + scrollY)));
}

/** The fonts load after the first picture, and may move text once. */
async function waitForFonts(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    ['Pretendard', 'JetBrains'].every((name) =>
      [...document.fonts].some(
        ({ family, status }) => family.includes(name) && status === 'loaded',
      ),
    ),
  );
  await page.evaluate(() => document.body.getBoundingClientRect() && document.fonts.ready);
}

test('Show me sets the figure, and only the figure in use runs', SMOKE, async ({ page }) => {
  await openNotes(page, '/pacelc?lang=en');
  await expect(page.locator('#pacelc h3')).toBeInViewport();
  await expect(page.locator('.notes-live')).toHaveCount(0);
  await waitForFonts(page);
  const positions = await listTextPositions(page);

  await page.locator('#pacelc').getByRole('button', { name: 'Show me' }).last().click();
  await expectText(getOutcome(page, 'pacelc'), 'No. It is the same system');
  await expectText(page.locator('#pacelc .notes-live'), 'n3 waited');
  await expect(getChoice(page, 'pacelc', 'read/0')).toHaveAttribute('aria-pressed', 'true');
  expect(await listTextPositions(page)).toEqual(positions);

  await getChoice(page, 'pacelc', 'read/1').press('Enter');
  await expectText(page.locator('#pacelc .notes-live'), 'no read waited');
  await expect(getChoice(page, 'pacelc', 'read/1')).toBeFocused();

  await page.getByRole('button', { name: 'Play: Two kinds of read' }).click();
  await expectText(page.locator('#reads .notes-live'), '81 ms');
  await expect(page.locator('.notes-live')).toHaveCount(1);
  expect(await listTextPositions(page)).toEqual(positions);
});

test('the map comes alive at a press, brings a pod back, and comes to rest', async ({ page }) => {
  test.slow();
  await openNotes(page, '?lang=en');
  await waitForFonts(page);
  const positions = await listTextPositions(page);
  await expect(page.locator('.notes-live')).toHaveCount(0);
  const pods = page.locator('.notes-map [data-handle^="delete/"]');
  const deleted = await pods.first().getAttribute('data-handle');
  await pods.first().click();
  await expect(page.locator('.notes-map')).toHaveAttribute('data-replaced', 'true');
  await expect(page.locator(`[data-handle="${deleted}"]`)).toHaveCount(0);
  await expect(pods).toHaveCount(3);
  await waitForFigure(page, '.notes-map', 'paused');
  await expect(page.locator('.notes-map .step-caption')).not.toBeEmpty();
  expect(await listTextPositions(page)).toEqual(positions);

  await page.locator('.notes-map [data-entity="open/scheduler"]').click();
  await expect(page.locator('#scheduler h2')).toBeInViewport();
  await expect(page).toHaveURL(/#\/notes\/scheduler\?lang=en$/);
  await page.locator('.notes-map .notes-still [data-entity="open/etcd"]').first().press('Enter');
  await expect(page).toHaveURL(/#\/notes\/etcd\?lang=en$/);
  await expect(page.locator('.notes-live')).toHaveCount(0);
});

test('Show me compares two runs, to their ends and without their goals', async ({ page }) => {
  await openNotes(page, '/network-topology?lang=en');
  await waitForFonts(page);
  const positions = await listTextPositions(page);
  await page.locator('#network-topology').getByRole('button', { name: 'Show me' }).click();
  const live = page.locator('#network-topology .notes-live');
  await waitForFigure(page, '#network-topology', 'judged');
  await expect(live.locator('.compare-side')).toContainText([
    /^region .*: region.*4\sms/,
    /^zone .*: zone.*1\sms/,
  ]);
  await expect(live).not.toContainText('Target');
  await expectText(getOutcome(page, 'network-topology'), 'favors none');
  expect(await listTextPositions(page)).toEqual(positions);

  await getChoice(page, 'network-topology', 'key/2').click();
  await expectText(getOutcome(page, 'network-topology'), 'zone has room');
  await expectText(live, 'Round trip');
  await expect(live).not.toContainText('Target');
});

test('a figure shows the notes’ own captions, at rest and for another value', async ({ page }) => {
  await openNotes(page, '/filtering?lang=en');
  await expect(page.locator('#filtering .notes-caption')).toContainText('has CPUs to spare');
  await getChoice(page, 'filtering', 'resource/3').click();
  await expectText(getOutcome(page, 'filtering'), 'It is feasible');
});

test('Share frees one control of an experiment, also after a reload', async ({
  page,
  cold: frame,
}) => {
  await reduceMotion(page);
  const setting = 'read.serializable,leader.seoul,follower.frankfurt';
  await open(page, `#/s/pacelc-else?s=fast-and-fresh&set=${setting},set&lang=en`);
  await expect(page.locator('.experiment-goals')).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('checkbox', { name: '--consistency' }).check();
  const field = page.locator('.share-url textarea');
  await expect(field).toHaveValue(/&vary=read&/);

  await openAsNewVisitor(page, await field.inputValue());
  await expect(page.locator('#narration')).toContainText('stale price');
  await expect(page.locator('[data-handle^="control/"]')).toHaveCount(2);
  await expect(page.locator('.experiment-goals, .setting-table')).toHaveCount(0);
  await page.locator('[data-handle="control/read/0"]').click();
  await expect(page).toHaveURL(/read.linearizable,leader.seoul,follower.frankfurt,run&vary=read/);
  await frame.emulateMedia({ reducedMotion: 'reduce' });
  await open(frame, `?mode=embed${new URL(page.url()).hash}`);
  await expect(frame.locator('#narration')).toContainText('waits even longer');
  await expect(frame.locator('[data-handle^="control/"]')).toHaveCount(2);
});

test('a shared figure opens with its setting, and a damaged link says so', async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await openNotes(page, '/pacelc?lang=ko');
  await getChoice(page, 'pacelc', 'read/0').click();
  await expectBriefText(
    page,
    { selector: '#pacelc .notes-share', text: /^링크를 복사했어요$/ },
    () => page.locator('#pacelc .notes-share button').click(),
  );
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain('#/notes/pacelc?');

  await openAsNewVisitor(page, link);
  await expectText(getOutcome(page, 'pacelc'), '81 ms');
  await expect(getChoice(page, 'pacelc', 'read/0')).toHaveAttribute('aria-pressed', 'true');

  await open(page, '#/notes/pacelc?set=read.linearizable,leader.fr&lang=en');
  await expect(page.locator('#pacelc').getByRole('alert')).toContainText('does not have the');
  await expect(page.locator('.notes-live')).toHaveCount(0);
  await open(page, '#/notes/pacel');
  await expect(page.getByRole('alert')).toContainText('no section “pacel”');
  await open(page, '#/notes/%3Cb%3Ebold');
  await expect(page.getByRole('alert')).toContainText('no section “<b>bold”');
});

test('the address follows the reader, so Back returns from a lesson', async ({ page }) => {
  await open(page, '#/review/cap?lang=en');
  await page.getByRole('link', { name: 'Try it in the notes' }).click();
  await expect(page.locator('#cap h3')).toBeInViewport();
  await page.locator('#controllers').evaluate((section) => section.scrollIntoView());
  await expect(page).toHaveURL(/#\/notes\/controllers$/);
  await expect(page.locator('.notes-contents [aria-current]')).toHaveText('Twelve controllers');
  await expect(page.getByRole('link', { name: 'Test yourself' })).toHaveAttribute(
    'href',
    '#/self-test/controllers',
  );
  await page
    .locator('#controllers')
    .getByRole('link', { name: /^ReplicaSet\W*Leaves the notes$/ })
    .click();
  await expect(page.locator('html')).toHaveAttribute('data-page', 'lesson');
  await page.goBack();
  await expect(page.locator('#controllers h3')).toBeInViewport();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('a finger on a figure scrolls the page, and a tap plays it', async ({ page }) => {
    await openNotes(page, '?lang=en');
    await page.getByRole('button', { name: 'Contents' }).tap();
    await page.locator('.notes-contents').getByRole('link', { name: 'PACELC' }).tap();
    await expect(page.locator('#pacelc h3')).toBeInViewport();
    await page.locator('#pacelc .notes-still').tap();
    await expectText(getOutcome(page, 'pacelc'), 'stale price');
    const browser = await page.context().newCDPSession(page);
    for (const part of ['#pacelc .notes-live', '#pacelc .control-rows', '#raft .notes-still']) {
      const before = await page.locator(part).evaluate((element) => {
        element.scrollIntoView({ block: 'center' });
        return scrollY;
      });
      const touch = (type, y?) =>
        browser.send('Input.dispatchTouchEvent', { type, touchPoints: y ? [{ x: 200, y }] : [] });
      await touch('touchStart', 332);
      for (const y of [300, 260, 220, 180, 180]) await touch('touchMove', y);
      await expect.poll(() => page.evaluate(() => scrollY), part).toBeGreaterThan(before + 50);
      await touch('touchCancel');
    }
    await expect(getChoice(page, 'pacelc', 'read/1')).toHaveAttribute('aria-pressed', 'true');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  });

  test('no flag breaks, compared runs are named by their values, and a ring spares labels', async ({
    page,
  }) => {
    await openNotes(page, '/pacelc?lang=ko');
    const lineCounts = await page
      .locator('.notes-text code', { hasText: /^--\S+$/ })
      .evaluateAll((all) => all.map((it) => it.getClientRects().length));
    expect(new Set(lineCounts)).toEqual(new Set([1]));
    await expect(page.locator('.notes-text a[href^="#/notes/"] .notes-leaves')).toHaveCount(0);
    await page.locator('#pacelc .notes-claim .btn').first().tap();
    await expect(page.locator('#pacelc .stage-switch button')).toHaveText([
      'linearizable',
      'serializable',
    ]);
    await expect(page.locator('#pacelc [data-ring]').first()).toHaveCSS(
      'mask-composite',
      /^subtract/,
    );
    // At rest, only the three members show the price, and no message in flight.
    await waitForFigure(page, '#pacelc', 'judged');
    await expect(page.locator('#pacelc .notes-live text', { hasText: 'price=11' })).toHaveCount(3);
  });
});

for (const [theme, options] of [
  ['light', {}],
  ['dark', NIGHTLY],
] as const)
  test(`the notes are accessible in the ${theme} theme`, options, async ({ page }) => {
    await openNotes(page, `/raft?set=timeout.2000,extra.random,run&lang=en&theme=${theme}`);
    await page.locator('.notes-live[data-status="judged"] svg').waitFor();
    await expectAccessible(page);
  });

test('paper has every still, and no navigation', async ({ page }) => {
  await openNotes(page, '?lang=en');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.notes-still > div > * svg').last()).toBeVisible();
  await expect(page.locator('.notes-still:not(:has(svg))')).toHaveCount(0);
  for (const hidden of ['.header', '.notes-navigation', '.notes-play', '.notes-claim .btn'])
    await expect(page.locator(hidden).first()).toBeHidden();
  await page.emulateMedia({ media: null });
});

test('the static copy is read without JavaScript', async ({ browser, baseURL }) => {
  const reader = await browser.newPage({ javaScriptEnabled: false });
  await reader.goto(`${baseURL}/notes/`);
  await reader.getByRole('link', { name: '한국어' }).click();
  await reader.locator('.notes-map a[href="#scheduler"]:visible').click();
  await expect(reader.locator('#scheduler h2')).toBeInViewport();
  await reader.getByRole('navigation').getByRole('link', { name: 'PACELC' }).click();
  await expect(reader.locator('#pacelc h3')).toBeInViewport();
  await expect(reader.locator('#pacelc .notes-still:visible')).toContainText('모두 바로 응답');
  await expect(reader.locator('#pacelc figcaption')).toContainText('오래된 값');
  await reader.close();
});

test('with JavaScript, the static copy opens the same section', async ({ reloading }) => {
  await reloading.goto('/notes/ko/#taints');
  await expect(reloading).toHaveURL(/\/#\/notes\/taints\?lang=ko$/);
  await expect(reloading.locator('#taints .notes-play')).toBeAttached();
});

test('Run uses the setting that the reader has chosen', async ({ page }) => {
  await openNotes(page, '/checks?lang=en');
  const section = page.locator('#checks');
  await section.locator('[data-handle="control/quota/2"]').click();
  await section.getByRole('button', { name: /^Run\W*Leaves the notes$/ }).click();
  await expectText(page.locator('.tty'), 'limited: pods=3');
});

test('Run opens the terminal on the figure’s cluster, and one press leads back', async ({
  reloading: page,
}) => {
  await openNotes(page, '/node-selector?lang=en');
  await expect(page.locator('#databases .notes-margin')).toContainText('not simulated');
  await page
    .locator('#node-selector')
    .getByRole('button', { name: /^Run\W*Leaves the notes$/ })
    .click();
  await expect(page.locator('.tty')).toContainText(/db-2 +node-2/);
  await expectAccessible(page);
  await expect(page).toHaveURL(/&a=/);
  await page.reload();
  await page.getByRole('button', { name: 'Back to the notes' }).first().click();
  await expect(page.locator('#node-selector h3')).toBeInViewport();
});
