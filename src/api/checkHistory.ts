import { checkKeys } from '../sim/databases/checker/checkHistory';
import { parseHistories, parseHistoryFile } from '../sim/databases/checker/parseHistory';
import { DEFAULT_SEARCH_BUDGET } from '../sim/databases/checker/search';
import { checkInteger, toProblem } from './arguments';
import { OrreryError } from './error';
import type { HistoryOptions, HistoryResult } from './types';

/**
 * Checks histories of register operations for linearizability, and returns a result for each.
 * `history` is the text of a JSON file or of a Jepsen history, or parsed JSON.
 */
export function checkHistory(
  history: string | object,
  options: HistoryOptions = {},
): HistoryResult[] {
  const budget = checkInteger('budget', options.budget ?? DEFAULT_SEARCH_BUDGET, 1);
  const parsed = typeof history === 'string' ? parseHistoryFile(history) : parseHistories(history);
  if ('problems' in parsed)
    throw new OrreryError('the history is invalid', parsed.problems.map(toProblem));
  return parsed.histories.map((recorded, i) => {
    const { initial = recorded.initial } = options;
    const keys = checkKeys({ ...recorded, initial }, { budget });
    const violatingKeys = keys.flatMap(({ key, linearizable }) => (linearizable ? [] : key));
    const isUnknown = keys.some(({ linearizable }) => linearizable === 'unknown');
    return {
      id: recorded.id ?? `history ${i + 1}`,
      verdict:
        violatingKeys.length > 0 ? 'not-linearizable' : isUnknown ? 'unknown' : 'linearizable',
      violatingKeys,
    };
  });
}
