/** What only a page can show of release 1.11.1: experiments, notes, exported progress and embeds. */

import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { RECORDED_DIR, readLinks, readRecorded } from '../compat/recorded';
import { waitForExperiment } from './support/experiment';
import { expect, open, reduceMotion, test } from './support/test';

type Fields = Record<string, unknown>;

const expected = readRecorded<Record<string, Fields>>('engine-24/expected.json');
const links = readLinks('engine-24/links.json');

const readScenarioId = (page: Page) =>
  page.evaluate(() => Object(window.orrery?.snapshot()).scenario);

/** Names each control's value by its position, as in `control/effect/0`. */
async function listChosen(part: Page | Locator): Promise<string[]> {
  const chosen = await part
    .locator('[data-handle^="control/"]:is([aria-pressed="true"], [role="slider"])')
    .evaluateAll((all) =>
      all.map((it) => [it.dataset.handle, it.ariaValueNow].filter(Boolean).join('/')),
    );
  return [...new Set(chosen)].sort();
}

test("a link to a user's experiment ends with the author's sentence", async ({ page }) => {
  await reduceMotion(page);
  await open(page, links.own.link);
  await waitForExperiment(page, 'judged');
  await expect(page.getByText('Just 2 CPUs are vacant.').filter({ visible: true })).not.toHaveCount(
    0,
  );
});

test('a shared figure of the notes runs its setting, and each address shows its section', async ({
  page,
}) => {
  const { chosen, kept } = expected['page: the notes'];
  await reduceMotion(page);
  await open(page, links.figure.link);
  await expect(page.locator('#pacelc .notes-live')).toBeVisible();
  await expect.poll(() => listChosen(page.locator('#pacelc'))).toEqual(chosen);
  const addresses = readRecorded<string[]>('engine-24/notes.json');
  expect(addresses).toEqual(kept);
  for (const address of addresses) {
    await page.evaluate((to) => location.assign(to), address);
    await expect(page.locator(`#${address.split('/')[2]}`)).toBeInViewport();
  }
});

test('a talk keeps its title, its experiment and its moment with a setting', async ({ page }) => {
  await reduceMotion(page);
  await open(page, links.talk.link);
  await expect(page.getByText('Week 5: try it 실험').filter({ visible: true })).not.toHaveCount(0);
  await open(page, `${links.talk.link}/play/1`);
  await waitForExperiment(page, 'set');
  const first = await readScenarioId(page);
  await open(page, `${links.talk.link}/play/2`);
  await waitForExperiment(page, 'judged');
  const second = {
    scenario: await readScenarioId(page),
    chosen: await listChosen(page),
    goals: await page
      .locator('.experiment-goals li')
      .evaluateAll((all) => all.map(({ dataset }) => dataset.state)),
  };
  expect({ first, second }).toEqual(expected['page: a talk with experiments']);
});

/** Lists what an export holds, after importing `file`. A step may have a successor, so it has none. */
async function exportProgress(page: Page, file?: string): Promise<string[]> {
  await open(page, '#/course');
  await page.locator('.header summary').click();
  await page.getByRole('button', { name: 'Export or import progress…' }).click();
  const dialog = page.getByRole('dialog');
  if (file) await dialog.getByLabel('Import…').setInputFiles(file);
  await expect(page.locator('a[href="#/self-test/missed"]:visible')).not.toHaveCount(0);
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Export' }).click();
  const { lessons, missedQuestions, answeredAt, scores } = JSON.parse(
    readFileSync(await (await download).path(), 'utf8'),
  );
  return [
    ...lessons.map(({ lesson, isFinished }) => `${lesson} ${isFinished ? 'finished' : 'begun'}`),
    ...missedQuestions.map((id) => `${id} missed at ${answeredAt[id]}`),
    ...Object.entries<Fields>(scores).map(
      ([chapter, { correct, count, takenAt }]) => `${chapter} ${correct}/${count} at ${takenAt}`,
    ),
  ];
}

test('stored lessons, misses and scores are exported with their dates', async ({ cold: page }) => {
  const stored = readRecorded<{ localStorage: Fields }>('engine-24/storage.json');
  await page.addInitScript((entries) => {
    for (const [key, value] of entries) localStorage[key] ??= value;
  }, Object.entries(stored.localStorage));
  expect(await exportProgress(page)).toEqual(
    expect.arrayContaining(expected['page: stored dates and scores'].kept),
  );
});

test("a progress file's lessons, misses and scores are exported again", async ({ page }) => {
  expect(await exportProgress(page, `${RECORDED_DIR}/engine-24/progress.json`)).toEqual(
    expect.arrayContaining(expected['page: a progress file'].kept),
  );
});

test("an own lesson's embed seeks by id, and reports the same id", async ({
  cold: page,
  baseURL,
}) => {
  const [link] = links.own.link.split('?');
  const steps = ['after', 2, 'summary', 'empty'];
  const body = `<link rel="icon" href="data:,">
      <script>received = []; onmessage = ({ data }) => received.push(data);</script>
      <iframe src="/?mode=embed&amp;origin=${baseURL}${link}" width="960" height="640"></iframe>`;
  await page.route('/course-page', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/course-page');
  const listReceived = async (type: string) =>
    (await page.evaluate<Fields[]>('received')).filter((message) => message.type === type);
  await expect.poll(() => listReceived('ready')).toHaveLength(1);
  const found: Fields = {};
  for (const [id, step] of steps.entries()) {
    for (const command of [
      { type: 'seek', step },
      { type: 'getState', id },
    ])
      await page.evaluate((it) => window[0]?.postMessage({ orrery: 1, ...it }, '*'), command);
    await expect.poll(() => listReceived('state')).toHaveLength(id + 1);
    found[`seek ${step}`] = (await listReceived('state')).find((it) => it.id === id)?.stepId;
  }
  found.errors = (await listReceived('error')).length;
  expect(found).toEqual(expected['page: step ids in an own embed']);
});
