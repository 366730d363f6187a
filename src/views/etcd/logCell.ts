/**
 * An entry of a Raft log, wherever one is drawn. As in the Raft paper, its index is above the cell,
 * and the cell holds its term and then its write.
 */

import { type Area, area, type Point } from '../../viz/geometry';
import { createLabelMark } from '../../viz/kit/label';
import { createLogEntryMark, type LogEntryItem } from '../../viz/kit/member';
import { buildRect, pathData } from '../../viz/kit/paths';
import { type Mark, type MarkPart, markText, type Tone } from '../../viz/marks';
import { measureText } from '../../viz/text';

export interface LogEntry extends Omit<LogEntryItem, 'text'> {
  readonly index: number;
  /** Null if it is not known. */
  readonly term: number | null;
  /** Such as `x=1`. Empty for an entry that is not worth naming. */
  readonly write: string;
  /** The write needs the whole cell, so only the band's color tells the term. */
  readonly hidesTerm?: boolean;
  /** The write was acknowledged, and then overwritten. */
  readonly isLost?: boolean;
}

/** In font sizes. */
export const INDEX_HEIGHT = 1.05;
/** It clears the outline of a cell that has just changed. */
const INDEX_GAP = 0.15;
const PADDING = 0.3;
const WRITE_GAP = 0.35;
const BAND_HEIGHT = 0.2;

/** A change of term stands out by the color of the band along a cell's upper edge. */
const TERM_TONES: readonly Tone[] = ['w4', 'w0', 'w1', 'w2'];

/** The write is left out if `bounds` has no room for it. A lost one is red and struck through. */
export function createLogCell(entry: LogEntry, bounds: Area, fontSize: number): Mark {
  const { term, write, isLost, hidesTerm } = entry;
  const { width, height } = bounds;
  const middle = (height + BAND_HEIGHT * fontSize) / 2;
  const termText = markText(formatTerm(term), PADDING * fontSize, middle, fontSize, 'mono');
  const texts = hidesTerm ? [] : [termText];
  const writeX = getWriteX(entry, fontSize);
  // Half a pixel allows for rounding in a width that was measured for this cell.
  const hasWrite = write !== '' && measureLogCell(entry, fontSize) <= width + 0.5;
  if (hasWrite) texts.push(markText(write, writeX, middle, fontSize, 'mono'));
  const parts: MarkPart[] = [];
  if (term !== null) {
    const path = buildRect(area(1, 1, width - 2, BAND_HEIGHT * fontSize));
    parts.push({ path, fill: 'tone', tone: TERM_TONES[term % TERM_TONES.length] ?? 'etcd' });
  }
  if (isLost)
    parts.push({ path: pathData`M4 ${middle}H${width - 4}`, stroke: 'fail', strokeWidth: 1.5 });
  const item = { ...entry, text: '', ...(isLost && { tone: 'fail' as const }) };
  return { ...createLogEntryMark(item, bounds, fontSize), parts, texts };
}

/** The width that a cell needs for its term, its write and the index above it. */
export function measureLogCell(entry: LogEntry, fontSize: number): number {
  const { index, term, write } = entry;
  const textEnd =
    write === ''
      ? PADDING * fontSize + measureText(formatTerm(term), fontSize, 'mono')
      : getWriteX(entry, fontSize) + measureText(write, fontSize, 'mono');
  return Math.max(textEnd, measureText(String(index), fontSize, 'mono')) + PADDING * fontSize;
}

/** `edge` is the middle of the cell's upper edge. An index at which two logs differ is red. */
export function createIndexLabel(
  { id, index, differs }: Pick<LogEntry, 'id' | 'index'> & { readonly differs?: boolean },
  edge: Point,
  fontSize: number,
): Mark {
  const text = `${differs ? '≠' : ''}${index}`;
  const style = `middle mono ${differs ? 'no strong' : 'quiet'}`;
  const y = edge.y - (1 + INDEX_GAP) * fontSize;
  const label = createLabelMark({ id, text, style }, edge, fontSize);
  // Digits need less height than a line of words.
  const texts = (label.texts ?? []).map((it) => ({ ...it, y: fontSize / 2 }));
  return { ...label, y, height: fontSize, texts };
}

export function formatTerm(term: number | null): string {
  return term === null ? '?' : `T${term}`;
}

function getWriteX({ term, hidesTerm }: LogEntry, fontSize: number): number {
  if (hidesTerm) return PADDING * fontSize;
  return (PADDING + WRITE_GAP) * fontSize + measureText(formatTerm(term), fontSize, 'mono');
}
