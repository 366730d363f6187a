import { assert } from '../../../base/kernel/assert';
import { addCause } from '../../../base/kernel/effects';
import { collect, concatLists, keepIf, NONE } from '../../../base/kernel/lists';
import { memoizeByText } from '../../../base/kernel/memoize';
import { openStream } from '../../../base/kernel/random';
import type { EventId } from '../../../base/kernel/types';
import { sampleLatency } from '../../../base/network/latency';
import { FSYNC_BOUNDS, observe } from '../../../kube/component-base/metrics/distribution';
import { isUnplacedSlot } from '../../../kube/config/etcdSlots';
import type { KvStore } from '../../../kube/etcd-api/requests';
import { syncLeaseExpiry } from '../kv/leases';
import { applyOnce } from '../kv/sharedResults';
import { notifyWatchers } from '../kv/watch';
import { getEntriesToApply, hasReady, takeReady } from '../raft/raft';
import type { Entry, Message, Ready, Snapshot } from '../raft/types';
import type { Disk, MemberBody, MemberContext } from '../types';
import { getMinSyncDuration, mergeMessages } from './batching';
import { toLogCommand } from './database';
import {
  discardMissedTicks,
  emitServerNote,
  getPeerId,
  sendMessage,
  stepRaft,
} from './memberContext';
import { applyConfChange, stampMessage } from './membership';
import { resolveRequest } from './pendingRequests';
import { handleApplied, resolveAppliedReads, takeReadStates } from './requests';

/**
 * The Ready loop, after etcd server/etcdserver/raft.go. A leader sends while its disk writes; other
 * members send afterward. No new Ready is taken during a sync.
 */
export function processReady(ctx: MemberContext): void {
  for (let rounds = 0; ctx.member.sync === null && hasWork(ctx.member); rounds += 1) {
    assert(rounds < 1_000, 'a member comes to rest after each event');
    const { ready } = takeReady(ctx.member.raft, true);
    if (ready.snapshot !== null) loadSnapshot(ctx, ready.snapshot);
    if (ready.mustSync) beginSync(ctx, ready);
    else sendAll(ctx, concatLists(ready.messages, ready.afterAppend));
    takeReadStates(ctx, ready.readStates);
    applyCommitted(ctx);
  }
}

/** A defragmenting member applies nothing, but its Raft node keeps running. */
function hasWork({ raft, defrag }: MemberContext['member']): boolean {
  return hasReady(defrag === null ? raft : { ...raft, applied: raft.commit });
}

/** Completes a sync: its contents become durable, and the messages that waited for it are sent. */
export function finishSync(ctx: MemberContext): void {
  const { member } = ctx;
  assert(member.sync !== null, 'a sync is under way when the disk reports one done');
  const { disk, messages, isStalling, fsyncDuration } = member.sync;
  const { startedAt, leaderChanges, proposalsFailed, fsyncDurations: earlier } = member.counters;
  const fsyncDurations = observe(earlier, FSYNC_BOUNDS, fsyncDuration);
  member.counters = { startedAt, leaderChanges, proposalsFailed, fsyncDurations };
  if (isStalling) discardMissedTicks(ctx);
  member.sync = null;
  // A snapshot taken during this sync is already on disk.
  member.disk = {
    identity: disk.identity,
    hardState: disk.hardState,
    log: disk.log,
    snapshot: pickNewer(disk.snapshot, member.disk.snapshot),
    backend: pickNewer(disk.backend, member.disk.backend),
  };
  const { snapshot, entries } = disk.log;
  const last = entries.last;
  stepRaft(ctx, {
    type: 'stored',
    index: last?.index ?? snapshot.index,
    term: last?.term ?? snapshot.term,
  });
  sendAll(ctx, messages);
}

function pickNewer<T extends { readonly index: number }>(a: T, b: T): T {
  return a.index >= b.index ? a : b;
}

const getFsyncStream = memoizeByText((name) => openStream(`etcd/${name}/fsync`));

function beginSync(ctx: MemberContext, ready: Ready): void {
  const { member } = ctx;
  const { name, seed, fsync, raft } = member.config;
  const fsyncDuration =
    member.slowDisk ?? sampleLatency(fsync, seed, getFsyncStream(name), member.syncs);
  const duration = Math.max(fsyncDuration, getMinSyncDuration(member));
  let held: readonly Message[];
  if (!raft.rules.persistBeforeAnswer) {
    const all = [...ready.messages, ...ready.afterAppend];
    held = all.filter((message) => message.to === name);
    sendAll(
      ctx,
      all.filter((message) => message.to !== name),
    );
  } else if (member.raft.role === 'leader') {
    sendAll(ctx, ready.messages);
    held = ready.afterAppend;
  } else {
    held = concatLists(ready.messages, ready.afterAppend);
  }
  member.syncs += 1;
  const doneAt = ctx.now + duration;
  const isStalling = member.config.joins && duration > member.config.tick;
  const { lead, term, commit } = member.raft;
  member.sync = {
    doneAt,
    fsyncDuration,
    isStalling,
    raftStatusAtStart: { lead, term, commit },
    disk: getDiskAfterSync(ctx, ready),
    messages: held,
  };
  const causes = getAppendCauses(ctx, ready.entries);
  ctx.effects.push({
    kind: 'timer',
    key: 'disk',
    after: duration,
    body: { type: 'DISK' },
    causes,
  });
}

/**
 * Returns what the disk will hold. The log and store are immutable, so this copies only references.
 */
function getDiskAfterSync(ctx: MemberContext, ready: Ready): Disk {
  const { raft, store, disk } = ctx.member;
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

/** Sends messages to peers over the network. Messages to the node itself are delivered at once. */
function sendAll(ctx: MemberContext, messages: readonly Message[]): void {
  const { member } = ctx;
  const { name } = member.config;
  for (const message of mergeMessages(ctx, messages)) {
    if (message.to === name) stepRaft(ctx, { type: 'message', message });
    else if (isUnplacedSlot(message.to)) takeDelayCauses(ctx, message);
    else
      sendMessage(
        ctx,
        getPeerId(ctx, message.to),
        stampMessage(member, message.type === 'Snap' ? attachStore(ctx, message) : message),
        concatLists(takeDelayCauses(ctx, message), getAppendCauses(ctx, message.entries ?? NONE)),
      );
  }
}

/** Removes a delayed message's records and returns the events that caused it. */
function takeDelayCauses({ member }: MemberContext, message: Message): readonly EventId[] {
  if (member.delayed.length === 0) return NONE;
  const records = keepIf(member.delayed, (delayed) => delayed.message === message);
  member.delayed = keepIf(member.delayed, (delayed) => delayed.message !== message);
  return records.map(({ event }) => event);
}

/** Returns the events that appended these entries. */
function getAppendCauses({ member }: MemberContext, entries: readonly Entry[]): readonly EventId[] {
  if (entries.length === 0) return NONE;
  const from = (entries[0] as Entry).index;
  const to = from + entries.length - 1;
  let causes: readonly EventId[] = NONE;
  for (const { first, last, event } of member.appended)
    if (first <= to && last >= from) causes = collect(causes, event);
  return causes;
}

/**
 * etcd's transport abandons a snapshot whose receiver has not responded for 5 s (rafthttp
 * snapshot_sender.go).
 */
const SNAPSHOT_TIMEOUT_MICROS = 5_000_000;

function attachStore(ctx: MemberContext, message: Message): Message {
  assert(message.snapshot !== undefined, 'a Snap message carries a snapshot');
  const body: MemberBody = { type: 'SNAPSHOT_TIMEOUT', peer: message.to };
  ctx.effects.push({
    kind: 'timer',
    key: `snap/${message.to}`,
    after: SNAPSHOT_TIMEOUT_MICROS,
    body,
  });
  return { ...message, snapshot: { ...message.snapshot, data: ctx.member.store } };
}

/** Applies the committed entries in order and answers the local requests for them. */
function applyCommitted(ctx: MemberContext): void {
  const { member } = ctx;
  if (member.defrag !== null) return;
  const entries = getEntriesToApply(member.raft);
  const last = entries.at(-1);
  if (last === undefined) return;
  const { length } = ctx.effects;
  let rejected: readonly number[] = NONE;
  for (const entry of entries) {
    if (entry.change !== undefined && !applyConfChange(ctx, entry.change, entry.index))
      rejected = collect(rejected, entry.index);
    const command = toLogCommand(entry.data);
    if (command === null) continue;
    const { store: before } = member;
    const result = applyOnce(member, command);
    member.store = result.store;
    if (before.leases !== result.store.leases) syncLeaseExpiry(ctx, before);
    if (command.op === 'kv') handleApplied(ctx, command, before, result);
    else if (command.origin === member.config.name)
      resolveRequest(ctx, command.request, {
        ok: result.error === null,
        value: null,
        error: result.error?.message ?? '',
        grpc: result.error?.grpc,
      });
  }
  notifyOfChanges(ctx);
  for (const event of member.committedBy) addCause(ctx.effects, length, event);
  member.committedBy = NONE;
  stepRaft(ctx, { type: 'applied', to: last.index, rejected });
  resolveAppliedReads(ctx);
  snapshotWhenDue(ctx);
}

/** Notifies the watchers of what was applied. */
function notifyOfChanges(ctx: MemberContext): void {
  const { watchers, store } = ctx.member;
  if (watchers.length > 0) notifyWatchers(ctx);
  else ctx.member.notifiedRevision = store.revision;
}

/** A snapshot from the leader replaces the store. */
function loadSnapshot(ctx: MemberContext, snapshot: Snapshot): void {
  // `attachStore` fills Snap messages with the sender's store, so the cast below is safe.
  const before = ctx.member.store;
  ctx.member.store = snapshot.data as KvStore;
  if (before.leases !== ctx.member.store.leases) syncLeaseExpiry(ctx, before);
  notifyOfChanges(ctx);
  resolveAppliedReads(ctx);
}

function snapshotWhenDue(ctx: MemberContext): void {
  const { raft, disk, config } = ctx.member;
  if (raft.applied - disk.snapshot.index > config.snapshotCount) takeSnapshot(ctx, null);
}

/** Writes a snapshot of the applied state and drops the log up to `index` (default: keeps the usual catch-up entries). */
export function takeSnapshot(ctx: MemberContext, index: number | null): void {
  const { member } = ctx;
  const { raft, config: settings } = member;
  const term = getEntryTerm(ctx, raft.applied);
  const { applied, config } = raft;
  member.disk = {
    ...member.disk,
    snapshot: { index: applied, term, config, store: member.store },
    backend: { index: applied, config, store: member.store },
  };
  const upTo = Math.min(index ?? raft.applied - settings.snapshotCatchUp, raft.applied);
  emitServerNote(ctx, 'snapshot', { index: raft.applied, because: 'taken here', compacted: upTo });
  if (upTo > raft.log.snapshot.index) stepRaft(ctx, { type: 'compact', index: upTo, data: null });
}

function getEntryTerm(ctx: MemberContext, index: number): number {
  const { snapshot, entries } = ctx.member.raft.log;
  return entries.at(index - snapshot.index - 1)?.term ?? snapshot.term;
}
