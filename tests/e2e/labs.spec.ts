/** A lab's page, links to attempts, exam practice and the builder's preview. */

import type { Page } from '@playwright/test';
import { turnDial } from './support/dial';
import { holdMotion, speedUpMotion } from './support/fastClock';
import { expect, expectAccessible, open, SMOKE, test } from './support/test';
import { expectBriefText } from './support/watchers';
import { chooseFromMenu, openTab, showLastStep } from './support/workspace';

const CREATE = 'kubectl create deployment shop --image=nginx:1.27';
const SCALE = 'kubectl scale deployment shop --replicas=3';

async function enter(page: Page, line: string): Promise<void> {
  await page.locator('[data-console] textarea').fill(line);
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-command]').last()).toHaveAttribute('data-command', line);
  await expect(page.locator('[data-console]')).toHaveAttribute('data-console', 'ready');
}

const getCommands = (page: Page) => page.locator('[data-command] .tty-line code');
const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('a student solves a lab, undoes a step, reloads and shares the attempt', async ({
  reloading: page,
}) => {
  test.slow();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, '#/');
  await page.getByRole('link', { name: 'Practice' }).click();
  await page.getByRole('link', { name: /^Labs/ }).click();
  await page.locator('[data-lab="first-deployment"] a').click();
  const ready = page.locator('[data-goal="ready"]');
  await expect(ready).toHaveAttribute('data-status', 'unmet');
  await getButton(page, 'Show hint 1 of 2').click();
  await enter(page, CREATE);
  await expect(ready).toContainText('1 of 3 pods is ready.');
  await enter(page, SCALE);
  await expect(page.locator('[data-verdict="true"]')).toHaveText('Solved');
  await expect(page.locator('.labs-commands').first().locator('li')).toHaveText([CREATE, SCALE]);
  await expectAccessible(page);
  await expectBriefText(page, { selector: 'button', text: /^Copied$/ }, () =>
    getButton(page, 'Copy link').click(),
  );
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toMatch(/[?&]h=t/);

  await page.locator('[data-undo]').click();
  await expect(ready).toHaveAttribute('data-status', 'unmet');
  await expect(page.locator('.labs-debrief')).toHaveCount(0);
  await page.reload();
  await expect(getCommands(page)).toHaveText([CREATE]);
  await expect(page.locator('.labs-hints li')).toHaveCount(1);

  await page.goto(link);
  await expect(getCommands(page)).toHaveText([CREATE, SCALE]);
  await enter(page, 'kubectl get pods');
  await page.getByRole('link', { name: 'Go to my own work' }).click();
  await expect(getCommands(page)).toHaveText([CREATE]);
  await chooseFromMenu(page, 'Change', 'Start over');
  await expect(getCommands(page)).toHaveCount(0);
  await page.locator('[data-undo]').click();
  await expect(getCommands(page)).toHaveText([CREATE]);

  await page.getByRole('link', { name: 'Labs' }).click();
  await expect(page.locator('li[data-lab="first-deployment"]')).toHaveAttribute(
    'data-status',
    'solved',
  );
  await expectAccessible(page);
});

test('an exam has no hints, and its result leads to the solution', SMOKE, async ({ page }) => {
  await open(page, '#/exam');
  await getButton(page, 'Start the clock').click();
  await expect(page.getByRole('timer')).toHaveText(/^2[34]:\d\d$/);
  await expect(getButton(page, 'Check my work')).toBeVisible();
  await expect(page.getByRole('button', { name: /hint|Give up/ })).toHaveCount(0);
  await getButton(page, 'Finish').click();
  await getButton(page, 'Finish with unsolved labs?').click();
  await expect(page.getByRole('heading', { name: '0 of 3 solved' })).toBeFocused();
  await page.locator('.labs-results a').first().click();
  await getButton(page, 'Give up').click();
  await getButton(page, 'Show the solution').click();
  await expect(page.getByRole('heading', { name: 'Reference solution' })).toBeVisible();
});

test("the builder plays a new lab's solution and its wrong fix", async ({ page }) => {
  test.slow();
  await open(page, '#/write-a-lab');
  const play = page.locator('.bd-lab-bar select');
  await play.selectOption('The solution');
  // The worker starts, plays the attempt, and replays it for the constraint.
  await expect(page.locator('[data-verdict="true"]')).toBeVisible();
  await play.selectOption('Wrong fix: restarting the pods');
  await expect(page.locator('[data-goal="endpoints"]')).toHaveAttribute('data-status', 'unmet');
});

test('a lab shows none of its setup commands, and only the actions that it allows', async ({
  page,
}) => {
  // This variant removes a member with etcdctl before the work starts.
  await open(page, '#/lab/replace-etcd-member?seed=2');
  await expect(page.locator('[data-entity="etcd/e1"]').first()).toBeVisible();
  await expect(page.locator('[data-entity^="client/"], [data-command]')).toHaveCount(0);
  await chooseFromMenu(page, 'Break');
  await expect(page.locator('.labs-actions [data-action="wipe"]')).toBeVisible();
  await expect(page.locator('[data-action="pause"]')).toHaveCount(0);
  await expectAccessible(page);
});

test("a store's dial acts when it is released, and follows its current settings", async ({
  page,
}) => {
  await open(page, '#/lab/latency-budget');
  const mode = page.getByRole('slider', { name: 'Reads' });
  await expect(mode).toHaveAttribute('aria-valuetext', 'readConcern: linearizable');
  await turnDial(mode, 'primary');
  await expect(page.locator('.cap-stores').getByText(/→ primary/)).toBeVisible();
  await page.locator('[data-undo]').click();
  await expect(mode).toHaveAttribute('aria-valuetext', 'readConcern: linearizable');
});

test('a member that exits shows its last log message', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await open(page, '#/lab/replace-etcd-member');
  await chooseFromMenu(page, 'Change');
  await page.locator('form:has([data-action="restart"]) select').selectOption('e3');
  await getButton(page, 'Restart e3').click();
  await page.locator('[data-entity="etcd/e3"]').first().click();
  await expect(page.locator('[data-exit]')).toContainText('has already been bootstrapped');
});

test(
  'goals are met while the steps are paused, in a terminal of 80 columns',
  SMOKE,
  async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await holdMotion(page);
    await open(page, '#/lab/first-deployment');
    await enter(page, `${CREATE} --replicas=3`);
    await getButton(page, 'Pause').click();
    await expect(page.locator('[data-verdict="true"]')).toHaveText('Solved');
    await expect(page.locator('#stage [data-entity^="pod/"][data-state="ready"]')).toHaveCount(0);
    const columns = await page.locator('[data-command] pre').evaluate((output) => {
      const probe = output.appendChild(document.createElement('div'));
      const { width } = probe.getBoundingClientRect();
      probe.style.width = '1ch';
      return width / probe.getBoundingClientRect().width;
    });
    expect(columns).toBeGreaterThanOrEqual(80);
  },
);

test('neither the steps nor the activity say why a pod is Pending', async ({ page }) => {
  await open(page, '#/lab/pending-pods');
  await enter(page, 'kubectl scale deployment orders --replicas=3');
  await showLastStep(page);
  await expect(page.getByRole('list', { name: 'What this command does' })).toContainText(
    'ReplicaSet',
  );
  await openTab(page, 'Activity');
  await expect(page.locator('.workspace')).not.toContainText(
    /affinity|selector|nodes are available/,
  );
});

test('a lab opens on its Pending pods, which run when it says Solved', async ({ page }) => {
  await speedUpMotion(page);
  await open(page, '#/lab/pending-pods?seed=4&lang=en');
  const picture = page.locator('[data-panel="bins"]');
  await expect(picture).toContainText('2 Pending');
  await expect(picture).not.toContainText(/cordoned/i);
  await getButton(page, 'Components').click();
  await expect(picture).toBeHidden();
  await getButton(page, 'Pods').click();
  await page.keyboard.press('Escape');
  await enter(page, 'kubectl get nodes');
  await expect(picture).toContainText(/cordoned/i);
  await expectAccessible(page);
  await enter(page, 'kubectl uncordon node-a node-b');
  await getButton(page, 'Check my work').click();
  await expect(page.locator('[data-verdict="true"]')).toBeVisible();
  expect(await picture.locator('.kit-pod[aria-label*="Running"]').count()).toBe(2);
  // On the way to a phone's layout, the stage has no width for a moment.
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.locator('[data-dock="column"] .kit-pod').last()).toBeInViewport({
    ratio: 0.99,
  });
});

test('on a phone, a lab is solved with its goals and the command line in view', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/lab/first-deployment');
  for (const name of ['Check my work', 'Show hint 1 of 2'])
    await expect(getButton(page, name)).toBeInViewport({ ratio: 0.99 });
  for (const line of [CREATE, SCALE]) {
    await enter(page, line);
    for (const part of await page.locator('[data-goal], [data-console] textarea').all())
      await expect(part).toBeInViewport({ ratio: 0.95 });
  }
  await expect(page.locator('[data-verdict="true"]')).toBeInViewport();
});
