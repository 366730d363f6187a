/** The Raft and CAP tasks are solved with real commands and in the picture. */

import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { load } from 'js-yaml';
import { nightlyUnless } from '../support/nightly';
import { turnDial } from './support/dial';
import { expect, open, test } from './support/test';

/** The tasks of the Raft and the CAP chapter. */
const CHAPTERS = [
  `first-election quorum-loss figure-8 break-raft minority-leader own-term disturbing-rejoin
   etcd-backup log-replication replace-member slow-disk split-vote stale-read`,
  `cap-side-by-side far-follower cap-databases cap-dynamodb ca-illusion pacelc-else pacelc-point
   clock-skew lost-acks sloppy-quorum bad-tuesday`,
].map((ids) => ids.split(/\s+/));

type Step = Partial<
  Record<'do' | 'command' | 'line' | 'target' | 'node' | 'value' | 'option' | 'r' | 'w', string>
> & { groups?: string[][] };
type Press = (target: Locator) => Promise<void>;

const MENU_ITEMS: Readonly<Record<string, RegExp>> = {
  crash: /^Stop/,
  restart: /^Restart/,
  set: /PreVote|disk/,
  relocate: /region/,
  send: /^Write/,
};

function readTask(id: string): { draft?: string; solution: (Step | string)[] } {
  return load(readFileSync(`public/scenarios/${id}.yaml`, 'utf8')).summary.task;
}

const getControl = (step: Step | string) =>
  typeof step === 'string' || step.command || step.line ? 'terminal' : step.do;

/** Node proves every task. What the browser adds is the controls with which they are solved. */
const FIRST_OF_EACH_CONTROL = new Set(
  new Map(
    CHAPTERS.flat()
      .toReversed()
      .flatMap((id) => readTask(id).solution.map((step) => [getControl(step), id] as const)),
  ).values(),
);

const getMember = (page: Page, name = '') =>
  page.locator(`#stage .kit-member[data-entity$="/${name}"]`).first();

async function perform(page: Page, step: Step, press: Press): Promise<void> {
  const pressButton = (name: string | RegExp, within = 'main') =>
    press(page.locator(within).getByRole('button', { name }));
  const line = step.command ? `etcdctl ${step.command}` : step.line;
  if (line) {
    const field = page.locator('.tty-prompt textarea');
    await field.fill(line);
    await field.press('Enter');
  } else if (step.groups) {
    for (const [i, names] of step.groups.slice(0, -1).entries()) {
      await pressButton(i === 0 ? 'Cut the network' : 'Cut again');
      for (const name of names) await press(getMember(page, name));
    }
    await pressButton(/^Cut off/, '.net-tools');
  } else if (step.do === 'quorums') {
    for (const [name, size] of [
      ['R', step.r],
      ['W', step.w],
    ] as const)
      await turnDial(page.getByRole('slider', { name, exact: true }), String(size));
  } else {
    await press(getMember(page, step.target ?? step.node));
    await pressButton(step.option ?? MENU_ITEMS[step.do ?? ''] ?? '', '.pointer-menu');
  }
}

async function solve(page: Page, id: string, press: Press): Promise<void> {
  const task = readTask(id);
  expect(task.draft).toBeUndefined();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, `#/lab/${id}?lang=en`);
  for (const [i, step] of task.solution.entries()) {
    await perform(page, typeof step === 'string' ? { line: step } : step, press);
    await expect(page.locator('.tty-entry').nth(i)).toBeAttached();
  }
  await expect(page.locator('[data-verdict="true"]')).toHaveText('Solved');
}

test.describe('on a laptop', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  for (const id of CHAPTERS.flat())
    test(`${id} is solved by mouse`, nightlyUnless(FIRST_OF_EACH_CONTROL.has(id)), ({ page }) =>
      solve(page, id, (target) => target.click()),
    );

  test('cap-dynamodb is solved by keyboard', ({ page }) =>
    solve(page, 'cap-dynamodb', (target) => target.press('Space')));

  test('a drag cuts the wires, etcdctl meets the cut, and its handle heals it', async ({
    page,
  }) => {
    await open(page, '#/lab/cap-side-by-side?lang=en');
    // The tools load lazily and take their height from the picture, which then moves its members.
    await expect(page.locator('.stage-tools')).toBeVisible();
    await getMember(page, 'n4').scrollIntoViewIfNeeded();
    const { x = 0, y = 0 } = (await getMember(page, 'n4').boundingBox()) ?? {};
    await page.mouse.move(x - 30, y - 10);
    await page.mouse.down();
    await page.mouse.move(x - 30, y + 250, { steps: 4 });
    await page.mouse.up();
    await expect(page.locator('.cap-stores')).toContainText('Side B · 2 of 5: no quorum');
    for (const [line, output] of [
      ['etcdctl put x 2', 'OK'],
      ['etcdctl del x', 'Only get and put'],
      ['etcdctl --endpoints=n5:2379 get x', 'Error: context deadline exceeded'],
      ['etcdctl --endpoints=n5:2379 get x --consistency=s', 'x 1'],
    ] as const) {
      await perform(page, { line }, (target) => target.click());
      await expect(page.locator('.tty-entry pre').last()).toContainText(output);
    }
    await expect(page.locator('.cap-stores')).toContainText('available, not consistent');
    await page.locator('[data-handle="cut/sites"]').click();
    await expect(page.locator('.cap-stores')).not.toContainText('no quorum');
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  for (const id of CHAPTERS.flatMap((ids) => ids.slice(0, 5)))
    test(`${id} is solved by touch`, nightlyUnless(id === 'cap-side-by-side'), ({ page }) =>
      solve(page, id, (target) => target.tap()),
    );
});
