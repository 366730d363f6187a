/** Divides the Vitest files among the suites. Each file is in exactly one of the three sets. */

import { readdirSync, readFileSync } from 'node:fs';

/** `all` is `fast` and `slow`. The package's tests need the whole build, so they run only by name. */
export type FileSet = 'fast' | 'slow' | 'package' | 'all';

export const TEST_FILES: readonly string[] = readdirSync('tests', {
  recursive: true,
  encoding: 'utf8',
})
  .map((file) => `tests/${file.replaceAll('\\', '/')}`)
  .filter((file) => /\.test\.tsx?$/.test(file));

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

function getSet(file: string): FileSet {
  if (file.startsWith('tests/package/')) return 'package';
  return SLOW_FILES.includes(file) ? 'slow' : 'fast';
}
