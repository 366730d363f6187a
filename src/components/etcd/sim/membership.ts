import { sha256Hex } from '../../../kernel/sha256';
import type { LocalRequest, MemberRecord, MemberRequest, Membership, Store } from '../kv/types';
import { majority } from '../raft/commit';
import type { ConfChange, Message } from '../raft/types';
import type {
  DialAnswerBody,
  Identity,
  MemberState,
  MemberTurn,
  RequestBody,
  Stamped,
  Waiting,
} from '../types';
import {
  type Answer,
  answer,
  answerWith,
  isHeard,
  refusalOf,
  replace,
  respond,
  wait,
} from './answers';
import {
  BAD_TRANSFEREE,
  DROPPED,
  LEARNER_NOT_READY,
  MEMBER_NOT_FOUND,
  NOT_ENOUGH_STARTED,
  NOT_LEADER,
  NOT_LEARNER,
  PEER_URL_EXISTS,
  type RpcError,
  rpc,
  TOO_MANY_LEARNERS,
  UNHEALTHY,
} from './errors';
import { isItself, peerId, raftInput, send } from './memberTurn';

/**
 * Who is a member, and how that changes. A change is judged twice: by the member that is asked, whether the cluster can
 * bear it (etcdserver server.go, mayAddMember and its like), and by everybody who applies it, whether it makes sense
 * (membership/cluster.go, ValidateConfigurationChange).
 */

type Asked = Omit<RequestBody, 'type'>;

/** Sixteen digits, as etcd's ids have; those are digests as well, of a member's address and the cluster's token. */
function idOf(text: string): string {
  return sha256Hex(text).slice(0, 16).replace(/^0/, '1');
}

/** The cluster that --initial-cluster describes. The same names and token give the same ids, here as there. */
export function newMembership(
  voters: readonly string[],
  learners: readonly string[] = [],
  token = 'etcd-cluster',
): Membership {
  const members = [...voters, ...learners].map((name) => {
    const record = {
      id: idOf(`${token} ${name}`),
      isStarted: true,
      isLearner: learners.includes(name),
    };
    return [name, record] as const;
  });
  const id = idOf(
    members
      .map(([, record]) => record.id)
      .sort()
      .join(),
  );
  return { id, members: Object.fromEntries(members), removed: [], isAsFounded: true };
}

/** null = it is no member. */
export function identityIn(
  cluster: Membership,
  name: string,
  lineage = '',
  since = 0,
): Identity | null {
  const record = recordOf(cluster, name);
  return record === undefined ? null : { cluster: cluster.id, member: record.id, lineage, since };
}

/** Names come from people, and `constructor` is one. */
export function recordOf({ members }: Membership, name: string): MemberRecord | undefined {
  return Object.hasOwn(members, name) ? members[name] : undefined;
}

/** The name of a member that is given by its id or its name; what is neither stays as it is. */
function nameOf({ members }: Membership, member: string): string {
  return Object.keys(members).find((name) => members[name]?.id === member) ?? member;
}

/** A message as it leaves. Raft knows names only; the transport says which member of which cluster is meant. */
export function stamped(member: MemberState, message: Message): Stamped {
  const { cluster } = member.store;
  const { identity } = member.disk;
  if (identity === null || (cluster.isAsFounded && isItself(member))) return message;
  const to = recordOf(cluster, message.to)?.id ?? '';
  return { ...message, ids: { cluster: identity.cluster, from: identity.member, to } };
}

export function isReconfiguring(request: LocalRequest): request is MemberRequest {
  return ['memberAdd', 'memberRemove', 'memberPromote'].includes(request.op);
}

export function membersAnswer({ revision, cluster }: Store, changed = ''): Answer {
  return answerWith({ op: 'members', rev: revision, members: cluster.members, changed });
}

/** A member is asked to change the membership. */
export function askToReconfigure(turn: MemberTurn, asked: Asked, request: MemberRequest): void {
  const refusal = turn.member.config.isStrict ? strictRefusal(turn, request) : null;
  if (refusal !== null) respond(turn, asked, refusalOf(refusal));
  else proposeChange(turn, wait(turn, asked, 'blocked'), request);
}

/** A peer counts once it has been connected for so long (etcdserver server.go, HealthInterval). */
const HEALTH_INTERVAL = 5_000_000;

/** --strict-reconfig-check: after the change a quorum must have started, and before it be connected. */
function strictRefusal(turn: MemberTurn, request: MemberRequest): RpcError | null {
  const { store, config } = turn.member;
  const name = nameOf(store.cluster, request.member);
  const voters = votersOf(store.cluster);
  const started = voters.filter(([, { isStarted }]) => isStarted).map(([each]) => each);
  const healthy = voters.filter(([each]) => connectedFor(turn, each) >= HEALTH_INTERVAL).length;
  if (request.op === 'memberAdd') {
    // A cluster of one could otherwise never grow.
    const isTooFew = voters.length > 1 && started.length < majority(voters.length + 1);
    if (isTooFew && !request.isLearner) return NOT_ENOUGH_STARTED;
    return healthy < voters.length ? UNHEALTHY : null;
  }
  // A promotion is judged by the leader.
  if (request.op === 'memberPromote' || recordOf(store.cluster, name)?.isLearner) return null;
  const left = voters.filter(([each]) => each !== name).length;
  if (started.filter((each) => each !== name).length < majority(left)) return NOT_ENOUGH_STARTED;
  // A dead member is of no use to any quorum.
  if (name !== config.name && connectedFor(turn, name) < 0) return null;
  return healthy - 1 < majority(voters.length - 1) ? UNHEALTHY : null;
}

function votersOf({ members }: Membership) {
  return Object.entries(members).filter(([, { isLearner }]) => !isLearner);
}

/** Microseconds; -1 = it is not connected. */
function connectedFor(turn: MemberTurn, peer: string): number {
  const { config, connected, raft, roleSince } = turn.member;
  if (peer === config.name) return Number.POSITIVE_INFINITY;
  if (!Object.hasOwn(connected, peer)) return -1;
  // A frozen process keeps its connections open; a leader notices that its heartbeats are not answered.
  const wouldHear = raft.role === 'leader' && turn.now - roleSince >= HEALTH_INTERVAL;
  return wouldHear && !isHeard(turn, peer) ? -1 : turn.now - (connected[peer] ?? 0);
}

/** What a change carries through the log: who waits for it, and which member is meant. */
interface ChangeContext {
  readonly origin: string;
  readonly request: string;
  /** '' = a new one. */
  readonly id: string;
  readonly isPromote: boolean;
}

/** The change for an entry of the log. */
export function changeOf(
  cluster: Membership,
  asked: MemberRequest,
  { origin, request }: Pick<ChangeContext, 'origin' | 'request'>,
): ConfChange {
  const isNew = asked.op === 'memberAdd';
  const name = isNew ? asked.member : nameOf(cluster, asked.member);
  const id = isNew ? '' : (recordOf(cluster, name)?.id ?? 'unknown');
  const context: ChangeContext = { origin, request, id, isPromote: asked.op === 'memberPromote' };
  const added = isNew && asked.isLearner ? 'learner' : 'voter';
  const type = asked.op === 'memberRemove' ? 'remove' : added;
  return { version: 2, transition: 'auto', changes: [{ type, id: name }], context };
}

/** Proposes a change once a leader is known. Only that one knows how far a learner is, so it is asked to promote. */
export function proposeChange(turn: MemberTurn, waiting: Waiting, request: MemberRequest): void {
  const { raft, config, store } = turn.member;
  if (raft.lead === null) return;
  const { id, operation } = waiting;
  replace(turn, { ...waiting, stage: 'proposed' });
  if (request.op === 'memberPromote' && raft.lead !== config.name) {
    const body: RequestBody = { type: 'Request', id, client: peerId(turn, config.name), operation };
    // A request that comes back to where it has been would wait there twice.
    if (!waiting.client.startsWith(peerId(turn, ''))) send(turn, peerId(turn, raft.lead), body);
    return;
  }
  const refusal = request.op === 'memberPromote' ? promotionRefusal(turn, request.member) : null;
  if (refusal !== null) {
    answer(turn, id, refusalOf(refusal));
    return;
  }
  const change = changeOf(store.cluster, request, { origin: config.name, request: id });
  if (raftInput(turn, { type: 'proposeConfChange', change }) !== null)
    answer(turn, id, refusalOf(DROPPED));
}

/** etcd promotes a learner only when it holds 90 % of what the leader has (etcdserver readyPercent). */
const READY_PERCENT = 0.9;

function promotionRefusal({ member }: MemberTurn, learner: string): RpcError | null {
  const { raft, config, store } = member;
  const name = nameOf(store.cluster, learner);
  if (recordOf(store.cluster, name) === undefined) return MEMBER_NOT_FOUND;
  const matchOf = (each: string) => raft.progress[each]?.match ?? 0;
  if (matchOf(name) < READY_PERCENT * matchOf(config.name)) return LEARNER_NOT_READY;
  const voters = votersOf(store.cluster);
  const started = voters.filter(([, { isStarted }]) => isStarted).length;
  return config.isStrict && started + 1 < majority(voters.length + 1) ? NOT_ENOUGH_STARTED : null;
}

/** A member that has applied its own removal stops a second later, unless a peer has told it sooner (stopWithDelay). */
const REMOVAL_DELAY = 1_000_000;

/** Applies a change to the membership, and answers whoever waits for it here. False = it is invalid and changes nothing. */
export function applyChange(turn: MemberTurn, change: ConfChange, index: number): boolean {
  const { member } = turn;
  const [single] = change.changes;
  if (single === undefined) return true;
  // Only `changeOf` makes changes that name somebody.
  const context = change.context as ChangeContext;
  const { cluster } = member.store;
  const { type, id: name } = single;
  const refusal = invalidity(cluster, single, context);
  const isAsked = context.origin === member.config.name;
  if (refusal !== null) {
    if (isAsked) answer(turn, context.request, refusalOf(refusal));
    return false;
  }
  const { [name]: known, ...others } = cluster.members;
  const id = context.id || idOf(`${cluster.id} ${name} ${index}`);
  const record = { id, isStarted: known?.isStarted ?? false, isLearner: type === 'learner' };
  const changed =
    type === 'remove'
      ? { members: others, removed: [...cluster.removed, id] }
      : { members: { ...cluster.members, [name]: record } };
  member.store = { ...member.store, cluster: { ...cluster, ...changed, isAsFounded: false } };
  if (isAsked) answer(turn, context.request, membersAnswer(member.store, id));
  if (type === 'remove') dismiss(turn, name, id);
  return true;
}

/** etcd 3.4 and 3.5 allow no more (membership/cluster.go, maxLearners). */
const MAX_LEARNERS = 1;

function invalidity(
  cluster: Membership,
  { type, id: name }: ConfChange['changes'][number],
  { id, isPromote }: ChangeContext,
): RpcError | null {
  const known = recordOf(cluster, name);
  if (id === '') {
    // A name stands for a machine's address here.
    if (known !== undefined) return PEER_URL_EXISTS;
    const learners = Object.values(cluster.members).filter(({ isLearner }) => isLearner);
    return type === 'learner' && learners.length >= MAX_LEARNERS ? TOO_MANY_LEARNERS : null;
  }
  if (known?.id !== id) return MEMBER_NOT_FOUND;
  if (isPromote) return known.isLearner ? null : NOT_LEARNER;
  // Without the strict check etcd panics here: "removed all voters".
  return !known.isLearner && votersOf(cluster).length === 1 ? NOT_ENOUGH_STARTED : null;
}

function dismiss(turn: MemberTurn, name: string, id: string): void {
  const { disk, raft } = turn.member;
  if (id === disk.identity?.member)
    turn.effects.push({
      kind: 'timer',
      key: 'removed',
      after: REMOVAL_DELAY,
      body: { type: 'REMOVED' },
    });
  // Its connections are closed; it dials again and is turned away.
  else if (raft.role === 'leader') turnAway(turn, name, id);
}

/** Tells a removed member that it is (rafthttp, 410 Gone). */
export function turnAway(turn: MemberTurn, name: string, id: string): void {
  const peer = turn.member.config.name;
  const body: DialAnswerBody = { type: 'DialAnswer', peer, status: 'Gone', member: id };
  if (turn.member.config.peers.includes(name)) send(turn, peerId(turn, name), body);
}

/** Only the leader hands over, and only to a voter (v3rpc/maintenance.go, MoveLeader). */
export function moveLeader(turn: MemberTurn, asked: Asked, transferee: string): void {
  const { raft, store, config } = turn.member;
  const to = nameOf(store.cluster, transferee);
  if (raft.lead !== config.name)
    respond(turn, asked, refusalOf(rpc('FailedPrecondition', NOT_LEADER)));
  else if (recordOf(store.cluster, to)?.isLearner !== false)
    respond(turn, asked, refusalOf(BAD_TRANSFEREE));
  else {
    replace(turn, { ...wait(turn, asked, 'blocked'), stage: 'proposed' });
    raftInput(turn, { type: 'transferLeader', to });
    answerMoved(turn);
  }
}

/** Answers whoever has asked for the leader that there is now. */
export function answerMoved(turn: MemberTurn): void {
  const { raft, store, waiting } = turn.member;
  for (const { id, operation } of waiting) {
    if (operation.op !== 'kv' || operation.kv.op !== 'moveLeader') continue;
    const to = nameOf(store.cluster, operation.kv.member);
    if (to === raft.lead) answer(turn, id, membersAnswer(store, recordOf(store.cluster, to)?.id));
  }
}
