import { shapeOf } from '../../kernel/shape';
import type { SimEvent } from '../../kernel/types';
import type { Actor, Answers, Moment, Past } from '../contract';
import { lastNoted, lastTransition, runIndex } from '../noted';
import {
  type EtcdView,
  firstToShow,
  type KeyAnswer,
  type LeasesView,
  membersSeen,
  newestRevision,
  type RevisionsView,
  type TxnView,
  viewHistory,
  viewKeys,
  viewLeases,
  viewStore,
  viewTxn,
  viewWatches,
  viewWrites,
} from './browse';
import { newestElection } from './election';
import { eventOfEntry, explain, explainEvent, nameOfMessage } from './explain';
import { applyCommand } from './kv/apply';
import type { KvResponse, Store, WatchResponseBody } from './kv/types';
import { memberIn } from './members';
import type { TxnRequest } from './mvcc/types';
import { roleChart } from './raft/roles';
import { isRead } from './sim/answers';
import { asCommand } from './sim/database';
import type { MemberState, Operation, RequestBody } from './types';
import { FIREABLE_EVENTS } from './types';

/** What members and their clients answer when somebody looks closer. */
export const answers = {
  kinds: ['etcd', 'client'],
  questions: {
    /** The key-value store at the cursor, of one member and at one revision; null = the run has no etcd. */
    etcd: etcdAnswer,
    /** One key of it with every version that the member keeps. */
    etcdKey: keyAnswer,
    /** The event in which a member came to a revision; null = it has not, or has had it from the start. */
    etcdReached: reachedAnswer,
  },
  explain,
  explainEvent,
  nameOf: nameOfMessage,
  eventOf: eventOfEntry,
  scenery(moment, { figure }) {
    const election = newestElection(moment);
    const found = [
      election,
      revisionsAt(moment),
      figure === 'ring' ? leasesAt(moment) : null,
    ].filter((one) => one !== null);
    return found.map((one) => [one.id, one]);
  },
  actor: memberActor,
} satisfies Answers;

const ROLES = shapeOf(roleChart.machine);
const BY_HAND: Actor['hand'] = Object.fromEntries(FIREABLE_EVENTS.map((one) => [one, 'fire']));

/** A member is the chart of its role. */
function memberActor({ history, world, step }: Moment, address: string): Actor | null {
  const name = /^etcd\/(.+)$/.exec(address)?.[1];
  const member = name === undefined ? null : memberIn(world, name);
  if (name === undefined || member === null) return null;
  const { raft, status } = member;
  const state = { value: raft.role, context: raft };
  return {
    ...state,
    shape: ROLES,
    holds: (guard) => roleChart.holds(guard, state),
    isRunning: status === 'running',
    hand: BY_HAND,
    last: () => lastTransition(history, step, name),
  };
}

/** Which member's store the browser shows, and when in etcd's own time. */
interface EtcdAsk {
  /** Short name; null = whoever leads. */
  readonly member: string | null;
  /** null, or one that no member has reached yet = the member's newest. */
  readonly revision: number | null;
}

/** null = the run has no etcd, or no member of that name. */
function etcdAnswer(moment: Moment, ask: EtcdAsk): EtcdView | null {
  const { member, revision } = ask;
  const { history, world, step } = moment;
  const members = membersSeen(world);
  const shown = members.find(({ config }) => config.name === member) ?? firstToShow(members);
  if (shown === undefined) return null;
  const newest = newestRevision(members);
  const at = revision === null || revision > newest ? shown.store.revision : revision;
  return {
    step,
    stores: members.map((one) => viewStore(one, newest)),
    member: shown.config.name,
    newest,
    revision: at,
    ...viewKeys(shown.store, at),
    writes: viewWrites(shown.store),
    leases: viewLeases(shown, members),
    watches: viewWatches(world, members, pastOf(history, step)),
    txns: transactionsOf(history, step),
  };
}

/** A lesson has no room for more writes than these. */
const DRAWN = 16;

/** The axis of revisions of whoever leads, with the watches along it; null = there is no store. */
function revisionsAt({ history, world, step }: Moment): RevisionsView | null {
  const members = membersSeen(world);
  const shown = firstToShow(members);
  if (shown === undefined) return null;
  const newest = newestRevision(members);
  const store = viewStore(shown, newest);
  const watches = viewWatches(world, members, pastOf(history, step));
  const writes = viewWrites(shown.store).slice(-DRAWN);
  const events = writes.map(({ revision }) =>
    lastNoted(history, step, 'stored', store.name, ({ data }) => data.revision === revision),
  );
  return { kind: 'revisions', id: 'revisions', newest, writes, events, watches, store };
}

const endsIn = runIndex(
  () => ({ quits: [] as SimEvent[], leases: [] as number[] }),
  ({ quits, leases }, event) => {
    if ((event.body as { type?: string } | null)?.type === 'QUIT') quits.push(event);
    if (event.notes.some(({ reason }) => reason === 'leaseEnded')) leases.push(event.id);
  },
);

function leasesAt({ history, world, step }: Moment): LeasesView {
  const members = membersSeen(world);
  const { quits, leases } = endsIn(history);
  return {
    kind: 'leases',
    id: 'leases',
    held: Object.fromEntries(members.map((one) => [one.config.name, viewLeases(one, members)])),
    hasEnded: (leases[0] ?? step) < step,
    quit: quits.flatMap(({ id, to }) => (id < step ? [to] : [])),
  };
}

function pastOf(history: Past, step: number): Parameters<typeof viewWatches>[2] {
  return {
    createdAt(stream) {
      const created = tracedOf(history).created.get(stream);
      return created === undefined || created.event >= step ? null : created.revision;
    },
    lastHeard: (client, watch) =>
      lastNoted(
        history,
        step,
        'watched',
        client.slice('client/'.length),
        (note) => note.data.watch === watch,
      ),
  };
}

interface KeyAsk extends EtcdAsk {
  readonly key: string;
}

/** One key at one member; null = there is no such member. */
function keyAnswer({ world }: Moment, ask: KeyAsk): KeyAnswer | null {
  const { member, revision, key } = ask;
  const store = member === null ? undefined : memberIn(world, member)?.store;
  return store === undefined ? null : viewHistory(store, key, revision ?? store.revision);
}

/** The event in which a member came to a revision; null = it has not, or has had it from the start. */
function reachedAnswer(
  { history, step }: Moment,
  { member, revision }: { readonly member: string; readonly revision: number },
): { readonly event: number } | null {
  const event = crossing(history, step, member, ({ store }) => store.revision >= revision);
  return event === null ? null : { event };
}

/** What became of the transactions that clients have asked for, carried out again to see which way they went. */

/** Transactions that are shown. */
const SHOWN = 8;

/** The newest transactions before the cursor, oldest first. */
function transactionsOf(history: Past, step: number): readonly TxnView[] {
  const before = tracedOf(history).txns.filter((id) => id < step);
  return before.slice(-SHOWN).flatMap((id) => {
    const done = settledIn(history).get(id);
    if (done !== undefined && (done.event ?? step) < step) return [done];
    const event = history.event(id);
    if (event === undefined) return [];
    const view = viewOf(history, step, event);
    if (view.event !== null) settledIn(history).set(id, view);
    return [view];
  });
}

/** What was carried out stays so: to look again is a run of many events. By the event of the request. */
const settled = new WeakMap<Past, Map<number, TxnView>>();

function settledIn(history: Past): Map<number, TxnView> {
  const known = settled.get(history) ?? new Map<number, TxnView>();
  settled.set(history, known);
  return known;
}

/** A transaction as it was carried out at some member. */
interface Outcome {
  readonly event: number;
  readonly at: string;
  readonly before: Store;
  readonly after: Store;
  readonly response: KvResponse | null;
  readonly error: string;
}

function viewOf(history: Past, step: number, event: SimEvent): TxnView {
  // Indexed as a request for a transaction.
  const { id, client, operation } = event.body as RequestBody;
  const request = (operation as { readonly kv: TxnRequest }).kv;
  const member = event.to.slice('etcd/'.length);
  const asked = { id, client, member, asked: event.id, askedAt: event.at };
  const answered = tracedOf(history).answered.get(id) ?? Number.POSITIVE_INFINITY;
  const outcome = outcomeOf(history, step, { id, member, answered, operation });
  if (outcome === null) {
    const error = answered < step ? errorIn(history.event(answered), id) : '';
    const nothing = { took: null, revision: null, wrote: false, event: null, at: null };
    return { ...asked, ...viewTxn(request, null), ...nothing, error };
  }
  const { response, before, after } = outcome;
  const refused = response?.op !== 'txn';
  return {
    ...asked,
    ...viewTxn(request, before),
    took: refused ? null : response.succeeded ? 'success' : 'failure',
    revision: refused ? null : after.revision,
    wrote: after.revision > before.revision,
    event: outcome.event,
    at: outcome.at,
    error: outcome.error,
  };
}

function errorIn(event: SimEvent | undefined, request: string): string {
  const note = event?.notes.find(
    ({ reason, data }) => reason === 'answered' && data.request === request,
  );
  return String(note?.data.error ?? '');
}

interface Asked {
  readonly id: string;
  readonly member: string;
  readonly answered: number;
  readonly operation: Operation;
}

function outcomeOf(history: Past, step: number, asked: Asked): Outcome | null {
  const { answered, member } = asked;
  if (answered < step) {
    const here = applied(history, answered, member, asked.id) ?? read(history, asked);
    if (here !== null) return here;
  }
  // Nobody was told of it; it may have been carried out all the same.
  const world = history.worldAt(step);
  for (const [id] of world.entities) {
    if (!id.startsWith('etcd/')) continue;
    const name = id.slice('etcd/'.length);
    const index = indexOf(memberIn(world, name), asked.id);
    if (index === null) continue;
    const event = crossing(history, step, name, ({ raft }) => raft.applied >= index);
    const found = event === null ? null : applied(history, event, name, asked.id);
    if (found !== null) return found;
  }
  return null;
}

/** The entry of a member's log that a request has become; null = it holds none. */
function indexOf(member: MemberState | null, request: string): number | null {
  if (member === null) return null;
  const { entries } = member.raft.log;
  for (let i = entries.length - 1; i >= 0; i -= 1) {
    const entry = entries.at(i);
    if (entry !== undefined && asCommand(entry.data)?.request === request) return entry.index;
  }
  return null;
}

/** What an event's entries did to the store up to the one that is meant; null = it is not among them. */
function applied(history: Past, event: number, name: string, request: string): Outcome | null {
  const start = memberIn(history.worldAt(event), name);
  const end = memberIn(history.worldAt(event + 1), name);
  if (start === null || end === null) return null;
  const { snapshot, entries } = end.raft.log;
  const first = Math.max(0, start.raft.applied - snapshot.index);
  let { store } = start;
  for (const { data, change } of entries.slice(first, end.raft.applied - snapshot.index)) {
    const command = change === undefined ? asCommand(data) : null;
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

/** A transaction that only reads goes past the log: it is answered from the store as it is. */
function read(history: Past, asked: Asked): Outcome | null {
  const { answered, member, operation } = asked;
  if (!isRead(operation) || operation.op !== 'kv' || operation.kv.op !== 'txn') return null;
  const event = history.event(answered);
  const state = memberIn(history.worldAt(answered + 1), member);
  if (event === undefined || state === null || errorIn(event, asked.id) !== '') return null;
  const { store, config } = state;
  const command = { op: 'kv', kv: operation.kv, token: null, origin: '', request: '' } as const;
  const { response } = applyCommand(store, command, config.kv);
  return { event: answered, at: member, before: store, after: store, response, error: '' };
}

/** What of a run's trace the etcd browser needs to find again. */
interface Traced {
  /** Events in which a member received a transaction, ascending. */
  readonly txns: number[];
  /** Events in which a request was answered, by its id. */
  readonly answered: Map<string, number>;
  /** Streams of watches that were created: in which event their client heard it, and at what revision. */
  readonly created: Map<string, { readonly event: number; readonly revision: number }>;
}

const tracedOf = runIndex(
  (): Traced => ({ txns: [], answered: new Map(), created: new Map() }),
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
 * An event, at the most the `step`-th, before which something about a member did not hold and behind which it did;
 * null = it holds from the start, or does not hold at `step`. What is taken back by a crash may be crossed twice;
 * each of these events is a true answer.
 */
function crossing(
  history: Past,
  step: number,
  name: string,
  holds: (member: MemberState) => boolean,
): number | null {
  const holdsAt = (at: number) => {
    const member = memberIn(history.worldAt(at), name);
    return member !== null && holds(member);
  };
  if (!holdsAt(step) || holdsAt(0)) return null;
  let [before, after] = [0, step];
  while (after - before > 1) {
    const middle = (before + after) >> 1;
    if (holdsAt(middle)) after = middle;
    else before = middle;
  }
  return after - 1;
}
