import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import {
  type Browser,
  type BrowserContext,
  test as base,
  expect,
  type Page,
} from '@playwright/test';
import type Axe from 'axe-core';

interface Pages {
  /** A page that is warm already, and knows nothing of the tests before: see `WarmPage`. */
  readonly page: Page;
  /** The same for a test that loads its page anew, which would leave `page` cold for the next ones. */
  readonly reloading: Page;
  /** A first visit: nothing is fetched, compiled or remembered. Costs as much as ten warm ones. */
  readonly cold: Page;
}

export const test = base.extend<Pages, { warm: WarmPage }>({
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
      hasTouch ? 'fingers' : 'pointer',
    );
    await keepQuiet(page, baseURL ?? '', () => use(page));
  },
  reloading: async ({ warm, viewport, baseURL }, use) => {
    const page = await warm.reset(baseURL ?? '', viewport ?? SIZES[0], 'reloading');
    await keepQuiet(page, baseURL ?? '', () => use(page));
  },
  cold: async ({ context, baseURL }, use) => {
    const page = await context.newPage();
    await keepQuiet(page, baseURL ?? '', () => use(page));
  },
});
export { expect };

/** Of a test that only `npm run test:full` plays: a long journey, or one more case of what another test shows every day. */
export const FULL_RUN = { tag: '@full' };

/** As a visitor who saves data: a page that lives for a moment does not fetch all the rest for a hall. */
export async function saveData(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
  });
}

let model: Promise<typeof import('./model')> | undefined;

/** A test that imported the simulation would have every process of Playwright translate it. */
export async function inNode(): Promise<typeof import('./model')> {
  const { bundled } = await import('../../../scripts/bundled');
  model ??= bundled('tests/browser/support/model.ts');
  return model;
}

type Purpose = 'pointer' | 'fingers' | 'reloading';

/**
 * The one page of a worker that all its tests share, and one more for each other purpose. Opening a page costs more than
 * most tests do on it, so `window.orrery.reset()` makes it as good as new instead. After a failure Playwright
 * starts another worker, with another page.
 */
class WarmPage {
  private readonly pages = new Map<Purpose, Page>();

  constructor(private readonly browser: Browser) {}

  async reset(
    baseURL: string,
    { width, height }: { width: number; height: number },
    purpose: Purpose,
  ): Promise<Page> {
    const page = this.pages.get(purpose) ?? (await this.open(baseURL, purpose));
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    // The pointer must hover over nothing.
    await page.mouse.move(0, 0);
    if (!page.url().startsWith(baseURL)) {
      await page.goto('/#/');
      await begun(page);
    }
    await page.evaluate(async () => {
      await window.orrery?.reset();
      // Media change with a frame. Without one the page would not hear that the next test reduces motion again.
      await new Promise(requestAnimationFrame);
    });
    await page.setViewportSize({ width, height });
    return page;
  }

  async close(): Promise<void> {
    for (const page of this.pages.values()) await page.context().close();
  }

  private async open(baseURL: string, purpose: Purpose): Promise<Page> {
    const context = await this.browser.newContext({
      baseURL,
      hasTouch: purpose === 'fingers',
      serviceWorkers: 'block',
    });
    if (purpose === 'reloading') await saveData(context);
    const page = await context.newPage();
    this.pages.set(purpose, page);
    return page;
  }
}

/** Every test fails when the console speaks or a request leaves the origin. */
async function keepQuiet(page: Page, origin: string, run: () => Promise<void>): Promise<void> {
  const heard: string[] = [];
  page.on('console', (message) => {
    if (message.text() === 'Service Worker registration blocked by Playwright') return;
    if (message.type() === 'error' || message.type() === 'warning') heard.push(message.text());
  });
  page.on('pageerror', (error) => heard.push(error.message));
  page.on('request', (request) => {
    const inside = request.url().startsWith(origin) || /^(data|blob):/.test(request.url());
    if (!inside) heard.push(`left the origin: ${request.url()}`);
  });
  await run();
  // The next test listens for itself.
  for (const event of ['console', 'pageerror', 'request'] as const) page.removeAllListeners(event);
  expect(heard).toEqual([]);
}

export const SIZES = [
  { name: 'study', width: 1440, height: 900 },
  { name: 'projector', width: 1024, height: 768 },
  { name: 'phone', width: 390, height: 844 },
] as const;

/** The page's code comes after its document, so a page that was loaded just now may have no hooks yet. */
export async function begun(page: Page): Promise<void> {
  await page.evaluate(async () => {
    while (window.orrery === undefined) await new Promise((resolve) => setTimeout(resolve, 10));
    await window.orrery.ready;
  });
}

/** Everything is shown, and the run has been computed to its end. */
export async function ready(page: Page): Promise<void> {
  await begun(page);
  await page.evaluate(async () => {
    await window.orrery?.settled();
    // A lesson's page comes after its run, and then asks for its scene.
    const isComing = () =>
      document.documentElement.dataset.page === 'lesson' &&
      document.querySelector('.lesson-stage svg, [data-part="failed"]') === null;
    while (isComing()) await new Promise((resolve) => setTimeout(resolve, 10));
  });
}

export async function open(page: Page, hash: string): Promise<void> {
  await page.goto(`/${hash}`);
  await ready(page);
}

export function fingerprint(page: Page): Promise<string> {
  return page.evaluate(() => window.orrery?.fingerprint() ?? Promise.reject(new Error('no hooks')));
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

/** One lesson for each figure. */
export function lessonsByFigure(): readonly string[] {
  const pairs = readdirSync('public/scenarios').flatMap((name) => {
    const figure = /^figure: (.+)/m.exec(readFileSync(`public/scenarios/${name}`, 'utf8'))?.[1];
    return figure === undefined ? [] : [[figure, name.replace('.yaml', '')] as const];
  });
  return [...new Map(pairs).values()];
}

/** At how many moments a drawing is compared with the machine behind it. */
export const EVENTS = process.env.ORRERY_FULL === '1' ? 30 : 10;

const TAGS = ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa'];

/**
 * No violation of WCAG 2.2 AA that a machine can see. It takes longer than most tests, and colours depend on the
 * theme, structure on the surface: each surface is looked at once in each theme, not at each size again. The page has no frames of other origins, so the rules run
 * in it at once, and only what is violated is described: with a thousand marks that is most of the time.
 */
export async function expectAccessible(page: Page): Promise<void> {
  // It stays in a warm page, compiled.
  if (!(await page.evaluate(() => 'axe' in window)))
    await page.evaluate(
      readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'),
    );
  const violations = await page.evaluate(async (values) => {
    const { axe } = window as unknown as { axe: typeof Axe };
    // What arrives or moves while it is measured would be missed, or seen on another thing's ground.
    for (let looks = 1; ; looks += 1) {
      await new Promise((resolve) => setTimeout(resolve, 150));
      await Promise.allSettled(document.getAnimations().map(({ finished }) => finished));
      let hasChanged = false;
      const observer = new MutationObserver(() => {
        hasChanged = true;
      });
      observer.observe(document.body, { childList: true, subtree: true });
      const found = await axe.run({
        runOnly: { type: 'tag', values },
        resultTypes: ['violations'],
      });
      observer.disconnect();
      if (!hasChanged || looks === 3) return found.violations;
    }
  }, TAGS);
  expect(
    violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 120)).join(' | ')}`,
    ),
  ).toEqual([]);
}
