/** The log as pure functions; rules after etcd-io/raft log.go and log_unstable.go. */

import { assert } from '../../../base/kernel/assert';
import { addNote, type RaftContext, send } from './raftContext';
import type { ConfChange, Entry, Index, RaftLog, Snapshot, Term } from './types';

export function firstIndex(log: RaftLog): Index {
  return log.snapshot.index + 1;
}

export function lastIndex(log: RaftLog): Index {
  return log.snapshot.index + log.entries.length;
}

export function lastTerm(log: RaftLog): Term {
  return log.entries.last?.term ?? log.snapshot.term;
}

/** Returns an entry's term, or null if it is compacted or does not exist yet. */
export function getTermAt(log: RaftLog, index: Index): Term | null {
  if (index === log.snapshot.index) return log.snapshot.term;
  return log.entries.at(index - log.snapshot.index - 1)?.term ?? null;
}

export function hasEntry(log: RaftLog, index: Index, term: Term): boolean {
  return getTermAt(log, index) === term;
}

/**
 * Returns the entries from `from` to `to` inclusive, limited to `maxSize` bytes but always at least
 * one.
 */
export function sliceEntries(
  log: RaftLog,
  from: Index,
  to: Index,
  maxSize = Number.POSITIVE_INFINITY,
): readonly Entry[] {
  const start = from - log.snapshot.index - 1;
  const end = Math.min(to, lastIndex(log)) - log.snapshot.index;
  if (end <= start) return NO_ENTRIES;
  const only = end === start + 1 ? log.entries.at(start) : undefined;
  if (only !== undefined) return [only];
  const all = log.entries.slice(start, end);
  if (maxSize === Number.POSITIVE_INFINITY) return all;
  let size = 0;
  const firstOverLimit = all.findIndex((entry, position) => {
    size += Math.max(entry.size, EMPTY_ENTRY_BYTES);
    return position > 0 && size > maxSize;
  });
  return firstOverLimit < 0 ? all : all.slice(0, firstOverLimit);
}

const NO_ENTRIES: readonly Entry[] = [];
/**
 * Size of an entry without data: `limitSize` (etcd-io/raft, util.go) also counts its type, term and
 * index.
 */
const EMPTY_ENTRY_BYTES = 6;

/** Whether a log that ends with (index, term) is at least as new as this one: the term decides, then the length. */
export function isUpToDate(log: RaftLog, index: Index, term: Term): boolean {
  const ownTerm = lastTerm(log);
  return term > ownTerm || (term === ownTerm && index >= lastIndex(log));
}

export function appendEntries(log: RaftLog, entries: readonly Entry[]): RaftLog {
  if (entries.length === 0) return log;
  return { snapshot: log.snapshot, entries: log.entries.appendAll(entries), stable: log.stable };
}

/** Removes the entries from `from` on, because they conflict with the leader's. */
export function truncateFrom(log: RaftLog, from: Index): RaftLog {
  assert(from > log.snapshot.index, 'a compacted entry is never overwritten');
  return {
    snapshot: log.snapshot,
    entries: log.entries.truncate(from - log.snapshot.index - 1),
    stable: Math.min(log.stable, from - 1),
  };
}

/** Index of the first of `entries` that this log lacks or contradicts; 0 when it has them all. */
export function findConflict(log: RaftLog, entries: readonly Entry[]): Index {
  for (const entry of entries) {
    if (!hasEntry(log, entry.index, entry.term)) return entry.index;
  }
  return 0;
}

/**
 * Returns the largest index up to `index` whose term is at most `term`: the last entry that a
 * follower may share with the leader. The term is null if that entry is compacted.
 */
export function findConflictByTerm(
  log: RaftLog,
  index: Index,
  term: Term,
): { readonly index: Index; readonly term: Term | null } {
  for (let at = index; at > 0; at -= 1) {
    const ownTerm = getTermAt(log, at);
    if (ownTerm === null || ownTerm <= term) return { index: at, term: ownTerm };
  }
  return { index: 0, term: 0 };
}

/** Returns a log that contains only the snapshot. */
export function logFromSnapshot(log: RaftLog, snapshot: Snapshot): RaftLog {
  return { snapshot, entries: log.entries.truncate(0), stable: log.stable };
}

/** Drops entries up to and including `index`. */
export function compactTo(
  log: RaftLog,
  index: Index,
  snapshot: Omit<Snapshot, 'index' | 'term'>,
): RaftLog {
  const term = getTermAt(log, index);
  assert(term !== null, 'only entries that are there can be compacted');
  return {
    snapshot: { ...snapshot, index, term },
    entries: log.entries.drop(index - log.snapshot.index),
    stable: Math.max(log.stable, index),
  };
}

/** An entry before the leader assigns its index and term. */
export interface Proposal {
  readonly data: unknown;
  readonly size: number;
  readonly change?: ConfChange;
}

/**
 * Appends to the leader's log. The leader acknowledges the entries to itself once they are on disk.
 */
export function appendLeaderEntries(ctx: RaftContext, proposals: readonly Proposal[]): void {
  const { node } = ctx;
  const first = lastIndex(node.log) + 1;
  const { term } = node;
  const entries = proposals.map(
    ({ data, size, change }, i): Entry =>
      change === undefined
        ? { data, size, term, index: first + i }
        : { data, size, change, term, index: first + i },
  );
  node.log = appendEntries(node.log, entries);
  const last = lastIndex(node.log);
  addNote(ctx, { kind: 'append', first, last, term: node.term });
  send(ctx, { type: 'AppResp', from: ctx.node.id, to: node.id, term: node.term, index: last });
}
