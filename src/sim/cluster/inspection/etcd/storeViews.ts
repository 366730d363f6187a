/**
 * View models of the etcd browser. Unlike frame views they are computed on request, because a store
 * may hold thousands of keys. Times are virtual microseconds, and strings represent bytes.
 */

import type { ClientState, ClientWatch } from '../../../clients/etcdctl/types';
import { listMembers } from '../../../control-plane/etcd/members';
import { comparisonHolds } from '../../../control-plane/etcd/mvcc/txn';
import { compareIds } from '../../../control-plane/etcd/raft/types';
import type { MemberState } from '../../../control-plane/etcd/types';
import type { ClusterWorld } from '../../../kube/contract/contract';
import { formatKvRequest, toLeaseHex } from '../../../kube/etcd-api/formatRequest';
import type { Mvcc } from '../../../kube/etcd-api/keys';
import {
  checkReadRevision,
  getKeyHistories,
  getKeysAt,
  isTombstone,
  toPrefixInterval,
} from '../../../kube/etcd-api/keys';
import type { Compare, KeyChange, KeyValue, TxnRequest } from '../../../kube/etcd-api/types';

/** One member's store at an instant. */
export interface StoreView {
  readonly name: string;
  readonly status: MemberState['status'];
  /** True if the member believes that it is the leader. */
  readonly isLeader: boolean;
  readonly revision: number;
  /** Compaction revision, before which nothing can be read; 0 if the store was never compacted. */
  readonly compacted: number;
  /** Number of live keys. */
  readonly keys: number;
  /** Number of revisions that another member has applied and this one has not. */
  readonly revisionsBehind: number;
  /** Size of the database file and of its used part, in bytes. `quota` is --quota-backend-bytes. */
  readonly size: number;
  readonly inUse: number;
  readonly quota: number;
  /** Members that have raised NOSPACE, as known to this member. */
  readonly alarms: readonly string[];
  /** End time of the defragmentation in progress; null if there is none. */
  readonly defragmentsUntil: number | null;
}

/** A key as it was at a revision. */
export interface KeyView extends KeyValue {
  /** The full length of the value, of which `value` has the first bytes. */
  readonly size: number;
}

/** The changes made at one revision, as far as the store still has them. */
export interface WriteView {
  readonly revision: number;
  readonly puts: readonly string[];
  readonly deletes: readonly string[];
  /** First bytes of the value, if exactly one key was written. */
  readonly value: string;
}

export interface LeaseView {
  readonly id: number;
  /** Granted TTL in seconds. */
  readonly ttl: number;
  readonly keys: readonly string[];
  /**
   * The members that track the lease's expiry, and the expiry time on each; empty if there is no
   * leader.
   */
  readonly expiries: readonly { readonly member: string; readonly endsAt: number }[];
}

/** A client's watch. */
export interface WatchView {
  /** Watch ID, such as `client/c1#3`. */
  readonly id: string;
  readonly client: string;
  /** The equivalent etcdctl command: `watch /app --prefix --rev=2`. */
  readonly command: string;
  /** Short name of the member that the watch last connected to. */
  readonly member: string;
  readonly state: 'opening' | 'open' | 'canceled';
  /** True if the member still holds the stream. */
  readonly isServed: boolean;
  /**
   * First revision requested; null if the watch starts at the next change and has not opened yet.
   */
  readonly startRevision: number | null;
  /** Revision of the latest event received; 0 if none. */
  readonly delivered: number;
  /** Distinct revisions received, ascending. */
  readonly receivedRevisions: readonly number[];
  /** First bytes of the value written at each received revision, if it wrote exactly one key. */
  readonly values: readonly string[];
  /** Store revision that the member last reported. */
  readonly reportedRevision: number;
  readonly count: number;
  /** Exact error text; '' if there is none. */
  readonly error: string;
  /** Trace event of the watch's latest delivery; null if there was none. */
  readonly event: number | null;
}

/** A transaction that a client has requested. */
export interface TxnView {
  /** Id of the request: `client/c1#4`. */
  readonly id: string;
  readonly client: string;
  /** Short name of the member that received the request. */
  readonly member: string;
  readonly requestedAt: number;
  /** Event in which the request arrived. */
  readonly requestEvent: number;
  /**
   * `holds` is null if the comparison has not run yet or its result can no longer be determined.
   */
  readonly compare: readonly { readonly text: string; readonly holds: boolean | null }[];
  readonly success: readonly string[];
  readonly failure: readonly string[];
  /** The branch that was executed; null if neither was. */
  readonly branch: 'success' | 'failure' | null;
  /** Store revision after the transaction, and whether the transaction created that revision. */
  readonly revision: number | null;
  readonly wrote: boolean;
  /**
   * The event in which the transaction was executed, and the member; null if it was not executed.
   */
  readonly event: number | null;
  readonly at: string | null;
  /** Exact error text; '' if there is none. */
  readonly error: string;
}

/** Everything that the browser shows about one member's store at the cursor. */
export interface EtcdView {
  readonly eventCount: number;
  readonly stores: readonly StoreView[];
  /** Short name of the member whose keys are listed. */
  readonly member: string;
  /** Highest revision of any member. */
  readonly newest: number;
  /** The revision shown; the member's current one unless another was requested. */
  readonly revision: number;
  /** Exact error of a read at that revision; '' if it can be read. */
  readonly error: string;
  readonly keys: readonly KeyView[];
  /** Number of keys omitted from the list. */
  readonly moreKeys: number;
  /** The latest revisions that the member still has, ascending. */
  readonly writes: readonly WriteView[];
  readonly leases: readonly LeaseView[];
  readonly watches: readonly WatchView[];
  /** The latest transactions, oldest first. */
  readonly txns: readonly TxnView[];
}

/** Data for a lesson's revision axis: the browser's views without the keys. */
export interface RevisionsView extends Pick<EtcdView, 'newest' | 'writes' | 'watches'> {
  readonly kind: 'revisions';
  readonly id: string;
  readonly store: StoreView;
  /**
   * For each write, the event in which the store reached its revision; null if the trace has none.
   */
  readonly events: readonly (number | null)[];
}

/** Lease data for lesson figures. */
export interface LeasesView {
  readonly kind: 'leases';
  readonly id: string;
  /** The leases that each member knows, by short name. */
  readonly byMember: Readonly<Record<string, readonly LeaseView[]>>;
  /** True if any lease has ended so far. */
  readonly hasEnded: boolean;
  /** Entity IDs of the clients whose processes have ended. */
  readonly quitClients: readonly string[];
}

/** One key with all the versions that a member still has. */
export interface KeyHistoryView {
  /** The key at the requested revision; null if it did not exist. */
  readonly current: (KeyView & { readonly isWhole: boolean }) | null;
  /** Newest first. `version` 0 marks a deletion. */
  readonly versions: readonly KeyView[];
}

/** Bytes shown of each value in a list. `MAX_VALUE_BYTES` applies to a selected value. */
const PREVIEW_BYTES = 256;
const MAX_VALUE_BYTES = 16_384;
const MAX_LISTED_KEYS = 1_000;
const MAX_LISTED_REVISIONS = 400;
const MAX_LISTED_VERSIONS = 200;

/** Returns all keys at a revision, or etcd's error for that revision. */
export function viewKeys(
  store: Mvcc,
  revision: number,
): Pick<EtcdView, 'error' | 'keys' | 'moreKeys'> {
  const readError = checkReadRevision(store, revision);
  if (readError !== null) return { error: readError.message, keys: [], moreKeys: 0 };
  const all = getKeysAt(store, toPrefixInterval(''), revision);
  const keys = all.slice(0, MAX_LISTED_KEYS).map((kv) => viewKey(kv, PREVIEW_BYTES));
  return { error: '', keys, moreKeys: all.length - keys.length };
}

function viewKey(kv: KeyValue, maxBytes: number): KeyView {
  const { key, value, create, mod, version, lease } = kv;
  return { key, value: value.slice(0, maxBytes), size: value.length, create, mod, version, lease };
}

/**
 * Returns the writes of the latest revisions. Of compacted revisions, only versions that are still
 * readable remain.
 */
export function viewWrites({ changes }: Mvcc): readonly WriteView[] {
  const writes: { revision: number; puts: string[]; deletes: string[]; value: string }[] = [];
  for (let i = changes.length - 1; i >= 0; i -= 1) {
    const change = changes.at(i);
    if (change === undefined) continue;
    const { mod } = change.kv;
    const write = writes.at(-1);
    if (write?.revision === mod) {
      write.value = '';
      addChange(write, change);
      continue;
    }
    if (writes.length === MAX_LISTED_REVISIONS) break;
    const first = {
      revision: mod,
      puts: [],
      deletes: [],
      value: change.kv.value.slice(0, PREVIEW_BYTES),
    };
    addChange(first, change);
    writes.push(first);
  }
  return writes.reverse().map(({ puts, deletes, ...rest }) => ({
    ...rest,
    puts: puts.reverse(),
    deletes: deletes.reverse(),
  }));
}

function addChange(write: { puts: string[]; deletes: string[] }, { type, kv }: KeyChange): void {
  if (type === 'PUT') write.puts.push(kv.key);
  else write.deletes.push(kv.key);
}

/** Returns a key's value at a revision, if readable, and all its retained versions. */
export function viewKeyHistory(store: Mvcc, key: string, revision: number): KeyHistoryView {
  const [history] = getKeyHistories(store, { key, end: '' });
  const version =
    checkReadRevision(store, revision) === null ? (history?.at(revision) ?? null) : null;
  const versions: KeyView[] = [];
  for (const kv of history ?? []) {
    if (versions.length === MAX_LISTED_VERSIONS) break;
    versions.push(viewKey(kv, PREVIEW_BYTES));
  }
  return {
    current:
      version === null
        ? null
        : {
            ...viewKey(version, MAX_VALUE_BYTES),
            isWhole: version.value.length <= MAX_VALUE_BYTES,
          },
    versions,
  };
}

/** Returns the members that have ever run, sorted by name. */
export function listStartedMembers(world: ClusterWorld): readonly MemberState[] {
  const members = listMembers(world).filter(({ starts }) => starts > 0);
  return members.sort(({ config: a }, { config: b }) => compareIds(a.name, b.name));
}

/**
 * Picks the store to show when none is selected: the leader with the highest term, else the first
 * member that is not stopped.
 */
export function pickDefaultMember(members: readonly MemberState[]): MemberState | undefined {
  const leaders = members.filter(isActiveLeader).sort((a, b) => b.raft.term - a.raft.term);
  return leaders[0] ?? members.find(({ status }) => status !== 'stopped') ?? members[0];
}

function isActiveLeader({ status, raft }: MemberState): boolean {
  return status !== 'stopped' && raft.role === 'leader';
}

export function getNewestRevision(members: readonly MemberState[]): number {
  return members.reduce((newest, { store }) => Math.max(newest, store.revision), 1);
}

/** Builds the view of one member's store. `newest` is the highest revision of any member. */
export function viewStore(member: MemberState, newest: number): StoreView {
  const { config, status, store, defrag } = member;
  return {
    name: config.name,
    status,
    isLeader: isActiveLeader(member),
    revision: store.revision,
    compacted: store.compacted,
    keys: countKeys(store),
    revisionsBehind: newest - store.revision,
    size: store.bytes.allocated,
    inUse: store.bytes.used,
    quota: config.kv.quota,
    alarms: store.alarms.map(({ member: name }) => name),
    defragmentsUntil: defrag?.until ?? null,
  };
}

function countKeys({ keys }: Mvcc): number {
  let count = 0;
  for (const history of keys.values()) if (!isTombstone(history.newest)) count += 1;
  return count;
}

/**
 * Returns the leases that a member knows, with their expiry on every member that believes it is the
 * leader.
 */
export function viewLeases(
  { store }: MemberState,
  members: readonly MemberState[],
): readonly LeaseView[] {
  const primaries = members.filter(
    ({ lessor, status }) => lessor.isPrimary && status !== 'stopped',
  );
  return [...store.leases.values()].map(({ id, ttl, keys }) => ({
    id,
    ttl,
    keys: [...keys.keys()],
    expiries: primaries.flatMap(({ config, lessor }) => {
      const endsAt = lessor.expiry[id];
      return endsAt === undefined ? [] : [{ member: config.name, endsAt }];
    }),
  }));
}

/**
 * Formats a transaction in etcdctl syntax. `before` is the store that it was compared against, or
 * null if it has not run.
 */
export function viewTxn(
  { compare, success, failure }: TxnRequest,
  before: Mvcc | null,
): Pick<TxnView, 'compare' | 'success' | 'failure'> {
  return {
    compare: compare.map((comparison) => ({
      text: formatCompare(comparison),
      holds: before === null ? null : comparisonHolds(before, comparison),
    })),
    success: success.map(formatKvRequest),
    failure: failure.map(formatKvRequest),
  };
}

const COMPARE_OPERATORS = { EQUAL: '=', NOT_EQUAL: '!=', GREATER: '>', LESS: '<' } as const;

/** Formats a comparison as typed: `mod("key") > "0"` (etcdctl txn_command.go). */
function formatCompare({ key, target, result, value }: Compare): string {
  const text = target === 'LEASE' ? toLeaseHex(Number(value)) : String(value);
  return `${target.toLowerCase()}(${quote(key)}) ${COMPARE_OPERATORS[result]} ${quote(text)}`;
}

function quote(text: string): string {
  return `"${text.replace(/["\\]/g, '\\$&')}"`;
}

/** Facts about watches that only the trace has. */
interface WatchHistory {
  /** Store revision at which a stream was created; null if it has not been. */
  readonly getCreatedRevision: (stream: string) => number | null;
  /** The event in which a client's watch last received something; null if it has not. */
  readonly findLastDelivery: (client: string, watch: number) => number | null;
}

/** Every client's watches, in the order in which they were opened. */
export function viewWatches(
  world: ClusterWorld,
  members: readonly MemberState[],
  watchHistory: WatchHistory,
): readonly WatchView[] {
  const views: WatchView[] = [];
  for (const [id, slot] of world.entities) {
    if (!id.startsWith('client/')) continue;
    // Entities under client/ hold clients.
    const { watches } = slot.state as ClientState;
    for (const watch of watches) views.push(viewWatch(id, watch, members, watchHistory));
  }
  return views;
}

function viewWatch(
  client: string,
  watch: ClientWatch,
  members: readonly MemberState[],
  watchHistory: WatchHistory,
): WatchView {
  const { number, request, to, stream, state, delivered, revision, count, error } = watch;
  const id = `${client}#${number}`;
  const member = to.slice('etcd/'.length);
  const server = members.find(({ config }) => config.name === member);
  const created = watchHistory.getCreatedRevision(id);
  const values = new Map<number, string>();
  for (const { kv } of watch.events)
    values.set(kv.mod, values.has(kv.mod) ? '' : kv.value.slice(0, PREVIEW_BYTES));
  return {
    id,
    client,
    command: formatKvRequest(request),
    member,
    state,
    isServed: server?.watchers.some((watcher) => watcher.id === stream) ?? false,
    startRevision: request.startRev > 0 ? request.startRev : created === null ? null : created + 1,
    delivered,
    receivedRevisions: [...values.keys()],
    values: [...values.values()],
    reportedRevision: revision,
    count,
    error,
    event: watchHistory.findLastDelivery(client, number),
  };
}
