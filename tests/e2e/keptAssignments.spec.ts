/** What instructors and students enter is there after the browser has restarted. */

import { readFileSync } from 'node:fs';
import { type BrowserContext, chromium, type Page } from '@playwright/test';
import { createAssignment, createHandIn, hashLab } from '../../src/protocols/assignment/formats';
import { test as base, enableSaveData, expect, loadNodeModel, open } from './support/test';

/** Closes the browser, starts it on the same profile, and opens the fragment. */
type Restart = (fragment: string) => Promise<Page>;

const test = base.extend<{ restart: Restart }>({
  restart: async ({ launchOptions, baseURL }, use, testInfo) => {
    let context: BrowserContext | undefined;
    await use(async (fragment) => {
      await context?.close();
      context = await chromium.launchPersistentContext(testInfo.outputPath('profile'), {
        ...launchOptions,
        baseURL: baseURL ?? '',
      });
      await enableSaveData(context);
      const page = await context.newPage();
      await open(page, fragment);
      return page;
    });
    await context?.close();
  },
});

const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const toFile = (name: string, text: string) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
});

async function readLink(page: Page): Promise<string> {
  await expect(getButton(page, 'Copy link')).toBeEnabled();
  const field = page.getByRole('textbox', { name: 'Link' });
  await expect(field).toHaveValue(/#\//);
  return (await field.inputValue()).replace(/^[^#]*/, '');
}

test("the form, a student's answer and the grade page outlast the browser", async ({ restart }) => {
  test.slow();
  let page = await restart('#/assign');
  await page.getByLabel('Title').fill('Week 3');
  await page.getByLabel('Written question').fill('Why?');
  await page
    .getByLabel('Add lab files…')
    .setInputFiles([
      toFile('lab.md', '# Own guide\n\n```bash check\nkubectl get cm a\n```'),
      toFile('web.yaml', 'kind: Pod'),
      toFile('solution.yaml', 'kind: Pod'),
    ]);
  await page.getByRole('checkbox', { name: 'Own guide' }).uncheck();

  page = await restart('#/assign');
  await expect(page.getByLabel('Written question')).toHaveValue('Why?');
  await page.getByRole('checkbox', { name: 'Own guide' }).check();
  await getButton(page, 'Create assignment').click();
  await expect(page.locator('.assignment-files')).toHaveText(/“Own guide”: web.yaml$/);
  const assignment = await readLink(page);

  page = await restart(assignment);
  await page.getByLabel('Your name or student number').fill('Ann');
  await getButton(page, 'Start').click();
  await page.locator('[data-console] textarea').fill('kubectl create cm a');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-command]').last()).toContainText('created');
  await getButton(page, 'Hand in').click();
  await page.getByLabel('Why?').fill('Because');

  page = await restart(assignment);
  await getButton(page, 'Continue').click();
  await getButton(page, 'Hand in').click();
  await expect(page.getByLabel('Why?')).toHaveValue('Because');
  await expect(page.locator('.labs-results li > span')).toHaveText('Passed');
  const handIn = await readLink(page);

  page = await restart('#/grade');
  const sheet = 'Identifier,Full name,Grade,Maximum Grade\nParticipant 7,Ann,85.00,100.00';
  await page
    .getByLabel('Choose files…')
    .setInputFiles([toFile('ann.txt', handIn), toFile('sheet.csv', sheet)]);
  await page.getByRole('button', { name: /^Week 3/ }).click();
  await page.getByLabel('Points for Ann').fill('9');
  await page.getByLabel('Replace them').check();

  page = await restart('#/grade');
  await expect(page.getByLabel('Replace them')).toBeChecked();
  await getButton(page, 'Remove all').click();
  await expect(page.locator('tbody tr')).toHaveCount(0);
  await getButton(page, 'Undo “Remove all”').click();
  await expect(page.getByText('has 85.00, and Orrery gives 90.00')).toBeVisible();
  const started = page.waitForEvent('download');
  await getButton(page, 'Moodle').click();
  expect(readFileSync(await (await started).path(), 'utf8')).toContain('Ann,85.00,');
});

test('one press accepts what students saw before an upgrade, and no later claim', async ({
  restart,
}) => {
  const { RESTART_LAB } = await loadNodeModel();
  const assignment = createAssignment({ id: 'a', title: 'Week 3', labs: [RESTART_LAB] });
  function toHandInFile(student: string) {
    const seen = { engine: 25, met: ['running'], failed: [] };
    const actions = [[3e6, 'restart', { target: 'e9' }]];
    const work = { lab: 'restart', copy: hashLab(RESTART_LAB), engine: 25, at: 0, actions, seen };
    return toFile(`${student}.json`, JSON.stringify(createHandIn(assignment, student, [work])));
  }
  let page = await restart('#/grade');
  await page
    .getByLabel('Choose the file…')
    .setInputFiles(toFile('a.json', JSON.stringify(assignment)));
  await expect(page.getByRole('heading', { name: 'Week 3' })).toBeVisible();
  await page.getByLabel('Choose files…').setInputFiles(['Ann', 'Bo'].map(toHandInFile));
  const setAside = /1 of 1 goals, 10 points.*Set aside.*Not in the grade book file$/s;
  await expect(page.locator('tbody tr')).toHaveText([setAside, setAside]);
  await getButton(page, 'Accept what the students saw (2)').click();

  page = await restart('#/grade');
  const accepted = /1\/1Passed.*10 points$/s;
  await expect(page.locator('tbody tr')).toHaveText([accepted, accepted]);
  await page.getByLabel('Accept what the student saw').last().uncheck();
  await page.getByLabel('Choose files…').setInputFiles(toHandInFile('Cy'));
  await expect(page.locator('tbody tr')).toHaveText([accepted, setAside, setAside]);
});
