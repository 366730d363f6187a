/** Compares the wait for an experiment's answer with the wait for its lesson to open. */

import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { type BrowserHarness, VIEWPORT, withBrowserHarness } from './browser';
import { type BenchResults, BenchUsageError, quantile, roundTo } from './measure';
import { FIRST_PICTURE_SCRIPT, WINDOW_SETTLE_MS } from './open';
import { TEN_MEGABITS } from './throttledServer';
import { timeChoices } from './timeChoices';

const FOLDER = 'public/scenarios';

interface ExperimentStep {
  readonly lesson: string;
  readonly step: string;
}

/**
 * Both are measured in one visit, with an empty cache at 10 Mbit/s. Unlike in `open`, the processor
 * is not slowed, because that would slow the page but not its worker.
 */
export function benchExperiments(options: {
  readonly names: readonly string[];
  readonly dist?: string;
}): Promise<BenchResults> {
  const { names } = options;
  const all = listExperimentSteps();
  const lessons = all.map(({ lesson }) => lesson);
  if (names.some((name) => !lessons.includes(name)))
    throw new BenchUsageError(`the lessons with an experiment are ${lessons.join(', ')}`);
  const chosen = all.filter(({ lesson }) => names.length === 0 || names.includes(lesson));
  return withBrowserHarness(
    async (harness) => {
      const results: Record<string, number> = {};
      const ratios: number[] = [];
      for (const { lesson, step } of chosen) {
        const { opening, setup, motions } = await timeVisit(harness, { lesson, step });
        const median = quantile(motions, 0.5);
        results[`${lesson}: opening ms`] = roundTo(opening, 0);
        results[`${lesson}: setup ms`] = roundTo(setup, 0);
        results[`${lesson}: first motion, median ms`] = roundTo(median, 0);
        results[`${lesson}: first motion, slowest ms`] = roundTo(Math.max(...motions), 0);
        ratios.push(median / opening);
      }
      return {
        ...results,
        'first motion to opening, median lesson': roundTo(quantile(ratios, 0.5)),
        'first motion to opening, worst lesson': roundTo(Math.max(...ratios)),
      };
    },
    { ...options, line: TEN_MEGABITS },
  );
}

function listExperimentSteps(): ExperimentStep[] {
  return readdirSync(FOLDER).flatMap((file) => {
    const text = file.endsWith('.yaml') ? readFileSync(`${FOLDER}/${file}`, 'utf8') : '';
    if (!text.includes('experiment:')) return [];
    const steps: readonly { id: string; experiment?: object }[] = parse(text).lesson;
    return steps.flatMap(({ id, experiment }) =>
      experiment ? { lesson: file.replace('.yaml', ''), step: id } : [],
    );
  });
}

/** `setup` is the time from reaching the experiment to its first picture. */
async function timeVisit(
  { address, browser }: BrowserHarness,
  { lesson, step }: ExperimentStep,
): Promise<{ opening: number; setup: number; motions: number[] }> {
  const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
  await page.addInitScript(FIRST_PICTURE_SCRIPT);
  await page.waitForTimeout(WINDOW_SETTLE_MS);
  const url = `${address}#/s/${lesson}?lang=en`;
  await page.goto(url, { waitUntil: 'commit' });
  const shown = await page.waitForFunction(() => window.firstPicture, null, { polling: 250 });
  const opening = (await shown.jsonValue()) ?? Number.NaN;
  await page.evaluate(() => window.orrery?.settled());
  const before = performance.now();
  await page.goto(`${url}&s=${step}`);
  await page.waitForFunction(
    () =>
      document.querySelector('.experiment .picture svg') &&
      document.querySelector('[data-handle^="control/"]'),
  );
  const setup = performance.now() - before;
  const motions = (await timeChoices(page)).map(({ millis }) => millis);
  await page.close();
  return { opening, setup, motions };
}
