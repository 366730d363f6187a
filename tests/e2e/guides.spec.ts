import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { ROTATING } from './support/plainTest';
import { downloadFromShare } from './support/share';
import { enableSaveData, expect, expectAccessible, open, SMOKE, test } from './support/test';
import { pressInLab } from './support/watchers';
import { chooseFromMenu, holdWorker, presentTalk } from './support/workspace';

const fence = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\``;

const HANDOUT = `# Who creates the pods?

## Ask for a Deployment

The API server only **stores** what you ask for. List the nodes with \`kubectl get nodes\`{{exec}}.

${fence('bash', 'kubectl create deployment web \\\n    --image=nginx --replicas=2\ndeployment.apps/web created')}

${fence('bash check', '# Deployment `web` exists\nkubectl get deployment web')}

## Repair it

${fence('bash setup', 'sleep 20; kubectl scale deployment web --replicas=0')}

| Object | Made by |
|---|---|
| Pod | the ReplicaSet controller |

![A dot](dot.svg)

<details><summary>Solution</summary>

${fence('bash', 'kubectl scale deployment web --replicas=3')}

</details>

${fence('bash check', '# It has a ready pod\n[ "$(kubectl get deploy web -o jsonpath={.status.readyReplicas})" ]')}

## Look around

${fence('bash', 'kubectl get pods -A')}

${fence('bash', 'kubectl get nothing')}
`;
const DOT = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><circle r="9"/></svg>';

/** Opens these files as the user's own guide. */
async function choose(page: Page, files: Readonly<Record<string, string | Uint8Array>>) {
  await open(page, '#/labs?lang=en');
  await page.getByRole('button', { name: /^Open your own/ }).click();
  await page.getByLabel('Choose a file…').setInputFiles(
    Object.entries(files).map(([name, data]) => ({
      name,
      mimeType: '',
      buffer: Buffer.from(data),
    })),
  );
}

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test(
  'a handout runs in parts, keeps its work, is tested and becomes homework',
  ROTATING,
  async ({ reloading: page }) => {
    await choose(page, { 'week3.md': HANDOUT, 'dot.svg': DOT });
    const [pane, goal] = [page.locator('.guide'), page.locator('[data-goal]')];
    await expect(pane).toContainText('Part 1 of 3');
    await expect(goal).toHaveAttribute('data-status', 'unmet');
    await goal.locator('summary').click();
    await expect(goal).toContainText('deployments.apps "web" not found');
    await pane.getByRole('button', { name: 'Run: kubectl get nodes' }).click();
    await press(page, 'Run');
    await expect(page.locator('.tty-entry')).toHaveText([/node01/, /deployment.apps\/web created/]);
    await expect(goal).toHaveAttribute('data-status', 'met');
    await page.locator('.header-more summary').click();
    await page.getByRole('button', { name: 'Test every command' }).first().click();
    await expect(page.getByRole('dialog').locator('li')).toHaveText([/week3.md:50.*Failed/]);
    await expect(page.locator('.guide-report-summary')).toContainText('Checks: 2 of 2 passed.');
    await expectAccessible(page);
    await page.keyboard.press('Escape');

    await press(page, 'Next');
    await expect(pane.getByRole('img', { name: 'A dot' })).toBeVisible();
    await expect(goal).toHaveAttribute('data-status', 'unmet');
    await expectAccessible(page);
    await page.reload();
    await expect(pane).toContainText('Part 2 of 3');
    await pane.getByText('Solution').click();
    await press(page, 'Run');
    await expect(goal).toHaveAttribute('data-status', 'met');
    await press(page, 'Next');
    await expect(pane).toContainText('Every check has passed.');

    await chooseFromMenu(page, 'More', 'Set as homework');
    await expect(page.getByRole('checkbox', { name: /^Who creates/ })).toBeChecked();
    await page.locator('form button[type=submit]').click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Who creates/);
    await expect(page.getByText('All students get the same names')).toBeVisible();
    await page.goto(`/${await page.locator('a[href^="#/assignment/"]').getAttribute('href')}`);
    await page.getByRole('textbox').fill('s1');
    await page.keyboard.press('Enter');
    await press(page, 'Run');
    await press(page, 'Next');
    await expect(pane).toContainText('Part 2 of 3');
    await expect(pane).not.toContainText('Solution');
    await expect(goal).toHaveAttribute('data-status', 'unmet');
    await press(page, 'Hand in');
    await expect(page.locator('.labs-results')).toContainText('1 of 2');
  },
);

// On the shared page, late in a whole run, the first press is sometimes lost. The cause is unknown.
test('in a talk, the clicker turns the parts and plays each command', async ({
  cold: page,
  context,
}) => {
  await enableSaveData(context);
  await page.setViewportSize({ width: 1024, height: 768 });
  await choose(page, { 'week3.md': HANDOUT });
  await page.locator('.guide').waitFor();
  await chooseFromMenu(page, 'More', 'Add to talk', 'Added');
  await presentTalk(page);
  const [title, entries] = [page.locator('.guide h2'), page.locator('.tty-entry')];
  await expect(title).toHaveText('Ask for a Deployment');
  await expect(page.locator('html')).toHaveAttribute('data-clicker');
  await expect(page.locator('[data-console]')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(entries).toHaveText([/node01/]);
  await expect(title).toBeHidden();
  await page.keyboard.press('.');
  await expect(page.locator('.blackout')).toBeVisible();
  await page.keyboard.press('.');
  await expect(page.locator('.blackout')).toHaveCount(0);
  for (let i = 0; i < 2; i += 1) await page.keyboard.press('PageDown');
  await expect(entries).toHaveCount(2);
  await expect(page.locator('.step-sentence')).toContainText('Step 1 of');
  await page.keyboard.press('PageUp');
  await expect(entries).toHaveCount(1);
  await expect(page.locator('.step-sentence')).toContainText('Step 2 of 2');
  // The presses lead on to the talk's ending, so the commands are counted on the way.
  const played = await page.evaluateHandle(() => {
    const seen = { most: 0 };
    new MutationObserver(() => {
      seen.most = Math.max(seen.most, document.querySelectorAll('.tty-entry').length);
    }).observe(document.body, { subtree: true, childList: true });
    return seen;
  });
  for (let i = 0; i < 40; i += 1) await page.keyboard.press('PageDown');
  await expect(page.locator('.ending')).toBeVisible();
  expect(await played.evaluate(({ most }) => most)).toBe(5);
});

test('a guide is a slide while its run opens, and an early press plays the first command', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const release = await holdWorker(page);
  await choose(page, { 'week3.md': HANDOUT });
  await page.locator('.guide').waitFor();
  await chooseFromMenu(page, 'More', 'Add to talk', 'Added');
  await presentTalk(page);
  await expect(page.locator('[data-slide="open"] .guide h2')).toHaveText('Ask for a Deployment');
  await expect(page.locator('html')).toHaveAttribute('data-clicker');
  await page.keyboard.press('PageDown');
  await release();
  await expect(page.locator('.tty-entry')).toHaveText([/node01/]);
});

test('a menu stays open when the prompt arrives late', async ({ page }) => {
  const release = await holdWorker(page);
  await choose(page, { 'week3.md': HANDOUT });
  await page.locator('.guide').waitFor();
  await chooseFromMenu(page, 'More', 'Add to talk');
  const prompt = page.locator('[data-console] textarea');
  await expect(prompt).toHaveCount(0);
  await release();
  await expect(page.locator('[data-goal]')).toHaveAttribute('data-status', 'unmet');
  await expect(prompt).toBeVisible();
  await expect(page.getByRole('button', { name: 'Added. Open the talk' })).toBeFocused();
});

test('a zip opens as a course, whose texts load nothing and whose errors have a place', async ({
  page,
}) => {
  // The fixture fails the test on a request to another origin. This route keeps it from being sent.
  const other = 'http://127.0.0.1:9';
  await page.route(`${other}/**`, (route) => route.abort());
  const html = `# HTML
<script>document.title = 'ran'</script><img src="${other}/a.png" onerror="document.title = 'ran'">
<iframe src="${other}/"></iframe><style>@import '${other}/a.css';</style>

[link](javascript:void(document.title='ran')) ![remote](${other}/b.png) ![local](a.svg)`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg"><script>top.document.title = 'ran'</script><image href="${other}/c.png"/></svg>`;
  const files = {
    'html.md': html,
    'a.svg': svg,
    'broken.md': '---\ncluster: tow-nodes\n---\nText',
  };
  const entries = Object.entries(files).map(([name, text]) => [`term/${name}`, strToU8(text)]);
  await choose(page, { 'term.zip': zipSync(Object.fromEntries(entries)) });
  await expect(page.getByRole('alert')).toContainText('term/broken.md:2 there is no cluster');
  await expectAccessible(page);
  await page.locator('[data-guide="html"] button').click();
  await expect(page.locator('.guide img')).toHaveAttribute('src', /^data:/);
  await expect(page.locator('.guide :is(script, iframe, style, [href^=java])')).toHaveCount(0);
  expect(await page.title()).toBe('HTML · Orrery');
  await page.unrouteAll();
});

test('chapters share a run, lead to each other, and reload where they were', async ({
  reloading: page,
}) => {
  const tab = (name: string) =>
    `{{< tab name="${name}" codelang="bash" >}}\necho ${name}\n{{< /tab >}}`;
  const filler = 'Text.\n\n'.repeat(40);
  await choose(page, {
    '1-write.md': `# Write\n\n${fence('bash', 'echo kept > note')}\n\n[Onward](2-read.md#읽어-보기)`,
    '2-read.md': `# Read\n\n## First\n\n{{< tabs >}}\n${tab('macOS')}\n${tab('Linux')}\n{{< /tabs >}}\n\n## Second\n\n${filler}### 읽어 보기\n\n${fence('bash', 'cat note')}`,
  });
  const pane = page.locator('.guide');
  await press(page, 'Run');
  await pane.getByRole('link', { name: 'Onward' }).click();
  await expect(pane.getByRole('heading', { name: '읽어 보기' })).toBeInViewport();
  await press(page, 'Run');
  await expect(page.locator('[data-command^="cat note"]')).toContainText('kept');
  await page.reload();
  await expect(pane.locator('h2')).toHaveText('Second');
  await pane.getByLabel('Go to a chapter').selectOption('Write');
  await press(page, 'Next chapter');
  await expect(pane.getByRole('tabpanel')).toContainText('echo Linux');
  await pane.getByRole('tab', { name: 'macOS' }).click();
  await expect(pane.getByRole('tabpanel')).toContainText('echo macOS');
  await expectAccessible(page);
});

test('a session with an edit and a fault is saved as a guide that runs', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/two-nodes?lang=en');
  async function enter(line: string): Promise<void> {
    await page.locator('[data-console] textarea').fill(line);
    await page.keyboard.press('Enter');
  }
  await enter('kubectl create deployment web --image=nginx');
  await enter('kubectl get pods');
  // A generated name must be the same in the guide.
  const listed = await page.locator('[data-output]', { hasText: 'Running' }).textContent();
  await enter(`kubectl delete pod ${/web-\S+/.exec(listed ?? '')}`);
  await enter('kubectl get nothing');
  await enter('kubectl edit deployment web');
  await page.locator('.cm-line', { hasText: 'revisionHistoryLimit' }).click();
  await page.keyboard.press('End');
  await page.keyboard.type('5');
  await page.keyboard.press('Control+Enter');
  await expect(page.locator('.tty-entry').last()).toContainText('deployment.apps/web edited');
  await chooseFromMenu(page, 'Break', /node01/);
  await enter('kubectl get nodes');
  const download = await downloadFromShare(page, 'Your commands as a guide: Markdown');
  const markdown = readFileSync(await download.path(), 'utf8');
  expect(markdown).toContain(fence('bash fails', 'kubectl get nothing'));
  // The edit is one line, and not the whole object.
  expect(markdown).not.toContain('resourceVersion');

  await choose(page, { 'guide.md': markdown });
  await press(page, 'Test every command');
  await expect(page.getByRole('dialog').getByRole('status')).toHaveAttribute('data-ok', 'true');
});

test(
  'a guide wraps code between flags, and its map shows a component that has stopped',
  SMOKE,
  async ({ page }) => {
    const flags = Array.from({ length: 12 }, (_, i) => `--embed-certs-${'x'.repeat(i)}`).join(' ');
    const stop = fence('yaml action', '- { do: crash, target: scheduler }');
    const commands = ['kube-apiserver', 'etcd > etcd.log 2>&1 &'].map((line) =>
      fence('bash', line),
    );
    await choose(page, { 'a.md': ['# A', stop, fence('text', flags), ...commands].join('\n\n') });
    const words = page.locator('.guide-word');
    await expect(words).toHaveCount(14);
    // A command of one word stays on one line, and an & stays with its word.
    await expect(words.nth(12)).toHaveText('kube-apiserver');
    await expect(words.nth(13)).toHaveText('> etcd.log 2>&1 &');
    const boxes = await words.evaluateAll((all) =>
      all.map((word) => word.getBoundingClientRect().toJSON()),
    );
    expect(new Set(boxes.slice(0, 12).map(({ top }) => top)).size).toBeGreaterThan(1);
    expect(new Set(boxes.map(({ height }) => Math.round(height))).size).toBe(1);
    await page.getByRole('button', { name: 'Run', exact: true }).first().click();
    await expect(page.locator('.map-drawing').first()).toContainText(/stopped/i);
  },
);

test('a guide asks before it tells, runs a wrong command, and remembers the answers', async ({
  reloading: page,
}) => {
  await open(page, '#/labs?lang=en');
  await expect(page.locator('[data-guide=control-plane-by-hand]')).toContainText('20 min');
  await page.locator('.labs-start').click();
  const [pane, question] = [page.locator('.guide'), page.locator('[data-question]')];
  const map = page.locator('.map-drawing').first();
  await expect(pane).toContainText('Part 1 of 9');
  await expect(question).toHaveCount(0);
  await press(page, 'Run');
  await question.getByRole('button', { name: 'kube-scheduler' }).click();
  await expect(question).toContainText('The scheduler stores nothing.');
  await expect(page.locator('.tty-entry').nth(1)).toContainText('kube-scheduler &');
  await expect(page.locator('[data-goal]')).toHaveCount(0);
  await expectAccessible(page);
  await expect(pane).toHaveAttribute('data-busy', 'false');
  await question.getByRole('button', { name: 'etcd' }).click();
  await expect(page.locator('[data-goal]')).toHaveAttribute('data-status', 'met');
  await expect(map).toContainText('greeting');
  await page.reload();
  await expect(question).toHaveAttribute('data-state', 'answered');
  await pane.getByLabel('Go to a part').first().selectOption('9');
  await expect(pane.getByText('Right at the first try: 0 of 1.')).toBeInViewport();
  await expect(pane.getByRole('table')).toBeInViewport({ ratio: 1 });
});

test('a clicker shows a question before it runs its block, and the answer after it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/lab/control-plane-by-hand?lang=en');
  await page.locator('.guide').waitFor();
  await chooseFromMenu(page, 'More', 'Add to talk', 'Added');
  await presentTalk(page);
  await expect(page.locator('html')).toHaveAttribute('data-clicker');
  await expect(page.locator('[data-console] textarea')).toBeAttached();
  await page.locator('.labs-workspace[data-busy="false"] .guide').waitFor();
  for (const state of ['open', 'answered']) {
    const question = page.locator(`[data-question][data-state=${state}]`);
    for (let presses = 0; !(await question.isVisible()); presses += 1) {
      expect(presses, `the question is ${state}`).toBeLessThan(20);
      await pressInLab(page, 'PageDown');
    }
  }
  await expect(page.locator('.guide-verdict')).toContainText('etcd is a key-value store');
});

test('search finds the Hard Way, and a guide for other machines gets them', async ({ page }) => {
  await open(page, '#/labs');
  await page.keyboard.press('/');
  await page.getByRole('dialog').getByRole('combobox').fill('hard way');
  await page.getByRole('option', { name: /Kubernetes the Hard Way/ }).click();
  await expect(page.getByRole('link', { name: 'Download the zip' })).toBeVisible();
  await expectAccessible(page);
  const buffer = Buffer.from(zipSync({ 'way/lab.md': strToU8(fence('bash', 'ssh worker-7')) }));
  await page
    .getByLabel('Choose the zip')
    .setInputFiles({ name: 'way.zip', mimeType: 'application/zip', buffer });
  await expect(page.getByRole('note')).toContainText('the cluster lacks: worker-7');
  await press(page, 'Use bare machines');
  await expect(page.locator('[data-figure=machines]')).toContainText('worker-7');
});
