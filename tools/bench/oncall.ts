/** Measures the CPU time of all of a browser's processes for opening a lab and one answer. */

import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { VIEWPORT, withBrowserHarness } from './browser';
import { type BenchResults, quantile, roundTo } from './measure';
import { startThrottledServer, UNTHROTTLED } from './throttledServer';

const QUESTION = 'kubectl get pods';
const TIMEOUT_MS = 120_000;
/** The browser counts as idle once it has used at most `IDLE_CPU_MS` in this time. */
const IDLE_WINDOW_MS = 1_000;
const IDLE_CPU_MS = 30;

/** With Save-Data, the page loads only what the lab needs. */
const SAVE_DATA_SCRIPT = `Object.defineProperty(navigator, 'connection', { value: { saveData: true } });`;

type Phase = 'opening' | 'answer' | 'both';
const PHASES: readonly Phase[] = ['opening', 'answer', 'both'];

/** With `root`, the build in that checkout's `dist` takes turns with this one, and is compared with it. */
export function benchOnCall(options: {
  readonly names: readonly string[];
  readonly runs: number;
  readonly dist?: string;
  readonly root?: string;
}): Promise<BenchResults> {
  const { names, runs, root } = options;
  const measure = async (browser: Browser, addresses: readonly string[]) => {
    const results: Record<string, number | string> = {};
    for (const lab of names.length > 0 ? names : ['oncall-rush']) {
      const samples = addresses.map((): Record<Phase, number>[] => []);
      for (let run = 0; run < runs; run += 1)
        for (const [i, address] of addresses.entries())
          samples[i]?.push(await measureVisit(browser, `${address}#/lab/${lab}`));
      for (const phase of PHASES) {
        const [own = 0, other] = samples.map((visits) =>
          Math.round(
            quantile(
              visits.map((visit) => visit[phase]),
              0.5,
            ),
          ),
        );
        results[`${lab}: ${phase}, CPU ms`] =
          other === undefined ? own : `${other} → ${own} (× ${roundTo(own / other)})`;
      }
    }
    return results;
  };
  return withBrowserHarness(
    async ({ browser, address }) => {
      if (root === undefined) return measure(browser, [address]);
      const other = await startThrottledServer(join(root, 'dist'), UNTHROTTLED);
      return measure(browser, [address, other.address]).finally(other.close);
    },
    { ...(options.dist !== undefined && { dist: options.dist }) },
  );
}

/** Each phase lasts until the browser is idle, so work that follows the picture or the output counts. */
async function measureVisit(browser: Browser, url: string): Promise<Record<Phase, number>> {
  const context = await browser.newContext({
    viewport: VIEWPORT,
    locale: 'en-GB',
    serviceWorkers: 'block',
  });
  const waitUntilIdle = await createCpuMeter(browser);
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.addInitScript(SAVE_DATA_SCRIPT);
    const start = await waitUntilIdle();
    await page.goto(url);
    await page.locator('[data-lab][data-busy="false"]').waitFor();
    const opened = await waitUntilIdle();
    const prompt = page.locator('[data-console] textarea');
    await prompt.fill(QUESTION);
    await prompt.press('Enter');
    await page.locator(`[data-command="${QUESTION}"] [data-output]`).first().waitFor();
    const answered = await waitUntilIdle();
    return { opening: opened - start, answer: answered - opened, both: answered - start };
  } finally {
    await context.close();
  }
}

/** Returns a function that waits until the browser is idle, and gives its CPU milliseconds so far. */
async function createCpuMeter(browser: Browser): Promise<() => Promise<number>> {
  const session = await browser.newBrowserCDPSession();
  // A process that has ended keeps its last reading.
  const secondsByProcess = new Map<number, number>();
  async function read(): Promise<number> {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    for (const { id, cpuTime } of processInfo) secondsByProcess.set(id, cpuTime);
    return 1_000 * [...secondsByProcess.values()].reduce((sum, seconds) => sum + seconds, 0);
  }
  return async () => {
    let before = await read();
    for (let waited = 0; waited < TIMEOUT_MS; waited += IDLE_WINDOW_MS) {
      await new Promise((resolve) => setTimeout(resolve, IDLE_WINDOW_MS));
      const now = await read();
      if (now - before <= IDLE_CPU_MS) return now;
      before = now;
    }
    throw new Error('the browser never became idle');
  };
}
