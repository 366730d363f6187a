import { afterEach, expect, test, vi } from 'vitest';
import { chooseNode } from '../../../tools/test/programs';

afterEach(() => vi.unstubAllEnvs());

test('only the slow suites get the faster Node, without the flags that it rejects', () => {
  vi.stubEnv('ORRERY_FASTER_NODE', '/opt/node24');
  expect(chooseNode(true).path).toBe('/opt/node24');
  expect(chooseNode(true).flags.join(' ')).not.toContain('--interrupt-budget');
  expect(chooseNode(false).path).toBe(process.execPath);
});

test('an empty setting keeps the running Node', () => {
  vi.stubEnv('ORRERY_FASTER_NODE', '');
  expect(chooseNode(true).path).toBe(process.execPath);
});
