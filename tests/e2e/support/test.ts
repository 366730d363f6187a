/** Playwright fixtures and helpers for all browser tests. */

import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import {
  type Browser,
  type BrowserContext,
  type CDPSession,
  expect,
  type Page,
} from '@playwright/test';
import type Axe from 'axe-core';
import { limitFrameRate } from './frameRate';
import { plainTest } from './plainTest';

interface PageFixtures {
  /** A page that is already loaded and has been reset since the previous test. See `WarmPage`. */
  readonly page: Page;
  /** The same for a test that reloads its page, which would leave `page` cold for later tests. */
  readonly reloading: Page;
  /** A first visit: nothing is fetched, compiled or stored. It costs as much as ten warm pages. */
  readonly cold: Page;
}

export const test = plainTest.extend<PageFixtures, { warm: WarmPage }>({
  warm: [
    async ({ browser }, use) => {
      const warm = new WarmPage(browser);
      await use(warm);
      await warm.close();
    },
    { scope: 'worker' },
  ],
  page: async ({ warm, viewport, hasTouch, baseURL }, use) => {
    const page = await warm.reset(
      baseURL ?? '',
      viewport ?? SIZES[0],
      hasTouch ? 'touch' : 'pointer',
    );
    await expectNoErrors(page, baseURL ?? '', () => use(page));
    await release(page);
  },
  reloading: async ({ warm, viewport, baseURL }, use) => {
    const page = await warm.reset(baseURL ?? '', viewport ?? SIZES[0], 'reloading');
    await expectNoErrors(page, baseURL ?? '', () => use(page));
    await release(page);
  },
  cold: async ({ context, baseURL }, use) => {
    const page = await context.newPage();
    await expectNoErrors(page, baseURL ?? '', () => use(page));
  },
});
export { expect };

/** Tags the journeys that `npm test` runs, one for each kind of page. */
export const SMOKE = { tag: '@smoke' };

/** Emulates the Save-Data setting, so that a presenter's page does not prefetch the whole build. */
export async function enableSaveData(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
  });
}

let model: Promise<typeof import('./model')> | undefined;

/**
 * Bundles and loads the model. Importing it directly would make every Playwright process transpile
 * the simulation.
 */
export async function loadNodeModel(): Promise<typeof import('./model')> {
  const { importBundled } = await import('../../../tools/build/importBundled');
  model ??= importBundled('tests/e2e/support/model.ts');
  return model;
}

type PagePurpose = 'pointer' | 'touch' | 'reloading';

/**
 * The page that all tests of a worker share, one for each purpose. Opening a page costs more than
 * most tests, so `window.orrery.reset()` resets it instead. After a failure Playwright starts a new
 * worker with a new page.
 */
class WarmPage {
  private readonly pages = new Map<PagePurpose, Page>();

  constructor(private readonly browser: Browser) {}

  async reset(
    baseURL: string,
    { width, height }: { width: number; height: number },
    purpose: PagePurpose,
  ): Promise<Page> {
    const page = this.pages.get(purpose) ?? (await this.open(baseURL, purpose));
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    // The pointer must not hover over anything.
    await page.mouse.move(0, 0);
    // A reset does not undo what a query decided at load: an embed stores nothing and takes no drops.
    const loadedUrl = await page.evaluate(
      () => performance.getEntriesByType('navigation')[0]?.name ?? '',
    );
    if (!loadedUrl.startsWith(baseURL) || /^[^#]*\?|mode=embed/.test(loadedUrl)) {
      await page.goto('about:blank');
      // The home page would start a cluster.
      await page.goto('/#/course');
      await waitForHooks(page);
    }
    // The previous test may have ended during a reload.
    await page.waitForFunction(() => window.orrery !== undefined);
    await page.evaluate(async () => {
      await window.orrery?.reset();
      // Media queries update on a frame. Without one, the page would miss that the next test
      // reduces motion again.
      await new Promise(requestAnimationFrame);
    });
    await restoreWindow(page);
    await page.setViewportSize({ width, height });
    return page;
  }

  async close(): Promise<void> {
    for (const page of this.pages.values()) await page.context().close();
  }

  private async open(baseURL: string, purpose: PagePurpose): Promise<Page> {
    const context = await this.browser.newContext({
      baseURL,
      hasTouch: purpose === 'touch',
      serviceWorkers: 'block',
    });
    await enableSaveData(context);
    await limitFrameRate(context);
    const page = await context.newPage();
    this.pages.set(purpose, page);
    return page;
  }
}

const sessions = new WeakMap<Page, CDPSession>();

/** A test that ends while it presents can leave the window in full screen, where it cannot be resized. */
async function restoreWindow(page: Page): Promise<void> {
  const session = sessions.get(page) ?? (await page.context().newCDPSession(page));
  sessions.set(page, session);
  const { windowId, bounds } = await session.send('Browser.getWindowForTarget');
  if (bounds.windowState !== 'normal')
    await session.send('Browser.setWindowBounds', { windowId, bounds: { windowState: 'normal' } });
}

async function release(page: Page): Promise<void> {
  // Playwright's error context describes the first page that closes, or else the oldest one.
  if (test.info().errors.length > 0) return page.context().close();
  // A run that was left playing would take CPU from the tests on other pages.
  await page.evaluate(() => {
    dispatchEvent(new Event('real-time'));
    return window.orrery?.reset();
  });
}

/**
 * Fails the test on a console error or warning, a page error, or a request that leaves the origin.
 */
async function expectNoErrors(page: Page, origin: string, run: () => Promise<void>): Promise<void> {
  const problems: string[] = [];
  page.on('console', (message) => {
    if (message.text() === 'Service Worker registration blocked by Playwright') return;
    // The message of a failed request does not name its URL.
    if (message.type() === 'error' || message.type() === 'warning')
      problems.push(`${message.text()} (${message.location().url})`);
  });
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('request', (request) => {
    const inside = request.url().startsWith(origin) || /^(data|blob):/.test(request.url());
    if (!inside) problems.push(`left the origin: ${request.url()}`);
  });
  await run();
  // The next test adds its own listeners.
  for (const event of ['console', 'pageerror', 'request'] as const) page.removeAllListeners(event);
  expect.soft(problems).toEqual([]);
}

export const SIZES = [
  { name: 'study', width: 1440, height: 900 },
  { name: 'projector', width: 1024, height: 768 },
  { name: 'phone', width: 390, height: 844 },
] as const;

/**
 * Waits for the test hooks. Scripts load after the document, so a freshly loaded page may not have
 * them yet.
 */
export async function waitForHooks(page: Page): Promise<void> {
  await page.evaluate(() => {
    const ready = (async () => {
      while (window.orrery === undefined) await new Promise((resolve) => setTimeout(resolve, 10));
      await window.orrery.ready;
    })();
    // Chromium holds an evaluated promise only weakly, and has collected one while a page loaded.
    return Object.assign(window, { awaitedHooks: ready }).awaitedHooks;
  });
}

/** Waits until everything is shown and the run has been computed to its end. */
export async function waitUntilReady(page: Page): Promise<void> {
  await waitForHooks(page);
  await page.evaluate(async () => {
    await window.orrery?.settled();
    // The home page opens its run after its first picture, and its menu grows then.
    while (document.querySelector('.home-page:not(:has([data-notice="unfetched"])) .first-picture'))
      await window.orrery?.settled();
    // A page loads after its run. A lesson's then queries its scene.
    const isLoading = () =>
      document.querySelector('.skeleton') !== null ||
      (document.documentElement.dataset.page === 'lesson' &&
        document.querySelector(
          '.lesson-figure svg:not(.folded-chart-drawing), [data-part="failed"]',
        ) === null);
    while (isLoading()) await new Promise((resolve) => setTimeout(resolve, 10));
  });
}

export async function open(page: Page, hash: string): Promise<void> {
  await page.goto(`/${hash}`);
  await waitUntilReady(page);
}

/** Shows what a link alone restores, at a fraction of a reload's cost. Storage is emptied too. */
export async function openAsNewVisitor(page: Page, url: string): Promise<void> {
  await page.evaluate(() => window.orrery?.reset());
  await page.goto(url);
  await waitUntilReady(page);
}

/**
 * Fills the storage of a shared page before it opens a link. Preferences and the progress in
 * lessons are read only when a page loads, so they need `cold`.
 */
export async function seedStorage(page: Page, entries: Record<string, unknown>): Promise<void> {
  await page.evaluate((stored) => void Object.assign(localStorage, stored), entries);
}

/** The page notices the change on its next frame. A lesson opened before that would animate. */
export async function reduceMotion(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(page.locator('html')).toHaveAttribute('data-motion', 'reduced');
}

export function getFingerprint(page: Page): Promise<string> {
  return page.evaluate(() => window.orrery?.fingerprint() ?? Promise.reject(new Error('no hooks')));
}

/** Returns the fingerprint that a link to this moment carries in `h=`. */
export function getTraceFingerprint(page: Page): Promise<string> {
  return page.evaluate(
    () => window.orrery?.traceFingerprint() ?? Promise.reject(new Error('no hooks')),
  );
}

export function snapshot(
  page: Page,
): Promise<{ at: number; step: number; playback: string; end: { at: number; step: number } }> {
  return page.evaluate(
    () =>
      window.orrery?.snapshot() as {
        at: number;
        step: number;
        playback: string;
        end: { at: number; step: number };
      },
  );
}

/** Picks one lesson for each figure: the last in alphabetical order. */
export function pickLessonPerFigure(): readonly string[] {
  const pairs = readdirSync('public/scenarios')
    .sort()
    .flatMap((name) => {
      const figure = /^figure: (.+)/m.exec(readFileSync(`public/scenarios/${name}`, 'utf8'))?.[1];
      return figure === undefined ? [] : [[figure, name.replace('.yaml', '')] as const];
    });
  return [...new Map(pairs).values()];
}

/** The number of events at which a chart is compared with its state machine. */
export const SAMPLED_EVENTS = 10;

export const WCAG_TAGS = ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa'];

export function readAxeSource(): string {
  return readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
}

/**
 * Expects no WCAG 2.2 AA violation that axe can detect. This is slower than most tests, so each
 * surface is checked once per theme and not at each size. The page has no cross-origin frames, so
 * axe runs directly in it. Only violations are described, because describing a thousand passing
 * marks would take most of the time.
 */
export async function expectAccessible(page: Page): Promise<void> {
  // A warm page keeps the compiled script.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(readAxeSource());
  const violations = await page.evaluate(async (values) => {
    const { axe } = window as unknown as { axe: typeof Axe };
    // Content that appears or moves during the check would be missed or measured against the wrong
    // background. The users' dots never rest, and are hidden from the check.
    const isDot = (node: Node | null) => node instanceof Element && !!node.closest('.map-sprites');
    for (let attempt = 1; ; attempt += 1) {
      await new Promise((resolve) => setTimeout(resolve, 150));
      const animations = document
        .getAnimations()
        .filter(({ effect }) => !isDot((effect as KeyframeEffect).target));
      await Promise.allSettled(animations.map(({ finished }) => finished));
      let hasChanged = false;
      const observer = new MutationObserver((records) => {
        hasChanged ||= records.some(({ target }) => !isDot(target));
      });
      observer.observe(document.body, { childList: true, subtree: true });
      const found = await axe.run({
        runOnly: { type: 'tag', values },
        resultTypes: ['violations'],
        reporter: 'no-passes',
        selectors: false,
        // Only rules for audio and experimental rules read what axe would preload.
        preload: false,
      });
      observer.disconnect();
      if (!hasChanged || attempt === 3) return found.violations;
    }
  }, WCAG_TAGS);
  expect(
    violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 120)).join(' | ')}`,
    ),
  ).toEqual([]);
}
