import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { yamlLines } from '../../explain/pending/dumpText';
import { openAtRest, withStand } from './browser';
import { largeDump } from './largeDump';
import { type Figures, rounded } from './measure';

const TARGET_MILLIS = 1_500;
/** One that evicts others, one that fits, one that runs, one that fits nowhere. */
const PODS = ['picky-0', 'small-0', 'app-5-250', 'big-0'];

/** From the click to the painted board. As text, since tsx would add helpers to a function that the page does not have. */
const choosing = (pod: string) => `new Promise((resolve) => {
  const start = performance.now();
  document.querySelector('.wp-pods li button').click();
  (function look() {
    if (document.querySelector('[data-pod$="/${pod}"] .ng-row') === null) requestAnimationFrame(look);
    else setTimeout(() => resolve(performance.now() - start));
  })();
})`;

/** 500 nodes and 5,000 pods in "Why is my pod Pending?", by the wall clock of a real browser. */
export function benchDump({ dist }: { readonly dist?: string }): Promise<Figures> {
  const list = largeDump(500);
  const texts = { yaml: yamlLines(list).join('\n'), json: JSON.stringify(list, null, 4) };
  const folder = mkdtempSync(join(tmpdir(), 'orrery-dump-'));
  return withStand(
    async (stand) => {
      const figures: Record<string, number> = {};
      const page = await openAtRest(stand, '#/why-pending');
      page.setDefaultTimeout(300_000);
      for (const [format, text] of Object.entries(texts)) {
        const file = join(folder, `cluster.${format}`);
        writeFileSync(file, text);
        if (format === 'json') await page.getByRole('button', { name: 'Start over' }).click();
        const start = performance.now();
        await page.locator('input[type="file"]').setInputFiles(file);
        await page.locator('[data-pod]').waitFor();
        figures[`${format}, MB`] = rounded(text.length / 1e6, 1);
        figures[`${format} to the first answer, ms`] = Math.round(performance.now() - start);
      }
      await page.getByRole('button', { name: 'Board', exact: true }).click();
      for (const pod of PODS) {
        await page.getByRole('searchbox').fill(pod);
        figures[`board of ${pod}, ms`] = Math.round(await page.evaluate<number>(choosing(pod)));
        const drawn = performance.now();
        await page.locator('.wp-remedies li').first().waitFor();
        figures[`then remedies of ${pod}, ms`] = Math.round(performance.now() - drawn);
      }
      return {
        ...figures,
        'target for a board, ms': TARGET_MILLIS,
        'load of the machine': rounded(loadavg()[0] ?? 0),
      };
    },
    dist === undefined ? {} : { dist },
  ).finally(() => rmSync(folder, { recursive: true }));
}
