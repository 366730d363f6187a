/** Which of a member's entries the ring shows: the end of its log, values by key, or a leased key. */

import type { LogCell, MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import type { LogEntryItem } from '../../../viz/kit/member';
import { measureText, truncateText } from '../../../viz/text';
import { type LogEntry, measureLogCell } from '../logCell';
import type { RaftWorld } from '../raftWorld';
import { measureLogEnd } from './captionLines';
import type { RingContext, RingInput } from './ringContext';
import { isNamedEntry, listShownEntries } from './routineEntries';

export const MAX_KEYS = 2;
const MAX_LOG_WRITES = 2;
const MAX_STAGE_ENTRIES = 4;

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

/** The values of a single key are drawn as the log that holds them, unless the lesson is about copies. */
export function showsKeys(input: RingInput): boolean {
  const { show, world } = input;
  if (!show.has('values') || show.has('leases')) return false;
  return show.has('copies') || world.members.some((it) => listWrittenKeys(input, it).length > 1);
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

export function listLogEnd(context: RingContext, member: MemberView, width: number): LogEntry[] {
  const { show, texts, fontSize } = context;
  const entries = listShownCells(context, member).map((cell) => {
    const { index, term, label } = cell;
    const entry = { ...describeCell(context, member, cell), index, term, write: '' };
    if (show.has('details') && !isNamedEntry(cell)) return entry;
    const room = width - measureLogCell(entry, fontSize) - fontSize / 2;
    const write = shortenKey(label, fontSize, room);
    // A lesson about values shows the value whole, rather than its term.
    if (write === label || !show.has('values')) return { ...entry, write };
    return { ...entry, hidesTerm: true, write: shortenKey(label, fontSize, width - fontSize) };
  });
  if (!show.has('empty')) return entries;
  const named = entries.map((entry) => ({ ...entry, write: entry.write || texts.figure.empty }));
  return measureLogEnd(named, fontSize) <= width ? named : entries;
}

function listShownCells(context: RingContext, member: MemberView): readonly LogCell[] {
  const { show } = context;
  if (show.has('details')) return listShownEntries(context, member).slice(-MAX_STAGE_ENTRIES);
  if (show.has('leases') || showsKeys(context)) return [];
  const writes = listWrites(context, member);
  if (show.has('logs') || show.has('values')) return writes.slice(-MAX_LOG_WRITES);
  const latest = writes.at(-1);
  if (!show.has('entries') || latest === undefined) return [];
  const empty = member.log.find(({ kind, index }) => kind === 'empty' && index > latest.index);
  return show.has('empty') && empty ? [latest, empty] : [latest];
}

function describeCell(
  { show, texts, world }: RingContext,
  { id, name, status, commit }: MemberView,
  cell: LogCell,
): Pick<LogEntry, 'id' | 'label' | 'state' | 'isLost'> {
  const { index, term, label } = cell;
  // In a log, an entry is committed once this member knows that it is.
  const isOwnView = show.has('details') || (show.has('logs') && !show.has('copies'));
  const isCommitted = isOwnView ? index <= commit : isCommittedAnywhere(cell, world);
  // With `entries`, the lesson is about which of a stopped member's entries were committed.
  const isInactive = status === 'stopped' && !show.has('entries');
  return {
    id: `${id}/${index}`,
    label: `${texts.entry(name, index, term, isCommitted)}${label && `, ${label}`}`,
    state: isInactive ? 'inactive' : isCommitted ? 'committed' : 'uncommitted',
    isLost: show.has('entries') && isLost(cell, world),
  };
}

/** A row for each of the latest keys: the committed value, and any uncommitted one after it. */
export function listValues(
  context: RingContext,
  member: MemberView,
  width: number,
): LogEntryItem[][] {
  const { show, world, leases, fontSize, maxKeys = MAX_KEYS } = context;
  const { id, name, status } = member;
  const shorten = (text: string) => shortenKey(text, fontSize, width - fontSize);
  if (show.has('leases')) {
    const [first] = Object.values(leases?.byMember ?? {}).flat();
    const [key] = leases?.byMember[name]?.find((lease) => lease.id === first?.id)?.keys ?? [];
    if (key === undefined) return [];
    const state = status === 'stopped' ? 'inactive' : 'committed';
    const label = `${name}, ${key}`;
    return [[{ id: `${id} entry 0 0`, entity: id, label, text: shorten(key), state }]];
  }
  if (!showsKeys(context)) return [];
  const writes = listWrites(context, member);
  const keys = listWrittenKeys(context, member).slice(-maxKeys);
  return keys.map((key, row) => {
    const versions = writes.filter((cell) => getKey(cell) === key);
    const committed = versions.filter((cell) => isCommittedAnywhere(cell, world));
    const uncommitted = versions.filter((cell) => !committed.includes(cell));
    return [...committed.slice(-1), ...uncommitted].slice(-2).map((cell, column) => ({
      ...describeCell(context, member, cell),
      ...(show.has('zones') && { layer: 'values' }),
      id: `${id} entry ${row} ${column}`,
      entity: `${id}/${cell.index}`,
      text: shorten(cell.label),
    }));
  });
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
