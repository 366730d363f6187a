import { expect, test } from 'vitest';
import { runBenchCommand } from '../../../tools/bench/bench';
import { compareResults } from '../../../tools/bench/compare';

test('compares the medians of the metrics that both sides report', () => {
  const before = [10, 90, 20].map((ms) => ({ ms, 'exit code': '1', growth: 0, removed: 1 }));
  const after = [5, 4, 50].map((ms) => ({ ms, 'exit code': '0', growth: 2, added: 1 }));
  expect(compareResults(before, after)).toEqual({
    ms: '20 → 5 (× 0.25)',
    'exit code': '1 → 0',
    growth: '0 → 2',
  });
});

test.each([
  [['compare'], 'Usage: compare COMMIT'],
  [['compare', 'no-such-commit'], '"no-such-commit" is not a commit'],
  [['compare', 'HEAD', 'rollout', '20'], 'there is no benchmark "20"'],
])('refuses %j', async (args, message) => {
  const printed: string[] = [];
  const io = { out: () => {}, err: (text: string) => printed.push(text) };
  expect(await runBenchCommand(args, io as never)).toBe(2);
  expect(printed.join('')).toContain(message);
});
