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
import {
  createColumnHeader,
  createRowHeader,
  createTermCell,
  getCellArea,
  getColumnX,
  LOG_TABLE,
  type LogColumns,
  layoutIndexes,
} from './logTable';
import { getAppearanceLabel, getMemberAppearance } from './memberDescription';
import type { RaftTexts } from './raftTexts';
import { findPartitionSide, getLeaders, type RaftWorld } from './raftWorld';
import { describeMember } from './ring/members';

interface LogInput {
  readonly world: RaftWorld;
  readonly width: number;
  readonly fontSize: number;
  readonly texts: RaftTexts;
}

interface LogContext extends LogInput, LogColumns {
  /** There is space for each member's role, commit index and applied index. */
  readonly isFull: boolean;
  readonly conflicts: readonly number[];
}

/** In font sizes. */
const NUMBERS_WIDTH = 10;

export function layoutLog(input: LogInput): { width: number; height: number; marks: Mark[] } {
  const { world, width, fontSize, texts } = input;
  const { members } = world;
  const isFull = width >= 46 * fontSize;
  const pitch = LOG_TABLE.columnPitch * fontSize;
  const left = (isFull ? 15 : LOG_TABLE.nameWidth) * fontSize;
  const last = Math.max(1, ...members.map((member) => member.last));
  const to = last + (isFull ? 2 : 1);
  const columns = Math.max(
    2,
    Math.floor((width - left - (isFull ? NUMBERS_WIDTH * fontSize : 0)) / pitch),
  );
  // Of the indexes that every member has compacted, only the snapshot itself is shown.
  const oldest = Math.min(...members.map(({ first }) => first - 1));
  const from = Math.max(1, to - columns + 1, Math.min(oldest, to - 1));
  const conflicts = findConflictIndexes(members.filter(({ status }) => status !== 'stopped'));
  const context = { ...input, isFull, from, left, conflicts };

  const marks = layoutIndexes(context, last, conflicts);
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
    marks.push(...layoutRow(context, member, y), ...layoutCells(context, member, y));
    const x = getColumnX(context, Math.max(member.commit + 1, from)) - 2;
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

function layoutRow(context: LogContext, member: MemberView, y: number): Mark[] {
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
  return [createRowHeader(context, header, y), ...layoutLeaderNote(context, member, y)];
}

function layoutCells(context: LogContext, member: MemberView, y: number): Mark[] {
  const { from, fontSize, texts, conflicts, world } = context;
  const { snapshot, name } = member;
  const { width, height } = getCellArea(context, from, y);
  const isOutdated = (index: number, term: number) =>
    conflicts.includes(index) &&
    world.members.some(({ log }) => log.some((cell) => cell.index === index && cell.term > term));
  return [...(snapshot.index > 0 ? [{ ...snapshot, label: null }] : []), ...member.log]
    .filter(({ index }) => index >= from)
    .map(({ index, term, label }) => {
      const isCommitted = label === null || index <= member.commit;
      const item = {
        id: `${member.id}/${label === null ? 'snapshot' : index}`,
        label:
          label === null
            ? `${name}, ${texts.legend.snapshot} ${index}`
            : `${texts.entry(name, index, term, isCommitted)}${label && `, ${label}`}`,
        text: String(term),
        state: isCommitted ? 'committed' : 'uncommitted',
        tone: isOutdated(index, term) ? 'fail' : 'etcd',
      } as const;
      const parts = [
        ...(index === member.applied
          ? createIcon('dot', { x: width - 5, y: height - 5 }, fontSize / 5, 'ink')
          : []),
        ...(label === null
          ? [{ path: pathData`M${width - 9} 0h9v9z`, fill: 'tone' } as const]
          : []),
      ];
      const mark = createTermCell(item, term, getCellArea(context, index, y), fontSize);
      return {
        ...mark,
        parts: [...(mark.parts ?? []), ...parts],
        data: { cell: `${name}/${index}` },
      };
    });
}

/** The status of a leader's latest write, if it fits beside its row. */
function layoutLeaderNote(context: LogContext, member: MemberView, y: number): Mark[] {
  const { world, texts, isFull, width, fontSize, from } = context;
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
  const x = getColumnX(context, Math.max(member.last + 1, from)) + fontSize / 2;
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
