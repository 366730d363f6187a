import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { runCheckCommand } from '../../src/cli/check';
import { downloadFromShare } from './support/share';
import { expect, open, test } from './support/test';
import { openFold } from './support/workspace';

/** A run that is quick to compute, with a store that serves stale reads. */
const SCENARIO_ELSE = 'pacelc-else';

const read = (id: number, client: string, value: number, call: number) => ({
  ...{ id, client, key: 'x', f: 'read', value, call },
  ...{ ret: call + 1, outcome: 'ok' },
});
const write = (id: number, client: string, value: number, call: number) => ({
  ...read(id, client, value, call),
  f: 'write',
});

async function uploadHistory(page: Page, text: string, name = 'history.json'): Promise<void> {
  await openFold(page, 'Check a history');
  const buffer = Buffer.from(text);
  await page
    .locator('.check input[type=file]')
    .setInputFiles({ name, mimeType: 'application/json', buffer });
}

test('a history can be saved as a file, and the page and the CLI give it the same verdict', async ({
  page,
}) => {
  await open(page, `#/s/${SCENARIO_ELSE}?ed=8d725c2a&t=8s&free=1`);
  const download = await downloadFromShare(page, /^Client history: Serializable reads/);
  expect(download.suggestedFilename()).toBe(`${SCENARIO_ELSE}-history-local-8s.json`);
  const file = await download.path();
  const text = readFileSync(file, 'utf8');
  let output = '';
  const appendOutput = (words: string) => {
    output += words;
  };
  expect(
    runCheckCommand([file, '--json'], {
      out: appendOutput,
      err: appendOutput,
      readStdin: () => '',
    }),
  ).toBe(1);
  const [result] = JSON.parse(output).histories;

  await uploadHistory(page, text);
  const history = page.locator('.check-history');
  await expect(history).toHaveAttribute('data-verdict', 'no');
  await expect(history).toContainText(`${result.anomalies.stale.length} stale`);
  await expect(history).toContainText(`${JSON.parse(text).histories[0].ops.length} operations`);
  await expect(page.locator('.check-state')).toHaveText('history.json');
});

test('problems in any file are reported with a position and a fix', async ({ page }) => {
  await open(page, `#/s/${SCENARIO_ELSE}?ed=8d725c2a&t=1s&free=1`);
  await uploadHistory(page, '{\n  "initial": null,\n  "ops": [}\n');
  await expect(page.locator('.check-problems')).toContainText('line 3, column 11');
  await expect(page.locator('.check-problems')).toContainText('save the history as JSON');
  await uploadHistory(
    page,
    JSON.stringify({ initial: null, ops: [{ ...write(0, 'a', 1, 0), ret: -3 }] }),
  );
  await expect(page.locator('.check-problems')).toContainText('ops[0].ret');
  await expect(page.locator('.check-problems')).toContainText('write a time at or after the call');
  await uploadHistory(page, JSON.stringify({ histories: [] }));
  await expect(page.locator('.check-state')).toHaveText('The file holds no history.');
  await uploadHistory(
    page,
    JSON.stringify({ initial: null, ops: [write(0, 'a', 1, 0), read(1, 'b', 1, 5)] }),
  );
  await expect(page.locator('.check-history')).toHaveAttribute('data-verdict', 'yes');
});

test('a long check is stopped by its budget or by the user, and the page stays responsive', async ({
  page,
}) => {
  await open(page, `#/s/${SCENARIO_ELSE}?ed=8d725c2a&t=1s&free=1`);
  // Hard to decide: all operations overlap, each value is written twice, and one read is
  // impossible.
  const ops = Array.from({ length: 60 }, (_, i) => ({
    ...{
      id: i,
      client: `c${i}`,
      key: 'x',
      f: i % 2 === 0 ? 'write' : 'read',
      value: (i >> 1) % 15,
    },
    ...{ call: 0, ret: 100, outcome: 'ok' },
  }));
  const last = [
    { ...write(60, 'z', 3, 101), ret: 102 },
    { ...read(61, 'z', 4, 103), ret: 104 },
  ];
  const text = JSON.stringify({ initial: null, ops: [...ops, ...last] });
  const budget = page.getByLabel('Budget for each key');
  await openFold(page, 'Check a history');
  await budget.selectOption('50000');
  await uploadHistory(page, text);
  await expect(page.locator('.check-history')).toHaveAttribute('data-verdict', 'unknown');
  await budget.selectOption('5000000');
  await page.getByRole('button', { name: 'Check again' }).click();
  await page.getByRole('button', { name: 'Stop' }).click();
  await expect(page.locator('.check-state')).toContainText('Stopped');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('button', { name: 'Check again' })).toBeVisible();
});

test("a Jepsen history is checked, and its staleness has the history's unit", async ({ page }) => {
  await open(page, `#/s/${SCENARIO_ELSE}?ed=8d725c2a&t=1s&free=1`);
  const entries = [':write :value 1', ':write :value 2', ':read :value 1'].flatMap((fields) =>
    [':invoke', ':ok'].map((type) => `{:process 0 :type ${type} :f ${fields}}`),
  );
  await uploadHistory(page, entries.join('\n'), 'history.edn');
  await expect(page.locator('.check-history')).toHaveAttribute('data-verdict', 'no');
  await expect(page.locator('.check-history')).toContainText('at most 1 history entries');
});
