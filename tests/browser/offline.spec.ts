import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import sirv from 'sirv';
import { askingLink } from './support/links';
import {
  expect,
  expectAccessible,
  FULL_RUN,
  fingerprint,
  open,
  ready,
  saveData,
  snapshot,
  test,
} from './support/test';

/** Every day: that it reloads without a network, and that the file runs. Both fetch the whole build, which is dear. */
const FULL = process.env.ORRERY_FULL === '1';
test.describe.configure({ timeout: 180_000 });

async function inFullRun(title: string, step: () => Promise<void>): Promise<void> {
  if (FULL) await test.step(title, step);
}

/** `dist` below a path, from a server that lets no browser cache, counts what is asked, and can be given a new version. */
async function host() {
  const files = sirv('dist', { dev: true });
  const site = { asked: [] as string[], changed: new Map<string, string | null>(), isUp: true };
  const server = createServer((request, response) => {
    const path = request.url?.replace(/^\/course\/orrery\/|\?.*/g, '') ?? '';
    if (!site.isUp) return void request.destroy();
    site.asked.push(path);
    response.setHeader('Cache-Control', 'no-store');
    const text = site.changed.get(path);
    if (text === undefined) return files(Object.assign(request, { url: `/${path}` }), response);
    const type = path.endsWith('.js')
      ? 'text/javascript'
      : path === ''
        ? 'text/html'
        : 'text/plain';
    response.writeHead(text === null ? 404 : 200, { 'Content-Type': type }).end(text);
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/course/orrery/`;
  return { site, url, close: () => server.close().closeAllConnections() };
}

const versionOf = (page: Page) => page.locator('meta[name="version"]').getAttribute('content');

/** 0 = no answer. */
function statusOf(page: Page, path: string): Promise<number> {
  return page.evaluate(async (url) => (await fetch(url).catch(() => null))?.status ?? 0, path);
}

async function choose(page: Page, name: string): Promise<void> {
  await page.locator('.menu > summary').last().click();
  await page.getByRole('button', { name, exact: true }).click();
}

async function openDialog(page: Page): Promise<void> {
  await choose(page, 'Share');
  await page.getByRole('button', { name: 'Download for classroom' }).click();
}

test(
  'installed below any path it reloads without a network, and outlives a deployment',
  FULL_RUN,
  async ({ browser }) => {
    const { site, url, close } = await host();
    const context = await browser.newContext({ serviceWorkers: 'allow', reducedMotion: 'reduce' });
    const page = await context.newPage();
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    await page.goto(`${url}#/s/first-election?step=2`);
    await ready(page);
    // No page asks for it before a statechart is shown.
    const rare = `assets/${readdirSync('dist/assets').find((name) => name.startsWith('elk-worker'))}`;

    await test.step('Chromium would install it, and what is stored was fetched for that alone', async () => {
      await openDialog(page);
      await expect(page.getByText(/^Ready for offline use/)).toBeVisible({ timeout: 90_000 });
      const session = await context.newCDPSession(page);
      const { installabilityErrors } = await session.send('Page.getInstallabilityErrors');
      expect(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito')).toEqual([]);
      expect((await session.send('Page.getAppManifest')).errors).toEqual([]);
      expect(await statusOf(page, rare)).toBe(200);
      expect(site.asked.filter((path) => path === rare)).toHaveLength(1);
      const { usage } = await page.evaluate(() => navigator.storage.estimate());
      expect(usage).toBeLessThan(8_000_000);
    });

    await test.step('without the server', async () => {
      const served = await fingerprint(page);
      site.isUp = false;
      await page.reload();
      await ready(page);
      expect(await fingerprint(page)).toBe(served);
      expect(await statusOf(page, 'class.json')).toBe(0);
      await choose(page, 'Share');
      await expect(page.getByRole('dialog').getByText('Works offline')).toBeVisible();
      await page.keyboard.press('Escape');
    });

    await inFullRun('a page for previews leads to its lesson', async () => {
      await page.goto(`${url}s/split-vote/?step=2`);
      await ready(page);
      await expect(page).toHaveURL(`${url}#/s/split-vote?step=2`);
      await expect(page.locator('.lesson-stage svg').first()).toBeVisible();
      site.isUp = true;
      expect(await statusOf(page, 'class.json')).toBe(200);
    });

    const version = String(await versionOf(page));
    const notice = page.getByText('A new version is ready.');

    await inFullRun('a new version waits for the end of a presentation', async () => {
      await choose(page, 'Present');
      const anew = (file: string) =>
        readFileSync(`dist/${file}`, 'utf8').replaceAll(version, 'next');
      site.changed = new Map([
        ['', anew('index.html')],
        ['sw.js', anew('sw.js').replace(`{"url":"${rare}","revision":null},`, '')],
        ['offline-next.json', anew(`offline-${version}.json`)],
        [rare, null],
      ]);
      site.asked = [];
      await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
      await expect
        .poll(() => snapshot(page), { timeout: 90_000 })
        .toMatchObject({ view: { hasNewVersion: true } });
      expect(site.asked.filter((path) => /^assets\/.*(?<!json)$/.test(path))).toEqual([]);
      await expect(notice).toHaveCount(0);
      await page.keyboard.press('Escape');
      await expect(notice).toBeVisible();
    });

    await inFullRun('it comes at the same instant, and the other tab keeps its files', async () => {
      const old = await context.newPage();
      await old.goto(`${url}#/`);
      await page.bringToFront();
      const before = await fingerprint(page);
      await Promise.all([page.waitForEvent('load'), page.getByText('Reload here').click()]);
      await ready(page);
      expect([await versionOf(page), await fingerprint(page)]).toEqual(['next', before]);
      await openDialog(page);
      await expect(page.getByText(/^Ready for offline use/)).toBeVisible();
      expect([await versionOf(old), await statusOf(old, rare)]).toEqual([version, 200]);
      await old.close();
      await page.reload();
      await expect.poll(() => statusOf(page, rare)).toBe(404);
    });
    expect(errors).toEqual([]);
    await context.close();
    close();
  },
);

/** Next, and "show me" at a question, until the lesson has ended. */
async function playToEnd(page: Page): Promise<void> {
  const where = () =>
    page.evaluate(async () => {
      await window.orrery?.settled();
      return document.querySelector('.end') === null
        ? document.querySelector('.say p')?.getAttribute('data-step')
        : 'end';
    });
  for (let step = await where(); step !== 'end'; step = await where()) {
    await page.keyboard.press('PageDown');
    await expect.poll(where, { intervals: [20] }).not.toBe(step);
  }
}

/** Of the whole run, and of the last stop: where within its scene a step was left depends on the clock. */
function proofOf(page: Page): Promise<unknown> {
  return page.evaluate(async () => {
    await window.orrery?.seek({ lessonStep: 5 });
    return [await window.orrery?.fingerprint(), await window.orrery?.traceHash()];
  });
}

async function download(page: Page, path: string): Promise<string> {
  const coming = page.waitForEvent('download', { timeout: 90_000 });
  await page.getByRole('button', { name: 'Download', exact: true }).click();
  await (await coming).saveAs(path);
  return pathToFileURL(path).href;
}

test('the classroom file runs from disk, without a request, as the site does', async ({
  page,
  browser,
  baseURL,
}, info) => {
  await open(page, '#/s/node-selector?step=6');
  const served = await proofOf(page);
  await openDialog(page);

  await inFullRun('it can be cancelled, and says when it fails', async () => {
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await page.route('**/assets/**', () => undefined);
    await button('Download').click();
    await expect(page.getByRole('progressbar')).toBeVisible();
    await expectAccessible(page);
    await button('Cancel').click();
    await expect(page.getByText('Cancelled.')).toBeVisible();
    await page.unrouteAll();
    await page.route('**/offline-*.json', (route) => route.fulfill({ body: '<!doctype html>' }));
    await button('Download').click();
    await expect(page.getByText('A part could not be fetched')).toBeVisible();
    await page.unrouteAll();
  });
  const address = await download(page, info.outputPath('for class.html'));

  const context = await browser.newContext({ offline: true, reducedMotion: 'reduce' });
  if (!FULL) await saveData(context);
  const heard: string[] = [];
  context.on('request', (request) => {
    const url = request.url();
    if (!/^(?:blob|data):/.test(url) && !url.startsWith(address)) heard.push(url);
  });
  context.on('console', (message) => heard.push(message.text()));
  context.on('weberror', (error) => heard.push(error.error().message));
  const file = await context.newPage();
  await file.goto(address);
  await ready(file);
  expect(await snapshot(file)).toMatchObject({ page: 'lesson', scenario: 'node-selector' });
  await playToEnd(file);
  expect(await proofOf(file)).toEqual(served);
  await expect
    .poll(() =>
      file.evaluate(() =>
        document.fonts.load('1em "Pretendard Variable"', '한').then(({ length }) => length),
      ),
    )
    .toBeGreaterThan(0);

  await inFullRun('links lead to the site; phones are told why not', async () => {
    await choose(file, 'Share');
    await expect(file.locator('.share-url textarea')).toHaveValue(
      new RegExp(`^${baseURL}/s/node-selector/`),
    );
    await file.keyboard.press('Escape');
    await file.keyboard.press('Shift+S');
    await expect(file.getByText('Phones cannot follow the classroom file')).toBeVisible();
    await file.keyboard.press('Escape');
  });

  await inFullRun('the speaker view', async () => {
    await file.goto(`${address}#/s/node-selector?step=2`);
    await expect(file.locator('.control .place')).toHaveText(/^2 of/);
    const [speaker] = await Promise.all([context.waitForEvent('page'), file.keyboard.press('s')]);
    const mirror = speaker.frameLocator('iframe').locator('.say p');
    await expect(mirror).toHaveAttribute('data-step', '2', { timeout: 90_000 });
    await speaker.keyboard.press('PageUp');
    await expect(file.locator('.control .place')).toHaveText(/^1 of/);
    await speaker.close();
  });

  await inFullRun('Explore and its console', async () => {
    await file.keyboard.press('e');
    await ready(file);
    await file.keyboard.press('`');
    await file.locator('.dock textarea').fill('kubectl get nodes');
    await file.keyboard.press('Enter');
    await expect(file.locator('[data-output]').last()).toContainText('Ready');
  });

  await inFullRun('a search, in workers of its own', async () => {
    await file.getByRole('button', { name: 'Find a run' }).click();
    await file.getByRole('button', { name: 'Search', exact: true }).click();
    await file.getByRole('link', { name: 'Open at that instant' }).click({ timeout: 60_000 });
    await expect(file.getByRole('heading', { level: 1 })).toContainText('two members lead at once');
  });
  expect(heard).toEqual([]);

  await test.step('its policy lets nothing out and no script in, even with its nonce', async () => {
    const refused = await file.evaluate(async () => {
      const seen: string[] = [];
      document.addEventListener('securitypolicyviolation', (event) =>
        seen.push(event.effectiveDirective),
      );
      const { nonce } = document.querySelector('script') ?? {};
      document.head.append(Object.assign(document.createElement('script'), { nonce, text: '1' }));
      await fetch('https://example.org/').catch(() => undefined);
      while (seen.length < 2) await new Promise((resolve) => setTimeout(resolve, 10));
      return seen.sort();
    });
    expect(refused).toEqual(['connect-src', 'script-src-elem']);
  });

  await inFullRun('a file that was cut off says so', async () => {
    const cut = info.outputPath('cut.html');
    writeFileSync(cut, readFileSync(new URL(address)).subarray(0, 100_000));
    await file.goto(pathToFileURL(cut).href);
    await expect(file.getByRole('alert')).toContainText('this file is incomplete');
  });

  await inFullRun('an own document travels in it', async () => {
    await open(page, await askingLink());
    await openDialog(page);
    await file.goto(await download(page, info.outputPath('own.html')));
    await ready(file);
    expect(file.url()).toContain('#/x/');
    expect(await fingerprint(file)).toBe(await fingerprint(page));
  });
  await context.close();
});
