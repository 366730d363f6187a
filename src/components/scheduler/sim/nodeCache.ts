import { SortedMap } from '../../../kernel/sortedMap';
import { keyOf } from '../../../kube/api';
import type { Informer } from '../../../kube/client/apiClient';
import type { KubeObject, Node, Pod } from '../../../kube/types';
import type { NodeCache, NodeInfo, NominatedPod, Snapshot, Zone } from '../types';
import { allocatableOf, plus, requestsOf } from './podRequests';

/** Nodes and their pods as the scheduler knows them (scheduler backend/cache/cache.go, node_tree.go). */

export const NO_NODES: NodeCache = {
  nodes: SortedMap.of(),
  assumed: [],
  zones: [],
  placed: SortedMap.of(),
  withAffinity: SortedMap.of(),
};

/** Resources that are followed only for plugins to look into. */
export const LISTED: Readonly<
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

/** undefined = the node has no such label. */
export function labelOf({ node }: Pick<NodeInfo, 'node'>, key: string): string | undefined {
  return node?.metadata.labels?.[key];
}

export function priorityOf(pod: Pod | undefined): number {
  return pod?.spec.priority ?? 0;
}

export function withPod(info: NodeInfo, pod: Pod): NodeInfo {
  return counted(info, [...info.pods, pod], pod, 1);
}

export function withoutPod(info: NodeInfo, pod: Pod): NodeInfo {
  return counted(
    info,
    info.pods.filter((one) => one !== pod),
    pod,
    -1,
  );
}

/** Field by field, so that all have one shape for the engine. */
function counted(info: NodeInfo, pods: readonly Pod[], pod: Pod, sign: 1 | -1): NodeInfo {
  const { requests, nonZero } = requestsOf(pod);
  return {
    name: info.name,
    node: info.node,
    pods,
    allocatable: info.allocatable,
    requested: plus(info.requested, requests, sign),
    nonZeroRequested: plus(info.nonZeroRequested, nonZero, sign),
  };
}

export function mindsOthers({ spec: { affinity } }: Pod): boolean {
  return (affinity?.podAffinity ?? affinity?.podAntiAffinity) !== undefined;
}

/** All at once, as `putNode` and `placePod` would leave it one by one; of two with one name the later counts. */
export function cacheOf(nodes: readonly Node[], pods: readonly Pod[]): NodeCache {
  const infos = new Map<string, NodeInfo>();
  const zones = new Map<string, string[]>();
  for (const [name, node] of new Map(nodes.map((one) => [one.metadata.name, one]))) {
    infos.set(name, { ...emptyNode(name), node, allocatable: allocatableOf(node) });
    const zone = zones.get(zoneOf(node)) ?? [];
    zone.push(name);
    zones.set(zoneOf(node), zone);
  }
  const placed = new Map(
    pods.map((pod) => [keyOf(pod), { pod, node: pod.spec.nodeName ?? '', isAssumed: false }]),
  );
  for (const { pod, node } of placed.values())
    infos.set(node, withPod(infos.get(node) ?? emptyNode(node), pod));
  return {
    ...NO_NODES,
    nodes: SortedMap.of(infos),
    zones: [...zones].map(([name, nodes]) => ({ name, nodes })),
    placed: SortedMap.of(placed),
    withAffinity: SortedMap.of([...placed].filter(([, { pod }]) => mindsOthers(pod))),
  };
}

/** A node that is new, or has changed. */
export function putNode(cache: NodeCache, node: Node): NodeCache {
  const { name } = node.metadata;
  const info = cache.nodes.get(name) ?? emptyNode(name);
  const nodes = cache.nodes.with(name, { ...info, node, allocatable: allocatableOf(node) });
  const zone = zoneOf(node);
  const isKnown = info.node !== null && zoneOf(info.node) === zone;
  if (isKnown) return { ...cache, nodes };
  const others = info.node === null ? cache.zones : leaveZone(cache.zones, name);
  const place = others.find((one) => one.name === zone);
  const zones =
    place === undefined
      ? [...others, { name: zone, nodes: [name] }]
      : others.map((one) => (one === place ? { ...one, nodes: [...one.nodes, name] } : one));
  return { ...cache, nodes, zones };
}

/** Its pods still say that they are there, until somebody deletes them. */
export function dropNode(cache: NodeCache, name: string): NodeCache {
  const info = cache.nodes.get(name);
  if (info === undefined) return cache;
  const nodes =
    info.pods.length === 0
      ? cache.nodes.without(name)
      : cache.nodes.with(name, { ...info, node: null, allocatable: {} });
  return { ...cache, nodes, zones: leaveZone(cache.zones, name) };
}

/** A pod counts on its node from now on; what was known of it before does not any more. */
export function placePod(cache: NodeCache, pod: Pod, node: string, isAssumed = false): NodeCache {
  const key = keyOf(pod);
  const left = dropPod(cache, key);
  const info = left.nodes.get(node) ?? emptyNode(node);
  const placed = { pod, node, isAssumed };
  return {
    ...left,
    nodes: left.nodes.with(node, withPod(info, pod)),
    placed: left.placed.with(key, placed),
    withAffinity: !mindsOthers(pod) ? left.withAffinity : left.withAffinity.with(key, placed),
  };
}

export function dropPod(cache: NodeCache, key: string): NodeCache {
  const placed = cache.placed.get(key);
  const info = placed === undefined ? undefined : cache.nodes.get(placed.node);
  if (placed === undefined || info === undefined) return cache;
  const rest = withoutPod(info, placed.pod);
  const isGone = rest.node === null && rest.pods.length === 0;
  return {
    ...cache,
    nodes: isGone ? cache.nodes.without(info.name) : cache.nodes.with(info.name, rest),
    placed: cache.placed.without(key),
    withAffinity: cache.withAffinity.without(key),
  };
}

/** Of an object of a kind that is `LISTED`. */
export function resourceOf({ kind }: KubeObject): string {
  return Object.entries(LISTED).find(([, one]) => one.kind === kind)?.[0] ?? '';
}

/** It counts in place of the version that it was made of, until a newer one is heard of (scheduler util/assumecache). */
export function assume(cache: NodeCache, object: KubeObject): NodeCache {
  return { ...cache, assumed: [...restore(cache, object).assumed, object] };
}

export function restore(cache: NodeCache, { metadata }: KubeObject): NodeCache {
  return { ...cache, assumed: cache.assumed.filter((one) => one.metadata.uid !== metadata.uid) };
}

function withAssumed(known: SortedMap<KubeObject>, object: KubeObject): SortedMap<KubeObject> {
  const { uid, resourceVersion } = known.get(keyOf(object))?.metadata ?? {};
  const isCurrent =
    uid === object.metadata.uid && resourceVersion === object.metadata.resourceVersion;
  return isCurrent ? known.with(keyOf(object), object) : known;
}

/** What one search works on. `from`: where the last one has stopped. */
export function snapshotOf(
  { nodes, zones, assumed, withAffinity }: NodeCache,
  from: number,
  nominated: readonly NominatedPod[] = [],
  informers: Readonly<Record<string, Pick<Informer, 'objects'>>> = {},
): Snapshot {
  const order = orderOf(zones);
  const start = order.length === 0 ? 0 : from % order.length;
  const objects = Object.fromEntries(
    Object.keys(LISTED).map((name) => [
      name,
      assumed.reduce(withAssumed, informers[name]?.objects ?? SortedMap.of<KubeObject>()),
    ]),
  ) as Snapshot['objects']; // it has the keys of LISTED
  return { nodes, withAffinity, objects, order, start, nominated };
}

/** Something that is summed up over all nodes. Whoever reads the sum must not depend on the order in which they came. */
interface Aggregate<T> {
  /** Everything beside the nodes and the namespaces that the sum depends on. */
  readonly key: string;
  empty(): T;
  /** Adds a node's share, or takes it back. */
  count(sum: T, node: NodeInfo, sign: 1 | -1): void;
}
interface Kept {
  readonly sum: unknown;
  readonly namespaces: object;
  nodes: Snapshot['nodes'];
}

const aggregates = new WeakMap<Snapshot['order'], Map<string, Kept>>();
/** One for each kind of pod that waits; the one that was not read for longest goes. */
const MOST_AGGREGATES = 64;

/**
 * The sum for a snapshot, made of the last one and the nodes that differ: between two searches that is one of
 * thousands. It is no part of any state and changes in place, so it is asked for whenever it is read.
 */
export function aggregated<T>(
  { order, nodes, objects: { namespaces } }: Snapshot,
  { key, empty, count }: Aggregate<T>,
): () => T {
  const all = aggregates.get(order) ?? new Map<string, Kept>();
  const known = all.get(key);
  const kept: Kept =
    known?.namespaces === namespaces ? known : { sum: empty(), namespaces, nodes: NO_NODES.nodes };
  all.delete(key);
  aggregates.set(order, all.set(key, kept));
  if (all.size > MOST_AGGREGATES) all.delete(all.keys().next().value ?? '');
  const sum = kept.sum as T; // a key is that of one aggregate
  return () => {
    if (kept.nodes === nodes) return sum;
    const { gone, come } = nodes.changesSince(kept.nodes);
    for (const node of gone) count(sum, node, -1);
    for (const node of come) count(sum, node, 1);
    kept.nodes = nodes;
    return sum;
  };
}

/** Sums by names; one is there as long as anybody has a share in it, be that 0. */
export type Tally = Map<string, { shares: number; sum: number }>;

export function tally(sums: Tally, name: string, amount: number, sign: 1 | -1): void {
  const entry = sums.get(name) ?? { shares: 0, sum: 0 };
  entry.shares += sign;
  entry.sum += sign * amount;
  if (entry.shares === 0) sums.delete(name);
  else sums.set(name, entry);
}

/** One resource of all nodes, by their places in the order. Side by side they are read several times as fast. */
type Usage = Readonly<Record<'allocatable' | 'requested' | 'nonZeroRequested', Float64Array>>;

function tableOf(snapshot: Snapshot) {
  const { order } = snapshot;
  return aggregated(snapshot, {
    key: 'nodes',
    empty: () => ({
      places: new Map(order.map((name, i) => [name, i])),
      list: order.map(emptyNode),
      usages: new Map<string, Usage>(),
      labels: new Map<string, (string | undefined)[]>(),
      open: order.map(() => false),
    }),
    count: ({ places, list, usages, labels, open }, node, sign) => {
      const place = places.get(node.name);
      if (place === undefined || sign === -1) return;
      list[place] = node;
      open[place] = !node.node?.spec?.unschedulable && !node.node?.spec?.taints?.length;
      for (const [key, values] of labels) values[place] = labelOf(node, key);
      for (const [resource, usage] of usages) enter(usage, resource, node, place);
    },
  });
}

function enter(usage: Usage, resource: string, node: NodeInfo, place: number): void {
  usage.allocatable[place] = node.allocatable[resource] ?? 0;
  usage.requested[place] = resource === 'pods' ? node.pods.length : (node.requested[resource] ?? 0);
  usage.nonZeroRequested[place] = node.nonZeroRequested[resource] ?? 0;
}

/** For one pass over the nodes: it holds until another snapshot is asked about. */
export function usageOf(snapshot: Snapshot, resource: string): Usage {
  const { list, usages } = tableOf(snapshot)();
  let usage = usages.get(resource);
  if (usage === undefined) {
    const column = () => new Float64Array(list.length);
    usage = { allocatable: column(), requested: column(), nonZeroRequested: column() };
    for (const [place, node] of list.entries()) enter(usage, resource, node, place);
    usages.set(resource, usage);
  }
  return usage;
}

/** One label of all nodes, likewise. */
export function labelsOf(snapshot: Snapshot, key: string): readonly (string | undefined)[] {
  const { list, labels } = tableOf(snapshot)();
  const values = labels.get(key) ?? list.map((node) => labelOf(node, key));
  labels.set(key, values);
  return values;
}

/** The nodes in their order, likewise for one pass. */
export function nodesOf(snapshot: Snapshot) {
  const { places, list, open } = tableOf(snapshot)();
  return {
    at: (place: number) => list[place] as NodeInfo, // within the order
    /** Known to have neither cordon nor taint, as most nodes. */
    isOpen: (place: number | undefined) => place !== undefined && open[place] === true,
    placeOf: (name: string) => places.get(name) ?? -1,
  };
}

const orders = new WeakMap<readonly Zone[], readonly string[]>();

/** The first of each zone, then the second of each, and so on. */
function orderOf(zones: readonly Zone[]): readonly string[] {
  let order = orders.get(zones);
  if (order === undefined) {
    const longest = Math.max(0, ...zones.map(({ nodes }) => nodes.length));
    order = Array.from({ length: longest }, (_, i) =>
      zones.flatMap(({ nodes }) => nodes[i] ?? []),
    ).flat();
    orders.set(zones, order);
  }
  return order;
}

function leaveZone(zones: readonly Zone[], name: string): readonly Zone[] {
  const own = zones.find(({ nodes }) => nodes.includes(name));
  if (own === undefined) return zones;
  const nodes = own.nodes.filter((one) => one !== name);
  return zones.flatMap((one) => (one !== own ? one : nodes.length === 0 ? [] : { ...one, nodes }));
}

/** Region and zone together (component-helpers node/topology). */
function zoneOf({ metadata: { labels = {} } }: Node): string {
  const parts = ['region', 'zone'].map((part) => labels[`topology.kubernetes.io/${part}`] ?? '');
  return parts.join('/');
}

function emptyNode(name: string): NodeInfo {
  return { name, node: null, pods: [], allocatable: {}, requested: {}, nonZeroRequested: {} };
}
