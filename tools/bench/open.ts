/** Benchmark of the time to the first picture on a first visit. */

import { readdirSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import type { Browser } from '@playwright/test';
import { VIEWPORT, withBrowserHarness } from './browser';
import { type BenchResults, BenchUsageError, quantile, roundTo } from './measure';
import { TEN_MEGABITS } from './throttledServer';

/** Applies to the page's main thread only, not to its worker. */
const CPU_SLOWDOWN = 4;
/** Lets a new window's own processes settle; a real visitor's browser is already running. */
export const WINDOW_SETTLE_MS = 1_000;
const GALLERY = 'gallery';
/** A link with a time has no head start. This page waits for the worker's own cluster. */
const BOOTED_PLAYGROUND = 'playground?t=10s';

/**
 * Waits for what a user waits for: in a scenario, the narration, a nonempty picture and the Next
 * button; on the home page, the map and the start button; in the playground, the nodes.
 * Passed as a string, because
 * tsx would inject helpers that the page does not have.
 */
export const FIRST_PICTURE_SCRIPT = `
const isBootAwaited = location.hash.endsWith('${BOOTED_PLAYGROUND}');
const isPictureShown = () => {
  const at = (selector) => document.querySelector(selector);
  const isVisible = (selector) =>
    [...document.querySelectorAll(selector)].some((element) => element.getBoundingClientRect().width > 0);
  if (location.hash.startsWith('#/s/playground'))
    return isVisible('#stage [data-entity*="node-a"]')
      && !(isBootAwaited && at('#stage').textContent.includes('Not registered'));
  return location.hash === ''
    ? isVisible('.home-stage svg text') && isVisible('.home-hour')
    : (at('[data-step]')?.textContent ?? '') !== ''
      // An empty store has no entities yet, so its labels count as the picture.
      && isVisible('#stage [data-entity], #stage [data-layer] text')
      && at('.step-buttons .primary, [data-frame=forward]') !== null;
};
const poll = () => {
  if (!isPictureShown()) requestAnimationFrame(poll);
  // The frame has been painted when the next task runs.
  else setTimeout(() => { window.firstPicture = performance.now(); });
};
requestAnimationFrame(poll);`;

declare global {
  interface Window {
    /** Milliseconds since navigation started. */
    firstPicture?: number;
  }
}

interface OpenBenchOptions {
  readonly names: readonly string[];
  readonly runs: number;
  /** A folder with an existing build. */
  readonly dist?: string;
}

/** Measures the home page and each bundled scenario with an empty cache. */
export function benchOpen({ names, runs, dist }: OpenBenchOptions): Promise<BenchResults> {
  const all = [GALLERY, 'playground', BOOTED_PLAYGROUND, ...listLessonIds()];
  const unknownNames = names.filter((name) => !all.includes(name));
  if (unknownNames.length > 0)
    throw new BenchUsageError(`there is no scenario ${unknownNames.join(', ')}`);
  const pages = names.length === 0 ? all : names;
  return withBrowserHarness(
    async ({ address, browser }) => {
      const times = new Map<string, number[]>(pages.map((name) => [name, []]));
      // Interleave the pages, so that a busy moment on the machine does not affect only one.
      for (let i = 0; i < runs; i += 1)
        for (const [name, samples] of times)
          samples.push(
            await timeFirstVisit(browser, `${address}${name === GALLERY ? '' : `#/s/${name}`}`),
          );
      const medians = [...times].map(([name, samples]) => [name, quantile(samples, 0.5)] as const);
      const all = medians.map(([, millis]) => millis);
      const [fastest, slowest] = [Math.min(...all), Math.max(...all)];
      return {
        ...Object.fromEntries(medians.map(([name, millis]) => [`${name}: ms`, roundTo(millis, 0)])),
        // These are wall-clock times, so they mean little on a busy machine.
        'others and this, waiting for a processor': `${roundTo(loadavg()[0] ?? 0, 1)} on ${availableParallelism()}`,
        'slowest ms': roundTo(slowest, 0),
        'slowest to quickest': roundTo(slowest / fastest),
      };
    },
    { line: TEN_MEGABITS, ...(dist !== undefined && { dist }) },
  );
}

/** `script` sets `window.firstPicture`. */
export async function timeFirstVisit(
  browser: Browser,
  url: string,
  script = FIRST_PICTURE_SCRIPT,
): Promise<number> {
  const context = await browser.newContext({ viewport: VIEWPORT, locale: 'en-GB' });
  try {
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
    await page.addInitScript(script);
    await page.waitForTimeout(WINDOW_SETTLE_MS);
    await page.goto(url, { waitUntil: 'commit' });
    // Poll rarely, because each check is work for the throttled thread.
    const result = await page.waitForFunction(() => window.firstPicture, null, { polling: 250 });
    return (await result.jsonValue()) ?? Number.NaN;
  } finally {
    await context.close();
  }
}

function listLessonIds(): string[] {
  return readdirSync('public/scenarios')
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => name.slice(0, -'.yaml'.length));
}
