import { SortedMap } from '../../../kernel/sortedMap';
import type { EventId, Micros } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import { isSince } from '../../../kube/release';
import { sinceStart, timestamp } from '../../../kube/time';
import type { Lease, Node, NodeCondition, Pod, Taint } from '../../../kube/types';
import { allKnown, known } from './machinery/caches';
import { getting, patching, updating } from './machinery/owning';
import { isReady, podsOn } from './machinery/pods';
import {
  ask,
  controller,
  type Desk,
  fail,
  intervalOf,
  ROUND,
  type Sync,
  type SyncContext,
  together,
} from './machinery/syncing';

const SECOND = 1_000_000;

/**
 * Notices nodes that have fallen silent, and says with taints what a node's conditions mean: at once for new pods
 * (NoSchedule), and node by node for those that are there (NoExecute). When too many are missing, the fault is more
 * likely its own, and it holds back (pkg/controller/nodelifecycle).
 */
export const nodeLifecycleController = controller<Memory>({
  name: 'node-lifecycle-controller',
  account: 'node-controller',
  signs: 'node-controller',
  period: 'node-monitor-period',
  workers: 8,
  retries: Number.POSITIVE_INFINITY,
  memory: { beats: SortedMap.of(), health: SortedMap.of(), zones: SortedMap.of() },
  hears: { nodes: hearNode, leases: hearLease, pods: hearPod },
  sync: (job) => {
    if (job.key === ROUND) return monitor(job);
    if (job.key.startsWith(TURN)) return takeTurn(job);
    return job.key.includes('/') ? syncPod(job) : syncNode(job);
  },
});

export interface Memory {
  /** What brought the last sign of life of each node. */
  readonly beats: SortedMap<EventId>;
  /** Nodes and zones as the last round has found them. */
  readonly health: SortedMap<Health>;
  readonly zones: SortedMap<Zone>;
}
interface Health {
  readonly uid: string;
  readonly beat: EventId | undefined;
  /** When a round first saw that beat: the node's own clock is not trusted. */
  readonly at: Micros;
}
type ZoneState = 'Normal' | 'PartialDisruption' | 'FullDisruption';
interface Zone {
  readonly state: ZoneState;
  /** So many nodes in a second may lose their pods … */
  readonly rate: number;
  /** … the next one from this instant on. */
  readonly next: Micros;
}

function limitsOf({ flags }: SyncContext<Memory>) {
  return {
    unhealthyZoneThreshold: flags['unhealthy-zone-threshold'],
    largeClusterSizeThreshold: flags['large-cluster-size-threshold'],
    nodeEvictionRate: flags['node-eviction-rate'],
    secondaryNodeEvictionRate: flags['secondary-node-eviction-rate'],
  };
}
type Limits = ReturnType<typeof limitsOf>;

/** Before a node's name in a key: its turn to lose its pods comes between two rounds. */
const TURN = 'NoExecute:';

/** Conditions by what they say when something is wrong, and the taint that tells it. */
const TAINTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Ready: {
    False: 'node.kubernetes.io/not-ready',
    Unknown: 'node.kubernetes.io/unreachable',
  },
  MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
  DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
  NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
  PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
};
const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';
/** Taints that are this controller's business; all others are left alone. */
const OWN = {
  NoExecute: Object.values(TAINTS.Ready ?? {}),
  NoSchedule: [UNSCHEDULABLE, ...Object.values(TAINTS).flatMap((keys) => Object.values(keys))],
};

export function readyOf(object: Node | Pod | null): NodeCondition | undefined {
  return object?.status?.conditions?.find(({ type }) => type === 'Ready');
}

function hearBeat(name: string, desk: Desk<Memory>): void {
  desk.remember((memory) => ({ ...memory, beats: memory.beats.with(name, desk.event) }));
}

function hearLease({ type, object, before }: Change<Lease>, desk: Desk<Memory>): void {
  if (type !== 'deleted' && object.spec?.renewTime !== before?.spec?.renewTime)
    hearBeat(object.metadata.name, desk);
}

function hearNode({ type, object, before }: Change<Node>, desk: Desk<Memory>): void {
  const { name } = object.metadata;
  if (type === 'deleted') {
    desk.remember((memory) => ({ ...memory, beats: memory.beats.without(name) }));
    return;
  }
  if (readyOf(object)?.lastHeartbeatTime !== readyOf(before)?.lastHeartbeatTime)
    hearBeat(name, desk);
  if (
    ownTaints(object, 'NoSchedule').join() !== wantedTaints(object).join() ||
    staleLabels(object).length > 0
  )
    desk.queue(name);
}

/** Old manifests still choose nodes by the beta labels, which follow the stable ones (reconcileNodeLabels). */
function staleLabels({ metadata: { labels = {} } }: Node): (readonly [string, string])[] {
  return ['kubernetes.io/os', 'kubernetes.io/arch'].flatMap((key) => {
    const value = labels[key];
    return value === undefined || value === labels[`beta.${key}`]
      ? []
      : [[`beta.${key}`, value] as const];
  });
}

function hearPod({ object, before }: Change<Pod>, desk: Desk<Memory>): void {
  if (object.spec.nodeName !== before?.spec.nodeName && isStranded(desk, object))
    desk.queue(keyOf(object));
}

function isStranded({ caches }: Desk<Memory>, { spec }: Pod): boolean {
  return (readyOf(known(caches, 'nodes', spec.nodeName ?? ''))?.status ?? 'True') !== 'True';
}

function* syncPod(job: SyncContext<Memory>): Sync {
  const pod = known(job.caches, 'pods', job.key);
  const error = pod !== null && isStranded(job, pod) ? yield* markNotReady(job, pod) : '';
  if (error !== '') yield* fail(error);
}

/** Its kubelet cannot say so any more (controller/util/node, MarkPodsNotReady). Gives the error. */
function* markNotReady(job: SyncContext<Memory>, pod: Pod): Sync<string> {
  const ready = readyOf(pod);
  if (ready === undefined || ready.status === 'False') return '';
  const lastTransitionTime = timestamp(job.epoch, job.now);
  const conditions = pod.status.conditions?.map((one) =>
    one === ready ? { ...one, status: 'False', lastTransitionTime } : one,
  );
  job.note('podNotReady', { pod: keyOf(pod), node: pod.spec.nodeName });
  const marked = { ...pod, status: { ...pod.status, conditions } };
  const { code, error } = yield* ask(updating('pods', marked, 'status'));
  if (code === 404) return '';
  job.report(pod, 'Warning', 'NodeNotReady', 'Node is not ready');
  return error;
}

/** Every node begins with a NoSchedule taint, which goes when its kubelet is ready (doNoScheduleTaintingPass). */
function* syncNode(job: SyncContext<Memory>): Sync {
  const node = known(job.caches, 'nodes', job.key);
  if (node === null) return;
  if ((yield* retaint(job, node, 'NoSchedule', wantedTaints)) === null)
    yield* fail(`failed to swap taints of node ${job.key}`);
  const stale = staleLabels(node);
  if (stale.length === 0) return;
  const { error } = yield* ask(
    patching('nodes', node, { metadata: { labels: Object.fromEntries(stale) } }),
  );
  if (error !== '') yield* fail(error);
}

/** Keys of the NoSchedule taints that a node's state asks for, sorted. */
export function wantedTaints({ spec, status }: Pick<Node, 'spec' | 'status'>): readonly string[] {
  const keys = (status?.conditions ?? []).flatMap(
    ({ type, status: says }) => TAINTS[type]?.[says] ?? [],
  );
  return [...keys, ...(spec?.unschedulable === true ? [UNSCHEDULABLE] : [])].sort();
}

/** The same of NoExecute. */
function evictingTaints(node: Node): readonly string[] {
  return wantedTaints(node).filter((key) => OWN.NoExecute.includes(key));
}

function ownTaints({ spec }: Node, effect: keyof typeof OWN): readonly string[] {
  return (spec?.taints ?? [])
    .filter((one) => one.effect === effect && OWN[effect].includes(one.key))
    .map(({ key }) => key)
    .sort();
}

/**
 * The node with those of its own taints of an effect that are wanted; null = it has failed. Taints are written as a
 * whole list, so whoever comes second has to read again, five times at most (controller_utils.go, UpdateTaintBackoff).
 */
function* retaint(
  job: SyncContext<Memory>,
  node: Node,
  effect: keyof typeof OWN,
  wantedOf: (node: Node) => readonly string[] = () => [],
  tries = 1,
): Sync<Node | null> {
  const [own, wanted] = [ownTaints(node, effect), wantedOf(node)];
  if (own.join() === wanted.join()) return node;
  const { name, resourceVersion } = node.metadata;
  const added = wanted.filter((key) => !own.includes(key));
  const removed = own.filter((key) => !wanted.includes(key));
  const taints: Taint[] = [
    ...(node.spec?.taints ?? []).filter(
      (one) => one.effect !== effect || !removed.includes(one.key),
    ),
    ...added.map((key) => ({ key, effect, timeAdded: timestamp(job.epoch, job.now) })),
  ];
  const change = [...removed, ...added]
    .map((key) => `${own.includes(key) ? '−' : '+'}${key.split('/')[1]}:${effect}`)
    .join(' ');
  const told = { node: name, taints: taints.map(({ key }) => key), change };
  if (tries === 1)
    job.note('taints', told, job.key === ROUND ? job.memory.beats.get(name) : undefined);
  const spec = { taints: taints.length > 0 ? taints : null };
  const answer = yield* ask(patching('nodes', node, { metadata: { resourceVersion }, spec }));
  if (answer.error === '') return answer.body as Node;
  if (answer.code !== 409 || tries === 5) return null;
  const { error, body } = yield* ask(getting('nodes', name));
  return error === '' ? yield* retaint(job, body as Node, effect, wantedOf, tries + 1) : null;
}

/** One round (monitorNodeHealth). What fails in it is found again by the next. */
function* monitor(job: SyncContext<Memory>): Sync {
  const { caches, memory } = job;
  for (const [name, { uid }] of memory.health)
    if (known(caches, 'nodes', name) === null)
      tellOfNode(
        job,
        { name, uid },
        'RemovingNode',
        `event: Removing Node ${name} from Controller`,
      );
  const found = allKnown(caches, 'nodes').map((node) => [node, healthOf(job, node)] as const);
  const checked = yield* together(found.map(([node, health]) => check(job, node, health)));
  const zones = yield* judgeZones(
    job,
    checked.filter((node) => node !== null),
  );
  // If it was cut off itself, the others get their whole time to be heard again.
  const isBack = isDark(memory.zones.values()) && !isDark(zones.values());
  const health = SortedMap.of(
    found.map(([node, one]) => [keyOf(node), isBack ? { ...one, at: job.now } : one]),
  );
  job.remember(({ beats }) => ({ beats, health, zones }));
}

export function tellOfNode(
  job: Pick<SyncContext, 'report'>,
  { name, uid }: Pick<Node['metadata'], 'name' | 'uid'>,
  reason: string,
  words = `status is now: ${reason}`,
): void {
  job.report(
    { kind: 'Node', name, uid, apiVersion: 'v1' },
    'Normal',
    reason,
    `Node ${name} ${words}`,
  );
}

function healthOf({ memory, epoch, now }: SyncContext<Memory>, node: Node): Health {
  const { name, uid, creationTimestamp } = node.metadata;
  const [before, beat] = [memory.health.get(name), memory.beats.get(name)];
  if (before !== undefined && before.beat === beat) return before;
  const isUnheard = beat === undefined && readyOf(node) === undefined;
  return { uid, beat, at: isUnheard ? sinceStart(epoch, creationTimestamp) : now };
}

/** The node as it is afterwards; null = it could not be written, and does not count in this round. */
function* check(job: SyncContext<Memory>, seen: Node, { beat, at }: Health): Sync<Node | null> {
  const { name } = seen.metadata;
  let node = seen;
  if (!job.memory.health.has(name)) {
    tellOfNode(
      job,
      node.metadata,
      'RegisteredNode',
      `event: Registered Node ${name} in Controller`,
    );
    // A new leader knows no node, so the time that pods may stay begins anew with it.
    node = (yield* retaint(job, node, 'NoExecute')) ?? node;
  }
  const ready = readyOf(node)?.status;
  const grace = job.flags[`node-${ready === undefined ? 'startup' : 'monitor'}-grace-period`];
  if (ready !== 'Unknown' && job.now > at + grace) {
    job.note('nodeSilent', { node: name, seconds: grace / SECOND, since: at }, beat);
    const { error, body } = yield* ask(updating('nodes', silent(job, node), 'status'));
    if (error !== '') return null;
    node = body as Node;
    if (ready === 'True') yield* strand(job, node);
  }
  // Only a node's first NoExecute taint has to wait for its turn.
  if (ownTaints(node, 'NoExecute').length === 0) return node;
  return (yield* retaint(job, node, 'NoExecute', evictingTaints)) ?? node;
}

function* strand(job: SyncContext<Memory>, { metadata }: Node): Sync {
  tellOfNode(job, metadata, 'NodeNotReady');
  for (const pod of podsOn(job, metadata.name))
    if ((yield* markNotReady(job, pod)) !== '') job.queue(keyOf(pod));
}

/** Nothing is known any more of what only its kubelet can tell (tryUpdateNodeHealth). */
function silent({ epoch, now }: SyncContext<Memory>, node: Node): Node {
  const conditions = [...(node.status?.conditions ?? [])];
  for (const type of ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure']) {
    const unknown = { type, status: 'Unknown', lastTransitionTime: timestamp(epoch, now) } as const;
    const at = conditions.findIndex((one) => one.type === type);
    if (at < 0)
      conditions.push({
        ...unknown,
        lastHeartbeatTime: node.metadata.creationTimestamp,
        reason: 'NodeStatusNeverUpdated',
        message: 'Kubelet never posted node status.',
      });
    else if (conditions[at]?.status !== 'Unknown')
      conditions[at] = {
        ...conditions[at],
        ...unknown,
        reason: 'NodeStatusUnknown',
        message: 'Kubelet stopped posting node status.',
      };
  }
  return { ...node, status: { ...node.status, conditions } };
}

/** `region/zone`; '' = it names neither (component-helpers node/topology, GetZoneKey). */
export function zoneOf({ metadata: { labels = {} } }: Node): string {
  const region =
    labels['failure-domain.beta.kubernetes.io/region'] ?? labels['topology.kubernetes.io/region'];
  const zone =
    labels['failure-domain.beta.kubernetes.io/zone'] ?? labels['topology.kubernetes.io/zone'] ?? '';
  return region === undefined ? zone : `${region}/${zone}`;
}

/** ComputeZoneState. */
export function zoneState(ready: number, notReady: number, flags: Limits): ZoneState {
  if (ready === 0 && notReady > 0) return 'FullDisruption';
  const isMany = notReady > 2 && notReady / (ready + notReady) >= flags.unhealthyZoneThreshold;
  return isMany ? 'PartialDisruption' : 'Normal';
}

/** A zone that is down is cleared at full speed, as long as there is another to go to (setLimiterInZone). */
export function evictionRate(
  state: ZoneState,
  size: number,
  isAllDown: boolean,
  flags: Limits,
): number {
  if (isAllDown) return 0;
  if (state !== 'PartialDisruption') return flags.nodeEvictionRate;
  return size > flags.largeClusterSizeThreshold ? flags.secondaryNodeEvictionRate : 0;
}

/** No node at all was ready: nothing else stops a zone that is down. */
function isDark(zones: Iterable<Zone>): boolean {
  return [...zones].some(({ state, rate }) => state === 'FullDisruption' && rate === 0);
}

export function counts({ metadata }: Node): boolean {
  return metadata.labels?.['node.kubernetes.io/exclude-disruption'] === undefined;
}

/** How each zone is, and whose turn it is there to lose its pods (handleDisruption, doNoExecuteTaintingPass). */
function* judgeZones(job: SyncContext<Memory>, nodes: readonly Node[]): Sync<SortedMap<Zone>> {
  const { now } = job;
  const period = job.flags['node-monitor-period'];
  const isAllDown = nodes.some(counts) && !nodes.filter(counts).some(isReady);
  let zones = SortedMap.of<Zone>();
  for (const name of new Set(nodes.map(zoneOf))) {
    const members = nodes.filter((node) => zoneOf(node) === name);
    let zone = judged(job, name, members.filter(counts), isAllDown);
    const waiting = members.filter((node) => awaitsTurn(job, node));
    for (const node of zone.rate > 0 ? waiting : []) {
      const [wait, interval] = [Math.max(0, zone.next - now), intervalOf(zone.rate)];
      // Rounds alone keep up with a slow rate.
      if (wait > 0 && (wait >= period || interval >= 2 * period)) break;
      zone = { ...zone, next: now + wait + interval };
      if (wait > 0) job.queue(TURN + keyOf(node), wait);
      else yield* retaint(job, node, 'NoExecute', evictingTaints);
    }
    zones = zones.with(name, zone);
  }
  if (isAllDown) for (const node of nodes) yield* retaint(job, node, 'NoExecute');
  return zones;
}

/** 1.20 was recorded to go by the node as the round found it, so one round later; taken to hold up to 1.30. */
function awaitsTurn({ release, caches }: SyncContext<Memory>, node: Node): boolean {
  const seen = isSince(release, 31) ? node : (known(caches, 'nodes', keyOf(node)) ?? node);
  return !isReady(seen) && evictingTaints(node).length > ownTaints(node, 'NoExecute').length;
}

function* takeTurn(job: SyncContext<Memory>): Sync {
  const node = known(job.caches, 'nodes', job.key.slice(TURN.length));
  if (node !== null) yield* retaint(job, node, 'NoExecute', evictingTaints);
}

function judged(
  job: SyncContext<Memory>,
  zone: string,
  nodes: readonly Node[],
  isAllDown: boolean,
): Zone {
  const limits = limitsOf(job);
  const before = job.memory.zones.get(zone) ?? {
    state: 'Normal',
    rate: limits.nodeEvictionRate,
    next: 0,
  };
  const ready = nodes.filter(isReady).length;
  const state = zoneState(ready, nodes.length - ready, limits);
  const rate = evictionRate(state, nodes.length, isAllDown, limits);
  if (state !== before.state || rate !== before.rate) job.note('zoneState', { zone, state, rate });
  // Who had to wait at the old rate waits a whole turn at the new one (SwapLimiter).
  const waits = rate > 0 && rate !== before.rate && (before.rate === 0 || before.next > job.now);
  return { state, rate, next: waits ? job.now + intervalOf(rate) : before.next };
}
