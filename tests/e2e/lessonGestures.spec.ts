/** Each gesture of each lesson is one control for each thing, by mouse, touch and keyboard. */

import { readdirSync, readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { encodePayload } from '../../src/protocols/link/payload';
import { nightlyUnless } from '../support/nightly';
import { linkToCurrentStep } from './support/editions';
import { clickToRule } from './support/experiment';
import { expect, open, reduceMotion, test } from './support/test';

const readLesson = (id) => load(readFileSync(`public/scenarios/${id}.yaml`, 'utf8'));
const LESSON_IDS = readdirSync('public/scenarios')
  .filter((name) => /^ +gesture:/m.test(readFileSync(`public/scenarios/${name}`, 'utf8')))
  .map((name) => name.replace('.yaml', ''));
/** These have the figure's own handles, an added one, and a button. */
const IN_CI = ['quorum-loss', 'revisions-watch'];

async function pressByKeyboard(control) {
  expect(await control.evaluate(({ tabIndex }) => tabIndex)).toBe(0);
  await control.press('Enter');
}

const INPUTS = [
  { width: 1366, height: 640, press: (control) => control.click() },
  { width: 390, height: 664, press: (control) => control.tap() },
  { width: 844, height: 340, press: pressByKeyboard },
];

const expectStep = (page, number) =>
  expect(page.locator('.step-text p').first()).toHaveAttribute('data-step', String(number));

/** The lesson's own picture, and the gesture in it, come back after an experiment's rule. */
async function passExperiment(page) {
  const phase = await page.locator('.experiment').getAttribute('data-phase');
  if (phase !== 'rule') await clickToRule(page);
  await page.keyboard.press('PageDown');
}

test.use({ hasTouch: true });

for (const id of LESSON_IDS)
  test(`the gestures of ${id} lead on`, nightlyUnless(IN_CI.includes(id)), async ({ page }) => {
    const { lesson } = readLesson(id);
    await reduceMotion(page);
    for (const [index, { gesture }] of lesson.entries()) {
      if (gesture === undefined) continue;
      const { things = [''] } = gesture;
      await open(page, linkToCurrentStep(id, lesson[index - 1].id));
      await expectStep(page, index);
      if (lesson[index - 1].ask) await page.locator('[data-option="1"]').click();
      for (const { press, ...size } of INPUTS) {
        await page.setViewportSize(size);
        await page.evaluate(() => window.orrery.settled());
        if (lesson[index - 1].experiment) await passExperiment(page);
        await expect(page.locator('[data-gesture]')).toHaveCount(things.length);
        for (const thing of things) await press(page.locator(`[data-gesture="${thing}"]`));
        await expectStep(page, index + 1);
        await page.locator('[data-frame=back]').click();
        await expectStep(page, index);
      }
    }
  });

test('the handle that a lesson names takes Enter and a double click', async ({ page }) => {
  await reduceMotion(page);
  await open(page, '#/s/quorum-loss?lang=en');
  await expect(page.locator('[data-handle] .stroke-halo')).toHaveCount(2);
  await page.getByRole('button', { name: 'Switch off e2' }).press('Enter');
  await expect(page.locator('[data-handle] .stroke-halo')).toHaveCount(1);
  await page.getByRole('button', { name: 'Switch off e3' }).dblclick({ delay: 100 });
  await page.getByRole('button', { name: 'Write a key' }).click();
  await expectStep(page, 3);
});

test('a gesture whose thing is not drawn gets the forward button', async ({ page }) => {
  const scenario = readLesson('quorum-loss');
  scenario.lesson[1].gesture.things = ['etcd/e2', 'etcd/e9'];
  await reduceMotion(page);
  await open(page, `#/x/${await encodePayload(scenario)}?lang=en`);
  await expect(page.locator('[data-gesture]')).toHaveText(['Run']);
  await page.locator('.frame-footer [data-gesture]').click();
  await expectStep(page, 2);
});

test('a handle that the step did not ask for warns before it leaves the lesson', async ({
  page,
}) => {
  const warning = page.locator('.step-text').getByRole('alert');
  const getHandle = (key) => page.locator(`[data-handle="${key}"]`);
  await reduceMotion(page);
  await open(page, '#/s/minority-leader?lang=en');
  await expect(page.locator('[data-gesture]')).toHaveCount(2);
  await getHandle('cut/e3').dblclick({ delay: 100 });
  await expect(warning).toContainText('That leaves the lesson.');
  await expect(page.locator('[data-gesture][data-nudged]')).toHaveCount(2);
  await getHandle('cut/e4').tap();
  await getHandle('cut/e2').click();
  await expect(warning).toHaveCount(0);
  await getHandle('cut/e1').click();
  await expectStep(page, 2);

  const button = page.locator('.frame-footer [data-gesture]');
  await expect(button).toBeVisible();
  await getHandle('power/e1').press('Enter');
  await expect(warning).toBeVisible();
  await expect(button).toHaveAttribute('data-nudged');
  await getHandle('power/e1').press('Enter');
  await expect(page.getByRole('button', { name: 'Back to step 2' })).toBeVisible();
});
