/** The home page's tab "Your own app". */

import type { Page } from '@playwright/test';
import { startBroker } from '../compat/classroom';
import { findMark } from '../support/findMark';
import {
  FILES_WITH_SECRETS,
  file,
  MARK,
  POLL,
  service,
  workload,
} from '../unit/scenario/own-app/testApps';
import { dropFiles } from './support/dropFiles';
import {
  enableSaveData,
  expect,
  expectAccessible,
  open,
  openAsNewVisitor,
  reduceMotion,
  test,
  waitUntilReady,
} from './support/test';
import { chooseFromMenu, enterLine, holdWorker, openTab } from './support/workspace';

async function readSharedLink(page: Page): Promise<string> {
  await page.keyboard.press('Alt+l');
  const field = page.locator('.share-url');
  await expect(field).toHaveValue(/#\/x\//);
  const link = await field.inputValue();
  await page.keyboard.press('Escape');
  return link;
}

async function runFiles(page: Page, files: typeof POLL): Promise<void> {
  await open(page, '#/own-app?lang=en');
  await reduceMotion(page);
  await dropFiles(page, files);
  await expect(page.locator('#stage')).toContainText('all served');
}

test('dropped manifests run, can be corrected and resized, and survive a reload', async ({
  reloading: page,
}) => {
  test.slow();
  await open(page, '#/');
  const broken = `# <b>Mine</b>\n${workload('extra').replace('image:', 'imag:')}`;
  await dropFiles(page, [...POLL, { name: 'extra.yaml', text: broken }]);
  const tab = page.locator('[data-picture="own-app"]');
  const bar = page.getByRole('region', { name: 'Your manifests' });
  const getSetting = (name: string) => bar.getByRole('combobox', { name });
  await expect(tab).toHaveAttribute('aria-current', 'page');
  await expect(getSetting('Users call')).toHaveValue('default/ballot');
  await expect(page.locator('#stage')).toContainText('all served');
  await expectAccessible(page);

  await bar.getByRole('button', { name: '1 problem' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText(/extra\.yaml, line 14.*unknown field.*Check its spelling/);
  await expect(dialog).toContainText('kompose convert -f compose.yaml --stdout');
  await dialog.getByRole('textbox').press('ControlOrMeta+a');
  await page.keyboard.insertText(broken.replace('imag:', 'image:'));
  await dialog.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(bar.getByRole('button', { name: '1 problem' })).toBeHidden();
  await expect(page.locator('#stage')).toContainText('extra');

  await getSetting('Nodes').selectOption('4');
  await expect(page.locator('#stage [data-handle="power/node-d"]')).toBeVisible();
  await expect(page.locator('#stage [data-handle="increase/ballot"]')).toBeVisible();
  await page.locator('#stage [data-handle^="choose/"][data-handle$="/archive"]').click();
  await expect(page).toHaveURL(/of=deployment\/default\/archive/);
  await page.reload();
  await expect(page.locator('#stage [data-handle="increase/archive"]')).toBeVisible();
  await expect(getSetting('Nodes')).toHaveValue('4');
  await bar.getByRole('button', { name: 'Edit manifests' }).click();
  await dialog.getByRole('combobox', { name: 'File' }).selectOption('extra.yaml');
  await expect(dialog.getByRole('textbox')).toContainText('# <b>Mine</b>');

  // Someone else needs the link from Share, because the address only names the app.
  await page.keyboard.press('Escape');
  const [address, link] = [page.url(), await readSharedLink(page)];
  await openAsNewVisitor(page, address);
  await expect(page.locator('[data-notice="missingApp"]')).toContainText('link from Share');
  await openAsNewVisitor(page, link);
  await expect(tab).toHaveAttribute('aria-current', 'page');
  await bar.getByRole('button', { name: 'Edit manifests' }).click();
  await expect(dialog.getByRole('textbox')).toContainText('name: archive');
});

test('no secret reaches the history, storage, a link or a class, and the app only the last two', async ({
  cold: page,
  context,
}) => {
  const broker = await startBroker();
  await enableSaveData(context);
  await runFiles(page, FILES_WITH_SECRETS);
  await page.locator('#stage [data-handle="increase/desk"]').click();
  await expect(page).toHaveURL(/[?&]a=/);
  await page.getByRole('button', { name: 'Edit manifests' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox', { name: 'File' }).selectOption('secret.yaml');
  await dialog.getByRole('textbox').press('ControlOrMeta+a');
  await page.keyboard.insertText(FILES_WITH_SECRETS[1].text.replace('login', 'typed'));
  const readStorage = () => page.evaluate(() => [{ ...localStorage }, { ...sessionStorage }]);
  await expect.poll(() => readStorage().then(JSON.stringify)).toContain('typed');
  const storedDraft = await readStorage();
  await dialog.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.locator('[data-notice="leftActions"]')).toContainText('1 of your actions');
  await expect(page.locator('#stage')).toContainText('all served');
  await openTab(page, 'Terminal');
  await enterLine(page, `kubectl create secret generic more --from-literal=password=${MARK}`);
  await expect(page.locator('[data-output]').last()).toContainText('secret/more created');
  await enterLine(page, `kubectl patch secret more -p '{"stringData":{"patched":"${MARK}"}}'`);
  await expect(page.locator('[data-output]').last()).toContainText('secret/more patched');
  await enterLine(page, 'kubectl edit secret typed');
  await expect(dialog.getByRole('textbox')).toContainText('kind: Secret');
  await dialog.getByRole('textbox').press('ControlOrMeta+End');
  await page.keyboard.insertText(`stringData: { edited: ${MARK} }\n`);
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(page.locator('[data-output]').last()).toContainText('secret/typed edited');
  const link = await readSharedLink(page);

  await chooseFromMenu(page, 'More', 'Class on phones');
  await page.getByLabel('Address of an MQTT broker').fill(broker.url);
  await page.keyboard.press('Enter');
  const room = /room=(\w+)/.exec(await page.locator('[data-join]').textContent())[1];
  await broker.client.subscribeAsync(`orrery/1/${room}/#`);
  const messages = broker.payloads;
  const image = 'example.com/desk:1';
  await expect.poll(() => findMark(messages, image)).not.toBeNull();
  const { entries } = await (await context.newCDPSession(page)).send('Page.getNavigationHistory');
  const state = await page.evaluate(() => history.state);
  expect(await findMark([entries, state], image)).toBeNull();
  expect(await findMark(link, image)).not.toBeNull();
  const written = { entries, state, link, messages, storedDraft, stored: await readStorage() };
  expect(await findMark(written, MARK)).toBeNull();
  await page.close();
  await broker.stop();
});

test('another number of nodes keeps the actions, which Undo takes back after a reload', async ({
  reloading: page,
}) => {
  await runFiles(page, POLL);
  const power = page.locator('#stage [data-handle="power/node-a"]');
  const countActions = () => page.evaluate(() => window.orrery.snapshot().branches.at(-1).actions);
  await power.click();
  await expect(page).toHaveURL(/[?&]a=/);
  await page.getByRole('combobox', { name: 'Nodes' }).selectOption('5');
  await expect(page.locator('#stage [data-handle="power/node-e"]')).toBeVisible();
  await expect.poll(countActions).toBe(1);
  await page.reload();
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(countActions).toBe(0);
});

test('an app on other nodes keeps its time, and is listed with its actions', async ({
  reloading: page,
}) => {
  await runFiles(page, POLL);
  await page.locator('#stage [data-handle="power/node-a"]').click();
  await expect(page).toHaveURL(/[?&]a=/);
  await waitUntilReady(page);
  const time = await page.locator('html').getAttribute('data-time');
  const nodes = page.getByRole('combobox', { name: 'Nodes' });
  // The second change comes while the first is still opening.
  const release = await holdWorker(page, 'seek');
  await nodes.selectOption('5');
  await expect(page.locator('#stage [data-handle="power/node-e"]')).toBeVisible();
  await nodes.selectOption('6');
  await release();
  async function expectRun(): Promise<void> {
    await expect(page.locator('#stage [data-handle="power/node-f"]')).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('data-time', String(time));
    await expect(page.getByRole('button', { name: 'Undo' })).toBeEnabled();
  }
  await expectRun();
  await open(page, '#/own-app');
  await page.locator('.own-app-list button').first().click();
  await expectRun();
});

test('a sample or a pasted manifest replaces nothing, and a deleted app comes back', async ({
  page,
}) => {
  await runFiles(page, POLL);
  await dropFiles(page, [file('extra.yaml', workload('extra'))]);
  await page.getByRole('button', { name: 'Add to this app' }).click();
  await expect(page.locator('#stage')).toContainText('extra');
  await expect(page.locator('#stage')).toContainText('ballot');
  await open(page, '#/own-app');
  await page.locator('[data-sample]').first().click();
  await expect(page.locator('#stage')).toContainText('all served');
  await open(page, '#/own-app');
  await expect(page.locator('.own-app-list li')).toHaveCount(2);
  await expectAccessible(page);
  const mine = page.locator('.own-app-list li').last();
  await mine.getByRole('button', { name: /^Delete/ }).click();
  await mine.getByRole('button', { name: /^Undo/ }).click();
  await mine.getByRole('button').first().click();
  await expect(page.locator('#stage')).toContainText('extra');
});

test('a call that a Secret names fails the users, until it is made optional', async ({ page }) => {
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: { name: login }\nstringData: { URL: "pg://me:${MARK}@db" }\n`;
  const web = workload('web', {
    container: '          envFrom: [{ secretRef: { name: login } }]\n',
  });
  await runFiles(page, [
    file('tiers.yaml', web, service('web'), workload('db'), service('db'), secret),
  ]);
  const stage = page.locator('#stage');
  await stage.locator('[data-handle^="choose/"][data-handle$="/db"]').click();
  await stage.locator('[data-handle="decrease/db"]').click();
  await expect(page.locator('body')).toContainText('web cannot reach db, which has no ready pod');
  await expect(stage.getByLabel('web calls db, which fails')).toBeVisible();

  await page.getByRole('button', { name: 'Calls (1)' }).click();
  const dialog = page.getByRole('dialog');
  await expectAccessible(page);
  await dialog.getByRole('radio', { name: 'Optional' }).check();
  await expect(stage).toContainText('all served');
  await dialog.getByRole('button', { name: 'Add call' }).click();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Calls (2)' })).toBeVisible();
  await expect(stage.getByLabel('web calls db (optional), which fails')).toBeVisible();
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain(MARK);
});
