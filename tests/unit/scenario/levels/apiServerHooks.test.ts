import { expect, test } from 'vitest';
import { openLevel } from '../../../support/levels';

test.each([
  ['pass', 200, ['missed', 'passed', 'unreached']],
  ['unauthorized', 401, ['rejected', 'unreached', 'unreached']],
  ['forbidden', 403, ['missed', 'overruled', 'unreached']],
])('an unknown token that is answered with %s gets %i', async (move, code, stages) => {
  const { turns, frames } = await (await openLevel('be-apiserver-access')).play([move]);
  expect(turns[0]?.requests).toEqual([`GET …/secrets/db-password ${code}`]);
  expect(frames.at(-1)?.picture).toMatchObject({ requests: [{ user: '', code, stages }] });
});

test('a harmless pod that the student denies gets 403', async () => {
  const level = await openLevel('be-apiserver-access', 2);
  const { turns } = await level.play(['unauthorized', 'pass', 'pass', 'deny']);
  expect(turns.at(-1)).toMatchObject({ componentChoice: 'admit', requests: ['POST …/pods 403'] });
});

test('a stale update that is stored undoes the change before it', async () => {
  const { frames } = await (await openLevel('be-apiserver-conflict')).play(['store']);
  expect(frames.at(-1)?.picture).toMatchObject({
    stored: { data: { color: 'red', size: 'large' } },
    updates: [
      { user: 'ann', undone: [] },
      { user: 'bob', changes: ['size: large'], undone: [expect.stringMatching(/^color/)] },
    ],
  });
});
