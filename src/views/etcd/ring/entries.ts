/** What a member holds: values by key, the end of its log, leased keys and its disk. */

import type { LogCell, MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { area, type Point } from '../../../viz/geometry';
import { createStageMark } from '../../../viz/kit/component';
import { createLogEntryMark, measureLogEntry } from '../../../viz/kit/member';
import { buildRect, pathData } from '../../../viz/kit/paths';
import type { Mark } from '../../../viz/marks';
import { measureText, truncateText } from '../../../viz/text';
import { formatFactDuration } from '../../../worker/lessons/narration';
import type { RaftWorld } from '../raftWorld';
import { CAPTION_LINE_HEIGHT, type CaptionArea } from './captions';
import { hasStackAbove } from './compactRing';
import { type PlacedMember, type RingContext, type RingInput, ROW_PITCH } from './ringContext';

export const MAX_KEYS = 2;
const MAX_LOG_WRITES = 2;

interface Entry {
  readonly text: string;
  readonly isCommitted: boolean;
  /** Absent for a key of the store. */
  readonly cell?: LogCell;
}

export function layoutEntries(
  context: RingContext,
  member: PlacedMember,
  caption: CaptionArea | undefined,
): Mark[] {
  const { fontSize, show, texts, world } = context;
  const rows = listRows(context, member).filter((row) => row.length > 0);
  const { getY, getLeft } = placeEntryRows(
    context,
    member,
    caption,
    hasStackAbove(context, member),
  );
  const firstRow = show.has('disks') ? 1 : 0;
  const marks = rows.flatMap((row, rowIndex) => {
    const maxWidth = (caption?.width ?? getRowWidth(context, member) - 1.5 * fontSize) / row.length;
    const cells = row.map((entry) => {
      const text = shortenKey(entry.text, fontSize, Math.max(8 * fontSize, maxWidth));
      const { width, height } = measureLogEntry(text, fontSize);
      return { ...entry, text, height, width };
    });
    let x = getLeft(cells.reduce((sum, { width }) => sum + width + 3, -3));
    return cells.map(({ text, isCommitted, cell, width, height }, i): Mark => {
      const isGone = cell !== undefined && show.has('entries') && isLost(cell, world);
      const isAway = member.status === 'stopped' && show.has('copies');
      const item = {
        id: `${member.id} entry ${rowIndex} ${i}`,
        text,
        ...(show.has('zones') && { layer: 'values' }),
        state: isAway ? 'inactive' : isCommitted ? 'committed' : 'uncommitted',
        tone: isGone ? 'fail' : 'etcd',
        entity: cell ? `${member.id}/${cell.index}` : member.id,
        label: cell
          ? `${texts.entry(member.name, cell.index, cell.term, isCommitted)}, ${text}`
          : `${member.name}, ${text}`,
      } as const;
      const mark = createLogEntryMark(
        item,
        area(x, getY(firstRow + rowIndex), width, height),
        fontSize,
      );
      x += width + 3;
      return isGone ? strikeOut(mark) : mark;
    });
  });
  return show.has('disks') ? [...marks, layoutDisk(context, member, getLeft, getY(0))] : marks;
}

/** Entries are in the member's caption below its role, or else above or below the member. */
export function placeEntryRows(
  { fontSize, bounds, reach }: Pick<RingContext, 'fontSize' | 'bounds' | 'reach'>,
  member: Point,
  caption: CaptionArea | undefined,
  isAbove: boolean,
): { getY: (row: number) => number; getLeft: (width: number) => number } {
  const pitch = ROW_PITCH * fontSize;
  function getY(row: number): number {
    if (caption) return caption.y + (CAPTION_LINE_HEIGHT + 0.1) * fontSize + row * pitch;
    return isAbove
      ? member.y - reach - (row + 1) * pitch + 0.2 * fontSize
      : member.y + reach + row * pitch;
  }
  function getLeft(width: number): number {
    const x = caption
      ? caption.x + caption.alignment * (caption.width - width)
      : member.x - width / 2;
    return Math.max(bounds.x, Math.min(bounds.x + bounds.width - width, x));
  }
  return { getY, getLeft };
}

/** Marks the entry of a write that was acknowledged and then lost. */
export function strikeOut(entry: Mark): Mark {
  const path = pathData`M4 ${entry.height / 2}H${entry.width - 4}`;
  return { ...entry, parts: [{ path, stroke: 'fail', strokeWidth: 2 }] };
}

/** The room for a row of entries above or below a member. */
function getRowWidth(context: RingContext, member: PlacedMember): number {
  const { bounds, show, members, fontSize } = context;
  if (!show.has('copies')) return bounds.width / 2;
  // The first member has the whole width, so one member shows a long key in full.
  if (hasStackAbove(context, member)) return bounds.width;
  const distances = members
    .filter(({ id, y }) => id !== member.id && Math.abs(y - member.y) < ROW_PITCH * fontSize)
    .map(({ x }) => Math.abs(x - member.x));
  return Math.min(bounds.width / 2, ...distances);
}

/** The entries of a member's log that the lesson's clients have written. */
function listWrites({ world, show }: RingInput, member: MemberView): LogCell[] {
  const written = new Set(
    world.clients.flatMap(({ operations }) =>
      operations.slice(show.has('latest') ? -1 : 0).map(({ label }) => label),
    ),
  );
  return member.log.filter(({ label }) => written.has(`put ${label}`));
}

export function listWrittenKeys(input: RingInput, member: MemberView): string[] {
  return [...new Set(listWrites(input, member).map(getKey))];
}

/** The writes that precede the drawn end of some member's log. */
export function listEarlierWrites(input: RingInput): string[] {
  const { show, world } = input;
  if (!show.has('logs') || show.has('values') || show.has('leases')) return [];
  const cells = world.members.flatMap((it) => listWrites(input, it).slice(0, -MAX_LOG_WRITES));
  return [...new Map(cells.map(({ index, term, label }) => [`${index} ${term}`, label])).values()];
}

function getKey({ label }: LogCell): string {
  return label.slice(0, label.indexOf('='));
}

/** Shortens `/registry/pods/default/pay=Running` to `…/pay=Running` if it does not fit. */
export function shortenKey(text: string, fontSize: number, width: number): string {
  if (measureText(text, fontSize, 'mono') <= width) return text;
  const short = text.includes('/') ? `…${text.slice(text.lastIndexOf('/'))}` : text;
  return truncateText(short, fontSize, width, 'mono');
}

function listRows(context: RingContext, member: MemberView): Entry[][] {
  const { show, world, texts, leases, bounds, fontSize, everShows } = context;
  // In a log, an entry is committed once this member knows that it is.
  const toOwnEntry = (cell: LogCell, text: string) => ({
    cell,
    text,
    isCommitted: cell.index <= member.commit,
  });
  if (show.has('leases')) {
    const [first] = Object.values(leases?.byMember ?? {}).flat();
    const keys = leases?.byMember[member.name]?.find(({ id }) => id === first?.id)?.keys ?? [];
    return [keys.slice(0, 1).map((text) => ({ text, isCommitted: true }))];
  }
  const writes = listWrites(context, member);
  const toEntry = (cell: LogCell, text = cell.label) => ({
    cell,
    text,
    isCommitted: isCommittedAnywhere(cell, world),
  });
  if (show.has('values')) {
    // For the latest keys: the committed value, and any uncommitted one after it.
    return listWrittenKeys(context, member)
      .slice(-(context.maxKeys ?? MAX_KEYS))
      .map((key) => {
        const versions = writes.filter((cell) => getKey(cell) === key).map((cell) => toEntry(cell));
        const committed = versions.filter(({ isCommitted }) => isCommitted).slice(-1);
        return [...committed, ...versions.filter(({ isCommitted }) => !isCommitted)].slice(-2);
      });
  }
  if (show.has('logs'))
    return [writes.slice(-MAX_LOG_WRITES).map((cell) => toOwnEntry(cell, cell.label))];
  const latest = writes.at(-1);
  if (!show.has('entries') || latest === undefined) return [];
  const empty = member.log.find(({ kind, index }) => kind === 'empty' && index > latest.index);
  // Two rows of long entries would reach the neighbors in a small ring.
  const isCramped = everShows('empty') && bounds.width < 30 * fontSize;
  const formatTerm = (term: number) => (isCramped ? `T${term}` : texts.figure.term(term));
  // Next to a disk the term is omitted, so that the two texts can be compared.
  return [latest, ...(show.has('empty') && empty ? [empty] : [])].map((cell) => [
    toEntry(
      cell,
      `${cell.label || texts.figure.empty}${show.has('disks') ? '' : ` ${formatTerm(cell.term)}`}`,
    ),
  ]);
}

/** Any member's knowledge counts, because a restarted member has to learn the commit index again. */
function isCommittedAnywhere({ index, term }: LogCell, { members }: RaftWorld): boolean {
  return members.some(
    ({ log, commit }) =>
      index <= commit && log.some((cell) => cell.index === index && cell.term === term),
  );
}

/** Whether a write was acknowledged although an entry of a later term is committed at its index. */
export function isLost({ index, term, label }: LogCell, world: RaftWorld): boolean {
  return (
    world.clients.some(({ operations }) =>
      operations.some(
        (operation) => operation.label === `put ${label}` && operation.outcome === 'ok',
      ),
    ) &&
    world.members.some(({ log }) =>
      log.some(
        (cell) => cell.index === index && cell.term > term && isCommittedAnywhere(cell, world),
      ),
    )
  );
}

/** A disk shows its latest finished write, or else its snapshot, and fills during a slow one. */
function layoutDisk(
  { fontSize, texts, now }: RingContext,
  { id, name, log, durable, syncingUntil, slowDisk, isEmpty, snapshot, restoredTo }: MemberView,
  getLeft: (width: number) => number,
  y: number,
): Mark {
  // Skips etcd's own entries, such as a member's publish, which are not key-value writes.
  const write = log.findLast(({ label, index }) => label.includes('=') && index <= durable)?.label;
  const latency = slowDisk === null ? '' : ` (${formatFactDuration(slowDisk)})`;
  const hasSnapshot = restoredTo !== undefined || snapshot.index > 0;
  const content =
    write ?? (hasSnapshot ? texts.figure.snapshotOnDisk : isEmpty ? texts.figure.emptyDisk : '');
  const text = `${texts.figure.disk}${latency}${content ? `: ${content}` : ''}`;
  const [width, height] = [measureText(text, fontSize) + 1.2 * fontSize, (5 / 3) * fontSize];
  const item = {
    id: `${id} disk`,
    entity: id,
    layer: 'disks',
    label: `${name}, ${text}`,
    name: text,
  };
  const mark = createStageMark(
    { ...item, tone: 'etcd', state: 'ahead' },
    area(getLeft(width), y, width, height),
    fontSize,
  );
  const remaining = (syncingUntil ?? now) - now;
  if (remaining <= 0 || !slowDisk) return mark;
  const bar = area(2, 2, (width - 4) * Math.max(0, 1 - remaining / slowDisk), height - 4);
  return {
    ...mark,
    body: { ...mark.body, stroke: 'tone', strokeWidth: 2.5 },
    parts: [{ path: buildRect(bar), fill: 'tint' }],
  };
}
