import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { History } from '../../../../src/player/history';
import { createTraceSerializer } from '../../../../src/sim/base/kernel/json';
import { testEveryRun } from './everyRun';
import { getBranchLetters, getCachedRun, SEEDS, SHIPPED } from './shipped';

const FILE = 'tests/unit/scenario/hashes.json';
const UPDATE_HINT = `The traces of shipped scenarios have changed. Links that carry a fingerprint will say so to their readers.
If the change is meant (a corrected rule, an edited scenario), renew the file and commit it with the change:
  npm run regenerate
Where a released rule has changed, raise ENGINE in src/protocols/link/link.ts as well.
If it is not, something in the engine depends on what it should not depend on.`;

function hashTrace(history: History): string {
  // Node's SHA-256 is faster than the page's, which the browser determinism test checks against the
  // same file.
  const hash = createHash('sha256');
  const serialize = createTraceSerializer();
  for (const event of history.iterateEvents()) hash.update(`${serialize(event)}\n`);
  return hash.digest('hex');
}

const getRunName = (id: string, letter: string) => (letter === 'A' ? id : `${id} ${letter}`);

const readHashes = () => JSON.parse(readFileSync(FILE, 'utf8'));

const RUNS = SHIPPED.flatMap((scenario) =>
  getBranchLetters(scenario).map((letter) => ({
    name: getRunName(scenario.id, letter),
    scenario,
    letter,
  })),
);

function renewHashes(): void {
  const hashes = RUNS.map(({ name, scenario, letter }) => [
    name,
    Object.fromEntries(
      [...new Set([...SEEDS, scenario.seed])].map((seed) => [
        seed,
        hashTrace(getCachedRun(scenario, seed).branchOf(letter)),
      ]),
    ),
  ]);
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(hashes), null, 2)}\n`);
}

test('the list of shipped traces has every scenario and branch', () => {
  if (process.env.UPDATE === '1') renewHashes();
  expect(RUNS.map(({ name }) => name).sort(), UPDATE_HINT).toEqual(
    Object.keys(readHashes()).sort(),
  );
}, 900_000);

testEveryRun('leaves the trace whose hash is committed', ({ scenario, seed, branchOf }) => {
  for (const letter of getBranchLetters(scenario))
    expect(hashTrace(branchOf(letter)), UPDATE_HINT).toBe(
      readHashes()[getRunName(scenario.id, letter)]?.[seed],
    );
});
