/**
 * `npm run recordings [-- ID…]` regenerates the text snapshots of lessons, stories and self-tests
 * in tests/recordings, by running their tests in update mode.
 */

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { toNodeArguments } from '../test/programs';

/** The test that writes each folder. */
const TEST_FILES = {
  lessons: 'tests/unit/scenario/shipped/shipped.test.ts',
  stories: 'tests/recordings/stories.test.tsx',
  'first-hour': 'tests/recordings/firstHour.test.tsx',
  'self-tests': 'tests/recordings/selfTests.test.ts',
};
const INVENTORY_TEST = 'tests/recordings/inventory.test.ts';

function isRecorded(id: string): boolean {
  return Object.keys(TEST_FILES).some((folder) =>
    existsSync(`tests/recordings/${folder}/${id}.txt`),
  );
}

const ids = process.argv.slice(2);
if (ids.some((id) => !/^[a-z\d][a-z\d-]*$/.test(id))) {
  process.stderr.write('usage: npm run recordings [-- ID…]\n');
  process.exit(2);
}
const files = [...Object.values(TEST_FILES), ...(ids.length === 0 ? [INVENTORY_TEST] : [])];
const titles =
  ids.length === 0
    ? 'matches its recording$|has no recording left over'
    : `(^| )(${ids.join('|')}) matches its recording$`;
const { status } = spawnSync(
  process.execPath,
  toNodeArguments('vitest', ['run', ...files, '-t', titles]),
  { env: { ...process.env, ORRERY_RENEW_RECORDINGS: '1' }, stdio: 'inherit' },
);
const unknown = status === 0 ? ids.filter((id) => !isRecorded(id)) : [];
for (const id of unknown)
  process.stderr.write(`"${id}" is no lesson, story, part of the first hour or self-test topic\n`);
process.exitCode = unknown.length > 0 ? 2 : (status ?? 1);
