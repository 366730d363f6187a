/** The members' logs, aligned by index, with the commit line through all rows. */

import type { MemberView } from '../../sim/control-plane/etcd/viewTypes';
import { area, type Point } from '../../viz/geometry';
import { createIcon } from '../../viz/kit/icons';
import { createKitMark } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import { createLinkMark } from '../../viz/kit/link';
import { buildPolyline, pathData } from '../../viz/kit/paths';
import { type Mark, markText } from '../../viz/marks';
import { measureText, truncateEnd } from '../../viz/text';
import type { LogEntry } from './logCell';
import {
  createColumnHeader,
  fitColumns,
  getColumnX,
  LOG_TABLE,
  type LogColumns,
  layoutIndexes,
  layoutLogRow,
} from './logTable';
import { getAppearanceLabel, getMemberAppearance } from './memberDescription';
import type { RaftTexts } from './raftTexts';
import { findPartitionSide, getLeaders, type RaftWorld } from './raftWorld';
import { describeMember } from './ring/members';
import { isNamedEntry } from './ring/routineEntries';

interface LogInput {
  readonly world: RaftWorld;
  readonly width: number;
  readonly fontSize: number;
  readonly texts: RaftTexts;
}

interface LogContext extends LogInput, LogColumns {
  /** There is space for each member's role, commit index and applied index. */
  readonly isFull: boolean;
}

/** In font sizes. */
const NUMBERS_WIDTH = 10;
const NOTE_WIDTH = 3;

export function layoutLog(input: LogInput): { width: number; height: number; marks: Mark[] } {
  const { world, width, fontSize, texts } = input;
  const { members } = world;
  const isFull = width >= 46 * fontSize;
  const conflicts = findConflictIndexes(members.filter(({ status }) => status !== 'stopped'));
  const logs = members.map((member) => listEntries(input, member, conflicts));
  const left = (isFull ? 15 : LOG_TABLE.nameWidth) * fontSize;
  const right = width - (isFull ? NUMBERS_WIDTH + 2 * NOTE_WIDTH : NOTE_WIDTH) * fontSize;
  const context = { ...input, ...fitColumns(logs.flat(), { fontSize, left, right }), isFull };

  const marks = layoutIndexes(context, conflicts);
  if (isFull)
    marks.push(
      createColumnHeader(context, 'member', texts.member, 0, 'quiet'),
      createColumnHeader(context, 'commit', texts.commit, width - 5 * fontSize, 'right quiet'),
      createColumnHeader(context, 'applied', texts.applied, width, 'right quiet'),
    );

  let y = LOG_TABLE.headerHeight * fontSize;
  const commitLine: Point[] = [];
  for (const [i, member] of members.entries()) {
    const previous = members[i - 1] ?? member;
    if (findPartitionSide(world, previous.name) !== findPartitionSide(world, member.name)) {
      const route = [0, width].map((x) => ({ x, y: y + 0.5 * fontSize }));
      marks.push(
        createLinkMark(
          { id: `cut ${i}`, route, state: 'cut', cutAt: left / 2 / width },
          0.8 * fontSize,
        ),
      );
      y += 1.4 * fontSize;
    }
    marks.push(...layoutRow(context, member, logs[i] ?? [], y));
    const x = getColumnX(context, member.commit + 1) - 2;
    commitLine.push(
      { x, y: commitLine.at(-1)?.y ?? y - 0.3 * fontSize },
      { x, y: y + (LOG_TABLE.rowPitch - 0.2) * fontSize },
    );
    y += LOG_TABLE.rowPitch * fontSize;
  }
  const parts = [
    { path: buildPolyline(commitLine), stroke: 'ink', strokeWidth: fontSize / 6 } as const,
  ];
  marks.push(createKitMark('link', { id: 'commit line' }, 'ink', area(0, 0, 0, 0), { parts }));
  return { width, height: y + 4, marks };
}

/** The indexes at which two members hold entries of different terms, ascending. */
export function findConflictIndexes(members: readonly MemberView[]): number[] {
  const terms = new Map<number, number>();
  const conflicts = new Set<number>();
  for (const { index, term } of members.flatMap(({ log }) => log)) {
    if ((terms.get(index) ?? term) !== term) conflicts.add(index);
    terms.set(index, term);
  }
  return [...conflicts].sort((a, b) => a - b);
}

function layoutRow(
  context: LogContext,
  member: MemberView,
  entries: readonly LogEntry[],
  y: number,
): Mark[] {
  const { fontSize, texts, isFull, width } = context;
  const appearance = getMemberAppearance(member);
  const middle = (LOG_TABLE.cylinderSize * fontSize) / 2;
  const createText = (text: string, x: number, style: string) =>
    markText(text, x, middle, fontSize, style);
  const details = [
    createText(
      truncateEnd(getAppearanceLabel(appearance, texts), fontSize, 7 * fontSize),
      4.6 * fontSize,
      'quiet',
    ),
    createText(String(member.commit), width - 5 * fontSize, 'right mono'),
    createText(String(member.applied), width - 1, 'right mono'),
  ];
  const header = {
    id: member.id,
    name: member.givenName ?? member.name,
    label: describeMember(member, texts),
    term: member.term,
    appearance,
    details: isFull ? details : [],
  };
  const row = layoutLogRow(context, header, entries, y);
  return [
    ...row.map((mark) => annotateCell(mark, member, fontSize)),
    ...layoutLeaderNote(context, member, y),
  ];
}

/** A snapshot is drawn as the last entry that it includes. An entry that will be overwritten is red. */
function listEntries(
  { world, texts }: LogInput,
  { id, name, snapshot, log, commit }: MemberView,
  conflicts: readonly number[],
): LogEntry[] {
  const isOutdated = (index: number, term: number) =>
    conflicts.includes(index) &&
    world.members.some(({ log }) => log.some((cell) => cell.index === index && cell.term > term));
  const entries = log.map((cell): LogEntry => {
    const { index, term, label } = cell;
    return {
      id: `${id}/${index}`,
      label: `${texts.entry(name, index, term, index <= commit)}${label && `, ${label}`}`,
      index,
      term,
      write: isNamedEntry(cell) ? label : '',
      state: index <= commit ? 'committed' : 'uncommitted',
      tone: isOutdated(index, term) ? 'fail' : 'etcd',
    };
  });
  const { index, term } = snapshot;
  if (index === 0) return entries;
  const label = `${name}, ${texts.legend.snapshot} ${index}`;
  return [{ id: `${id}/snapshot`, label, index, term, write: '', state: 'committed' }, ...entries];
}

/** The last applied entry has a dot, and a snapshot a folded corner. */
function annotateCell(mark: Mark, { id, applied, snapshot }: MemberView, fontSize: number): Mark {
  const { key, width, height } = mark;
  const parts = [...(mark.parts ?? [])];
  const isSnapshot = key === `${id}/snapshot`;
  if (isSnapshot ? snapshot.index === applied : key === `${id}/${applied}`)
    parts.push(...createIcon('dot', { x: width - 4, y: height - 4 }, fontSize / 5, 'ink'));
  if (isSnapshot) parts.push({ path: pathData`M${width - 9} 0h9v9z`, fill: 'tone' });
  return { ...mark, parts };
}

/** The status of a leader's latest write, if it fits beside its row. */
function layoutLeaderNote(context: LogContext, member: MemberView, y: number): Mark[] {
  const { world, texts, isFull, width, fontSize } = context;
  const newest = member.log.at(-1);
  if (!getLeaders(world).includes(member) || newest === undefined || newest.kind === 'empty')
    return [];
  const voters = world.members.filter(({ membership }) => membership === 'voter');
  const holders = voters.filter(({ log }) =>
    log.some(({ index, term }) => index === newest.index && term === newest.term),
  );
  const isCommitted = newest.index <= member.commit;
  const suffix = isCommitted
    ? ' ok'
    : isFull
      ? ` (${texts.countOfTotal(holders.length, voters.length)})`
      : '';
  const x = getColumnX(context, member.last + 1) + fontSize / 2;
  const space =
    width - x - (isFull ? (NUMBERS_WIDTH - 2) * fontSize : 0) - measureText(suffix, fontSize);
  if (space < Math.min(3.5 * fontSize, measureText(newest.label, fontSize))) return [];
  const text = truncateEnd(newest.label, fontSize, space) + suffix;
  const note = {
    id: `${member.id} note`,
    text,
    style: isCommitted ? 'tone' : 'quiet',
    tone: 'etcd',
  } as const;
  return [createLabelMark(note, { x, y: y + (LOG_TABLE.cellHeight * fontSize) / 2 }, fontSize)];
}
