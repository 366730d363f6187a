import { AppendList } from '../../../../kernel/appendList';
import { drawFraction } from '../../../../kernel/draw';
import { chart, setup } from '../../../../kernel/machine';
import type { Micros } from '../../../../kernel/types';
import { type LabOperation, remember } from '../../sim/replication';
import type { PrimarySpec } from '../../types';
import type { Entry, Log, PrimaryNode, Progress, Role, Turn, TurnEnd, WatcherMood } from './types';

export function majorityOf(nodes: number): number {
  return Math.floor(nodes / 2) + 1;
}

/** Nodes that must hold a write before it is answered. */
export function needed({ w }: PrimarySpec, nodes: number): number {
  return w === 'majority' ? majorityOf(nodes) : Math.min(w, nodes);
}

/** Index that at least `k` nodes hold, as the primary knows. */
export function heldBy({ durable, progress }: PrimaryNode, k: number): number {
  const held = [durable];
  for (const name in progress) held.push(progress[name]?.match ?? 0);
  held.sort((a, b) => b - a);
  return held[k - 1] ?? 0;
}

/** When the primary last heard of enough others to make a majority with itself. */
export function majorityHeardAt({ nodes, progress }: PrimaryNode, now: Micros): Micros {
  const heard = [now, ...Object.values(progress).map(({ heardAt }) => heardAt)];
  heard.sort((a, b) => b - a);
  return heard[majorityOf(nodes.length) - 1] ?? now;
}

/** Redis counts replicas by the age of their last acknowledgement, not by how much they lack. */
export function isFenced(
  { minReplicas, maxLag }: PrimarySpec,
  progress: Readonly<Record<string, Progress>>,
  now: Micros,
): boolean {
  if (minReplicas === 0) return false;
  const good = Object.values(progress).filter(({ heardAt }) => now - heardAt <= maxLag);
  return good.length < minReplicas;
}

/** A vote goes to nobody whose log is older: last term first, then length. */
export function isAsFresh(
  { lastTerm: term, length }: { readonly lastTerm: number; readonly length: number },
  mine: Log,
): boolean {
  const own = lastTerm(mine);
  return term === own ? length >= lengthOf(mine) : term > own;
}

/** MongoDB draws up to 15 % on top (electionTimeoutOffsetLimitFraction), so that members do not stand at once. */
const OFFSET_LIMIT = 0.15;

/** How long a member waits for a sign of its primary; nobody replaces an owner within its session. */
export function patienceOf({ spec, seed, name, draws }: PrimaryNode): Micros {
  const offset = drawFraction(seed, `primary/${name}`, draws) * OFFSET_LIMIT * spec.election;
  return Math.max(spec.election, spec.session ?? 0) + Math.floor(offset);
}

/**
 * Until when the owner of a session may serve: a majority of watchers have heard of it so late that they
 * will replace it no earlier. Infinity without sessions.
 */
export function servesUntil({ spec, nodes, sessions }: PrimaryNode): Micros {
  if (spec.session === null || spec.failover !== 'sentinel') return Number.POSITIVE_INFINITY;
  const heard = Object.values(sessions).sort((a, b) => b - a);
  return (heard[majorityOf(nodes.length) - 1] ?? 0) + spec.session;
}

export const EMPTY: Log = { entries: AppendList.of(), turns: [] };

export function lengthOf({ entries }: Log): number {
  return entries.length;
}

/** Turn of the entry at an index; '' before the first. */
export function turnAt({ entries }: Log, index: number): Turn {
  return entries.at(index - 1)?.turn ?? '';
}

export function lastTerm({ entries }: Log): number {
  return entries.last?.term ?? 0;
}

export function append({ entries, turns }: Log, more: readonly Entry[]): Log {
  const ends = [...turns];
  let end = entries.length;
  for (const { turn } of more) {
    end += 1;
    if (ends.at(-1)?.turn === turn) ends[ends.length - 1] = { turn, end };
    else ends.push({ turn, end });
  }
  return { entries: entries.append(...more), turns: ends };
}

/** The log up to and including `length`. */
export function truncate({ entries, turns }: Log, length: number): Log {
  const kept: TurnEnd[] = [];
  let start = 0;
  for (const { turn, end } of turns) {
    if (start < length) kept.push({ turn, end: Math.min(end, length) });
    start = end;
  }
  return { entries: entries.truncate(length), turns: kept };
}

/** Index up to which two logs are the same: entries of one turn come from one hand, in one order. */
export function commonPoint(mine: readonly TurnEnd[], theirs: readonly TurnEnd[]): number {
  let common = 0;
  for (const [i, { turn, end }] of mine.entries()) {
    const other = theirs[i];
    if (other === undefined || other.turn !== turn) return common;
    common = Math.min(end, other.end);
    if (end !== other.end) return common;
  }
  return common;
}

/** First index at which what was shipped after `prev` contradicts the log; null = nowhere. */
export function conflict(log: Log, prev: number, shipped: readonly Entry[]): number | null {
  for (const [i, { turn }] of shipped.entries()) {
    const index = prev + 1 + i;
    if (index > lengthOf(log)) return null;
    if (turnAt(log, index) !== turn) return index;
  }
  return null;
}

/** The register under `key` after the entries up to `upTo`; null = never written. */
export function newest({ entries }: Log, key: string, upTo: number): string | null {
  for (let position = Math.min(upTo, entries.length) - 1; position >= 0; position -= 1) {
    const entry = entries.at(position);
    if (entry?.op === 'put' && entry.key === key) return entry.value;
  }
  return null;
}

export type RoleEvent =
  | { readonly type: 'ELECTION_DUE' }
  | { readonly type: 'WON' }
  | { readonly type: 'PROMOTED' }
  | { readonly type: 'PRIMARY_FOUND' }
  | { readonly type: 'DIVERGED' }
  | { readonly type: 'TRUNCATED' }
  | { readonly type: 'STEPPED_DOWN' };

/** What a replica is among its peers. */
const role = setup({ types: { events: {} as RoleEvent } }).createMachine({
  id: 'replica',
  initial: 'secondary',
  states: {
    secondary: {
      on: { ELECTION_DUE: 'candidate', PROMOTED: 'primary', DIVERGED: 'rollback' },
    },
    candidate: {
      on: { WON: 'primary', PRIMARY_FOUND: 'secondary', STEPPED_DOWN: 'secondary' },
    },
    primary: { on: { STEPPED_DOWN: 'secondary' } },
    rollback: { on: { TRUNCATED: 'secondary', STEPPED_DOWN: 'secondary' } },
  },
});

type MoodEvent =
  | { readonly type: 'DOWN' }
  | { readonly type: 'BACK' }
  | { readonly type: 'AGREED' }
  | { readonly type: 'AUTHORISED' }
  | { readonly type: 'GAVE_UP' }
  | { readonly type: 'CONFIGURED' };

/** What a watcher is about: it suspects, is authorised by its peers, promotes. */
const mood = setup({ types: { events: {} as MoodEvent } }).createMachine({
  id: 'watcher',
  initial: 'watching',
  states: {
    watching: { on: { DOWN: 'suspecting' } },
    suspecting: { on: { BACK: 'watching', AGREED: 'electing', CONFIGURED: 'watching' } },
    electing: { on: { AUTHORISED: 'promoting', GAVE_UP: 'suspecting', CONFIGURED: 'watching' } },
    promoting: { on: { GAVE_UP: 'suspecting', CONFIGURED: 'watching' } },
  },
});

export const roleChart = chart<unknown, { readonly type: string }>(role);
export const moodChart = chart<unknown, { readonly type: string }>(mood);

export const roleAfter = remember<Role>(roleChart);
export const moodAfter = remember<WatcherMood>(moodChart);

/** The node with some fields changed. Field by field: a spread costs several times as much, and each message takes one. */
export function changed(
  node: PrimaryNode,
  {
    starts = node.starts,
    role = node.role,
    term = node.term,
    votedFor = node.votedFor,
    primary = node.primary,
    log = node.log,
    durable = node.durable,
    flushing = node.flushing,
    commit = node.commit,
    following = node.following,
    verified = node.verified,
    heardAt = node.heardAt,
    draws = node.draws,
    electionTimeout = node.electionTimeout,
    dry = node.dry,
    votes = node.votes,
    progress = node.progress,
    waiting = node.waiting,
    accepted = node.accepted,
    sessions = node.sessions,
  }: Partial<Omit<PrimaryNode, 'what' | 'spec' | 'lane' | 'name' | 'nodes' | 'seed' | 'fsync'>>,
): PrimaryNode {
  return {
    what: node.what,
    spec: node.spec,
    lane: node.lane,
    name: node.name,
    nodes: node.nodes,
    seed: node.seed,
    fsync: node.fsync,
    starts,
    role,
    term,
    votedFor,
    primary,
    log,
    durable,
    flushing,
    commit,
    following,
    verified,
    heardAt,
    draws,
    electionTimeout,
    dry,
    votes,
    progress,
    waiting,
    accepted,
    sessions,
  };
}

// What clients are told, verbatim, by the products that a configuration stands for.

/** MongoDB, NotWritablePrimary (10107); `not master` before 5.0. */
const NOT_PRIMARY = 'not primary';
/** MongoDB, NotPrimaryOrSecondary (13436): a member in ROLLBACK (repl/replication_coordinator_impl.cpp, service_entry_point). */
const NOT_PRIMARY_OR_SECONDARY = 'node is not in primary or recovering state';
/** MongoDB, PrimarySteppedDown (189): the write may survive (repl/replication_coordinator_impl.cpp). */
const STEPPED_DOWN = 'Primary stepped down while waiting for replication';
/** Redis, shared.roslaveerr (server.c). */
const READ_ONLY = "READONLY You can't write against a read only replica.";
/** Redis, shared.masterdownerr: a replica that does not serve old data. */
const MASTER_DOWN =
  "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.";
/** Redis, disconnectAllBlockedClients (blocked.c). */
const UNBLOCKED =
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)';
/** Redis, shared.noreplicaserr. */
export const NO_REPLICAS = 'NOREPLICAS Not enough good replicas to write.';

/** A node that may not do this says so before anything has happened. */
export function refusal(
  { failover, session }: PrimarySpec,
  name: string,
  { op, key }: LabOperation,
): string {
  // HBase, HRegionServer.getRegionByEncodedName.
  if (session !== null)
    return `org.apache.hadoop.hbase.NotServingRegionException: ${key} is not online on ${name}`;
  if (failover === 'sentinel') return op === 'get' ? MASTER_DOWN : READ_ONLY;
  return NOT_PRIMARY;
}

/** A replica whose own copy is being put right. */
export function recovering({ failover }: PrimarySpec): string {
  return failover === 'sentinel' ? MASTER_DOWN : NOT_PRIMARY_OR_SECONDARY;
}

/** The primary that had taken a write is one no more; nobody knows whether the write will stay. */
export function interrupted({ failover }: PrimarySpec): string {
  return failover === 'sentinel' ? UNBLOCKED : STEPPED_DOWN;
}
