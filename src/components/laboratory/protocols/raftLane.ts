import type { Component, Effect, Occurrence } from '../../../kernel/types';
import type { InnerChart } from '../../contract';
import { QUOTA_DEFAULT } from '../../etcd/kv/bytes';
import { keysAt, prefixInterval } from '../../etcd/mvcc/keys';
import { roleChart } from '../../etcd/raft/roles';
import { read } from '../../etcd/sim/database';
import { NOT_LEADER, PROPOSAL_DROPPED } from '../../etcd/sim/errors';
import { foundMember } from '../../etcd/sim/founding';
import { member } from '../../etcd/sim/member';
import {
  type EtcdSpec,
  FIREABLE_EVENTS,
  type MemberState,
  type Operation,
  type ResponseBody,
} from '../../etcd/types';
import {
  type LabRequest,
  type LabResponse,
  type NodeSetup,
  type Protocol,
  peer,
  type Reaction,
  respond,
} from '../sim/replication';
import type { RaftSpec, ReadMode } from '../types';

/** A lane's Raft node: an etcd member, and what the laboratory asks of it beyond etcd. */
interface RaftNode {
  readonly spec: RaftSpec;
  readonly lane: string;
  /** Campaigns as soon as it runs for the first time, so that every run begins with the same leader. */
  readonly first: boolean;
  readonly member: MemberState;
  /** Session reads that wait until this node has applied what their client has already seen. */
  readonly held: readonly LabRequest[];
  /** Answers whose commit wait has not passed yet. */
  readonly delayed: readonly { readonly to: string; readonly answer: LabResponse }[];
}

type RaftNodeBody = { readonly type: 'COMMIT_WAITED'; readonly id: string };

/** An etcd member behind the laboratory's requests. Everything else goes straight to the member. */
const raftNode: Component<RaftNode> = { react };

/** One elected leader and a replicated log: the simulation's own Raft and its own etcd member. */
export const raft: Protocol<'raft', RaftNode> = {
  kind: 'raft',
  found,
  component: raftNode,
  status: ({ member }) => member.status,
  replica({ member }, key) {
    const { raft: node, store } = member;
    const value = read(store, key);
    return {
      role: node.role,
      leads: member.status === 'running' && node.role === 'leader',
      term: node.term,
      values: value === null ? [] : [value],
    };
  },
  actors: raftActors,
  reads: { of: ({ spec }) => spec.reads, with: withReads },
  *elements({ member }, key) {
    const { store } = member;
    for (const { value } of keysAt(store, prefixInterval(setKey(key, '')), store.revision))
      yield value;
  },
};

/** The member's role. What it does for a client has no chart: etcd keeps requests in a list. */
function raftActors({ member, held, delayed }: RaftNode): readonly InnerChart[] {
  const { raft, status, store } = member;
  const state = { value: raft.role, context: raft };
  return [
    {
      machine: roleChart.machine,
      request: null,
      value: status === 'running' ? raft.role : null,
      context: raft,
      holds: (guard) => roleChart.holds(guard, state),
      fields: [
        { name: 'role', value: raft.role },
        { name: 'term', value: raft.term },
        { name: 'vote', value: raft.vote },
        { name: 'lead', value: raft.lead },
        { name: 'commit', value: raft.commit },
        { name: 'applied', value: raft.applied },
        { name: 'revision', value: store.revision },
        { name: 'held', value: held.length },
        { name: 'delayed', value: delayed.length },
      ],
      hand: Object.fromEntries(FIREABLE_EVENTS.map((event) => [event, 'fire'] as const)),
    },
  ];
}

/** etcd: maxSizePerMsg, 1 MiB (server/etcdserver/raft.go). */
const MAX_SIZE_PER_MESSAGE = 1024 * 1024;
/** A lane's whole run stays in its log. */
const NEVER = 10_000_000;

function found(setup: NodeSetup<'raft'>): RaftNode {
  const { spec, lane, name, nodes, seed } = setup;
  return {
    spec,
    lane,
    first: name === nodes[0],
    member: foundMember(etcdSpec(setup), name, seed, `lab/${lane}/`),
    held: [],
    delayed: [],
  };
}

/** etcd ticks once per heartbeat interval; the election timeout is drawn from one to two times its flag. */
function etcdSpec({ spec, nodes, fsync }: NodeSetup<'raft'>): EtcdSpec {
  const electionTicks = Math.max(2, Math.round(spec.election / spec.heartbeat));
  return {
    preset: 'etcd-3.5',
    members: nodes,
    learners: [],
    tick: spec.heartbeat,
    heartbeatTicks: 1,
    electionTicks,
    timeoutTicks: { min: electionTicks, max: 2 * electionTicks - 1 },
    fsync: { kind: 'constant', value: fsync + spec.fsync },
    preVote: spec.preVote,
    checkQuorum: spec.checkQuorum,
    readOnly: readOnlyOf(spec.reads),
    initialElectionTickAdvance: false,
    rules: { ownTermCommit: true, oneVotePerTerm: true, persistBeforeAnswer: true },
    maxSizePerMessage: MAX_SIZE_PER_MESSAGE,
    snapshotCount: NEVER,
    snapshotCatchUp: NEVER,
    quota: QUOTA_DEFAULT,
    strictReconfigCheck: false,
    autoCompaction: null,
    history: [],
    compacted: 0,
  };
}

function readOnlyOf(reads: RaftSpec['reads']): EtcdSpec['readOnly'] {
  return reads === 'lease' ? 'lease' : 'safe';
}

/** Reads that wait are asked again after 500 ms, as etcd does, and are then answered in the new way. */
function withReads(node: RaftNode, mode: ReadMode): RaftNode {
  // Only modes of this protocol are asked of it, as `checkTimeline` has seen.
  const reads = mode as RaftSpec['reads'];
  const { config, raft } = node.member;
  const readOnly = readOnlyOf(reads);
  return {
    ...node,
    spec: { ...node.spec, reads },
    member: {
      ...node.member,
      config: { ...config, raft: { ...config.raft, readOnly } },
      raft: { ...raft, options: { ...raft.options, readOnly } },
    },
  };
}

function react(node: RaftNode, event: Occurrence): Reaction<RaftNode> {
  const { body } = event;
  if (body.type === 'RESUME' && node.member.status === 'paused') return resume(node, event);
  if (body.type === 'Request' && node.member.status === 'running')
    // Clients of the laboratory send nothing else.
    return request(node, event, body as LabRequest);
  if (body.type === 'COMMIT_WAITED') return answerLate(node, (body as RaftNodeBody).id);
  const [next, effects] = pass(node, event);
  if (body.type !== 'START' || !node.first || node.member.starts > 0) return [next, effects];
  const [leading, more] = pass(next, {
    ...event,
    body: { type: 'FIRE', event: 'TIMEOUT_NOW' } as Occurrence['body'],
  });
  return [leading, [...effects, ...more]];
}

/** What piled up during a pause goes the same way as everything else: the member does not know our requests. */
function resume(node: RaftNode, event: Occurrence): Reaction<RaftNode> {
  const { inbox } = node.member;
  let [now, effects] = pass({ ...node, member: { ...node.member, inbox: [] } }, event);
  for (const waiting of inbox) {
    // It is handled now, whenever it arrived.
    const [next, more] = react(now, { ...waiting, at: event.at, id: event.id });
    now = next;
    effects = [...effects, ...more];
  }
  return [now, effects];
}

/** The member's own reaction, its answers in the laboratory's words. */
function pass(node: RaftNode, event: Occurrence): Reaction<RaftNode> {
  const [next, wanted] = member.react(node.member, event);
  let delayed = node.delayed;
  const effects = wanted.map((effect): Effect => {
    if (effect.kind !== 'send' || effect.body.type !== 'Response') return effect;
    // Only the member's own answers have this type.
    const answer = inOurWords(effect.body as ResponseBody);
    if (node.spec.commitWait === 0 || !answer.ok || answer.value !== null)
      return { ...effect, body: answer };
    delayed = [...delayed, { to: effect.to, answer }];
    const body: RaftNodeBody = { type: 'COMMIT_WAITED', id: answer.id };
    return { kind: 'timer', key: `wait/${answer.id}`, after: node.spec.commitWait, body };
  });
  const same = next === node.member && delayed === node.delayed;
  return release(same ? node : withMember(node, next, delayed), effects);
}

/** Field by field: a spread costs several times as much, and every event takes one. */
function withMember(
  { spec, lane, first, held }: RaftNode,
  next: RaftNode['member'],
  delayed: RaftNode['delayed'],
): RaftNode {
  return { spec, lane, first, member: next, held, delayed };
}

/** etcd's revision stands for the version; an answer of its own raft layer tells that nothing was proposed. */
function inOurWords({ id, ok, value, revision, error }: ResponseBody): LabResponse {
  const certain = error === PROPOSAL_DROPPED || error === NOT_LEADER;
  return { type: 'Response', id, ok, value, error, certain, version: revision };
}

function request(node: RaftNode, event: Occurrence, body: LabRequest): Reaction<RaftNode> {
  const { operation } = body;
  const { reads, sessionReads } = node.spec;
  if (operation.op !== 'get') {
    const key = operation.op === 'add' ? setKey(operation.key, operation.value) : operation.key;
    return ask(node, event, body, { op: 'put', key, value: operation.value });
  }
  const { lead } = node.member.raft;
  if (reads === 'leader-local' && lead !== null && lead !== node.member.config.name)
    // The leader answers the client itself.
    return [node, [{ kind: 'send', to: peer(node.lane, lead), body }]];
  if (sessionReads && node.member.store.revision < body.seen)
    return [{ ...node, held: [...node.held, body] }, []];
  const consistency = reads === 'lease' ? 'linearizable' : reads;
  return ask(node, event, body, { op: 'get', key: operation.key, consistency });
}

/** An element of a set is a key of its own, as one would do it with etcd. */
function setKey(key: string, element: string): string {
  return `${key}/${element}`;
}

function ask(
  node: RaftNode,
  event: Occurrence,
  { id, client }: LabRequest,
  operation: Operation,
): Reaction<RaftNode> {
  const body = { type: 'Request', id, client, operation };
  return pass(node, { ...event, body });
}

/** Session reads that this node can answer now. */
function release(node: RaftNode, effects: readonly Effect[]): Reaction<RaftNode> {
  const { held, member: state } = node;
  if (held.length === 0) return [node, effects];
  if (state.status !== 'running') return [{ ...node, held: [] }, effects];
  const { revision } = state.store;
  const ready = held.filter(({ seen }) => seen <= revision);
  if (ready.length === 0) return [node, effects];
  const answers = ready.map((one) =>
    respond(one, { ok: true, value: read(state.store, one.operation.key), version: revision }),
  );
  return [{ ...node, held: held.filter(({ seen }) => seen > revision) }, [...effects, ...answers]];
}

function answerLate(node: RaftNode, id: string): Reaction<RaftNode> {
  const late = node.delayed.find(({ answer }) => answer.id === id);
  if (late === undefined || node.member.status !== 'running') return [node, []];
  return [
    { ...node, delayed: node.delayed.filter((one) => one !== late) },
    [{ kind: 'send', to: late.to, body: late.answer }],
  ];
}
