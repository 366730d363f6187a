/**
 * The primary-replica protocol, modeled on MongoDB, Redis Sentinel and HBase.
 *
 * Simplified:
 * - With `syncCommit` (PostgreSQL, MySQL), the primary answers and shows a write only once it is on
 *   its disk and `w` nodes have it. It ships the entry before its own flush, unlike the real ones.
 * - With `inMemory` (Redis), a killed node keeps only its last snapshot, which takes no time to
 *   save. The replication backlog has no limit, so only a diverged replica gets a full copy.
 * - MongoDB with `w: 1` and HBase flush after `fsync`, sooner than the real ones. `syncsLater`
 *   marks such presets, so that the picture admits it in a power cut.
 * - Entries are pushed, and a resync transfers only what follows the common point.
 * - Sentinels learn configurations from nodes' responses, notify an old primary at their next ping,
 *   need a majority, and survive their host's crash.
 * - A contacted secondary forwards a request that it may not serve once, to the primary that it
 *   knows. Real drivers find the primary themselves.
 * - MongoDB lacks chained replication, arbiters, priorities, catch-up and takeover elections, flow
 *   control and write timeouts. Redis lacks TILT mode, expiry and scripts, and HBase its master and
 *   log splitting.
 */

import type { PrimarySpec } from '../../../kube/config/consistencySpec';
import type { EntityStatechart } from '../../../kube/contract/contract';
import { createLaneActor } from '../../runtime/actor';
import { createStoppedProcess, type ProcessState, withLifecycle } from '../../runtime/lifecycle';
import type { NodeProcess, NodeSetup, Protocol } from '../../runtime/protocol';
import type { ReadMode } from '../../settings';
import { getSentinelName, handleElectionTimeout } from './elect';
import { crashNode, type NodeBody, reactNode, startNode } from './node';
import { EMPTY_OPLOG, getLogLength, readRegister, replicaChart, sentinelChart } from './rules';
import { reactSentinel, type SentinelBody, startSentinel } from './sentinel';
import { saveSnapshotIfDue } from './snapshots';
import type { PrimaryNode, PrimaryState, Sentinel } from './types';

const nodeProcess: NodeProcess<PrimaryState> = {
  start: (state, event) =>
    state.what === 'node' ? startNode(state, event) : startSentinel(state, event),
  // The casts are safe: nodes and sentinels each receive only their own messages.
  react: (state, event, body) =>
    state.what === 'node'
      ? reactNode(saveSnapshotIfDue(state, event.at), event, body as NodeBody)
      : reactSentinel(state, event, body as SentinelBody),
  crash: (state, event) => (state.what === 'node' ? crashNode(state, event) : state),
  // Expires a secondary's election timeout now.
  fire: (state, { at }, { event }) =>
    state.what === 'node' && event === 'ELECTION_DUE' && canStartElection(state)
      ? handleElectionTimeout({ ...state, lastContactAt: at - state.electionTimeout }, at)
      : [state, []],
};

/** The cast is safe: `checkTimeline` has verified that the mode belongs to this protocol. */
function withReadMode(spec: PrimarySpec, mode: ReadMode): PrimarySpec {
  return { ...spec, reads: mode as PrimarySpec['reads'] };
}

/** A primary that ships its log without waiting for all replicas, and a way to replace it. */
export const primaryProtocol: Protocol<'primary', ProcessState<PrimaryState>> = {
  kind: 'primary',
  createNode: createPrimaryNode,
  component: withLifecycle(nodeProcess),
  status: ({ status }) => status,
  replica({ status, inner }, key) {
    if (inner.what === 'watcher')
      return { role: inner.sentinelPhase, leads: false, term: inner.epoch, values: [] };
    const { role, term, log } = inner;
    const value = readRegister(log, key, getLogLength(log));
    return {
      role,
      leads: status === 'running' && role === 'primary',
      term,
      values: value === null ? [] : [value],
    };
  },
  actors: getPrimaryActors,
  *elements({ inner }, key) {
    if (inner.what === 'watcher') return;
    for (const entry of inner.log.entries)
      if (entry.op === 'add' && entry.key === key) yield entry.value;
  },
  reads: {
    // Only the lane's nodes are queried for the read mode, never its sentinels.
    of: ({ inner }) => (inner.what === 'node' ? inner.spec.reads : 'primary'),
    with: (state, mode) =>
      state.inner.what === 'node'
        ? { ...state, inner: { ...state.inner, spec: withReadMode(state.inner.spec, mode) } }
        : state,
  },
  createOtherEntities: createSentinels,
};

/**
 * Returns the statechart of a replica or a sentinel. Pending requests have none; the primary keeps
 * them in a list.
 */
function getPrimaryActors({
  status,
  inner,
}: ProcessState<PrimaryState>): readonly EntityStatechart[] {
  const isRunning = status === 'running';
  return [
    inner.what === 'node' ? getNodeActor(inner, isRunning) : getSentinelActor(inner, isRunning),
  ];
}

/** Whether the node is a secondary that campaigns when its election timeout expires. */
function canStartElection({ spec, role }: PrimaryNode): boolean {
  return spec.failover === 'quorumElection' && role === 'secondary';
}

function getNodeActor(node: PrimaryNode, isRunning: boolean): EntityStatechart {
  const { role, term, votedFor, primary, log, durable, commit, lastContactAt, electionTimeout } =
    node;
  return createLaneActor({
    definition: replicaChart.definition,
    value: isRunning ? role : null,
    context: node,
    fields: [
      { name: 'role', value: role },
      { name: 'term', value: term },
      { name: 'votedFor', value: votedFor },
      { name: 'primary', value: primary },
      { name: 'log', value: getLogLength(log) },
      { name: 'durable', value: node.spec.inMemory ? node.snapshot.length : durable },
      { name: 'commit', value: commit },
      { name: 'votes', value: node.votes.join(', ') || null },
      { name: 'waiting', value: node.waiting.length },
      { name: 'heardAt', value: lastContactAt, unit: 'time' },
      { name: 'patience', value: electionTimeout, unit: 'duration' },
    ],
    triggers: canStartElection(node) ? { ELECTION_DUE: 'fire' } : {},
  });
}

function getSentinelActor(sentinel: Sentinel, isRunning: boolean): EntityStatechart {
  const {
    sentinelPhase,
    epoch,
    votedFor,
    primary,
    since,
    agreeingSentinels,
    votes,
    failoverAllowedAt,
  } = sentinel;
  return createLaneActor({
    definition: sentinelChart.definition,
    value: isRunning ? sentinelPhase : null,
    context: sentinel,
    fields: [
      { name: 'mood', value: sentinelPhase },
      { name: 'epoch', value: epoch },
      { name: 'votedFor', value: votedFor },
      { name: 'primary', value: primary },
      { name: 'since', value: since },
      { name: 'agree', value: agreeingSentinels.join(', ') || null },
      { name: 'votes', value: votes.join(', ') || null },
      { name: 'mayTryAt', value: failoverAllowedAt, unit: 'time' },
    ],
    triggers: { DOWN: 'clock', GAVE_UP: 'clock' },
  });
}

type PrimarySetup = NodeSetup<'primary'>;

/** The first node starts as the primary, and all nodes know it. */
function createPrimaryNode(setup: PrimarySetup): ProcessState<PrimaryState> {
  const { spec, lane, name, nodes, seed, fsync } = setup;
  const [first = name] = nodes;
  const node: PrimaryNode = {
    what: 'node',
    spec,
    lane,
    name,
    nodes,
    seed,
    fsync,
    starts: -1,
    role: name === first ? 'primary' : 'secondary',
    term: 1,
    votedFor: null,
    primary: first,
    log: EMPTY_OPLOG,
    durable: 0,
    snapshot: { length: 0, at: 0 },
    flushing: false,
    commit: 0,
    followedTenure: '',
    verifiedLogIndex: 0,
    lastContactAt: 0,
    randomCounter: 0,
    electionTimeout: 0,
    dry: false,
    votes: [],
    progress: {},
    waiting: [],
    accepted: {},
    sessions: {},
  };
  return createStoppedProcess<PrimaryState>(node);
}

/** Creates one sentinel per host, if failover is by sentinels. */
function createSentinels(
  setups: readonly PrimarySetup[],
): readonly { readonly name: string; readonly state: ProcessState<PrimaryState> }[] {
  return setups
    .filter(({ spec }) => spec.failover === 'sentinel')
    .map(({ spec, lane, name, nodes, seed }) => {
      const sentinel: Sentinel = {
        what: 'watcher',
        spec,
        lane,
        name: getSentinelName(name),
        sentinelNames: nodes.map(getSentinelName),
        nodes,
        seed,
        randomCounter: 0,
        sentinelPhase: 'watching',
        epoch: 1,
        votedFor: null,
        primary: nodes[0] ?? name,
        since: 1,
        configuredAt: 0,
        seen: {},
        agreeingSentinels: [],
        votes: [],
        failoverAllowedAt: 0,
      };
      return { name: sentinel.name, state: createStoppedProcess<PrimaryState>(sentinel) };
    });
}
