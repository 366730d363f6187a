/** Adds a cell, a column or the whole of a failure table to a talk or an assignment, with one press. */

import '../../activities/failures/failures.css';
import './tablePicker.css';
import { type ReactElement, useState } from 'react';
import { Select } from '../../../components/Select';
import type { Cell } from '../../../diagnosis/failures/types';
import { useAsync } from '../../../hooks/useAsync';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { CellView } from '../../activities/failures/cellView';
import { CountChoice } from '../../activities/failures/FailureControls';
import { FailureGrid } from '../../activities/failures/FailureGrid';
import {
  countInstanceChoices,
  findLinkedAddress,
  type TableAddress,
  withTableAddress,
} from '../../activities/failures/tableAddress';
import { listCoveredCells, OUTAGE_COLUMNS } from '../../activities/failures/tableSteps';
import { failureTexts } from '../../activities/failures/texts';
import { type PickedTable, pickTable } from './pickedTable';
import { listOwnClusters, SHOP } from './tableClusters';
import { tablePickerTexts } from './texts';

interface Props {
  /** The links of what has been added, whose cells are marked. */
  readonly links: readonly string[];
  readonly onPick: (table: PickedTable) => void;
}

export function TablePicker({ links, onPick }: Props): ReactElement {
  const { library } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const [texts, tableTexts] = [tablePickerTexts[lang], failureTexts[lang]];
  const [isOpen, setOpen] = useState(false);
  const { data: own } = useAsync(
    () => (isOpen ? listOwnClusters(library) : null),
    [isOpen, library],
    { keepsPrevious: true },
  );
  const clusters = [SHOP, ...(own ?? [])];
  const [index, setIndex] = useState(0);
  const cluster = clusters[index] ?? SHOP;
  const maxCount = countInstanceChoices(cluster.machineCount);
  const [chosenCount, setCount] = useState(1);
  const count = Math.min(chosenCount, maxCount);
  const addedCells = links.flatMap((link) => {
    const address = findLinkedAddress(link);
    const isShown = address?.count === count && link === withTableAddress(cluster.link, address);
    return isShown ? listCoveredCells(address) : [];
  });

  function add(subject: Omit<TableAddress, 'count'>): void {
    onPick(pickTable(cluster, { count, ...subject }));
  }
  function viewCell({ column, check }: Cell): CellView {
    return addedCells.some((added) => added.column === column && added.check === check)
      ? { state: 'yes', sign: '●', description: texts.added }
      : { state: 'hidden', sign: '+', description: texts.add };
  }
  return (
    <details className="table-picker" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{tableTexts.title}</summary>
      <label>
        {texts.cluster}
        <Select
          value={index}
          options={clusters.map(({ name }, position) => [position, name[lang]])}
          onChange={setIndex}
        />
      </label>
      <p>
        {own?.length === 0 && texts.otherClusters} {texts.hint}
      </p>
      <div className="failures">
        <FailureGrid
          texts={tableTexts}
          viewCell={viewCell}
          columns={OUTAGE_COLUMNS}
          onPress={(cell) => add({ cell })}
          onPressColumn={(column) => add({ cell: null, column })}
        />
        <div className="failures-controls">
          <CountChoice
            label={cluster.machineCount > 0 ? tableTexts.stopped : tableTexts.instances}
            {...{ count, maxCount }}
            onCount={setCount}
          />
          <button type="button" className="btn failures-end" onClick={() => add({ cell: null })}>
            {texts.addTable}
          </button>
        </div>
      </div>
    </details>
  );
}
