/** Benchmark of the lessons' dials in the browser. */

import { readdirSync, readFileSync } from 'node:fs';
import { openAndSettle, withBrowserHarness } from './browser';
import { type BenchResults, BenchUsageError, quantile, roundTo } from './measure';
import { type TimedChoice, timeChoices } from './timeChoices';

const FOLDER = 'public/scenarios';

/** Measures the time from a move of a dial to the frame that shows its result. */
export function benchDials(options: {
  readonly names: readonly string[];
  readonly dist?: string;
}): Promise<BenchResults> {
  const lessonsWithDial = readdirSync(FOLDER)
    .filter((file) => file.endsWith('.yaml'))
    .filter((file) => /^ {2}dial:/m.test(readFileSync(`${FOLDER}/${file}`, 'utf8')))
    .map((file) => file.replace('.yaml', ''));
  if (options.names.some((name) => !lessonsWithDial.includes(name)))
    throw new BenchUsageError(`the lessons with a dial are ${lessonsWithDial.join(', ')}`);
  return withBrowserHarness(async (harness) => {
    const results: Record<string, number> = {};
    const moves: TimedChoice[] = [];
    for (const id of options.names.length > 0 ? options.names : lessonsWithDial) {
      const page = await openAndSettle(harness, `#/s/${id}?lang=en&s=summary`);
      await page.getByRole('button', { name: 'Turn the dial' }).click();
      await page.locator('.experiment[data-status="judged"] [role="slider"]').first().waitFor();
      const lessonMoves = await timeChoices(page);
      await page.close();
      results[`${id} median ms`] = getQuantile(lessonMoves, 0.5);
      moves.push(...lessonMoves);
    }
    const computed = moves.filter(({ wasComputed }) => wasComputed);
    return {
      ...results,
      'new result median ms': getQuantile(moves, 0.5),
      'new result p95 ms': getQuantile(moves, 0.95),
      'moves that waited for a run': `${computed.length} of ${moves.length}`,
      'median of those ms': getQuantile(computed, 0.5),
    };
  }, options);
}

function getQuantile(moves: readonly TimedChoice[], fraction: number): number {
  const times = moves.map(({ millis }) => millis);
  return roundTo(quantile(times, fraction), 0);
}
