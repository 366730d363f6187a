import { expect, test } from 'vitest';
import { isTalk } from '../../../src/protocols/talk';

test.each([
  { target: 'https://example.org/' },
  { target: '#/live/token' },
  { kind: 'lesson' },
  { minutes: -1 },
  { minutes: '3' },
  { title: {} },
  { from: 'a&t=1s' },
  { seed: -1 },
  { seed: '1&a=x' },
])('a part with %j is rejected', (change) => {
  const part = { kind: 'moment', target: '#/s/rollout?t=3s', minutes: 3 };
  expect(isTalk({ version: 1, title: '', parts: [part] })).toBe(true);
  expect(isTalk({ version: 1, title: '', parts: [{ ...part, ...change }] })).toBe(false);
});
