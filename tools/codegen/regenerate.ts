/**
 * `npm run regenerate` rewrites the files that tests compare with the code, and formats them. It
 * prints each answer of a lesson or self-test that would change, and records it only with
 * `--accept`.
 */

import { spawnSync } from 'node:child_process';
import { type Program, toNodeArguments } from '../test/programs';

const TEST_FILES = [
  'tests/unit/scenario/format/format.test.ts',
  'tests/unit/cli/reference.test.ts',
  'tests/unit/explain/releaseTexts.test.ts',
  'tests/unit/scenario/shipped/shipped.test.ts',
  'tests/unit/scenario/labs/shippedLabs.test.ts',
  'tests/unit/cli/limitsPage.test.ts',
  'tests/compat/editionArchive',
  'tests/unit/content/questions/questions.test.ts',
  'tests/unit/features/pages/palette/labErrors.test.ts',
  'tests/unit/features/pages/palette/gestures.test.ts',
];
const TEST_NAMES = 'the reference|the list of shipped|JSON Schema|leaves the trace|recorded facts';
const WRITTEN_FILES = [
  'docs/cli-reference.md',
  'docs/scenario',
  'src/content/questions',
  'tools/build/labErrors.json',
  'docs/releases.md',
  'docs/limits.md',
];

const args = process.argv.slice(2);
const isAccepted = args.includes('--accept');

/** Returns the program's exit code. */
function run(program: Program, ...programArgs: string[]): number {
  const env = {
    ...process.env,
    ORRERY_NIGHTLY: '1',
    UPDATE: '1',
    ORRERY_ACCEPT: isAccepted ? '1' : '',
  };
  const { status } = spawnSync(process.execPath, toNodeArguments(program, programArgs), {
    env,
    stdio: 'inherit',
  });
  return status ?? 1;
}

if (args.some((arg) => arg !== '--accept')) {
  process.stderr.write('usage: npm run regenerate [-- --accept]\n');
  process.exit(2);
}
const testStatus = run('vitest', 'run', ...TEST_FILES, '-t', TEST_NAMES);
// The other files are written even when an answer is not accepted.
const formatStatus = run('biome', 'format', '--write', ...WRITTEN_FILES);
process.exitCode = testStatus || formatStatus;
