/** The app reloads without a network, and the classroom file runs. Both fetch the whole build. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import sirv from 'sirv';
import { clickToRule } from './support/experiment';
import { createQuestionLink } from './support/links';
import { ROTATING } from './support/plainTest';
import {
  expect,
  expectAccessible,
  getFingerprint,
  open,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';
import { chooseFromMenu, openTab } from './support/workspace';

const SLOW = { timeout: 90_000 };
/** The host answers this path only when a test ends `site.heldResponses`. */
const HELD_FILE = 'assets/held.json';

/**
 * Serves `dist` under a sub-path with caching disabled. It records the requested paths and can
 * switch to a new version.
 */
async function startHost() {
  const files = sirv('dist', { dev: true });
  const site = {
    requested: [] as string[],
    heldResponses: [] as ServerResponse[],
    changed: new Map<string, string | null>(),
    isUp: true,
  };
  const server = createServer((request, response) => {
    const path = request.url?.replace(/^\/course\/orrery\/|\?.*/g, '') ?? '';
    if (!site.isUp) return void request.destroy();
    site.requested.push(path);
    if (path === HELD_FILE) return void site.heldResponses.push(response);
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

/** The characters of the shipped documents, their earlier revisions, and the interface's texts. */
function collectTextCharacters(): string {
  const readAll = (folder: string, pattern: RegExp) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => pattern.test(name))
      .map((name) => readFileSync(`${folder}/${name}`, 'utf8'));
  const texts = [
    ...readAll('public', /^(scenarios|labs|guides|archive)\b.*\.(yaml|md|json)$/),
    ...readAll('src', /(\bko|texts)\.ts$/i),
  ];
  return [...new Set(texts.join(''))].join('');
}

const getVersion = (page: Page) => page.locator('meta[name="version"]').getAttribute('content');

/** Returns 0 if there is no response. */
function fetchStatus(page: Page, path: string): Promise<number> {
  return page.evaluate(async (url) => {
    const response = await fetch(url).catch(() => null);
    // An unread body would keep the service worker busy.
    await response?.arrayBuffer();
    return response?.status ?? 0;
  }, path);
}

function getNewestWorkerState(page: Page): Promise<string | undefined> {
  return page.evaluate(async () => {
    const { waiting, active } = await navigator.serviceWorker.ready;
    return (waiting ?? active)?.state;
  });
}

/** Runs in the page, and sets `window.hasAskedForTakeOver` when it sends that request. */
function watchForTakeOver(): void {
  const { postMessage } = ServiceWorker.prototype;
  ServiceWorker.prototype.postMessage = function (message, transfer) {
    postMessage.call(this, message, transfer);
    if (message.type === 'takeOver') Object.assign(window, { hasAskedForTakeOver: true });
  };
}

/**
 * Chromium finishes a postponed activation when it stops the idle old worker. Under a debugger such
 * as Playwright it keeps that worker running, so this stops it. No tab may navigate between the
 * page's request and the activation: only under a debugger, Chromium can lose that navigation.
 */
async function finishActivation(page: Page): Promise<void> {
  await expect.poll(() => page.evaluate(() => 'hasAskedForTakeOver' in window), SLOW).toBe(true);
  const session = await page.context().newCDPSession(page);
  const statuses = new Map<string, string>();
  session.on('ServiceWorker.workerVersionUpdated', ({ versions }) => {
    for (const { versionId, status } of versions) statuses.set(versionId, status);
  });
  await session.send('ServiceWorker.enable');
  const findWorker = (wanted: string) => [...statuses].find(([, status]) => status === wanted)?.[0];
  async function stopOldWorker(): Promise<void> {
    const versionId = findWorker('installed') && findWorker('activated');
    if (versionId) await session.send('ServiceWorker.stopWorker', { versionId });
  }
  await expect
    .poll(() => stopOldWorker().then(() => getNewestWorkerState(page)), SLOW)
    .toBe('activated');
  await session.detach();
}

async function openDialog(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('button', { name: 'Files' }).click();
  await page.getByRole('button', { name: 'Download for classroom' }).click();
}

test(
  'installed under any path, the app reloads without a network and survives a deployment',
  ROTATING,
  async ({ browser }) => {
    test.slow();
    const { site, url, close } = await startHost();
    const context = await browser.newContext({ serviceWorkers: 'allow', reducedMotion: 'reduce' });
    const page = await context.newPage();
    await page.addInitScript(watchForTakeOver);
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    await page.goto(`${url}#/s/first-election?step=2`);
    await waitUntilReady(page);
    // No page requests this file before a statechart is shown.
    const rare = `assets/${readdirSync('dist/assets').find((name) => name.startsWith('elk-worker'))}`;

    await test.step('the app is installable, and each cached file was fetched once', async () => {
      await openDialog(page);
      await expect(page.getByText(/^Ready for offline use/)).toBeVisible(SLOW);
      const session = await context.newCDPSession(page);
      const { installabilityErrors } = await session.send('Page.getInstallabilityErrors');
      expect(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito')).toEqual([]);
      expect((await session.send('Page.getAppManifest')).errors).toEqual([]);
      expect(await fetchStatus(page, rare)).toBe(200);
      expect(site.requested.filter((path) => path === rare)).toHaveLength(1);
      const { usage } = await page.evaluate(() => navigator.storage.estimate());
      expect(usage).toBeLessThan(10_000_000);
    });

    await test.step('it reloads without the server', async () => {
      const served = await getFingerprint(page);
      site.isUp = false;
      await page.reload();
      await waitUntilReady(page);
      expect(await getFingerprint(page)).toBe(served);
      expect(await fetchStatus(page, 'class.json')).toBe(0);
      await page.getByRole('button', { name: 'Share', exact: true }).click();
      await page.getByRole('button', { name: 'Files' }).click();
      await expect(page.getByRole('dialog').getByText('Works offline')).toBeVisible();
      await page.keyboard.press('Escape');
    });

    await test.step('every character of the texts has its font without the server', async () => {
      const failed = await page.evaluate(async (text) => {
        const faces = [...document.fonts];
        for (const family of new Set(faces.map((face) => face.family.replaceAll('"', ''))))
          await document.fonts.load(`16px "${family}"`, text).catch(() => null);
        return faces.filter(({ status }) => status === 'error').map((face) => face.unicodeRange);
      }, collectTextCharacters());
      expect(failed).toEqual([]);
    });

    await test.step("a lesson's earlier edition opens without the server", async () => {
      await page.goto(`${url}#/s/first-election?s=term`);
      await waitUntilReady(page);
      await expect(page.getByText('This is an earlier edition of the lesson.')).toBeVisible();
      await expect(page.locator('.lesson-figure svg').first()).toBeVisible();
    });

    await test.step('a link preview page redirects to its lesson', async () => {
      await page.goto(`${url}s/split-vote/?step=2`);
      await waitUntilReady(page);
      await expect(page).toHaveURL(`${url}#/s/split-vote?step=2`);
      await expect(page.locator('.lesson-figure svg').first()).toBeVisible();
      // The notice about this older link's step number takes precedence over that of a new version.
      await page.getByRole('button', { name: 'Hide', exact: true }).click();
      site.isUp = true;
      expect(await fetchStatus(page, 'class.json')).toBe(200);
    });

    const version = String(await getVersion(page));
    const notice = page.getByText('A new version is ready.');

    async function deploy(newVersion: string, removedFile?: string): Promise<void> {
      const read = (file: string) =>
        readFileSync(`dist/${file}`, 'utf8').replaceAll(version, newVersion);
      site.changed = new Map([
        ['', read('index.html')],
        ['sw.js', read('sw.js').replace(`{"url":"${removedFile}","revision":null},`, '')],
        [`offline-${newVersion}.json`, read(`offline-${version}.json`)],
      ]);
      if (removedFile !== undefined) site.changed.set(removedFile, null);
      site.requested = [];
      await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
      await expect
        .poll(() => snapshot(page), SLOW)
        .toMatchObject({ view: { hasNewVersion: true } });
    }

    async function expectReloadInto(newVersion: string): Promise<void> {
      await page.bringToFront();
      const before = await getFingerprint(page);
      await Promise.all([page.waitForEvent('load'), page.getByText('Reload here').click()]);
      await waitUntilReady(page);
      expect([await getVersion(page), await getFingerprint(page)]).toEqual([newVersion, before]);
    }

    await test.step('a new version is announced only after the presentation ends', async () => {
      await chooseFromMenu(page, 'More', /^Present$/);
      await deploy('next');
      expect(site.requested.filter((path) => /^assets\/.*(?<!json)$/.test(path))).toEqual([]);
      await expect(notice).toHaveCount(0);
      await page.keyboard.press('Escape');
      await expect(notice).toBeVisible();
    });

    await test.step('the new version opens without the server, while the old worker is busy', async () => {
      const busy = await context.newPage();
      await busy.goto(`${url}icon.svg`);
      const heldStatus = fetchStatus(busy, HELD_FILE);
      await expect.poll(() => site.heldResponses.length).toBe(1);
      site.isUp = false;
      await expectReloadInto('next');
      expect(await getNewestWorkerState(page)).toBe('installed');
      site.isUp = true;
      site.heldResponses[0]?.end();
      expect(await heldStatus).toBe(200);
      await finishActivation(page);
      await busy.close();
    });

    await test.step('a new version opens while another tab loads, which keeps the old files', async () => {
      await deploy('third', rare);
      const old = await context.newPage();
      await old.goto(`${url}#/`);
      await expectReloadInto('third');
      await finishActivation(page);
      await openDialog(page);
      await expect(page.getByText(/^Ready for offline use/)).toBeVisible();
      expect([await getVersion(old), await fetchStatus(old, rare)]).toEqual(['next', 200]);
      await old.close();
    });

    await test.step('the last tab deletes old files when it opens, and after an update', async () => {
      await page.reload();
      await expect.poll(() => fetchStatus(page, rare), SLOW).toBe(404);
      await deploy('fourth', rare);
      expect(await fetchStatus(page, 'offline-third.json')).toBe(200);
      await expectReloadInto('fourth');
      await finishActivation(page);
      await expect.poll(() => fetchStatus(page, 'offline-third.json'), SLOW).toBe(404);
    });

    await test.step('an unknown lab is opened in the version that the server has', async () => {
      site.isUp = true;
      site.changed.set('', readFileSync('dist/index.html', 'utf8').replaceAll(version, 'later'));
      await Promise.all([page.waitForEvent('load'), page.goto(`${url}#/lab/added-later`)]);
      await expect(page.getByRole('alert')).toContainText('added-later');
      expect([await getVersion(page), page.url()]).toEqual(['later', `${url}#/lab/added-later`]);
    });
    expect(errors).toEqual([]);
    await context.close();
    close();
  },
);

/** Presses Next, or "Show me" at a question, until the lesson has ended. */
async function playToEnd(page: Page): Promise<void> {
  const getStep = () =>
    page.evaluate(async () => {
      await window.orrery?.settled();
      if (document.querySelector('.experiment') !== null) return 'experiment';
      return document.querySelector('.lesson-summary') === null
        ? document.querySelector('.step-text p')?.getAttribute('data-step')
        : 'end';
    });
  for (let step = await getStep(); step !== 'end'; step = await getStep()) {
    if (step === 'experiment') await clickToRule(page);
    await page.keyboard.press('PageDown');
    await expect.poll(getStep, { intervals: [20] }).not.toBe(step);
  }
}

/**
 * Hashes the whole run and the last stop. The position within a scene depends on the clock, so it
 * is not used.
 */
function getRunHashes(page: Page): Promise<unknown> {
  return page.evaluate(async () => {
    await window.orrery?.seek({ lessonStep: 5 });
    return [await window.orrery?.fingerprint(), await window.orrery?.traceHash()];
  });
}

async function download(page: Page, path: string): Promise<string> {
  const pendingDownload = page.waitForEvent('download', SLOW);
  await page.getByRole('button', { name: 'Download', exact: true }).click();
  await (await pendingDownload).saveAs(path);
  return pathToFileURL(path).href;
}

test(
  'the classroom file runs from disk without any request and matches the site',
  ROTATING,
  async ({ page, browser, baseURL }, info) => {
    test.slow();
    await open(page, '#/s/node-selector?step=6');
    const served = await getRunHashes(page);
    await openDialog(page);

    await test.step('the download can be canceled, and reports a failure', async () => {
      const button = (name: string) => page.getByRole('button', { name, exact: true });
      await page.route('**/assets/**', () => undefined);
      await button('Download').click();
      await expect(page.getByRole('progressbar')).toBeVisible();
      await expectAccessible(page);
      await button('Cancel').click();
      await expect(page.getByText('Canceled.')).toBeVisible();
      await page.unrouteAll();
      await page.route('**/offline-*.json', (route) => route.fulfill({ body: '<!doctype html>' }));
      await button('Download').click();
      await expect(page.getByText('A part could not be fetched')).toBeVisible();
      await page.unrouteAll();
    });
    const address = await download(page, info.outputPath('for class.html'));

    const context = await browser.newContext({ offline: true, reducedMotion: 'reduce' });
    const unexpected: string[] = [];
    context.on('request', (request) => {
      const url = request.url();
      if (!/^(?:blob|data):/.test(url) && !url.startsWith(address)) unexpected.push(url);
    });
    context.on('console', (message) => unexpected.push(message.text()));
    context.on('weberror', (error) => unexpected.push(error.error().message));
    const file = await context.newPage();
    await file.goto(address);
    await waitUntilReady(file);
    expect(await snapshot(file)).toMatchObject({ page: 'lesson', scenario: 'node-selector' });
    await playToEnd(file);
    expect(await getRunHashes(file)).toEqual(served);
    await expect
      .poll(() =>
        file.evaluate(() =>
          document.fonts.load('1em "Pretendard Variable"', '한').then(({ length }) => length),
        ),
      )
      .toBeGreaterThan(0);

    await test.step('shared links point to the site, and a notice says that phones cannot follow', async () => {
      await file.getByRole('button', { name: 'Share' }).click();
      await expect(file.locator('.share-url textarea')).toHaveValue(
        new RegExp(`^${baseURL}/s/node-selector/`),
      );
      await file.keyboard.press('Escape');
      await file.keyboard.press('Shift+S');
      await expect(file.getByText('Phones cannot follow the classroom file')).toBeVisible();
      await file.keyboard.press('Escape');
    });

    await test.step('the speaker view mirrors and controls the lesson', async () => {
      await file.goto(`${address}#/s/node-selector?s=second-waits`);
      await expect(file.locator('.frame-footer .place')).toHaveText(/^2 of/);
      const [speaker] = await Promise.all([context.waitForEvent('page'), file.keyboard.press('s')]);
      const mirror = speaker.frameLocator('iframe').locator('.step-text p');
      await expect(mirror).toHaveAttribute('data-step', '3', SLOW);
      await speaker.keyboard.press('PageUp');
      await expect(file.locator('.frame-footer .place')).toHaveText(/^1 of/);
      await speaker.close();
    });

    await test.step('Explore opens, and its console runs kubectl', async () => {
      await file.keyboard.press('e');
      await waitUntilReady(file);
      await openTab(file, 'Terminal');
      await file.locator('[data-console] textarea').fill('kubectl get nodes');
      await file.keyboard.press('Enter');
      await expect(file.locator('[data-output]').last()).toContainText('Ready');
    });

    await test.step('a search runs in its own workers', async () => {
      await chooseFromMenu(file, 'More', 'Find a run');
      await file.getByRole('dialog').getByRole('button', { name: 'Search', exact: true }).click();
      await file.getByRole('link', { name: 'Open at that instant' }).click({ timeout: 60_000 });
      await expect(file.getByRole('heading', { level: 1 })).toContainText(
        'two members are leader at the same time',
      );
    });
    expect(unexpected).toEqual([]);

    await test.step('its Content Security Policy blocks requests and injected scripts, even with its nonce', async () => {
      const refused = await file.evaluate(async (siteUrl) => {
        const seen: string[] = [];
        document.addEventListener('securitypolicyviolation', (event) =>
          seen.push(event.effectiveDirective),
        );
        const { nonce } = document.querySelector('script') ?? {};
        document.head.append(Object.assign(document.createElement('script'), { nonce, text: '1' }));
        await fetch(siteUrl).catch(() => undefined);
        while (seen.length < 2) await new Promise((resolve) => setTimeout(resolve, 10));
        return seen.sort();
      }, `${baseURL}/`);
      expect(refused).toEqual(['connect-src', 'script-src-elem']);
    });

    await test.step('a truncated file reports that it is incomplete', async () => {
      const cut = info.outputPath('cut.html');
      writeFileSync(cut, readFileSync(new URL(address)).subarray(0, 100_000));
      await file.goto(pathToFileURL(cut).href);
      await expect(file.getByRole('alert')).toContainText('this file is incomplete');
    });

    await test.step('the file can hold a custom scenario', async () => {
      await open(page, await createQuestionLink());
      await openDialog(page);
      await file.goto(await download(page, info.outputPath('own.html')));
      await waitUntilReady(file);
      expect(file.url()).toContain('#/x/');
      expect(await getFingerprint(file)).toBe(await getFingerprint(page));
    });
    await context.close();
  },
);
