import { assert } from '../../base/kernel/assert';
import type { Note, SimEvent } from '../../base/kernel/types';
import {
  describeClientFlight,
  describeClientMessage,
  describeHidden,
  describeStreamEvent,
  describeVisible,
} from '../../kube/contract/clientMessages';
import type { ComponentObserver, EventDescription } from '../../kube/contract/contract';
import { getShortName } from '../../kube/contract/explanation';
import { formatKvRequest, toLeaseHex } from '../../kube/etcd-api/formatRequest';
import type { WatchResponseBody } from '../../kube/etcd-api/requests';
import type { ClientState, ClientView, ClientWatch, RunningView } from './types';

/** Describes client events for the timeline and builds client views. */
export const clientObserver: ComponentObserver = {
  kinds: ['client'],
  describe,
  describeMessage: describeClientFlight,
};

function describe(event: SimEvent): EventDescription {
  const { kind, body, to } = event;
  for (const [reason, describeNote] of NOTE_DESCRIBERS) {
    const note = event.notes.find((candidate) => candidate.reason === reason);
    if (note !== undefined) return describeNote(note, event);
  }
  const label = `${getShortName(to)} ${body.type}`;
  if (kind === 'action') return { lane: 'you', shape: 'timer', label, visible: false };
  if (kind === 'timer') return describeHidden('client', label);
  const description = describeStreamEvent(event) ?? describeClientMessage(event);
  assert(description !== null, `${body.type} is a message that clients hear`);
  return description;
}

/**
 * A note says more than the event that caused it, so notes take precedence. The first matching
 * reason wins.
 */
const NOTE_DESCRIBERS = Object.entries<(note: Note, event: SimEvent) => EventDescription>({
  answer: ({ data }) =>
    describeVisible(
      'client',
      data.outcome === 'ok' ? 'response' : 'error',
      `${data.label}: ${truncateOutput(String(data.text))}`,
    ),
  watched: ({ about, data }, { body }) =>
    data.error === ''
      ? // A `watched` note always belongs to the watch response that is being handled.
        describeVisible(
          'client',
          'response',
          `${about} hears ${summarizeWatchEvents(body as WatchResponseBody)}`,
        )
      : describeVisible('client', 'error', `${about} watch canceled: ${String(data.error)}`),
  rewatched: ({ about, data }) =>
    describeVisible('client', 'request', `${about} watches at ${data.member} from ${data.from} on`),
});

/** Shortens long output such as a table or JSON. The client's card shows the full text. */
function truncateOutput(text: string): string {
  return text.length <= 120
    ? text
    : `${text
        .replace(/^[-+\n]+/, '')
        .split('\n')[0]
        ?.slice(0, 100)} …`;
}

/** Formats one event as `PUT /a at 5`, and several as their count and revision range. */
function summarizeWatchEvents({ events }: WatchResponseBody): string {
  const [first] = events;
  const last = events.at(-1);
  if (first === undefined || last === undefined) return 'nothing';
  if (events.length === 1) return `${first.type} ${first.kv.key} at ${first.kv.mod}`;
  const from = first.kv.mod === last.kv.mod ? '' : `${first.kv.mod}–`;
  return `${events.length} changes, ${from}${last.kv.mod}`;
}

const cache = new WeakMap<ClientState, ClientView>();

/** Builds a client's view, cached per state object. */
export function viewClient(id: string, state: ClientState): ClientView {
  const cached = cache.get(state);
  if (cached !== undefined) return cached;
  const saved = state.files.at(-1);
  const view: ClientView = {
    kind: 'client',
    id,
    name: state.spec.name,
    operations: [...state.done, ...state.waiting].slice(-16).map((operation) => ({
      id: operation.number,
      label: operation.label,
      member: operation.to.slice('etcd/'.length),
      sentAt: operation.sentAt,
      outcome: operation.outcome,
      answeredAt: operation.answeredAt,
      text: operation.text,
    })),
    counts: state.counts,
    running: listRunning(state),
    ...(saved && { snapshot: { file: saved.name, revision: saved.store.revision } }),
  };
  cache.set(state, view);
  return view;
}

function listRunning({
  watches,
  keepAlives,
  commands,
  waiting,
}: ClientState): readonly RunningView[] {
  const backgroundCommands = commands.filter(({ number }) =>
    waiting.every((operation) => operation.number !== number),
  );
  return [
    ...backgroundCommands.map(
      ({ number, label, to }): RunningView => ({
        id: `command ${number}`,
        label,
        member: to.slice('etcd/'.length),
        state: 'open',
        heard: 0,
        revision: 0,
        error: '',
      }),
    ),
    ...watches.map(viewWatch),
    ...keepAlives.map(
      ({ lease, to }): RunningView => ({
        id: `lease ${lease}`,
        label: `lease keep-alive ${toLeaseHex(lease)}`,
        member: to.slice('etcd/'.length),
        state: 'open',
        heard: 0,
        revision: 0,
        error: '',
      }),
    ),
  ];
}

function viewWatch({ number, request, to, state, count, delivered, error }: ClientWatch) {
  return {
    id: `watch ${number}`,
    label: formatKvRequest(request),
    member: to.slice('etcd/'.length),
    state: state === 'canceled' ? 'ended' : state,
    heard: count,
    revision: delivered,
    error,
  } satisfies RunningView;
}

/** Client values that expectations and facts can read. */
export interface ClientOutcome {
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  readonly waiting: number;
  /** The latest finished operation, with its exact text. */
  readonly last: {
    readonly label: string;
    readonly outcome: string;
    readonly text: string;
    readonly code: string;
  };
  /** Watches by creation order, starting at 1. */
  readonly watches: Readonly<Record<string, WatchOutcome>>;
}
interface WatchOutcome {
  readonly state: string;
  readonly member: string;
  /** The start revision first requested; 0 means the next change. */
  readonly from: number;
  /** Number of events received so far, and the revision of the latest. */
  readonly count: number;
  readonly delivered: number;
  /** Revisions of the last 64 events in the order received: `3, 4, 5, 5`. */
  readonly revisions: string;
  readonly error: string;
}

export function getClientOutcome(state: ClientState): ClientOutcome {
  const { counts, waiting, done, watches } = state;
  const newest = done.at(-1);
  return {
    ...counts,
    waiting: waiting.length,
    last:
      newest === undefined
        ? { label: '', outcome: '', text: '', code: '' }
        : { label: newest.label, outcome: newest.outcome, text: newest.text, code: newest.code },
    watches: Object.fromEntries(
      watches.map(({ state, to, request, count, delivered, events, error }, i) => [
        i + 1,
        {
          state,
          member: to.slice('etcd/'.length),
          from: request.startRev,
          count,
          delivered,
          revisions: events.map(({ kv }) => kv.mod).join(', '),
          error,
        },
      ]),
    ),
  };
}
