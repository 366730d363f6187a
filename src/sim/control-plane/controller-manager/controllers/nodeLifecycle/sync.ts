/** The steps and rules of the node lifecycle controller. */

import { getOwn } from '../../../../base/kernel/json';
import { SortedMap } from '../../../../base/kernel/sortedMap';
import { SECOND } from '../../../../base/kernel/time';
import type { EventId, Micros } from '../../../../base/kernel/types';
import { getObjectKey } from '../../../../kube/api/api';
import { isReady } from '../../../../kube/api/conditions';
import { hasChange } from '../../../../kube/api/release';
import { formatTimestamp, toRunMicros } from '../../../../kube/api/time';
import type { Node, NodeCondition, Pod, Taint } from '../../../../kube/api/types';
import { getCached, listCached } from '../../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  callApiWithBackoff,
  failSync,
  PERIODIC_KEY,
  runConcurrently,
  type SyncContext,
  type SyncTask,
} from '../../../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  buildPatchRequest,
  buildUpdateRequest,
} from '../../../../kube/controller-runtime/controllerRef';
import { listPodsOnNode } from '../../../../kube/controller-runtime/pods';
import { rateToInterval } from '../../../../kube/controller-runtime/syncRunner';

export interface NodeLifecycleMemory {
  /** The event that delivered each node's last heartbeat. */
  readonly heartbeatEvents: SortedMap<EventId>;
  /** Nodes and zones as observed by the last monitor pass. */
  readonly health: SortedMap<NodeHealth>;
  readonly zones: SortedMap<ZoneStatus>;
}
interface NodeHealth {
  readonly uid: string;
  readonly lastHeartbeatEvent: EventId | undefined;
  /** Time when a monitor pass first saw that heartbeat. The node's own clock is not trusted. */
  readonly at: Micros;
}
type ZoneState = 'Normal' | 'PartialDisruption' | 'FullDisruption';
interface ZoneStatus {
  readonly state: ZoneState;
  /** Number of nodes per second that may get a NoExecute taint. */
  readonly rate: number;
  /** Earliest time at which the next node may be tainted. */
  readonly nextTaintAllowedAt: Micros;
}

export function getEvictionLimits({ flags }: Pick<SyncContext, 'flags'>) {
  return {
    unhealthyZoneThreshold: flags['unhealthy-zone-threshold'],
    largeClusterSizeThreshold: flags['large-cluster-size-threshold'],
    nodeEvictionRate: flags['node-eviction-rate'],
    secondaryNodeEvictionRate: flags['secondary-node-eviction-rate'],
  };
}
type EvictionLimits = ReturnType<typeof getEvictionLimits>;

/** Prefix of the queue key of a node whose NoExecute taint is due between two monitor passes. */
export const NO_EXECUTE_KEY_PREFIX = 'NoExecute:';

/** Taint keys by condition type and unhealthy status. */
const CONDITION_TAINTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Ready: {
    False: 'node.kubernetes.io/not-ready',
    Unknown: 'node.kubernetes.io/unreachable',
  },
  MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
  DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
  NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
  PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
};
const UNSCHEDULABLE_TAINT = 'node.kubernetes.io/unschedulable';
/** Taints that this controller manages. It leaves all others alone. */
const MANAGED_TAINTS = {
  NoExecute: Object.values(CONDITION_TAINTS.Ready ?? {}),
  NoSchedule: [
    UNSCHEDULABLE_TAINT,
    ...Object.values(CONDITION_TAINTS).flatMap((keys) => Object.values(keys)),
  ],
};

export function getReadyCondition(object: Node | Pod | null): NodeCondition | undefined {
  return object?.status?.conditions?.find(({ type }) => type === 'Ready');
}

/**
 * Returns the beta labels that differ from the stable ones. Old manifests still select nodes by
 * them (reconcileNodeLabels).
 */
export function getStaleBetaLabels({
  metadata: { labels = {} },
}: Node): (readonly [string, string])[] {
  return ['kubernetes.io/os', 'kubernetes.io/arch'].flatMap((key) => {
    const value = labels[key];
    return value === undefined || value === labels[`beta.${key}`]
      ? []
      : [[`beta.${key}`, value] as const];
  });
}

export function isOnUnreadyNode(
  { caches }: ControllerContext<NodeLifecycleMemory>,
  { spec }: Pod,
): boolean {
  return (
    (getReadyCondition(getCached(caches, 'nodes', spec.nodeName ?? ''))?.status ?? 'True') !==
    'True'
  );
}

export function* syncPod(ctx: SyncContext<NodeLifecycleMemory>): SyncTask {
  const pod = getCached(ctx.caches, 'pods', ctx.key);
  const error = pod !== null && isOnUnreadyNode(ctx, pod) ? yield* markPodNotReady(ctx, pod) : '';
  if (error !== '') yield* failSync(error);
}

/**
 * Marks a pod not ready, which its kubelet can no longer do (controller/util/node,
 * MarkPodsNotReady). Returns an error message, or ''.
 */
function* markPodNotReady(ctx: SyncContext<NodeLifecycleMemory>, pod: Pod): SyncTask<string> {
  const ready = getReadyCondition(pod);
  if (ready === undefined || ready.status === 'False') return '';
  const lastTransitionTime = formatTimestamp(ctx.epoch, ctx.now);
  const conditions = pod.status.conditions?.map((condition) =>
    condition === ready ? { ...condition, status: 'False', lastTransitionTime } : condition,
  );
  ctx.note('podNotReady', { pod: getObjectKey(pod), node: pod.spec.nodeName });
  const marked = { ...pod, status: { ...pod.status, conditions } };
  const { code, error } = yield* callApi(buildUpdateRequest('pods', marked, 'status'));
  if (code === 404) return '';
  ctx.recordEvent(pod, 'Warning', 'NodeNotReady', 'Node is not ready');
  return error;
}

/**
 * Reconciles a node's NoSchedule taints and beta labels. Every node starts with a NoSchedule taint,
 * which is removed when its kubelet is ready (doNoScheduleTaintingPass).
 */
export function* syncNode(ctx: SyncContext<NodeLifecycleMemory>): SyncTask {
  const node = getCached(ctx.caches, 'nodes', ctx.key);
  if (node === null) return;
  if ((yield* reconcileTaints(ctx, node, 'NoSchedule', getDesiredNoScheduleTaints)) === null)
    yield* failSync(`failed to swap taints of node ${ctx.key}`);
  const stale = getStaleBetaLabels(node);
  if (stale.length === 0) return;
  const { error } = yield* callApi(
    buildPatchRequest('nodes', node, { metadata: { labels: Object.fromEntries(stale) } }),
  );
  if (error !== '') yield* failSync(error);
}

/** Returns the sorted keys of the NoSchedule taints that the node's state calls for. */
export function getDesiredNoScheduleTaints({
  spec,
  status,
}: Pick<Node, 'spec' | 'status'>): readonly string[] {
  const keys = (status?.conditions ?? []).flatMap(
    ({ type, status: conditionStatus }) =>
      getOwn(getOwn(CONDITION_TAINTS, type) ?? {}, conditionStatus) ?? [],
  );
  return [...keys, ...(spec?.unschedulable === true ? [UNSCHEDULABLE_TAINT] : [])].sort();
}

/** Returns the sorted keys of the NoExecute taints that the node's state calls for. */
function getDesiredNoExecuteTaints(node: Node): readonly string[] {
  return getDesiredNoScheduleTaints(node).filter((key) => MANAGED_TAINTS.NoExecute.includes(key));
}

export function getManagedTaints(
  { spec }: Node,
  effect: keyof typeof MANAGED_TAINTS,
): readonly string[] {
  return (spec?.taints ?? [])
    .filter((taint) => taint.effect === effect && MANAGED_TAINTS[effect].includes(taint.key))
    .map(({ key }) => key)
    .sort();
}

/** UpdateTaintBackoff waits 100 to 200 ms. */
const TAINT_PAUSE_MICROS = 150_000;

/**
 * Sets the node's managed taints of one effect to the desired ones. Returns the updated node, or
 * null on failure. Taints are written as a whole list, so a conflict forces a new read, for at most
 * five tries (controller_utils.go, UpdateTaintBackoff).
 */
function* reconcileTaints(
  ctx: SyncContext<NodeLifecycleMemory>,
  node: Node,
  effect: keyof typeof MANAGED_TAINTS,
  getDesired: (node: Node) => readonly string[] = () => [],
  tries = 1,
): SyncTask<Node | null> {
  const [current, desired] = [getManagedTaints(node, effect), getDesired(node)];
  if (current.join() === desired.join()) return node;
  const { name, resourceVersion } = node.metadata;
  const added = desired.filter((key) => !current.includes(key));
  const removed = current.filter((key) => !desired.includes(key));
  const taints: Taint[] = [
    ...(node.spec?.taints ?? []).filter(
      (taint) => taint.effect !== effect || !removed.includes(taint.key),
    ),
    ...added.map((key) => ({ key, effect, timeAdded: formatTimestamp(ctx.epoch, ctx.now) })),
  ];
  const change = [...removed, ...added]
    .map((key) => `${current.includes(key) ? '−' : '+'}${key.split('/')[1]}:${effect}`)
    .join(' ');
  const noteData = { node: name, taints: taints.map(({ key }) => key), change };
  if (tries === 1)
    ctx.note(
      'taints',
      noteData,
      ctx.key === PERIODIC_KEY ? ctx.memory.heartbeatEvents.get(name) : undefined,
    );
  const spec = { taints: taints.length > 0 ? taints : null };
  const response = yield* callApi(
    buildPatchRequest('nodes', node, { metadata: { resourceVersion }, spec }),
  );
  if (response.error === '') return response.body as Node;
  if (response.code !== 409 || tries === 5) return null;
  const read = buildGetRequest('nodes', name);
  const { error, body } = yield* callApiWithBackoff(read, tries, TAINT_PAUSE_MICROS);
  return error === ''
    ? yield* reconcileTaints(ctx, body as Node, effect, getDesired, tries + 1)
    : null;
}

/** The working data of a sync. Only a monitor pass uses more than `ctx`. */
export interface NodeLifecycleSync {
  readonly ctx: SyncContext<NodeLifecycleMemory>;
  observed: readonly (readonly [Node, NodeHealth])[];
  /** The nodes with this pass's changes, except those whose status could not be written. */
  nodes: readonly Node[];
  /** When the first zone was checked. The rate limits of all zones count from this time. */
  disruptionCheckedAt: Micros;
  /** The zones checked so far. */
  zones: SortedMap<ZoneStatus>;
  /** The zone checked last, with its nodes that lack their NoExecute taint. */
  zone: { readonly name: string; readonly status: ZoneStatus; readonly waiting: readonly Node[] };
}

export function startSync(ctx: SyncContext<NodeLifecycleMemory>): NodeLifecycleSync {
  // Each other field is set by a step before a later one reads it.
  return { ctx, zones: SortedMap.of() } as NodeLifecycleSync;
}

/** Starts a monitor pass. The next pass picks up whatever fails in this one. */
export function observeNodes(sync: NodeLifecycleSync): undefined {
  const { ctx } = sync;
  const { caches, memory } = ctx;
  for (const [name, { uid }] of memory.health)
    if (getCached(caches, 'nodes', name) === null)
      recordNodeEvent(
        ctx,
        { name, uid },
        'RemovingNode',
        `event: Removing Node ${name} from Controller`,
      );
  sync.nodes = listCached(caches, 'nodes');
  sync.observed = sync.nodes.map((node) => [node, observeNodeHealth(ctx, node)] as const);
}

export function* updateNodes(sync: NodeLifecycleSync): SyncTask {
  const checked = yield* runConcurrently(
    sync.observed.map(([node, health]) => checkNode(sync.ctx, node, health)),
  );
  sync.nodes = checked.filter((node) => node !== null);
}

export function saveHealth({ ctx, observed, zones }: NodeLifecycleSync): undefined {
  const { memory } = ctx;
  // If the controller itself was partitioned, every node gets a full grace period again.
  const hasRecovered =
    wasFullyDisrupted(memory.zones.values()) && !wasFullyDisrupted(zones.values());
  const health = SortedMap.of(
    observed.map(([node, nodeHealth]) => [
      getObjectKey(node),
      hasRecovered ? { ...nodeHealth, at: ctx.now } : nodeHealth,
    ]),
  );
  ctx.updateMemory(({ heartbeatEvents }) => ({ heartbeatEvents, health, zones }));
}

export function recordNodeEvent(
  ctx: Pick<SyncContext, 'recordEvent'>,
  { name, uid }: Pick<Node['metadata'], 'name' | 'uid'>,
  reason: string,
  message = `status is now: ${reason}`,
): void {
  ctx.recordEvent(
    { kind: 'Node', name, uid, apiVersion: 'v1' },
    'Normal',
    reason,
    `Node ${name} ${message}`,
  );
}

function observeNodeHealth(
  { memory, epoch, now }: SyncContext<NodeLifecycleMemory>,
  node: Node,
): NodeHealth {
  const { name, uid, creationTimestamp } = node.metadata;
  const [before, beat] = [memory.health.get(name), memory.heartbeatEvents.get(name)];
  if (before !== undefined && before.lastHeartbeatEvent === beat) return before;
  const hasNeverReported = beat === undefined && getReadyCondition(node) === undefined;
  return {
    uid,
    lastHeartbeatEvent: beat,
    at: hasNeverReported ? toRunMicros(epoch, creationTimestamp) : now,
  };
}

export function getGracePeriod({ flags }: SyncContext<NodeLifecycleMemory>, node: Node): Micros {
  return flags[
    getReadyCondition(node) === undefined
      ? 'node-startup-grace-period'
      : 'node-monitor-grace-period'
  ];
}

/** Whether the grace period has passed since the heartbeat, and the node is not yet marked. */
export function hasFallenSilent(
  ctx: SyncContext<NodeLifecycleMemory>,
  node: Node,
  heartbeatAt: Micros,
): boolean {
  return (
    getReadyCondition(node)?.status !== 'Unknown' &&
    ctx.now > heartbeatAt + getGracePeriod(ctx, node)
  );
}

/**
 * Checks one node's health. Returns the updated node, or null if the write failed and the node is
 * ignored in this pass.
 */
function* checkNode(
  ctx: SyncContext<NodeLifecycleMemory>,
  cachedNode: Node,
  { lastHeartbeatEvent, at }: NodeHealth,
): SyncTask<Node | null> {
  const { name } = cachedNode.metadata;
  let node = cachedNode;
  if (!ctx.memory.health.has(name)) {
    recordNodeEvent(
      ctx,
      node.metadata,
      'RegisteredNode',
      `event: Registered Node ${name} in Controller`,
    );
    // A new leader treats every node as new, so the pods' toleration time restarts.
    node = (yield* reconcileTaints(ctx, node, 'NoExecute')) ?? node;
  }
  const ready = getReadyCondition(node)?.status;
  if (hasFallenSilent(ctx, node, at)) {
    ctx.note(
      'nodeSilent',
      { node: name, seconds: getGracePeriod(ctx, node) / SECOND, since: at },
      lastHeartbeatEvent,
    );
    const { error, body } = yield* callApi(
      buildUpdateRequest('nodes', withUnknownConditions(ctx, node), 'status'),
    );
    if (error !== '') return null;
    node = body as Node;
    if (ready === 'True') yield* markPodsNotReady(ctx, node);
  }
  // Only a node's first NoExecute taint is rate limited.
  if (getManagedTaints(node, 'NoExecute').length === 0) return node;
  return (yield* reconcileTaints(ctx, node, 'NoExecute', getDesiredNoExecuteTaints)) ?? node;
}

function* markPodsNotReady(ctx: SyncContext<NodeLifecycleMemory>, { metadata }: Node): SyncTask {
  recordNodeEvent(ctx, metadata, 'NodeNotReady');
  for (const pod of listPodsOnNode(ctx, metadata.name))
    if ((yield* markPodNotReady(ctx, pod)) !== '') ctx.enqueue(getObjectKey(pod));
}

/** Sets the conditions that only the kubelet reports to Unknown (tryUpdateNodeHealth). */
function withUnknownConditions({ epoch, now }: SyncContext<NodeLifecycleMemory>, node: Node): Node {
  const conditions = [...(node.status?.conditions ?? [])];
  for (const type of ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure']) {
    const unknown = {
      type,
      status: 'Unknown',
      lastTransitionTime: formatTimestamp(epoch, now),
    } as const;
    const index = conditions.findIndex((condition) => condition.type === type);
    if (index < 0)
      conditions.push({
        ...unknown,
        lastHeartbeatTime: node.metadata.creationTimestamp,
        reason: 'NodeStatusNeverUpdated',
        message: 'Kubelet never posted node status.',
      });
    else if (conditions[index]?.status !== 'Unknown')
      conditions[index] = {
        ...conditions[index],
        ...unknown,
        reason: 'NodeStatusUnknown',
        message: 'Kubelet stopped posting node status.',
      };
  }
  return { ...node, status: { ...node.status, conditions } };
}

/**
 * Returns `region/zone`, or '' if the node has neither label (component-helpers node/topology,
 * GetZoneKey).
 */
export function getZoneKey({ metadata: { labels = {} } }: Node): string {
  const region =
    labels['failure-domain.beta.kubernetes.io/region'] ?? labels['topology.kubernetes.io/region'];
  const zone =
    labels['failure-domain.beta.kubernetes.io/zone'] ?? labels['topology.kubernetes.io/zone'] ?? '';
  return region === undefined ? zone : `${region}/${zone}`;
}

/** Classifies a zone by its ready and unready nodes (ComputeZoneState). */
export function computeZoneState(
  ready: number,
  notReady: number,
  flags: EvictionLimits,
): ZoneState {
  if (ready === 0 && notReady > 0) return 'FullDisruption';
  const isUnhealthy = notReady > 2 && notReady / (ready + notReady) >= flags.unhealthyZoneThreshold;
  return isUnhealthy ? 'PartialDisruption' : 'Normal';
}

/**
 * A fully disrupted zone is evicted at the normal rate as long as another zone is available
 * (setLimiterInZone).
 */
export function getEvictionRate(
  state: ZoneState,
  size: number,
  isAllDown: boolean,
  flags: EvictionLimits,
): number {
  if (isAllDown) return 0;
  if (state !== 'PartialDisruption') return flags.nodeEvictionRate;
  return size > flags.largeClusterSizeThreshold ? flags.secondaryNodeEvictionRate : 0;
}

/**
 * Whether no node at all was ready, which is the only case in which a fully disrupted zone has rate
 * 0.
 */
function wasFullyDisrupted(zones: Iterable<ZoneStatus>): boolean {
  return [...zones].some(({ state, rate }) => state === 'FullDisruption' && rate === 0);
}

export function countsForDisruption({ metadata }: Node): boolean {
  return metadata.labels?.['node.kubernetes.io/exclude-disruption'] === undefined;
}

export function areAllNodesDown(nodes: readonly Node[]): boolean {
  return (
    nodes.some(countsForDisruption) &&
    !nodes.some((node) => countsForDisruption(node) && isReady(node))
  );
}

export function findUncheckedZone({ nodes, zones }: NodeLifecycleSync): string | undefined {
  const node = nodes.find((candidate) => !zones.has(getZoneKey(candidate)));
  return node && getZoneKey(node);
}

/** Computes the next zone's state and eviction rate (handleDisruption). */
export function checkZone(sync: NodeLifecycleSync): undefined {
  const { ctx, nodes } = sync;
  if (sync.zones.size === 0) sync.disruptionCheckedAt = ctx.now;
  const name = findUncheckedZone(sync) ?? '';
  const members = nodes.filter((node) => getZoneKey(node) === name);
  const status = updateZoneStatus(
    ctx,
    name,
    members.filter(countsForDisruption),
    areAllNodesDown(nodes),
  );
  sync.zone = { name, status, waiting: members.filter((node) => needsNoExecuteTaint(ctx, node)) };
  sync.zones = sync.zones.with(name, status);
}

/** Applies NoExecute taints at the zone's rate (doNoExecuteTaintingPass). */
export function* taintNodes(sync: NodeLifecycleSync): SyncTask {
  const {
    ctx,
    disruptionCheckedAt: now,
    zone: { name, waiting },
  } = sync;
  const period = ctx.flags['node-monitor-period'];
  let { status } = sync.zone;
  const interval = rateToInterval(status.rate);
  for (const node of waiting) {
    const wait = Math.max(0, status.nextTaintAllowedAt - now);
    // At a slow rate the periodic passes are frequent enough, so no delayed key is needed.
    if (wait > 0 && (wait >= period || interval >= 2 * period)) break;
    status = { ...status, nextTaintAllowedAt: now + wait + interval };
    if (wait > 0) ctx.enqueue(NO_EXECUTE_KEY_PREFIX + getObjectKey(node), wait);
    else yield* reconcileTaints(ctx, node, 'NoExecute', getDesiredNoExecuteTaints);
  }
  sync.zones = sync.zones.with(name, status);
}

export function* removeNoExecuteTaints({ ctx, nodes }: NodeLifecycleSync): SyncTask {
  for (const node of nodes) yield* reconcileTaints(ctx, node, 'NoExecute');
}

/**
 * Recordings of 1.20 use the node as it was at the start of the pass, which taints it one pass
 * later. This is assumed to hold up to 1.30.
 */
function needsNoExecuteTaint(
  { release, caches }: SyncContext<NodeLifecycleMemory>,
  node: Node,
): boolean {
  const cachedNode = hasChange(release, 'taintsByCurrentNodeStatus')
    ? node
    : (getCached(caches, 'nodes', getObjectKey(node)) ?? node);
  return (
    !isReady(cachedNode) &&
    getDesiredNoExecuteTaints(node).length > getManagedTaints(node, 'NoExecute').length
  );
}

export function* applyNoExecuteTaint(ctx: SyncContext<NodeLifecycleMemory>): SyncTask {
  const node = getCached(ctx.caches, 'nodes', ctx.key.slice(NO_EXECUTE_KEY_PREFIX.length));
  if (node !== null) yield* reconcileTaints(ctx, node, 'NoExecute', getDesiredNoExecuteTaints);
}

function updateZoneStatus(
  ctx: SyncContext<NodeLifecycleMemory>,
  zone: string,
  nodes: readonly Node[],
  isAllDown: boolean,
): ZoneStatus {
  const limits = getEvictionLimits(ctx);
  const before = ctx.memory.zones.get(zone) ?? {
    state: 'Normal',
    rate: limits.nodeEvictionRate,
    nextTaintAllowedAt: 0,
  };
  const ready = nodes.filter(isReady).length;
  const state = computeZoneState(ready, nodes.length - ready, limits);
  const rate = getEvictionRate(state, nodes.length, isAllDown, limits);
  if (state !== before.state || rate !== before.rate) ctx.note('zoneState', { zone, state, rate });
  // A node that had to wait at the old rate waits a full interval at the new one (SwapLimiter).
  const mustWait =
    rate > 0 && rate !== before.rate && (before.rate === 0 || before.nextTaintAllowedAt > ctx.now);
  return {
    state,
    rate,
    nextTaintAllowedAt: mustWait ? ctx.now + rateToInterval(rate) : before.nextTaintAllowedAt,
  };
}
