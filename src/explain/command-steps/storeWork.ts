/**
 * Follows requests through a replicated store: etcd's Raft log, or a store of a consistency
 * cluster.
 */

import { getName } from '../../diagnosis/instances';
import type { Note, SimEvent } from '../../sim/base/kernel/types';
import type { StoreRequestKind } from '../facts/commandFacts';
import type { FactValues } from '../facts/reader';
import { shorten } from '../facts/readers/etcd';
import type { Fact } from '../facts/types';
import { createWork, type Work } from './work';

interface StoreRequest {
  readonly id: string;
  readonly event: SimEvent;
  /** The events that follow from the request, up to its response. */
  readonly events: Set<number>;
  /** The members that have the request's log entry. */
  readonly holders: Set<string>;
  readonly work: Work[];
  /** A quota's charge is told only if it stalls. */
  readonly isCharge: boolean;
  index?: number;
  isRaft: boolean;
  isCommitted?: true;
  isAnswered?: true;
  /** A transaction whose comparison fails is committed too, but stores nothing. */
  hasFailedComparison?: boolean;
  /** So is a write that every member rejects when it applies it, as without its lease or space. */
  isRefused?: boolean;
}

interface StoreMessage {
  readonly type: string;
  readonly id?: string;
  readonly ok?: boolean;
  readonly error?: string;
  readonly context?: string;
  readonly response?: { readonly succeeded?: boolean };
  readonly operation?: {
    readonly op: string;
    readonly key?: string;
    readonly value?: string;
    readonly kv?: { readonly key?: string };
  };
  readonly entries?: readonly {
    readonly index: number;
    readonly data?: { readonly request?: string } | null;
  }[];
}

/** How long after a request its copies are still followed. */
const REPLICATION_MICROS = 1_000_000;

/** Returns `etcd` or `lab/LANE`. */
export const getStore = (entity: string) => entity.slice(0, entity.lastIndexOf('/'));

export class StoreRequests {
  private readonly requests: StoreRequest[] = [];
  private open: StoreRequest[] = [];

  constructor(private readonly voters: number) {}

  get isWaiting(): boolean {
    return this.open.some(isUnfinished);
  }

  /** Whether etcdctl has a request for a key under way. */
  isAbout(key: string): boolean {
    return this.open.some(
      ({ event }) =>
        event.from.startsWith('client/') && (event.body as StoreMessage).operation?.kv?.key === key,
    );
  }

  /** Starts with the event that delivers a request. */
  follow(event: SimEvent, isCharge: boolean): void {
    const { id = '', operation } = event.body as StoreMessage;
    const request: StoreRequest = {
      id,
      event,
      events: new Set([event.id]),
      holders: new Set(),
      work: [],
      isCharge,
      isRaft: event.to.startsWith('etcd/'),
    };
    const isLane = !request.isRaft;
    const command = `${operation?.op} ${[operation?.key, operation?.value].filter(Boolean).join('=')}`;
    if (event.notes.some(({ reason }) => reason === 'dropped'))
      report(request, event, 'memberDown');
    else if (isLane) report(request, event, 'operationReceived', { command });
    else report(request, event, 'requestSent', {}, event.from);
    this.requests.push(request);
    // A retry takes the place of the attempt before it.
    if (isLane) this.open = this.open.filter((other) => other.id !== id);
    this.open.push(request);
  }

  add(event: SimEvent): void {
    if (this.open.length === 0 || event.kind === 'dropped') return;
    for (const request of this.open)
      if (getStore(event.to) === getStore(request.event.to) || event.to === request.event.from) {
        this.readMessage(request, event);
        for (const note of event.notes) this.readNote(request, event, note);
      }
    this.open = this.open.filter(
      (request) => isUnfinished(request) || event.at < request.event.at + REPLICATION_MICROS,
    );
  }

  listWork(now: number): Work[] {
    return this.requests.flatMap(({ event, work, hasFailedComparison, isRefused, isCharge }) => {
      const commit = work.find(({ fact }) => fact.kind === 'entryCommitted');
      const append = work.find(({ fact }) => fact.kind === 'entryAppended');
      const isStalled = append && (commit?.at ?? now) - append.at >= REPLICATION_MICROS;
      const copies = work.filter(
        ({ at, fact }) =>
          fact.kind === 'entryCopied' && at < (append?.at ?? 0) + REPLICATION_MICROS,
      );
      const stalls: Work[] = [];
      if (isStalled) {
        const values = { acks: copies.length + 1, total: this.voters };
        const fact = { kind: 'awaitsQuorum', actor: append.entity, values } as const;
        stalls.push({ ...(copies.at(-1) ?? append), entity: append.entity, fact });
      }
      const toResult = (item: Work): Work =>
        isRefused && item === commit
          ? { ...item, fact: { ...item.fact, kind: 'entryRefused' } }
          : item;
      if (!event.from.startsWith('apiserver/')) return [...work.map(toResult), ...stalls];
      // For an API server's write, all of Raft is one step.
      if (commit === undefined || hasFailedComparison || isRefused || isCharge) return stalls;
      return [
        ...stalls,
        {
          ...commit,
          fact: {
            ...commit.fact,
            kind: this.voters === 1 ? 'writeStored' : 'writeCommitted',
            actor: 'etcd',
          },
        },
      ];
    });
  }

  private readMessage(request: StoreRequest, event: SimEvent): void {
    const { type, id, ok, error = '', context, entries, response } = event.body as StoreMessage;
    const { from, to } = event;
    const entry = entries?.find?.(({ data }) => data?.request === request.id);
    const append = event.notes.find(({ reason, data }) => reason === 'append' && 'last' in data);
    if (entry || context === request.id) request.isRaft = true;
    if ((entry && type === 'Prop') || (context === request.id && type === 'ReadIndex'))
      report(
        request,
        event,
        entry ? 'proposalForwarded' : 'readForwarded',
        { name: getName(to) },
        from,
      );
    if (append && (entry || event === request.event)) {
      const isCopy = type === 'App';
      request.index = isCopy && entry ? entry.index : Number(append.data.last);
      request.isRaft = true;
      request.holders.add(to).add(isCopy ? from : to);
      if (!request.isCommitted)
        report(request, event, isCopy ? 'entryCopied' : 'entryAppended', {}, isCopy ? from : to);
    }
    if (type === 'Watch' && id === request.id && !request.isAnswered) {
      request.isAnswered = true;
      report(request, event, 'watchOpened', {}, from);
    }
    if (type === 'Response' && id === request.id) {
      request.isAnswered = true;
      request.hasFailedComparison = response?.succeeded === false;
      // After a timeout, the entry may still be committed and applied.
      request.isRefused = ok === false && !/timed out|leader|deadline/.test(error);
    }
    if (
      request.isRaft ||
      to === request.event.from ||
      !event.causes.some((cause) => request.events.has(cause))
    )
      return;
    if (event.notes.some(({ reason }) => reason === 'dropped')) return;
    request.events.add(event.id);
    if (event.kind !== 'message' || from === to) return;
    if (to !== request.event.to) report(request, event, 'peersContacted', {}, request.event.to);
  }

  private readNote(request: StoreRequest, event: SimEvent, { reason, data }: Note): void {
    const { index = Infinity, holders } = request;
    const acks = Array.isArray(data.causes) ? data.causes.length : 0;
    if (
      reason === 'commit' &&
      Number(data.to) >= index &&
      holders.has(event.to) &&
      !request.isCommitted
    ) {
      request.isCommitted = true;
      report(request, event, 'entryCommitted', { acks: Math.max(1, acks), total: this.voters });
    } else if (reason === 'truncate' && Number(data.from) <= index && holders.delete(event.to))
      report(request, event, 'entryDiscarded', { name: getName(event.from) });
    else if (
      reason === 'role' &&
      data.from === 'leader' &&
      holders.has(event.to) &&
      !request.isCommitted
    )
      report(request, event, 'steppedDown', { term: Number(data.term) });
    else if (reason === 'read' && data.context === request.id)
      report(request, event, 'readConfirmed', { index: Number(data.index) });
    else if (
      reason === 'answered' &&
      data.ok === true &&
      event === request.event &&
      holders.size === 0 &&
      request.work.length === 1
    )
      report(request, event, 'answeredLocally');
    else if (
      reason === 'answer' &&
      event.to === request.event.from &&
      Number(data.sentAt) <= request.event.sentAt
    ) {
      if (!event.to.startsWith('lab/')) return;
      request.isAnswered = true;
      const values = { command: shorten(data.label), message: shorten(data.text) };
      const kind = data.outcome === 'ok' ? 'operationAnswered' : 'operationFailed';
      report(request, event, kind, values, request.event.to);
    }
  }
}

function isUnfinished({ isAnswered, isCommitted, holders }: StoreRequest): boolean {
  return !isAnswered || (holders.size > 0 && !isCommitted);
}

function report(
  { work, index }: StoreRequest,
  event: SimEvent,
  kind: StoreRequestKind | 'steppedDown',
  values: FactValues = {},
  actor = event.to,
): void {
  const hasEntry = index !== undefined && event.to.startsWith('etcd/') && kind !== 'entryDiscarded';
  const fact = {
    kind,
    actor,
    names: [getName(event.to)],
    values: { index: index ?? 0, ...values },
  } as Fact;
  work.push(
    createWork(event, fact, {
      entity: actor,
      ...(hasEntry && { selection: `${event.to}/${index}` }),
    }),
  );
}
