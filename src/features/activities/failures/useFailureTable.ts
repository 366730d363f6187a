/** Copies the user's cluster to the table's stage, and fills the table cell by cell. */

import { useState } from 'react';
import {
  type Cell,
  type CellResult,
  CHECKS,
  COLUMNS,
  type Column,
  getCellKey,
  type TablePlan,
} from '../../../diagnosis/failures/types';
import { type AsyncResult, useAsync } from '../../../hooks/useAsync';
import type { Orrery } from '../../../hooks/useOrrery';
import type { RunInput } from '../../../scenario/format/types';
import { isCanceled } from '../../../store/logError';
import type { Session } from '../../../store/services/session';
import { copyCluster } from './copyCluster';
import { showCluster } from './tableRun';

export interface OpenTable {
  readonly input: RunInput;
  readonly plan: TablePlan;
  readonly stoppedCount: number;
}

export type CellResults = Readonly<Record<string, CellResult>>;

/** The column `nothing` is shown without a prediction. A lost node's row takes the longest. */
export function listCellsToFill(columns: readonly Column[]): Cell[] {
  return CHECKS.flatMap((check) => columns.map((column) => ({ check, column }))).toSorted(
    (a, b) =>
      Number(a.column !== 'nothing') - Number(b.column !== 'nothing') ||
      Number(a.check === 'lost-node') - Number(b.check === 'lost-node'),
  );
}

export function useOpenTable(
  page: Orrery,
  stage: Orrery,
  count: number,
  hasMachines: boolean,
): AsyncResult<OpenTable | undefined> {
  return useAsync(
    async (signal) => {
      const input = await copyCluster(page, count, signal);
      await showCluster(stage, input);
      await stage.session.waitUntilSettled();
      signal.throwIfAborted();
      const stoppedCount = hasMachines ? count : 1;
      const plan = await stage.session.query('failurePlan', { stoppedCount });
      return { input, plan, stoppedCount };
    },
    [page, stage, count, hasMachines],
  );
}

/** `wanted` comes first. While `isBusy`, the other `cells` wait, so that its story plays smoothly. */
export function useCellResults(
  { session }: Orrery,
  table: OpenTable | undefined,
  wanted: Cell | null,
  isBusy: boolean,
  cells: readonly Cell[] = listCellsToFill(COLUMNS),
): { readonly results: CellResults; readonly progress: number; readonly error: Error | null } {
  const [known, setKnown] = useState<{ table?: OpenTable; results: CellResults }>({ results: {} });
  const results = known.table === table ? known.results : {};
  const queue = [...(wanted ? [wanted] : []), ...(isBusy ? [] : cells)];
  const isKnown = (it: Cell) => getCellKey(it) in results;
  const { column, check } = queue.find((it) => !isKnown(it)) ?? {};
  const { error } = useAsync(
    async (signal) => {
      if (table === undefined || column === undefined || check === undefined) return;
      const cell = { column, check };
      const result = await queryCell(session, table, cell, signal);
      signal.throwIfAborted();
      setKnown((last) => ({
        table,
        results: { ...(last.table === table && last.results), [getCellKey(cell)]: result },
      }));
    },
    [session, table, column, check],
  );
  const progress = cells.length === 0 ? 0 : cells.filter(isKnown).length / cells.length;
  return { results, progress, error };
}

/** Opening a cell cancels the queries that wait. The worker computes on, so asking again is free. */
async function queryCell(
  session: Session,
  { stoppedCount }: OpenTable,
  cell: Cell,
  signal: AbortSignal,
): Promise<CellResult> {
  for (;;) {
    try {
      return await session.query('failureCell', { stoppedCount, cell });
    } catch (error) {
      if (!isCanceled(error) || signal.aborted) throw error;
      await session.waitUntilSettled();
    }
  }
}
