/** The four live pictures of the home page. */

import type { Locator, Page } from '@playwright/test';
import { nightlyUnless } from '../support/nightly';
import { enableSaveData, expect, open, test } from './support/test';
import { chooseFromMenu } from './support/workspace';

type Input = 'mouse' | 'finger' | 'keyboard';

/** Each size once, and each input and language at least once. */
const VISITS = [
  { width: 1440, height: 800, input: 'mouse', lang: 'en', runsInCi: true },
  { width: 1366, height: 640, input: 'keyboard', lang: 'ko', runsInCi: true },
  { width: 1024, height: 768, input: 'mouse', lang: 'ko', runsInCi: false },
  { width: 390, height: 664, input: 'finger', lang: 'ko', runsInCi: true },
  { width: 844, height: 340, input: 'finger', lang: 'en', runsInCi: false },
] as const;

const JOURNEYS = [
  { picture: 'try-election', handles: ['power/e3'], outcome: 'leaderReplaced' },
  { picture: 'try-partition', handles: ['cut/sites', 'write', 'read'], outcome: 'staleRead' },
  { picture: 'try-placement', handles: ['cpu', 'add-pod'], outcome: 'podPending' },
];

const getTab = (page: Page, picture: string) => page.locator(`[data-picture="${picture}"]`);
const getHandle = (page: Page, key: string) => page.locator(`.home-live [data-handle="${key}"]`);

/** Presses a button, or moves a slider to its end. */
async function operate(control: Locator, input: Input): Promise<void> {
  await expect(control).toBeInViewport();
  const isSlider = (await control.getAttribute('role')) === 'slider';
  if (input === 'keyboard') {
    await expect(control).toHaveJSProperty('tabIndex', 0);
    return control.press(isSlider ? 'End' : 'Enter');
  }
  const box = isSlider ? await control.locator('.body').boundingBox() : null;
  const options = box ? { position: { x: box.width - 6, y: box.height - 10 } } : {};
  return input === 'finger' ? control.tap(options) : control.click(options);
}

/** Goes from sentence to sentence, which is faster than watching them play. */
async function stepUntilTicked(page: Page, outcome: string): Promise<void> {
  const item = page.locator(`[data-try="${outcome}"]`);
  async function step(): Promise<string | null> {
    await page.locator('#stage').press('ArrowRight');
    return item.getAttribute('data-done');
  }
  await expect.poll(step, { intervals: [50] }).toBe('true');
}

/** Returns the function that lets the files load. */
async function holdBack(page: Page, files: string): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}

async function expectWholeFrame(page: Page): Promise<void> {
  for (const part of ['.stage-sentence', '.panel-space', '[data-try][aria-current]', '.story-bar'])
    await expect(page.locator(`.home-live ${part}`)).toBeInViewport({ ratio: 0.99 });
  const overflows = await page
    .locator('html, .panel-frame')
    .evaluateAll((boxes) =>
      boxes.flatMap((box) => [
        box.scrollWidth - box.clientWidth,
        box.scrollHeight - box.clientHeight,
      ]),
    );
  expect(overflows).toEqual([0, 0, 0, 0]);
}

for (const { width, height, input, lang, runsInCi } of VISITS)
  test.describe(`at ${width}×${height}, by ${input}, in ${lang}`, nightlyUnless(runsInCi), () => {
    test.use({ viewport: { width, height }, hasTouch: input === 'finger' });

    test('an election, a stale read and a Pending pod take three gestures at most', async ({
      page,
    }) => {
      await open(page, `#/?lang=${lang}`);
      await expect(getHandle(page, 'power/etcd')).toBeVisible();
      await expectWholeFrame(page);
      for (const { picture, handles, outcome } of JOURNEYS) {
        await operate(getTab(page, picture), input);
        await expect(page.locator(`[data-try="${outcome}"]`)).toHaveAttribute('data-done', 'false');
        for (const key of handles) await operate(getHandle(page, key), input);
        await stepUntilTicked(page, outcome);
        await expectWholeFrame(page);
      }
    });
  });

test('a touch on the first picture is kept, and the live picture takes its place', async ({
  cold: page,
}) => {
  await enableSaveData(page.context());
  await page.setViewportSize({ width: 1366, height: 640 });
  const release = await holdBack(page, '**/assets/session-*.js');
  // As offline and in the classroom file, the run has to be computed from its beginning.
  await page.addInitScript(() => Object.defineProperty(navigator, 'onLine', { value: false }));
  await page.context().route('**/assets/*.bin', (route) => route.fulfill({ body: '' }));
  await page.goto('/');
  const deletePod = page.locator('.first-picture [data-handle^="delete/"]').first();
  await deletePod.click();
  await expect(deletePod).toHaveAttribute('data-pressed');
  const power = page.locator('[data-handle="power/node-c"]');
  const before = await power.locator('.body').boundingBox();
  await power.focus();
  release();
  await expect(page.locator('.latest-command')).toContainText('kubectl delete pod');
  await expect(power).toBeFocused();
  const after = await power.locator('.body').boundingBox();
  for (const axis of ['x', 'y'] as const)
    expect(Math.abs(Number(after?.[axis]) - Number(before?.[axis]))).toBeLessThan(1.5);
});

test('early presses build on each other, and the closed dock loads when it is typed into', async ({
  cold: page,
}) => {
  await enableSaveData(page.context());
  const releaseSession = await holdBack(page, '**/assets/session-*.js');
  const releaseTerminal = await holdBack(page, '**/assets/Terminal-*.js');
  await page.goto('/#/?lang=en');
  await expect(page.locator('.first-picture .stage-companion')).toContainText('Compare');
  await page.locator('.first-picture [data-handle="increase/shop"]').dblclick();
  releaseSession();
  await expect(page.locator('.latest-command')).toContainText('--replicas=5');
  await page.keyboard.type('kubectl get');
  await expect(page.locator('.tty-prompt')).toBeHidden();
  releaseTerminal();
  await expect(page.locator('.tty-prompt textarea')).toHaveValue('kubectl get');
});

test('on a phone, a pod in a bin is inspected, and stays in view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '#/s/try-placement?lang=en');
  const pod = page.locator('#stage [data-entity="pod/default/cache-2"]');
  await pod.click();
  await page.locator('.thing-card').getByRole('button', { name: 'Details' }).click();
  await expect(page.getByRole('tabpanel', { name: 'Inspect' })).toContainText('cache-2');
  await expect(pod).toBeInViewport({ ratio: 0.9 });
});

test('the address changes only after a touch, and Back returns to the touched tab', async ({
  page,
}) => {
  await open(page, '#/');
  await page.locator('.home-live .kit-pod[data-entity]').first().click();
  await page.locator('.thing-card').getByRole('button', { name: 'Details' }).click();
  await expect(page.getByRole('tabpanel', { name: 'Inspect' })).toBeVisible();
  await page.getByRole('button', { name: 'Close the dock' }).click();
  await expect(page.getByRole('tabpanel')).toHaveAccessibleName('Statechart');
  await expect(page).toHaveURL(/#\/$/);
  await getHandle(page, 'increase/shop').click();
  const command = page.locator('.latest-command');
  await command.click();
  await expect(page.getByRole('tabpanel', { name: 'Terminal' })).toContainText('scale');
  await getTab(page, 'try-election').click();
  await expect(getHandle(page, 'power/e3')).toBeVisible();
  await page.goBack();
  await expect(page).toHaveURL(/#\/s\/try-cluster\?/);
  await expect(command).toContainText('--replicas=4');
  await chooseFromMenu(page, 'Other controls', 'Start again');
  await expect(command).toBeHidden();
});
