/**
 * Extracts the members, Raft logs and client requests from the simulation, for the game levels in
 * which the student makes the decisions of an etcd member.
 */

import type { ClientOperation, ClientState } from '../../../sim/client/types';
import type { ClusterWorld } from '../../../sim/cluster/contract';
import { listMembers, parseMemberName } from '../../../sim/etcd/members';
import { lastIndex, lastTerm } from '../../../sim/etcd/raft/log';
import type { MemberKnowledge } from '../../../sim/etcd/raft/takenOver';
import type { Entry, Message } from '../../../sim/etcd/raft/types';
import { toLogCommand } from '../../../sim/etcd/server/database';
import type { MemberState, ResponseBody } from '../../../sim/etcd/types';
import type { SimEvent, Turn } from '../../../sim/kernel/types';
import { isCutBetween } from '../../../sim/network/state';
import type { Scenario } from '../../types';
import type { ObserverContext, RoleObserver } from '../types';
import { listSentMessages } from './sentMessages';

/** The true state of the cluster, which the page shows after the student's moves. */
export interface RaftPicture {
  /** The name of the member that the student plays. */
  readonly you: string;
  readonly members: readonly PictureMember[];
  /** The pairs of members whose link is cut in at least one direction. */
  readonly cuts: readonly (readonly [string, string])[];
  /**
   * The messages that have just arrived, plus the student's votes in the current term and the
   * acknowledgments for the latest pending read.
   */
  readonly messages: readonly PictureMessage[];
  /** The requests of the clients that are listed in the scenario's `titles`, oldest first. */
  readonly requests: readonly PictureRequest[];
  /** The members that lead the same term. Empty while Election Safety holds. */
  readonly rivals: readonly string[];
  /** The member with the most up-to-date log, which the others will copy. A leader wins a tie. */
  readonly newest: string;
}

export interface PictureMember {
  readonly name: string;
  readonly role: 'leader' | 'follower' | 'candidate' | 'down';
  readonly term: number;
  readonly commit: number;
  readonly log: readonly PictureEntry[];
}

export interface PictureEntry {
  readonly index: number;
  readonly term: number;
  /** Such as `x=1`. Empty unless a client wrote the entry. */
  readonly write: string;
}

export interface PictureMessage {
  readonly from: string;
  readonly to: string;
  readonly kind: 'requestVote' | 'grant' | 'reject' | 'append' | 'confirm';
  readonly term: number;
}

export interface PictureRequest {
  readonly op: 'put' | 'get';
  /** Such as `put x=1` or `get x`. */
  readonly command: string;
  readonly member: string;
  /** What was written or read, such as `x=1`. Empty for a read without an answer. */
  readonly pair: string;
  /**
   * `lost`: a write was acknowledged, but is not in the most up-to-date log. `stale`: a read missed
   * an acknowledged write.
   */
  readonly result: 'waiting' | 'ok' | 'unanswered' | 'lost' | 'stale';
}

/** What the student sees at a decision: only what the member itself knows. */
export interface MemberBoard extends MemberKnowledge<readonly PictureEntry[]> {
  /** The client's request, such as `put x=1`. Empty for a vote. */
  readonly command: string;
  /** What a read would return now, such as `x=1`. */
  readonly pair: string;
}

/** A message stays in the picture for this long after it has arrived. */
const MESSAGE_SHOWN_MICROS = 8_000;
/** Only messages sent within this time after a move are shown as the move's effect. */
const MOVE_EFFECT_MICROS = 5_000;
/** How many of the latest events are searched for messages that have just arrived. */
const RECENT_EVENTS = 30;

export const memberRoleObserver: RoleObserver<RaftPicture> = {
  observe,
  toPageData: (turn, scenario) => ({
    known: toBoard(turn as Turn<MemberKnowledge>, scenario),
    reason: turn.reason,
  }),
  listRequests,
};

function observe(world: ClusterWorld, { scenario, events }: ObserverContext): RaftPicture {
  const { entities = [], kinds = [] } = scenario.lab?.takeover ?? {};
  const you = parseMemberName(entities[0] ?? '') ?? '';
  const states = listMembers(world);
  const members = states.map(toPictureMember);
  const ownState = states.find(({ config }) => config.name === you);
  const [newest] = states.toSorted(compareNewestFirst);
  const newestLog = members.find(({ name }) => name === newest?.config.name)?.log ?? [];
  const leaders = members.filter(({ role }) => role === 'leader');
  const isCut = (a: string, b: string) =>
    isCutBetween(world.network, a, b) || isCutBetween(world.network, b, a);
  const term = ownState?.raft.term ?? 0;
  const votes = kinds.includes('vote') ? toMessages(events).filter(isVoteOf(you, term)) : [];
  const confirmations = (ownState?.raft.reads.at(-1)?.acks ?? [])
    .filter(({ id }) => id !== you)
    .map(({ id }): PictureMessage => ({ from: id, to: you, kind: 'confirm', term }));
  const currentVotesAndAcks = [...votes, ...confirmations];
  const arrived = toMessages(
    events.slice(-RECENT_EVENTS).filter(({ at }) => at > world.at - MESSAGE_SHOWN_MICROS),
  );
  // The picture shows one message per pair of members. Later entries replace earlier entries.
  const byLink = new Map(
    [...arrived, ...currentVotesAndAcks].map((message) => [
      [message.from, message.to].sort().join(),
      message,
    ]),
  );
  return {
    you,
    members,
    cuts: members.flatMap(({ name: a }, i) =>
      members.slice(i + 1).flatMap(({ name: b }) => (isCut(a, b) ? [[a, b] as const] : [])),
    ),
    messages: [...byLink.values()],
    requests: listClientRequests(world, scenario, newestLog),
    rivals: leaders
      .filter((leader) => leaders.some((other) => other !== leader && other.term === leader.term))
      .map(({ name }) => name),
    newest: newest?.config.name ?? '',
  };
}

/** Raft's order of logs: by the last entry's term, and then by length. A leader wins a tie. */
function compareNewestFirst({ raft: a }: MemberState, { raft: b }: MemberState): number {
  return (
    lastTerm(b.log) - lastTerm(a.log) ||
    lastIndex(b.log) - lastIndex(a.log) ||
    Number(b.role === 'leader') - Number(a.role === 'leader')
  );
}

function isVoteOf(member: string, currentTerm: number) {
  return ({ from, kind, term }: PictureMessage) =>
    from === member && term === currentTerm && (kind === 'grant' || kind === 'reject');
}

function toPictureMember({ config, status, raft }: MemberState): PictureMember {
  const role = raft.role === 'precandidate' ? 'candidate' : raft.role;
  return {
    name: config.name,
    role: status === 'stopped' ? 'down' : role,
    term: raft.term,
    commit: raft.commit,
    log: raft.log.entries.slice().map(toPictureEntry),
  };
}

function toPictureEntry({ index, term, data }: Entry): PictureEntry {
  const command = toLogCommand(data);
  const isWrite = command?.op === 'put' && command.origin !== '';
  return { index, term, write: isWrite ? `${command.key}=${command.value}` : '' };
}

/** Leaves out heartbeats, and appends that changed nothing. */
function toMessages(events: readonly SimEvent[]): PictureMessage[] {
  return events.flatMap((event): PictureMessage | [] => {
    if (event.kind !== 'message' || event.notes.some(({ reason }) => reason === 'dropped'))
      return [];
    // The type is checked before any other field is used.
    const { type, from, to, term = 0, reject } = event.body as Message;
    if (type === 'Vote') return { from, to, term, kind: 'requestVote' };
    if (type === 'VoteResp') return { from, to, term, kind: reject ? 'reject' : 'grant' };
    const hasAppended = type === 'App' && event.notes.some(({ reason }) => reason === 'append');
    return hasAppended ? { from, to, term, kind: 'append' } : [];
  });
}

function listClientRequests(
  { entities }: ClusterWorld,
  { titles }: Scenario,
  newestLog: readonly PictureEntry[],
): PictureRequest[] {
  const operations = Object.keys(titles)
    .filter((id) => id.startsWith('client/'))
    .flatMap((id) => {
      const client = entities.get(id)?.state as ClientState | undefined;
      return client ? [...client.done, ...client.waiting] : [];
    })
    .sort((a, b) => a.sentAt - b.sentAt);
  return operations.flatMap((sent): PictureRequest | [] => {
    const { operation, outcome, text } = sent;
    if (operation === null || operation.op === 'kv') return [];
    const { op, key } = operation;
    const member = parseMemberName(sent.to) ?? '';
    const answeredPair = outcome === 'ok' ? `${key}=${text}` : '';
    const pair = operation.op === 'put' ? `${key}=${operation.value}` : answeredPair;
    const request = { op, member, pair, command: op === 'put' ? `put ${pair}` : `get ${key}` };
    if (outcome !== 'ok')
      return { ...request, result: outcome === 'waiting' ? 'waiting' : 'unanswered' };
    if (op === 'get')
      return { ...request, result: isStale(sent, key, operations) ? 'stale' : 'ok' };
    return { ...request, result: newestLog.some(({ write }) => write === pair) ? 'ok' : 'lost' };
  });
}

/** Whether a read returned a value that an acknowledged write had replaced before the read began. */
function isStale(read: ClientOperation, key: string, all: readonly ClientOperation[]): boolean {
  const writes = all.flatMap(({ operation, outcome, answeredAt }) => {
    const isSettled = outcome === 'ok' && (answeredAt ?? read.sentAt) < read.sentAt;
    const isWrite = operation?.op === 'put' && operation.key === key;
    return isWrite ? { value: operation.value, isSettled } : [];
  });
  const returnedIndex = writes.findLastIndex(({ value }) => value === read.text);
  const lastSettledIndex = writes.findLastIndex(({ isSettled }) => isSettled);
  return lastSettledIndex > returnedIndex;
}

function toBoard({ known, at }: Turn<MemberKnowledge>, { timeline }: Scenario): MemberBoard {
  const { pending } = known;
  const log = known.log.map(toPictureEntry);
  if (pending.kind === 'vote') return { ...known, log, command: '', pair: '' };
  const seen = log.filter(({ index }) => index <= pending.index);
  if (pending.kind === 'commit')
    return { ...known, log, command: `put ${seen.at(-1)?.write}`, pair: '' };
  // Raft has only the read's ID, not its key, so the key is taken from the timeline's latest `get`.
  const key = timeline
    .flatMap((entry) =>
      entry.action.do === 'get' && (entry.at ?? 0) <= at ? entry.action.key : [],
    )
    .at(-1);
  const pair = seen.findLast(({ write }) => write.startsWith(`${key}=`))?.write ?? `${key}=`;
  return { ...known, log, command: `get ${key}`, pair };
}

function listRequests(turn: Turn, later: readonly SimEvent[]): string[] {
  const { pending } = turn.known as MemberKnowledge;
  const sent = listSentMessages(turn.entity, later).filter(
    ({ sentAt }) => sentAt >= turn.at && sentAt < turn.at + MOVE_EFFECT_MICROS,
  );
  const messages = sent.map(({ body }) => body as Message);
  if (pending.kind === 'vote')
    return messages
      .filter(({ type, to }) => type === 'VoteResp' && to === pending.candidate)
      .map(({ to, term, reject = false }) => `MsgVoteResp → ${to} term=${term} reject=${reject}`);
  // The move `wait` sends nothing, except that the first `wait` of a read sends the heartbeats that
  // confirm leadership. That first `wait` is recognized by `acks` holding only the leader.
  if ((turn.move ?? turn.componentChoice) === 'wait') {
    const heartbeats = messages.filter(
      ({ type, context }) => type === 'Heartbeat' && context === turn.subject,
    );
    const names = [...new Set(heartbeats.map(({ to }) => to))].sort().join(' ');
    const isFirstWait = pending.kind === 'read' && pending.acks.length === 1;
    return isFirstWait && names !== '' ? [`MsgHeartbeat → ${names}`] : [];
  }
  return sent
    .filter(({ body }) => body.type === 'Response')
    .map(({ body }) => body as ResponseBody)
    .map(({ value, revision }) =>
      pending.kind === 'read' ? `RangeResponse value=${value}` : `PutResponse revision=${revision}`,
    );
}
