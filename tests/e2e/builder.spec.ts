import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { holdMotion, resumeMotion } from './support/fastClock';
import { expect, expectAccessible, open, SMOKE, test, waitUntilReady } from './support/test';
import { chooseFromMenu } from './support/workspace';

async function downloadFile(page: Page, name: string | RegExp): Promise<Buffer> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name }).first().click(),
  ]);
  return readFileSync(await download.path());
}

test('a picture, a table and the trace can be exported', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=4s&free=1');
  await expect(page.locator('#stage [data-entity="etcd/e1"]').first()).toBeAttached();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Files' }).click();
  const svg = (await downloadFile(page, /: SVG$/)).toString();
  expect((await downloadFile(page, /: SVG$/)).toString()).toBe(svg);
  expect(svg).toMatch(/>e1</);
  expect(svg).not.toMatch(/var\(--|class=|url\((?!#|data:)/);
  // The browser rasterized the SVG at twice its width.
  const png = await downloadFile(page, /: PNG$/);
  expect(png.readUInt32BE(16)).toBe(2 * Number(/ width="(\d+)"/.exec(svg)?.[1]));
  expect((await downloadFile(page, /: CSV$/)).toString()).toMatch(
    /^\uFEFFentity,state,description\r\n.*etcd\/e1,/s,
  );
  const trace = await downloadFile(page, /: JSONL$/);
  expect(createHash('sha256').update(trace).digest('hex')).toBe(
    await page.evaluate(() => window.orrery?.traceHash()),
  );
});

test('a cluster is exported as a slide and as tables with one value per column', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const share = async (link: string) => {
    await open(page, link);
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByRole('button', { name: 'Files' }).click();
  };
  await share('#/s/stateful?mode=explore&t=60s&p=cluster');
  await expect(page.locator('#stage .map-drawing')).toBeAttached();
  const svg = (await downloadFile(page, /: SVG$/)).toString();
  expect(svg).toMatch(/ width="1280" height="720"/);
  for (const word of ['kube-scheduler', 'StatefulSets · 60.000\u00a0s'])
    expect(svg).toContain(`>${word}<`);
  expect(svg).toContain('>db-0<');
  expect((await downloadFile(page, /^Pods.*CSV$/)).toString()).toMatch(
    /^\uFEFFnamespace,pod,node,phase,.*memory requested.*\r\ndefault,db-0,node-c,Running,true,0,0,/,
  );
  expect((await downloadFile(page, /^Nodes.*CSV$/)).toString()).toMatch(
    /\r\nnode-a,[\w-]*,true,1,0,0,4,/,
  );
  expect((await downloadFile(page, /^Kubernetes events.*CSV$/)).toString()).toMatch(
    /,default-scheduler,pod\/db-0,Normal,Scheduled,1,Successfully assigned/,
  );
  expect((await downloadFile(page, /timeline: CSV$/)).toString()).toMatch(
    /^\uFEFFseconds,lane,object,what\r\n.*db-0/s,
  );
  await page.keyboard.press('Escape');
  await share('#/s/score?ed=44ce1382&mode=explore&t=30s&p=scheduler');
  expect((await downloadFile(page, /: SVG$/)).toString()).not.toMatch(/>Packing<|>go to/);
  const [head = [], best = []] = (await downloadFile(page, /verdicts and scores: CSV$/))
    .toString()
    .split('\r\n')
    .map((line) => line.split(','));
  const getCell = (name: string) => best[head.indexOf(name)];
  expect(
    ['NodeResourcesFit score', 'NodeResourcesFit × 3', 'total', 'chosen'].map(getCell),
  ).toEqual(['62', '186', '586', 'true']);
});

test('a run can be forked, edited in form and text, and run, and the draft is kept', async ({
  reloading: page,
}) => {
  await open(page, '#/s/minority-leader?t=1s&free=1&seed=9');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Files' }).click();
  await page.getByRole('button', { name: 'Fork this' }).click();
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await expect(page.getByLabel('Seed')).toHaveValue('9');

  const text = page.getByRole('textbox', { name: 'Scenario as YAML' });
  async function write(all: string): Promise<void> {
    await text.press('ControlOrMeta+a');
    await page.keyboard.insertText(all);
  }
  const members = page.getByLabel('Members');
  const mine = (etcd: string) =>
    `apiVersion: orrery/v1\nkind: Scenario\nmetadata: { name: mine, title: Mine }\nuntil: 2s\ncluster:\n  # An odd number.\n  etcd: ${etcd}\n`;
  await write(mine('{ members: 5, preVote: false }'));
  await expect(members).toHaveValue('5');
  await write(mine('{ members: 7'));
  await expect(members).toBeDisabled();
  await expect(members).toHaveValue('5');
  await write(mine('{ members: 5, preVote: false }'));
  await members.fill('12');
  await expect(page.locator('.bd-problems li')).toHaveText(/^Line 7.*1 to 9/);
  await members.fill('1');
  expect((await downloadFile(page, 'Download')).toString()).toBe(
    mine('{ members: 1, preVote: false }'),
  );

  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Mine' })).toBeVisible();
  await waitUntilReady(page);
  await expect(page.getByRole('link', { name: 'Build a cluster' })).toBeVisible();
  await page.goBack();
  await expect(members).toHaveValue('1');
  await page.reload();
  await expect(members).toHaveValue('1');
});

test('manifests and the actions of a run can be added to a draft', SMOKE, async ({ page }) => {
  await page.goto('#/build?lang=en');
  await page.getByLabel('Length').fill('5s');
  await page.getByLabel('Draft', { exact: true }).fill('shop');
  await page.getByLabel('Title').click();
  await expect(page.getByLabel('Title')).toBeFocused();
  await page.getByText('Add manifests').click();
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: 'Files…' }).click(),
  ]);
  const file = (name: string, text: string) => ({ name, mimeType: '', buffer: Buffer.from(text) });
  await chooser.setFiles([
    file('a.yaml', 'apiVersion: v1\nkind: Secret\nmetadata: { name: a, namespace: shop }\n'),
    file('ns.yaml', '---\napiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\n'),
    file('values.yaml', 'a: 1'),
  ]);
  await expect(page.locator('.bd-note')).toContainText([/made-up values/, /values\.yaml/]);
  await holdMotion(page);
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.getByTitle('Pause', { exact: true })).toBeVisible();
  await page.evaluate(() => window.orrery?.seek('end'));
  await resumeMotion(page);
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await page.locator('[data-console] textarea').fill('kubectl delete secret a -n shop');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-output]').last()).toContainText('secret "a" deleted');
  await page.getByRole('link', { name: 'Build a cluster' }).click();
  await page.getByRole('button', { name: 'Add it to the draft' }).click();
  await expect(page.locator('.cm-content')).toContainText('kubectl delete secret a');
  await expect(page.locator('.bd-problems')).toHaveText('No problems.');
});

test('the lesson preview follows the cursor and the text, and the draft runs as a lesson', async ({
  page,
}) => {
  await page.goto('#/write-a-lesson?lang=en');
  const [narration, problems] = [
    page.locator('.bd-lesson .step-text'),
    page.locator('.bd-problems'),
  ];
  const line = (text: string) => page.locator('.cm-line', { hasText: text });
  async function rewrite(text: string, next: string): Promise<void> {
    await line(text).click();
    await page.keyboard.press('End');
    await page.keyboard.press('Shift+Home');
    await page.keyboard.insertText(next);
  }
  await expect(narration).toHaveText('Three members have elected a leader.');
  await expect(problems).toContainText('The run’s answer: They elect a new leader');

  // The preview handles keys only while it has the focus, and the page never does.
  await page.getByRole('button', { name: 'Undo' }).focus();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await page.locator('.bd-lesson .step-text').click({ position: { x: 2, y: 2 } });
  await page.keyboard.press('PageDown');
  await expect(narration).toContainText('The leader stops.');

  await rewrite('The other two elect', 'clauses: [Two are enough.]');
  await expect(narration).toHaveText('Two are enough.');
  await rewrite('Two are enough', 'clauses: Two: enough');
  await expect(problems).toContainText('1 problem');
  await expect(narration).toHaveText('Two are enough.');
  await rewrite('Two: enough', 'clauses: [Two, then, go on.]');
  await expect(problems).toContainText('the comma after "Two"');
  await rewrite('Two, then', 'clauses: [Two go on.]');
  await rewrite('equals: 1', 'if: { path: etcd.leaderCount, equals: "1" }');
  await expect(problems).toContainText('write equals: 1');
  await rewrite('equals: "1"', 'if: { path: etcd.leaderCount, equals: 2 }');
  await expect(problems).toContainText(
    'Line 19no option is right in this run: etcd.leaderCount is 1',
  );
  await expect(page.locator('.cm-lint-marker-warning')).toHaveCount(1);
  await expect(page.locator('.bd-lesson .option')).toHaveCount(2);
  await expectAccessible(page);

  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.locator('html')).toHaveAttribute('data-page', 'lesson');
  await expect(page.locator('[data-notice="doubts"]')).toContainText('no option is right');
  await chooseFromMenu(page, 'More', 'Edit');
  await expect(page.getByLabel('Draft', { exact: true })).toHaveValue('my-lesson');

  await page.getByRole('button', { name: 'Guide' }).click();
  await page.getByRole('button', { name: 'Open as a draft' }).nth(1).click();
  await expect(narration).toHaveText('Five members, one leader.');
});
