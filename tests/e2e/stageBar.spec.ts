/** The header, the bar and the side panel that the home page and the playground share. */

import { expect, expectAccessible, open, test } from './support/test';
import { chooseFromMenu, openTab } from './support/workspace';

test('the home page has the timeline, Break and Machines in its bar’s menu', async ({ page }) => {
  await open(page, '#/s/try-cluster?lang=en');
  const playhead = page.getByRole('slider', { name: 'Playhead' });
  const breakButton = page.getByTitle('Break', { exact: true });
  await expect(page.locator('[data-undo]')).toBeDisabled();
  await expect(playhead.or(breakButton)).toHaveCount(0);
  await chooseFromMenu(page, 'Other controls', 'Timeline');
  await chooseFromMenu(page, 'Other controls', 'Break');
  await expect(page.locator('[data-item=killNode]')).toBeFocused();
  await chooseFromMenu(page, 'Break', 'Stop a node', 'node-b');
  await expect(page.locator('[data-undo]')).toHaveAccessibleName(/^Undo: .*node-b/);
  await expect(playhead).toBeInViewport();
  await expect(breakButton).toBeInViewport();
  await chooseFromMenu(page, 'Other controls', 'Machines');
  await expect(page.locator('[data-panel="machines"]')).toBeVisible();
  await page.locator('.stage-switch button').first().click();
  await expect(page.locator('[data-panel="cluster"]')).toBeVisible();
});

test('the playground has the site’s sections, and a timeline on request', async ({ page }) => {
  await open(page, '#/s/playground?lang=en');
  const header = page.getByRole('banner');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/Playground/);
  await expect(header.locator('nav [aria-current="page"]')).toHaveText('Live cluster');
  const playhead = page.getByRole('slider', { name: 'Playhead' });
  await expect(playhead).toHaveCount(0);
  await chooseFromMenu(page, 'Other controls', 'Timeline');
  await expect(playhead).toBeVisible();
  await chooseFromMenu(page, 'Other controls');
  await expectAccessible(page);
  await header.getByRole('link', { name: 'Course' }).click();
  await expect(page).toHaveURL(/#\/course/);
});

test('on a phone, the terminal folds while a component is open', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '#/s/playground?lang=en');
  await expect(page.locator('#dock')).toBeVisible();
  await page.locator('#stage [data-entity="open/scheduler"]').first().dispatchEvent('click');
  await expect(page.locator('[data-panel="placement"]')).toBeVisible();
  await expect(page.locator('#dock')).toBeHidden();
  await page.getByRole('button', { name: 'Whole cluster' }).click();
  await expect(page.getByRole('tabpanel', { name: 'Terminal' })).toBeVisible();
});

test('the home page’s statechart and terminal are tabs of one panel', async ({ page }) => {
  await open(page, '#/s/try-cluster?lang=en');
  await expect(page.getByRole('tab')).toHaveText([
    'Statechart',
    'Failures',
    'Terminal',
    'Activity',
    'Inspect',
  ]);
  const chart = page.locator('#dock [data-statechart]');
  await expect(chart).toBeVisible();
  const [picture, bar] = [page.locator('#stage'), page.locator('#timeline')];
  const [pictureBox, barBox] = [await picture.boundingBox(), await bar.boundingBox()];
  await openTab(page, 'Terminal');
  await expect(page.locator('[data-console] textarea')).toBeVisible();
  await expect(chart).toHaveCount(0);
  expect(await bar.boundingBox()).toEqual(barBox);
  await page.getByRole('button', { name: 'Maximize the dock' }).click();
  await expect(picture).toBeHidden();
  await page.getByRole('tab', { name: 'Statechart' }).click();
  await expect(chart).toBeVisible();
  expect(await picture.boundingBox()).toEqual(pictureBox);
});

test('the playground has the home page’s stage, and keeps a typed line in every layout', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const readFrame = async () => {
    await expect(page.locator('#dock')).toBeVisible();
    const [picture, dock, bar] = await Promise.all(
      ['#stage', '#dock', '#timeline'].map((part) => page.locator(part).boundingBox()),
    );
    expect([dock.y, dock.height]).toEqual([picture.y, picture.height]);
    expect([bar.x, bar.x + bar.width]).toEqual([picture.x, dock.x + dock.width]);
    expect(picture.width).toBeGreaterThanOrEqual(690);
    return page.locator('.stage-sentence').evaluate((it) => getComputedStyle(it).fontSize);
  };
  await open(page, '#/s/playground?lang=en');
  const sentenceSize = await readFrame();
  await expect(page.locator('.stage-switch')).toHaveCount(0);
  await open(page, '#/s/try-cluster?lang=en');
  await expect(page.locator('.stage-tries')).toBeVisible();
  expect(await readFrame()).toBe(sentenceSize);

  await openTab(page, 'Terminal');
  const prompt = page.locator('[data-console] textarea');
  await prompt.fill('kubectl get');
  for (const [width, place] of [
    [860, 'sheet'],
    [1700, 'side'],
  ] as const) {
    await page.setViewportSize({ width, height: 768 });
    await expect(page.locator('.workspace')).toHaveAttribute('data-dock', place);
    await expect(prompt).toHaveValue('kubectl get');
  }
  await expect(page.locator('.stage-row [data-statechart]')).toBeVisible();
});

test('in a low window, a lab’s panel takes the height of the sentence and the bar', async ({
  page,
}) => {
  const getBox = (part: string) => page.locator(part).boundingBox();
  await open(page, '#/lab/pending-pods?lang=en');
  await expect(page.locator('#timeline')).toBeVisible();
  expect((await getBox('#dock')).height).toBe((await getBox('#stage')).height);
  await page.setViewportSize({ width: 1366, height: 640 });
  await expect(page.locator('.workspace')).toHaveAttribute('data-tall-dock');
  expect((await getBox('#stage')).width).toBeGreaterThanOrEqual(690);
  expect((await getBox('.tty')).height).toBeGreaterThanOrEqual(240);
  await expect(page.getByRole('button', { name: 'Check my work' })).toBeInViewport();
});

for (const link of ['#/build', '#/why-pending'])
  test(`${link} has the site’s header`, async ({ page }) => {
    await page.goto(`${link}?lang=en`);
    await page.getByRole('banner').getByRole('link', { name: 'Course' }).click();
    await expect(page).toHaveURL(/#\/course/);
  });
