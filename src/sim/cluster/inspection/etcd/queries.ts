import { getChartShape } from '../../../base/kernel/chartShape';
import { memoizeByIdentity } from '../../../base/kernel/memoize';
import type { SimEvent } from '../../../base/kernel/types';
import { findLatestElection } from '../../../control-plane/etcd/election';
import { explain, findEntryEvent } from '../../../control-plane/etcd/explain';
import { explainEvent, getMessageName } from '../../../control-plane/etcd/explainEvent';
import { applyCommand } from '../../../control-plane/etcd/kv/apply';
import { findMember } from '../../../control-plane/etcd/members';
import { roleChart } from '../../../control-plane/etcd/raft/roles';
import { toLogCommand } from '../../../control-plane/etcd/server/database';
import type { MemberState } from '../../../control-plane/etcd/types';
import { FIREABLE_EVENTS } from '../../../control-plane/etcd/types';
import type {
  QueryContext,
  QueryHandlers,
  RunHistory,
  StatechartActor,
} from '../../../kube/contract/contract';
import {
  createRunIndex,
  findLastNotedEvent,
  findLastTransition,
} from '../../../kube/contract/eventIndex';
import type { Operation, RequestBody } from '../../../kube/etcd-api/messages';
import { isReadOperation } from '../../../kube/etcd-api/readOnly';
import type { KvResponse, KvStore, WatchResponseBody } from '../../../kube/etcd-api/requests';
import type { TxnRequest } from '../../../kube/etcd-api/types';
import {
  type EtcdView,
  getNewestRevision,
  type KeyHistoryView,
  type LeasesView,
  listStartedMembers,
  pickDefaultMember,
  type RevisionsView,
  type TxnView,
  viewKeyHistory,
  viewKeys,
  viewLeases,
  viewStore,
  viewTxn,
  viewWatches,
  viewWrites,
} from './storeViews';

/** Query handlers for etcd members and their clients. */
export const queryHandlers = {
  kinds: ['etcd', 'client'],
  queries: {
    /** One member's key-value store at the cursor, at one revision; null if the run has no etcd. */
    etcd: queryEtcd,
    /** One key with every version that the member retains. */
    etcdKey: queryKey,
    /**
     * The event in which a member reached a revision; null if it has not, or had it from the start.
     */
    etcdRevisionReached: queryRevisionReached,
  },
  explain,
  explainEvent,
  getMessageName,
  findEvent: findEntryEvent,
  buildFigureViews(moment, { figure }) {
    const election = findLatestElection(moment);
    const views = [
      election,
      buildRevisionsView(moment),
      figure === 'ring' ? buildLeasesView(moment) : null,
    ].filter((view) => view !== null);
    return views.map((view) => [view.id, view]);
  },
  actor: getMemberActor,
} satisfies QueryHandlers;

const ROLE_CHART_SHAPE = getChartShape(roleChart.definition);
const MANUAL_EVENTS: StatechartActor['triggers'] = Object.fromEntries(
  FIREABLE_EVENTS.map((type) => [type, 'fire']),
);

/** Exposes a member as an actor of its role statechart. */
function getMemberActor(
  { history, world, eventCount }: QueryContext,
  address: string,
): StatechartActor | null {
  const name = /^etcd\/(.+)$/.exec(address)?.[1];
  const member = name === undefined ? null : findMember(world, name);
  if (name === undefined || member === null) return null;
  const { raft, status } = member;
  const state = { value: raft.role, context: raft };
  return {
    ...state,
    shape: ROLE_CHART_SHAPE,
    evaluateGuard: (guard) => roleChart.evaluateGuard(guard, state),
    isRunning: status === 'running',
    triggers: MANUAL_EVENTS,
    last: () => findLastTransition(history, eventCount, name),
  };
}

/** Selects the member and the revision that the browser shows. */
interface EtcdQuery {
  /** Short name; null selects the leader. */
  readonly member: string | null;
  /** Null, or a revision that no member has reached yet, selects the member's latest. */
  readonly revision: number | null;
}

/**
 * Returns null if no member has ever run. An unknown member name falls back to the default member.
 */
function queryEtcd(moment: QueryContext, query: EtcdQuery): EtcdView | null {
  const { member, revision } = query;
  const { history, world, eventCount } = moment;
  const members = listStartedMembers(world);
  const shownMember =
    members.find(({ config }) => config.name === member) ?? pickDefaultMember(members);
  if (shownMember === undefined) return null;
  const newest = getNewestRevision(members);
  const at = revision === null || revision > newest ? shownMember.store.revision : revision;
  return {
    eventCount,
    stores: members.map((state) => viewStore(state, newest)),
    member: shownMember.config.name,
    newest,
    revision: at,
    ...viewKeys(shownMember.store, at),
    writes: viewWrites(shownMember.store),
    leases: viewLeases(shownMember, members),
    watches: viewWatches(world, members, createWatchHistory(history, eventCount)),
    txns: listTransactions(history, eventCount),
  };
}

/** Number of writes that fit in a lesson figure. */
const MAX_DRAWN_WRITES = 16;

/** Builds the leader's revision axis with its watches. Returns null if there is no store. */
function buildRevisionsView({ history, world, eventCount }: QueryContext): RevisionsView | null {
  const members = listStartedMembers(world);
  const shownMember = pickDefaultMember(members);
  if (shownMember === undefined) return null;
  const newest = getNewestRevision(members);
  const store = viewStore(shownMember, newest);
  const watches = viewWatches(world, members, createWatchHistory(history, eventCount));
  const writes = viewWrites(shownMember.store).slice(-MAX_DRAWN_WRITES);
  const events = writes.map(({ revision }) =>
    findLastNotedEvent(
      history,
      eventCount,
      'stored',
      store.name,
      ({ data }) => data.revision === revision,
    ),
  );
  return { kind: 'revisions', id: 'revisions', newest, writes, events, watches, store };
}

const getEndEvents = createRunIndex(
  () => ({ quits: [] as SimEvent[], leases: [] as number[] }),
  ({ quits, leases }, event) => {
    if ((event.body as { type?: string } | null)?.type === 'QUIT') quits.push(event);
    if (event.notes.some(({ reason }) => reason === 'leaseEnded')) leases.push(event.id);
  },
);

function buildLeasesView({ history, world, eventCount }: QueryContext): LeasesView {
  const members = listStartedMembers(world);
  const { quits, leases } = getEndEvents(history);
  return {
    kind: 'leases',
    id: 'leases',
    byMember: Object.fromEntries(
      members.map((state) => [state.config.name, viewLeases(state, members)]),
    ),
    hasEnded: (leases[0] ?? eventCount) < eventCount,
    quitClients: quits.flatMap(({ id, to }) => (id < eventCount ? [to] : [])),
  };
}

function createWatchHistory(
  history: RunHistory,
  eventCount: number,
): Parameters<typeof viewWatches>[2] {
  return {
    getCreatedRevision(stream) {
      const created = getTraceIndex(history).created.get(stream);
      return created === undefined || created.event >= eventCount ? null : created.revision;
    },
    findLastDelivery: (client, watch) =>
      findLastNotedEvent(
        history,
        eventCount,
        'watched',
        client.slice('client/'.length),
        (note) => note.data.watch === watch,
      ),
  };
}

interface KeyQuery extends EtcdQuery {
  readonly key: string;
}

/** Returns null if there is no such member. */
function queryKey({ world }: QueryContext, query: KeyQuery): KeyHistoryView | null {
  const { member, revision, key } = query;
  const store = member === null ? undefined : findMember(world, member)?.store;
  return store === undefined ? null : viewKeyHistory(store, key, revision ?? store.revision);
}

/**
 * Finds the event in which a member reached a revision; null if it has not, or had it from the
 * start.
 */
function queryRevisionReached(
  { history, eventCount }: QueryContext,
  { member, revision }: { readonly member: string; readonly revision: number },
): { readonly event: number } | null {
  const event = findCrossingEvent(
    history,
    eventCount,
    member,
    ({ store }) => store.revision >= revision,
  );
  return event === null ? null : { event };
}

/** Transactions are re-executed to find out which branch they took. */

const MAX_SHOWN_TXNS = 8;

/** Returns the latest transactions before the cursor, oldest first. */
function listTransactions(history: RunHistory, eventCount: number): readonly TxnView[] {
  const before = getTraceIndex(history).txns.filter((id) => id < eventCount);
  return before.slice(-MAX_SHOWN_TXNS).flatMap((id) => {
    const cached = getExecutedTxnCache(history).get(id);
    if (cached !== undefined && (cached.event ?? eventCount) < eventCount) return [cached];
    const event = history.event(id);
    if (event === undefined) return [];
    const view = buildTxnView(history, eventCount, event);
    if (view.event !== null) getExecutedTxnCache(history).set(id, view);
    return [view];
  });
}

/**
 * Views of executed transactions, by request event. They never change, and recomputing one replays
 * many events.
 */
const getExecutedTxnCache = memoizeByIdentity((_: RunHistory) => new Map<number, TxnView>());

/** A transaction as executed at one member. */
interface TxnExecution {
  readonly event: number;
  readonly at: string;
  readonly before: KvStore;
  readonly after: KvStore;
  readonly response: KvResponse | null;
  readonly error: string;
}

function buildTxnView(history: RunHistory, eventCount: number, event: SimEvent): TxnView {
  // The trace index lists only transaction requests, so the casts are safe.
  const { id, client, operation } = event.body as RequestBody;
  const request = (operation as { readonly kv: TxnRequest }).kv;
  const member = event.to.slice('etcd/'.length);
  const base = { id, client, member, requestEvent: event.id, requestedAt: event.at };
  const answered = getTraceIndex(history).answered.get(id) ?? Number.POSITIVE_INFINITY;
  const outcome = findTxnExecution(history, eventCount, { id, member, answered, operation });
  if (outcome === null) {
    const error = answered < eventCount ? getRequestError(history.event(answered), id) : '';
    const notExecuted = { branch: null, revision: null, wrote: false, event: null, at: null };
    return { ...base, ...viewTxn(request, null), ...notExecuted, error };
  }
  const { response, before, after } = outcome;
  const refused = response?.op !== 'txn';
  return {
    ...base,
    ...viewTxn(request, before),
    branch: refused ? null : response.succeeded ? 'success' : 'failure',
    revision: refused ? null : after.revision,
    wrote: after.revision > before.revision,
    event: outcome.event,
    at: outcome.at,
    error: outcome.error,
  };
}

function getRequestError(event: SimEvent | undefined, request: string): string {
  const note = event?.notes.find(
    ({ reason, data }) => reason === 'answered' && data.request === request,
  );
  return String(note?.data.error ?? '');
}

interface TxnLookup {
  readonly id: string;
  readonly member: string;
  readonly answered: number;
  readonly operation: Operation;
}

function findTxnExecution(
  history: RunHistory,
  eventCount: number,
  txn: TxnLookup,
): TxnExecution | null {
  const { answered, member } = txn;
  if (answered < eventCount) {
    const local =
      replayAppliedTxn(history, answered, member, txn.id) ?? replayReadOnlyTxn(history, txn);
    if (local !== null) return local;
  }
  // The client got no result, but the transaction may have been applied anyway.
  const world = history.worldAt(eventCount);
  for (const [id] of world.entities) {
    if (!id.startsWith('etcd/')) continue;
    const name = id.slice('etcd/'.length);
    const index = findRequestIndex(findMember(world, name), txn.id);
    if (index === null) continue;
    const event = findCrossingEvent(history, eventCount, name, ({ raft }) => raft.applied >= index);
    const execution = event === null ? null : replayAppliedTxn(history, event, name, txn.id);
    if (execution !== null) return execution;
  }
  return null;
}

/** Returns the index of a request's entry in a member's log, or null. */
function findRequestIndex(member: MemberState | null, request: string): number | null {
  if (member === null) return null;
  const { entries } = member.raft.log;
  for (let i = entries.length - 1; i >= 0; i -= 1) {
    const entry = entries.at(i);
    if (entry !== undefined && toLogCommand(entry.data)?.request === request) return entry.index;
  }
  return null;
}

/**
 * Re-applies the entries that an event applied, up to the request's entry. Returns null if that
 * entry is not among them.
 */
function replayAppliedTxn(
  history: RunHistory,
  event: number,
  name: string,
  request: string,
): TxnExecution | null {
  const start = findMember(history.worldAt(event), name);
  const end = findMember(history.worldAt(event + 1), name);
  if (start === null || end === null) return null;
  const { snapshot, entries } = end.raft.log;
  const first = Math.max(0, start.raft.applied - snapshot.index);
  let { store } = start;
  for (const { data, change } of entries.slice(first, end.raft.applied - snapshot.index)) {
    const command = change === undefined ? toLogCommand(data) : null;
    if (command === null) continue;
    const result = applyCommand(store, command, start.config.kv);
    if (command.request === request) {
      const { store: after, response } = result;
      const error = result.error?.message ?? '';
      return { event, at: name, before: store, after, response, error };
    }
    store = result.store;
  }
  return null;
}

/** A read-only transaction bypasses the log and is answered from the current store. */
function replayReadOnlyTxn(history: RunHistory, txn: TxnLookup): TxnExecution | null {
  const { answered, member, operation } = txn;
  if (!isReadOperation(operation) || operation.op !== 'kv' || operation.kv.op !== 'txn')
    return null;
  const event = history.event(answered);
  const state = findMember(history.worldAt(answered + 1), member);
  if (event === undefined || state === null || getRequestError(event, txn.id) !== '') return null;
  const { store, config } = state;
  const command = { op: 'kv', kv: operation.kv, token: null, origin: '', request: '' } as const;
  const { response } = applyCommand(store, command, config.kv);
  return { event: answered, at: member, before: store, after: store, response, error: '' };
}

/** Index of the trace events that the etcd browser looks up. */
interface TraceIndex {
  /** Events in which a member received a transaction, ascending. */
  readonly txns: number[];
  /** The event in which each request was answered, by request ID. */
  readonly answered: Map<string, number>;
  /**
   * For each watch stream, the event in which its client learned that it was created, and the
   * revision.
   */
  readonly created: Map<string, { readonly event: number; readonly revision: number }>;
}

const getTraceIndex = createRunIndex(
  (): TraceIndex => ({ txns: [], answered: new Map(), created: new Map() }),
  ({ txns, answered, created }, { id, to, kind, body, notes }) => {
    for (const { reason, data } of notes)
      if (reason === 'answered' && !answered.has(String(data.request)))
        answered.set(String(data.request), id);
    if (kind !== 'message') return;
    if (body.type === 'Request' && to.startsWith('etcd/') && isTxn(body as RequestBody))
      txns.push(id);
    else if (body.type === 'Watch' && to.startsWith('client/')) {
      const watch = body as WatchResponseBody;
      if (watch.created === true && !created.has(watch.id))
        created.set(watch.id, { event: id, revision: watch.revision });
    }
  },
);

function isTxn({ operation }: RequestBody): boolean {
  return operation.op === 'kv' && operation.kv.op === 'txn';
}

/**
 * Binary-searches for an event before `eventCount` that makes `predicate` true for a member.
 * Returns null if it is true from the start or false at `eventCount`. A crash can undo the
 * condition; then any of the crossings is a valid result.
 */
function findCrossingEvent(
  history: RunHistory,
  eventCount: number,
  name: string,
  predicate: (member: MemberState) => boolean,
): number | null {
  const holdsAt = (at: number) => {
    const member = findMember(history.worldAt(at), name);
    return member !== null && predicate(member);
  };
  if (!holdsAt(eventCount) || holdsAt(0)) return null;
  let [before, after] = [0, eventCount];
  while (after - before > 1) {
    const middle = (before + after) >> 1;
    if (holdsAt(middle)) after = middle;
    else before = middle;
  }
  return after - 1;
}
