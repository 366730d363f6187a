import type { ClientState, ClientWatch } from '../client/types';
import type { ClusterWorld } from '../contract';
import { hex, wordsOf } from './kv/words';
import { membersIn } from './members';
import type { Mvcc } from './mvcc/keys';
import { historiesIn, isTombstone, keysAt, prefixInterval, revisionError } from './mvcc/keys';
import { comparisonHolds } from './mvcc/txn';
import type { Change, Compare, KeyValue, TxnRequest } from './mvcc/types';
import type { MemberState } from './types';

/**
 * What the etcd browser shows. Unlike the views of a frame it is asked for: a store may hold thousands of keys,
 * and only who looks at one needs them. Times are virtual microseconds, revisions etcd's, strings stand for bytes.
 */

/** One member's store at an instant. */
export interface StoreView {
  readonly name: string;
  readonly status: MemberState['status'];
  /** It believes that it leads. */
  readonly leads: boolean;
  readonly revision: number;
  /** What lies before cannot be read any more; 0 = nothing was compacted. */
  readonly compacted: number;
  /** Keys that exist. */
  readonly keys: number;
  /** Revisions that another member has applied and this one has not. */
  readonly behind: number;
  /** Size of the database file and what of it is in use, in bytes; `quota` = --quota-backend-bytes. */
  readonly size: number;
  readonly inUse: number;
  readonly quota: number;
  /** Members that have raised NOSPACE, as this one knows. */
  readonly alarms: readonly string[];
  /** Until when it stands still to defragment; null = it does not. */
  readonly defragmentsUntil: number | null;
}

/** A key as it was at a revision. */
export interface KeyView {
  readonly key: string;
  /** Its first bytes, and how many there are. */
  readonly value: string;
  readonly size: number;
  readonly create: number;
  readonly mod: number;
  readonly version: number;
  readonly lease: number;
}

/** What the store wrote at one revision, as far as it still knows. */
export interface WriteView {
  readonly revision: number;
  readonly puts: readonly string[];
  readonly deletes: readonly string[];
  /** First bytes of what was written, where it was one key. */
  readonly value: string;
}

export interface LeaseView {
  readonly id: number;
  /** Granted, in seconds. */
  readonly ttl: number;
  readonly keys: readonly string[];
  /** Who counts its time, and when it ends there; empty = nobody leads. */
  readonly counts: readonly { readonly member: string; readonly endsAt: number }[];
}

/** A client's watch. */
export interface WatchView {
  /** `client/c1#3`. */
  readonly id: string;
  readonly client: string;
  /** What one would type: `watch /app --prefix --rev=2`. */
  readonly words: string;
  /** The member that it has asked last, short. */
  readonly member: string;
  readonly state: 'opening' | 'open' | 'canceled';
  /** The member still holds the stream. */
  readonly isServed: boolean;
  /** The first revision that it wanted; null = whatever came next, and it was not opened yet. */
  readonly since: number | null;
  /** Of the newest event it heard; 0 = none. */
  readonly delivered: number;
  /** Revisions of what it heard, ascending, each once. */
  readonly heard: readonly number[];
  /** First bytes of what each of them wrote, where it was one key. */
  readonly values: readonly string[];
  /** Of the store, as the member last said. */
  readonly told: number;
  readonly count: number;
  /** Verbatim; '' = none. */
  readonly error: string;
  /** The event in which it last heard something; null = nothing yet. */
  readonly event: number | null;
}

/** A transaction that a client has asked for. */
export interface TxnView {
  /** Id of the request: `client/c1#4`. */
  readonly id: string;
  readonly client: string;
  /** The member that was asked, short. */
  readonly member: string;
  readonly askedAt: number;
  /** Event in which the request arrived. */
  readonly asked: number;
  /** `holds` null = not compared yet, or nobody can tell any more. */
  readonly compare: readonly { readonly text: string; readonly holds: boolean | null }[];
  readonly success: readonly string[];
  readonly failure: readonly string[];
  /** Which of the two was carried out; null = neither. */
  readonly took: 'success' | 'failure' | null;
  /** Revision of the store afterwards, and whether this transaction has made it. */
  readonly revision: number | null;
  readonly wrote: boolean;
  /** Where it was carried out, and in which event; null = it was not. */
  readonly event: number | null;
  readonly at: string | null;
  /** Verbatim; '' = none. */
  readonly error: string;
}

/** All about one member's store at the cursor. */
export interface EtcdView {
  readonly step: number;
  readonly stores: readonly StoreView[];
  /** Whose keys these are, short. */
  readonly member: string;
  /** Revision of the newest store. */
  readonly newest: number;
  /** The revision that is shown; the member's own unless another was asked for. */
  readonly revision: number;
  /** Why it cannot be read there, verbatim; '' = it can. */
  readonly error: string;
  readonly keys: readonly KeyView[];
  /** Keys beyond those listed. */
  readonly moreKeys: number;
  /** The newest revisions that the member still knows, ascending. */
  readonly writes: readonly WriteView[];
  readonly leases: readonly LeaseView[];
  readonly watches: readonly WatchView[];
  /** The newest, oldest first. */
  readonly txns: readonly TxnView[];
}

/** What a lesson draws along the axis of revisions: the same views, without the keys. */
export interface RevisionsView extends Pick<EtcdView, 'newest' | 'writes' | 'watches'> {
  readonly kind: 'revisions';
  readonly id: string;
  readonly store: StoreView;
  /** For each write the event in which the store came to it; null = the trace does not tell. */
  readonly events: readonly (number | null)[];
}

/** Leases as a lesson's picture needs them. */
export interface LeasesView {
  readonly kind: 'leases';
  readonly id: string;
  /** What each member knows, by its short name. */
  readonly held: Readonly<Record<string, readonly LeaseView[]>>;
  /** Some lease has ended by now. */
  readonly hasEnded: boolean;
  /** Clients whose processes have ended, as entities. */
  readonly quit: readonly string[];
}

/** One key with all its versions that a member still has. */
export interface KeyAnswer {
  /** As it was at the revision that was asked for; null = it did not exist. */
  readonly now: (KeyView & { readonly isWhole: boolean }) | null;
  /** Newest first; `version` 0 = a deletion. */
  readonly versions: readonly KeyView[];
}

/** Bytes of each value that a list of keys carries, and of one value that is looked at. */
const GLANCE = 256;
const WHOLE = 16_384;
/** Keys, revisions and versions that are listed at the most. */
const LISTED = 1_000;
const REVISIONS = 400;
const VERSIONS = 200;

/** All keys as a read of everything at a revision finds them, or etcd's own refusal. */
export function viewKeys(
  store: Mvcc,
  revision: number,
): Pick<EtcdView, 'error' | 'keys' | 'moreKeys'> {
  const refusal = revisionError(store, revision);
  if (refusal !== null) return { error: refusal.message, keys: [], moreKeys: 0 };
  const all = keysAt(store, prefixInterval(''), revision);
  const keys = all.slice(0, LISTED).map((kv) => viewKey(kv, GLANCE));
  return { error: '', keys, moreKeys: all.length - keys.length };
}

function viewKey(kv: KeyValue, most: number): KeyView {
  const { key, value, create, mod, version, lease } = kv;
  return { key, value: value.slice(0, most), size: value.length, create, mod, version, lease };
}

/** What was written at the newest revisions; of compacted ones only what a read still finds. */
export function viewWrites({ changes }: Mvcc): readonly WriteView[] {
  const writes: { revision: number; puts: string[]; deletes: string[]; value: string }[] = [];
  for (let i = changes.length - 1; i >= 0; i -= 1) {
    const change = changes.at(i);
    if (change === undefined) continue;
    const { mod } = change.kv;
    const write = writes.at(-1);
    if (write?.revision === mod) {
      write.value = '';
      add(write, change);
      continue;
    }
    if (writes.length === REVISIONS) break;
    const first = { revision: mod, puts: [], deletes: [], value: change.kv.value.slice(0, GLANCE) };
    add(first, change);
    writes.push(first);
  }
  return writes.reverse().map(({ puts, deletes, ...rest }) => ({
    ...rest,
    puts: puts.reverse(),
    deletes: deletes.reverse(),
  }));
}

function add(write: { puts: string[]; deletes: string[] }, { type, kv }: Change): void {
  if (type === 'PUT') write.puts.push(kv.key);
  else write.deletes.push(kv.key);
}

/** One key at a revision that can be read, and every version of it that is kept. */
export function viewHistory(store: Mvcc, key: string, revision: number): KeyAnswer {
  const [history] = historiesIn(store, { key, end: '' });
  const found = revisionError(store, revision) === null ? (history?.at(revision) ?? null) : null;
  const versions: KeyView[] = [];
  for (const kv of history ?? []) {
    if (versions.length === VERSIONS) break;
    versions.push(viewKey(kv, GLANCE));
  }
  return {
    now: found === null ? null : { ...viewKey(found, WHOLE), isWhole: found.value.length <= WHOLE },
    versions,
  };
}

/** Members that have ever run, in the order of their names. */
export function membersSeen(world: ClusterWorld): readonly MemberState[] {
  const members = membersIn(world).filter(({ starts }) => starts > 0);
  return members.sort(({ config: a }, { config: b }) => byName(a.name, b.name));
}

/** e2 before e10. */
function byName(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : a > b ? 1 : 0);
}

/** Who leads in the highest term, else the first: the store that one looks at without having chosen. */
export function firstToShow(members: readonly MemberState[]): MemberState | undefined {
  const leaders = members.filter(leads).sort((a, b) => b.raft.term - a.raft.term);
  return leaders[0] ?? members.find(({ status }) => status !== 'stopped') ?? members[0];
}

function leads({ status, raft }: MemberState): boolean {
  return status !== 'stopped' && raft.role === 'leader';
}

export function newestRevision(members: readonly MemberState[]): number {
  return members.reduce((newest, { store }) => Math.max(newest, store.revision), 1);
}

/** One member's store; `newest` = revision of the newest one. */
export function viewStore(member: MemberState, newest: number): StoreView {
  const { config, status, store, defrag } = member;
  return {
    name: config.name,
    status,
    leads: leads(member),
    revision: store.revision,
    compacted: store.compacted,
    keys: countKeys(store),
    behind: newest - store.revision,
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

/** The leases that a member knows, and who counts their time: whoever believes that it leads. */
export function viewLeases(
  { store }: MemberState,
  members: readonly MemberState[],
): readonly LeaseView[] {
  const counting = members.filter(({ lessor, status }) => lessor.isPrimary && status !== 'stopped');
  return [...store.leases.values()].map(({ id, ttl, keys }) => ({
    id,
    ttl,
    keys: [...keys.keys()],
    counts: counting.flatMap(({ config, lessor }) => {
      const endsAt = lessor.expiry[id];
      return endsAt === undefined ? [] : [{ member: config.name, endsAt }];
    }),
  }));
}

/** A transaction in the words of etcdctl; `before` = the store that it was compared with, null = it was not. */
export function viewTxn(
  { compare, success, failure }: TxnRequest,
  before: Mvcc | null,
): Pick<TxnView, 'compare' | 'success' | 'failure'> {
  return {
    compare: compare.map((one) => ({
      text: wordsOfCompare(one),
      holds: before === null ? null : comparisonHolds(before, one),
    })),
    success: success.map(wordsOf),
    failure: failure.map(wordsOf),
  };
}

const SIGNS = { EQUAL: '=', NOT_EQUAL: '!=', GREATER: '>', LESS: '<' } as const;

/** `mod("key") > "0"`, as one types it (etcdctl txn_command.go). */
function wordsOfCompare({ key, target, result, value }: Compare): string {
  const text = target === 'LEASE' ? hex(Number(value)) : String(value);
  return `${target.toLowerCase()}(${quoted(key)}) ${SIGNS[result]} ${quoted(text)}`;
}

function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, '\\$&')}"`;
}

/** What the trace knows of a watch and the state does not. */
interface WatchPast {
  /** Revision of the store when a stream was created; null = it was not. */
  readonly createdAt: (stream: string) => number | null;
  /** The event in which a client's watch last heard something; null = nothing yet. */
  readonly lastHeard: (client: string, watch: number) => number | null;
}

/** Every client's watches, in the order in which they were opened. */
export function viewWatches(
  world: ClusterWorld,
  members: readonly MemberState[],
  past: WatchPast,
): readonly WatchView[] {
  const views: WatchView[] = [];
  for (const [id, slot] of world.entities) {
    if (!id.startsWith('client/')) continue;
    // Entities under client/ hold clients.
    const { watches } = slot.state as ClientState;
    for (const watch of watches) views.push(viewWatch(id, watch, members, past));
  }
  return views;
}

function viewWatch(
  client: string,
  watch: ClientWatch,
  members: readonly MemberState[],
  past: WatchPast,
): WatchView {
  const { number, request, to, stream, state, delivered, revision, count, error } = watch;
  const id = `${client}#${number}`;
  const member = to.slice('etcd/'.length);
  const server = members.find(({ config }) => config.name === member);
  const created = past.createdAt(id);
  const values = new Map<number, string>();
  for (const { kv } of watch.events)
    values.set(kv.mod, values.has(kv.mod) ? '' : kv.value.slice(0, GLANCE));
  return {
    id,
    client,
    words: wordsOf(request),
    member,
    state,
    isServed: server?.watchers.some((one) => one.id === stream) ?? false,
    since: request.startRev > 0 ? request.startRev : created === null ? null : created + 1,
    delivered,
    heard: [...values.keys()],
    values: [...values.values()],
    told: revision,
    count,
    error,
    event: past.lastHeard(client, number),
  };
}
