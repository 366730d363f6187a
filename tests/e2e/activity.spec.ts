import type { Page } from '@playwright/test';
import { createQuestionLink } from './support/links';
import { expect, expectAccessible, open, snapshot, test } from './support/test';
import { openTab } from './support/workspace';

const feed = (page: Page) => page.getByRole('list', { name: 'Activity' });
const milestones = (page: Page) => page.getByRole('list', { name: 'Milestones' });

test('milestones lead through a run, and the feed says who did what and why', async ({ page }) => {
  await open(page, '#/s/node-dies?ed=1920a349&free=1&t=30s');
  await openTab(page, 'Activity');
  // The milestones arrive after the run has been computed.
  await expect(milestones(page).getByRole('button', { name: 'evicted' })).toBeVisible();
  await milestones(page).getByRole('button', { name: 'node-2 NotReady' }).click();
  const newest = feed(page).getByRole('listitem').first();
  await expect(newest).toContainText('The node lifecycle controller received no heartbeat');
  await page.getByRole('slider', { name: 'Playhead' }).press('ArrowUp');
  await expect(newest).toContainText(/The taint eviction controller .* evicted 2 pods/);
  await expectAccessible(page);
  // The run has traffic, so the bar includes the Users band.
  expect((await page.locator('.stage-transport').boundingBox())?.height).toBe(97);

  const { step } = await snapshot(page);
  await newest.getByRole('button', { name: /^Why\?/ }).click();
  const why = page.getByRole('tabpanel', { name: 'Why' });
  await expect(why.getByRole('listitem')).toContainText([
    'evicted',
    'tainted node-2',
    'marked node-2 NotReady',
    'The scenario stopped node-2.',
  ]);
  await expectAccessible(page);
  await why.getByText('Raw events').click();
  await expect(page.locator('[data-chain] li').first()).toContainText('is evicted from node-2');
  expect((await snapshot(page)).step).toBe(step);

  await openTab(page, 'Activity');
  await expect(feed(page)).not.toContainText('renewed a lease');
  await page.getByRole('button', { name: 'Heartbeats and leases' }).click();
  await expect(feed(page)).toContainText('renewed a lease');
});

test('the scrubber and the feed end at an open question', async ({ page }) => {
  await open(page, `${await createQuestionLink()}?t=1.5s`);
  const slider = page.getByRole('slider', { name: 'Playhead' });
  await expect(page.locator('.tl-track-hidden')).toBeVisible();
  const box = await page.locator('.tl-scrubber').boundingBox();
  if (box === null) throw new Error('the scrubber is not drawn');
  await page.mouse.click(box.x + box.width - 2, box.y + 32);
  await expect(slider).toHaveAttribute(
    'aria-valuenow',
    (await slider.getAttribute('aria-valuemax')) ?? '',
  );
  const { at, end } = await snapshot(page);
  expect(at).toBeLessThan(end.at);
  await expect(milestones(page).locator('li:not(.is-past)')).toHaveCount(0);
});
