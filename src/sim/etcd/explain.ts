/** Explains why members, log entries and etcd events are in their current state. */

import { formatClientMessage, isClientMessage } from '../client/clientMessages';
import type { ClusterWorld, QueryContext, RunHistory } from '../contract';
import { findLastNotedEvent } from '../eventIndex';
import {
  createExplanation,
  type Explanation,
  getShortName,
  type ExplanationReason as ReasonOf,
} from '../explanation';
import type { DroppedBody } from '../kernel/effects';
import type { Body, Note, SimEvent } from '../kernel/types';
import { getPartitionSides } from '../network/faults';
import { findMember, findMostAdvancedMember, listMembers } from './members';
import { findCommitBlockers, getQuorumSize, getVoterIds } from './raft/commit';
import { EMPTY_CONFIGURATION, isMember } from './raft/configuration';
import { getTermAt, hasEntry } from './raft/log';
import { findAckEvent } from './raft/replicate';
import { isPromotable } from './raft/roles';
import type { Message } from './raft/types';
import { REMOVED, UNHEALTHY } from './server/errors';
import { getTickTime } from './server/memberContext';
import type { MemberState } from './types';

/** Codes of the one-sentence explanations. */
type SentenceCode =
  | StoreSentenceCode
  | 'role'
  | 'voted'
  | 'refusedVote'
  | 'appendOwn'
  | 'appendCopy'
  | 'commitLeader'
  | 'commitFollower'
  | 'truncate'
  | 'answerOk'
  | 'answerFailed'
  | 'answerUnknown'
  | 'quorumFailed'
  | 'ballot'
  | 'message'
  | 'notCommitted'
  | 'ownTermRule'
  | 'follows'
  | 'awaits'
  | 'stopped'
  | 'empty'
  | 'exitRemoved'
  | 'exitForgetful'
  | 'exitStranger'
  | 'exitOther'
  | 'stalled'
  | 'joining'
  | 'joined'
  | 'restored'
  | 'forced'
  | 'refusedUnhealthy'
  | 'refusedOther'
  | 'autoCompaction'
  | 'paused'
  | 'leads'
  | 'noLeader';

/** Sentence codes for the key-value store. */
type StoreSentenceCode =
  | 'txnThen'
  | 'txnElse'
  | 'compacted'
  | 'leaseGranted'
  | 'leaseEnded'
  | 'leaseExpired'
  | 'renewed'
  | 'alarmOn'
  | 'alarmOff'
  | 'defrag'
  | 'watched'
  | 'watchCanceled'
  | 'rewatched';

/** Codes of the reasons listed under a sentence. */
type ReasonCode =
  | 'ownDisk'
  | 'acknowledged'
  | 'granted'
  | 'refused'
  | 'appendCut'
  | 'appendLost'
  | 'appendUnderway'
  | 'ackCut'
  | 'ackLost'
  | 'ackUnderway'
  | 'syncing'
  | 'memberStopped'
  | 'memberPaused'
  | 'rejected'
  | 'notSent'
  | 'needsSnapshot'
  | 'waits'
  | 'asks'
  | 'noMajority'
  | 'learnerOnly';

type EtcdExplanation = Explanation<SentenceCode, ReasonCode>;
type Reason = ReasonOf<ReasonCode>;

/**
 * Explains the state of the selected member or log entry. The selection `leader` asks who leads and
 * why.
 */
export function explain(
  { history, world }: QueryContext,
  selection: string,
): EtcdExplanation | null {
  if (selection === 'leader') return explainLeader(history, world);
  const entry = parseEntrySelection(selection);
  if (entry !== null) return explainEntry(history, world, entry.member, entry.index);
  const member = /^etcd\/([^/]+)$/.exec(selection);
  return member === null ? null : explainMember(history, world, member[1] ?? '');
}

/** Returns the event that a selected log entry links to. */
export function findEntryEvent({ history, step }: QueryContext, selection: string): number | null {
  const entry = parseEntrySelection(selection);
  return entry === null ? null : findEntryOrigin(history, step, entry.member, entry.index);
}

function parseEntrySelection(
  selection: string,
): { readonly member: string; readonly index: number } | null {
  const match = /^etcd\/([^/]+)\/(\d+)$/.exec(selection);
  return match === null ? null : { member: match[1] ?? '', index: Number(match[2]) };
}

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
function explainExit(who: string, because: string): EtcdExplanation {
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
function explainCommit(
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
function getBallotReasons(history: RunHistory, event: SimEvent): Reason[] {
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

/**
 * Explains why a log entry is committed at a member or, if it is not, which acknowledgments are
 * missing and what became of each.
 */
function explainEntry(
  history: RunHistory,
  world: ClusterWorld,
  name: string,
  index: number,
): EtcdExplanation | null {
  const member = findMember(world, name);
  if (member === null) return null;
  if (index <= member.raft.commit) {
    const id = findEntryOrigin(history, world.step, name, index);
    const event = id === null ? undefined : history.event(id);
    return event === undefined ? null : explainCommit(history, event, name, index);
  }
  const lead = findDecidingLeader(world, member, index);
  if (lead === null)
    return createExplanation('notCommitted', { index, count: 0, needed: 0, who: '' });
  const { raft } = lead;
  const missing = findCommitBlockers(raft, index);
  if (missing === null) return createExplanation('awaits', { who: name, index, lead: raft.id });
  const reasons = [
    ...missing.replicated.map(
      (id): Reason =>
        createAckReason(history, findAckEvent(raft.progress[id], index), raft.id, id, index),
    ),
    ...missing.missing.map((id) => explainMissingAck(history, world, lead, id, index)),
  ];
  const values = {
    who: raft.id,
    index,
    count: missing.replicated.length,
    needed: missing.needed,
    term: raft.term,
  };
  const code = missing.blockedByOwnTermRule ? 'ownTermRule' : 'notCommitted';
  return createExplanation(code, values, '', reasons);
}

/**
 * Finds the leader whose count decides the commit: the member itself, else the latest leader that
 * holds the same entry.
 */
function findDecidingLeader(
  world: ClusterWorld,
  member: MemberState,
  index: number,
): MemberState | null {
  const term = getTermAt(member.raft.log, index);
  const leaders = listMembers(world)
    .filter(({ raft, status }) => raft.role === 'leader' && status !== 'stopped')
    .sort((a, b) => b.raft.term - a.raft.term);
  if (leaders.includes(member)) return member;
  return term === null
    ? null
    : (leaders.find(({ raft }) => hasEntry(raft.log, index, term)) ?? null);
}

function createAckReason(
  history: RunHistory,
  acked: number,
  leader: string,
  member: string,
  index: number,
): Reason {
  const event = history.event(acked);
  return {
    code: member === leader ? 'ownDisk' : 'acknowledged',
    values: { member, index },
    holds: true,
    event: event?.id ?? null,
    at: event?.at ?? null,
  };
}

/** Returns the latest known reason why the leader lacks a peer's acknowledgment. */
function explainMissingAck(
  history: RunHistory,
  world: ClusterWorld,
  lead: MemberState,
  peer: string,
  index: number,
): Reason {
  const leader = lead.raft.id;
  const reason = (code: ReasonCode, event: SimEvent | null = null): Reason => ({
    code,
    values: { member: peer, index },
    holds: false,
    event: event?.id ?? null,
    at: event?.at ?? null,
  });
  const isLeaderToPeer = (from: string, to: string) =>
    from === `etcd/${leader}` && to === `etcd/${peer}`;
  for (const { kind, from, to, body } of world.queue.items()) {
    if (kind !== 'message') continue;
    if (isLeaderToPeer(from, to) && carriesEntry(body, index)) return reason('appendUnderway');
    if (isLeaderToPeer(to, from) && acknowledgesEntry(body, index)) return reason('ackUnderway');
  }
  const state = findMember(world, peer);
  if (state?.status === 'stopped') return reason('memberStopped');
  if (state?.status === 'paused') return reason('memberPaused');
  if (state !== null && state.sync !== null && hasEntry(state.raft.log, index, lead.raft.term))
    return reason('syncing');
  if (peer === leader) return reason('syncing');
  const from = findEntryOrigin(history, world.step, leader, index) ?? 0;
  for (let id = world.step - 1; id >= from; id -= 1) {
    const event = history.event(id);
    if (event === undefined) continue;
    if (event.kind === 'dropped') {
      const { message, reason: dropReason } = event.body as DroppedBody;
      if (isLeaderToPeer(event.from, event.to) && carriesEntry(message, index))
        return reason(dropReason === 'cut' ? 'appendCut' : 'appendLost', event);
      if (isLeaderToPeer(event.to, event.from) && acknowledgesEntry(message, index))
        return reason(dropReason === 'cut' ? 'ackCut' : 'ackLost', event);
    } else if (isLeaderToPeer(event.to, event.from) && isRejection(event.body)) {
      return reason('rejected', event);
    }
  }
  return reason(lead.raft.progress[peer]?.state === 'snapshot' ? 'needsSnapshot' : 'notSent');
}

function carriesEntry(body: Body, index: number): boolean {
  const { type, entries = [] } = body as Message;
  return type === 'App' && entries.some((entry) => entry.index === index);
}

function acknowledgesEntry(body: Body, index: number): boolean {
  const message = body as Message;
  return message.type === 'AppResp' && message.reject !== true && (message.index ?? 0) >= index;
}

function isRejection(body: Body): boolean {
  const message = body as Message;
  return message.type === 'AppResp' && message.reject === true;
}

/** Explains a member's state, usually by the event that last changed its role. */
function explainMember(
  history: RunHistory,
  world: ClusterWorld,
  name: string,
): EtcdExplanation | null {
  const member = findMember(world, name);
  if (member === null) return null;
  if (member.exit !== '') return explainExit(name, member.exit);
  if (member.status === 'stopped')
    return createExplanation(member.disk.identity === null ? 'empty' : 'stopped', { who: name });
  if (member.status === 'paused') return createExplanation('paused', { who: name });
  if (member.sync?.isStalling) return createExplanation('stalled', { who: name });
  if (member.joining !== null && member.joining.stage !== 'founding')
    return createExplanation('joining', { who: name });
  const event = findLastRoleEvent(history, world.step, name);
  if (event !== null) return explainEvent(history, event);
  const { lead, term } = member.raft;
  return lead === null
    ? explainLeader(history, world)
    : createExplanation('follows', { who: name, lead, index: member.raft.commit, term });
}

function findLastRoleEvent(history: RunHistory, step: number, name: string) {
  const id = findLastNotedEvent(history, step, 'role', name);
  return id === null ? null : (history.event(id) ?? null);
}

/** Explains who leads and with whose votes or, without a leader, what each member is doing. */
function explainLeader(history: RunHistory, world: ClusterWorld): EtcdExplanation {
  const members = listMembers(world).filter((candidate, _, all) =>
    isMember((findMostAdvancedMember(all) ?? candidate).raft.config, candidate.raft.id),
  );
  const leader = members
    .filter(({ raft, status }) => raft.role === 'leader' && status === 'running')
    .sort((a, b) => b.raft.term - a.raft.term)
    .at(0);
  if (leader !== undefined) {
    const event = findLastRoleEvent(history, world.step, leader.raft.id);
    const { id, term } = leader.raft;
    return createExplanation(
      'leads',
      { who: id, term },
      '',
      event === null ? [] : getBallotReasons(history, event),
    );
  }
  const voters = getVoterIds(findMostAdvancedMember(members)?.raft.config ?? EMPTY_CONFIGURATION);
  const needed = getQuorumSize(new Set(voters).size);
  const sides = getPartitionSides(
    world.network,
    members.map(({ raft }) => raft.id),
  );
  const running = members.filter(({ status }) => status === 'running').map(({ raft }) => raft.id);
  const reasons = members.map((member): Reason => {
    const { raft, status } = member;
    const reason = (code: Reason['code'], values: Reason['values'] = {}): Reason => ({
      code,
      values: { member: raft.id, ...values },
      holds: false,
      event: null,
      at: null,
    });
    if (status === 'stopped') return reason('memberStopped');
    if (status === 'paused') return reason('memberPaused');
    const side = sides.find((names) => names.includes(raft.id)) ?? [];
    const reachable = side.filter((id) => running.includes(id) && voters.includes(id)).length;
    if (reachable < needed) return reason('noMajority', { count: reachable, needed });
    if (raft.role === 'candidate' || raft.role === 'precandidate') {
      const granted = Object.values(raft.votes).filter((vote) => vote.granted).length;
      return reason('asks', { count: granted, needed });
    }
    if (!isPromotable(raft)) return reason('learnerOnly');
    const due = getTickTime(member, member.ticks + raft.randomizedTimeout - raft.electionElapsed);
    return { ...reason('waits'), at: due };
  });
  return createExplanation('noLeader', { needed }, '', reasons);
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

/**
 * Returns the event that committed a log entry at a member, else the one that appended it. Null if
 * the member has not held the entry before `step`.
 */
function findEntryOrigin(
  history: RunHistory,
  step: number,
  member: string,
  index: number,
): number | null {
  const isInRange = (first: number, last: unknown) => first <= index && index <= Number(last);
  const committed = findLastNotedEvent(history, step, 'commit', member, ({ data }) =>
    isInRange(Number(data.from) + 1, data.to),
  );
  const appended = findLastNotedEvent(history, step, 'append', member, ({ data }) =>
    isInRange(Number(data.first), data.last),
  );
  return committed === null || appended === null
    ? (committed ?? appended)
    : Math.max(committed, appended);
}
