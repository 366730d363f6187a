/** Benchmark of the lessons' dials in the browser. */

import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { openAndSettle, withBrowserHarness } from './browser';
import { type BenchResults, BenchUsageError, quantile, roundTo } from './measure';

const FOLDER = 'public/scenarios';

/**
 * Measures the time from a move of a dial to the frame that shows its result. Each dial is moved to
 * every other value as soon as the previous result appears, farthest first, because the page
 * computes the nearest values ahead.
 */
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
    const moves: Move[] = [];
    for (const id of options.names.length > 0 ? options.names : lessonsWithDial) {
      const page = await openAndSettle(harness, `#/s/${id}?lang=en&s=summary`);
      await page.getByRole('button', { name: 'Turn the dial' }).click();
      await page.locator('.dial[data-pending="false"]').first().waitFor();
      const lessonMoves = await timeMoves(page);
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

interface Move {
  readonly millis: number;
  /** Whether the result took more than one frame, because its run was not ready. */
  readonly wasComputed: boolean;
}

function getQuantile(moves: readonly Move[], fraction: number): number {
  const times = moves.map(({ millis }) => millis);
  return roundTo(quantile(times, fraction), 0);
}

function timeMoves(page: Page): Promise<Move[]> {
  return page.evaluate(async () => {
    const moves: Move[] = [];
    // React tracks the element's own setter, so only the prototype's causes a change.
    const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set;
    for (const input of document.querySelectorAll<HTMLInputElement>('.dial input')) {
      const start = Number(input.value);
      const targets = [...Array(Number(input.max) + 1).keys()]
        .filter((index) => index !== start)
        .sort((a, b) => Math.abs(b - start) - Math.abs(a - start));
      for (const index of [...targets, start]) {
        const before = performance.now();
        setValue?.call(input, String(index));
        input.dispatchEvent(new Event('input', { bubbles: true }));
        let frames = 0;
        do {
          await new Promise(requestAnimationFrame);
          frames += 1;
        } while (document.querySelector('.dial[data-pending="true"]') !== null);
        // Skip the return to the start, and a value that the dial refused because of its limit.
        if (index !== start && Number(input.value) === index)
          moves.push({ millis: performance.now() - before, wasComputed: frames > 1 });
      }
    }
    return moves;
  });
}
