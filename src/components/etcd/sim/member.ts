import { addCause } from '../../../kernel/effects';
import type { Body, Component, Effect, EntityId, Occurrence } from '../../../kernel/types';
import { answerForward, checkLeases, demote, hearLeader, lead } from '../kv/leases';
import { endLeaderless, monitorLeader, refuseWatch } from '../kv/watch';
import { elapse } from '../raft/campaign';
import type { RaftOptions } from '../raft/types';
import type { MemberBody, MemberState, MemberTurn, RuleName, Stamped } from '../types';
import { abandonReads, answer, BY_HAND, expire, refusalOf, respond, retryRead } from './answers';
import { compactWhenDue } from './compactor';
import { NO_LEADER, REMOVED, rpc } from './errors';
import {
  admits,
  answerDial,
  dial,
  disconnect,
  discover,
  end,
  hearDialAnswer,
  isCommand,
  join,
  publishAgain,
  restore,
  start,
  stop,
  wipe,
} from './lifecycle';
import { answerMoved, askToReconfigure } from './membership';
import {
  armTick,
  catchUp,
  noteServer,
  openTurn,
  raftInput,
  sleepThrough,
  tick,
} from './memberTurn';
import { finishSync, pump, takeSnapshot } from './ready';
import { finishDefrag, proposeBlocked, receive } from './requests';

/** What happens whether the process runs or not. */
const OF_THE_MACHINE = new Set<MemberBody['type']>(['START', 'STOP', 'WIPE', 'RESTORE', 'CLOSED']);

/** An etcd member: reacts to messages of its peers, requests of clients, its clock and its disk. */
export const member: Component<MemberState> = { react };

function react(state: MemberState, event: Occurrence): readonly [MemberState, readonly Effect[]] {
  // The cluster addresses members with these bodies only.
  const body = event.body as MemberBody;
  const turn = openTurn(state, event);
  if (body.type === 'RESUME') resume(turn);
  else if (OF_THE_MACHINE.has(body.type)) live(turn, event, body);
  else if (state.status === 'stopped') ignore(turn, event);
  else if (state.status === 'paused') turn.member.inbox = [...state.inbox, event];
  else live(turn, event, body);
  return [turn.member, turn.effects];
}

/** One input of a running process, and everything that follows from it at once. */
function live(turn: MemberTurn, event: Occurrence, body: MemberBody): void {
  if (turn.member.status === 'running') catchUp(turn);
  const { lead } = turn.member.raft;
  handle(turn, event, body);
  if (turn.member.status === 'running') {
    pump(turn);
    followLeader(turn, lead);
    if (turn.member.joining !== null) join(turn);
    leaveWhenRelieved(turn);
  }
  armTick(turn);
}

/** Inputs that are not messages of peers. */
type Own = Exclude<MemberBody, { from: string }>;
type Handlers = { readonly [B in Own as B['type']]: (turn: MemberTurn, body: B) => void };

const HANDLERS: Handlers = {
  Request: receive,
  Response: (turn, { id, ok, value, error, grpc, response }) =>
    answer(turn, id, { ok, value, error, grpc, response }),
  Dial: answerDial,
  DialAnswer: hearDialAnswer,
  LeaseForward: answerForward,
  LeaseAnswer: hearLeader,
  LEASE_CHECK: checkLeases,
  DEFRAGMENTED: finishDefrag,
  COMPACTOR: compactWhenDue,
  DISCOVER: (turn, { left }) => discover(turn, left),
  PUBLISH: publishAgain,
  LEADERLESS: endLeaderless,
  CLOSED: (turn, { peer }) => disconnect(turn, peer),
  REACHABLE: (turn, { peer }) => dial(turn, [nameIn(peer)]),
  WIPE: wipe,
  RESTORE: restore,
  TICK: tick,
  DISK: finishSync,
  ADVANCE: advanceClock,
  REQUEST_TIMEOUT: (turn, { id }) => expire(turn, id),
  READ_RETRY: (turn, { id }) => retryRead(turn, id),
  UNREACHABLE: (turn, { peer }) => loseConnection(turn, nameIn(peer)),
  SNAPSHOT_TIMEOUT: (turn, { peer }) => giveSnapshotUp(turn, peer),
  REMOVED: (turn) => end(turn, REMOVED),
  LEAVE_TIMEOUT: stop,
  START: start,
  STOP: (turn, { signal }) => (signal === 'TERM' ? leave(turn) : stop(turn)),
  PAUSE: (turn) => {
    turn.member.status = 'paused';
  },
  RESUME: () => {},
  MOVE_LEADER: (turn, { to }) => {
    if (hasLeader(turn)) raftInput(turn, { type: 'transferLeader', to });
  },
  RECONFIGURE: (turn, { request: kv }) => {
    const asked = { id: `you#${turn.event}`, client: BY_HAND };
    if (hasLeader(turn)) askToReconfigure(turn, { ...asked, operation: { op: 'kv', kv } }, kv);
  },
  COMPACT: (turn, { index }) => takeSnapshot(turn, index ?? turn.member.raft.applied),
  SET: (turn, { rule, to }) => setRule(turn, rule, to),
  SLOW: (turn, { disk }) => {
    turn.member.slowDisk = disk;
  },
  FIRE: (turn, { event }) => {
    raftInput(turn, { type: 'fire', event });
  },
};

function handle(turn: MemberTurn, event: Occurrence, body: MemberBody): void {
  if ('from' in body) {
    hear(turn, event, body);
    return;
  }
  // The table has a handler for each type, with that very type's body.
  (HANDLERS[body.type] as (turn: MemberTurn, body: Own) => void)(turn, body);
}

/** A message of a peer. */
function hear(turn: MemberTurn, event: Occurrence, message: Stamped): void {
  if (!admits(turn, message)) return;
  turn.member.heard = { ...turn.member.heard, [message.from]: event.at };
  raftInput(turn, { type: 'message', message });
}

/** What is done by hand does not wait for a leader: it is refused. */
function hasLeader(turn: MemberTurn): boolean {
  const isLed = turn.member.raft.lead !== null;
  if (!isLed) respond(turn, { id: '', client: BY_HAND }, refusalOf(rpc('Unavailable', NO_LEADER)));
  return isLed;
}

/** In contact with its peers a fresh member waits two ticks less than an election timeout less. */
function advanceClock(turn: MemberTurn): void {
  const { electionTick } = turn.member.raft.options;
  if (turn.member.raft.lead !== null) return;
  const skipped = Math.max(0, electionTick - 2 - turn.member.raft.electionElapsed);
  if (skipped > 0) elapse(turn.member.raft, skipped);
}

function nameIn(id: EntityId): string {
  return id.slice(id.lastIndexOf('/') + 1);
}

/** Switches a rule: an experiment on the running process. */
function setRule(turn: MemberTurn, rule: RuleName, to: boolean): void {
  const { config } = turn.member;
  const options: Partial<RaftOptions> =
    rule === 'preVote' || rule === 'checkQuorum'
      ? { [rule]: to }
      : { rules: { ...config.raft.rules, [rule]: to } };
  turn.member.config = { ...config, raft: { ...config.raft, ...options } };
  raftInput(turn, { type: 'setOptions', options });
}

/** The connection to a peer is broken: what was on it is gone, and Raft is told (rafthttp, ReportUnreachable). */
function loseConnection(turn: MemberTurn, peer: string): void {
  disconnect(turn, peer);
  raftInput(turn, { type: 'reportUnreachable', peer });
  giveSnapshotUp(turn, peer);
}

function giveSnapshotUp(turn: MemberTurn, peer: string): void {
  if (turn.member.raft.progress[peer]?.state === 'snapshot') {
    raftInput(turn, { type: 'reportSnapshot', peer, ok: false });
  }
}

/** What the server does when the leader it knows has changed (etcdserver server.go, updateLeadership). */
function followLeader(turn: MemberTurn, before: string | null): void {
  const { raft, config } = turn.member;
  if (raft.lead === before) return;
  monitorLeader(turn);
  if (raft.lead !== config.name) demote(turn);
  if (raft.lead === null) return;
  if (raft.lead === config.name) {
    turn.member.leadElectedAt = turn.now;
    lead(turn);
  }
  abandonReads(turn);
  answerMoved(turn);
  proposeBlocked(turn);
  pump(turn);
}

/** A process that went on after a pause handles what has piled up, in order. */
function resume(turn: MemberTurn): void {
  if (turn.member.status !== 'paused') return;
  const { inbox } = turn.member;
  turn.member.status = 'running';
  turn.member.inbox = [];
  sleepThrough(turn);
  for (const event of inbox) {
    const { length } = turn.effects;
    live(turn, event, event.body as MemberBody);
    addCause(turn.effects, length, event.id);
  }
  armTick(turn);
}

/** Nobody is there: a message ends, a timer of the dead process means nothing. */
function ignore(turn: MemberTurn, event: Occurrence): void {
  if (event.kind !== 'message') return;
  const body = event.body as MemberBody;
  noteServer(turn, 'dropped', { reason: 'stopped', message: body.type });
  if (!refuseWatch(turn, body) && body.type === 'Request' && isCommand(body))
    turn.effects.push({
      kind: 'call',
      to: body.client,
      body: { type: 'REFUSED', id: body.id } as Body,
    });
}

/** A server on its way out waits this long for its successor: the request timeout (etcdserver TransferLeadership). */
const LEAVE_TIMEOUT = 7_000_000;

/** SIGTERM: a leader with company hands over first and stops when somebody else leads. */
function leave(turn: MemberTurn): void {
  const { raft, config } = turn.member;
  const heir = raft.config.voters
    .filter((id) => id !== config.name)
    .sort((a, b) => (raft.progress[b]?.match ?? 0) - (raft.progress[a]?.match ?? 0))[0];
  if (raft.role !== 'leader' || heir === undefined) {
    stop(turn);
    return;
  }
  turn.member.leaving = true;
  turn.effects.push({
    kind: 'timer',
    key: 'leave',
    after: LEAVE_TIMEOUT,
    body: { type: 'LEAVE_TIMEOUT' },
  });
  raftInput(turn, { type: 'transferLeader', to: heir });
}

/** Stops a leaving member as soon as another one leads. */
function leaveWhenRelieved(turn: MemberTurn): void {
  const { leaving, raft, config } = turn.member;
  if (leaving && raft.lead !== null && raft.lead !== config.name) stop(turn);
}
