import { expect, test } from 'vitest';
import { findContentTests } from '../../../tools/test/contentTests';
import { listTestFiles } from '../../../tools/test/testFiles';
import { sampleSweep } from '../../support/sampleSweep';

const CASES = [...'abcdefghijkl'];

function listPlayed(env: NodeJS.ProcessEnv, cases = CASES): string[] {
  const sample = sampleSweep('letters', cases, 4, env);
  return cases.filter((letter) => !sample(letter).skip);
}

test('consecutive seeds share all cases evenly', () => {
  const samples = ['7', '8', '9', '10'].map((seed) => listPlayed({ ORRERY_SEED: seed }));
  expect(samples.map(({ length }) => length)).toEqual([3, 3, 3, 3]);
  expect(samples.flat().sort()).toEqual(CASES);
});

test('the default sample is that of seed 1, in whatever order a folder lists its files', () => {
  expect(listPlayed({}, CASES.toReversed()).sort()).toEqual(listPlayed({ ORRERY_SEED: '1' }));
});

test('a short sweep still plays a case', () => {
  expect(listPlayed({}, ['a', 'b'])).toHaveLength(1);
});

test.each([{ ORRERY_FULL: '1' }, { ORRERY_SAMPLE: 'off' }])('%j plays every case', (env) => {
  expect(listPlayed(env)).toEqual(CASES);
});

test('a mistyped seed is an error, and not an empty sample', () => {
  expect(() => listPlayed({ ORRERY_SEED: 'x' })).toThrow('must be a whole number, not "x"');
});

test.each(['cloud', 'pending-pods', 'be-member-log', 'new-user'])(
  'test:one selects %s by its whole id, in files that exist',
  (id) => {
    const args = findContentTests(id)?.vitest ?? [];
    for (const file of args.slice(0, -1)) expect(listTestFiles('all').join()).toContain(file);
    const title = new RegExp(args.at(-1)?.replace('--testNamePattern=', '') ?? '');
    expect([`'${id}' fits`, `${id}-2`, `a-${id}`].map((it) => title.test(it))).toEqual([
      true,
      false,
      false,
    ]);
  },
);

test.each(['', '..', 'clod'])('test:one rejects the id "%s"', (id) => {
  expect(findContentTests(id)).toBeNull();
});
