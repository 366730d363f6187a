/** The parts of a table of Raft logs, which has a row for each member and a column for each index. */

import { range } from 'd3-array';
import type { MemberAppearance } from '../../sim/control-plane/etcd/viewTypes';
import { type Area, area } from '../../viz/geometry';
import { createLabelMark } from '../../viz/kit/label';
import type { MemberItem } from '../../viz/kit/member';
import { buildRect } from '../../viz/kit/paths';
import { type Mark, type MarkText, markText, type Tone } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { createCylinder } from './cylinder';
import { type Cell, createCell } from './ring/captionLines';

/** In font sizes. */
export const LOG_TABLE = {
  headerHeight: 1.8,
  rowPitch: 2.2,
  cellHeight: 1.9,
  columnPitch: 3,
  cylinderSize: 1.6,
  /** The width of a row's cylinder, name and term. */
  nameWidth: 7,
} as const;

const TERM_TONES: readonly Tone[] = ['w4', 'w0', 'w1', 'w2'];

export interface LogColumns {
  readonly fontSize: number;
  /** The first index that is drawn, and the left edge of its column. */
  readonly from: number;
  readonly left: number;
}

interface RowHeader extends Pick<MemberItem, 'id' | 'name' | 'label' | 'tone'> {
  readonly appearance: MemberAppearance;
  /** Null if it is not known. */
  readonly term: number | null;
  /** Further texts, relative to the cylinder. */
  readonly details?: readonly MarkText[];
}

export function getColumnX({ left, from, fontSize }: LogColumns, index: number): number {
  return left + (index - from) * LOG_TABLE.columnPitch * fontSize;
}

/** `y` is the top of the row. */
export function getCellArea(columns: LogColumns, index: number, y: number): Area {
  const { fontSize } = columns;
  const width = LOG_TABLE.columnPitch * fontSize - 4;
  return area(getColumnX(columns, index), y, width, LOG_TABLE.cellHeight * fontSize);
}

/** A band along the cell's upper edge has the term's color, so that a change of term stands out. */
export function createTermCell(cell: Cell, term: number, bounds: Area, fontSize: number): Mark {
  const mark = createCell(cell, bounds, fontSize);
  const path = buildRect(area(1, 1, bounds.width - 2, fontSize / 4));
  const band = {
    path,
    fill: 'tone',
    tone: TERM_TONES[term % TERM_TONES.length] ?? 'etcd',
  } as const;
  return { ...mark, parts: [band, ...(mark.parts ?? [])] };
}

export function createColumnHeader(
  { fontSize }: LogColumns,
  id: string,
  text: string,
  x: number,
  style: string,
): Mark {
  return createLabelMark({ id, text, style }, { x, y: 0.8 * fontSize }, fontSize);
}

/** Numbers the columns up to `last`. Those in `conflicts` are red. */
export function layoutIndexes(
  columns: LogColumns,
  last: number,
  conflicts: readonly number[] = [],
): Mark[] {
  const { from, fontSize } = columns;
  const pitch = LOG_TABLE.columnPitch * fontSize;
  const everyNth = Math.ceil((measureText(String(last), fontSize, 'mono') + 6) / pitch);
  return range(from, last + 1).map((index) => {
    const differs = conflicts.includes(index);
    const text = `${differs ? '≠' : ''}${(last - index) % everyNth === 0 ? index : ''}`;
    const x = getColumnX(columns, index) + pitch / 2 - 2;
    const style = `middle mono ${differs ? 'no strong' : 'quiet'}`;
    return createColumnHeader(columns, `index ${index}`, text, x, style);
  });
}

/** A member's cylinder, name and term, which take clicks together. */
export function createRowHeader(
  { fontSize, left }: LogColumns,
  { name, appearance, term, details = [], ...item }: RowHeader,
  y: number,
): Mark {
  const size = LOG_TABLE.cylinderSize * fontSize;
  const bounds = area(1, y + 0.15 * fontSize, size, size);
  const termText = term === null ? '?' : `T${term}`;
  return {
    ...createCylinder({ ...item, name: '' }, appearance, bounds, fontSize),
    width: left - fontSize / 2,
    texts: [
      markText(name, 2.2 * fontSize, size / 2, fontSize, 'strong'),
      markText(termText, left - 0.7 * fontSize, size / 2, fontSize, 'right mono quiet'),
      ...details,
    ],
  };
}
