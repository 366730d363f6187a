import { expect, test, vi } from 'vitest';
import { deferSession } from '../../../src/app/deferredSession';
import type { Session } from '../../../src/store/services/session';

function setUp() {
  const real = { open: vi.fn(), pause: vi.fn(), query: async () => 'answer' };
  const create = vi.fn(() => real as unknown as Session);
  const load = vi.fn(async () => create);
  return { real, create, load, ...deferSession(load) };
}

test('a page without a run does not load the session', async () => {
  const { session, load } = setUp();
  session.pause();
  session.close();
  await session.waitUntilSettled();
  expect(load).not.toHaveBeenCalled();
});

test('an early call waits for the session, and later ones reach it immediately', async () => {
  const { session, prepare, real, create } = setUp();
  const [answer] = await Promise.all([session.query('fingerprint', {}), prepare()]);
  expect(answer).toBe('answer');
  expect(create).toHaveBeenCalledOnce();
  session.pause();
  expect(real.pause).toHaveBeenCalledOnce();
  expect({ ...session }).toEqual(real);
});

test('a failed download can be tried again', async () => {
  const { session, prepare, load } = setUp();
  load.mockRejectedValueOnce(new Error('no network'));
  await expect(prepare()).rejects.toThrow('no network');
  expect(await session.query('fingerprint', {})).toBe('answer');
});
