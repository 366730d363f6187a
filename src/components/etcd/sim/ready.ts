import { assert } from '../../../kernel/assert';
import { addCause } from '../../../kernel/effects';
import type { EventId } from '../../../kernel/types';
import { drawLatency } from '../../network/sim/latency';
import { applyCommand } from '../kv/apply';
import { followLeases } from '../kv/leases';
import type { Store } from '../kv/types';
import { tellWatchers } from '../kv/watch';
import { entriesToApply, hasReady, takeReady } from '../raft/raft';
import type { Entry, Message, Ready, Snapshot } from '../raft/types';
import type { Disk, MemberBody, MemberTurn } from '../types';
import { answer } from './answers';
import { asCommand } from './database';
import { applyChange, stamped } from './membership';
import { noteServer, peerId, raftInput, send, sleepThrough } from './memberTurn';
import { answerReadable, takeReadStates, applied as tellApplied } from './requests';

/**
 * The loop around Raft's Ready, after etcd server/etcdserver/raft.go: a leader sends while its disk
 * writes, everybody else sends afterwards; while a sync runs, nothing further is taken.
 */
export function pump(turn: MemberTurn): void {
  for (let rounds = 0; turn.member.sync === null && hasWork(turn.member); rounds += 1) {
    assert(rounds < 1_000, 'a member comes to rest after each event');
    const { ready } = takeReady(turn.member.raft, true);
    if (ready.snapshot !== null) loadSnapshot(turn, ready.snapshot);
    if (ready.mustSync) beginSync(turn, ready);
    else sendAll(turn, [...ready.messages, ...ready.afterAppend]);
    takeReadStates(turn, ready.readStates);
    applyCommitted(turn);
  }
}

/** A member that rewrites its database applies nothing meanwhile; its Raft goes on. */
function hasWork({ raft, defrag }: MemberTurn['member']): boolean {
  return hasReady(defrag === null ? raft : { ...raft, applied: raft.commit });
}

/** The disk is done: what it holds now is durable, and what waited for it leaves. */
export function finishSync(turn: MemberTurn): void {
  const { member } = turn;
  assert(member.sync !== null, 'a sync is under way when the disk reports one done');
  const { disk, messages, isStalling } = member.sync;
  if (isStalling) sleepThrough(turn);
  member.sync = null;
  // A snapshot that was taken while this sync ran is on the disk already.
  member.disk = {
    ...disk,
    snapshot: newer(disk.snapshot, member.disk.snapshot),
    backend: newer(disk.backend, member.disk.backend),
  };
  const { snapshot, entries } = disk.log;
  const last = entries.last;
  raftInput(turn, {
    type: 'stored',
    index: last?.index ?? snapshot.index,
    term: last?.term ?? snapshot.term,
  });
  sendAll(turn, messages);
}

function newer<T extends { readonly index: number }>(one: T, other: T): T {
  return one.index >= other.index ? one : other;
}

function beginSync(turn: MemberTurn, ready: Ready): void {
  const { member } = turn;
  const { name, seed, fsync, raft } = member.config;
  const duration = member.slowDisk ?? drawLatency(fsync, seed, `etcd/${name}/fsync`, member.syncs);
  let held: readonly Message[];
  if (!raft.rules.persistBeforeAnswer) {
    const all = [...ready.messages, ...ready.afterAppend];
    held = all.filter((message) => message.to === name);
    sendAll(
      turn,
      all.filter((message) => message.to !== name),
    );
  } else if (member.raft.role === 'leader') {
    sendAll(turn, ready.messages);
    held = ready.afterAppend;
  } else {
    held = [...ready.messages, ...ready.afterAppend];
  }
  member.syncs += 1;
  const doneAt = turn.now + duration;
  const isStalling = member.config.joins && duration > member.config.tick;
  const { lead, term, commit } = member.raft;
  member.sync = {
    doneAt,
    isStalling,
    known: { lead, term, commit },
    disk: written(turn, ready),
    messages: held,
  };
  const causes = broughtBy(turn, ready.entries);
  turn.effects.push({
    kind: 'timer',
    key: 'disk',
    after: duration,
    body: { type: 'DISK' },
    causes,
  });
}

/** What the disk will hold. Log and store are immutable, so holding them costs references. */
function written(turn: MemberTurn, ready: Ready): Disk {
  const { raft, store, disk } = turn.member;
  const { snapshot } = ready;
  return {
    identity: disk.identity,
    hardState: ready.hardState,
    log: raft.log,
    snapshot:
      snapshot === null
        ? disk.snapshot
        : { index: snapshot.index, term: snapshot.term, config: snapshot.config, store },
    backend: { index: raft.applied, config: raft.config, store },
  };
}

/** Sends to others through the network; what a node says to itself it hears at once. */
function sendAll(turn: MemberTurn, messages: readonly Message[]): void {
  const { member } = turn;
  const { name } = member.config;
  for (const message of messages) {
    if (message.to === name) raftInput(turn, { type: 'message', message });
    else
      send(
        turn,
        peerId(turn, message.to),
        stamped(member, message.type === 'Snap' ? withStore(turn, message) : message),
        [...delayedBy(turn, message), ...broughtBy(turn, message.entries ?? [])],
      );
  }
}

/** The event to which a message is due that has waited. */
function delayedBy({ member }: MemberTurn, message: Message): readonly EventId[] {
  const found = member.delayed.find((one) => one.message === message);
  if (found === undefined) return [];
  member.delayed = member.delayed.filter((one) => one !== found);
  return [found.event];
}

/** The events that have brought these entries. */
function broughtBy({ member }: MemberTurn, entries: readonly Entry[]): readonly EventId[] {
  const [from, to] = [entries[0]?.index ?? 0, entries.at(-1)?.index ?? -1];
  return member.appended
    .filter(({ first, last }) => first <= to && last >= from)
    .map(({ event }) => event);
}

/** etcd's transport gives a snapshot up when its receiver has not answered for 5 s (rafthttp snapshot_sender.go). */
const SNAPSHOT_TIMEOUT = 5_000_000;

function withStore(turn: MemberTurn, message: Message): Message {
  assert(message.snapshot !== undefined, 'a Snap message carries a snapshot');
  const body: MemberBody = { type: 'SNAPSHOT_TIMEOUT', peer: message.to };
  turn.effects.push({ kind: 'timer', key: `snap/${message.to}`, after: SNAPSHOT_TIMEOUT, body });
  return { ...message, snapshot: { ...message.snapshot, data: turn.member.store } };
}

/** Applies what is committed, in order, and answers those who waited for it here. */
function applyCommitted(turn: MemberTurn): void {
  const { member } = turn;
  if (member.defrag !== null) return;
  const entries = entriesToApply(member.raft);
  const last = entries.at(-1);
  if (last === undefined) return;
  const { length } = turn.effects;
  const rejected: number[] = [];
  for (const entry of entries) {
    if (entry.change !== undefined && !applyChange(turn, entry.change, entry.index))
      rejected.push(entry.index);
    const command = asCommand(entry.data);
    if (command === null) continue;
    const { store: before } = member;
    const applied = applyCommand(before, command, member.config.kv);
    member.store = applied.store;
    if (before.leases !== applied.store.leases) followLeases(turn, before);
    if (command.op === 'kv') tellApplied(turn, command, before, applied);
    else if (command.origin === member.config.name)
      answer(turn, command.request, {
        ok: applied.error === null,
        value: null,
        error: applied.error?.message ?? '',
        grpc: applied.error?.grpc,
      });
  }
  tell(turn);
  for (const event of member.committedBy) addCause(turn.effects, length, event);
  member.committedBy = [];
  raftInput(turn, { type: 'applied', to: last.index, rejected });
  answerReadable(turn);
  snapshotWhenDue(turn);
}

/** Whoever watches hears of what was applied. */
function tell(turn: MemberTurn): void {
  const { watchers, store } = turn.member;
  if (watchers.length > 0) tellWatchers(turn);
  else turn.member.toldRevision = store.revision;
}

/** A snapshot from the leader replaces the store. */
function loadSnapshot(turn: MemberTurn, snapshot: Snapshot): void {
  // Snap messages are filled in `ready.ts` with the sender's store.
  const before = turn.member.store;
  turn.member.store = snapshot.data as Store;
  if (before.leases !== turn.member.store.leases) followLeases(turn, before);
  tell(turn);
  answerReadable(turn);
}

function snapshotWhenDue(turn: MemberTurn): void {
  const { raft, disk, config } = turn.member;
  if (raft.applied - disk.snapshot.index > config.snapshotCount) takeSnapshot(turn, null);
}

/** Writes a snapshot of the applied state and drops the log up to `index` (default: keeps the usual catch-up entries). */
export function takeSnapshot(turn: MemberTurn, index: number | null): void {
  const { member } = turn;
  const { raft, config: settings } = member;
  const term = termAt(turn, raft.applied);
  const { applied, config } = raft;
  member.disk = {
    ...member.disk,
    snapshot: { index: applied, term, config, store: member.store },
    backend: { index: applied, config, store: member.store },
  };
  const upTo = Math.min(index ?? raft.applied - settings.snapshotCatchUp, raft.applied);
  noteServer(turn, 'snapshot', { index: raft.applied, because: 'taken here', compacted: upTo });
  if (upTo > raft.log.snapshot.index) raftInput(turn, { type: 'compact', index: upTo, data: null });
}

function termAt(turn: MemberTurn, index: number): number {
  const { snapshot, entries } = turn.member.raft.log;
  return entries.at(index - snapshot.index - 1)?.term ?? snapshot.term;
}
