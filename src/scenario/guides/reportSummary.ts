/**
 * Counts the results of a test run of a guide (see `rehearse.ts`) by kind and status. Check scripts
 * determine a student's grade and commands do not, so they are counted separately.
 */

import type { ReportEntry, ReportSummary, StatusCounts } from './types';

export function summarizeReport(entries: readonly ReportEntry[]): ReportSummary {
  const countKind = (kind: ReportEntry['kind']): StatusCounts => {
    const ofKind = entries.filter((entry) => entry.kind === kind);
    const count = (status: ReportEntry['status']) =>
      ofKind.filter((entry) => entry.status === status).length;
    return {
      total: ofKind.length,
      ok: count('ok'),
      failed: count('failed'),
      unsimulated: count('unsimulated'),
      skipped: count('skipped'),
    };
  };
  return {
    checks: countKind('check'),
    commands: countKind('command'),
    setups: countKind('setup'),
    questions: countKind('question'),
    checksWithoutWork: entries.filter(({ passesWithoutWork }) => passesWithoutWork).length,
    blocksWithoutCommand: countKind('block').total,
  };
}

export function hasNoFailure({ failed, unsimulated }: StatusCounts): boolean {
  return failed + unsimulated === 0;
}

export function hasFailedEntry(entries: readonly ReportEntry[]): boolean {
  return entries.some(({ status }) => status === 'failed' || status === 'unsimulated');
}

/** Whether each command needs a person, as for a placeholder, so that the run has tested none. */
export function skipsEveryCommand({ commands }: ReportSummary): boolean {
  return commands.total > 0 && commands.skipped === commands.total;
}
