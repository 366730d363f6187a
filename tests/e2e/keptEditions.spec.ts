/** What only a page can show of release 1.12.0: an own app, a comparison, and lessons' editions. */

import type { Page } from '@playwright/test';
import { RECORDED_DIR, readLinks, readRecorded } from '../compat/recorded';
import { waitForExperiment } from './support/experiment';
import { expect, open, reduceMotion, test, waitUntilReady } from './support/test';

type Fields = Record<string, unknown>;

const expected = readRecorded<Record<string, Fields>>('engine-25/expected.json');
const links = readLinks('engine-25/links.json');

async function readState(page: Page) {
  return JSON.parse(await page.evaluate(() => JSON.stringify(window.orrery?.snapshot())));
}

/** Such a link names a page with a preview, which forwards to the app. */
async function openPreviewLink(page: Page, link: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`/${link}`);
  await page.waitForURL(({ pathname }) => pathname === '/');
  await waitUntilReady(page);
}

const countActions = ({ branches, branch }) => branches.find(({ name }) => name === branch).actions;

test("a link to a user's own app shows its nodes, its pods and both actions", async ({ page }) => {
  await reduceMotion(page);
  await open(page, links['own-app'].link);
  const readApp = async () => {
    const state = await readState(page);
    const { wanted, ready } = state.objects['deployment/default/desk'] ?? {};
    const nodes = Object.keys(state.objects).filter((id) => id.startsWith('node/')).length;
    return { scenario: state.scenario, actions: countActions(state), wanted, ready, nodes };
  };
  await expect.poll(readApp).toEqual(expected['page: that own app']);
});

test('a link to a comparison has the run without its action beside it', async ({ page }) => {
  const { link } = links.comparison;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // The quick build has no preview page for this scenario, and the fragment holds the whole run.
  await open(page, link.slice(link.indexOf('#')));
  await expect.poll(async () => (await readState(page)).besideAt).not.toBeNull();
  const state = await readState(page);
  const off = Object.values<Fields>(state.objects)
    .filter(({ kind, isOff, name }) => kind === 'kubelet' && isOff && state.objects[`node/${name}`])
    .map(({ name }) => name);
  const { scenario, beside } = state;
  expect({ scenario, beside, actions: countActions(state), off }).toEqual(
    expected['page: a comparison'],
  );
});

/** The step in the address, and where the lesson's pods are. */
async function readStep(page: Page) {
  const { scenario, objects } = await readState(page);
  const pods = ['train', 'demo']
    .filter((name) => objects[`pod/default/${name}`])
    .map((name) => `${name} on ${objects[`pod/default/${name}`].node}`);
  return { scenario, step: /[?&]s=([\w-]+)/.exec(page.url())?.[1], pods };
}

test("a link to an edition's step opens it, and its embed has all steps", async ({
  cold: page,
  baseURL,
}) => {
  const { steps, ...step } = expected['page: a step of an edition'];
  await openPreviewLink(page, links.step.link);
  await expect.poll(() => readStep(page)).toEqual(step);

  const source = `/?mode=embed&origin=${baseURL}#/s/taints?${links.step.link.split('?')[1]}`;
  const body = `<link rel="icon" href="data:,">
    <script>received = []; onmessage = ({ data }) => received.push(data);</script>
    <iframe src="${source.replaceAll('&', '&amp;')}" width="960" height="640"></iframe>`;
  await page.route('/course-page', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/course-page');
  const listReceived = async (type: string) =>
    (await page.evaluate<Fields[]>('received')).filter((message) => message.type === type);
  await expect.poll(() => listReceived('ready')).toMatchObject([{ steps: steps.length }]);
  for (let number = 1; number <= steps.length; number += 1) {
    for (const command of [{ type: 'seek', step: number }, { type: 'getState' }])
      await page.evaluate((it) => window[0]?.postMessage({ orrery: 1, ...it }, '*'), command);
    await expect.poll(() => listReceived('state')).toHaveLength(number);
  }
  expect((await listReceived('state')).map(({ stepId }) => stepId)).toEqual(steps);
});

test("a talk keeps its title and its parts' editions, and opens each part", async ({ page }) => {
  const { parts, second, ...firstStep } = expected['page: a talk with editions'];
  await reduceMotion(page);
  await open(page, links.talk.link);
  await expect(page.getByText('Week 6: editions 판').filter({ visible: true })).not.toHaveCount(0);
  await open(page, `${links.talk.link}/play/1`);
  await expect.poll(() => readStep(page)).toEqual(firstStep);
  const lessons = (await readState(page)).view.talk.parts
    .filter(({ kind }) => kind === 'lesson')
    .map(({ target, from, to, minutes, edition }) => ({
      target,
      from,
      to,
      minutes,
      hasEdition: Boolean(edition),
    }));
  expect(lessons).toEqual(parts);
  await open(page, `${links.talk.link}/play/2`);
  await expect.poll(() => readState(page)).toMatchObject({ page: 'lesson', scenario: second });
});

test('a link with a free control offers only that one, and keeps the other values', async ({
  page,
}) => {
  await reduceMotion(page);
  await open(page, links.free.link);
  await waitForExperiment(page, 'judged');
  const listValues = async (isChosen: boolean) => {
    const labels = await page
      .locator(`[data-handle^="control/"][aria-pressed="${isChosen}"]`)
      .evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel?.split(' ').at(-1)));
    return [...new Set(labels)].sort();
  };
  const { scenario } = await readState(page);
  expect({ scenario, chosen: await listValues(true), others: await listValues(false) }).toEqual(
    expected['page: free controls'],
  );
  // The pod gets there only with the toleration and the selector of the link.
  await expect(page.getByRole('button', { name: /\btrain\b.*\bgpu-node\b/ }).first()).toBeVisible();
});

test('an imported progress file is stored with its steps and editions', async ({ page }) => {
  await open(page, '#/course');
  await page.locator('.header summary').click();
  await page.getByRole('button', { name: 'Export or import progress…' }).click();
  const file = `${RECORDED_DIR}/engine-25/progress.json`;
  await page.getByRole('dialog').getByLabel('Import…').setInputFiles(file);
  const { lessons } = readRecorded<{ lessons: Fields[] }>('engine-25/progress.json');
  await expect
    .poll(() => page.evaluate(() => JSON.parse(localStorage['orrery.lessons'] ?? '[]')))
    .toMatchObject(lessons);
});
