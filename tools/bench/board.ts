/** Benchmark of the scheduler board's frame times. */

import { sum } from 'd3-array';
import { traceFrames, withBrowserHarness } from './browser';
import { type BenchResults, quantile, roundTo } from './measure';
import { measureComputerSpeed } from './raft';

const TABS = ['matrix', 'topology', 'profiles'];
const WARM_UP = 6;
const CHANGES = 20;

/**
 * Measures main-thread CPU time with 5,000 nodes and 30,000 pods. A change causes several worker
 * responses in separate frames: header and queue, then the open view. One frame covers receiving a
 * response, React, D3, layout, paint and garbage collection. It reports all frames and the heaviest
 * of each change. The targets per frame are 8 ms when 1% of the pods change, and 33 ms when every
 * node and pod is replaced. A scenario allows at most 1,000 nodes, so the board runs standalone
 * here, without a run's frames.
 */
export function benchBoard({
  names,
}: {
  readonly names: readonly string[];
}): Promise<BenchResults> {
  return withBrowserHarness(
    async (harness) => {
      const results = { ...(await measureComputerSpeed()) };
      const page = await harness.open(harness.address);
      page.setDefaultTimeout(120_000);
      const change = (fraction: number, times: number) =>
        page.evaluate<number[]>(`change(${fraction}, ${times})`);
      await page.waitForSelector('[data-entity^="verdict/"]');
      for (const tab of names.length === 0 ? TABS : names) {
        await page.evaluate(`showTab(${JSON.stringify(tab)})`);
        await page.waitForSelector('.ng-row');
        if (tab === 'topology') await page.getByRole('rowheader').first().click();
        await change(1, WARM_UP);
        // A trace ends within its last frame, so make one extra change. Half of the small changes
        // happen in each cluster.
        const traceChanges = async (fraction: number, times: number) => {
          let counts: number[] = [];
          const frames = await traceFrames(harness, page, async () => {
            counts = await change(fraction, times + 1);
          });
          if (frames.length !== sum(counts) - 1)
            throw new Error(`${sum(counts)} frames were traced as ${frames.length + 1}`);
          return counts.slice(0, -1).map((count) => frames.splice(0, count).map(({ cpu }) => cpu));
        };
        const partial = await traceChanges(0.01, CHANGES / 2);
        const full = await traceChanges(1, CHANGES);
        partial.push(...(await traceChanges(0.01, CHANGES / 2)));
        for (const [changeSize, frames] of Object.entries({ '1 %': partial, full })) {
          const millis = frames.map((changeFrames) => Math.max(...changeFrames));
          results[`${tab}, ${changeSize}: a frame, p95 ms`] = roundTo(
            quantile(frames.flat(), 0.95),
          );
          results[`${tab}, ${changeSize}: heaviest, median ms`] = roundTo(quantile(millis, 0.5));
          results[`${tab}, ${changeSize}: heaviest, p95 ms`] = roundTo(quantile(millis, 0.95));
          results[`${tab}, ${changeSize}: all frames ms`] = roundTo(
            quantile(
              frames.map((changeFrames) => sum(changeFrames)),
              0.5,
            ),
          );
        }
      }
      return results;
    },
    { root: 'tools/bench/board-page' },
  );
}
