/** Keeps the predictions of the failure table, and sends a wrong one to Review. */

import { useEffect, useState } from 'react';
import { isAppColumn } from '../../../diagnosis/failures/appColumns';
import { type Cell, type Column, getCellKey } from '../../../diagnosis/failures/types';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useStored } from '../../../hooks/useStored';
import { getWorkKey, isOwnWork } from '../../../store/shownWork';
import { updateStored } from '../../../store/storage/storage';
import { formatFailureMiss } from '../../session/saved-work/failureMiss';
import { recordResult } from '../../session/saved-work/testResults';
import { formatTableAddress, type TableAddress } from './tableAddress';
import { listCoveredCells } from './tableSteps';
import type { CellResults, OpenTable } from './useFailureTable';

export interface Predictions {
  /** By the cell's key, whether it was predicted to work. */
  readonly predictions: Readonly<Record<string, boolean>>;
  readonly showsAll: boolean;
  isShown(cell: Cell): boolean;
  /** False also hides the cells of earlier predictions, so that a class can begin afresh. */
  setShowsAll(showsAll: boolean): void;
  /** Undefined only shows the cell. */
  predict(cell: Cell, works: boolean | undefined): void;
}

interface Prediction {
  readonly table: OpenTable;
  readonly cell: Cell;
  readonly works: boolean;
}

/** Before a class, only the address shows a cell, so a vote gives nothing away. */
export function usePredictions(
  address: TableAddress,
  table: OpenTable | undefined,
  results: CellResults,
  isInClass: boolean,
  groupColumns: readonly Column[],
): Predictions {
  const { count } = address;
  const scenarioId = useOrreryState(({ run }) => run?.input.scenario.id);
  const isOwn = useOrreryState(({ view }) => isOwnWork(view));
  const key = getWorkKey('failurePredictions', `${scenarioId} ${count}`, isOwn);
  const [predictions = {}] = useStored(key);
  const [scope, setScope] = useState<'predicted' | 'all' | 'opened'>('predicted');
  /** The cells that have been opened since all were hidden, each after its count. */
  const [opened, setOpened] = useState<readonly string[]>([]);
  const [unjudged, setUnjudged] = useState<Prediction | null>(null);
  const result =
    unjudged?.table === table && unjudged ? results[getCellKey(unjudged.cell)] : undefined;

  const toEntry = (cell: Cell) => `${count} ${getCellKey(cell)}`;

  // biome-ignore lint/correctness/useExhaustiveDependencies: the address is compared as text.
  useEffect(() => {
    const entries = listCoveredCells(address, groupColumns).map(toEntry);
    const isAskedAgain = isInClass && address.cell !== null;
    if (address.isAnswered) setOpened((last) => [...last, ...entries]);
    else if (isAskedAgain) setOpened((last) => last.filter((entry) => !entries.includes(entry)));
  }, [formatTableAddress(address), isInClass, groupColumns.length]);

  useEffect(() => {
    if (unjudged === null || result === undefined) return;
    setUnjudged(null);
    const outage = unjudged.table.plan.outages[unjudged.cell.column];
    if (outage === undefined || (result.kind !== 'works' && result.kind !== 'fails')) return;
    const works = result.kind === 'works';
    const counts = { stoppedCount: outage.stop.length, instanceCount: outage.instanceCount };
    recordResult(
      formatFailureMiss({ ...unjudged.cell, ...counts, works }),
      works === unjudged.works,
    );
  }, [unjudged, result]);

  return {
    predictions,
    showsAll: scope === 'all' || (address.isAnswered === true && !address.cell && !address.column),
    isShown: (cell) =>
      cell.column === 'nothing' ||
      scope === 'all' ||
      opened.includes(toEntry(cell)) ||
      (scope === 'predicted' && !isInClass && getCellKey(cell) in predictions),
    setShowsAll(showsAll) {
      setScope(showsAll ? 'all' : 'opened');
      setOpened([]);
    },
    predict(cell, works) {
      if (!isInClass) setOpened([...opened, toEntry(cell)]);
      if (works === undefined || table === undefined) return;
      updateStored(key, (stored) => ({ ...stored, [getCellKey(cell)]: works }));
      // Review asks without the cluster, so it cannot ask about one app's own parts.
      if (isOwn && !isAppColumn(cell.column)) setUnjudged({ table, cell, works });
    },
  };
}
