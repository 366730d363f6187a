/** Replica placement, version merging and statecharts of the leaderless protocol. */

import { randomUint32 } from '../../../base/kernel/random';
import { createChart, setup } from '../../../base/kernel/statechart';
import type { Micros } from '../../../base/kernel/types';
import type { LeaderlessSpec } from '../../../kube/config/consistencySpec';
import { type LaneOperation, memoizeChart, type Reaction } from '../../runtime/protocol';
import { Elements } from './elements';
import type {
  LeaderlessNode,
  NodeState,
  OperationState,
  ReplicaResponse,
  ReplicaTarget,
  Version,
  VersionsByKey,
  VersionVector,
} from './types';

/** Cassandra: write_request_timeout 2 s and read_request_timeout 5 s (conf/cassandra.yaml). */
export const WRITE_TIMEOUT_MICROS: Micros = 2_000_000;
export const READ_TIMEOUT_MICROS: Micros = 5_000_000;
/**
 * Interval between a node's pings. With a short failure detector, it pings four times per detector
 * period.
 */
const PING_INTERVAL_MICROS: Micros = 200_000;

export function getPingInterval({ detector }: LeaderlessSpec): Micros {
  return Math.max(1, Math.min(PING_INTERVAL_MICROS, Math.floor(detector / 4)));
}

/**
 * Returns all nodes in ring order from the key's position. The first `n` own the key, and the rest
 * are fallbacks.
 */
export function getPreferenceList(nodes: readonly string[], key: string): readonly string[] {
  const from = randomUint32(0, `ring/${key}`, 0) % nodes.length;
  return from === 0 ? nodes : [...nodes.slice(from), ...nodes.slice(0, from)];
}

export function getKeyOwners({ setup }: LeaderlessNode, key: string): readonly string[] {
  const { nodes, spec } = setup;
  return spec.n >= nodes.length ? nodes : getPreferenceList(nodes, key).slice(0, spec.n);
}

/**
 * Whether the node believes that another is alive, because it pinged within the detector's timeout.
 */
export function isAlive(
  { setup, lastMessageAt }: LeaderlessNode,
  name: string,
  now: Micros,
): boolean {
  return name === setup.name || now - (lastMessageAt[name] ?? 0) <= setup.spec.detector;
}

/** Hints are kept only for a node that has not been unreachable for too long. */
export function canHint(
  { setup, lastMessageAt }: LeaderlessNode,
  owner: string,
  now: Micros,
): boolean {
  const { hintWindow } = setup.spec;
  return hintWindow > 0 && now - (lastMessageAt[owner] ?? 0) <= hintWindow;
}

/**
 * The targets of an operation, and the unreachable owners for which only the coordinator can keep a
 * hint.
 */
export interface ReplicaPlan {
  readonly targets: readonly ReplicaTarget[];
  readonly away: readonly string[];
}

/**
 * Targets all owners believed to be alive. In a sloppy quorum, the next healthy nodes in the ring
 * replace the others, one for one (Dynamo, section 4.6).
 */
export function planReplicas(node: LeaderlessNode, key: string, now: Micros): ReplicaPlan {
  const owners = getKeyOwners(node, key);
  const targets: ReplicaTarget[] = [];
  const away: string[] = [];
  for (const owner of owners) {
    if (isAlive(node, owner, now)) targets.push({ at: owner, owner });
    else if (canHint(node, owner, now)) away.push(owner);
  }
  const { spec, nodes } = node.setup;
  if (away.length === 0 || !spec.sloppy) return { targets, away };
  const healthy = getPreferenceList(nodes, key).filter(
    (name) => !owners.includes(name) && isAlive(node, name, now),
  );
  const covered = away.slice(0, healthy.length);
  return {
    targets: [...targets, ...covered.map((owner, i) => ({ at: healthy[i] ?? owner, owner }))],
    away: away.slice(covered.length),
  };
}

/**
 * Returns the replica that should coordinate a write instead of this node, or null. A version must
 * name a replica that holds its past, and an addition needs the set, so Dynamo (section 4.4) and
 * Riak forward such writes to the first healthy owner. Plain timestamps need neither, so Cassandra
 * does not.
 */
export function findCoordinator(
  node: LeaderlessNode,
  { op, key }: { readonly op: string; readonly key: string },
  now: Micros,
): string | null {
  if (op === 'get' || (op === 'put' && node.setup.spec.resolve === 'lww')) return null;
  const owners = getKeyOwners(node, key);
  if (owners.includes(node.setup.name)) return null;
  return owners.find((owner) => isAlive(node, owner, now)) ?? null;
}

/** Returns the newest versions among the responses, and the replicas that lack them. */
export function findStaleReplicas(
  { resolve }: LeaderlessSpec,
  responses: readonly ReplicaResponse[],
): { readonly newest: readonly Version[]; readonly stale: readonly string[] } {
  const newest = mergeAll(
    resolve,
    responses.map(({ versions }) => versions),
  );
  const stale = responses.filter(({ versions }) => !haveSameVersions(versions, newest));
  return { newest, stale: stale.map(({ from }) => from) };
}

type ConflictResolution = LeaderlessSpec['resolve'];
type Versions = readonly Version[];

export const NO_VERSIONS: Versions = [];

/**
 * Merges two copies of a key. With last write wins, the later stamp wins and ties go by name. With
 * version vectors, concurrent versions become siblings. Returns `local` itself if nothing is new.
 */
export function mergeVersions(
  resolve: ConflictResolution,
  local: Versions,
  incoming: Versions,
): Versions {
  const added = incoming.filter(
    (version) => !local.some((held) => supersedes(resolve, held, version)),
  );
  if (added.length === 0) return local;
  const kept = local.filter((version) => !added.some((held) => supersedes(resolve, held, version)));
  return [...kept, ...added].sort(compareVersions);
}

/** Whether `other` is the same as `held` or older. */
function supersedes(resolve: ConflictResolution, held: Version, other: Version): boolean {
  return resolve === 'lww'
    ? held.stamp > other.stamp || (held.stamp === other.stamp && held.by >= other.by)
    : (held.clock[other.by] ?? 0) >= other.stamp;
}

function compareVersions(a: Version, b: Version): number {
  if (a.by !== b.by) return a.by < b.by ? -1 : 1;
  return a.stamp - b.stamp;
}

/** Merges several responses for one key. */
function mergeAll(resolve: ConflictResolution, responses: readonly Versions[]): Versions {
  return responses.reduce(
    (merged, versions) => mergeVersions(resolve, merged, versions),
    NO_VERSIONS,
  );
}

/** Merges the versions of several keys into those held. */
export function mergeCopies(
  resolve: ConflictResolution,
  held: VersionsByKey,
  incoming: VersionsByKey,
): VersionsByKey {
  let next = held;
  for (const [key, versions] of Object.entries(incoming)) {
    const before = held[key] ?? NO_VERSIONS;
    const after = mergeVersions(resolve, before, versions);
    if (after !== before) next = { ...next, [key]: after };
  }
  return next;
}

/** Relies on versions being kept sorted. */
function haveSameVersions(a: Versions, b: Versions): boolean {
  return (
    a === b ||
    (a.length === b.length &&
      a.every((version, i) => version.by === b[i]?.by && version.stamp === b[i]?.stamp))
  );
}

/** Equal versions give equal digests, like a leaf of a Merkle tree. */
export function digestVersions(versions: Versions): string {
  return versions.map(({ by, stamp }) => `${by}@${stamp}`).join(',');
}

/** Returns the combined causal past of these versions and `seen`. */
export function joinVersionVectors(versions: Versions, seen: VersionVector): VersionVector {
  const joined: Record<string, number> = { ...seen };
  for (const { clock } of versions)
    for (const [by, count] of Object.entries(clock)) joined[by] = Math.max(joined[by] ?? 0, count);
  return joined;
}

/** Returns what a write stores. An addition keeps every element that its coordinator knows. */
export function getWrittenContent(
  { op, value }: Exclude<LaneOperation, { op: 'get' }>,
  known: Versions,
): Version['content'] {
  return op === 'put' ? value : Elements.with(value, getElementSets(known));
}

export function getElementSets(versions: Versions): Elements[] {
  return versions.flatMap(({ content }) => (content instanceof Elements ? [content] : []));
}

/** Returns one value per sibling: a register's value, or a set's elements joined by commas. */
export function getVersionValues(versions: Versions): string[] {
  return versions.map(({ content }) =>
    content instanceof Elements ? [...Elements.union([content])].join(',') : content,
  );
}

/**
 * Copies the node with some fields changed. It goes field by field, because a spread costs several
 * times as much and every message needs a copy.
 */
export function updateNode(
  node: LeaderlessNode,
  {
    copies = node.copies,
    hints = node.hints,
    scheduledHintReplays = node.scheduledHintReplays,
    context = node.context,
    stamp = node.stamp,
    count = node.count,
    operations = node.operations,
    pendingDiskWrites = node.pendingDiskWrites,
    lastMessageAt = node.lastMessageAt,
    nextTimeoutAt = node.nextTimeoutAt,
    incarnationNumber = node.incarnationNumber,
    value = node.value,
  }: Partial<Omit<LeaderlessNode, 'setup'>>,
): LeaderlessNode {
  return {
    setup: node.setup,
    copies,
    hints,
    scheduledHintReplays,
    context,
    stamp,
    count,
    operations,
    pendingDiskWrites,
    lastMessageAt,
    nextTimeoutAt,
    incarnationNumber,
    value,
  };
}

export type OperationEvent =
  | 'WRITE_SENT'
  | 'READ_SENT'
  | 'TOO_FEW_ALIVE'
  | 'ENOUGH_ACKS'
  | 'ENOUGH_VALUES'
  | 'REPAIR_FIRST'
  | 'REPAIRED'
  | 'OUT_OF_TIME';

/** Statechart of an operation at its coordinator, from request to response. */
const operationDefinition = setup({
  types: { events: {} as { type: OperationEvent } },
}).createMachine({
  id: 'operation',
  initial: 'fanout',
  states: {
    fanout: { on: { WRITE_SENT: 'waitW', READ_SENT: 'waitR', TOO_FEW_ALIVE: 'unavailable' } },
    waitW: { on: { ENOUGH_ACKS: 'ok', OUT_OF_TIME: 'timeout' } },
    waitR: { on: { ENOUGH_VALUES: 'ok', REPAIR_FIRST: 'repairing', OUT_OF_TIME: 'timeout' } },
    repairing: { on: { REPAIRED: 'ok', OUT_OF_TIME: 'timeout' } },
    ok: { type: 'final' },
    unavailable: { type: 'final' },
    timeout: { type: 'final' },
  },
});
type NodeEvent = 'HINT_KEPT' | 'REPLAY_SENT' | 'HINTS_LEFT' | 'HINTS_GONE';

/** Statechart of a node. All nodes are equal, but some hold hints for others. */
const nodeDefinition = setup({
  types: { events: {} as { type: NodeEvent } },
}).createMachine({
  id: 'node',
  initial: 'replica',
  states: {
    replica: { on: { HINT_KEPT: 'keepingHints' } },
    keepingHints: { on: { REPLAY_SENT: 'handingOff', HINTS_GONE: 'replica' } },
    handingOff: { on: { HINTS_LEFT: 'keepingHints', HINTS_GONE: 'replica' } },
  },
});

export const operationChart = createChart<unknown, { readonly type: string }>(operationDefinition);
export const nodeChart = createChart<unknown, { readonly type: string }>(nodeDefinition);

export const getNextOperationState: (
  value: OperationState,
  event: OperationEvent,
) => OperationState = memoizeChart<OperationState>(operationChart, 'request');
export const getNextNodeState: (value: NodeState, event: NodeEvent) => NodeState =
  memoizeChart<NodeState>(nodeChart);

export type LeaderlessStep = Reaction<LeaderlessNode>;

/** Runs one step after another and combines their effects. */
export function andThen(
  [node, effects]: LeaderlessStep,
  nextStep: (node: LeaderlessNode) => LeaderlessStep,
): LeaderlessStep {
  const [next, further] = nextStep(node);
  return [next, further.length === 0 ? effects : [...effects, ...further]];
}

/** Returns the first owner whose hints could be replayed now. */
export function findReplayableOwner(node: LeaderlessNode, now: Micros): string | null {
  return Object.keys(node.hints).find((owner) => isAlive(node, owner, now)) ?? null;
}
