import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { sampleSweep } from '../../support/sampleSweep';

const LONG_JOURNEYS = readFileSync('tests/e2e/longJourneys.txt', 'utf8')
  .split(/\r?\n/)
  .filter((line) => line !== '' && !line.startsWith('#'));

const sample = sampleSweep('long journeys', LONG_JOURNEYS, 6);

/** Returns why a test is left out, or null if it is played. `titlePath` begins with its file. */
export function findSkipReason([file = '', ...titles]: readonly string[]): string | null {
  const name = [basename(file), ...titles.filter((title) => title !== '')].join(' › ');
  return LONG_JOURNEYS.includes(name) ? (sample(name).meta?.skipReason ?? null) : null;
}
