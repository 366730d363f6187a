/** The order in which a class goes through a cell, a column or the whole failure table. */

import { type Cell, CHECKS, COLUMNS, type Column } from '../../../diagnosis/failures/types';
import type { Direction } from '../../../store/activity';
import { formatTableAddress, type TableAddress } from './tableAddress';

/** The indexes of the options on which a class votes. */
export const YES_OPTION = 0;
export const NO_OPTION = 1;

export const OUTAGE_COLUMNS: readonly Column[] = COLUMNS.filter((column) => column !== 'nothing');

/** Lists the cells that an address covers, column by column. `columns` are those of its group. */
export function listCoveredCells({ cell, column }: TableAddress, columns = OUTAGE_COLUMNS): Cell[] {
  if (cell !== null) return [cell];
  return (column ? [column] : columns).flatMap(listColumnCells);
}

function listColumnCells(column: Column): Cell[] {
  return CHECKS.map((check) => ({ column, check }));
}

/**
 * Each cell is asked and then answered, and each column ends with all of its answers. With
 * `asksFirst`, a column's questions all come first, since one cell's story tells of the others too.
 */
export function listTableSteps(
  { count, cell, column, group }: TableAddress,
  asksFirst = false,
  groupColumns = OUTAGE_COLUMNS,
): TableAddress[] {
  const ask = (asked: Cell): TableAddress => ({ count, cell: asked });
  const answer = (asked: Cell): TableAddress => ({ count, cell: asked, isAnswered: true });
  function listColumnSteps(each: Column): TableAddress[] {
    const cells = listColumnCells(each);
    const cellSteps = asksFirst
      ? [...cells.map(ask), ...cells.map(answer)]
      : cells.flatMap((asked) => [ask(asked), answer(asked)]);
    return [...cellSteps, { count, cell: null, column: each, isAnswered: true }];
  }
  if (cell !== null) return [ask(cell), answer(cell)];
  const columns = column ? [column] : groupColumns;
  return [{ count, cell: null, column, group }, ...columns.flatMap(listColumnSteps)];
}

/** Returns -1 if `address` is no step. */
export function findStepIndex(steps: readonly TableAddress[], address: TableAddress): number {
  return steps.map(formatTableAddress).indexOf(formatTableAddress(address));
}

/** Returns the step after or before `index`, past the cells that cannot be asked. */
export function findAdjacentStep(
  steps: readonly TableAddress[],
  index: number,
  direction: Direction,
  isVoid: (cell: Cell) => boolean,
): TableAddress | undefined {
  const candidates = direction > 0 ? steps.slice(index + 1) : steps.slice(0, index).reverse();
  return candidates.find(({ cell }) => cell === null || !isVoid(cell));
}
