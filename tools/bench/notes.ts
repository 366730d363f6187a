/**
 * Benchmark of the notes: their first picture, and what using every figure costs.
 *
 * It plays the figures in order, and then the map. Their code stays once it has loaded, and takes
 * most of the heap. The idle cores are measured soon after the last figure, while V8 still collects
 * garbage.
 */

import { readFileSync } from 'node:fs';
import type { Browser, CDPSession, Page } from '@playwright/test';
import { type BrowserHarness, openAndSettle, withBrowserHarness } from './browser';
import { startCounters } from './calm';
import { type BenchResults, quantile, roundTo } from './measure';
import { timeFirstVisit } from './open';
import { TEN_MEGABITS } from './throttledServer';

/** The lesson of the first section's figure. */
const LESSON = 'etc-to-etcd';
const IDLE_MILLIS = 10_000;
/** Lets the browser finish its own work after a figure, such as collecting garbage. */
const REST_MILLIS = 5_000;

/** Passed as a string, because tsx would inject helpers that the page does not have. */
const FIRST_STILL_SCRIPT = `
const poll = () => {
  if (!document.querySelector('.notes-still')?.querySelector('svg')) requestAnimationFrame(poll);
  else setTimeout(() => { window.firstPicture = performance.now(); });
};
requestAnimationFrame(poll);`;

export function benchNotes(options: {
  readonly runs: number;
  readonly dist?: string;
}): Promise<BenchResults> {
  return withBrowserHarness(
    async (harness) => ({
      ...(await compareOpenings(harness, options.runs)),
      ...(await playEveryFigure(harness)),
    }),
    { ...options, line: TEN_MEGABITS },
  );
}

/** Both are first visits, as in `open`. A still is drawn after the text. */
async function compareOpenings(
  { address, browser }: BrowserHarness,
  runs: number,
): Promise<BenchResults> {
  const notesTimes: number[] = [];
  const lessonTimes: number[] = [];
  for (let i = 0; i < runs; i += 1) {
    notesTimes.push(await timeFirstVisit(browser, `${address}#/notes`, FIRST_STILL_SCRIPT));
    lessonTimes.push(await timeFirstVisit(browser, `${address}#/s/${LESSON}`));
  }
  const [notes, lesson] = [quantile(notesTimes, 0.5), quantile(lessonTimes, 0.5)];
  return {
    'text and first still, ms': roundTo(notes, 0),
    "a lesson's first picture, ms": roundTo(lesson, 0),
    'first still to first picture': roundTo(notes / lesson),
  };
}

async function playEveryFigure(harness: BrowserHarness): Promise<BenchResults> {
  const { browser } = harness;
  const page = await openAndSettle(harness, '#/notes?lang=en');
  const layout = await listTextPositions(page);
  const memories: { readonly heap: number; readonly tab: number }[] = [];
  const waits: number[] = [];
  let movedPixels = 0;
  const figures = await page.locator('.notes-section .notes-figure').all();
  for (const figure of figures) {
    await figure.locator('.notes-play').click();
    const before = performance.now();
    await figure.locator('.notes-live:not([data-status="computing"])').waitFor();
    waits.push(performance.now() - before);
    await figure.locator('.notes-live[data-status="judged"]').waitFor();
    const positions = await listTextPositions(page);
    movedPixels = Math.max(movedPixels, ...positions.map((y, i) => Math.abs(y - (layout[i] ?? 0))));
    if (figure === figures[0] || figure === figures.at(-1))
      memories.push({ heap: await measureHeapMb(browser, page), tab: await measureTabMb(browser) });
  }
  const compare = (part: 'heap' | 'tab') => {
    const [afterOne = Number.NaN, afterAll = Number.NaN] = memories.map((memory) => memory[part]);
    return {
      [`${part} after the first figure, MB`]: roundTo(afterOne, 1),
      [`${part} after every figure, MB`]: roundTo(afterAll, 1),
      [`${part}, every figure to the first`]: roundTo(afterAll / afterOne),
    };
  };
  return {
    figures: figures.length,
    'from Play to motion, median ms': roundTo(quantile(waits, 0.5), 0),
    'from Play to motion, slowest ms': roundTo(Math.max(...waits), 0),
    'text moved, px': roundTo(movedPixels),
    ...compare('tab'),
    ...compare('heap'),
    'idle cores, all processes': roundTo(await measureIdleCores(browser, page), 3),
    ...(await playMap(browser, page)),
  };
}

async function playMap(browser: Browser, page: Page): Promise<BenchResults> {
  await page.locator('.notes-map [data-handle^="delete/"]').first().click();
  const before = performance.now();
  await page.locator('.notes-map[data-replaced="true"]').waitFor();
  const wait = performance.now() - before;
  await page.locator('.notes-map .notes-live[data-status="playing"]').waitFor();
  await page.locator('.notes-map .notes-live[data-status="paused"]').waitFor({ timeout: 90_000 });
  return {
    'from a press to the live map, ms': roundTo(wait, 0),
    'idle cores after the map has settled': roundTo(await measureIdleCores(browser, page), 3),
  };
}

function listTextPositions(page: Page): Promise<number[]> {
  return page
    .locator('.notes-text > :not(figure), .notes-margin')
    .evaluateAll((blocks) => blocks.map((block) => block.getBoundingClientRect().top + scrollY));
}

async function measureIdleCores(browser: Browser, page: Page): Promise<number> {
  const readCounters = await startCounters(browser, page);
  await page.waitForTimeout(REST_MILLIS);
  const before = await readCounters();
  await page.waitForTimeout(IDLE_MILLIS);
  const after = await readCounters();
  return (after.cpuSeconds - before.cpuSeconds) / (after.wallSeconds - before.wallSeconds);
}

/** The private memory of the largest renderer, which runs the page and its worker. It needs Linux. */
async function measureTabMb(browser: Browser): Promise<number> {
  if (process.platform !== 'linux') return Number.NaN;
  const system = await browser.newBrowserCDPSession();
  const { processInfo } = await system.send('SystemInfo.getProcessInfo');
  const kilobytes = processInfo
    .filter(({ type }) => type === 'renderer')
    .map(({ id }) =>
      Number(/RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1]),
    );
  return (Math.max(...kilobytes) * 1_024) / 1e6;
}

/** Adds the JavaScript heaps of the page and its workers, each after collecting its garbage. */
async function measureHeapMb(browser: Browser, page: Page): Promise<number> {
  await page.waitForTimeout(REST_MILLIS);
  const system = await browser.newBrowserCDPSession();
  const { targetInfos } = await system.send('Target.getTargets');
  let bytes = 0;
  for (const { targetId } of targetInfos.filter(({ type }) => /^(?:page|worker)$/.test(type))) {
    // Playwright has no session for a worker, so the browser's session forwards the commands.
    const { sessionId } = await system.send('Target.attachToTarget', { targetId, flatten: false });
    await sendToTarget(system, sessionId, 'HeapProfiler.collectGarbage');
    const { usedSize = Number.NaN } = await sendToTarget(system, sessionId, 'Runtime.getHeapUsage');
    bytes += usedSize;
  }
  await system.detach();
  return bytes / 1e6;
}

async function sendToTarget(
  system: CDPSession,
  sessionId: string,
  method: string,
): Promise<{ readonly usedSize?: number }> {
  const reply = new Promise<{ readonly usedSize?: number }>((resolve) => {
    function onMessage({ message }: { readonly message: string }): void {
      const { id, result } = JSON.parse(message);
      // The target's own events have no id.
      if (id === undefined) return;
      system.off('Target.receivedMessageFromTarget', onMessage);
      resolve(result);
    }
    system.on('Target.receivedMessageFromTarget', onMessage);
  });
  const message = JSON.stringify({ id: 1, method });
  await system.send('Target.sendMessageToTarget', { sessionId, message });
  return reply;
}
