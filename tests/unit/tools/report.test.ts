import { expect, test } from 'vitest';
import { formatTimes, formatTotals, hasFailed, Report } from '../../../tools/test/report';
import { readResults } from '../../../tools/test/results';

function runSections(isBrief: boolean): string {
  let output = '';
  const report = new Report(isBrief, (text) => {
    output += text;
  });
  const [lint, unit, browser] = ['lint', 'unit', 'browser'].map((it) => report.addSection(it));
  browser?.skip('the build failed');
  unit?.print('expected 1 to be 2\n');
  unit?.finish(
    { passed: 8, failed: 1, skipReasons: ['no helm', 'too long'], failures: ['a.test.ts › adds'] },
    3.4,
  );
  lint?.print('checked 5 files\n');
  lint?.finish({ passed: 1, failed: 0, skipReasons: ['too long'] }, 1);
  return output + formatTotals(report.listResults());
}

test('a brief report has a line for each section in order, failures in full, and the totals last', () => {
  expect(runSections(true)).toBe(`✓ lint (1 s)
✕ unit: 1 of 9 tests (3 s)
expected 1 to be 2
- browser: skipped, because the build failed

unit: 1 failed, see above
  a.test.ts › adds
3 skipped
     2  too long
     1  no helm
9 passed, 1 failed
`);
});

test('the other reports have the output of every step', () => {
  expect(runSections(false)).toMatch(
    /checked 5 files\n.*expected 1 to be 2\n.*\n9 passed, 1 failed\n$/s,
  );
});

test('a section lists its slowest files, slowest first', () => {
  let output = '';
  const report = new Report(true, (text) => {
    output += text;
  });
  const fileSeconds = { 'a.test.ts': 0.5, 'b.test.ts': 12, 'c.test.ts': 0.1, 'd.test.ts': 3 };
  report.addSection('unit').finish({ passed: 4, failed: 0, fileSeconds });
  expect(output).toBe(`✓ unit: 4 tests
    12.0 s  b.test.ts
     3.0 s  d.test.ts
     0.5 s  a.test.ts
`);
});

test('the times name each section that has run', () => {
  const report = new Report(false, () => {});
  report.addSection('lint').finish({ passed: 1, failed: 0 }, 7.2);
  report.addSection('unit').finish({ passed: 1, failed: 0 }, 119.6);
  report.addSection('browser').skip('the build failed');
  expect(formatTimes(report.listResults())).toBe('\n         7 s  lint\n   2 min 0 s  unit\n');
});

test('a suite that left no results fails the totals', () => {
  const results = [{ title: 'lint', passed: 1, failed: 0 }, ...readResults('crashed')];
  expect(hasFailed(results)).toBe(true);
  expect(formatTotals(results)).toMatch(/\n1 passed, 1 failed\n$/);
});
