import { sum } from 'd3-array';
import { traceFrames, withStand } from './browser';
import { type Figures, quantile, rounded } from './measure';
import { machineSpeed } from './raft';

const TABS = ['matrix', 'packing', 'topology', 'profiles'];
const WARM_UP = 6;
const CHANGES = 20;

/**
 * Processor time of the main thread among 5,000 nodes and 30,000 pods. A change brings several answers from the worker,
 * frames apart: head and queue, then the open view. Receiving one, React, D3, layout, paint and garbage count as one
 * frame. Reported are all frames, and the heaviest of each change.
 * Targets for a frame: 8 ms where 1 % of the pods change, 33 ms where every node and
 * pod is another one.
 *
 * A scenario has at most 1,000 nodes, so the board stands alone here (`scripts/boardBench`), without the frames of a run.
 */
export function benchBoard({ names }: { readonly names: readonly string[] }): Promise<Figures> {
  return withStand(
    async (stand) => {
      const figures = { ...(await machineSpeed()) };
      const page = await stand.open(stand.address);
      page.setDefaultTimeout(120_000);
      const change = (share: number, times: number) =>
        page.evaluate<number[]>(`change(${share}, ${times})`);
      await page.waitForSelector('[aria-rowcount="5001"] [data-node]');
      for (const tab of names.length === 0 ? TABS : names) {
        await page.getByRole('button', { name: tab }).click();
        await page.waitForSelector(tab === 'packing' ? 'canvas' : '.ng-row');
        if (tab === 'topology') await page.getByRole('rowheader').first().click();
        await change(1, WARM_UP);
        // A trace ends within its last frame. Half of the small changes happen in each of the two clusters.
        const traced = async (share: number, times: number) => {
          let counts: number[] = [];
          const frames = await traceFrames(stand, page, async () => {
            counts = await change(share, times + 1);
          });
          if (frames.length !== sum(counts) - 1)
            throw new Error(`${sum(counts)} frames were traced as ${frames.length + 1}`);
          return counts.slice(0, -1).map((count) => frames.splice(0, count).map(({ cpu }) => cpu));
        };
        const some = await traced(0.01, CHANGES / 2);
        const full = await traced(1, CHANGES);
        some.push(...(await traced(0.01, CHANGES / 2)));
        for (const [what, frames] of Object.entries({ '1 %': some, full })) {
          const millis = frames.map((all) => Math.max(...all));
          figures[`${tab}, ${what}: a frame, p95 ms`] = rounded(quantile(frames.flat(), 0.95));
          figures[`${tab}, ${what}: heaviest, median ms`] = rounded(quantile(millis, 0.5));
          figures[`${tab}, ${what}: heaviest, p95 ms`] = rounded(quantile(millis, 0.95));
          figures[`${tab}, ${what}: all frames ms`] = rounded(
            quantile(
              frames.map((all) => sum(all)),
              0.5,
            ),
          );
        }
      }
      return figures;
    },
    { root: 'scripts/boardBench' },
  );
}
