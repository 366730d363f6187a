import { AppendList } from '../../../kernel/appendList';
import { compacted } from '../kv/apply';
import { RESTING } from '../kv/leases';
import type { Membership, Store } from '../kv/types';
import { dropWatchers } from '../kv/watch';
import { NO_MEMBERS } from '../raft/configuration';
import { lastIndex, termAt } from '../raft/log';
import { createRaft } from '../raft/raft';
import type { Configuration, Entry, RaftLog } from '../raft/types';
import type {
  Command,
  DialAnswerBody,
  DialBody,
  Disk,
  Identity,
  Joining,
  MemberBody,
  MemberConfig,
  MemberState,
  MemberTurn,
  RequestBody,
  ResponseBody,
  RestoreBody,
  Stamped,
} from '../types';
import { requestTimeout } from './answers';
import { startCompactor } from './compactor';
import { EMPTY_STORE } from './database';
import { CONNECTION_LOST, REMOVED } from './errors';
import { changeOf, identityIn, newMembership, recordOf, turnAway } from './membership';
import { isItself, noteServer, peerId, raftInput, send, startClock } from './memberTurn';
import { pump } from './ready';
import { publicationOf, receive } from './requests';

/**
 * A process from its start to its end: what it finds in its data directory, how it meets its peers, when it lets
 * clients in (etcdserver server.go, NewServer and publish), and what an operator does to the directory.
 */

/** A member as its disk has it: follower, without leader, applied what its backend holds. */
export function fromDisk(config: MemberConfig, disk: Disk, starts: number): MemberState {
  const { snapshot, backend } = disk;
  const raft = createRaft({
    id: config.name,
    options: config.raft,
    hardState: disk.hardState,
    log: logBehind(disk.log, snapshot),
    config: backend.config,
    applied: backend.index,
    draws: starts * 1_000_000,
  });
  return {
    config,
    status: 'stopped',
    leaving: false,
    joining: null,
    exit: '',
    clusterState: recordOf(config.founders, config.name) === undefined ? 'existing' : 'new',
    connected: {},
    restored: null,
    compactor: null,
    raft,
    disk,
    sync: null,
    appended: [],
    committedBy: [],
    delayed: [],
    slowDisk: null,
    syncs: 0,
    store: backend.store,
    phase: 0,
    ticks: 0,
    tickDueAt: -1,
    starts,
    roleSince: 0,
    leadElectedAt: null,
    heard: {},
    waiting: [],
    watchers: [],
    toldRevision: backend.store.revision,
    lessor: RESTING,
    defrag: null,
    inbox: [],
  };
}

/** The log that starts right behind the snapshot. */
function logBehind(log: RaftLog, snapshot: Disk['snapshot']): RaftLog {
  const ahead = snapshot.index - log.snapshot.index;
  const entries = log.entries.drop(ahead);
  const last = entries.last?.index ?? snapshot.index;
  return {
    snapshot: { index: snapshot.index, term: snapshot.term, config: snapshot.config, data: null },
    entries,
    stable: last,
  };
}

/** A data directory that holds a snapshot and nothing behind it. */
function diskOf(store: Store, index: number, term: number): Disk {
  const names = Object.keys(store.cluster.members);
  const learners = names.filter((name) => store.cluster.members[name]?.isLearner);
  const voters = names.filter((name) => !learners.includes(name));
  const config: Configuration = { ...NO_MEMBERS, voters, learners };
  return {
    identity: null,
    hardState: { term, vote: null, commit: index },
    log: { snapshot: { index, term, config, data: null }, entries: AppendList.of(), stable: index },
    snapshot: { index, term, config, store },
    backend: { index, config, store },
  };
}

/**
 * An empty data directory. etcd's log begins with an entry for each founding member, which whoever comes later applies
 * first; ours begins behind them, so everybody starts from their membership.
 */
export function emptyDisk(founders: Membership): Disk {
  return diskOf({ ...EMPTY_STORE, cluster: founders }, 0, 0);
}

/** The machine with another data directory, and no process. What is the machine's stays: a slow disk, its flags. */
function mount(turn: MemberTurn, disk: Disk): void {
  const { starts, syncs, slowDisk, config, clusterState, restored } = turn.member;
  const machine = { syncs, slowDisk, clusterState, restored, roleSince: turn.now };
  turn.member = { ...fromDisk(config, disk, starts), ...machine };
}

/** etcd looks for active peers each 50 ms after its start before it skips ticks (etcdserver adjustTicks). */
const PEER_CHECK = 50_000;

/** The process starts. */
export function start(turn: MemberTurn, flags: Extract<MemberBody, { type: 'START' }>): void {
  if (turn.member.status !== 'stopped') return;
  const { restored, config, starts } = turn.member;
  if (flags.dataDir !== undefined) {
    // etcd makes a directory that is not there.
    mount(turn, restored?.directory === flags.dataDir ? restored.disk : emptyDisk(config.founders));
    turn.member.restored = null;
  }
  if (flags.force === true && turn.member.disk.identity !== null && !forceNewCluster(turn)) return;
  const { member } = turn;
  const isFounding = starts === 0 && member.disk.identity?.lineage === '';
  member.status = 'running';
  member.exit = '';
  member.clusterState = flags.clusterState ?? member.clusterState;
  member.starts += 1;
  member.roleSince = turn.now;
  startClock(turn);
  if (member.disk.identity === null) {
    member.joining = { stage: 'discovering', held: [] };
    discover(turn, DISCOVERIES);
    return;
  }
  if (config.joins) member.joining = { stage: isFounding ? 'founding' : 'blocked', held: [] };
  // The founders' connections are there when the run begins, like the first entries of their logs.
  if (isFounding)
    member.connected = Object.fromEntries(peersOf(member).map((name) => [name, turn.now]));
  else dial(turn, peersOf(member));
  run(turn);
}

function run(turn: MemberTurn): void {
  const { config, raft } = turn.member;
  if (config.initialElectionTickAdvance && raft.config.voters.length > 1)
    turn.effects.push({
      kind: 'timer',
      key: 'advance',
      after: PEER_CHECK,
      body: { type: 'ADVANCE' },
    });
  startCompactor(turn);
}

function peersOf({ store, config }: MemberState): string[] {
  return Object.keys(store.cluster.members).filter((name) => name !== config.name);
}

/** The process dies: everything volatile is gone, and what a sync had not finished never was. */
export function stop(turn: MemberTurn): void {
  const { member } = turn;
  if (member.status === 'stopped') return;
  if (member.watchers.length > 0) dropWatchers(turn);
  const { waiting, joining, defrag, config, raft, store, disk } = member;
  for (const key of TIMERS) turn.effects.push({ kind: 'cancel', key });
  for (const { id } of waiting)
    turn.effects.push(
      { kind: 'cancel', key: `request/${id}` },
      { kind: 'cancel', key: `retry/${id}` },
    );
  // Its machine closes what the process had open.
  for (const { id, client } of [...waiting, ...(defrag?.held ?? [])].filter(isCommand))
    send(turn, client, { ...outcome(id, CONNECTION_LOST), grpc: 'Unavailable' } as ResponseBody);
  for (const { id, client } of joining?.held.filter(isCommand) ?? [])
    call(turn, client, { type: 'REFUSED', id });
  for (const name of config.peers)
    if (name !== config.name) call(turn, peerId(turn, name), { type: 'CLOSED', peer: config.name });
  // The backend is written apart from the log, ten times a second: it has what was applied, if the log has that.
  const { applied } = raft;
  const isLogged =
    applied <= lastIndex(disk.log) && termAt(disk.log, applied) === termAt(raft.log, applied);
  const backend = isLogged ? { index: applied, config: raft.config, store } : disk.backend;
  mount(turn, { ...disk, backend });
}

const TIMERS = [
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

/** Whether etcdctl has asked, which learns of connections that fail; other clients notice only the silence. */
export function isCommand({
  client,
  operation,
}: Pick<RequestBody, 'client' | 'operation'>): boolean {
  return operation.op === 'kv' && client.startsWith('client/');
}

export function call<B extends { readonly type: string }>(
  turn: MemberTurn,
  to: string,
  body: B,
): void {
  turn.effects.push({ kind: 'call', to, body });
}

function outcome(id: string, error: string): ResponseBody {
  return { type: 'Response', id, ok: error === '', value: null, revision: 0, error };
}

/** The process gives up, and says why in its log. */
export function end(turn: MemberTurn, because: string): void {
  stop(turn);
  turn.member.exit = because;
  noteServer(turn, 'exited', { because });
}

/** Opens connections to peers. */
export function dial(turn: MemberTurn, names: readonly string[]): void {
  const { config, disk } = turn.member;
  const body: DialBody = { type: 'Dial', peer: config.name, identity: disk.identity };
  // Raft alone does not dial, and in its place a member learns from the first answer that it is removed.
  if (config.joins || disk.identity === null)
    for (const name of names) if (config.peers.includes(name)) send(turn, peerId(turn, name), body);
}

export function answerDial(turn: MemberTurn, { peer, identity }: DialBody): void {
  const { disk, store, config } = turn.member;
  if (disk.identity === null) return;
  const status =
    identity === null ? 'OK' : statusOf(turn.member, identity.cluster, identity.member);
  const found = { membership: store.cluster, identity: disk.identity };
  const body: DialAnswerBody = {
    type: 'DialAnswer',
    peer: config.name,
    status,
    member: identity?.member ?? '',
    ...(identity === null && { found }),
  };
  if (identity !== null && status === 'OK') connect(turn, peer);
  send(turn, peerId(turn, peer), body);
}

function statusOf({ disk, store }: MemberState, cluster: string, member: string) {
  if (cluster !== disk.identity?.cluster) return 'cluster ID mismatch';
  return store.cluster.removed.includes(member) ? 'Gone' : 'OK';
}

export function hearDialAnswer(
  turn: MemberTurn,
  { peer, status, member, found }: DialAnswerBody,
): void {
  const { identity } = turn.member.disk;
  if (identity === null && found !== undefined) consider(turn, found.membership, found.identity);
  if (member !== identity?.member) return;
  if (status === 'Gone') end(turn, REMOVED);
  else if (status === 'OK') connect(turn, peer);
  else noteServer(turn, 'refused', { request: 'dial', error: `${peer}: ${status}` });
}

function connect({ member, now }: MemberTurn, peer: string): void {
  if (member.connected[peer] === undefined) member.connected = { ...member.connected, [peer]: now };
}

export function disconnect({ member }: MemberTurn, peer: string): void {
  const { [peer]: _, ...others } = member.connected;
  member.connected = others;
}

/** These are meant for the member that the sender knows under a name; an answer is for whoever has asked. */
const FOR_ONE = new Set(['App', 'Heartbeat', 'Snap', 'Vote', 'PreVote', 'TimeoutNow']);

/** Whether a message of a peer gets to Raft (rafthttp http.go; etcdserver server.go, Process). */
export function admits(turn: MemberTurn, message: Stamped): boolean {
  const { member } = turn;
  const { identity } = member.disk;
  if (identity === null) return false;
  if (message.ids !== undefined || !member.store.cluster.isAsFounded || !isItself(member)) {
    const { cluster, from, to } = message.ids ?? idsAsFounded(member.config, message.from);
    const status = statusOf(member, cluster, from);
    if (status === 'Gone') turnAway(turn, message.from, from);
    if (status !== 'OK' || (FOR_ONE.has(message.type) && to !== identity.member)) return false;
  }
  connect(turn, message.from);
  const { type, commit = 0, term = 0 } = message;
  if (type !== 'Heartbeat' || term < member.raft.term) return true;
  const last = lastIndex(member.raft.log);
  if (commit <= last) return true;
  // The leader counts on entries that this member has acknowledged (raft log.go, commitTo).
  end(
    turn,
    `tocommit(${commit}) is out of range [lastIndex(${last})]. Was the raft log corrupted, truncated, or lost?`,
  );
  return false;
}

function idsAsFounded({ founders, name }: MemberConfig, from: string) {
  const idOf = (each: string) => recordOf(founders, each)?.id ?? '';
  return { cluster: founders.id, from: idOf(from), to: idOf(name) };
}

/**
 * With an empty directory a process asks its peers first. etcd gives up after one round and its supervisor starts it
 * again; here it is the same process that asks for two seconds.
 */
const DISCOVERIES = 4;
const DISCOVER_EVERY = 500_000;

export function discover(turn: MemberTurn, left: number): void {
  const { config, joining, clusterState } = turn.member;
  const others = config.peers.filter((name) => name !== config.name);
  if (left > 0 && others.length > 0) {
    dial(turn, others);
    const body: MemberBody = { type: 'DISCOVER', left: left - 1 };
    turn.effects.push({ kind: 'timer', key: 'join', after: DISCOVER_EVERY, body });
  } else if (clusterState === 'new') bootstrap(turn);
  else if (joining?.refusedBy === undefined)
    end(
      turn,
      'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs',
    );
  else
    end(
      turn,
      `error validating peerURLs {ClusterID:${joining.refusedBy} …}: member count is unequal`,
    );
}

/** A peer has said who its cluster's members are. */
function consider(turn: MemberTurn, membership: Membership, { lineage, since }: Identity): void {
  const { member } = turn;
  const { name, founders } = member.config;
  if (member.clusterState === 'new') {
    if (recordOf(membership, name)?.isStarted)
      end(turn, `member ${recordOf(founders, name)?.id ?? name} has already been bootstrapped`);
    else bootstrap(turn);
    return;
  }
  const identity = identityIn(membership, name, lineage, since);
  // A peer that lags behind still lists the name's earlier owner. In that one's place it would vote without its memory.
  const isStale = member.clusterState === 'added' && recordOf(membership, name)?.isStarted;
  if (identity !== null && !isStale) adopt(turn, identity);
  else if (member.joining !== null)
    member.joining = { ...member.joining, refusedBy: membership.id };
}

/** Nobody objects, so it founds the cluster that its flags describe: with the ids of old, and without their data. */
function bootstrap(turn: MemberTurn): void {
  const { founders, name } = turn.member.config;
  const identity = identityIn(founders, name, 'founded again');
  if (identity === null) {
    end(turn, `couldn't find local name "${name}" in the initial cluster configuration`);
    return;
  }
  turn.member.disk = emptyDisk(unstarted(founders));
  turn.member.store = turn.member.disk.backend.store;
  adopt(turn, identity);
}

function unstarted(cluster: Membership): Membership {
  const members = Object.entries(cluster.members).map(([name, one]) => [
    name,
    { ...one, isStarted: false },
  ]);
  return { ...cluster, members: Object.fromEntries(members), isAsFounded: false };
}

function adopt(turn: MemberTurn, identity: Identity): void {
  const { member } = turn;
  const { joins, peers, name } = member.config;
  member.disk = { ...member.disk, identity };
  if (member.clusterState === 'added') member.clusterState = 'existing';
  member.joining = joins ? { stage: 'blocked', held: member.joining?.held ?? [] } : null;
  turn.effects.push({ kind: 'cancel', key: 'join' });
  startClock(turn);
  dial(
    turn,
    peers.filter((each) => each !== name),
  );
  run(turn);
}

/**
 * A process serves once it has told the cluster through the log that it is there, and has applied that: so it has
 * caught up, and a quorum was there. The founders' entries lie before our log; theirs is the first leader's own.
 */
export function join(turn: MemberTurn): void {
  const stage = () => turn.member.joining?.stage;
  if (stage() === 'blocked' && turn.member.raft.lead !== null) publish(turn);
  const { raft, joining } = turn.member;
  const isFounded =
    stage() === 'founding' && raft.lead !== null && termAt(raft.log, raft.applied) === raft.term;
  if (joining === null || !(isFounded || stage() === 'joined')) return;
  turn.member.joining = null;
  if (!isFounded) {
    turn.effects.push({ kind: 'cancel', key: 'join' });
    noteServer(turn, 'joined', { applied: raft.applied });
  }
  // Who has left meanwhile was never let in, so it has asked for nothing.
  for (const request of joining.held)
    if ((request.deadline ?? turn.now) >= turn.now) receive(turn, request);
  pump(turn);
}

function publish(turn: MemberTurn): void {
  const { member } = turn;
  const { name } = member.config;
  const kv = { op: 'publish', name, id: member.disk.identity?.member ?? '' } as const;
  const data: Command = { op: 'kv', kv, token: null, origin: name, request: publicationOf(member) };
  enter(turn, 'published');
  turn.effects.push({
    kind: 'timer',
    key: 'join',
    after: requestTimeout(turn),
    body: { type: 'PUBLISH' },
  });
  raftInput(turn, { type: 'propose', data, size: 16 });
  pump(turn);
}

/** The proposal is lost. */
export function publishAgain(turn: MemberTurn): void {
  enter(turn, 'blocked');
}

function enter({ member }: MemberTurn, stage: Joining['stage']): void {
  if (member.joining !== null) member.joining = { ...member.joining, stage };
}

/** The data directory is lost, and the process with it. */
export function wipe(turn: MemberTurn): void {
  stop(turn);
  turn.member.restored = null;
  mount(turn, emptyDisk(turn.member.config.founders));
  noteServer(turn, 'wiped', {});
}

/**
 * --force-new-cluster: what is not known to be committed is cut off, and the removal of everybody else is written as if
 * it were (etcdserver raft.go, restartAsStandaloneNode). False = the process has ended over it.
 */
function forceNewCluster(turn: MemberTurn): boolean {
  // What its log has committed may change who the others are.
  pump(turn);
  const { member } = turn;
  const { raft, store, disk, config } = member;
  if (disk.identity === null || !isItself(member) || !raft.config.voters.includes(config.name)) {
    end(turn, 'removed all voters');
    return false;
  }
  const { term, vote, commit } = raft;
  const removals = peersOf(member).map((name, i): Entry => {
    const change = changeOf(
      store.cluster,
      { op: 'memberRemove', member: name },
      { origin: '', request: '' },
    );
    return { term, index: commit + 1 + i, data: null, size: 0, change };
  });
  const entries = raft.log.entries.truncate(commit - raft.log.snapshot.index).append(...removals);
  const last = commit + removals.length;
  noteServer(turn, 'forced', { discarded: lastIndex(raft.log) - commit, removed: removals.length });
  mount(turn, {
    ...disk,
    identity: { ...disk.identity, lineage: `forced in ${turn.event}`, since: turn.now },
    hardState: { term, vote, commit: last },
    log: { ...raft.log, entries, stable: last },
    backend: { index: commit, config: raft.config, store },
  });
  pump(turn);
  return true;
}

/**
 * Makes a data directory of a saved database: its keys, leases and users with the members that the flags name, at term 1
 * behind one entry for each of them (etcdutl snapshot/v3_snapshot.go, Restore).
 */
export function restore(
  turn: MemberTurn,
  { id, client, members, token, bump, beside, store: saved }: RestoreBody,
): void {
  const { config, disk, status, restored } = turn.member;
  const isInUse = disk.identity !== null || status !== 'stopped';
  if (beside === '' ? isInUse : restored?.directory === beside) {
    const is = config.release === '3.4' ? 'exists' : 'not empty or could not be read';
    call(turn, client, outcome(id, `data-dir "${beside || `${config.name}.etcd`}" ${is}`));
    return;
  }
  const cluster = unstarted(newMembership(members, [], token));
  const revision = saved.revision + bump;
  const bumped = bump === 0 ? saved : compacted({ ...saved, revision }, revision, config.kv);
  const identity = identityIn(cluster, config.name, `restored ${cluster.id} ${revision}`, turn.now);
  const made = { ...diskOf({ ...bumped, cluster }, members.length, 1), identity };
  if (beside !== '') turn.member.restored = { directory: beside, disk: made };
  else mount(turn, made);
  noteServer(turn, 'restored', { revision, members: members.length });
  call(turn, client, outcome(id, ''));
}
