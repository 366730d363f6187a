/**
 * Measures Compare on the home page, against opening a component and against a single run.
 *
 * The aims are twice the time of opening a component, and twice the CPU time of a single run's
 * frame.
 */

import { readFileSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Page } from '@playwright/test';
import type { UserAction } from '../../src/scenario/format/types';
import { parseScenario } from '../../src/scenario/read/yaml';
import { InProcessPlayer } from '../../src/worker/inProcessPlayer';
import { type BrowserHarness, openAndSettle, traceFrames, withBrowserHarness } from './browser';
import { getMeanCpu } from './frames';
import { type BenchResults, quantile, roundTo } from './measure';

const CASES = [
  { name: 'map', hash: '#/?lang=en', handle: 'Switch off node-a' },
  { name: 'election', hash: '#/s/try-election?lang=en', handle: 'Switch off e3' },
] as const;
/** Both a story and a comparison play for longer than this. */
const MEASURED_MILLIS = 2_500;

/**
 * Defines `timePress`, which presses something and waits for the paint at which a test holds. Passed
 * as a string, because tsx would inject helpers that the page does not have.
 */
const PRESS_SCRIPT = `window.timePress = async (selector, isDone) => {
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const pressedAt = performance.now();
  document.querySelector(selector).dispatchEvent(new MouseEvent('click', { bubbles: true }));
  do await new Promise(requestAnimationFrame);
  while (!isDone());
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - pressedAt;
}; undefined`;
const OPEN_COMPONENT = `timePress('[data-entity="open/etcd"]',
  () => document.querySelector('.opened-frame')?.getAnimations().length)`;
const OPEN_COMPARISON = `timePress('[data-compare]',
  () => document.querySelectorAll('[data-compared]:has(svg text)').length === 2
    && document.querySelector('.story-buttons .is-pause'))`;

export async function benchComparison(options: {
  readonly runs: number;
  readonly dist?: string;
}): Promise<BenchResults> {
  const { runs, dist } = options;
  const inPage = await withBrowserHarness((harness) => measurePage(harness, runs), {
    ...(dist !== undefined && { dist }),
  });
  return { ...inPage, ...(await measureMemory()) };
}

async function measurePage(harness: BrowserHarness, runs: number): Promise<BenchResults> {
  const samples = new Map<string, number[]>();
  const record = (name: string, value: number): void =>
    void samples.set(name, [...(samples.get(name) ?? []), value]);
  async function touch(hash: string, handle: string): Promise<Page> {
    const page = await openAndSettle(harness, hash);
    await page.evaluate(PRESS_SCRIPT);
    await page.getByRole('button', { name: handle }).click();
    await page.locator('[data-compare]').waitFor();
    return page;
  }
  for (let run = 0; run < runs; run += 1) {
    const opened = await touch(CASES[0].hash, CASES[0].handle);
    await opened.waitForTimeout(MEASURED_MILLIS);
    record('component', await opened.evaluate<number>(OPEN_COMPONENT));
    await opened.close();
    for (const { name, hash, handle } of CASES) {
      const page = await touch(hash, handle);
      record(`${name} single`, getMeanCpu(await traceFrames(harness, page, MEASURED_MILLIS)));
      const pressedAt = performance.now();
      record(`${name} press`, await page.evaluate<number>(OPEN_COMPARISON));
      await page.locator('[data-difference]').waitFor();
      record(`${name} sentence`, performance.now() - pressedAt);
      await page.locator('.story-buttons .is-play').waitFor();
      while (await page.locator('.is-previous[aria-disabled="false"]').count()) {
        await page.locator('.is-previous').click();
        await page.evaluate(() => window.orrery?.settled());
      }
      await page.locator('.story-buttons .is-play').click();
      record(`${name} both`, getMeanCpu(await traceFrames(harness, page, MEASURED_MILLIS)));
      await page.close();
    }
  }
  const median = (name: string): number => quantile(samples.get(name) ?? [], 0.5);
  const withRatio = (name: string, base: string): string =>
    `${roundTo(median(name))} (× ${roundTo(median(name) / median(base))})`;
  const results: Record<string, number | string> = {
    'a component: press to paint, ms': roundTo(median('component')),
  };
  for (const { name } of CASES) {
    results[`${name}: press until both runs move, ms`] = withRatio(`${name} press`, 'component');
    results[`${name}: press until the sentence, ms`] = roundTo(median(`${name} sentence`));
    results[`${name}: CPU ms per frame, one run`] = roundTo(median(`${name} single`));
    results[`${name}: CPU ms per frame, both`] = withRatio(`${name} both`, `${name} single`);
  }
  return results;
}

/** The first comparison loads code and fills caches, so the second is measured. */
async function measureMemory(): Promise<BenchResults> {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  const readMegabytes = (): number => {
    collect();
    return process.memoryUsage().heapUsed / 1e6;
  };
  const parsed = parseScenario(readFileSync('public/examples/try-cluster.yaml', 'utf8'));
  if (!('scenario' in parsed)) throw new Error('the home page has a valid scenario');
  const { scenario } = parsed;
  const action: UserAction = {
    at: 30e6,
    action: { do: 'crash', target: 'node-a', signal: 'KILL' },
  };
  const player = new InProcessPlayer();
  await player.load({ scenario, seed: scenario.seed, actions: [action], until: 400e6 });
  const sides = { kind: 'action', action } as const;
  let sizes: number[] = [];
  for (let pass = 0; pass < 2; pass += 1) {
    sizes = [readMegabytes()];
    await player.query('compare', {
      from: action.at,
      sides,
      picture: 'cluster',
      other: { actions: [] },
    });
    await player.query('difference', {});
    await player.seek('end');
    sizes.push(readMegabytes());
    await player.query('compare', null);
    sizes.push(readMegabytes());
  }
  return { 'heap MB: before, open, closed': sizes.map((size) => roundTo(size)).join(', ') };
}
