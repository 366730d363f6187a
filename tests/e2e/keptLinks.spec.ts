/** Links and progress that release 1.7.0 wrote, whole and damaged. */

import { readRecorded, readRecordedText } from '../compat/recorded';
import { expect, open, openAsNewVisitor, seedStorage, test } from './support/test';

const PROGRESS_KEY = 'orrery.played/first-hour';
const stored = readRecorded<{ localStorage: Record<string, string> }>('engine-21/storage.json');
const progress = stored.localStorage[PROGRESS_KEY] ?? '';
const { link: level, work } = JSON.parse(progress);
const links = readRecorded<{ name: string; link: string }[]>('engine-21/links.json');
const findLink = (name: string) => links.find((it) => it.name === name)?.link ?? '';

test('the first hour, a slide and a lesson open with their work', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await seedStorage(page, { [PROGRESS_KEY]: progress });
  await open(page, '#/talk/first-hour');
  await expect(page.locator('.level')).toHaveAttribute('data-moves', '2');
  await openAsNewVisitor(page, `/${work['slide raft']}`);
  await expect(page.locator('[data-slide-step="statechart"]')).toHaveAttribute(
    'data-phase',
    'done',
  );
  await openAsNewVisitor(page, `/${findLink('lesson')}`);
  await expect
    .poll(() => page.evaluate(() => window.orrery?.snapshot()))
    .toMatchObject({
      page: 'lesson',
      at: 4_222_184,
      branches: expect.arrayContaining([expect.objectContaining({ actions: 1 })]),
    });
});

test('a cut link says what it lost', async ({ page }) => {
  const talk = readRecordedText('engine-20/talk.txt').replace(/^[^#]*/, '');
  for (const [link, message] of [
    [findLink('election').split('&a=')[0], 'any actions that it had are missing'],
    [findLink('lesson').slice(0, -9), 'all of its actions are missing'],
    [
      `#${encodeURIComponent(level.slice(1).split('&a=')[0])}`,
      'any actions that it had are missing',
    ],
    [talk.slice(0, 60), 'This link is cut off'],
    [work['slide raft'].slice(0, -9), 'The link is damaged'],
  ]) {
    await page.goto(`/${link}`);
    await expect(page.getByText(message)).toBeVisible();
  }
});
