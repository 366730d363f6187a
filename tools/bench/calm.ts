/**
 * Measures the home page while nobody touches it, in this build and that of another checkout.
 *
 * The cores are the CPU time of all of Chromium's processes, without a GPU or the service worker.
 * More than half of it is compositing in software. Frames are counted afterwards, because watching
 * costs time itself.
 */

import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { VIEWPORT, withBrowserHarness } from './browser';
import { compareResults } from './compare';
import { type BenchResults, quantile, roundTo } from './measure';
import { startThrottledServer, UNTHROTTLED } from './throttledServer';
import { PRESS_SCRIPT } from './touch';

/** The measured time, after the page was opened. */
const WINDOW = { fromMillis: 10_000, toMillis: 30_000 };
const WATCHED_MILLIS = 3_000;
const TOUCH_COUNT = 5;
const REST_BEFORE_TOUCH_MILLIS = 400;

/**
 * Counts the frames, and those in which a dot is somewhere else than in the one before. Passed as a
 * string, because tsx would inject helpers that the page does not have.
 */
const WATCH_SCRIPT = `(async () => {
  const counts = { frames: 0, moves: 0 };
  const start = await new Promise(requestAnimationFrame);
  let before = '';
  while ((await new Promise(requestAnimationFrame)) - start <= ${WATCHED_MILLIS}) {
    const dots = [...document.querySelectorAll('.kit-request')];
    const places = dots.map((dot) => dot.getBoundingClientRect().x).join();
    counts.frames += 1;
    if (places !== before) counts.moves += 1;
    before = places;
  }
  return counts;
})()`;

/** With `root`, that checkout's `dist` and this build take turns. Without it, the page opens once. */
export function benchCalm(options: {
  readonly runs: number;
  readonly dist?: string;
  readonly root?: string;
}): Promise<BenchResults> {
  const { runs, dist, root } = options;
  return withBrowserHarness(
    async ({ browser, address }) => {
      if (root === undefined) return measureVisit(browser, address);
      const server = await startThrottledServer(join(root, 'dist'), UNTHROTTLED);
      const before: BenchResults[] = [];
      const after: BenchResults[] = [];
      try {
        for (let run = 0; run < runs; run += 1) {
          before.push(await measureVisit(browser, server.address));
          after.push(await measureVisit(browser, address));
        }
      } finally {
        await server.close();
      }
      return compareResults(before, after);
    },
    { ...(dist !== undefined && { dist }) },
  );
}

async function measureVisit(browser: Browser, address: string): Promise<BenchResults> {
  const page = await browser.newPage({
    viewport: VIEWPORT,
    locale: 'en-GB',
    serviceWorkers: 'block',
  });
  const readCounters = await startCounters(browser, page);
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForTimeout(WINDOW.fromMillis);
  const first = await readCounters();
  await page.waitForTimeout(WINDOW.toMillis - WINDOW.fromMillis);
  const last = await readCounters();
  const getRate = (name: keyof Counters) =>
    roundTo((last[name] - first[name]) / (last.wallSeconds - first.wallSeconds));
  // Watching costs time itself, so it comes afterward.
  const { frames, moves } = await page.evaluate<{ frames: number; moves: number }>(WATCH_SCRIPT);
  const touchMillis = await measureTouches(page);
  await page.close();
  return {
    'cores, all processes': getRate('cpuSeconds'),
    'layouts per second': getRate('layouts'),
    'simulated seconds per second': getRate('simulatedSeconds'),
    'frames per second': roundTo((frames * 1_000) / WATCHED_MILLIS),
    'of these, with moved dots': roundTo((moves * 1_000) / WATCHED_MILLIS),
    'touch to effect, median ms': roundTo(touchMillis),
  };
}

type Counters = Record<'wallSeconds' | 'cpuSeconds' | 'layouts' | 'simulatedSeconds', number>;

/** Returns a function that reads the counters. */
export async function startCounters(
  browser: Browser,
  page: Page,
): Promise<() => Promise<Counters>> {
  const system = await browser.newBrowserCDPSession();
  const tab = await page.context().newCDPSession(page);
  await tab.send('Performance.enable');
  return async () => {
    const simulatedMicros = await page.evaluate('document.documentElement.dataset.time');
    const { metrics } = await tab.send('Performance.getMetrics');
    const { processInfo } = await system.send('SystemInfo.getProcessInfo');
    return {
      wallSeconds: performance.now() / 1_000,
      cpuSeconds: processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0),
      layouts: metrics.find(({ name }) => name === 'LayoutCount')?.value ?? Number.NaN,
      simulatedSeconds: Number(simulatedMicros) / 1e6,
    };
  };
}

/** Each touch is undone, so that the next one finds the picture at rest too. */
async function measureTouches(page: Page): Promise<number> {
  await page.evaluate(`${PRESS_SCRIPT} undefined`);
  const delays: number[] = [];
  for (let i = 0; i < TOUCH_COUNT; i += 1) {
    delays.push(await page.evaluate<number>(`pressPower('node-b')`));
    for (const name of [/^Undo/, /^Play$/]) await page.getByRole('button', { name }).click();
    await page.waitForTimeout(REST_BEFORE_TOUCH_MILLIS);
  }
  return quantile(delays, 0.5);
}
