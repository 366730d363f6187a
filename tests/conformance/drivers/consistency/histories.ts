import { checkHistory } from '../../../../src/sim/databases/checker/checkHistory';
import { parseHistories } from '../../../../src/sim/databases/checker/parseHistory';
import type { OperationHistory } from '../../../../src/sim/databases/checker/types';
import { checkSequential as judgeSequential } from '../../../../tools/fuzz/sequential';
import { compareLoosely } from '../compare';
import type { CaseFailure, Driver } from '../types';

interface Expected {
  readonly linearizable: boolean;
  readonly violatingKeys?: readonly string[];
  readonly sequential?: boolean;
  readonly anomalies?: Readonly<Record<string, readonly number[]>>;
  readonly staleness?: readonly unknown[];
}

const BUDGET = 2_000_000;

/**
 * Checks one history by search and, where its values are unique, by zones. The verdict must match
 * the expectation exactly.
 */
export const checkHistoryCase: Driver = (testCase) => {
  const parsed = parseHistories(testCase);
  if ('problems' in parsed) {
    const [{ path, message } = { path: '', message: '' }] = parsed.problems;
    throw new Error(`${path}: ${message}`);
  }
  const [history] = parsed.histories;
  if (history === undefined) throw new Error('no history');
  // The README gives the shape.
  const expected = testCase.expect as Expected;
  return (
    checkWithEngine(history, expected, 'auto') ??
    checkWithEngine(history, expected, 'search') ??
    checkSequential(history, expected)
  );
};

function checkWithEngine(
  history: OperationHistory,
  { linearizable, violatingKeys, anomalies, staleness }: Expected,
  engine: 'auto' | 'search',
): CaseFailure | null {
  const verdict = checkHistory(history, { engine, budget: BUDGET });
  const compareField = (what: string, expected: unknown, found: unknown) =>
    expected === undefined ? null : compareLoosely(`${what}, engine ${engine}`, expected, found);
  return (
    compareField('linearizable', linearizable, verdict.linearizable) ??
    compareField(
      'violatingKeys',
      violatingKeys && [...violatingKeys].sort(),
      verdict.violatingKeys,
    ) ??
    compareField('anomalies', anomalies, verdict.anomalies) ??
    compareField('staleness', staleness, verdict.staleness)
  );
}

function checkSequential(history: OperationHistory, { sequential }: Expected): CaseFailure | null {
  if (sequential === undefined) return null;
  // The vectors contain longer histories than the page allows, so lift the limit.
  const found = judgeSequential(history, { budget: BUDGET, maxOps: history.ops.length });
  return compareLoosely(
    `sequential${found.reason === null ? '' : `, ${found.reason}`}`,
    sequential,
    found.sequential,
  );
}
