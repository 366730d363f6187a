/** Layout of the table that aligns the members' logs by index. */

import type { MemberView } from '../../sim/etcd/viewTypes';
import { getMemberAppearance } from './memberDescription';
import type { RaftTexts } from './raftTexts';
import { findPartitionSide, getLeaders, type RaftWorld } from './raftWorld';
import { getAppearanceLabel, type MemberMark } from './ringMembers';

/** All marks of the log table, in reference units. */
export interface LogMarks {
  readonly width: number;
  readonly height: number;
  readonly columns: readonly {
    readonly index: number;
    /** Relative to `origin`. */
    readonly x: number;
    /** Empty if there is no space to number every column. */
    readonly text: string;
    readonly strong: boolean;
    readonly differs: boolean;
  }[];
  readonly collapsedRange: { readonly x: number; readonly text: string } | null;
  readonly rows: readonly RowMark[];
  readonly cells: readonly CellMark[];
  /**
   * Position of column 0. Cells are placed relative to it, so that a growing log scrolls as a
   * whole.
   */
  readonly origin: number;
  /** One path for all empty slots. */
  readonly emptySlotsPath: string;
  readonly partitions: readonly { readonly y: number }[];
  readonly commitLine: string;
  readonly commitLabel: { readonly x: number; readonly text: string } | null;
  readonly headers: readonly {
    readonly id: string;
    readonly x: number;
    readonly text: string;
    readonly anchor: 'start' | 'end';
  }[];
  readonly cell: { readonly width: number; readonly height: number };
}
export interface RowMark {
  readonly id: string;
  readonly name: string;
  readonly appearance: MemberMark['appearance'];
  readonly roleLabel: string;
  readonly term: string;
  readonly y: number;
  readonly commit: string;
  readonly applied: string;
  readonly note: { readonly x: number; readonly text: string; readonly tone: 'ok' | 'fail' } | null;
  readonly selected: boolean;
  /** True if the member differs in the branch being compared. */
  readonly differs: boolean;
  readonly label: string;
}
export interface CellMark {
  readonly id: string;
  /** `e1/105`. */
  readonly cell: string;
  /** Relative to `origin`. */
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly isOddTerm: boolean;
  readonly uncommitted: boolean;
  readonly applied: boolean;
  readonly snapshot: boolean;
  readonly selected: boolean;
  readonly label: string;
}

export interface LogInput {
  readonly world: RaftWorld;
  readonly width: number;
  readonly selection: string | null;
  readonly changedEntityIds: ReadonlySet<string>;
  readonly texts: RaftTexts;
  /** `brief` omits the role labels and the commit and applied columns. */
  readonly form: 'full' | 'brief' | 'tiny';
}

const HEADER_HEIGHT = 48;
const ROW_HEIGHT = 32;
const PARTITION_GAP = 18;
const CELL_SIZE = { width: 34, height: 26 };
const CELL_PITCH = 36;

export function layoutLog(input: LogInput): LogMarks {
  const { world, width, selection, texts, form } = input;
  const left = form === 'full' ? 150 : form === 'brief' ? 84 : 54;
  const right = form === 'full' ? 128 : 0;
  const last = Math.max(1, ...world.members.map((member) => member.last));
  const maxColumns = Math.max(
    2,
    Math.floor((width - left - right - (form === 'full' ? 44 : 0)) / CELL_PITCH),
  );
  const emptyColumns = form === 'tiny' ? 0 : form === 'full' ? 2 : 1;
  const to = last + emptyColumns;
  // Of the indexes that every member has compacted, only the snapshot itself is shown.
  const oldest = Math.min(...world.members.map(({ first }) => first - 1));
  const from = Math.max(1, to - maxColumns + 1, Math.min(oldest, to - 1));
  const folded = from > 1 && form === 'full';
  const start = left + (folded ? 44 : 0);
  const getIndexX = (index: number) => start + (index - from) * CELL_PITCH;
  const rowLayout = layoutRows(world);
  const everyNth = Math.ceil((String(to).length * CHAR_WIDTH + 6) / CELL_PITCH);
  const conflictIndexes = findConflictIndexes(world.members, from);
  const commit = Math.max(0, ...world.members.map((member) => member.commit));
  return {
    width,
    height: (rowLayout.tops.at(-1) ?? HEADER_HEIGHT) + ROW_HEIGHT + 4,
    columns: Array.from({ length: to - from + 1 }, (_, i) => from + i).map((index) => ({
      index,
      x: index * CELL_PITCH,
      text: (last - index) % everyNth === 0 ? String(index) : '',
      strong: index > commit - 1 && index <= last,
      differs: conflictIndexes.includes(index),
    })),
    collapsedRange: folded ? { x: left, text: `1…${from - 1}` } : null,
    rows: world.members.map((member, i) =>
      layoutRow(world, member, rowLayout.tops[i] ?? HEADER_HEIGHT, getIndexX, { ...input, from }),
    ),
    cells: world.members.flatMap((member, i) =>
      layoutCells(member, rowLayout.tops[i] ?? HEADER_HEIGHT, from, selection, texts),
    ),
    origin: start - from * CELL_PITCH,
    emptySlotsPath: world.members
      .map(({ last }, i) =>
        getSlotsPath(
          Math.max(last, from - 1) + 1,
          to,
          getIndexX,
          rowLayout.tops[i] ?? HEADER_HEIGHT,
        ),
      )
      .join(''),
    partitions: rowLayout.cuts.map((y) => ({ y })),
    commitLine: getCommitLinePath(world.members, rowLayout.tops, getIndexX, from),
    commitLabel:
      form === 'full' && commit >= from
        ? {
            x: getIndexX(world.members[0]?.commit ?? commit) + CELL_PITCH - 1,
            text: `${texts.commit} ${world.members[0]?.commit ?? commit}`,
          }
        : null,
    headers:
      form === 'full'
        ? [
            { id: 'member', x: 0, text: texts.member, anchor: 'start' },
            { id: 'commit', x: width - 62, text: texts.commit, anchor: 'end' },
            { id: 'applied', x: width - 2, text: texts.applied, anchor: 'end' },
          ]
        : [],
    cell: CELL_SIZE,
  };
}

/** Rounded rectangles for the indexes from `first` to `last`. */
function getSlotsPath(
  first: number,
  last: number,
  getIndexX: (index: number) => number,
  y: number,
): string {
  const [across, down] = [CELL_SIZE.width - 4, CELL_SIZE.height - 4];
  let path = '';
  for (let index = first; index <= last; index += 1)
    path += `M${getIndexX(index) + 2} ${y}h${across}q2 0 2 2v${down}q0 2 -2 2h${-across}q-2 0 -2 -2v${-down}q0 -2 2 -2z`;
  return path;
}

/** Groups rows by side of a network partition, with a gap between the sides. */
function layoutRows(world: RaftWorld): {
  readonly tops: readonly number[];
  readonly cuts: readonly number[];
} {
  const tops: number[] = [];
  const cuts: number[] = [];
  let y = HEADER_HEIGHT;
  world.members.forEach((member, i) => {
    const previous = world.members[i - 1];
    if (
      previous !== undefined &&
      findPartitionSide(world, previous.name)?.letter !==
        findPartitionSide(world, member.name)?.letter
    ) {
      cuts.push(y + PARTITION_GAP / 2 - 3);
      y += PARTITION_GAP;
    }
    tops.push(y);
    y += ROW_HEIGHT;
  });
  return { tops, cuts };
}

function layoutRow(
  world: RaftWorld,
  member: MemberView,
  y: number,
  getIndexX: (index: number) => number,
  options: Omit<LogInput, 'world'> & { readonly from: number },
): RowMark {
  const { selection, changedEntityIds, texts, from } = options;
  const differs = changedEntityIds.has(member.id);
  const appearance = getMemberAppearance(member);
  const roleLabel = getAppearanceLabel(appearance, texts);
  return {
    id: member.id,
    name: member.name,
    appearance,
    roleLabel,
    term: `T${member.term}`,
    y,
    commit: String(member.commit),
    applied: String(member.applied),
    note: layoutLeaderNote(
      world,
      member,
      getIndexX(Math.max(member.last, from - 1)) + CELL_PITCH + 6,
      options,
    ),
    selected: selection === member.id,
    differs,
    label: `${texts.memberName(member.name, roleLabel, member.term, member.last, member.commit)}${differs ? `, ${texts.differs}` : ''}`,
  };
}

function layoutCells(
  member: MemberView,
  y: number,
  from: number,
  selection: string | null,
  texts: RaftTexts,
): CellMark[] {
  const entryCells = member.log
    .filter(({ index }) => index >= from)
    .map((entry): CellMark => {
      const uncommitted = entry.index > member.commit;
      return {
        id: `${member.id}/${entry.index}`,
        cell: `${member.name}/${entry.index}`,
        x: entry.index * CELL_PITCH,
        y,
        text: String(entry.term),
        isOddTerm: entry.term % 2 === 1,
        uncommitted,
        applied: entry.index === member.applied,
        snapshot: false,
        selected: selection === `${member.id}/${entry.index}`,
        label: `${texts.entry(member.name, entry.index, entry.term, !uncommitted)}${entry.label === '' ? '' : `, ${entry.label}`}`,
      };
    });
  const { snapshot } = member;
  if (snapshot.index < from || snapshot.index === 0) return entryCells;
  const snapshotCell: CellMark = {
    id: `${member.id}/snapshot`,
    cell: `${member.name}/${snapshot.index}`,
    x: snapshot.index * CELL_PITCH,
    y,
    text: String(snapshot.term),
    isOddTerm: snapshot.term % 2 === 1,
    uncommitted: false,
    applied: snapshot.index === member.applied,
    snapshot: true,
    selected: false,
    label: `${member.name}, ${texts.legend.snapshot} ${snapshot.index}`,
  };
  return [snapshotCell, ...entryCells];
}

/** Indexes at which two members hold entries of different terms. */
function findConflictIndexes(members: readonly MemberView[], from: number): number[] {
  const terms = new Map<number, Set<number>>();
  for (const { log, status } of members) {
    if (status === 'stopped') continue;
    for (const { index, term } of log) {
      if (index >= from) terms.set(index, (terms.get(index) ?? new Set()).add(term));
    }
  }
  return [...terms].filter(([, indexTerms]) => indexTerms.size > 1).map(([index]) => index);
}

/**
 * Returns one continuous line along every member's commit index, which is the main point of the
 * figure.
 */
function getCommitLinePath(
  members: readonly MemberView[],
  tops: readonly number[],
  getIndexX: (index: number) => number,
  from: number,
): string {
  if (members.length === 0) return '';
  const edges = members.map(({ commit }) => getIndexX(Math.max(commit, from - 1)) + CELL_PITCH - 1);
  const parts = [`M${edges[0] ?? 0} ${(tops[0] ?? HEADER_HEIGHT) - 22}`];
  edges.forEach((x, i) => {
    const next = edges[i + 1];
    const bottom = (tops[i] ?? HEADER_HEIGHT) + ROW_HEIGHT - 3;
    const cornerY =
      next === undefined
        ? bottom + 3
        : ((tops[i] ?? HEADER_HEIGHT) + ROW_HEIGHT + (tops[i + 1] ?? 0)) / 2 - 3;
    parts.push(`V${cornerY}`);
    if (next !== undefined && next !== x) parts.push(`H${next}`);
  });
  return parts.join('');
}

/** Width of an index digit, and of any character next to a log. */
const CHAR_WIDTH = 7.3;
/** Width of the full table's columns to the right of the log. */
const TRAILING_COLUMNS_WIDTH = 110;

/** Lays out the note next to a leader's row: the status of its latest write, truncated to fit. */
function layoutLeaderNote(
  world: RaftWorld,
  member: MemberView,
  x: number,
  { texts, form, width }: Pick<LogInput, 'texts' | 'form' | 'width'>,
): RowMark['note'] {
  const newest = member.log.at(-1);
  const isLeader = getLeaders(world).includes(member);
  if (!isLeader || newest === undefined || newest.kind === 'empty') return null;
  const availableChars = Math.floor(
    (width - (form === 'full' ? TRAILING_COLUMNS_WIDTH : 0) - x) / CHAR_WIDTH,
  );
  if (newest.index <= member.commit)
    return fitNote({ x, tone: 'ok' }, newest.label, form === 'tiny' ? '' : ' ok', availableChars);
  const voters = world.members.filter(({ membership }) => membership === 'voter');
  const holderCount = voters.filter(({ log }) =>
    log.some(({ index, term }) => index === newest.index && term === newest.term),
  ).length;
  const count = form === 'full' ? ` (${texts.countOfTotal(holderCount, voters.length)})` : '';
  return fitNote({ x, tone: 'fail' }, newest.label, count, availableChars);
}

/** A shorter note would be meaningless and is omitted. */
const MIN_NOTE_CHARS = 6;

function fitNote(
  note: Omit<NonNullable<RowMark['note']>, 'text'>,
  label: string,
  suffix: string,
  availableChars: number,
): RowMark['note'] {
  const maxLabelChars = availableChars - suffix.length;
  if (label.length <= maxLabelChars) return { ...note, text: `${label}${suffix}` };
  return maxLabelChars < MIN_NOTE_CHARS
    ? null
    : { ...note, text: `${label.slice(0, maxLabelChars - 1)}…${suffix}` };
}
