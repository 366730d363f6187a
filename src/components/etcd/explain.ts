import type { DroppedBody } from '../../kernel/effects';
import type { Body, Note, SimEvent } from '../../kernel/types';
import { isTalk, labelOfTalk } from '../client/talk';
import type { ClusterWorld, Moment, Past } from '../contract';
import { type Explanation, explanation, type Reason as ReasonOf, short } from '../explanation';
import { sidesOf } from '../network/sim/faults';
import { lastNoted } from '../noted';
import { foremost, memberIn, membersIn } from './members';
import { majority, voterIds, whyNotCommitted } from './raft/commit';
import { isMember, NO_MEMBERS } from './raft/configuration';
import { hasEntry, termAt } from './raft/log';
import { acknowledgedAt } from './raft/replicate';
import { isPromotable } from './raft/roles';
import type { Message } from './raft/types';
import { REMOVED, UNHEALTHY } from './sim/errors';
import { tickTime } from './sim/memberTurn';
import type { MemberState } from './types';

/** What is explained in one sentence. */
type Sentence =
  | StoreSentence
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

/** What etcd's key-value store does. */
type StoreSentence =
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

/** One line under the sentence. */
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

type Why = Explanation<Sentence, ReasonCode>;
type Reason = ReasonOf<ReasonCode>;

/** Why a member or a log entry is as it is; `leader` asks about the leadership as such. */
export function explain({ history, world }: Moment, selection: string): Why | null {
  if (selection === 'leader') return explainLeader(history, world);
  const entry = entryOf(selection);
  if (entry !== null) return explainEntry(history, world, entry.member, entry.index);
  const member = /^etcd\/([^/]+)$/.exec(selection);
  return member === null ? null : explainMember(history, world, member[1] ?? '');
}

/** The event that a selected log entry stands for. */
export function eventOfEntry({ history, step }: Moment, selection: string): number | null {
  const entry = entryOf(selection);
  return entry === null ? null : originOfEntry(history, step, entry.member, entry.index);
}

function entryOf(selection: string): { readonly member: string; readonly index: number } | null {
  const match = /^etcd\/([^/]+)\/(\d+)$/.exec(selection);
  return match === null ? null : { member: match[1] ?? '', index: Number(match[2]) };
}

/** Why an event happened, from what the rules noted in it; null = they noted nothing that explains it. */
export function explainEvent(history: Past, event: SimEvent): Why | null {
  for (const say of SAYINGS) {
    for (const note of event.notes) {
      const said = say(note, event, history);
      if (said !== null) return said;
    }
  }
  return null;
}

type Saying = (note: Note, event: SimEvent, history: Past) => Why | null;

const text = (value: unknown) => String(value ?? '');

/** A sentence for notes of one kind; the first kind that an event has is what it is about. */
function saying(
  reason: string,
  say: (data: Note['data'], who: string, event: SimEvent, history: Past) => Why | null,
): Saying {
  return (note, event, history) =>
    note.reason === reason ? say(note.data, note.about, event, history) : null;
}

/** By the words of its log. */
function explainExit(who: string, because: string): Why {
  if (because === REMOVED) return explanation('exitRemoved', { who }, because);
  if (/^tocommit|bootstrapped$/.test(because))
    return explanation('exitForgetful', { who }, because);
  return explanation(because.endsWith('unequal') ? 'exitStranger' : 'exitOther', { who }, because);
}

const SAYINGS: readonly Saying[] = [
  saying('exited', ({ because }, who) => explainExit(who, text(because))),
  saying('wiped', (_, who) => explanation('empty', { who })),
  saying('restored', ({ revision }, who) =>
    explanation('restored', { who, revision: Number(revision) }),
  ),
  saying('forced', ({ discarded }, who) =>
    explanation('forced', { who, count: Number(discarded) }),
  ),
  saying('refused', ({ error }, who) =>
    explanation(
      error === UNHEALTHY.message ? 'refusedUnhealthy' : 'refusedOther',
      { who },
      text(error),
    ),
  ),
  saying('joined', (_, who) => explanation('joined', { who })),
  saying('autoCompaction', ({ revision }, who) =>
    explanation('autoCompaction', { who, revision: Number(revision) }),
  ),
  saying('role', ({ from, to, term, because }, who, event, history) =>
    explanation(
      'role',
      { who, from: text(from), to: text(to), term: Number(term) },
      text(because),
      ballotsOf(history, event),
    ),
  ),
  saying('truncate', ({ from, to, because }, who) =>
    explanation('truncate', { who, from: Number(from), to: Number(to) }, text(because)),
  ),
  saying('answer', ({ member, text: said }) =>
    said === UNHEALTHY.message
      ? explanation('refusedUnhealthy', { who: short(text(member)) }, said)
      : null,
  ),
  saying('answer', ({ client, label, text: said, outcome }) =>
    explanation(
      outcome === 'ok'
        ? 'answerOk'
        : outcome === 'failed' || outcome === 'fail'
          ? 'answerFailed'
          : 'answerUnknown',
      { who: text(client), label: text(label) },
      text(said),
    ),
  ),
  saying('quorumCheck', ({ passed, active }, who) =>
    passed === true
      ? null
      : explanation('quorumFailed', { who, active: (active as readonly string[]).join(', ') }),
  ),
  (_note, event, history) => explainStore(history, event),
  saying('commit', ({ to }, who, event, history) => explainCommit(history, event, who, Number(to))),
  saying('append', ({ first, last, term }, who, event) => {
    const values = { who, from: Number(first), to: Number(last), term: Number(term) };
    return event.kind === 'message' && event.body.type === 'App'
      ? explanation('appendCopy', { ...values, lead: short(event.from) })
      : explanation('appendOwn', values);
  }),
  saying('vote', ({ to, granted, term, because }, who) =>
    explanation(
      granted === true ? 'voted' : 'refusedVote',
      { who, to: text(to), term: Number(term) },
      text(because),
    ),
  ),
  saying('ballot', ({ from, granted }, who) =>
    explanation('ballot', { who, from: text(from), granted: granted === true ? 1 : 0 }),
  ),
  saying('ignored', ({ message, from, because }, who) =>
    explanation(
      'message',
      { type: `Msg${text(message)}`, from: text(from), to: who },
      text(because),
    ),
  ),
];

/** At a leader a majority's acknowledgements commit, at the others the leader's word. */
function explainCommit(history: Past, event: SimEvent, who: string, index: number): Why {
  const note = event.notes.find(({ reason, about }) => reason === 'commit' && about === who);
  // The rule names the acknowledgements that made the majority; for a follower there are none.
  const named = (note?.data.causes ?? []) as readonly number[];
  if (named.length === 0 && event.kind === 'message' && event.body.type !== 'AppResp')
    return explanation('commitFollower', { who, index, lead: short(event.from) });
  const reasons = [...new Set(named)]
    .filter((id) => id >= 0)
    .map((id) => history.event(id))
    .filter((cause) => cause !== undefined)
    .map((cause): Reason => {
      const from = cause.kind === 'message' ? short(cause.from) : who;
      return {
        code: from === who ? 'ownDisk' : 'acknowledged',
        values: { member: from, index },
        holds: true,
        event: cause.id,
        at: cause.at,
      };
    });
  return explanation('commitLeader', { who, index, count: reasons.length }, '', reasons);
}

/** The ballots that decided a change of role. */
function ballotsOf(history: Past, event: SimEvent): Reason[] {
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
            values: { member: text(data.from), term: Number(data.term) },
            holds: data.granted === true,
            event: cause.id,
            at: cause.at,
          }),
        ),
    );
}

/** Streams and calls of the key-value store and the transport, which are no messages of Raft. */
const STORE: ReadonlySet<string> = new Set([
  'Watch',
  'LeaseForward',
  'LeaseAnswer',
  'Dial',
  'DialAnswer',
]);

/** What members and clients send by its name: Raft's messages as etcd's own log writes them. */
export function nameOfMessage(body: Body): string {
  if (STORE.has(body.type)) return body.type;
  return isTalk(body) ? labelOfTalk(body) : `Msg${(body as Message).type}`;
}

/** Why a log entry is committed at a member, or why it is not: which acknowledgements are missing, and where each ended. */
function explainEntry(history: Past, world: ClusterWorld, name: string, index: number): Why | null {
  const member = memberIn(world, name);
  if (member === null) return null;
  if (index <= member.raft.commit) {
    const id = originOfEntry(history, world.step, name, index);
    const event = id === null ? undefined : history.event(id);
    return event === undefined ? null : explainCommit(history, event, name, index);
  }
  const lead = leaderOf(world, member, index);
  if (lead === null) return explanation('notCommitted', { index, count: 0, needed: 0, who: '' });
  const { raft } = lead;
  const missing = whyNotCommitted(raft, index);
  if (missing === null) return explanation('awaits', { who: name, index, lead: raft.id });
  const reasons = [
    ...missing.held.map(
      (id): Reason => heldBy(history, acknowledgedAt(raft.progress[id], index), raft.id, id, index),
    ),
    ...missing.missing.map((id) => fateOf(history, world, lead, id, index)),
  ];
  const values = {
    who: raft.id,
    index,
    count: missing.held.length,
    needed: missing.needed,
    term: raft.term,
  };
  const code = missing.blockedByOwnTermRule ? 'ownTermRule' : 'notCommitted';
  return explanation(code, values, '', reasons);
}

/** The leader whose count decides: the member itself, else the newest leader that holds this very entry. */
function leaderOf(world: ClusterWorld, member: MemberState, index: number): MemberState | null {
  const term = termAt(member.raft.log, index);
  const leaders = membersIn(world)
    .filter(({ raft, status }) => raft.role === 'leader' && status !== 'stopped')
    .sort((a, b) => b.raft.term - a.raft.term);
  if (leaders.includes(member)) return member;
  return term === null
    ? null
    : (leaders.find(({ raft }) => hasEntry(raft.log, index, term)) ?? null);
}

function heldBy(
  history: Past,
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

/** What became of the attempts to get one member's acknowledgement: the newest thing known. */
function fateOf(
  history: Past,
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
  const there = (from: string, to: string) => from === `etcd/${leader}` && to === `etcd/${peer}`;
  for (const { kind, from, to, body } of world.queue.items()) {
    if (kind !== 'message') continue;
    if (there(from, to) && carries(body, index)) return reason('appendUnderway');
    if (there(to, from) && acknowledges(body, index)) return reason('ackUnderway');
  }
  const state = memberIn(world, peer);
  if (state?.status === 'stopped') return reason('memberStopped');
  if (state?.status === 'paused') return reason('memberPaused');
  if (state !== null && state.sync !== null && hasEntry(state.raft.log, index, lead.raft.term))
    return reason('syncing');
  if (peer === leader) return reason('syncing');
  const from = originOfEntry(history, world.step, leader, index) ?? 0;
  for (let id = world.step - 1; id >= from; id -= 1) {
    const event = history.event(id);
    if (event === undefined) continue;
    if (event.kind === 'dropped') {
      const { message, reason: why } = event.body as DroppedBody;
      if (there(event.from, event.to) && carries(message, index))
        return reason(why === 'cut' ? 'appendCut' : 'appendLost', event);
      if (there(event.to, event.from) && acknowledges(message, index))
        return reason(why === 'cut' ? 'ackCut' : 'ackLost', event);
    } else if (there(event.to, event.from) && isRejection(event.body)) {
      return reason('rejected', event);
    }
  }
  return reason(lead.raft.progress[peer]?.state === 'snapshot' ? 'needsSnapshot' : 'notSent');
}

function carries(body: Body, index: number): boolean {
  const { type, entries = [] } = body as Message;
  return type === 'App' && entries.some((entry) => entry.index === index);
}

function acknowledges(body: Body, index: number): boolean {
  const message = body as Message;
  return message.type === 'AppResp' && message.reject !== true && (message.index ?? 0) >= index;
}

function isRejection(body: Body): boolean {
  const message = body as Message;
  return message.type === 'AppResp' && message.reject === true;
}

/** Why a member is what it is: the event that last changed its role. */
function explainMember(history: Past, world: ClusterWorld, name: string): Why | null {
  const member = memberIn(world, name);
  if (member === null) return null;
  if (member.exit !== '') return explainExit(name, member.exit);
  if (member.status === 'stopped')
    return explanation(member.disk.identity === null ? 'empty' : 'stopped', { who: name });
  if (member.status === 'paused') return explanation('paused', { who: name });
  if (member.sync?.isStalling) return explanation('stalled', { who: name });
  if (member.joining !== null && member.joining.stage !== 'founding')
    return explanation('joining', { who: name });
  const event = lastRoleEvent(history, world.step, name);
  if (event !== null) return explainEvent(history, event);
  const { lead, term } = member.raft;
  return lead === null
    ? explainLeader(history, world)
    : explanation('follows', { who: name, lead, index: member.raft.commit, term });
}

function lastRoleEvent(history: Past, step: number, name: string) {
  const id = lastNoted(history, step, 'role', name);
  return id === null ? null : (history.event(id) ?? null);
}

/** Who leads and by whose votes, or why nobody does: what each member is doing about it. */
function explainLeader(history: Past, world: ClusterWorld): Why {
  const members = membersIn(world).filter((one, _, all) =>
    isMember((foremost(all) ?? one).raft.config, one.raft.id),
  );
  const leader = members
    .filter(({ raft, status }) => raft.role === 'leader' && status === 'running')
    .sort((a, b) => b.raft.term - a.raft.term)
    .at(0);
  if (leader !== undefined) {
    const event = lastRoleEvent(history, world.step, leader.raft.id);
    const { id, term } = leader.raft;
    return explanation(
      'leads',
      { who: id, term },
      '',
      event === null ? [] : ballotsOf(history, event),
    );
  }
  const voters = voterIds(foremost(members)?.raft.config ?? NO_MEMBERS);
  const needed = majority(new Set(voters).size);
  const sides = sidesOf(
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
    const due = tickTime(member, member.ticks + raft.randomizedTimeout - raft.electionElapsed);
    return { ...reason('waits'), at: due };
  });
  return explanation('noLeader', { needed }, '', reasons);
}

/** What the key-value store did in an event; null = it has no part in it. */
function explainStore(history: Past, event: SimEvent): Why | null {
  for (const note of event.notes) {
    const said = fromNote(note, () => commitReasons(history, event));
    if (said !== null) return said;
  }
  return null;
}

/** What an entry does is done because it is committed: the same acknowledgements speak for it. */
function commitReasons(history: Past, event: SimEvent): readonly Reason[] {
  const commit = event.notes.find(({ reason }) => reason === 'commit');
  if (commit === undefined) return [];
  return explainCommit(history, event, commit.about, Number(commit.data.to)).reasons;
}

function fromNote({ reason, about: who, data }: Note, acks: () => readonly Reason[]): Why | null {
  const lease = text(data.lease);
  switch (reason) {
    case 'txn':
      return explanation(data.succeeded === true ? 'txnThen' : 'txnElse', { who }, '', acks());
    case 'compacted':
      return explanation('compacted', { who, revision: Number(data.revision) }, '', acks());
    case 'leaseGranted':
      return explanation('leaseGranted', { who, lease, ttl: Number(data.ttl) }, '', acks());
    case 'leaseEnded': {
      const values = { who, lease, keys: Number(data.keys) };
      return explanation('leaseEnded', values, text(data.because), acks());
    }
    case 'leaseExpired':
      return explanation('leaseExpired', { who, lease });
    case 'renewed':
      return explanation('renewed', { who, lease, ttl: Number(data.ttl) });
    case 'alarm':
      return explanation(data.on === true ? 'alarmOn' : 'alarmOff', { who }, '', acks());
    case 'defrag':
      return explanation('defrag', { who });
    case 'watched':
      return data.error === ''
        ? explanation('watched', {
            who,
            count: Number(data.events),
            revision: Number(data.delivered),
          })
        : explanation('watchCanceled', { who }, text(data.error));
    case 'rewatched':
      return explanation('rewatched', { who, member: text(data.member), from: Number(data.from) });
    default:
      return null;
  }
}

/**
 * The event that a log entry's cell stands for at a moment: the one that committed it there, else the one
 * that appended it; null when the member never held it up to then.
 */
function originOfEntry(history: Past, step: number, member: string, index: number): number | null {
  const isIn = (first: number, last: unknown) => first <= index && index <= Number(last);
  const committed = lastNoted(history, step, 'commit', member, ({ data }) =>
    isIn(Number(data.from) + 1, data.to),
  );
  const appended = lastNoted(history, step, 'append', member, ({ data }) =>
    isIn(Number(data.first), data.last),
  );
  return committed === null || appended === null
    ? (committed ?? appended)
    : Math.max(committed, appended);
}
