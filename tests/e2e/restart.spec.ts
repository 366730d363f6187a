/** Does each kind of work, restarts the browser on the same profile, and finds it whole. */

import type { Page } from '@playwright/test';
import { createAssignment } from '../../src/protocols/assignment/formats';
import { encodePayload } from '../../src/protocols/link/payload';
import { POLL } from '../unit/scenario/own-app/testApps';
import { dropFiles } from './support/dropFiles';
import { waitForExperiment } from './support/experiment';
import { enableSaveData, expect, open, test } from './support/test';
import { chooseFromMenu, enterLine } from './support/workspace';

interface Work {
  readonly link: string;
  make(page: Page): Promise<void>;
  find(page: Page): Promise<void>;
}

const press = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).first().click();
const expectStored = (page: Page, text: string) =>
  expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain(text);

function typedText(link: string, label: string, reveal?: (page: Page) => Promise<void>): Work {
  return {
    link,
    async make(page) {
      await reveal?.(page);
      await page.getByLabel(label).fill('40 + 2');
      await expectStored(page, '40 + 2');
    },
    async find(page) {
      await reveal?.(page);
      await expect(page.getByLabel(label)).toHaveValue('40 + 2');
    },
  };
}

function command(link: string, reveal?: (page: Page) => Promise<void>): Work {
  const expectCommand = (page: Page) =>
    expect(page.locator('[data-command="echo kept"]')).toBeVisible();
  return {
    link,
    async make(page) {
      await enterLine(page, 'echo kept');
      await expectCommand(page);
      await page.evaluate(() => window.orrery.settled());
    },
    async find(page) {
      await reveal?.(page);
      await expectCommand(page);
    },
  };
}

async function typeInEditor(page: Page, text: string): Promise<void> {
  await page.getByRole('dialog').getByRole('textbox').press('ControlOrMeta+End');
  await page.keyboard.insertText(`\n${text}`);
  await expectStored(page, text);
}

async function listWork(): Promise<Record<string, Work>> {
  const labs = ['first-deployment'];
  const assignment = createAssignment({ id: '0123456789ab', title: 'W', labs, question: 'Why?' });
  let testPrompt = '';
  return {
    'an own app, with an action and an edit': {
      link: '#/own-app',
      async make(page) {
        await dropFiles(page, POLL);
        await page.locator('#stage [data-handle="increase/ballot"]').click();
        await expectStored(page, 'orrery.session/own-app');
        await press(page, /^Edit manifests/);
        await typeInEditor(page, '# not run yet');
      },
      async find(page) {
        await press(page, /has changes that have not run/);
        await expect(page.getByRole('button', { name: 'Undo' })).toBeEnabled();
        await press(page, /^Edit manifests/);
        await expect(page.getByRole('dialog').getByRole('textbox')).toContainText('# not run yet');
      },
    },
    'a try': {
      link: '#/s/taints?s=reserve-gpu',
      async make(page) {
        await waitForExperiment(page, 'set');
        await page.locator('[data-frame=forward]').click();
        await expectStored(page, 'orrery.tries');
      },
      find: (page) => expect(page.locator('.setting-table [data-try]')).toHaveCount(1),
    },
    'a prediction': {
      link: '#/s/node-selector?s=no-such-label',
      async make(page) {
        await page.locator('.question-options button', { hasText: 'created' }).first().click();
        await expectStored(page, 'orrery.guesses/node-selector');
      },
      find: (page) => expect(page.locator('.question-options')).toContainText('your guess'),
    },
    'a test under way': {
      link: '#/self-test/etcd',
      async make(page) {
        await page.locator('.test-options button').first().click();
        await page.getByRole('button', { name: 'Continue', exact: true }).dblclick();
        testPrompt = await page.locator('.test-prompt').textContent();
      },
      async find(page) {
        await expect(page.locator('.test-track')).toHaveText('2 of 5');
        await expect(page.locator('.test-prompt')).toHaveText(testPrompt);
        await expect(page.getByRole('button', { name: 'Continue', exact: true })).toBeHidden();
      },
    },
    'a scoring rule': typedText(
      '#/s/replicas-heal?t=3s&f=scheduler/scheduler',
      'Your own score',
      (page) => page.getByText('How default-scheduler scores').click(),
    ),
    'a manifest in the editor': {
      link: '#/s/replicas-heal?t=12s&mode=explore',
      async make(page) {
        await chooseFromMenu(page, 'Change', 'Apply a manifest');
        await typeInEditor(page, '# not applied yet');
      },
      async find(page) {
        await chooseFromMenu(page, 'Change', 'Apply a manifest');
        await expect(page.getByRole('dialog')).toContainText('# not applied yet');
      },
    },
    'a command in a playground': command('#/s/two-nodes', (page) =>
      page.locator('.tty-continue').first().click(),
    ),
    'a command in a lab': command('#/lab/no-endpoints'),
    'a line that was not entered': {
      link: '#/lab/pending-pods',
      async make(page) {
        await page.locator('[data-console] textarea').fill('kubectl get po');
        await expectStored(page, 'kubectl get po');
      },
      find: (page) => expect(page.locator('[data-console] textarea')).toHaveValue('kubectl get po'),
    },
    'a written answer': {
      link: `#/assignment/${await encodePayload(assignment)}`,
      async make(page) {
        await page.getByLabel('Your name or student number').fill('s1');
        await page.keyboard.press('Enter');
        await press(page, 'Hand in');
        await page.locator('.is-answer textarea').fill('my answer');
        await expectStored(page, 'my answer');
      },
      async find(page) {
        const name = page.getByLabel('Your name or student number');
        await expect(name).toHaveValue('s1');
        await name.press('Enter');
        await press(page, 'Hand in');
        await expect(page.locator('.is-answer textarea')).toHaveValue('my answer');
      },
    },
    "an exam's settings, and the result that a new one replaces": {
      link: '#/exam',
      async make(page) {
        await page.getByRole('radio').nth(1).check();
        await press(page, 'Start the clock');
        await press(page, /^Finish/);
        await page.locator('.labs-clock ~ button').click();
        await press(page, 'New exam');
      },
      async find(page) {
        await expect(page.getByRole('radio').nth(1)).toBeChecked();
        await press(page, 'Previous result');
        await expect(page.locator('.labs-results li')).toHaveCount(5);
      },
    },
    'a talk': typedText('#/talk', 'Title of the talk'),
    'a draft in the builder': typedText('#/build', 'Title'),
  };
}

test('each kind of work is whole after the browser has restarted', async ({
  playwright,
  launchOptions,
  baseURL,
}, testInfo) => {
  test.slow();
  const kinds = Object.entries(await listWork());
  for (const phase of ['make', 'find'] as const) {
    const browser = await playwright.chromium.launchPersistentContext(
      testInfo.outputPath('profile'),
      { ...launchOptions, baseURL, reducedMotion: 'reduce', locale: 'en' },
    );
    await enableSaveData(browser);
    const page = await browser.newPage();
    for (const [name, work] of kinds)
      await test.step(`${phase} ${name}`, async () => {
        await page.keyboard.press('Escape');
        await open(page, work.link);
        await work[phase](page);
      });
    await browser.close();
  }
});
