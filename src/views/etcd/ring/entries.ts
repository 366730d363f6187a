/** Which of a member's entries a lesson shows: the end of its log, values by key, or a leased key. */

import type { LogCell, MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { measureText, truncateText } from '../../../viz/text';
import type { RaftWorld } from '../raftWorld';
import type { RingContext, RingInput } from './ringContext';

export const MAX_KEYS = 2;
const MAX_LOG_WRITES = 2;

export interface Entry {
  readonly text: string;
  readonly isCommitted: boolean;
  /** Absent for a key of the store. */
  readonly cell?: LogCell;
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

export function listEntryRows(context: RingContext, member: MemberView): Entry[][] {
  const { show, world, texts, leases, isUpright } = context;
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
  if (showsKeys(context)) {
    // For the latest keys: the committed value, and any uncommitted one after it.
    return listWrittenKeys(context, member)
      .slice(-(context.maxKeys ?? MAX_KEYS))
      .map((key) => {
        const versions = writes.filter((cell) => getKey(cell) === key).map((cell) => toEntry(cell));
        const committed = versions.filter(({ isCommitted }) => isCommitted).slice(-1);
        return [...committed, ...versions.filter(({ isCommitted }) => !isCommitted)].slice(-2);
      });
  }
  if (show.has('logs') || show.has('values')) {
    const toLogEntry = show.has('logs') ? toOwnEntry : toEntry;
    return [writes.slice(-MAX_LOG_WRITES).map((cell) => toLogEntry(cell, cell.label))];
  }
  const latest = writes.at(-1);
  if (!show.has('entries') || latest === undefined) return [];
  const empty = member.log.find(({ kind, index }) => kind === 'empty' && index > latest.index);
  const formatTerm = (term: number) => (isUpright ? `T${term}` : texts.figure.term(term));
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
