/** Compares the wait after a reload of a long session with that of a new one, in one browser. */

import type { Page } from '@playwright/test';
import { SECOND } from '../../src/sim/base/kernel/time';
import { withBrowserHarness } from './browser';
import { type BenchResults, quantile, roundTo } from './measure';

const PLAYGROUND = '#/s/playground?lang=en';
const QUESTION = 'kubectl get namespaces';
const TIMEOUT_MS = 180_000;

/** Milliseconds since the navigation began. */
interface Waits {
  /** Until the terminal shows output from before the reload, or for a new session its prompt. */
  readonly screen: number;
  /** Until it shows the output of a line that was entered at that moment. */
  readonly answer: number;
}

export function benchReload(
  pods: number,
  seconds: number,
  runs: number,
  dist?: string,
): Promise<BenchResults> {
  return withBrowserHarness(
    async ({ address, open }) => {
      const fresh: Waits[] = [];
      const reloaded: Waits[] = [];
      for (let i = 0; i < runs; i += 1) {
        const page = await open(address + PLAYGROUND);
        await waitUntilSettled(page);
        // Both waits follow a reload, so that the browser's caches are equally warm.
        fresh.push(await measureReload(page, '[data-console] textarea', 0));
        await enter(page, `kubectl create deployment web --image=nginx --replicas=${pods}`);
        await enter(page, `sleep ${seconds}`);
        await page.waitForFunction(
          (at) => Number(document.documentElement.dataset.time) >= at,
          seconds * SECOND,
          { timeout: TIMEOUT_MS },
        );
        await waitUntilSettled(page);
        reloaded.push(await measureReload(page, '[data-command^="sleep"]', 1));
        await page.close();
      }
      const median = (waits: readonly Waits[], name: keyof Waits) =>
        quantile(
          waits.map((wait) => wait[name]),
          0.5,
        );
      return Object.fromEntries(
        (['screen', 'answer'] as const).flatMap((name) => [
          [`first ${name}, new session: ms`, roundTo(median(fresh, name), 0)],
          [`first ${name}, reload: ms`, roundTo(median(reloaded, name), 0)],
          [`first ${name}: ratio`, roundTo(median(reloaded, name) / median(fresh, name), 2)],
        ]),
      );
    },
    dist === undefined ? {} : { dist },
  );
}

/** `earlierAnswers` is how often the session has already answered the question. */
async function measureReload(
  page: Page,
  screenSelector: string,
  earlierAnswers: number,
): Promise<Waits> {
  await page.reload({ waitUntil: 'commit' });
  const screen = await waitForCount(page, screenSelector, 1);
  const answerSelector = `[data-console=ready] [data-command="${QUESTION}"]`;
  await enter(page, QUESTION);
  return { screen, answer: await waitForCount(page, answerSelector, earlierAnswers + 1) };
}

/** Returns the page's time at which that many elements match. */
async function waitForCount(page: Page, selector: string, count: number): Promise<number> {
  const time = await page.waitForFunction(
    (wanted) =>
      document.querySelectorAll(wanted.selector).length >= wanted.count && performance.now(),
    { selector, count },
    { timeout: TIMEOUT_MS },
  );
  return Number(await time.jsonValue());
}

async function enter(page: Page, line: string): Promise<void> {
  await page.locator('[data-console] textarea').fill(line);
  await page.keyboard.press('Enter');
}

/** The address bar follows the run with a delay. */
async function waitUntilSettled(page: Page): Promise<void> {
  await page.waitForFunction(() => window.orrery !== undefined);
  await page.evaluate(() => window.orrery?.settled());
  await page.waitForTimeout(2_000);
}
