/**
 * The scheduler's cache of nodes and their pods (scheduler backend/cache/cache.go, node_tree.go).
 */

import { isSameJson } from '../../../base/kernel/json';
import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { OrderedMap } from '../../../base/kernel/orderedMap';
import { SortedMap } from '../../../base/kernel/sortedMap';
import { getObjectKey } from '../../../kube/api/api';
import {
  addAmounts,
  addAmountsInPlace,
  getNodeAllocatable,
  getPodRequests,
} from '../../../kube/api/helpers/podRequests';
import type { KubeObject, Node, Pod } from '../../../kube/api/types';
import type { Informer } from '../../../kube/client/apiClient';
import type { NodeCache, NodeInfo, NominatedPod, Snapshot, Zone } from '../types';
import { copyCache } from './updates';

export const EMPTY_NODE_CACHE: NodeCache = {
  nodes: SortedMap.of(),
  assumed: [],
  zones: [],
  placed: SortedMap.of(),
  withAffinity: SortedMap.of(),
};

/** Resources that are watched only so that plugins can look them up. */
export const LISTER_RESOURCES: Readonly<
  Record<keyof Snapshot['objects'], { readonly apiVersion: string; readonly kind: string }>
> = {
  poddisruptionbudgets: { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget' },
  namespaces: { apiVersion: 'v1', kind: 'Namespace' },
  persistentvolumes: { apiVersion: 'v1', kind: 'PersistentVolume' },
  persistentvolumeclaims: { apiVersion: 'v1', kind: 'PersistentVolumeClaim' },
  storageclasses: { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass' },
  csinodes: { apiVersion: 'storage.k8s.io/v1', kind: 'CSINode' },
  services: { apiVersion: 'v1', kind: 'Service' },
  replicasets: { apiVersion: 'apps/v1', kind: 'ReplicaSet' },
  statefulsets: { apiVersion: 'apps/v1', kind: 'StatefulSet' },
  replicationcontrollers: { apiVersion: 'v1', kind: 'ReplicationController' },
};

const LISTER_NAMES = Object.keys(LISTER_RESOURCES) as (keyof Snapshot['objects'])[];
const NO_OBJECTS = SortedMap.of<KubeObject>();

/** Returns undefined if the node has no such label. */
export function getNodeLabel({ node }: Pick<NodeInfo, 'node'>, key: string): string | undefined {
  return node?.metadata.labels?.[key];
}

export function getPodPriority(pod: Pod | undefined): number {
  return pod?.spec.priority ?? 0;
}

export function createNodeInfo(name: string, node: Node | null, pods: readonly Pod[]): NodeInfo {
  const requested = {};
  const nonZeroRequested = {};
  for (const pod of pods) {
    const { requests, nonZero } = getPodRequests(pod);
    addAmountsInPlace(requested, requests, 1);
    addAmountsInPlace(nonZeroRequested, nonZero, 1);
  }
  const allocatable = node === null ? {} : getNodeAllocatable(node);
  return { name, node, pods, allocatable, requested, nonZeroRequested };
}

export function withPod(info: NodeInfo, pod: Pod): NodeInfo {
  return withPodRequests(info, [...info.pods, pod], pod, 1);
}

export function withoutPod(info: NodeInfo, pod: Pod): NodeInfo {
  return withPodRequests(
    info,
    info.pods.filter((other) => other !== pod),
    pod,
    -1,
  );
}

/** Built field by field, so that all NodeInfos share one hidden class in the JavaScript engine. */
function withPodRequests(info: NodeInfo, pods: readonly Pod[], pod: Pod, sign: 1 | -1): NodeInfo {
  const { requests, nonZero } = getPodRequests(pod);
  return {
    name: info.name,
    node: info.node,
    pods,
    allocatable: info.allocatable,
    requested: addAmounts(info.requested, requests, sign),
    nonZeroRequested: addAmounts(info.nonZeroRequested, nonZero, sign),
  };
}

export function hasPodAffinity({ spec: { affinity } }: Pod): boolean {
  return (affinity?.podAffinity ?? affinity?.podAntiAffinity) !== undefined;
}

/**
 * Builds in one pass what repeated `putNode` and `placePod` calls would. Of two objects with the
 * same name, the later wins.
 */
export function buildNodeCache(nodes: readonly Node[], pods: readonly Pod[]): NodeCache {
  const infos = new Map<string, NodeInfo>();
  const zones = new Map<string, string[]>();
  for (const [name, node] of new Map(nodes.map((item) => [item.metadata.name, item]))) {
    infos.set(name, { ...createEmptyNodeInfo(name), node, allocatable: getNodeAllocatable(node) });
    const zone = zones.get(getZoneKey(node)) ?? [];
    zone.push(name);
    zones.set(getZoneKey(node), zone);
  }
  const placed = new Map(
    pods.map((pod) => [
      getObjectKey(pod),
      { pod, node: pod.spec.nodeName ?? '', isAssumed: false },
    ]),
  );
  for (const { pod, node } of placed.values())
    infos.set(node, withPod(infos.get(node) ?? createEmptyNodeInfo(node), pod));
  return {
    ...EMPTY_NODE_CACHE,
    nodes: SortedMap.of(infos),
    zones: [...zones].map(([name, nodes]) => ({ name, nodes })),
    placed: SortedMap.of(placed),
    withAffinity: SortedMap.of([...placed].filter(([, { pod }]) => hasPodAffinity(pod))),
  };
}

/** Adds or updates a node. */
export function putNode(cache: NodeCache, node: Node): NodeCache {
  const { name } = node.metadata;
  const info = cache.nodes.get(name) ?? createEmptyNodeInfo(name);
  const nodes = cache.nodes.with(name, { ...info, node, allocatable: getNodeAllocatable(node) });
  const zone = getZoneKey(node);
  const isKnown = info.node !== null && getZoneKey(info.node) === zone;
  if (isKnown) return { ...cache, nodes };
  const others = info.node === null ? cache.zones : removeFromZone(cache.zones, name);
  const existingZone = others.find((candidate) => candidate.name === zone);
  const zones =
    existingZone === undefined
      ? [...others, { name: zone, nodes: [name] }]
      : others.map((candidate) =>
          candidate === existingZone
            ? { ...candidate, nodes: [...candidate.nodes, name] }
            : candidate,
        );
  return { ...cache, nodes, zones };
}

/** The entry stays while pods still reference the node. */
export function dropNode(cache: NodeCache, name: string): NodeCache {
  const info = cache.nodes.get(name);
  if (info === undefined) return cache;
  const nodes =
    info.pods.length === 0
      ? cache.nodes.without(name)
      : cache.nodes.with(name, { ...info, node: null, allocatable: {} });
  return { ...cache, nodes, zones: removeFromZone(cache.zones, name) };
}

/** Counts a pod on its node, replacing any earlier entry for it. */
export function placePod(cache: NodeCache, pod: Pod, node: string, isAssumed = false): NodeCache {
  const key = getObjectKey(pod);
  const old = cache.placed.get(key);
  const rest = old === undefined || old.node === node ? cache : dropPod(cache, key);
  const info = rest.nodes.get(node) ?? createEmptyNodeInfo(node);
  const placed = { pod, node, isAssumed };
  return copyCache(rest, {
    nodes: rest.nodes.with(
      node,
      old?.node === node ? withNewVersion(info, old.pod, pod) : withPod(info, pod),
    ),
    placed: rest.placed.with(key, placed),
    withAffinity: hasPodAffinity(pod)
      ? rest.withAffinity.with(key, placed)
      : rest.withAffinity.without(key),
  });
}

/** Most updates change only a pod's status, which leaves the node's sums as they are. */
function withNewVersion(info: NodeInfo, before: Pod, pod: Pod): NodeInfo {
  if (!hasSameRequests(before, pod)) return withPod(withoutPod(info, before), pod);
  const { name, node, allocatable, requested, nonZeroRequested } = info;
  const pods = info.pods.filter((other) => other !== before);
  pods.push(pod);
  return { name, node, pods, allocatable, requested, nonZeroRequested };
}

function hasSameRequests(a: Pod, b: Pod): boolean {
  return isSameJson(getPodRequests(a), getPodRequests(b));
}

export function dropPod(cache: NodeCache, key: string): NodeCache {
  const placed = cache.placed.get(key);
  const info = placed === undefined ? undefined : cache.nodes.get(placed.node);
  if (placed === undefined || info === undefined) return cache;
  const rest = withoutPod(info, placed.pod);
  const isGone = rest.node === null && rest.pods.length === 0;
  return copyCache(cache, {
    nodes: isGone ? cache.nodes.without(info.name) : cache.nodes.with(info.name, rest),
    placed: cache.placed.without(key),
    withAffinity: cache.withAffinity.without(key),
  });
}

/** The object's kind must be in `LISTER_RESOURCES`. */
export function getListerResource({ kind }: KubeObject): string {
  return Object.entries(LISTER_RESOURCES).find(([, resource]) => resource.kind === kind)?.[0] ?? '';
}

/**
 * The object replaces the version that it was derived from, until the informer delivers a newer one
 * (scheduler util/assumecache).
 */
export function assumeObject(cache: NodeCache, object: KubeObject): NodeCache {
  return { ...cache, assumed: [...forgetAssumedObject(cache, object).assumed, object] };
}

export function forgetAssumedObject(cache: NodeCache, { metadata }: KubeObject): NodeCache {
  return {
    ...cache,
    assumed: cache.assumed.filter((object) => object.metadata.uid !== metadata.uid),
  };
}

function withAssumed(objects: SortedMap<KubeObject>, object: KubeObject): SortedMap<KubeObject> {
  const { uid, resourceVersion } = objects.get(getObjectKey(object))?.metadata ?? {};
  const isCurrent =
    uid === object.metadata.uid && resourceVersion === object.metadata.resourceVersion;
  return isCurrent ? objects.with(getObjectKey(object), object) : objects;
}

/** Creates the snapshot for one search. `from` is the index where the previous search stopped. */
export function createSnapshot(
  { nodes, zones, assumed, withAffinity }: NodeCache,
  from: number,
  nominated: readonly NominatedPod[] = [],
  informers: OrderedMap<Pick<Informer, 'objects'>> = OrderedMap.of(),
): Snapshot {
  const order = getNodeOrder(zones);
  const start = order.length === 0 ? 0 : from % order.length;
  const objects = {} as Record<keyof Snapshot['objects'], SortedMap<KubeObject>>; // filled below
  for (const name of LISTER_NAMES)
    objects[name] = assumed.reduce(withAssumed, informers.get(name)?.objects ?? NO_OBJECTS);
  return { nodes, withAffinity, objects, order, start, nominated };
}

/**
 * A value summed over all nodes. Its readers must not depend on the order in which nodes were
 * added.
 */
interface NodeAggregate<T> {
  /** Identifies everything that the sum depends on besides nodes and namespaces. */
  readonly key: string;
  empty(): T;
  /** Adds or subtracts a node's contribution. */
  count(sum: T, node: NodeInfo, sign: 1 | -1): void;
}
interface CachedAggregate {
  readonly sum: unknown;
  readonly namespaces: object;
  nodes: Snapshot['nodes'];
}

const aggregateCache = new WeakMap<Snapshot['order'], Map<string, CachedAggregate>>();
/** There is one aggregate per kind of waiting pod. The least recently read one is evicted. */
const MAX_CACHED_AGGREGATES = 64;

/**
 * Returns a getter for a snapshot's sum, updated incrementally from the nodes that changed, usually
 * one of thousands. The sum is not part of any state and is mutated in place, so call the getter
 * for every read. Without the incremental sum, a zone spread or anti-affinity on 5,000 nodes takes
 * 20 times as long.
 */
export function getNodeAggregate<T>(
  { order, nodes, objects: { namespaces } }: Snapshot,
  { key, empty, count }: NodeAggregate<T>,
): () => T {
  const byKey = aggregateCache.get(order) ?? new Map<string, CachedAggregate>();
  const cached = byKey.get(key);
  const entry: CachedAggregate =
    cached?.namespaces === namespaces
      ? cached
      : { sum: empty(), namespaces, nodes: EMPTY_NODE_CACHE.nodes };
  byKey.delete(key);
  aggregateCache.set(order, byKey.set(key, entry));
  if (byKey.size > MAX_CACHED_AGGREGATES) byKey.delete(byKey.keys().next().value ?? '');
  const sum = entry.sum as T; // a key belongs to exactly one aggregate
  return () => {
    if (entry.nodes === nodes) return sum;
    const { removed, added } = nodes.changesSince(entry.nodes);
    for (const node of removed) count(sum, node, -1);
    for (const node of added) count(sum, node, 1);
    entry.nodes = nodes;
    return sum;
  };
}

/** Sums by name. An entry exists while anything contributes to it, even with 0. */
export type Tally = Map<string, { shares: number; sum: number }>;

export function addToTally(sums: Tally, name: string, amount: number, sign: 1 | -1): void {
  const entry = sums.get(name) ?? { shares: 0, sum: 0 };
  entry.shares += sign;
  entry.sum += sign * amount;
  if (entry.shares === 0) sums.delete(name);
  else sums.set(name, entry);
}

/**
 * One resource of all nodes, indexed by node order. Columns are read several times faster than
 * objects.
 */
type ResourceColumns = Readonly<
  Record<'allocatable' | 'requested' | 'nonZeroRequested', Float64Array>
>;

const getTableForOrder = memoizeByIdentity((order: Snapshot['order']) => {
  const indexes = new Map(order.map((name, i) => [name, i]));
  const list = order.map(createEmptyNodeInfo);
  const open = order.map(() => false);
  return {
    /** The nodes that the table shows. */
    nodes: EMPTY_NODE_CACHE.nodes,
    list,
    open,
    usages: new Map<string, ResourceColumns>(),
    labels: new Map<string, (string | undefined)[]>(),
    ordered: {
      getNodeAt: (index: number) => list[index] as NodeInfo, // the index is in range
      /** Whether the node is known to have neither a cordon nor taints, as most nodes do not. */
      isOpen: (index: number | undefined) => index !== undefined && open[index] === true,
      /** A node's number rises whenever its NodeInfo is replaced. */
      versions: new Int32Array(order.length).fill(1),
      getIndex: (name: string) => indexes.get(name) ?? -1,
    },
  };
});

/** Snapshots with one node order share a table, which is updated from the nodes that changed. */
function getNodeTable({ order, nodes }: Snapshot) {
  const table = getTableForOrder(order);
  if (table.nodes === nodes) return table;
  const { list, usages, labels, open, ordered } = table;
  for (const node of nodes.changesSince(table.nodes).added) {
    const index = ordered.getIndex(node.name);
    if (index < 0) continue;
    list[index] = node;
    ordered.versions[index] = (ordered.versions[index] ?? 0) + 1;
    open[index] = !node.node?.spec?.unschedulable && !node.node?.spec?.taints?.length;
    for (const [key, values] of labels) values[index] = getNodeLabel(node, key);
    for (const [resource, usage] of usages) writeUsage(usage, resource, node, index);
  }
  table.nodes = nodes;
  return table;
}

function writeUsage(usage: ResourceColumns, resource: string, node: NodeInfo, index: number): void {
  usage.allocatable[index] = node.allocatable[resource] ?? 0;
  usage.requested[index] = resource === 'pods' ? node.pods.length : (node.requested[resource] ?? 0);
  usage.nonZeroRequested[index] = node.nonZeroRequested[resource] ?? 0;
}

/** Valid for one pass over the nodes, until another snapshot is queried. */
export function getResourceColumns(snapshot: Snapshot, resource: string): ResourceColumns {
  const { list, usages } = getNodeTable(snapshot);
  let usage = usages.get(resource);
  if (usage === undefined) {
    const column = () => new Float64Array(list.length);
    usage = { allocatable: column(), requested: column(), nonZeroRequested: column() };
    for (const [index, node] of list.entries()) writeUsage(usage, resource, node, index);
    usages.set(resource, usage);
  }
  return usage;
}

/** Returns one label of all nodes, valid until another snapshot is queried. */
export function getLabelColumn(snapshot: Snapshot, key: string): readonly (string | undefined)[] {
  const { list, labels } = getNodeTable(snapshot);
  const values = labels.get(key) ?? list.map((node) => getNodeLabel(node, key));
  labels.set(key, values);
  return values;
}

/** Returns indexed access to the nodes, valid until another snapshot is queried. */
export function getOrderedNodes(snapshot: Snapshot) {
  return getNodeTable(snapshot).ordered;
}

/** Orders nodes round robin across zones. Uncached, plain pods on 5,000 nodes take 3.7 times as long. */
const getNodeOrder = memoizeByIdentity((zones: readonly Zone[]): readonly string[] => {
  const maxZoneSize = Math.max(0, ...zones.map(({ nodes }) => nodes.length));
  return Array.from({ length: maxZoneSize }, (_, i) =>
    zones.flatMap(({ nodes }) => nodes[i] ?? []),
  ).flat();
});

function removeFromZone(zones: readonly Zone[], name: string): readonly Zone[] {
  const currentZone = zones.find(({ nodes }) => nodes.includes(name));
  if (currentZone === undefined) return zones;
  const nodes = currentZone.nodes.filter((item) => item !== name);
  return zones.flatMap((item) =>
    item !== currentZone ? item : nodes.length === 0 ? [] : { ...item, nodes },
  );
}

/** Combines region and zone (component-helpers node/topology). */
function getZoneKey({ metadata: { labels = {} } }: Node): string {
  const parts = ['region', 'zone'].map((part) => labels[`topology.kubernetes.io/${part}`] ?? '');
  return parts.join('/');
}

function createEmptyNodeInfo(name: string): NodeInfo {
  return createNodeInfo(name, null, []);
}
