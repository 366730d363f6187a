/** `npm run regenerate` rewrites the files that tests compare with the code, and formats them. */

import { spawnSync } from 'node:child_process';
import { type Program, toNodeArguments } from '../test/programs';

const TEST_FILES = [
  'tests/unit/scenario/format.test.ts',
  'tests/unit/explain/releaseTexts.test.ts',
  'tests/unit/scenario/shipped',
  'tests/compat/stepIds',
  'tests/unit/features/review/questions.test.ts',
  'tests/unit/features/palette/labErrors.test.ts',
];
const TEST_NAMES = 'the reference|the list of shipped|JSON Schema|leaves the trace|recorded facts';
const WRITTEN_FILES = [
  'docs/scenario',
  'src/features/review/questions',
  'tools/build/labErrors.json',
  'docs/releases.md',
];

function run(program: Program, ...args: string[]): void {
  const env = { ...process.env, ORRERY_FULL: '1', UPDATE: '1' };
  const { status } = spawnSync(process.execPath, toNodeArguments(program, args), {
    env,
    stdio: 'inherit',
  });
  if (status !== 0) process.exit(status ?? 1);
}

run('vitest', 'run', ...TEST_FILES, '-t', TEST_NAMES);
run('biome', 'format', '--write', ...WRITTEN_FILES);
