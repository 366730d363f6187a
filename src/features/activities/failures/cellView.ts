/** Decides what a cell of the failure table shows. */

import { isAppColumn } from '../../../diagnosis/failures/appColumns';
import {
  type Cell,
  type CellResult,
  getCellKey,
  getPlannedCheck,
  type TablePlan,
} from '../../../diagnosis/failures/types';
import type { Lang } from '../../../i18n/text';
import type { FailureQuestion } from '../../session/saved-work/failureMiss';
import { describeOutage, type FailureTexts, failureTexts } from './texts';
import type { CellResults } from './useFailureTable';

export interface CellView {
  /** A cell that is `void` cannot tell anything, and does not open. */
  readonly state: 'hidden' | 'computing' | 'yes' | 'late' | 'no' | 'void';
  readonly sign: string;
  readonly description: string;
}

/** From this duration on, a cell shows its time also if the outage has added nothing to it. */
const LONG_SECONDS = 90;

export function describeCell(
  cell: Cell,
  plan: TablePlan | undefined,
  results: CellResults,
  isShown: boolean,
  texts: FailureTexts,
): CellView {
  const reason = plan && findVoidReason(cell, plan, results, texts);
  if (reason) return { state: 'void', sign: '–', description: reason };
  if (!isShown) return { state: 'hidden', sign: '?', description: texts.notTried };
  const result = results[getCellKey(cell)];
  if (result === undefined) return { state: 'computing', sign: '…', description: texts.computing };
  return describeResult(cell, result, texts);
}

function findVoidReason(
  { column, check }: Cell,
  plan: TablePlan,
  results: CellResults,
  texts: FailureTexts,
): string | null {
  const planned = getPlannedCheck(plan, { column, check });
  if ('missing' in planned) return texts.missing[planned.missing];
  if (plan.outages[column] === undefined) return texts.notRunning;
  const { kind } = results[getCellKey({ column, check })] ?? {};
  if (kind === 'failsAnyway' || kind === 'notStopped') return texts[kind];
  // A column of the app may try the check on another pod or workload than the first column does.
  if (isAppColumn(column)) return null;
  const usual = results[getCellKey({ column: 'nothing', check })];
  return column !== 'nothing' && usual?.kind === 'fails' ? texts.failsAnyway : null;
}

function describeResult(
  { column, check }: Cell,
  result: CellResult,
  texts: FailureTexts,
): CellView {
  if (result.kind === 'fails') return { state: 'no', sign: '×', description: texts.no };
  if (result.kind !== 'works') return { state: 'void', sign: '–', description: texts.failsAnyway };
  const { seconds, isDelayed } = result;
  const isLong = seconds >= LONG_SECONDS;
  // The users' time is how long they were watched, unless they had to wait.
  if (!isDelayed && (!isLong || check === 'users'))
    return { state: 'yes', sign: '✓', description: texts.yes };
  const duration = formatDuration(seconds, texts);
  if (check === 'users')
    return { state: 'late', sign: duration, description: texts.app.servedAgain(duration) };
  // Replacing a lost node's pods always takes minutes.
  const isUsual = isLong && (check === 'lost-node' || !isAppColumn(column));
  return { state: isUsual ? 'yes' : 'late', sign: duration, description: texts.yesAfter(duration) };
}

function formatDuration(seconds: number, texts: FailureTexts): string {
  return seconds >= LONG_SECONDS ? texts.minutes(Math.round(seconds / 60)) : texts.seconds(seconds);
}

/**
 * Returns '' unless the check has worked. The story's own ending is then about other work, which
 * would read as a no, and tell of other cells.
 */
export function describeSuccess(
  question: FailureQuestion,
  result: CellResult | undefined,
  lang: Lang,
): string {
  if (result?.kind !== 'works') return '';
  const texts = failureTexts[lang];
  const hasRecovered = question.check === 'users' && result.isDelayed;
  const tell = hasRecovered ? texts.app.recovered : texts.successes[question.check];
  const success = tell(formatDuration(result.seconds, texts));
  return question.column === 'nothing' ? success : `${describeOutage(question, lang)} ${success}`;
}

/** Returns undefined unless the cell shows an answer that was predicted. */
export function isPredictionRight(
  { state }: CellView,
  works: boolean | undefined,
): boolean | undefined {
  if (works === undefined || !['yes', 'late', 'no'].includes(state)) return undefined;
  return works === (state !== 'no');
}
