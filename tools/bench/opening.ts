/** Measures a component that opens in the home page's cluster, against a rollout on the map. */

import { join } from 'node:path';
import { MAP_COMPONENTS } from '../../src/views/map/mapModel';
import { type BrowserHarness, openAndSettle, traceFrames, withBrowserHarness } from './browser';
import { compareResults } from './compare';
import { getMeanCpu, measureFrameCost } from './frames';
import { type BenchResults, quantile, roundTo } from './measure';
import { startThrottledServer, UNTHROTTLED } from './throttledServer';

/** A story that begins with + lasts longer than this. */
const MEASURED_MILLIS = 8_000;

/**
 * Defines `openComponent(name)`, which presses a box and counts the frames until the growing frame
 * is drawn, and the runs that are opened in a worker meanwhile. Passed as a string, because tsx
 * would inject helpers that the page does not have.
 */
const OPEN_SCRIPT = `window.openComponent = async (name) => {
  const counts = { frames: 0, runs: 0 };
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message, ...rest) {
    if (JSON.stringify(message).includes('"call":"open"')) counts.runs += 1;
    postMessage.call(this, message, ...rest);
  };
  const box = document.querySelector('[data-entity="open/' + name + '"]');
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const pressedAt = performance.now();
  box.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  do {
    await new Promise(requestAnimationFrame);
    counts.frames += 1;
  } while (!document.querySelector('.opened-frame')?.getAnimations().length);
  await new Promise((resolve) => setTimeout(resolve));
  const millis = performance.now() - pressedAt;
  await window.orrery.settled();
  await new Promise((resolve) => setTimeout(resolve, 1000));
  return { ...counts, millis };
};`;

interface Visit {
  readonly frames: number;
  readonly runs: number;
  readonly millis: number;
  readonly cpuPerFrame: number;
}

interface Visits {
  readonly name: string;
  readonly samples: Visit[];
  /** In the other checkout's build. */
  readonly earlier: Visit[];
}

/** The rollout plays in the `dist` of the checkout `root`, or else in this build. All take turns. */
export function benchOpening(options: {
  readonly runs: number;
  readonly dist?: string;
  readonly root?: string;
}): Promise<BenchResults> {
  const { runs, dist, root } = options;
  return withBrowserHarness(
    async (own) => {
      const referenceDist = root === undefined ? own.dist : join(root, 'dist');
      const { address, close } = await startThrottledServer(referenceDist, UNTHROTTLED);
      return compare({ ...own, dist: referenceDist, address }, own, runs).finally(close);
    },
    { ...(dist !== undefined && { dist }) },
  );
}

async function compare(
  reference: BrowserHarness,
  own: BrowserHarness,
  runs: number,
): Promise<BenchResults> {
  const rollouts: number[] = [];
  const visits = MAP_COMPONENTS.map((name): Visits => ({ name, samples: [], earlier: [] }));
  const isComparable = reference.dist !== own.dist && (await opensComponents(reference));
  for (let run = 0; run < runs; run += 1) {
    rollouts.push(await measureFrameCost(reference, 'rollout'));
    for (const { name, samples, earlier } of visits) {
      if (isComparable) earlier.push(await measureVisit(reference, name));
      samples.push(await measureVisit(own, name));
    }
  }
  const rollout = quantile(rollouts, 0.5);
  const results: Record<string, number | string> = {
    'rollout: CPU ms per frame': roundTo(rollout),
  };
  for (const { name, samples, earlier } of visits) {
    const list = (metric: keyof Visit) => samples.map((visit) => visit[metric]);
    const cost = quantile(list('cpuPerFrame'), 0.5);
    results[`${name}: CPU ms per frame`] = `${roundTo(cost)} (× ${roundTo(cost / rollout)})`;
    results[`${name}: moves in frame, each run`] = list('frames').join(' ');
    results[`${name}: press to paint, median ms`] = roundTo(quantile(list('millis'), 0.5));
    results[`${name}: runs opened again`] = Math.max(...list('runs'));
    const toCosts = ({ cpuPerFrame, millis }: Visit): BenchResults => ({
      [`${name}: CPU ms per frame, checkout → here`]: cpuPerFrame,
      [`${name}: press to paint, checkout → here`]: millis,
    });
    Object.assign(results, compareResults(earlier.map(toCosts), samples.map(toCosts)));
  }
  return results;
}

/** Older releases have only the map. */
async function opensComponents(harness: BrowserHarness): Promise<boolean> {
  const page = await openAndSettle(harness, '#/?lang=en');
  const count = await page.locator('[data-entity^="open/"]').count();
  await page.close();
  return count >= MAP_COMPONENTS.length;
}

async function measureVisit(harness: BrowserHarness, name: string): Promise<Visit> {
  const page = await openAndSettle(harness, '#/?lang=en');
  await page.evaluate(`${OPEN_SCRIPT} undefined`);
  const opening = await page.evaluate<Omit<Visit, 'cpuPerFrame'>>(`openComponent('${name}')`);
  await page.locator('[data-handle="increase/shop"]').click();
  const frames = await traceFrames(harness, page, MEASURED_MILLIS);
  await page.close();
  return { ...opening, cpuPerFrame: getMeanCpu(frames) };
}
