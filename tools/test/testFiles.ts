/** Divides the test files among the suites. Each Vitest file is in exactly one of the three sets. */

import { readdirSync, readFileSync } from 'node:fs';

/** `all` is `fast` and `slow`. The package's tests need the whole build, so they run only by name. */
export type FileSet = 'fast' | 'slow' | 'package' | 'all';

const FILES = readdirSync('tests', { recursive: true, encoding: 'utf8' }).map(
  (file) => `tests/${file.replaceAll('\\', '/')}`,
);
const TEST_FILES = FILES.filter((file) => /\.test\.tsx?$/.test(file));

/** The files that `npm test` leaves out, slowest first. */
export const SLOW_FILES: readonly string[] = readFileSync('tests/slowFiles.txt', 'utf8')
  .split(/\r?\n/)
  .filter((line) => line !== '' && !line.startsWith('#'));

export function listTestFiles(set: string): string[] {
  if (!['fast', 'slow', 'package', 'all'].includes(set))
    throw new Error(`ORRERY_FILES must be fast, slow, package or all, not "${set}"`);
  return TEST_FILES.filter((file) =>
    set === 'all' ? getSet(file) !== 'package' : getSet(file) === set,
  );
}

/** The browser files that may tag a test `@smoke`. Playwright compiles every file that it is given. */
export function listJourneyFiles(): string[] {
  return FILES.filter(
    (file) => /\.spec\.tsx?$/.test(file) && /smoke/i.test(readFileSync(file, 'utf8')),
  );
}

function getSet(file: string): FileSet {
  if (file.startsWith('tests/package/')) return 'package';
  return SLOW_FILES.includes(file) ? 'slow' : 'fast';
}
