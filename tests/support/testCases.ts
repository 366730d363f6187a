import { test } from 'vitest';
import { nightlyUnless } from './nightly';

/** Like `test.each`, but the cases for which `runsInCi` is false are left to the nightly job. */
export function testCases<Case>(
  cases: readonly Case[],
  runsInCi: (testCase: Case, index: number) => boolean,
) {
  return (title: string, body: (...args) => unknown): void => {
    for (const [index, testCase] of cases.entries())
      test.each([testCase])(title, nightlyUnless(runsInCi(testCase, index)), body);
  };
}
