import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { History } from '../../../src/player/history';
import { createTraceSerializer } from '../../../src/sim/kernel/json';
import { getBranchLetters, getCachedRun, getTestSeeds, SEEDS, SHIPPED } from './shipped';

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

test('every shipped scenario leaves the trace whose hash is committed', () => {
  const hashes = Object.fromEntries(
    SHIPPED.flatMap((scenario) =>
      getBranchLetters(scenario).map((letter) => [
        getRunName(scenario.id, letter),
        Object.fromEntries(
          getTestSeeds(scenario)
            .filter((seed) => SEEDS.includes(seed))
            .map((seed) => {
              const history = getCachedRun(scenario, seed).branchOf(letter);
              return [seed, history === null ? '' : hashTrace(history)];
            }),
        ),
      ]),
    ),
  );
  if (process.env.UPDATE === '1') writeFileSync(FILE, `${JSON.stringify(hashes, null, 2)}\n`);
  const committed = JSON.parse(readFileSync(FILE, 'utf8'));
  const names = SHIPPED.flatMap((scenario) =>
    getBranchLetters(scenario).map((letter) => getRunName(scenario.id, letter)),
  );
  expect(names.sort(), UPDATE_HINT).toEqual(Object.keys(committed).sort());
  // Only the full run plays every seed of every scenario; those that ran must match.
  expect(committed, UPDATE_HINT).toMatchObject(hashes);
}, 900_000);
