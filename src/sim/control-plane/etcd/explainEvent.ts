/** Explains an etcd event from the notes that Raft and the store left on it. */

import type { Body, Note, SimEvent } from '../../base/kernel/types';
import { formatClientMessage, isClientMessage } from '../../kube/contract/clientMessages';
import type { RunHistory } from '../../kube/contract/contract';
import { createExplanation, getShortName } from '../../kube/contract/explanation';
import { REMOVED, UNHEALTHY } from '../../kube/etcd-api/errors';
import type { EtcdExplanation, Reason } from './explanationCodes';
import type { Message } from './raft/types';

/** Explains an event from its notes. Returns null if no note explains it. */
export function explainEvent(history: RunHistory, event: SimEvent): EtcdExplanation | null {
  for (const explainer of NOTE_EXPLAINERS) {
    for (const note of event.notes) {
      const result = explainer(note, event, history);
      if (result !== null) return result;
    }
  }
  return null;
}

type NoteExplainer = (note: Note, event: SimEvent, history: RunHistory) => EtcdExplanation | null;

const toText = (value: unknown) => String(value ?? '');

/**
 * Creates an explainer for notes with one reason. The first explainer that matches an event decides
 * its explanation.
 */
function forNote(
  reason: string,
  explainData: (
    data: Note['data'],
    who: string,
    event: SimEvent,
    history: RunHistory,
  ) => EtcdExplanation | null,
): NoteExplainer {
  return (note, event, history) =>
    note.reason === reason ? explainData(note.data, note.about, event, history) : null;
}

/** Explains a process exit from its log message. */
export function explainExit(who: string, because: string): EtcdExplanation {
  if (because === REMOVED) return createExplanation('exitRemoved', { who }, because);
  if (/^tocommit|bootstrapped$/.test(because))
    return createExplanation('exitForgetful', { who }, because);
  return createExplanation(
    because.endsWith('unequal') ? 'exitStranger' : 'exitOther',
    { who },
    because,
  );
}

const NOTE_EXPLAINERS: readonly NoteExplainer[] = [
  forNote('exited', ({ because }, who) => explainExit(who, toText(because))),
  forNote('wiped', (_, who) => createExplanation('empty', { who })),
  forNote('restored', ({ revision }, who) =>
    createExplanation('restored', { who, revision: Number(revision) }),
  ),
  forNote('forced', ({ discarded }, who) =>
    createExplanation('forced', { who, count: Number(discarded) }),
  ),
  forNote('refused', ({ error }, who) =>
    createExplanation(
      error === UNHEALTHY.message ? 'refusedUnhealthy' : 'refusedOther',
      { who },
      toText(error),
    ),
  ),
  forNote('joined', (_, who) => createExplanation('joined', { who })),
  forNote('autoCompaction', ({ revision }, who) =>
    createExplanation('autoCompaction', { who, revision: Number(revision) }),
  ),
  forNote('role', ({ from, to, term, because }, who, event, history) =>
    createExplanation(
      'role',
      { who, from: toText(from), to: toText(to), term: Number(term) },
      toText(because),
      getBallotReasons(history, event),
    ),
  ),
  forNote('truncate', ({ from, to, because }, who) =>
    createExplanation('truncate', { who, from: Number(from), to: Number(to) }, toText(because)),
  ),
  forNote('answer', ({ member, text: message }) =>
    message === UNHEALTHY.message
      ? createExplanation('refusedUnhealthy', { who: getShortName(toText(member)) }, message)
      : null,
  ),
  forNote('answer', ({ client, label, text: message, outcome }) =>
    createExplanation(
      outcome === 'ok'
        ? 'answerOk'
        : outcome === 'failed' || outcome === 'fail'
          ? 'answerFailed'
          : 'answerUnknown',
      { who: toText(client), label: toText(label) },
      toText(message),
    ),
  ),
  forNote('quorumCheck', ({ passed, active }, who) =>
    passed === true
      ? null
      : createExplanation('quorumFailed', {
          who,
          active: (active as readonly string[]).join(', '),
        }),
  ),
  (_note, event, history) => explainStore(history, event),
  forNote('commit', ({ to }, who, event, history) =>
    explainCommit(history, event, who, Number(to)),
  ),
  forNote('append', ({ first, last, term }, who, event) => {
    const values = { who, from: Number(first), to: Number(last), term: Number(term) };
    return event.kind === 'message' && event.body.type === 'App'
      ? createExplanation('appendCopy', { ...values, lead: getShortName(event.from) })
      : createExplanation('appendOwn', values);
  }),
  forNote('vote', ({ to, granted, term, because }, who) =>
    createExplanation(
      granted === true ? 'voted' : 'refusedVote',
      { who, to: toText(to), term: Number(term) },
      toText(because),
    ),
  ),
  forNote('ballot', ({ from, granted }, who) =>
    createExplanation('ballot', { who, from: toText(from), granted: granted === true ? 1 : 0 }),
  ),
  forNote('ignored', ({ message, from, because }, who) =>
    createExplanation(
      'message',
      { type: `Msg${toText(message)}`, from: toText(from), to: who },
      toText(because),
    ),
  ),
];

/** A leader commits on a majority's acknowledgments; a follower commits when the leader says so. */
export function explainCommit(
  history: RunHistory,
  event: SimEvent,
  who: string,
  index: number,
): EtcdExplanation {
  const note = event.notes.find(({ reason, about }) => reason === 'commit' && about === who);
  // The note lists the acknowledgments that formed the majority. A follower's note has none.
  const causeIds = (note?.data.causes ?? []) as readonly number[];
  if (causeIds.length === 0 && event.kind === 'message' && event.body.type !== 'AppResp')
    return createExplanation('commitFollower', { who, index, lead: getShortName(event.from) });
  const reasons = [...new Set(causeIds)]
    .filter((id) => id >= 0)
    .map((id) => history.event(id))
    .filter((cause) => cause !== undefined)
    .map((cause): Reason => {
      const from = cause.kind === 'message' ? getShortName(cause.from) : who;
      return {
        code: from === who ? 'ownDisk' : 'acknowledged',
        values: { member: from, index },
        holds: true,
        event: cause.id,
        at: cause.at,
      };
    });
  return createExplanation('commitLeader', { who, index, count: reasons.length }, '', reasons);
}

/** Returns the ballots that decided a role change. */
export function getBallotReasons(history: RunHistory, event: SimEvent): Reason[] {
  const role = event.notes.find(({ reason }) => reason === 'role');
  const deciding = (role?.data.causes ?? []) as readonly number[];
  return deciding
    .filter((id) => id >= 0)
    .map((id) => history.event(id))
    .filter((cause) => cause !== undefined)
    .flatMap((cause) =>
      cause.notes
        .filter(({ reason }) => reason === 'ballot')
        .map(
          ({ data }): Reason => ({
            code: data.granted === true ? 'granted' : 'refused',
            values: { member: toText(data.from), term: Number(data.term) },
            holds: data.granted === true,
            event: cause.id,
            at: cause.at,
          }),
        ),
    );
}

/** Message types of the key-value store and the transport, which are not Raft messages. */
const NON_RAFT_TYPES: ReadonlySet<string> = new Set([
  'Watch',
  'LeaseForward',
  'LeaseAnswer',
  'Dial',
  'DialAnswer',
]);

/** Returns the display name of a message. Raft messages are named as in etcd's log. */
export function getMessageName(body: Body): string {
  if (NON_RAFT_TYPES.has(body.type)) return body.type;
  return isClientMessage(body) ? formatClientMessage(body) : `Msg${(body as Message).type}`;
}

/** Explains what the key-value store did in an event. Returns null if it was not involved. */
function explainStore(history: RunHistory, event: SimEvent): EtcdExplanation | null {
  for (const note of event.notes) {
    const result = explainStoreNote(note, () => getCommitReasons(history, event));
    if (result !== null) return result;
  }
  return null;
}

/** An entry takes effect because it is committed, so its reasons are those of the commit. */
function getCommitReasons(history: RunHistory, event: SimEvent): readonly Reason[] {
  const commit = event.notes.find(({ reason }) => reason === 'commit');
  if (commit === undefined) return [];
  return explainCommit(history, event, commit.about, Number(commit.data.to)).reasons;
}

function explainStoreNote(
  { reason, about: who, data }: Note,
  getAcks: () => readonly Reason[],
): EtcdExplanation | null {
  const lease = toText(data.lease);
  switch (reason) {
    case 'txn':
      return createExplanation(
        data.succeeded === true ? 'txnThen' : 'txnElse',
        { who },
        '',
        getAcks(),
      );
    case 'compacted':
      return createExplanation(
        'compacted',
        { who, revision: Number(data.revision) },
        '',
        getAcks(),
      );
    case 'leaseGranted':
      return createExplanation(
        'leaseGranted',
        { who, lease, ttl: Number(data.ttl) },
        '',
        getAcks(),
      );
    case 'leaseEnded': {
      const values = { who, lease, keys: Number(data.keys) };
      return createExplanation('leaseEnded', values, toText(data.because), getAcks());
    }
    case 'leaseExpired':
      return createExplanation('leaseExpired', { who, lease });
    case 'renewed':
      return createExplanation('renewed', { who, lease, ttl: Number(data.ttl) });
    case 'alarm':
      return createExplanation(data.on === true ? 'alarmOn' : 'alarmOff', { who }, '', getAcks());
    case 'defrag':
      return createExplanation('defrag', { who });
    case 'watched':
      return data.error === ''
        ? createExplanation('watched', {
            who,
            count: Number(data.events),
            revision: Number(data.delivered),
          })
        : createExplanation('watchCanceled', { who }, toText(data.error));
    case 'rewatched':
      return createExplanation('rewatched', {
        who,
        member: toText(data.member),
        from: Number(data.from),
      });
    default:
      return null;
  }
}
