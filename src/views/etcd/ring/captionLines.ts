/**
 * The lines of a member's caption, for every ring. A line is laid out from x = 0 around y = 0, and
 * `stackLines` moves it into the caption's area.
 */

import { sum } from 'd3-array';
import { capitalize } from '../../../i18n/capitalize';
import type { MemberAppearance, MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { type Area, area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark, type LogEntryItem } from '../../../viz/kit/member';
import { pathData } from '../../../viz/kit/paths';
import { assignLayer, type Mark, type Tone } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { getAppearanceLabel } from '../memberDescription';
import type { RingContext } from './ringContext';

/** In font sizes. */
export const CAPTION_LINE_HEIGHT = 1.55;
export const CELL_HEIGHT = 1.4;
const CELL_PADDING = 0.8;
const CELL_GAP = 3;

export interface CaptionArea extends Area {
  /** The share of a line's spare width that is to its left. */
  readonly alignment: number;
  /** It is above its member, so spare lines stay at the top. */
  readonly isAbove?: boolean;
}

export interface CaptionStyle extends Pick<RingContext, 'fontSize' | 'texts'> {
  readonly width: number;
}

export interface RoleFacts extends Pick<MemberView, 'id' | 'status' | 'term'> {
  readonly appearance: MemberAppearance;
  readonly hidesTerm?: boolean;
  /** These replace the role's usual name and color. */
  readonly title?: string | undefined;
  readonly tone?: Tone | undefined;
}

export interface Cell extends LogEntryItem {
  /** The write was acknowledged, and then overwritten. */
  readonly isLost?: boolean;
}

/** Leaves out the lines for which `box` has no room. */
export function stackLines(lines: readonly Mark[][], box: CaptionArea, fontSize: number): Mark[] {
  const pitch = CAPTION_LINE_HEIGHT * fontSize;
  const used = lines
    .slice(0, Math.round(box.height / pitch))
    .filter((marks) => !box.isAbove || marks.some(({ width }) => width > 0));
  const top = box.y + (box.isAbove ? box.height - used.length * pitch : 0);
  return used.flatMap((marks, i) => {
    const width = Math.max(0, ...marks.map((mark) => mark.x + mark.width));
    const left = box.x + box.alignment * (box.width - width);
    return marks.map((mark) => ({
      ...mark,
      x: left + mark.x,
      y: top + (i + 0.5) * pitch + mark.y,
    }));
  });
}

/** The role, and the term if it fits. */
export function layoutRole(member: RoleFacts, { fontSize, texts, width }: CaptionStyle): Mark[] {
  const { appearance, title, tone } = member;
  const name =
    appearance === 'stopped' ? texts.off : capitalize(getAppearanceLabel(appearance, texts));
  const role = createLabelMark(
    {
      id: `${member.id} role`,
      text: title ?? name,
      style: appearance === 'follower' && tone === undefined ? 'strong' : 'strong tone',
      tone: tone ?? (member.status === 'running' || appearance === 'learner' ? 'etcd' : 'fail'),
    },
    { x: 0, y: 0 },
    fontSize,
    width,
  );
  const x = role.width + 0.45 * fontSize;
  const text = texts.figure.term(member.term);
  const term = createLabelMark(
    { id: `${member.id} term`, text, style: 'quiet' },
    { x, y: 0 },
    fontSize,
  );
  const hasTerm = !member.hidesTerm && x + measureText(text, fontSize) <= width;
  return assignLayer('members', hasTerm ? [role, term] : [role]);
}

/** The word "log", and as many of the latest entries as fit. A long entry takes the word's place. */
export function layoutLogEnd(id: string, cells: readonly Cell[], style: CaptionStyle): Mark[] {
  const { fontSize, texts, width } = style;
  const item = { id: `${id} log`, text: texts.log, style: 'quiet' };
  const title = createLabelMark(item, { x: 0, y: 0 }, fontSize);
  const indent = title.width + 0.35 * fontSize;
  const entries = layoutCells(cells, { ...style, width: width - indent });
  const [first] = entries;
  if (first === undefined || indent + first.width > width) return entries;
  return [title, ...entries.map((mark) => ({ ...mark, x: indent + mark.x }))];
}

/** As many of the last cells as fit, and at least one. */
export function layoutCells(cells: readonly Cell[], { fontSize, width }: CaptionStyle): Mark[] {
  const measure = ({ text }: Cell) => measureText(text, fontSize, 'mono') + CELL_PADDING * fontSize;
  const measureRow = (row: readonly Cell[]) => sum(row, (cell) => measure(cell) + CELL_GAP);
  const shown = [...cells];
  while (shown.length > 1 && measureRow(shown) > width) shown.shift();
  const height = CELL_HEIGHT * fontSize;
  return shown.map((cell, i) =>
    createCell(
      cell,
      area(measureRow(shown.slice(0, i)), -height / 2, measure(cell), height),
      fontSize,
    ),
  );
}

/** A lost write is red and struck through. */
export function createCell(cell: Cell, bounds: Area, fontSize: number): Mark {
  if (!cell.isLost) return createLogEntryMark(cell, bounds, fontSize);
  const path = pathData`M4 ${bounds.height / 2}H${bounds.width - 4}`;
  return {
    ...createLogEntryMark({ ...cell, tone: 'fail' }, bounds, fontSize),
    parts: [{ path, stroke: 'fail', strokeWidth: 2 }],
  };
}
