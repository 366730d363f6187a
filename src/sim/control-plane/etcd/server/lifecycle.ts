/**
 * Starts and stops a member's process, connects it to its peers, and bootstraps its cluster
 * (etcdserver server.go, NewServer). Also an operator's actions on the data directory.
 */

import { CONNECTION_LOST, REMOVED } from '../../../kube/etcd-api/errors';
import type { MemberIdentity, RequestBody, ResponseBody } from '../../../kube/etcd-api/messages';
import { hasEtcdChange } from '../../../kube/etcd-api/release';
import type { Membership } from '../../../kube/etcd-api/requests';
import { closeAllWatchers } from '../kv/watch';
import { isDefaultDataDir, isSamePath } from '../paths';
import { getTermAt, lastIndex } from '../raft/log';
import type { Entry } from '../raft/types';
import type {
  DialAnswerBody,
  DialBody,
  MemberBody,
  MemberConfig,
  MemberContext,
  MemberState,
  RestoreBody,
  StampedMessage,
} from '../types';
import { startCompactor } from './compactor';
import { createFounderDisk, createRestoredDisk, markAllUnstarted } from './dataDirectory';
import {
  emitServerNote,
  getPeerId,
  isInAppliedMembership,
  sendMessage,
  startTicker,
} from './memberContext';
import { createEmptyDisk, createMemberFromDisk, mountDisk } from './memberDisk';
import {
  createConfChange,
  findMemberRecord,
  getMemberIdentity,
  notifyRemovedMember,
} from './membership';
import { processReady } from './ready';

/**
 * After it starts, etcd checks for active peers every 50 ms before it skips ticks (etcdserver
 * adjustTicks).
 */
const PEER_CHECK_MICROS = 50_000;

export function startProcess(
  ctx: MemberContext,
  flags: Extract<MemberBody, { type: 'START' }>,
): void {
  if (ctx.member.status !== 'stopped') return;
  const { restored, config, starts } = ctx.member;
  if (flags.dataDir !== undefined && !isDefaultDataDir(flags.dataDir, config.name)) {
    // etcd creates the directory if it does not exist.
    mountDisk(
      ctx,
      restored && isSamePath(restored.directory, flags.dataDir)
        ? restored.disk
        : createEmptyDisk(config.founders),
    );
    ctx.member.restored = null;
  }
  if (flags.force === true && ctx.member.disk.identity !== null && !forceNewCluster(ctx)) return;
  const { member } = ctx;
  const isBootstrap = starts === 0 && member.disk.identity?.lineage === '';
  member.status = 'running';
  member.exit = '';
  member.clusterState = flags.clusterState ?? member.clusterState;
  member.starts += 1;
  member.counters = { ...member.counters, startedAt: ctx.now };
  member.roleSince = ctx.now;
  startTicker(ctx);
  if (member.disk.identity === null) {
    member.joining = { stage: 'discovering', heldRequests: [] };
    discoverCluster(ctx, DISCOVERY_ATTEMPTS);
    return;
  }
  if (config.joins)
    member.joining = { stage: isBootstrap ? 'founding' : 'blocked', heldRequests: [] };
  // The initial members are already connected when the run begins, just as their logs already
  // contain the first entries.
  if (isBootstrap)
    member.connected = Object.fromEntries(getPeerNames(member).map((name) => [name, ctx.now]));
  else dialPeers(ctx, getPeerNames(member));
  startServerTimers(ctx);
}

function startServerTimers(ctx: MemberContext): void {
  const { config, raft } = ctx.member;
  if (config.initialElectionTickAdvance && raft.config.voters.length > 1)
    ctx.effects.push({
      kind: 'timer',
      key: 'advance',
      after: PEER_CHECK_MICROS,
      body: { type: 'ADVANCE' },
    });
  startCompactor(ctx);
}

function getPeerNames({ store, config }: MemberState): string[] {
  return Object.keys(store.cluster.members).filter((name) => name !== config.name);
}

/** Kills the process. All volatile state is lost, including any unfinished sync. */
export function stopProcess(ctx: MemberContext): void {
  const { member } = ctx;
  if (member.status === 'stopped') return;
  if (member.watchers.length > 0) closeAllWatchers(ctx);
  const { waiting, joining, defrag, config, raft, store, disk } = member;
  for (const key of TIMER_KEYS) ctx.effects.push({ kind: 'cancel', key });
  for (const { id } of waiting)
    ctx.effects.push(
      { kind: 'cancel', key: `request/${id}` },
      { kind: 'cancel', key: `retry/${id}` },
    );
  // The host closes the process's open connections.
  for (const { id, client } of [...waiting, ...(defrag?.heldRequests ?? [])].filter(
    isEtcdctlRequest,
  ))
    sendMessage(ctx, client, {
      ...createBareResponse(id, CONNECTION_LOST),
      grpc: 'Unavailable',
    } as ResponseBody);
  for (const { id, client } of joining?.heldRequests.filter(isEtcdctlRequest) ?? [])
    emitCall(ctx, client, { type: 'REFUSED', id });
  for (const name of config.peers)
    if (name !== config.name)
      emitCall(ctx, getPeerId(ctx, name), { type: 'CLOSED', peer: config.name });
  // The backend is written separately from the log, ten times a second. It holds what was applied,
  // provided that the log on disk has those entries.
  const { applied } = raft;
  const isLogged =
    applied <= lastIndex(disk.log) && getTermAt(disk.log, applied) === getTermAt(raft.log, applied);
  const backend = isLogged ? { index: applied, config: raft.config, store } : disk.backend;
  mountDisk(ctx, { ...disk, backend });
}

const TIMER_KEYS = [
  'tick',
  'disk',
  'advance',
  'removed',
  'leave',
  'lease',
  'defrag',
  'join',
  'compactor',
  'leaderless',
];

/**
 * Whether the request came from etcdctl, which notices failed connections. Other clients only get
 * no response.
 */
export function isEtcdctlRequest({
  client,
  operation,
}: Pick<RequestBody, 'client' | 'operation'>): boolean {
  return operation.op === 'kv' && client.startsWith('client/');
}

export function emitCall<B extends { readonly type: string }>(
  ctx: MemberContext,
  to: string,
  body: B,
): void {
  ctx.effects.push({ kind: 'call', to, body });
}

function createBareResponse(id: string, error: string): ResponseBody {
  return { type: 'Response', id, ok: error === '', value: null, revision: 0, error };
}

/** Ends the process with a fatal log message. */
export function exitProcess(ctx: MemberContext, because: string): void {
  stopProcess(ctx);
  ctx.member.exit = because;
  emitServerNote(ctx, 'exited', { because });
}

/** Opens connections to peers. */
export function dialPeers(ctx: MemberContext, names: readonly string[]): void {
  const { config, disk } = ctx.member;
  const body: DialBody = { type: 'Dial', peer: config.name, identity: disk.identity };
  // Bare Raft does not dial. Such a member learns of its removal from the first response instead.
  if (config.joins || disk.identity === null)
    for (const name of names)
      if (config.peers.includes(name)) sendMessage(ctx, getPeerId(ctx, name), body);
}

/** Dials the peers that a member has just learned of, or could not reach when it started. */
export function dialUnconnectedPeers(ctx: MemberContext): void {
  const { member } = ctx;
  dialPeers(
    ctx,
    getPeerNames(member).filter((name) => member.connected[name] === undefined),
  );
}

export function handleDial(ctx: MemberContext, { peer, identity }: DialBody): void {
  const { disk, store, config } = ctx.member;
  if (disk.identity === null) return;
  const status =
    identity === null ? 'OK' : getDialStatus(ctx.member, identity.cluster, identity.member);
  const found = { membership: store.cluster, identity: disk.identity };
  const body: DialAnswerBody = {
    type: 'DialAnswer',
    peer: config.name,
    status,
    member: identity?.member ?? '',
    ...(identity === null && { found }),
  };
  if (identity !== null && status === 'OK') markConnected(ctx, peer);
  sendMessage(ctx, getPeerId(ctx, peer), body);
}

function getDialStatus({ disk, store }: MemberState, cluster: string, member: string) {
  if (cluster !== disk.identity?.cluster) return 'cluster ID mismatch';
  return store.cluster.removed.includes(member) ? 'Gone' : 'OK';
}

export function handleDialAnswer(
  ctx: MemberContext,
  { peer, status, member, found }: DialAnswerBody,
): void {
  const { identity } = ctx.member.disk;
  if (identity === null && found !== undefined)
    handleDiscoveredCluster(ctx, found.membership, found.identity);
  if (member !== identity?.member) return;
  if (status === 'Gone') exitProcess(ctx, REMOVED);
  else if (status === 'OK') markConnected(ctx, peer);
  else emitServerNote(ctx, 'refused', { request: 'dial', error: `${peer}: ${status}` });
}

function markConnected({ member, now }: MemberContext, peer: string): void {
  if (member.connected[peer] === undefined) member.connected = { ...member.connected, [peer]: now };
}

export function markDisconnected({ member }: MemberContext, peer: string): void {
  const { [peer]: _, ...others } = member.connected;
  member.connected = others;
}

/**
 * These messages are meant for the specific member that the sender knows by that name. Responses go
 * to whichever member asked.
 */
const ADDRESSED_MESSAGE_TYPES = new Set([
  'App',
  'Heartbeat',
  'Snap',
  'Vote',
  'PreVote',
  'TimeoutNow',
]);

/**
 * Returns whether a peer's message reaches Raft (rafthttp http.go; etcdserver server.go, Process).
 */
export function admitMessage(ctx: MemberContext, message: StampedMessage): boolean {
  const { member } = ctx;
  const { identity } = member.disk;
  if (identity === null || member.config.listener?.isCutOff) return false;
  if (
    message.ids !== undefined ||
    !member.store.cluster.isAsFounded ||
    !isInAppliedMembership(member)
  ) {
    const { cluster, from, to } = message.ids ?? getInitialIds(member.config, message.from);
    const status = getDialStatus(member, cluster, from);
    if (status === 'Gone') notifyRemovedMember(ctx, message.from, from);
    if (status !== 'OK' || (ADDRESSED_MESSAGE_TYPES.has(message.type) && to !== identity.member))
      return false;
  }
  markConnected(ctx, message.from);
  const { type, commit = 0, term = 0 } = message;
  if (type !== 'Heartbeat' || term < member.raft.term) return true;
  const last = lastIndex(member.raft.log);
  if (commit <= last) return true;
  // The leader relies on entries that this member acknowledged but no longer has (raft log.go,
  // commitTo).
  exitProcess(
    ctx,
    `tocommit(${commit}) is out of range [lastIndex(${last})]. Was the raft log corrupted, truncated, or lost?`,
  );
  return false;
}

function getInitialIds({ founders, name }: MemberConfig, from: string) {
  const getId = (memberName: string) => findMemberRecord(founders, memberName)?.id ?? '';
  return { cluster: founders.id, from: getId(from), to: getId(name) };
}

/**
 * A process with an empty directory first asks its peers. Real etcd exits after one round and is
 * restarted by its supervisor; here one process keeps asking for two seconds.
 */
const DISCOVERY_ATTEMPTS = 4;
const DISCOVERY_INTERVAL_MICROS = 500_000;

export function discoverCluster(ctx: MemberContext, attemptsLeft: number): void {
  const { config, joining, clusterState } = ctx.member;
  const others = config.peers.filter((name) => name !== config.name);
  if (attemptsLeft > 0 && others.length > 0) {
    dialPeers(ctx, others);
    const body: MemberBody = { type: 'DISCOVER', left: attemptsLeft - 1 };
    ctx.effects.push({ kind: 'timer', key: 'join', after: DISCOVERY_INTERVAL_MICROS, body });
  } else if (clusterState === 'new') bootstrapCluster(ctx);
  else if (joining?.refusedBy === undefined)
    exitProcess(
      ctx,
      'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs',
    );
  else
    exitProcess(
      ctx,
      `error validating peerURLs {ClusterID:${joining.refusedBy} …}: member count is unequal`,
    );
}

/** Handles a peer's report of its cluster's members. */
function handleDiscoveredCluster(
  ctx: MemberContext,
  membership: Membership,
  { lineage, since }: MemberIdentity,
): void {
  const { member } = ctx;
  const { name, founders } = member.config;
  if (member.clusterState === 'new') {
    if (findMemberRecord(membership, name)?.isStarted)
      exitProcess(
        ctx,
        `member ${findMemberRecord(founders, name)?.id ?? name} has already been bootstrapped`,
      );
    else bootstrapCluster(ctx);
    return;
  }
  const identity = getMemberIdentity(membership, name, lineage, since);
  // A lagging peer still lists the previous owner of this name. With that identity, the member
  // would vote without that member's data.
  const isStale = member.clusterState === 'added' && findMemberRecord(membership, name)?.isStarted;
  if (identity !== null && !isStale) {
    if (membership.founder !== undefined) {
      const empty = createFounderDisk(membership.founder, membership.id);
      const { disk, store, raft } = createMemberFromDisk(member.config, empty, member.starts);
      Object.assign(member, { disk, store, raft });
    }
    adoptIdentity(ctx, identity);
  } else if (member.joining !== null)
    member.joining = { ...member.joining, refusedBy: membership.id };
}

/**
 * No peer objects, so the member bootstraps the cluster in its flags, with the original IDs but
 * none of the data.
 */
function bootstrapCluster(ctx: MemberContext): void {
  const { founders, name } = ctx.member.config;
  const identity = getMemberIdentity(founders, name, 'founded again');
  if (identity === null) {
    exitProcess(ctx, `couldn't find local name "${name}" in the initial cluster configuration`);
    return;
  }
  ctx.member.disk = createEmptyDisk(markAllUnstarted(founders));
  ctx.member.store = ctx.member.disk.backend.store;
  adoptIdentity(ctx, identity);
}

function adoptIdentity(ctx: MemberContext, identity: MemberIdentity): void {
  const { member } = ctx;
  const { joins, peers, name } = member.config;
  member.disk = { ...member.disk, identity };
  if (member.clusterState === 'added') member.clusterState = 'existing';
  member.joining = joins
    ? { stage: 'blocked', heldRequests: member.joining?.heldRequests ?? [] }
    : null;
  ctx.effects.push({ kind: 'cancel', key: 'join' });
  startTicker(ctx);
  dialPeers(
    ctx,
    peers.filter((peer) => peer !== name),
  );
  startServerTimers(ctx);
}

/** Erases the data directory and stops the process. */
export function wipeDataDir(ctx: MemberContext, body?: { readonly keepsCopies?: true }): void {
  stopProcess(ctx);
  if (body?.keepsCopies) {
    const { member } = ctx;
    member.archive = { ...member.archive, [member.starts]: member.disk };
    member.starts += 1;
  }
  ctx.member.restored = null;
  mountDisk(ctx, createEmptyDisk(ctx.member.config.founders));
  emitServerNote(ctx, 'wiped', {});
}

/**
 * --force-new-cluster: truncates entries not known to be committed, and appends the removal of all
 * other members as committed entries (etcdserver raft.go, restartAsStandaloneNode). Returns false
 * if the process exited instead.
 */
function forceNewCluster(ctx: MemberContext): boolean {
  // Applies the committed entries first, since they may change the membership.
  processReady(ctx);
  const { member } = ctx;
  const { raft, store, disk, config } = member;
  if (
    disk.identity === null ||
    !isInAppliedMembership(member) ||
    !raft.config.voters.includes(config.name)
  ) {
    exitProcess(ctx, 'removed all voters');
    return false;
  }
  const { term, vote, commit } = raft;
  const removals = getPeerNames(member).map((name, i): Entry => {
    const change = createConfChange(
      store.cluster,
      { op: 'memberRemove', member: name },
      { origin: '', request: '' },
    );
    return { term, index: commit + 1 + i, data: null, size: 0, change };
  });
  const entries = raft.log.entries.truncate(commit - raft.log.snapshot.index).append(...removals);
  const last = commit + removals.length;
  emitServerNote(ctx, 'forced', {
    discarded: lastIndex(raft.log) - commit,
    removed: removals.length,
  });
  mountDisk(ctx, {
    ...disk,
    identity: { ...disk.identity, lineage: `forced in ${ctx.event}`, since: ctx.now },
    hardState: { term, vote, commit: last },
    log: { ...raft.log, entries, stable: last },
    backend: { index: commit, config: raft.config, store },
  });
  processReady(ctx);
  return true;
}

/** Runs `snapshot restore` for a member that has no machine. */
export function restoreFromSnapshot(
  ctx: MemberContext,
  { id, client, beside, ...restore }: RestoreBody,
): void {
  const { config, disk, status, restored } = ctx.member;
  const isInUse = disk.identity !== null || status !== 'stopped';
  if (beside === '' ? isInUse : restored && isSamePath(restored.directory, beside)) {
    const problem = hasEtcdChange(config.release, 'etcdCtlAdditions')
      ? 'not empty or could not be read'
      : 'exists';
    emitCall(
      ctx,
      client,
      createBareResponse(id, `data-dir "${beside || `${config.name}.etcd`}" ${problem}`),
    );
    return;
  }
  const restoredDisk = createRestoredDisk(ctx, restore);
  if (beside !== '') ctx.member.restored = { directory: beside, disk: restoredDisk };
  else mountDisk(ctx, restoredDisk);
  emitCall(ctx, client, createBareResponse(id, ''));
}
