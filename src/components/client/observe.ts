import { assert } from '../../kernel/assert';
import type { Note, SimEvent } from '../../kernel/types';
import type { Described, Seen } from '../contract';
import type { WatchResponseBody } from '../etcd/kv/types';
import { hex, wordsOf } from '../etcd/kv/words';
import { short } from '../explanation';
import { describeStream, describeTalk, flightOfTalk, quiet, say } from './talk';
import type { ClientState, ClientView, ClientWatch, RunningView } from './types';

/** What happens at clients, in the words of the timeline. */
export const clientSeen: Seen = { kinds: ['client'], describe, flight: flightOfTalk };

function describe(event: SimEvent): Described {
  const { kind, body, to } = event;
  for (const [reason, tell] of TELLING) {
    const note = event.notes.find((one) => one.reason === reason);
    if (note !== undefined) return tell(note, event);
  }
  const label = `${short(to)} ${body.type}`;
  if (kind === 'action') return { lane: 'you', shape: 'timer', label, visible: false };
  if (kind === 'timer') return quiet('client', label);
  const said = describeStream(event) ?? describeTalk(event);
  assert(said !== null, `${body.type} is a message that clients hear`);
  return said;
}

/** What the client made of it matters more than what it was; the first of these wins. */
const TELLING = Object.entries<(note: Note, event: SimEvent) => Described>({
  answer: ({ data }) =>
    say(
      'client',
      data.outcome === 'ok' ? 'response' : 'error',
      `${data.label}: ${gist(String(data.text))}`,
    ),
  watched: ({ about, data }, { body }) =>
    data.error === ''
      ? // A watch notes what the message said that it has just heard.
        say('client', 'response', `${about} hears ${heard(body as WatchResponseBody)}`)
      : say('client', 'error', `${about} watch canceled: ${String(data.error)}`),
  rewatched: ({ about, data }) =>
    say('client', 'request', `${about} watches at ${data.member} from ${data.from} on`),
});

/** A table or a page of JSON is for the client's card. */
function gist(text: string): string {
  return text.length <= 120
    ? text
    : `${text
        .replace(/^[-+\n]+/, '')
        .split('\n')[0]
        ?.slice(0, 100)} …`;
}

/** `PUT /a at 5`; several by their number and revisions. */
function heard({ events }: WatchResponseBody): string {
  const [first] = events;
  const last = events.at(-1);
  if (first === undefined || last === undefined) return 'nothing';
  if (events.length === 1) return `${first.type} ${first.kv.key} at ${first.kv.mod}`;
  const from = first.kv.mod === last.kv.mod ? '' : `${first.kv.mod}–`;
  return `${events.length} changes, ${from}${last.kv.mod}`;
}

const cache = new WeakMap<ClientState, ClientView>();

/** A client as a bystander sees it. */
export function viewClient(id: string, state: ClientState): ClientView {
  const known = cache.get(state);
  if (known !== undefined) return known;
  const view: ClientView = {
    kind: 'client',
    id,
    name: state.spec.name,
    operations: [...state.done, ...state.waiting].slice(-16).map((one) => ({
      id: one.number,
      label: one.label,
      member: one.to.slice('etcd/'.length),
      sentAt: one.sentAt,
      outcome: one.outcome,
      answeredAt: one.answeredAt,
      text: one.text,
    })),
    counts: state.counts,
    running: runningOf(state),
  };
  cache.set(state, view);
  return view;
}

function runningOf({
  watches,
  keepAlives,
  commands,
  waiting,
}: ClientState): readonly RunningView[] {
  const goingOn = commands.filter(({ number }) => waiting.every((one) => one.number !== number));
  return [
    ...goingOn.map(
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
    ...watches.map(watchView),
    ...keepAlives.map(
      ({ lease, to }): RunningView => ({
        id: `lease ${lease}`,
        label: `lease keep-alive ${hex(lease)}`,
        member: to.slice('etcd/'.length),
        state: 'open',
        heard: 0,
        revision: 0,
        error: '',
      }),
    ),
  ];
}

function watchView({ number, request, to, state, count, delivered, error }: ClientWatch) {
  return {
    id: `watch ${number}`,
    label: wordsOf(request),
    member: to.slice('etcd/'.length),
    state: state === 'canceled' ? 'ended' : state,
    heard: count,
    revision: delivered,
    error,
  } satisfies RunningView;
}

/** What expectations and facts find of a client. */
export interface ClientOutcome {
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  readonly waiting: number;
  /** The newest answer, verbatim. */
  readonly last: {
    readonly label: string;
    readonly outcome: string;
    readonly text: string;
    readonly code: string;
  };
  /** By their order, from 1. */
  readonly watches: Readonly<Record<string, WatchOutcome>>;
}
interface WatchOutcome {
  readonly state: string;
  readonly member: string;
  /** The revision that it asked for first; 0 = whatever comes next. */
  readonly from: number;
  /** Changes heard so far, and the revision of the newest. */
  readonly count: number;
  readonly delivered: number;
  /** The revisions of the newest 64, in the order in which they were heard: `3, 4, 5, 5`. */
  readonly revisions: string;
  readonly error: string;
}

export function outcomeOfClient(state: ClientState): ClientOutcome {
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
