/** The state of the failure table's stage: its cells, the open one, and what the user can do. */

import { useEffect } from 'react';
import { useStore } from 'zustand';
import {
  type Cell,
  type CellResult,
  CHECKS,
  type Check,
  type Column,
  getCellKey,
} from '../../../diagnosis/failures/types';
import { type Orrery, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { SECOND } from '../../../sim/base/kernel/time';
import { changeView } from '../../../store/store';
import { type CellView, describeCell, describeSuccess } from './cellView';
import { countControlPlaneMachines } from './copyCluster';
import { countInstanceChoices } from './tableAddress';
import { hasStoryEnded, isAtCellEnding } from './tableRun';
import { askFailureQuestion, type FailureTexts, failureTexts } from './texts';
import { type CellPlay, useCellPlay } from './useCellPlay';
import {
  type CellResults,
  listCellsToFill,
  type OpenTable,
  useCellResults,
  useOpenTable,
} from './useFailureTable';
import { type Predictions, usePredictions } from './usePredictions';
import { type ShownColumns, useShownColumns } from './useShownColumns';
import { isBeforeClass, type TableMoves, useTableActivity } from './useTableActivity';
import { type TablePlace, useTableAddress } from './useTableAddress';

export interface TablePlay extends TablePlace, TableMoves {
  readonly texts: FailureTexts;
  readonly hasMachines: boolean;
  readonly maxCount: number;
  /** The share of the cells that are computed, or null if that has failed. */
  readonly progress: number | null;
  /** The open cell, unless it cannot tell anything. */
  readonly cell: Cell | null;
  readonly cellPlay: CellPlay;
  /** The cluster is still being copied for a cell, or for a clicker that does nothing until then. */
  readonly isWaiting: boolean;
  /** The open cell's question, or ''. */
  readonly question: string;
  /** Stands in for the ending of a cell whose check has worked, or is ''. */
  readonly success: string;
  readonly predicted: Predictions;
  readonly isInClass: boolean;
  readonly shown: ShownColumns;
  viewCell(cell: Cell): CellView;
}

export function useTablePlay(stage: Orrery): TablePlay {
  const page = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = failureTexts[lang];
  const isInClass = useOrreryState(isBeforeClass);
  const machineCount = useOrreryState(countControlPlaneMachines);
  const hasMachines = machineCount > 0;
  const maxCount = countInstanceChoices(machineCount);
  const place = useTableAddress(maxCount);
  const { address, goTo } = place;
  // A presenter may have opened another tab on the cell before.
  // biome-ignore lint/correctness/useExhaustiveDependencies: it runs for each new cell.
  useEffect(
    () => changeView(stage.store, { dock: 'failures' }),
    [stage, address.cell && getCellKey(address.cell)],
  );

  const { data: table, error: openError } = useOpenTable(page, stage, address.count, hasMachines);
  const isTelling = useStore(
    stage.store,
    (state) => state.request.playing !== null && !hasStoryEnded(state),
  );
  const isBusy = address.cell !== null && isTelling;
  const shown = useShownColumns(address, table?.plan);
  const { groupColumns } = shown;
  const cells = listCellsToFill(shown.columns);
  const { results, progress, error } = useCellResults(stage, table, address.cell, isBusy, cells);
  const predicted = usePredictions(address, table, results, isInClass, groupColumns);
  const isVoid = (it: Cell) =>
    describeCell(it, table?.plan, results, false, texts).state === 'void';
  const cell = address.cell && !isVoid(address.cell) ? address.cell : null;
  const skipsQuestion = address.isAnswered === true;
  const result = (cell && results[getCellKey(cell)]) ?? undefined;
  const decidedAt = findDecisionTime(table, result);
  const cellPlay = useCellPlay(stage, table, cell, {
    isHidden: cell !== null && (isInClass || skipsQuestion || !predicted.isShown(cell)),
    skipsQuestion,
    decidedAt,
    hasWorked: result?.kind === 'works',
  });
  const isUnannounced = isInClass && !skipsQuestion && (cellPlay.phase ?? 'asked') !== 'asked';
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the start of the story matters.
  useEffect(() => {
    if (isUnannounced) goTo({ ...address, isAnswered: true });
  }, [isUnannounced]);

  const outage = cell && table?.plan.outages[cell.column];
  const counts = outage && {
    stoppedCount: outage.stop.length,
    instanceCount: outage.instanceCount,
  };
  const asked = cell && counts && { ...cell, ...counts };
  const question = asked ? askFailureQuestion(asked, lang) : '';
  const isAtEnding = useStore(stage.store, (state) =>
    isAtCellEnding(state, table?.plan, decidedAt),
  );
  const hasEnded = isAtEnding && cellPlay.phase === 'ended';
  const success = asked && hasEnded ? describeSuccess(asked, result, lang) : '';
  const isLoading = table === undefined && openError === null;
  const moves = useTableActivity({
    ...{ stage, address, groupColumns, cellPlay, question, isVoid, goTo },
    predict: predicted.predict,
    isLoading,
    showsSuccess: success !== '',
    isFirstFailure: cell !== null && findFirstFailure(results, cell.column) === cell.check,
    result,
  });

  return {
    ...place,
    ...moves,
    ...{ texts, hasMachines, maxCount, cell, cellPlay, question, predicted, isInClass },
    shown,
    success,
    isWaiting: isLoading && (cell !== null || isInClass),
    progress: (openError ?? error) ? null : progress,
    viewCell(other) {
      const isOpen = cell !== null && getCellKey(other) === getCellKey(cell);
      const shows = isOpen ? cellPlay.showsAnswer : predicted.isShown(other);
      return describeCell(other, table?.plan, results, shows, texts);
    },
  };
}

function findFirstFailure(results: CellResults, column: Column): Check | undefined {
  return CHECKS.find((check) => results[getCellKey({ column, check })]?.kind === 'fails');
}

function findDecisionTime(table: OpenTable | undefined, result: CellResult | undefined): number {
  if (!table || !result || !('seconds' in result)) return Number.POSITIVE_INFINITY;
  return table.plan.checkAt + result.seconds * SECOND;
}
