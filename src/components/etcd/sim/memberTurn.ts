import { drawInteger } from '../../../kernel/draw';
import type { Body, EventId, Occurrence } from '../../../kernel/types';
import { elapse, ticksToDeadline } from '../raft/campaign';
import { step } from '../raft/raft';
import { draftOf } from '../raft/turn';
import type { RaftInput, RaftNote, RaftState, Refusal } from '../raft/types';
import type { MemberState, MemberTurn, MutableMember } from '../types';

/**
 * Opens the working copy of one reaction: a shallow copy of the member and one of its Raft state; what else is nested is
 * replaced, never changed. Field by
 * field: a spread costs ten times as much, and every event takes one.
 */
export function openTurn(state: MemberState, event: Occurrence): MemberTurn {
  const member: MemberTurn['member'] = {
    config: state.config,
    status: state.status,
    leaving: state.leaving,
    joining: state.joining,
    exit: state.exit,
    clusterState: state.clusterState,
    connected: state.connected,
    restored: state.restored,
    compactor: state.compactor,
    raft: draftOf(state.raft),
    disk: state.disk,
    sync: state.sync,
    appended: state.appended,
    committedBy: state.committedBy,
    delayed: state.delayed,
    slowDisk: state.slowDisk,
    syncs: state.syncs,
    store: state.store,
    phase: state.phase,
    ticks: state.ticks,
    tickDueAt: state.tickDueAt,
    starts: state.starts,
    roleSince: state.roleSince,
    leadElectedAt: state.leadElectedAt,
    heard: state.heard,
    waiting: state.waiting,
    watchers: state.watchers,
    toldRevision: state.toldRevision,
    lessor: state.lessor,
    defrag: state.defrag,
    inbox: state.inbox,
  };
  return { now: event.at, event: event.id, member, effects: [] };
}

/** Hands an input to the Raft node and turns its reasons into notes. */
export function raftInput(turn: MemberTurn, input: RaftInput): Refusal | null {
  const { ready } = turn.member.raft;
  const outcome = step(turn.member.raft, input, turn.event, true);
  turn.member.raft = outcome.state;
  if (turn.member.sync !== null) delay(turn, ready);
  for (const note of outcome.notes) {
    noteRaft(turn, note);
    if (note.kind === 'append') remember(turn, note);
    if (note.kind === 'commit') turn.member.committedBy = [...turn.member.committedBy, turn.event];
  }
  return outcome.refusal;
}

/** What there is to be sent besides `before` has to wait. */
function delay({ member, event }: MemberTurn, before: RaftState['ready']): void {
  const { ready } = member.raft;
  if (ready === before) return;
  // What it says to itself is never sent, and so would stay in the list for ever.
  const added = [
    ...ready.messages.slice(before.messages.length),
    ...ready.afterAppend.slice(before.afterAppend.length),
  ].filter(({ to }) => to !== member.config.name);
  member.delayed = [...member.delayed, ...added.map((message) => ({ message, event }))];
}

/** Entries have come with this event; it takes the place of others that stood there before. */
function remember(
  { member, event }: MemberTurn,
  { first, last }: Extract<RaftNote, { kind: 'append' }>,
): void {
  const kept = member.appended.filter((one) => one.last > member.raft.applied && one.first < first);
  member.appended = [...kept, { first, last, event }];
}

const NOBODY: readonly EventId[] = [];

function noteRaft(turn: MemberTurn, note: RaftNote): void {
  if (note.kind === 'role') turn.member.roleSince = turn.now;
  const about = turn.member.config.name;
  const causes = 'causes' in note ? note.causes : NOBODY;
  turn.effects.push({ kind: 'note', reason: note.kind, about, data: note, causes });
}

/** A note of the server around Raft. */
export function noteServer(
  turn: MemberTurn,
  reason: string,
  data: Readonly<Record<string, unknown>>,
): void {
  turn.effects.push({ kind: 'note', reason, about: turn.member.config.name, data });
}

/** The entity behind a peer's name. */
export function peerId({ member }: MemberTurn, name: string): string {
  return `${member.config.peersUnder ?? 'etcd/'}${name}`;
}

/** Whether the membership that it has applied names this very member. One that catches up has yet to come that far. */
export function isItself({ store, disk, config }: MemberState): boolean {
  return disk.identity !== null && store.cluster.members[config.name]?.id === disk.identity.member;
}

export function send(
  turn: MemberTurn,
  to: string,
  body: Body,
  causes: readonly EventId[] = NOBODY,
): void {
  turn.effects.push({ kind: 'send', to, body, causes });
}

/**
 * Starts the process's ticker somewhere within a tick. etcd counts everything in ticks of one ticker for each
 * process. Most ticks do nothing, so only those that act are events; the others are made up for before anything
 * else is handled. What one can observe stays on the ticks.
 */
export function startClock(turn: MemberTurn): void {
  const { member } = turn;
  const { name, seed, tick } = member.config;
  member.phase = drawInteger(seed, `etcd/${name}/phase`, member.starts, { min: 0, max: tick - 1 });
  member.ticks = ticksAt(member, turn.now);
  member.tickDueAt = -1;
}

/** Lets the ticks pass that fired unseen before now, except one that is due to act at this instant. */
export function catchUp(turn: MemberTurn): void {
  const { member } = turn;
  const passed = ticksAt(member, turn.now) - member.ticks;
  if (passed <= 0 || member.sync?.isStalling) return;
  const idle = Math.min(passed, ticksToDeadline(member.raft) - 1);
  if (idle <= 0) return;
  elapse(member.raft, idle);
  member.ticks += idle;
}

/** The tick that is due now. */
export function tick(turn: MemberTurn): void {
  const { member } = turn;
  member.tickDueAt = -1;
  if (ticksAt(member, turn.now) <= member.ticks) return;
  member.ticks += 1;
  raftInput(turn, { type: 'tick' });
}

/** A process that is paused, or waits for its disk, sees no ticks, and Go's ticker does not make up for them. */
export function sleepThrough(turn: MemberTurn): void {
  turn.member.ticks = ticksAt(turn.member, turn.now);
}

/** Arms the timer for the next tick that acts. */
export function armTick(turn: MemberTurn): void {
  const { member } = turn;
  const away = ticksToDeadline(member.raft);
  // A newcomer whose name was another one's must not campaign in that one's place.
  const isNobody = member.joining !== null && !isItself(member);
  if (
    member.status !== 'running' ||
    !Number.isFinite(away) ||
    isNobody ||
    member.sync?.isStalling
  ) {
    if (member.tickDueAt >= 0) turn.effects.push({ kind: 'cancel', key: 'tick' });
    member.tickDueAt = -1;
    return;
  }
  const dueAt = tickTime(member, member.ticks + Math.max(1, away));
  if (dueAt === member.tickDueAt) return;
  member.tickDueAt = dueAt;
  turn.effects.push({ kind: 'timer', key: 'tick', after: dueAt - turn.now, body: TICK });
}

const TICK = { type: 'TICK' } as const;

/** Number of ticks up to and including `now`. */
function ticksAt(member: MutableMember, now: number): number {
  return Math.floor((now - member.phase) / member.config.tick);
}

/** When tick number `n` fires. */
export function tickTime(member: { phase: number; config: { tick: number } }, n: number): number {
  return member.phase + n * member.config.tick;
}
