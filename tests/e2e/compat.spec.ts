/** The recordings of tests/compat that need a browser; see its README. */

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { listKeyPaths, RECORDED_DIR, readRecorded, readRecordedText } from '../compat/recorded';
import { NIGHTLY, nightlyUnless } from '../support/nightly';
import { plainTest } from './support/plainTest';
import { expect, open, seedStorage, test } from './support/test';

type Fields = Record<string, unknown>;

interface RecordedPages {
  readonly hooks: readonly string[];
  readonly snapshotKeys: readonly string[];
  readonly links: readonly {
    readonly name: string;
    readonly link: string;
    /** A part of `window.orrery.snapshot()`. */
    readonly snapshot: Fields;
    readonly sentence?: string;
  }[];
  readonly draft: { readonly link: string; readonly contains: string };
}

const pages = readRecorded<RecordedPages>('pages.json');
const readSnapshot = (page: Page) => page.evaluate(() => window.orrery?.snapshot() as Fields);

/** A shipped lesson's text may change. These are the current words of the recorded steps. */
const CURRENT_SENTENCES: Record<string, string> = {
  '#/s/minority-leader': 'e1 is the leader of five etcd members.',
  '#/s/minority-leader?n=3': 'Cut off from the majority, e1 still acts as the leader.',
  '#/s/first-election?n=2a': 'e2 times out first and becomes a candidate.',
  '#/s/stale-read?step=3': 'e1 and e3 are a quorum, and commit a new write, x=2.',
  '#/s/quorum-loss?n=2&lang=ko&theme=dark': 'e2와 e3이 멈춰서 클러스터가 쿼럼을 잃어요.',
  '#/s/replicas-heal?n=3': 'The new pod starts under a new name.',
};

for (const { name, link, snapshot, sentence } of pages.links)
  test(`a recorded link shows the same: ${name}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, link);
    const { step: _eventNumber, ...promised } = snapshot;
    // A link to a step has no time. The step stops at an event, wherever that is now.
    if (snapshot.page === 'lesson') promised.at = expect.closeTo(Number(snapshot.at), -4);
    await expect.poll(() => readSnapshot(page)).toMatchObject(promised);
    if (sentence !== undefined)
      await expect(page.locator('body')).toContainText(CURRENT_SENTENCES[link] ?? sentence);
    // Engine 2 numbered the steps of this lesson differently.
    const isAmbiguous = link === '#/s/stale-read?step=3';
    // Only a Kubernetes run has changed, and may say so.
    const objects = Object.keys((await readSnapshot(page)).objects as Fields);
    const isKubernetes = objects.some((id) => id.startsWith('apiserver/'));
    const notices = page.locator(
      `[data-notice]${isKubernetes ? ':not([data-notice=mismatch])' : ''}`,
    );
    // These lessons have changed since, so the link opens the earlier version and says so.
    const isEarlierVersion = /^#\/s\/(rollout|replicas-heal|first-election|taints)\?/.test(link);
    await expect(notices).toHaveCount(isAmbiguous || isEarlierVersion ? 1 : 0);
    if (isEarlierVersion)
      await expect(notices).toContainText(/earlier (version|edition) of the lesson/);
    if (isAmbiguous) await expectBothVersionsOfStaleRead(page);
  });

/** An ambiguous step number leads to the earlier lesson, and from there to the current one. */
async function expectBothVersionsOfStaleRead(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Open the earlier version' }).click();
  await expect(page.locator('body')).toContainText('The app has written three times at e1');
  await page.getByRole('link', { name: 'Open the current lesson' }).click();
  await expect(page.locator('body')).toContainText('All three etcd members store x=1.');
  await expect(page.locator('[data-notice]')).toHaveCount(0);
}

test('a recorded link opens its draft in the builder', async ({ page }) => {
  await open(page, pages.draft.link);
  await expect(page.locator('.cm-content')).toContainText(pages.draft.contains);
});

test('window.orrery keeps its keys', async ({ page }) => {
  await open(page, '#/s/first-election?t=2s');
  const hooks = await page.evaluate(() => Object.keys(window.orrery ?? {}));
  expect(hooks).toEqual(expect.arrayContaining([...pages.hooks]));
  const snapshotKeys = Object.keys(await readSnapshot(page));
  expect(snapshotKeys).toEqual(expect.arrayContaining([...pages.snapshotKeys]));
});

/** One link for each engine and kind of cluster. The tests of tests/compat replay the links in Node. */
const TIMED_IN_CI = [
  'playground: delete a generated pod',
  'a named branch',
  'CAP: a partition of our own, then healed',
  'generated pod names, from Share',
  'own cluster: 1.35 with one control plane node',
  'two-nodes: a generated name, braces and jq, from Share',
  'empty-machines by hand, from Share',
];

const links12 =
  readRecorded<{ name: string; link: string; shows: Fields }[]>('engine-12/links.json');

for (const { name, link, shows } of links12.filter(({ shows }) => shows.page === 'stage'))
  test(
    `a link of engine 12 opens at its time: ${name}`,
    nightlyUnless(TIMED_IN_CI.includes(name)),
    async ({ page }) => {
      await open(page, link);
      const { scenario, micros, branch, branches } = shows;
      await expect
        .poll(() => readSnapshot(page))
        .toMatchObject({ scenario, at: micros, branch, branches });
      const lines = Array.isArray(shows.console) ? shows.console : [];
      await expect
        .poll(() => page.locator('[data-command]').count())
        .toBeGreaterThanOrEqual(lines.length);
      await expect(page.locator('body')).not.toContainText(/pods "\w+-[\w-]+" not found/);
    },
  );

const DELETED_POD = /pod "web-\w+-\w{5}" deleted/;

test('an attempt of engine 12 deletes its generated pod', async ({ page }) => {
  await open(page, links12.find(({ shows }) => shows.page === 'lab')?.link ?? '');
  await expect(page.locator('body')).toContainText(DELETED_POD);
});

test('lab work that engine 12 stored deletes its generated pod', async ({ reloading: page }) => {
  await seedStorage(
    page,
    readRecorded<{ localStorage: Fields }>('engine-12/storage.json').localStorage,
  );
  await open(page, '#/lab/dedicated-node');
  await page.locator('[data-command]').first().waitFor();
  await expect(page.locator('body')).toContainText(DELETED_POD);
  await page.reload();
  await expect(page.locator('body')).toContainText(DELETED_POD);
  // It is work on an assignment.
  await expect(page.locator('.labs-give-up, .labs-debrief')).toHaveCount(0);
});

test(
  'work of engine 12 that arrives in an open lab is translated, but not in storage',
  NIGHTLY,
  async ({ cold: page }) => {
    const stored = readRecorded<{ localStorage: Fields }>('engine-12/storage.json').localStorage;
    const key = Object.keys(stored).find((name) => name.includes('work dedicated-node')) ?? '';
    const text = String(stored[key]);
    const { seed, actions } = JSON.parse(text);
    await open(page, `#/lab/dedicated-node?seed=${seed}`);
    await page.locator('[data-console="ready"]').waitFor();
    await page.evaluate(
      ({ key, text }) => {
        localStorage.setItem(key, text);
        dispatchEvent(
          new StorageEvent('storage', { key, newValue: text, storageArea: localStorage }),
        );
      },
      { key, text },
    );
    await page.locator('[data-command]').first().waitFor();
    await expect(page.locator('body')).toContainText(DELETED_POD);
    const after = JSON.parse(await page.evaluate((name) => localStorage[name], key));
    expect([after.actions, after.engine]).toEqual([actions, undefined]);
  },
);

plainTest('if its pods cannot be renamed, a link says so and stays as it is', async ({ page }) => {
  await page.context().route('**/migrateRun-*', (route) => route.abort());
  const link = links12[0]?.link ?? '';
  await page.goto(`/${link}`);
  await expect(page.locator('[data-notice="unfetched"]')).toBeVisible();
  expect(new URL(page.url()).hash).toBe(link);
});

test('the page grades a hand-in of engine 12', async ({ page }) => {
  const folder = `${RECORDED_DIR}/engine-12/assignment`;
  await open(page, '#/grade');
  await page.getByLabel('Choose the file…').setInputFiles(`${folder}/week-3.assignment.json`);
  await expect(page.getByRole('heading', { name: 'Week 3' })).toBeVisible();
  await page
    .locator('input[type="file"][multiple]')
    .first()
    .setInputFiles(`${folder}/hand-ins/s1001.json`);
  await page.locator('tbody tr').waitFor();
  await expect(page.locator('tbody tr')).toHaveText(/^s1001.*2\/2Passed.*20 points/s);
});

const copied = readRecorded<{
  links: { link: string }[];
}>('engine-17/copied-values.json');

test('an older link without a fingerprint says so, and names the command that fails', async ({
  page,
}) => {
  await open(page, copied.links.at(-1)?.link ?? '');
  await expect(page.locator('[data-notice=version]')).toContainText('earlier version of Orrery');
  await expect(page.locator('[data-notice=failed-commands]')).toContainText('kubectl replace');
});

const timedLinks = [15, 17].flatMap((engine) =>
  readRecorded<{ name: string; link: string; shows?: Fields }[]>(`engine-${engine}/links.json`)
    .filter(({ shows }) => shows?.micros !== undefined)
    .map((saved) => ({ ...saved, engine })),
);

for (const { engine, name, link, shows } of timedLinks)
  test(
    `a link of engine ${engine} opens at its time: ${name}`,
    nightlyUnless(TIMED_IN_CI.includes(name)),
    async ({ page }) => {
      await open(page, link.slice(link.indexOf('#')));
      await expect
        .poll(() => readSnapshot(page))
        .toMatchObject({ at: shows?.micros, branch: shows?.branch });
    },
  );

test('what engine 15 stored opens: homework and a talk', async ({ cold: page }) => {
  await page.addInitScript((stored) => {
    if (localStorage.length === 0) Object.assign(localStorage, stored);
  }, readRecorded<{ localStorage: Fields }>('engine-15/storage.json').localStorage);
  await open(
    page,
    readRecordedText('engine-15/assignment/link.txt')
      .trim()
      .replace(/^[^#]*/, ''),
  );
  // An assignment's link asks for the name again, because computers are shared.
  await expect(page.getByLabel('Your name or student number')).toHaveValue('s2001');
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(page.locator('[data-command]').first()).toContainText(/z6kv9|cp-1/);
  await open(page, '#/talk');
  await expect(page.locator('input[value="Week 9"]')).toBeVisible();
});

test(
  'what engine 17 stored opens: sessions, guides, homework and a talk',
  NIGHTLY,
  async ({ cold: page }) => {
    await page.addInitScript((stored) => {
      if (localStorage.length === 0) Object.assign(localStorage, stored);
    }, readRecorded<{ localStorage: Fields }>('engine-17/storage.json').localStorage);
    const commands = page.locator('[data-command]');
    for (const [cluster, count] of Object.entries({ 'empty-machines': 6, 'two-nodes': 7 })) {
      await open(page, `#/s/${cluster}`);
      await page.getByRole('link', { name: new RegExp(`last session.*${count} commands`) }).click();
      await expect(commands).toHaveCount(count);
    }
    await expect(commands.nth(5)).toContainText('1+2+3');

    const links = readRecorded<{ name: string; link: string }[]>('engine-17/links.json');
    const ownGuide = links.find(({ name }) => name === 'a Markdown guide')?.link ?? '';
    for (const [link, line] of [
      ['#/lab/new-user', 'openssl genrsa'],
      [ownGuide, 'kubectl create deployment bakery'],
    ] as const) {
      await open(page, link);
      await expect(commands.first()).toContainText(line);
      await expect(page.locator('.guide')).toContainText('Part 2 of');
    }

    const assignment = readRecordedText('engine-17/assignment/link.txt').trim();
    await open(page, assignment.slice(assignment.indexOf('#')));
    await expect(page.getByLabel('Your name or student number')).toHaveValue('s3001');
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.getByRole('button', { name: 'Hand in', exact: true }).click();
    const results = page.locator('.labs-results li > span');
    await expect(results).toHaveText(['Passed', 'Passed', /^Not passed/]);
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Download file' }).click();
    const { labs } = JSON.parse(readFileSync(await (await download).path(), 'utf8'));
    expect(labs[0]).toMatchObject({
      engine: 17,
      seen: { met: ['check-1-1', 'check-2-1', 'check-3-1'] },
    });

    await open(page, '#/talk');
    await expect(page.locator('input[value="Week 11"]')).toBeVisible();
  },
);

test('saved work stays on its revision until the student leaves it', async ({
  reloading: page,
}) => {
  const actions = [[12e6, 'kubectl', { command: 'echo old{1,2}' }]];
  const work = {
    lab: 'affinity',
    seed: 1,
    actions,
    engine: 15,
    at: 13e6,
    hints: 0,
    isSolved: false,
    hasGivenUp: false,
    savedAt: 1,
  };
  await seedStorage(page, { 'orrery.labs work affinity 1': JSON.stringify(work) });
  await open(page, '#/lab/affinity');
  await page.locator('[data-console="ready"]').waitFor();
  await page.getByLabel('Command line').fill('echo new{1,2}');
  await page.keyboard.press('Enter');
  await expect(page.locator('body')).toContainText('new1 new2');
  await page.reload();
  await expect(page.locator('body')).toContainText('new1 new2');
  await expect(page.locator('body')).toContainText('old1 old2');
  await page.getByRole('button', { name: 'start the current version' }).click();
  await expect(page.locator('body')).not.toContainText('earlier version of the task');
  await page.locator('[data-console="ready"]').waitFor();
  await expect(page.locator('[data-command]')).toHaveCount(0);
});

const hookFields = readRecorded<{ link: string; machine?: string; keys: string[] }[]>('hooks.json');

for (const { link, machine, keys } of hookFields)
  test(`window.orrery keeps the fields of its results: ${link}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, link);
    async function findLostKeys(): Promise<string[]> {
      const result = await (machine === undefined
        ? readSnapshot(page).then(({ objects }) => Object.values(objects as Fields))
        : page.evaluate((entity) => window.orrery?.machine(entity), machine));
      const present = new Set(listKeyPaths(JSON.stringify(result)));
      return keys.filter((key) => !present.has(key));
    }
    await expect.poll(findLostKeys).toEqual([]);
  });

test('recorded browser data is still used', async ({ cold: page }) => {
  const stored =
    readRecorded<Record<'localStorage' | 'sessionStorage', Record<string, string>>>('storage.json');
  await page.addInitScript((areas) => {
    if (localStorage.length > 0) return;
    for (const area of ['localStorage', 'sessionStorage'] as const)
      for (const [key, value] of Object.entries(areas[area])) window[area].setItem(key, value);
  }, stored);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/');
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
  await page.getByRole('link', { name: '코스' }).click();
  await expect(page.locator('li[data-scenario="first-election"]')).toHaveClass(/done/);
  await expect(page.locator('li[data-scenario="minority-leader"]')).toHaveClass(/next/);
  await open(page, '#/s/first-election?n=2a');
  await expect(page.locator('[data-option="1"]')).toHaveAttribute('aria-pressed', 'true');
  await open(page, '#/build');
  await expect(page.locator('.cm-content')).toContainText('node-d');
  await page.goto('/?mode=speaker&room=0123456789abcdef0123#/s/minority-leader?n=2');
  await expect(page.locator('textarea')).toHaveValue(
    stored.localStorage['orrery.notes.minority-leader.2'] ?? '',
  );
});

// The shared fixtures forbid requests to another origin, and the host page has one.
plainTest('a frame answers its host as recorded', async ({ page, baseURL }) => {
  const { frame, conversation } = readRecorded<{
    frame: string;
    conversation: { send: Fields | string | null; received: Fields[] }[];
  }>('embed.json');
  const server = createServer((request, response) => {
    const source = `${baseURL}/${frame.replace('HOST', `http://${request.headers.host}`)}`;
    response.setHeader('Content-Type', 'text/html');
    response.end(`<script>received = []; onmessage = ({ data }) => received.push(data);</script>
      <iframe src="${source.replaceAll('&', '&amp;')}" width="960" height="640"></iframe>`);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    for (const { send, received } of conversation) {
      if (typeof send === 'string')
        await page.frameLocator('iframe').locator('.option').first().click();
      else if (send !== null)
        await page.evaluate((data) => window[0]?.postMessage(data, '*'), send);
      for (const message of received) {
        const expected = JSON.parse(JSON.stringify(message).replace('SITE', baseURL ?? ''));
        // Links have gained the lesson's edition, and a step's id or a moment's revision.
        if (expected.url) {
          const hash = '[0-9a-f]{8}';
          const pattern = expected.url
            .replace(/[.?]/g, '\\$&')
            .replace('?n=3&', `?n=3&s=minority-write&ed=${hash}&`)
            .replace(/(\?t=[^&]+)(.*)/, `$1&ed=${hash}$2&r=${hash}`);
          expected.url = expect.stringMatching(`^${pattern}$`);
        }
        // The height follows the layout, which is not a format.
        if (expected.type === 'height') expected.height = expect.any(Number);
        await expect
          .poll(() => page.evaluate('received'))
          .toContainEqual(expect.objectContaining(expected));
      }
    }
  } finally {
    server.closeAllConnections();
    server.close();
  }
});
