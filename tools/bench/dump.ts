/** Benchmark of the Pending tool with a large dump. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { toYamlLines } from '../../src/explain/pending/dumpText';
import { openAndSettle, withBrowserHarness } from './browser';
import { createLargeDump } from './largeDump';
import { type BenchResults, roundTo } from './measure';

const TARGET_MILLIS = 1_500;
/** A pod that preempts others, one that fits, one that is running, and one that fits nowhere. */
const PODS = ['picky-0', 'small-0', 'app-5-250', 'big-0'];

/**
 * Measures from the click to the painted board. Passed as a string, because tsx would inject
 * helpers that the page does not have.
 */
const buildPickPodScript = (pod: string) => `new Promise((resolve) => {
  const start = performance.now();
  document.querySelector('.wp-pods li button').click();
  (function look() {
    if (document.querySelector('[data-pod$="/${pod}"] .ng-row') === null) requestAnimationFrame(look);
    else setTimeout(() => resolve(performance.now() - start));
  })();
})`;

/**
 * Measures "Why is my pod Pending?" with 500 nodes and 5,000 pods, by wall clock in a real browser.
 */
export function benchDump({ dist }: { readonly dist?: string }): Promise<BenchResults> {
  const list = createLargeDump(500);
  const texts = { yaml: toYamlLines(list).join('\n'), json: JSON.stringify(list, null, 4) };
  const folder = mkdtempSync(join(tmpdir(), 'orrery-dump-'));
  return withBrowserHarness(
    async (harness) => {
      const results: Record<string, number> = {};
      const page = await openAndSettle(harness, '#/why-pending');
      page.setDefaultTimeout(300_000);
      for (const [format, text] of Object.entries(texts)) {
        const file = join(folder, `cluster.${format}`);
        writeFileSync(file, text);
        if (format === 'json') await page.getByRole('button', { name: 'Start over' }).click();
        const start = performance.now();
        await page.locator('input[type="file"]').setInputFiles(file);
        await page.locator('[data-pod]').waitFor();
        results[`${format}, MB`] = roundTo(text.length / 1e6, 1);
        results[`${format} to the first answer, ms`] = Math.round(performance.now() - start);
      }
      await page.getByRole('button', { name: 'Board', exact: true }).click();
      for (const pod of PODS) {
        await page.getByRole('searchbox').fill(pod);
        results[`board of ${pod}, ms`] = Math.round(
          await page.evaluate<number>(buildPickPodScript(pod)),
        );
        const drawnAt = performance.now();
        await page.locator('.wp-remedies li').first().waitFor();
        results[`then remedies of ${pod}, ms`] = Math.round(performance.now() - drawnAt);
      }
      return {
        ...results,
        'target for a board, ms': TARGET_MILLIS,
        'load of the machine': roundTo(loadavg()[0] ?? 0),
      };
    },
    dist === undefined ? {} : { dist },
  ).finally(() => rmSync(folder, { recursive: true }));
}
