/** The failure table before a class. */

import type { Page } from '@playwright/test';
import { startBroker } from '../compat/classroom';
import { speedUpMotion } from './support/fastClock';
import { enableSaveData, expect, open, test } from './support/test';
import { presentTalk } from './support/workspace';

const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('a phone votes on a cell of a talk, and the clicker plays its answer', async ({
  cold: wall,
  context,
}) => {
  const broker = await startBroker();
  await enableSaveData(context);
  await open(wall, '#/talk?lang=en');
  await wall.locator('.table-picker summary').click();
  await wall.locator('[data-cell="scheduler/scale"]').click();
  await presentTalk(wall);
  await getButton(wall, 'Yes').waitFor();
  await wall.keyboard.press('Shift+S');
  await wall.getByLabel('Address of an MQTT broker').fill(broker.url);
  await wall.keyboard.press('Enter');
  const join = await wall.locator('[data-join]').textContent();
  await wall.keyboard.press('Escape');
  const phone = await context.newPage();
  await phone.setViewportSize({ width: 390, height: 664 });
  await phone.goto(join ?? '');
  await getButton(phone, 'Follow').click();

  await getButton(phone, 'Yes').click();
  await expect(wall.locator('.class-count')).toHaveText('1 of 1 have answered');
  for (const page of [wall, phone]) {
    await expect(page.locator('[data-cell="scheduler/scale"]')).toHaveText('?');
    await expect(page.locator('#stage')).not.toContainText('Pending');
  }

  await wall.keyboard.press('h');
  await expect(wall.locator('.vote-chart')).toContainText('Yes100%');

  for (const page of [wall, phone]) await speedUpMotion(page);
  await wall.keyboard.press('PageDown');
  await expect(phone.locator('.failures-controls')).toContainText('Not quite. Answer: No.');
  // A tab in the background gets few frames.
  await phone.close();
  await expect(wall.locator('[data-cell="scheduler/scale"]')).toHaveAttribute('data-missed');
  await expect(wall.locator('.failures-controls')).toContainText('Votes: 1 yes, 0 no.');

  const sentence = wall.locator('.stage-sentence');
  await expect(sentence).toContainText('1 pod stays Pending');
  await wall.keyboard.press('PageDown');
  await expect(sentence).toContainText('4 pods are Ready');
  await broker.stop();
});

test('a column tells its outage and its recovery once, and takes two presses for an answer', async ({
  page,
}) => {
  await open(page, '#/talk?lang=en');
  await page.locator('.table-picker summary').click();
  await page.locator('.table-picker [data-column="controller-manager"] button').click();
  await presentTalk(page);
  const sentence = page.locator('.stage-sentence');
  async function expectNext(text) {
    await page.keyboard.press('PageDown');
    await expect(sentence).toContainText(text);
  }
  await expect(sentence).toContainText('What still works if kube-controller-manager is down?');
  await page.keyboard.press('PageDown');
  for (const word of ['users', 'crashes', 'ConfigMap', 'no controller', 'scale', 'power', 'IP']) {
    await expect(sentence).toContainText(word);
    await getButton(page, 'Yes').click();
  }

  await expect(sentence).toContainText('You switched off the controller manager.');
  await expectNext('Users are still served, also after 60 s.');
  for (const result of ['restarted the container', 'was stored', 'The pod started']) {
    await page.keyboard.press('PageDown');
    await expect(sentence).toHaveText(/^You (?!switched off)/);
    await expectNext(result);
  }
  await expectNext('You asked for 4 shop pods.');
  await expectNext('stays at 3 instead of 4');
  await expect(page.locator('#stage')).toContainText('wants 4, has 3');
  await expectNext('You switched on the controller manager.');
});
