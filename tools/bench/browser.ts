import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, type Page, chromium as playwright } from '@playwright/test';
import { build } from 'vite';
import { findChromium } from '../test/chromium';
import { quantile, roundTo } from './measure';
import { type NetworkProfile, startThrottledServer, UNTHROTTLED } from './throttledServer';

/** Runs the built app in a real browser, and measures its main thread frame by frame. */
export interface BrowserHarness {
  /** The app's URL, to which a link's fragment is appended. */
  readonly address: string;
  readonly browser: Browser;
  /** The folder of the build that is served. */
  readonly dist: string;
  open(url: string): Promise<Page>;
}

/** Wide enough for the inspector's own column. */
export const VIEWPORT = { width: 1440, height: 900 };

/**
 * Builds the app (unless `dist` is given), serves it on a free port and starts a browser. Cleans
 * everything up afterward.
 */
export async function withBrowserHarness<T>(
  work: (harness: BrowserHarness) => Promise<T>,
  {
    line: networkProfile = UNTHROTTLED,
    dist,
    root,
  }: {
    /** The root folder of a page other than the app. */ readonly root?: string;
    readonly line?: NetworkProfile;
    readonly dist?: string;
  } = {},
): Promise<T> {
  const outDir = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    // The same loader as `npm run build`: the configuration imports TypeScript.
    if (dist === undefined)
      await build({
        logLevel: 'warn',
        build: { outDir, emptyOutDir: true },
        configLoader: 'runner',
        ...(root !== undefined && {
          root,
          configFile: false,
          logLevel: 'error',
          worker: { format: 'es' },
        }),
      });
    const server = await startThrottledServer(dist ?? outDir, networkProfile);
    const browser = await launchBrowser();
    try {
      const { address } = server;
      const open = async (url: string) => {
        const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
        await page.goto(url);
        return page;
      };
      return await work({ address, browser, dist: dist ?? outDir, open });
    } finally {
      await browser.close();
      await server.close();
    }
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}

export function launchBrowser(): Promise<Browser> {
  const executablePath = findChromium({ mayInstall: true });
  if (executablePath === null)
    throw new Error('needs Chromium or Chrome; see tools/test/chromium.ts');
  const asRoot = process.getuid?.() === 0;
  return playwright.launch({
    executablePath,
    args: ['--disable-gpu', ...(asRoot ? ['--no-sandbox'] : [])],
  });
}

/** Longer than the page's delays before and between prefetches. */
const QUIET_MILLIS = 2_500;

/**
 * Opens a run and waits until everything is computed and fetched, so that one-time work is not
 * measured.
 */
export async function openAndSettle(
  { address, open }: BrowserHarness,
  hash: string,
): Promise<Page> {
  const page = await open(`${address}${hash}`);
  await page.waitForFunction(() => window.orrery !== undefined);
  await page.evaluate(() => window.orrery?.settled());
  while (await page.waitForEvent('request', { timeout: QUIET_MILLIS }).catch(() => null));
  return page;
}

/** Main-thread work of one frame, in milliseconds. */
export interface FrameWork {
  /** The wall-clock duration of the frame's tasks, including time spent waiting for a busy CPU. */
  readonly wall: number;
  /** The CPU time of the same tasks. */
  readonly cpu: number;
}

/**
 * Measures the main thread's work per animation frame, for a number of milliseconds or while a
 * function runs. It reads a trace, in which each task is an event with a duration. A frame starts
 * with the task that runs the animation callbacks (and that frame's style, layout and paint) and
 * includes all tasks up to the next such task: worker responses, React, timers and garbage
 * collection. Idle time is not counted.
 */
export async function traceFrames(
  { browser }: BrowserHarness,
  page: Page,
  during: number | (() => Promise<unknown>),
): Promise<FrameWork[]> {
  await browser.startTracing(page, { categories: ['toplevel', 'devtools.timeline'] });
  await (typeof during === 'number' ? page.waitForTimeout(during) : during());
  const trace = JSON.parse((await browser.stopTracing()).toString()) as {
    traceEvents: TraceEvent[];
  };
  return groupTasksIntoFrames(trace.traceEvents);
}

/** Times are in microseconds. */
interface TraceEvent {
  readonly name: string;
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  /** The thread's CPU time. */
  readonly tdur?: number;
}

function groupTasksIntoFrames(events: readonly TraceEvent[]): FrameWork[] {
  const fired = events.filter(({ name, ph }) => name === 'FireAnimationFrame' && ph === 'X');
  const [first] = fired;
  if (first === undefined) return [];
  // Only the measured page requests animation frames.
  const isMain = ({ pid, tid }: TraceEvent) => pid === first.pid && tid === first.tid;
  const tasks = events
    .filter((event) => event.name === 'ThreadControllerImpl::RunTask' && event.ph === 'X')
    .filter(isMain)
    .sort((a, b) => a.ts - b.ts);
  const frameStarts = fired.map(({ ts }) => ts).sort((a, b) => a - b);
  const frames: { wall: number; cpu: number }[] = [];
  let next = 0;
  let until = 0;
  for (const { ts, dur = 0, tdur = 0 } of tasks) {
    // A nested task is counted as part of the outer one.
    if (ts < until) continue;
    until = ts + dur;
    const before = next;
    while ((frameStarts[next] ?? Number.POSITIVE_INFINITY) < until) next += 1;
    if (next > before) frames.push({ wall: 0, cpu: 0 });
    const frame = frames.at(-1);
    if (frame === undefined) continue;
    frame.wall += dur / 1_000;
    frame.cpu += tdur / 1_000;
  }
  // The last frame is cut off by the end of the trace.
  return frames.slice(0, -1);
}

/** How long the self-check page busy-waits in every frame. */
const BUSY_MILLIS = 5;

/**
 * Self-check: measures a page with a known cost per frame and returns the median. Throws if it is
 * off.
 */
export async function checkTracing(harness: BrowserHarness): Promise<number> {
  const page = await harness.open('about:blank');
  // Passed as a string, because tsx would inject helpers that the page does not have.
  await page.evaluate(`(function burn() {
    const end = performance.now() + ${BUSY_MILLIS};
    while (performance.now() < end);
    requestAnimationFrame(burn);
  })()`);
  const frames = await traceFrames(harness, page, 2_000);
  await page.close();
  const median = quantile(
    frames.map(({ wall }) => wall),
    0.5,
  );
  if (!(median >= BUSY_MILLIS - 0.1 && median <= BUSY_MILLIS + 1.5))
    throw new Error(`a page that burns ${BUSY_MILLIS} ms per frame was measured as ${median} ms`);
  return roundTo(median);
}
