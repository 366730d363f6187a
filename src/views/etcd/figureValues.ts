/**
 * Lays out what members hold in a lesson's ring figure: values by key, the end of the log, or the
 * latest entry with its term.
 */

import type { FigureProps } from '../../hooks/viewProps';
import type { LogCell, MemberView } from '../../sim/etcd/viewTypes';
import { type ClientBoxMark, estimateMonoWidth, LARGE_TEXT_SCALE } from './figureClients';
import type { RaftTexts } from './raftTexts';
import type { RaftWorld } from './raftWorld';
import type { Point } from './ringGeometry';
import type { ValueMark } from './ringMembers';

interface ValuesInput extends Pick<FigureProps, 'size' | 'show'> {
  readonly world: RaftWorld;
  readonly texts: RaftTexts;
  readonly isLarge?: boolean;
}

/**
 * Returns a function that lays out one member's values. Members below `middle` have theirs
 * underneath.
 */
export function createValueLayout(
  { world, show, size, texts, isLarge = false }: ValuesInput,
  middle: number,
) {
  const isCommitted = createCommitCheck(world);
  const clientWrites = getClientWrites(world, show.has('latest'));
  const isWriteCommitted: CommitCheck = (cell) =>
    clientWrites.has(cell.label) ? isCommitted(cell) : null;
  return (member: MemberView, at: Point & { readonly r: number }): ValueMark[] => {
    if (show.has('values')) return layoutKeyValues(member, at, isWriteCommitted, isLarge);
    const isLog = show.has('logs');
    if (!isLog && !show.has('entries')) return [];
    const writes = member.log.filter(({ label }) => clientWrites.has(label)).slice(isLog ? -2 : -1);
    const emptyEntries = member.log
      .filter(({ kind, index }) => kind === 'empty' && index > (writes[0]?.index ?? Infinity))
      .slice(0, show.has('empty') ? 1 : 0);
    // A log view shows whether this member knows of the commit.
    const rows = isLog
      ? [writes.map(({ label, index }) => ({ text: label, uncommitted: index > member.commit }))]
      : [...writes, ...emptyEntries].map((cell) => [
          {
            // Above a disk the term is omitted, so that the text matches the disk's and can be
            // compared.
            text: `${cell.label || texts.figure.empty}${show.has('disks') ? '' : ` ${texts.figure.term(cell.term)}`}`,
            uncommitted: !isCommitted(cell),
            isLost: isLost(cell, world),
          },
        ]);
    const side = at.y > middle ? 1 : -1;
    return rows.flatMap((cells, row) => {
      const half = cells.reduce((sum, { text }) => sum + getValueWidth(text, isLarge) / 2 + 3, 0);
      const x = Math.min(size.width - half, Math.max(half, at.x));
      return layoutValueRow(
        cells,
        { x, y: at.y + side * (at.r + 20 + row * ROW_SPACING) },
        isLarge,
      );
    });
  };
}

/** Whether a write was acknowledged although an entry of a later term is committed at its index. */
function isLost({ index, term, label }: LogCell, world: RaftWorld): boolean {
  const isCommitted = createCommitCheck(world);
  return (
    world.clients.some(({ operations }) =>
      operations.some(
        (operation) => operation.label === `put ${label}` && operation.outcome === 'ok',
      ),
    ) &&
    world.members.some(({ log }) =>
      log.some((cell) => cell.index === index && cell.term > term && isCommitted(cell)),
    )
  );
}

/** Marks a client's `ok` as lost once another entry is committed in place of its write. */
export function markLostWrite(box: ClientBoxMark, { world, texts }: ValuesInput): ClientBoxMark {
  const latestLabel = world.clients.find(({ id }) => id === box.id)?.operations.at(-1)?.label;
  const cells = world.members.flatMap(({ log }) => log);
  const writeCell = cells.findLast(({ label }) => `put ${label}` === latestLabel);
  if (writeCell === undefined || !isLost(writeCell, world)) return box;
  return {
    ...box,
    textLines: box.textLines.map((line) =>
      line.tone === 'received' ? { ...line, text: texts.figure.lost, tone: 'lost' } : line,
    ),
  };
}

/** Returns the width of the capsule around a text, in pixels. */
export function getValueWidth(text: string, isLarge: boolean): number {
  return estimateMonoWidth(text) * (isLarge ? LARGE_TEXT_SCALE : 1) + 16;
}

/** Whether a write is committed; null if no client wrote the entry. */
type CommitCheck = (cell: LogCell) => boolean | null;

function getClientWrites({ clients }: RaftWorld, isLatest: boolean): ReadonlySet<string> {
  const labels = clients.flatMap(({ operations }) =>
    operations.slice(isLatest ? -1 : 0).map(({ label }) => label),
  );
  return new Set(labels.flatMap((label) => (label.startsWith('put ') ? [label.slice(4)] : [])));
}

/**
 * An entry counts as committed as soon as any member knows it, because a restarted member has to
 * learn the commit index again.
 */
function createCommitCheck({ members }: RaftWorld): (cell: LogCell) => boolean {
  const committedKeys = new Set(
    members.flatMap(({ log, commit }) =>
      log.filter(({ index }) => index <= commit).map(({ index, term }) => `${index} ${term}`),
    ),
  );
  return ({ index, term }) => committedKeys.has(`${index} ${term}`);
}

/** Vertical distance between the rows of two keys. */
const ROW_SPACING = 26;

/** For the two latest keys, shows the committed value and any uncommitted one after it. */
function layoutKeyValues(
  { log }: MemberView,
  at: Point & { readonly r: number },
  isWriteCommitted: CommitCheck,
  isLarge: boolean,
): ValueMark[] {
  const writeCells = log.filter((cell) => isWriteCommitted(cell) !== null);
  const getKey = ({ label }: LogCell) => label.slice(0, label.indexOf('='));
  const keys = [...new Set(writeCells.map(getKey))].slice(-2);
  return keys.flatMap((key, row) => {
    const versions = writeCells.filter((cell) => getKey(cell) === key);
    const committed = versions.filter((cell) => isWriteCommitted(cell) === true).slice(-1);
    const shown = [
      ...committed,
      ...versions.filter((cell) => isWriteCommitted(cell) === false),
    ].slice(-2);
    const cells = shown.map((cell) => ({
      text: cell.label,
      uncommitted: isWriteCommitted(cell) === false,
    }));
    return layoutValueRow(cells, { x: at.x, y: at.y - at.r - 20 - row * ROW_SPACING }, isLarge);
  });
}

/** Lays out values side by side, centered on a point. */
function layoutValueRow(
  cells: readonly Pick<ValueMark, 'text' | 'uncommitted' | 'isLost'>[],
  { x, y }: Point,
  isLarge: boolean,
): ValueMark[] {
  let left = x - cells.reduce((sum, { text }) => sum + getValueWidth(text, isLarge) + 6, -6) / 2;
  return cells.map((cell) => {
    const width = getValueWidth(cell.text, isLarge);
    left += width + 6;
    return { ...cell, x: left - 6 - width / 2, y, width };
  });
}
