import { AppendList } from '../../../../src/sim/base/kernel/appendList';
import { EMPTY_CONFIGURATION } from '../../../../src/sim/control-plane/etcd/raft/configuration';
import {
  checkInvariants,
  createInvariantState,
  type RaftInvariantState,
} from '../../../../src/sim/control-plane/etcd/raft/invariants';
import {
  createRaft,
  getEntriesToApply,
  hasReady,
  step,
  takeReady,
} from '../../../../src/sim/control-plane/etcd/raft/raft';
import {
  compareIds,
  type Message,
  type RaftInput,
  type RaftOptions,
  type RaftRefusal,
  type RaftState,
} from '../../../../src/sim/control-plane/etcd/raft/types';
import { type JsonObject, parseConfiguration, parseEntry } from './format';

/**
 * The execution model from the Raft vectors' README: disk writes are instant, and the network is
 * one FIFO queue.
 */
export interface VectorNode {
  state: RaftState;
  running: boolean;
  readonly reads: [string, number][];
}
export interface VectorCluster {
  readonly nodes: Map<string, VectorNode>;
  queue: Message[];
  readonly downLinks: Set<string>;
  invariants: RaftInvariantState;
}

const CONFIG_KEYS = new Set(
  (
    'voters learners nodes bootstrapIndex electionTick heartbeatTick timeouts preVote checkQuorum stepDownOnRemoval ' +
    'disableProposalForwarding readOnly maxInflight maxSizePerMsg id term vote commit log blank'
  ).split(' '),
);

export function createCluster(config: JsonObject): VectorCluster {
  const cluster: VectorCluster = {
    nodes: new Map(),
    queue: [],
    downLinks: new Set(),
    invariants: createInvariantState(),
  };
  const nodes = (config.nodes ??
    [config.voters ?? [], config.learners ?? []].flat().map((id) => ({ id }))) as JsonObject[];
  for (const raw of [...nodes].sort((a, b) => compareIds(String(a.id), String(b.id)))) {
    const merged = { ...config, ...raw };
    for (const key of Object.keys(merged)) {
      if (!CONFIG_KEYS.has(key)) throw new Error(`unknown key of a configuration: ${key}`);
    }
    const id = String(raw.id);
    const state = createNode(id, merged);
    cluster.nodes.set(id, { state, running: true, reads: [] });
    cluster.invariants = checkInvariants(cluster.invariants, {
      id,
      before: null,
      after: state,
      restarted: false,
      event: -1,
    });
  }
  for (const id of cluster.nodes.keys()) settle(cluster, id);
  return cluster;
}

function createNode(id: string, config: JsonObject): RaftState {
  const blank = config.blank === true;
  const boot = blank ? 0 : Number(config.bootstrapIndex ?? 0);
  const members = blank ? EMPTY_CONFIGURATION : parseConfiguration(config);
  const entries = ((config.log ?? []) as unknown[]).map(parseEntry);
  const vote = Number(config.vote ?? 0);
  return createRaft({
    id,
    options: parseRaftOptions(id, config),
    hardState: {
      term: Number(config.term ?? (boot > 0 ? 1 : 0)),
      vote: vote === 0 ? null : String(vote),
      commit: Math.max(Number(config.commit ?? 0), boot),
    },
    log: {
      snapshot: { index: boot, term: boot > 0 ? 1 : 0, config: members, data: null },
      entries: AppendList.of(entries),
      stable: boot + entries.length,
    },
    config: members,
    applied: boot,
  });
}

function parseRaftOptions(id: string, config: JsonObject): RaftOptions {
  const electionTick = Number(config.electionTick ?? 10);
  const timeouts = (config.timeouts ?? {}) as Record<string, number>;
  return {
    electionTick,
    heartbeatTick: Number(config.heartbeatTick ?? 1),
    preVote: config.preVote === true,
    checkQuorum: config.checkQuorum === true,
    stepDownOnRemoval: config.stepDownOnRemoval === true,
    disableProposalForwarding: config.disableProposalForwarding === true,
    readOnly: config.readOnly === 'lease' ? 'lease' : 'safe',
    maxInflight: Number(config.maxInflight ?? 256),
    maxSizePerMsg:
      config.maxSizePerMsg === undefined ? Number.POSITIVE_INFINITY : Number(config.maxSizePerMsg),
    timeout: { kind: 'fixed', ticks: timeouts[id] ?? electionTick },
    rules: { ownTermCommit: true, oneVotePerTerm: true, persistBeforeAnswer: true },
  };
}

/** Applies an input to a node and processes its Ready output until none is left. */
export function applyInput(
  cluster: VectorCluster,
  id: string,
  raftInput: RaftInput,
): RaftRefusal | null {
  const node = getRunningNode(cluster, id);
  const refusal = stepNode(cluster, id, node, raftInput);
  settle(cluster, id);
  return refusal;
}

export function getNode(cluster: VectorCluster, id: string): VectorNode {
  const node = cluster.nodes.get(id);
  if (node === undefined) throw new Error(`there is no node ${id}`);
  return node;
}

export function getRunningNode(cluster: VectorCluster, id: string): VectorNode {
  const node = getNode(cluster, id);
  if (!node.running) throw new Error(`node ${id} is down`);
  return node;
}

function stepNode(
  cluster: VectorCluster,
  id: string,
  node: VectorNode,
  raftInput: RaftInput,
): RaftRefusal | null {
  const before = node.state;
  const { state, refusal } = step(before, raftInput, -1);
  node.state = state;
  cluster.invariants = checkInvariants(cluster.invariants, {
    id,
    before,
    after: state,
    restarted: false,
    event: -1,
  });
  return refusal;
}

/**
 * Persists, sends and applies, and only then delivers the node's own acknowledgments. Repeats until
 * the node has no Ready output.
 */
function settle(cluster: VectorCluster, id: string): void {
  const node = getRunningNode(cluster, id);
  while (hasReady(node.state)) {
    const { state, ready } = takeReady(node.state);
    node.state = state;
    const last = ready.entries.at(-1);
    if (last !== undefined)
      stepNode(cluster, id, node, { type: 'stored', index: last.index, term: last.term });
    for (const message of [...ready.messages, ...ready.afterAppend]) {
      if (message.to !== id && !isLinkDown(cluster, id, message.to)) cluster.queue.push(message);
    }
    for (const { context, index } of ready.readStates) node.reads.push([context, index]);
    const toApply = getEntriesToApply(node.state).at(-1);
    if (toApply !== undefined) stepNode(cluster, id, node, { type: 'applied', to: toApply.index });
    for (const message of ready.afterAppend) {
      if (message.to === id) stepNode(cluster, id, node, { type: 'message', message });
    }
  }
}

export function restartNode(cluster: VectorCluster, id: string): void {
  const node = getNode(cluster, id);
  const { options, term, vote, commit, log, config, applied } = node.state;
  const before = node.state;
  node.state = createRaft({ id, options, hardState: { term, vote, commit }, log, config, applied });
  node.running = true;
  cluster.invariants = checkInvariants(cluster.invariants, {
    id,
    before,
    after: node.state,
    restarted: true,
    event: -1,
  });
  settle(cluster, id);
}

/** Delivers one message, or drops it if the link or the recipient is down. */
export function deliverMessage(cluster: VectorCluster, message: Message): void {
  const node = cluster.nodes.get(message.to);
  if (isLinkDown(cluster, message.from, message.to) || node === undefined || !node.running) return;
  applyInput(cluster, message.to, { type: 'message', message });
}

export function isLinkDown(cluster: VectorCluster, from: string, to: string): boolean {
  return cluster.downLinks.has(`${from}>${to}`);
}
