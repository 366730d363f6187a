/** A member's step context, its bridge to the Raft node, and its ticker. */

import { keepIf, NONE, withItem } from '../../../base/kernel/lists';
import type { NoteData } from '../../../base/kernel/noteFields';
import { randomInteger } from '../../../base/kernel/random';
import type { Body, CurrentEvent, EventId } from '../../../base/kernel/types';
import { toMemberId } from '../../../base/network/memberId';
import { getTicksToDeadline, skipTicks } from '../raft/campaign';
import { step } from '../raft/raft';
import { createRaftDraft } from '../raft/raftContext';
import type { RaftInput, RaftNote, RaftRefusal, RaftState } from '../raft/types';
import type { MemberContext, MemberState, MutableMember } from '../types';

/**
 * Creates the working copy for one event: shallow copies of the member and its Raft state. Other
 * nested values are replaced, never changed. It copies field by field, because a spread costs ten
 * times as much and every event needs a copy.
 */
export function createMemberContext(state: MemberState, event: CurrentEvent): MemberContext {
  const member: MemberContext['member'] = {
    config: state.config,
    status: state.status,
    leaving: state.leaving,
    joining: state.joining,
    exit: state.exit,
    clusterState: state.clusterState,
    connected: state.connected,
    restored: state.restored,
    archive: state.archive,
    compactor: state.compactor,
    raft: createRaftDraft(state.raft),
    disk: state.disk,
    sync: state.sync,
    appended: state.appended,
    committedBy: state.committedBy,
    delayed: state.delayed,
    slowDisk: state.slowDisk,
    syncs: state.syncs,
    counters: state.counters,
    store: state.store,
    phase: state.phase,
    ticks: state.ticks,
    tickDueAt: state.tickDueAt,
    starts: state.starts,
    roleSince: state.roleSince,
    leadElectedAt: state.leadElectedAt,
    lastMessageAt: state.lastMessageAt,
    waiting: state.waiting,
    watchers: state.watchers,
    notifiedRevision: state.notifiedRevision,
    lessor: state.lessor,
    defrag: state.defrag,
    inbox: state.inbox,
  };
  return { now: event.at, event: event.id, member, effects: [] };
}

/** Passes an input to the Raft node and emits its notes. */
export function stepRaft(ctx: MemberContext, input: RaftInput): RaftRefusal | null {
  const { ready } = ctx.member.raft;
  const outcome = step(ctx.member.raft, input, ctx.event, true);
  ctx.member.raft = outcome.state;
  if (ctx.member.sync !== null) recordDelayedMessages(ctx, ready);
  for (const note of outcome.notes) {
    emitRaftNote(ctx, note);
    if (note.kind === 'append') recordAppend(ctx, note);
    if (note.kind === 'commit')
      ctx.member.committedBy = withItem(ctx.member.committedBy, ctx.event);
  }
  return outcome.refusal;
}

/**
 * Records the event that caused each message added since `before`, because the messages must wait
 * for the disk.
 */
function recordDelayedMessages({ member, event }: MemberContext, before: RaftState['ready']): void {
  const { ready } = member.raft;
  if (ready === before) return;
  // Messages to itself are never sent, so they would never leave the list.
  const added = [
    ...ready.messages.slice(before.messages.length),
    ...ready.afterAppend.slice(before.afterAppend.length),
  ].filter(({ to }) => to !== member.config.name);
  member.delayed = [...member.delayed, ...added.map((message) => ({ message, event }))];
}

/** Records that this event appended entries, replacing earlier records for the same indexes. */
function recordAppend(
  { member, event }: MemberContext,
  { first, last }: Extract<RaftNote, { kind: 'append' }>,
): void {
  const retained = keepIf(
    member.appended,
    (range) => range.last > member.raft.applied && range.first < first,
  );
  member.appended = withItem(retained, { first, last, event });
}

function emitRaftNote(ctx: MemberContext, note: RaftNote): void {
  if (note.kind === 'role') ctx.member.roleSince = ctx.now;
  const about = ctx.member.config.name;
  const causes = 'causes' in note ? note.causes : NONE;
  ctx.effects.push({ kind: 'note', reason: note.kind, about, data: note, causes });
}

/** Emits a note from the etcd server rather than from Raft. */
export function emitServerNote<Reason extends string>(
  ctx: MemberContext,
  reason: Reason,
  data: NoteData<Reason>,
): void {
  ctx.effects.push({ kind: 'note', reason, about: ctx.member.config.name, data, causes: NONE });
}

/** Returns the entity ID for a peer's name. */
export function getPeerId({ member }: MemberContext, name: string): string {
  const { peersUnder } = member.config;
  return peersUnder === undefined ? toMemberId(name) : `${peersUnder}${name}`;
}

/**
 * Whether the applied membership lists this member's own ID. It does not while the member is still
 * catching up.
 */
export function isInAppliedMembership({ store, disk, config }: MemberState): boolean {
  return disk.identity !== null && store.cluster.members[config.name]?.id === disk.identity.member;
}

export function sendMessage(
  ctx: MemberContext,
  to: string,
  body: Body,
  causes: readonly EventId[] = NONE,
): void {
  ctx.effects.push({ kind: 'send', to, body, causes });
}

/**
 * Starts the process's ticker at a random phase. etcd counts all time in the ticks of one ticker
 * per process. Most ticks do nothing, so only those with an effect are events; the rest are
 * accounted for before any other input. Observable behavior still happens on ticks.
 */
export function startTicker(ctx: MemberContext): void {
  const { member } = ctx;
  const { name, seed, tick } = member.config;
  member.phase = randomInteger(seed, `etcd/${name}/phase`, member.starts, {
    min: 0,
    max: tick - 1,
  });
  member.ticks = countTicksAt(member, ctx.now);
  member.tickDueAt = -1;
}

/** Accounts for the idle ticks up to now, except one that is due to act at this instant. */
export function catchUpTicks(ctx: MemberContext): void {
  const { member } = ctx;
  const passed = countTicksAt(member, ctx.now) - member.ticks;
  if (passed <= 0 || member.sync?.isStalling) return;
  const idleTicks = Math.min(passed, getTicksToDeadline(member.raft) - 1);
  if (idleTicks <= 0) return;
  skipTicks(member.raft, idleTicks);
  member.ticks += idleTicks;
}

export function handleTick(ctx: MemberContext): void {
  const { member } = ctx;
  member.tickDueAt = -1;
  if (countTicksAt(member, ctx.now) <= member.ticks) return;
  member.ticks += 1;
  stepRaft(ctx, { type: 'tick' });
}

/**
 * A process that is paused or blocked on its disk misses ticks, and Go's ticker does not make up
 * for them.
 */
export function discardMissedTicks(ctx: MemberContext): void {
  ctx.member.ticks = countTicksAt(ctx.member, ctx.now);
}

/** Sets the timer for the next tick that has an effect. */
export function scheduleTick(ctx: MemberContext): void {
  const { member } = ctx;
  const ticksLeft = getTicksToDeadline(member.raft);
  // A new member that reuses a name must not campaign in place of the previous owner.
  const isUnconfirmed = member.joining !== null && !isInAppliedMembership(member);
  if (
    member.status !== 'running' ||
    !Number.isFinite(ticksLeft) ||
    isUnconfirmed ||
    member.sync?.isStalling
  ) {
    if (member.tickDueAt >= 0) ctx.effects.push({ kind: 'cancel', key: 'tick' });
    member.tickDueAt = -1;
    return;
  }
  const dueAt = getTickTime(member, member.ticks + Math.max(1, ticksLeft));
  if (dueAt === member.tickDueAt) return;
  member.tickDueAt = dueAt;
  ctx.effects.push({ kind: 'timer', key: 'tick', after: dueAt - ctx.now, body: TICK });
}

const TICK = { type: 'TICK' } as const;

/** Number of ticks up to and including `now`. */
function countTicksAt(member: MutableMember, now: number): number {
  return Math.floor((now - member.phase) / member.config.tick);
}

/** When tick number `n` fires. */
export function getTickTime(
  member: { phase: number; config: { tick: number } },
  n: number,
): number {
  return member.phase + n * member.config.tick;
}
