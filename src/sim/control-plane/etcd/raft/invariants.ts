/**
 * Checks Raft's safety invariants.
 *
 * The invariants hold within one history. A restore or `--force-new-cluster` discards committed
 * entries on purpose, so the checks start again from there. Two operator mistakes can still break
 * an invariant, as they can in etcd, and Orrery reports them: a member that returns with its ID but
 * without its disk, and a name that is reused before a peer has applied the removal.
 */

import { AppendList } from '../../../base/kernel/appendList';
import { canonicalJson } from '../../../base/kernel/json';
import { NONE, withItem } from '../../../base/kernel/lists';
import { getTermAt, lastIndex } from './log';
import type { Entry, EventRef, Index, MemberId, RaftState, Term } from './types';

/**
 * Checks Raft's safety properties from outside the nodes, one state change at a time (Ongaro,
 * "Consensus: Bridging Theory and Practice", figure 3.2). The cost is proportional to what changed.
 */
type Invariant =
  | 'Election Safety'
  | 'Log Matching'
  | 'Leader Completeness'
  | 'State Machine Safety'
  | 'Monotonic Term'
  | 'Leader Append-Only';

export interface Violation {
  readonly invariant: Invariant;
  readonly message: string;
  /** The events that contradict each other. */
  readonly events: readonly EventRef[];
}

export interface RaftInvariantState {
  readonly leaders: Readonly<Record<Term, { readonly id: MemberId; readonly event: EventRef }>>;
  /** For each index, every entry ever observed there, one per term. */
  readonly seen: AppendList<readonly ObservedEntry[]>;
  /** For each index, the entry first committed there. Position 0 is index 1. */
  readonly committed: AppendList<ObservedEntry | null>;
  readonly violations: readonly Violation[];
  /** State of the lineages that operators have started besides the first, by name. */
  readonly others?: Readonly<Record<string, RaftInvariantState>>;
}
interface ObservedEntry {
  readonly term: Term;
  readonly previousTerm: Term | null;
  readonly data: unknown;
  readonly event: EventRef;
}

interface NodeChange {
  readonly id: MemberId;
  readonly before: RaftState | null;
  readonly after: RaftState;
  /** True if the process stopped or started in between, so only durable state counts. */
  readonly restarted: boolean;
  readonly event: EventRef;
}

export function createInvariantState(): RaftInvariantState {
  return { leaders: {}, seen: AppendList.of(), committed: AppendList.of(), violations: [] };
}

/** Whether a change touches anything that the invariants are about. Most heartbeats do not. */
export function affectsInvariants(before: RaftState, after: RaftState): boolean {
  return (
    after.log.entries !== before.log.entries ||
    after.commit !== before.commit ||
    after.term !== before.term ||
    after.role !== before.role
  );
}

/** Checks one change of one node. Returns the same reference if there is nothing to record. */
export function checkInvariants(
  before: RaftInvariantState,
  change: NodeChange,
): RaftInvariantState {
  const { after, restarted } = change;
  const old = change.before;
  const newViolations: Violation[] = [];
  let next = before;
  if (old !== null && !restarted && after.term < old.term) {
    newViolations.push(
      createViolation(
        'Monotonic Term',
        `${change.id} went from term ${old.term} back to ${after.term}`,
        [change.event],
      ),
    );
  }
  // Compares `entries`, because `log` also changes when only the disk catches up.
  if (old === null || after.log.entries !== old.log.entries)
    next = checkLogInvariants(next, change, newViolations);
  if (old === null || after.commit !== old.commit)
    next = checkCommitInvariants(next, change, newViolations);
  if (
    after.role === 'leader' &&
    (old === null || old.role !== 'leader' || old.term !== after.term)
  ) {
    next = checkLeaderInvariants(next, change, newViolations);
  }
  return newViolations.length === 0
    ? next
    : { ...next, violations: [...next.violations, ...newViolations].slice(0, MAX_VIOLATIONS) };
}

/**
 * Checks a node of the given lineage; '' is the first. Raft guarantees nothing between a cluster
 * and one restored from its backup or forced from one of its members. A node that newly enters such
 * a lineage restarts its checks.
 */
export function checkLineageInvariants(
  before: RaftInvariantState,
  lineage: string,
  change: NodeChange,
): RaftInvariantState {
  if (lineage === '') return checkInvariants(before, change);
  const known = change.before === null ? undefined : before.others?.[lineage];
  const lineageState = checkInvariants(
    { ...(known ?? createInvariantState()), violations: before.violations },
    change,
  );
  return {
    ...before,
    violations: lineageState.violations,
    others: { ...before.others, [lineage]: lineageState },
  };
}

/** Further violations add no information. */
const MAX_VIOLATIONS = 32;

function createViolation(
  invariant: Invariant,
  message: string,
  events: readonly EventRef[],
): Violation {
  return {
    invariant,
    message,
    events: [...new Set(events)].filter((event) => event >= 0).sort((a, b) => a - b),
  };
}

/**
 * Log Matching by induction: an index and a term always identify the same entry with the same
 * predecessor.
 */
function checkLogInvariants(
  before: RaftInvariantState,
  change: NodeChange,
  newViolations: Violation[],
): RaftInvariantState {
  const { after, event, id, restarted } = change;
  const old = change.before;
  let { seen } = before;
  if (
    old !== null &&
    !restarted &&
    old.role === 'leader' &&
    after.role === 'leader' &&
    old.term === after.term
  ) {
    const last = lastIndex(old.log);
    if (
      lastIndex(after.log) < last ||
      (last > after.log.snapshot.index && getTermAt(after.log, last) !== getTermAt(old.log, last))
    ) {
      newViolations.push(
        createViolation(
          'Leader Append-Only',
          `${id}, leader of term ${after.term}, changed its log before index ${last}`,
          [event],
        ),
      );
    }
  }
  for (const entry of getNewEntries(old, after)) {
    const observed: ObservedEntry = {
      term: entry.term,
      previousTerm: getTermAt(after.log, entry.index - 1),
      data: entry.change ?? entry.data,
      event,
    };
    const known = seen.at(entry.index - 1) ?? NONE;
    const same = known.find(({ term }) => term === entry.term);
    if (same === undefined) seen = setAtIndex(seen, entry.index, withItem(known, observed), NONE);
    else if (!entriesMatch(same, observed)) {
      newViolations.push(
        createViolation(
          'Log Matching',
          `index ${entry.index} of term ${entry.term} stands for two entries`,
          [same.event, event],
        ),
      );
    }
  }
  return seen === before.seen ? before : withLogs(before, seen, before.committed);
}

/** Returns the entries that are in the new log but not the old one, searching from the end. */
function getNewEntries(old: RaftState | null, after: RaftState): readonly Entry[] {
  const { entries } = after.log;
  if (old === null) return entries.slice();
  let from = entries.length;
  while (from > 0) {
    const entry = entries.at(from - 1);
    if (entry === undefined || hadEntry(old, entry)) break;
    from -= 1;
  }
  return from === entries.length ? NONE : entries.slice(from);
}

function hadEntry(old: RaftState, entry: Entry): boolean {
  return (
    old.log.entries.at(entry.index - old.log.snapshot.index - 1) === entry ||
    entry.index <= old.log.snapshot.index
  );
}

function entriesMatch(a: ObservedEntry, b: ObservedEntry): boolean {
  const samePrevious =
    a.previousTerm === null || b.previousTerm === null || a.previousTerm === b.previousTerm;
  return samePrevious && (a.data === b.data || canonicalJson(a.data) === canonicalJson(b.data));
}

/**
 * State Machine Safety: the entry committed at an index is the same on all nodes and never changes.
 */
function checkCommitInvariants(
  before: RaftInvariantState,
  change: NodeChange,
  newViolations: Violation[],
): RaftInvariantState {
  const { after, event } = change;
  let { committed } = before;
  const from =
    change.before === null || change.restarted ? after.log.snapshot.index : change.before.commit;
  for (
    let index = Math.max(from, after.log.snapshot.index) + 1;
    index <= after.commit;
    index += 1
  ) {
    const entry = after.log.entries.at(index - after.log.snapshot.index - 1);
    if (entry === undefined) continue;
    const known = committed.at(index - 1) ?? null;
    if (known === null) {
      const observed = {
        term: entry.term,
        previousTerm: null,
        data: entry.change ?? entry.data,
        event,
      };
      committed = setAtIndex(committed, index, observed, null);
    } else if (known.term !== entry.term) {
      newViolations.push(
        createViolation(
          'State Machine Safety',
          `index ${index} was committed in term ${known.term} and again in term ${entry.term}`,
          [known.event, event],
        ),
      );
    }
  }
  return committed === before.committed ? before : withLogs(before, before.seen, committed);
}

/** Copies field by field, because this runs twice for every entry. */
function withLogs(
  { leaders, violations, others }: RaftInvariantState,
  seen: RaftInvariantState['seen'],
  committed: RaftInvariantState['committed'],
): RaftInvariantState {
  return others === undefined
    ? { leaders, seen, committed, violations }
    : { leaders, seen, committed, violations, others };
}

/** Election Safety, and Leader Completeness: a new leader has every committed entry. */
function checkLeaderInvariants(
  before: RaftInvariantState,
  change: NodeChange,
  newViolations: Violation[],
): RaftInvariantState {
  const { after, event, id } = change;
  const known = before.leaders[after.term];
  if (known !== undefined && known.id !== id) {
    newViolations.push(
      createViolation('Election Safety', `${known.id} and ${id} both lead term ${after.term}`, [
        known.event,
        event,
      ]),
    );
  }
  const missing = findMissingCommit(before, after);
  if (missing !== null) {
    newViolations.push(
      createViolation(
        'Leader Completeness',
        `${id} leads term ${after.term} without the committed entry at index ${missing.index}`,
        [missing.event, event],
      ),
    );
  }
  return known !== undefined
    ? before
    : { ...before, leaders: { ...before.leaders, [after.term]: { id, event } } };
}

/** Checks only the latest committed entry; Log Matching implies the rest. */
function findMissingCommit(
  before: RaftInvariantState,
  leader: RaftState,
): { readonly index: Index; readonly event: EventRef } | null {
  const index = before.committed.length;
  const newest = before.committed.last ?? null;
  if (newest === null || index <= leader.log.snapshot.index || newest.term > leader.term)
    return null;
  return getTermAt(leader.log, index) === newest.term ? null : { index, event: newest.event };
}

/** Sets the value at a log index, padding any gap with `filler`. */
function setAtIndex<T>(list: AppendList<T>, index: Index, value: T, filler: T): AppendList<T> {
  if (index === list.length + 1) return list.append(value);
  if (index > list.length) {
    const gap = Array.from({ length: index - list.length - 1 }, () => filler);
    return list.append(...gap, value);
  }
  return list.truncate(index - 1).append(value, ...list.slice(index));
}
