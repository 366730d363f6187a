/** Each shipped experiment is lost and won by mouse, touch and keyboard, with all its parts in view. */

import { readdirSync, readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { startBroker } from '../compat/classroom';
import { addGesture, linkToExperimentLesson } from '../support/experimentLesson';
import { NIGHTLY, nightlyUnless } from '../support/nightly';
import { linkToCurrentStep } from './support/editions';
import { measureExperiment, waitForExperiment } from './support/experiment';
import {
  enableSaveData,
  expect,
  expectAccessible,
  open,
  openAsNewVisitor,
  reduceMotion,
  test,
} from './support/test';

const EXPERIMENTS = readdirSync('public/scenarios').flatMap((name) => {
  const text = readFileSync(`public/scenarios/${name}`, 'utf8');
  const steps = /^ +experiment:/m.test(text) ? load(text).lesson : [];
  return steps.flatMap((step) =>
    step.experiment?.showMe ? { lesson: name.replace('.yaml', ''), ...step } : [],
  );
});

const PRESSES = {
  mouse: (control) => control.click(),
  async touch(control) {
    expect((await control.boundingBox()).height).toBeGreaterThan(43.5);
    await control.tap();
  },
  async keyboard(control) {
    expect(await control.evaluate(({ tabIndex }) => tabIndex)).toBe(0);
    await control.press('Enter');
    await expect(control).toBeFocused();
  },
};

const WALKS = [
  { input: 'mouse', lang: 'en', width: 1366, height: 640, theme: 'light' },
  { input: 'touch', lang: 'ko', width: 390, height: 664, theme: 'dark' },
  { input: 'keyboard', lang: 'ko', width: 1024, height: 768, theme: 'projector' },
  { input: 'mouse', lang: 'ko', width: 1440, height: 800, theme: 'light' },
  { input: 'touch', lang: 'en', width: 390, height: 664, theme: 'light' },
  { input: 'keyboard', lang: 'en', width: 1024, height: 768, theme: 'light' },
];
/** The first walks have each input and each theme once. */
const WALKS_IN_CI = 3;

test.use({ hasTouch: true });

for (const { lesson, id, experiment } of EXPERIMENTS)
  for (const [index, { input, lang, width, height, theme }] of WALKS.entries()) {
    const runsInCi = lesson === 'taints' && index < WALKS_IN_CI;
    test(
      `${lesson} (${id}) is lost and won by ${input} at ${width}×${height}, ${lang}`,
      nightlyUnless(runsInCi),
      async ({ page }) => {
        const press = PRESSES[input];
        await page.setViewportSize({ width, height });
        await reduceMotion(page);
        await open(page, `${linkToCurrentStep(lesson, id)}&lang=${lang}&theme=${theme}`);
        await waitForExperiment(page, 'set');
        await page.evaluate(() => document.fonts.ready.then(window.orrery.settled));
        const { boxes } = await measureExperiment(page);
        const forward = page.locator('[data-frame=forward]');
        for (const choice of ['tempting', 'right']) {
          for (const { name, values, start } of experiment.controls) {
            const wanted = String(experiment.showMe[choice][name] ?? start);
            const option = values.findIndex((value) => String(value.name ?? value) === wanted);
            await press(page.locator(`[data-handle="control/${name}/${option}"]`));
          }
          await waitForExperiment(page, 'set');
          await press(forward);
          await waitForExperiment(page, 'judged');
          await page.evaluate(() => document.fonts.ready);
          const missed = await page.locator('.experiment-goals li[data-state="missed"]').count();
          expect(missed === 0).toBe(choice === 'right');
          expect(await measureExperiment(page)).toEqual({ faults: [], boxes });
        }
        if (runsInCi) await expectAccessible(page);
        const opener = page.locator('[data-frame=aside] [aria-haspopup="dialog"]');
        if (width < 640 || theme === 'projector') await opener.click();
        await expect(page.locator('.setting-table [data-try]')).toHaveCount(2);
        await page.locator('.experiment-yaml').scrollIntoViewIfNeeded();
        await expect(page.locator('.experiment-yaml')).toBeInViewport();
        await page.keyboard.press('Escape');
        await expect(page.locator('.experiment-dialog')).toHaveCount(0);
        await press(forward);
        if (experiment.newCase) {
          await waitForExperiment(page, 'set');
          const option = page.locator('[data-option="0"]');
          // As at any question, an answer by keyboard passes the focus on.
          await (input === 'keyboard' ? option.press('Enter') : press(option));
          if (input === 'keyboard') await expect(forward).toBeFocused();
          await waitForExperiment(page, 'judged');
          await expect(page.locator('[data-verdict="right"]')).toBeInViewport();
          expect((await measureExperiment(page)).faults).toEqual([]);
          await press(forward);
        }
        await expect(page.locator('.step-text')).toContainText(
          experiment.rule[lang].replaceAll('`', ''),
        );
        await press(forward);
        await expect(page.locator('.lesson-step')).toBeVisible();
      },
    );
  }

test('a run plays to its outcome, a mark says why, and the address keeps the setting', async ({
  page,
}) => {
  await open(page, await linkToExperimentLesson('s=try-it&lang=en'));
  await waitForExperiment(page, 'set');
  // What a screen reader is told stays on the page only for a while.
  const echoes = await page.locator('[data-echo]').evaluateHandle((echo) => {
    const texts: string[] = [];
    new MutationObserver(() => texts.push(echo.textContent.trim())).observe(echo, {
      childList: true,
    });
    return texts;
  });
  await page.getByRole('button', { name: 'Request: 1', exact: true }).click();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await waitForExperiment(page, 'judged');
  await expect.poll(() => echoes.jsonValue()).toContain('The request fits.');
  await page.locator('[data-entity="pod/default/web"]').click();
  await expect(page.locator('.thing-card')).toContainText('node-1');
  await page.keyboard.press('Escape');
  await expect(page.locator('.thing-card')).toHaveCount(0);
  await expect(page).toHaveURL(/set=request\.1,limit\.none,run/);
  await reduceMotion(page);
  await openAsNewVisitor(page, page.url());
  await waitForExperiment(page, 'judged');
  await expect(page.locator('.step-text')).toHaveText('The request fits.');
});

test('the keyboard goes from the rule to the gesture of the next step', async ({ page }) => {
  await open(
    page,
    await linkToExperimentLesson('s=try-it&set=request.1,limit.none,rule&lang=en', addGesture),
  );
  await waitForExperiment(page, 'judged');
  await page.locator('[data-frame=forward]').press('Enter');
  await expect(page.locator('.step-text')).toContainText('Cordon node-1.');
  await expect(page.locator('[data-gesture]')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.step-text')).toContainText('still empty');
});

test(
  'the speaker view takes the projector through an experiment',
  NIGHTLY,
  async ({ cold: wall, context }) => {
    await enableSaveData(context);
    await wall.emulateMedia({ reducedMotion: 'reduce' });
    await open(wall, await linkToExperimentLesson('s=try-it&lang=en'));
    const [speaker] = await Promise.all([context.waitForEvent('page'), wall.keyboard.press('s')]);
    await expect(speaker.locator('.speaker-next')).toContainText('Limit: low');
    await expect(speaker.frameLocator('iframe').locator('.experiment')).toBeVisible();
    for (const words of ['rejects the pod', 'The request fits', 'The rule', 'still empty']) {
      await speaker.keyboard.press('PageDown');
      await expect(wall.locator('.step-text')).toContainText(words);
    }
  },
);

test('a phone votes on each control, and the clicker plays the choice', async ({
  cold: wall,
  context,
}) => {
  const broker = await startBroker();
  await enableSaveData(context);
  await wall.emulateMedia({ reducedMotion: 'reduce' });
  await wall.setViewportSize({ width: 1024, height: 768 });
  await open(wall, await linkToExperimentLesson('s=try-it&lang=en'));
  await waitForExperiment(wall, 'set');
  await wall.keyboard.press('Shift+S');
  await wall.getByLabel('Address of an MQTT broker').fill(broker.url);
  await wall.keyboard.press('Enter');
  const join = await wall.locator('[data-join]').textContent();
  await wall.keyboard.press('Escape');
  const phone = await context.newPage();
  await phone.setViewportSize({ width: 390, height: 664 });
  await phone.goto(join);
  await phone.getByRole('button', { name: 'Follow', exact: true }).click();

  async function vote(control: string, option: number): Promise<void> {
    await expect(wall.locator('.class-count')).toHaveText('0 of 1 have answered');
    await phone.getByRole('group', { name: control }).getByRole('button').nth(option).click();
    await expect(wall.locator('.class-count')).toHaveText('1 of 1 have answered');
    await expect(
      wall.locator(`[data-handle="control/${control.toLowerCase()}/${option}"] text`).last(),
    ).toHaveText('1');
    await wall.keyboard.press('h');
    await expect(wall.locator('.vote-chart tbody tr').nth(option)).toContainText('100%');
    await wall.keyboard.press('PageDown');
    await expect(wall.locator('.vote-chart')).toHaveCount(0);
  }
  // A press before the first vote is taken back.
  await wall.keyboard.press('PageDown');
  await expect(phone.locator('.step-text')).toContainText('rejects the pod');
  await wall.keyboard.press('PageUp');
  await vote('Request', 1);
  await vote('Limit', 2);
  await expect(wall).toHaveURL(/set=request\.3,limit\.same,run/);
  await expect(wall.locator('.step-text')).toContainText('The class’s choice: Only');
  await expect(wall.locator('[data-frame=forward]')).toHaveText('Show a solution');
  await wall.evaluate(() => document.documentElement.toggleAttribute('data-idle', true));
  await expect(wall.locator('[data-frame=forward]')).toHaveCSS('opacity', '1');
  await wall.getByRole('button', { name: 'Vote again' }).click();
  await vote('Request', 0);
  await vote('Limit', 0);
  for (const page of [wall, phone])
    await expect(page.locator('.step-text')).toContainText('The request fits');
  await phone.close();
  await broker.stop();
});
