/**
 * Draws a member's caption, on the stage, in lessons and in levels. A line is laid out from x = 0
 * around y = 0, and `stackLines` moves it into the caption's area.
 */

import { sum } from 'd3-array';
import { capitalize } from '../../../i18n/capitalize';
import type { MemberAppearance } from '../../../sim/control-plane/etcd/viewTypes';
import { type Area, area, areasOverlap } from '../../../viz/geometry';
import { createStageMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark, type LogEntryItem } from '../../../viz/kit/member';
import { buildRect } from '../../../viz/kit/paths';
import type { Mark, Tone } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import {
  createIndexLabel,
  createLogCell,
  INDEX_HEIGHT,
  type LogEntry,
  measureLogCell,
} from '../logCell';
import { getAppearanceLabel } from '../memberDescription';
import type { RingContext } from './ringContext';

/** In font sizes. */
export const CAPTION_LINE_HEIGHT = 1.55;
const CELL_HEIGHT = 1.45;
const VALUE_PADDING = 0.8;
const CELL_GAP = 3;

export interface CaptionArea extends Area {
  /** The share of a line's spare width that is to its left. */
  readonly alignment: number;
  /** It is above its member, so spare lines stay at the top. */
  readonly isAbove?: boolean;
}

/** All that a caption says, in the order of its lines. It stays the same for many frames. */
export interface Caption {
  readonly id: string;
  readonly role: Role | null;
  readonly log: readonly LogEntry[];
  /** A line for each key of the member's store. */
  readonly values?: readonly (readonly LogEntryItem[])[];
  readonly disk?: Disk | null;
  readonly activity: Activity | null;
}

export interface Role {
  readonly appearance: MemberAppearance;
  /** Null if it is not known, or not introduced yet. */
  readonly term: number | null;
  /** These replace the role's usual name and color. */
  readonly title?: string | undefined;
  readonly tone?: Tone | undefined;
}

export interface Disk {
  readonly text: string;
  readonly label: string;
  /** How much of a slow write is done, from 0 to 1. Null between writes. */
  readonly progress: number | null;
}

export interface Activity {
  readonly text: string;
  readonly label?: string;
  /** Absent for a quiet text. */
  readonly tone?: 'etcd' | 'fail' | 'ink';
}

interface Line {
  readonly marks: readonly Mark[];
  readonly height: number;
}

type CaptionStyle = Pick<RingContext, 'fontSize' | 'texts'>;

/** If `box` lacks room, the log's indexes are left out, and then the last lines. */
export function layoutCaption(caption: Caption, box: CaptionArea, style: CaptionStyle): Mark[] {
  const { id, role, log, values = [], disk, activity } = caption;
  const { fontSize } = style;
  const pitch = CAPTION_LINE_HEIGHT * fontSize;
  const logEnd = layoutLogEnd(id, log, box, style);
  // Half a pixel allows for rounding.
  const room = box.height + 0.5;
  const lines = [
    role ? layoutRole(id, role, box, style) : [],
    logEnd.marks,
    ...values.map((row) => layoutValues(row, box, fontSize)),
    disk ? [createDisk(id, disk, fontSize)] : [],
    activity?.text ? [createActivity(id, activity, box, fontSize)] : [],
  ]
    .filter((line) => line.length > 0)
    .slice(0, Math.floor(room / pitch));
  const indexHeight = INDEX_HEIGHT * fontSize;
  const hasIndexes = lines.length * pitch + indexHeight <= room;
  return stackLines(
    lines.map((marks) =>
      marks === logEnd.marks && hasIndexes
        ? { marks: [...logEnd.indexes, ...marks], height: pitch + indexHeight }
        : { marks, height: pitch },
    ),
    box,
    pitch,
  );
}

/** A wire that has to cross a caption passes behind its words. `wires` are small areas along them. */
export function coverWires(captions: readonly Mark[], wires: readonly Area[]): Mark[] {
  return captions.map((mark) =>
    mark.body || !wires.some((wire) => areasOverlap(wire, mark))
      ? mark
      : { ...mark, body: { fill: 'panel' } },
  );
}

/** A line's height beyond `pitch` is above it. */
function stackLines(lines: readonly Line[], box: CaptionArea, pitch: number): Mark[] {
  const heights = lines.map(({ height }) => height);
  const top = box.y + (box.isAbove ? box.height - sum(heights) : 0);
  return lines.flatMap(({ marks }, i) => {
    const width = Math.max(...marks.map((mark) => mark.x + mark.width));
    const left = box.x + box.alignment * (box.width - width);
    const middle = top + sum(heights.slice(0, i + 1)) - pitch / 2;
    return marks.map((mark) => ({ ...mark, x: left + mark.x, y: middle + mark.y }));
  });
}

/** The role, and the term if it fits. */
function layoutRole(
  id: string,
  { appearance, term, title, tone }: Role,
  { width }: Area,
  { fontSize, texts }: CaptionStyle,
): Mark[] {
  const name =
    appearance === 'stopped' ? texts.off : capitalize(getAppearanceLabel(appearance, texts));
  const role = createLabelMark(
    {
      id: `${id} role`,
      text: title ?? name,
      style: appearance === 'follower' && tone === undefined ? 'strong' : 'strong tone',
      tone: tone ?? (appearance === 'stopped' || appearance === 'paused' ? 'fail' : 'etcd'),
    },
    { x: 0, y: 0 },
    fontSize,
    width,
  );
  if (term === null) return [role];
  const x = role.width + 0.45 * fontSize;
  const text = texts.figure.term(term);
  if (x + measureText(text, fontSize) > width) return [role];
  return [role, createLabelMark({ id: `${id} term`, text, style: 'quiet' }, { x, y: 0 }, fontSize)];
}

/** As many of the latest entries as fit, after the word "log" unless two of them need its place. */
function layoutLogEnd(
  id: string,
  log: readonly LogEntry[],
  { width }: Area,
  { fontSize, texts }: CaptionStyle,
): { marks: Mark[]; indexes: Mark[] } {
  if (log.length === 0) return { marks: [], indexes: [] };
  const item = { id: `${id} log`, text: texts.log, style: 'quiet' };
  const title = createLabelMark(item, { x: 0, y: 0 }, fontSize);
  const titleWidth = title.width + 0.35 * fontSize;
  const hasTitle = titleWidth + measureLogEnd(log.slice(-2), fontSize) <= width;
  const left = hasTitle ? titleWidth : 0;
  const measure = (entry: LogEntry) => measureLogCell(entry, fontSize);
  const placed = placeLatest(log, measure, left, width, fontSize);
  const cells = placed.map(([entry, bounds]) => createLogCell(entry, bounds, fontSize));
  const indexes = placed.map(([{ id, index }, { x, y, width }]) =>
    createIndexLabel({ id: `index of ${id}`, index }, { x: x + width / 2, y }, fontSize),
  );
  return { marks: hasTitle ? [title, ...cells] : cells, indexes };
}

export function measureLogEnd(log: readonly LogEntry[], fontSize: number): number {
  return sum(log, (entry) => measureLogCell(entry, fontSize) + CELL_GAP) - CELL_GAP;
}

/** A key's value has neither an index nor a term. */
function layoutValues(values: readonly LogEntryItem[], { width }: Area, fontSize: number): Mark[] {
  const measure = ({ text }: LogEntryItem) =>
    measureText(text, fontSize, 'mono') + VALUE_PADDING * fontSize;
  return placeLatest(values, measure, 0, width, fontSize).map(([value, bounds]) =>
    createLogEntryMark(value, bounds, fontSize),
  );
}

/** Lines up as many of the last items as fit between `left` and `right`, and at least one. */
function placeLatest<T>(
  items: readonly T[],
  measure: (item: T) => number,
  left: number,
  right: number,
  fontSize: number,
): [T, Area][] {
  const getEnd = (row: readonly T[]) => left + sum(row, (item) => measure(item) + CELL_GAP);
  const shown = [...items];
  while (shown.length > 1 && getEnd(shown) - CELL_GAP > right) shown.shift();
  const height = CELL_HEIGHT * fontSize;
  return shown.map((item, i) => [
    item,
    area(getEnd(shown.slice(0, i)), -height / 2, measure(item), height),
  ]);
}

function createDisk(id: string, { text, label, progress }: Disk, fontSize: number): Mark {
  const [width, height] = [measureText(text, fontSize) + 1.2 * fontSize, CELL_HEIGHT * fontSize];
  const item = { id: `${id} disk`, entity: id, layer: 'disks', label, name: text };
  const mark = createStageMark(
    { ...item, tone: 'etcd', state: 'ahead' },
    area(0, -height / 2, width, height),
    fontSize,
  );
  if (progress === null) return mark;
  return {
    ...mark,
    body: { ...mark.body, stroke: 'tone', strokeWidth: 2.5 },
    parts: [{ path: buildRect(area(2, 2, (width - 4) * progress, height - 4)), fill: 'tint' }],
  };
}

function createActivity(id: string, activity: Activity, { width }: Area, fontSize: number): Mark {
  const { text, tone } = activity;
  const emphasis = measureText(text, fontSize, 'strong') <= width ? 'strong tone' : 'tone';
  const style = tone ? emphasis : 'quiet';
  const item = { ...activity, id: `${id} activity`, style, tone: tone ?? 'etcd' };
  return createLabelMark(item, { x: 0, y: 0 }, fontSize, width);
}
