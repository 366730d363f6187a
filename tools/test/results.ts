/** Keeps the results of each suite's last run, with the duration of every test file. */

import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SectionResult } from './report';

export const RESULTS_DIR = 'node_modules/.cache/orrery/results';

export function saveResults(suite: string, results: readonly SectionResult[]): void {
  mkdirSync(RESULTS_DIR, { recursive: true });
  writeFileSync(getPath(suite), JSON.stringify(results, null, 2));
}

/** A suite that ended without results, as after a crash, counts as one failure. */
export function readResults(suite: string): readonly SectionResult[] {
  try {
    return JSON.parse(readFileSync(getPath(suite), 'utf8'));
  } catch {
    return [{ title: `the suite "${suite}"`, passed: 0, failed: 1, failures: ['it did not end'] }];
  }
}

export function forgetResults(suite: string): void {
  rmSync(getPath(suite), { force: true });
}

function getPath(suite: string): string {
  return join(RESULTS_DIR, `${suite}.json`);
}
