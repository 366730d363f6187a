/** The parts of a table of Raft logs, which has a row for each member and a column for each index. */

import { group, max, range, sum } from 'd3-array';
import type { MemberAppearance } from '../../sim/control-plane/etcd/viewTypes';
import { type Area, area } from '../../viz/geometry';
import { createLabelMark } from '../../viz/kit/label';
import type { MemberItem } from '../../viz/kit/member';
import { type Mark, type MarkText, markText } from '../../viz/marks';
import { createCylinder } from './cylinder';
import {
  createIndexLabel,
  createLogCell,
  formatTerm,
  type LogEntry,
  measureLogCell,
} from './logCell';

/** In font sizes. */
export const LOG_TABLE = {
  headerHeight: 1.8,
  rowPitch: 2.2,
  cellHeight: 1.9,
  minCellWidth: 2.2,
  cylinderSize: 1.6,
  /** The width of a row's cylinder, name and term. */
  nameWidth: 7,
} as const;

const COLUMN_GAP = 4;
/** Writes may push older entries out of the table, as long as this many columns remain. */
const MIN_COLUMNS_WITH_WRITES = 5;

interface TableFrame {
  readonly fontSize: number;
  /** The edges between which the columns are. */
  readonly left: number;
  readonly right: number;
}

export interface LogColumns extends TableFrame {
  /** The first index that is drawn. */
  readonly from: number;
  /** With their gaps. */
  readonly widths: readonly number[];
}

interface RowHeader extends Pick<MemberItem, 'id' | 'name' | 'label' | 'tone'> {
  readonly appearance: MemberAppearance;
  /** Null if it is not known. */
  readonly term: number | null;
  /** Further texts, relative to the cylinder. */
  readonly details?: readonly MarkText[];
}

/** The latest columns that fit. In a narrow table, only a lost write widens its column. */
export function fitColumns(entries: readonly LogEntry[], frame: TableFrame): LogColumns {
  const { fontSize, left, right } = frame;
  const byIndex = group(entries, ({ index }) => index);
  const last = Math.max(1, ...byIndex.keys());
  const first = Math.min(last, ...byIndex.keys());
  function listWidths(showsWrite: (entry: LogEntry) => boolean): number[] {
    const widths: number[] = [];
    for (let index = last; index >= first; index -= 1) {
      const widest = max(byIndex.get(index) ?? [], (entry) =>
        measureLogCell(showsWrite(entry) ? entry : { ...entry, write: '' }, fontSize),
      );
      const width = Math.max(widest ?? 0, LOG_TABLE.minCellWidth * fontSize) + COLUMN_GAP;
      if (widths.length > 0 && left + sum(widths) + width > right) break;
      widths.unshift(width);
    }
    return widths;
  }
  const wide = listWidths(() => true);
  const hasRoom = wide.length >= Math.min(last - first + 1, MIN_COLUMNS_WITH_WRITES);
  const widths = hasRoom ? wide : listWidths(({ isLost }) => isLost === true);
  return { ...frame, widths, from: last - widths.length + 1 };
}

/** An index outside the table is at the nearer edge. */
export function getColumnX({ left, from, widths }: LogColumns, index: number): number {
  return left + sum(widths.slice(0, Math.max(0, index - from)));
}

/** `y` is the top of the row. */
function getCellArea(columns: LogColumns, index: number, y: number): Area {
  const [x, end] = [getColumnX(columns, index), getColumnX(columns, index + 1)];
  return area(x, y, end - x - COLUMN_GAP, LOG_TABLE.cellHeight * columns.fontSize);
}

export function createColumnHeader(
  { fontSize }: LogColumns,
  id: string,
  text: string,
  x: number,
  style: string,
): Mark {
  return createLabelMark({ id, text, style }, { x, y: 0.9 * fontSize }, fontSize);
}

export function layoutIndexes(columns: LogColumns, conflicts: readonly number[] = []): Mark[] {
  const { from, widths, fontSize } = columns;
  return range(from, from + widths.length).map((index) => {
    const { x, width } = getCellArea(columns, index, 0);
    const item = { id: `index ${index}`, index, differs: conflicts.includes(index) };
    return createIndexLabel(item, { x: x + width / 2, y: 1.55 * fontSize }, fontSize);
  });
}

/** A member's header, and then those of its entries that have a column. */
export function layoutLogRow(
  columns: LogColumns,
  header: RowHeader,
  entries: readonly LogEntry[],
  y: number,
): Mark[] {
  const cells = entries
    .filter(({ index }) => index >= columns.from)
    .map((entry) => createLogCell(entry, getCellArea(columns, entry.index, y), columns.fontSize));
  return [createRowHeader(columns, header, y), ...cells];
}

/** A member's cylinder, name and term, which take clicks together. */
function createRowHeader(
  { fontSize, left }: LogColumns,
  { name, appearance, term, details = [], ...item }: RowHeader,
  y: number,
): Mark {
  const size = LOG_TABLE.cylinderSize * fontSize;
  const bounds = area(1, y + 0.15 * fontSize, size, size);
  return {
    ...createCylinder({ ...item, name: '' }, appearance, bounds, fontSize),
    width: left - fontSize / 2,
    texts: [
      markText(name, 2.2 * fontSize, size / 2, fontSize, 'strong'),
      markText(formatTerm(term), left - 0.7 * fontSize, size / 2, fontSize, 'right mono quiet'),
      ...details,
    ],
  };
}
