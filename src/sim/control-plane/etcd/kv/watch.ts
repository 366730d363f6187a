/** Server side of watches: opens streams and sends them the store's changes. */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { extend } from '../../../base/kernel/update';
import { getChangesSince, toWatchEvents } from '../../../kube/etcd-api/compact';
import { formatRpcError, PERMISSION_DENIED } from '../../../kube/etcd-api/errors';
import { createRangeRequest, intervalContains } from '../../../kube/etcd-api/keys';
import { hasEtcdChange } from '../../../kube/etcd-api/release';
import type { LocalRequest, Watcher, WatchResponseBody } from '../../../kube/etcd-api/requests';
import type { KeyChange, KeyInterval } from '../../../kube/etcd-api/types';
import { sendMessage } from '../server/memberContext';
import type { MemberBody, MemberContext } from '../types';
import { checkPermission } from './auth';

/** Opens a watch: confirms its creation, then sends all changes since its start revision. */
export function openWatcher(
  ctx: MemberContext,
  { id, client }: { readonly id: string; readonly client: string },
  request: Extract<LocalRequest, { op: 'watch' }>,
  token: string | null,
): void {
  const { store } = ctx.member;
  const { key, end, filters, prevKv, startRev, needsLeader } = request;
  const from = startRev > 0 ? startRev : store.revision + 1;
  const newWatcher: Watcher = { id, client, key, end, filters, prevKv, from, sent: 0, needsLeader };
  if (needsLeader && ctx.member.raft.lead === null) {
    sendWatchResponse(ctx, newWatcher, NO_LEADER_RESPONSE);
    return;
  }
  const reason = findWatchRejection(ctx.member, request, token);
  if (reason !== null) {
    const canceled = { compactRevision: 0, reason };
    sendWatchResponse(ctx, newWatcher, { created: true, canceled, events: [] });
    return;
  }
  const created = sendWatchResponse(ctx, newWatcher, { created: true, events: [] });
  // A watch that starts before the compaction revision is canceled with that revision (mvcc
  // watcher_group.go, choose).
  if (startRev > 0 && startRev < store.compacted) {
    sendWatchResponse(ctx, created, { canceled: { compactRevision: store.compacted }, events: [] });
    return;
  }
  notifyWatchers(ctx);
  const pastEvents = toWatchEvents(store, getChangesSince(store, from), created);
  const caughtUp =
    pastEvents.length > 0 ? sendWatchResponse(ctx, created, { events: pastEvents }) : created;
  ctx.member.watchers = [...ctx.member.watchers, caughtUp];
}

/** v3rpc/watch.go, isWatchPermitted, and mvcc/watcher.go, Watch. */
function findWatchRejection(
  { store, config: { release } }: MemberContext['member'],
  { key, end }: KeyInterval,
  token: string | null,
): string | null {
  const interval = { key: key || '\0', end };
  const error = checkPermission(store, createRangeRequest(interval), token);
  if (error !== null)
    return formatRpcError(
      hasEtcdChange(release, 'etcdWatchAuthReason') ? error : PERMISSION_DENIED,
    );
  return end !== '' && end !== '\0' && interval.key >= end ? 'mvcc: watcher range is empty' : null;
}

const NO_LEADER_RESPONSE = { canceled: { compactRevision: 0 }, events: [] };

/**
 * The server checks for a leader once per election timeout and cancels watches on the third failed
 * check (v3rpc, monitorLeader).
 */
const MAX_NO_LEADER_CHECKS = 3;

/** Starts or cancels the no-leader timer when the member's known leader changes. */
export function monitorLeader(ctx: MemberContext): void {
  const { watchers, raft, config } = ctx.member;
  if (!watchers.some(({ needsLeader }) => needsLeader)) return;
  const electionTimeout = config.raft.electionTick * config.tick;
  const after = MAX_NO_LEADER_CHECKS * electionTimeout - (ctx.now % electionTimeout);
  ctx.effects.push(
    raft.lead === null
      ? { kind: 'timer', key: 'leaderless', after, body: { type: 'LEADERLESS' } }
      : { kind: 'cancel', key: 'leaderless' },
  );
}

export function cancelLeaderlessWatchers(ctx: MemberContext): void {
  const { watchers, raft } = ctx.member;
  if (raft.lead !== null) return;
  for (const watcher of watchers)
    if (watcher.needsLeader) sendWatchResponse(ctx, watcher, NO_LEADER_RESPONSE);
  ctx.member.watchers = watchers.filter(({ needsLeader }) => !needsLeader);
}

export function closeWatcher(ctx: MemberContext, id: string): void {
  ctx.member.watchers = ctx.member.watchers.filter((watcher) => watcher.id !== id);
}

/** Reports the member's current revision to a watcher (WatchProgressRequest). */
export function sendWatchProgress(ctx: MemberContext, id: string): void {
  ctx.member.watchers = ctx.member.watchers.map((watcher) =>
    watcher.id === id ? sendWatchResponse(ctx, watcher, { events: [] }) : watcher,
  );
}

/**
 * Sends newly applied changes to their watchers. The events of one revision are never split across
 * messages.
 */
export function notifyWatchers(ctx: MemberContext): void {
  const { watchers, store, notifiedRevision } = ctx.member;
  if (notifiedRevision === store.revision) return;
  ctx.member.notifiedRevision = store.revision;
  if (watchers.length === 0) return;
  const changes = getChangesSince(store, notifiedRevision + 1);
  const next = [...watchers];
  for (const position of findAffectedWatchers(watchers, changes)) {
    const watcher = watchers[position];
    if (watcher === undefined) continue;
    const relevant = changes.filter(({ kv }) => kv.mod >= watcher.from);
    const events = toWatchEvents(store, relevant, watcher);
    if (events.length > 0) next[position] = sendWatchResponse(ctx, watcher, { events });
  }
  ctx.member.watchers = next;
}

/**
 * Refuses a watch request to a stopped member, so that the client tries the next one. Returns false
 * if the message is not a watch request.
 */
export function refuseWatchConnection(ctx: MemberContext, body: MemberBody): boolean {
  if (body.type !== 'Request' || body.operation.op !== 'kv' || body.operation.kv.op !== 'watch')
    return false;
  const refused: WatchResponseBody = {
    type: 'Watch',
    id: body.id,
    seq: 1,
    revision: 0,
    closed: true,
    events: [],
  };
  sendMessage(ctx, body.client, refused);
  return true;
}

/** Closes all watch connections because the process exits. */
export function closeAllWatchers(ctx: MemberContext): void {
  for (const watcher of ctx.member.watchers)
    sendWatchResponse(ctx, watcher, { closed: true, events: [] });
  ctx.member.watchers = [];
}

function sendWatchResponse(
  ctx: MemberContext,
  watcher: Watcher,
  fields: Omit<WatchResponseBody, 'type' | 'id' | 'seq' | 'revision'>,
): Watcher {
  const { id, client, sent } = watcher;
  const { revision } = ctx.member.store;
  const body: WatchResponseBody = { type: 'Watch', id, seq: sent + 1, revision, ...fields };
  sendMessage(ctx, client, body);
  return extend(watcher, { sent: sent + 1 });
}

/**
 * Positions of single-key watchers by key, and positions of range watchers (mvcc watcher_group.go).
 */
interface WatcherIndex {
  readonly byKey: ReadonlyMap<string, readonly number[]>;
  readonly intervals: readonly number[];
}

let lastIndexed: { readonly watchers: readonly Watcher[]; readonly index: WatcherIndex } | null =
  null;

/** Returns the positions of the watchers whose keys the changes touch, ascending. */
function findAffectedWatchers(
  watchers: readonly Watcher[],
  changes: readonly KeyChange[],
): readonly number[] {
  const { byKey, intervals } = getWatcherIndex(watchers);
  const positions = new Set<number>();
  for (const { kv } of changes) {
    for (const position of byKey.get(kv.key) ?? []) positions.add(position);
    for (const position of intervals) {
      const watcher = watchers[position];
      if (watcher !== undefined && intervalContains(watcher, kv.key)) positions.add(position);
    }
  }
  return [...positions].sort((a, b) => a - b);
}

/**
 * Sending a message replaces a watcher but not its keys, so the index is reused until a watcher is
 * added or removed.
 */
const getWatcherIndex = memoizeByIdentity((watchers: readonly Watcher[]): WatcherIndex => {
  const index =
    lastIndexed !== null && watchSameKeys(lastIndexed.watchers, watchers)
      ? lastIndexed.index
      : buildWatcherIndex(watchers);
  lastIndexed = { watchers, index };
  return index;
});

/**
 * Compares keys rather than IDs, because another run in this process may use the same IDs for other
 * keys.
 */
function watchSameKeys(first: readonly Watcher[], second: readonly Watcher[]): boolean {
  return (
    first.length === second.length &&
    first.every(({ key, end }, i) => key === second[i]?.key && end === second[i].end)
  );
}

function buildWatcherIndex(watchers: readonly Watcher[]): WatcherIndex {
  const byKey = new Map<string, number[]>();
  const intervals: number[] = [];
  watchers.forEach(({ key, end }, position) => {
    if (end !== '') intervals.push(position);
    else byKey.set(key, [...(byKey.get(key) ?? []), position]);
  });
  return { byKey, intervals };
}
