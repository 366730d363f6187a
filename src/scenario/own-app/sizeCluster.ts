/** Chooses an app's nodes and zones, so that its pods still fit after losing a node. */

import { sumBy } from '../../sim/base/kernel/lists';
import {
  ARCH_LABEL,
  countSeparateNodes,
  countSeparateZones,
  DEFAULT_ARCH,
  type LabelNeeds,
  type NodeLabels,
  readLabelNeeds,
} from './placementNeeds';
import type { Resources, Workload } from './workloads';

export const MAX_APP_NODES = 9;
export const MAX_APP_ZONES = 3;
const MIN_NODES = 3;
const MIN_ZONES = 2;
const ZONE_NAMES = ['a', 'b', 'c'];
/** More pods on a node are hard to tell apart in the picture. */
const PODS_PER_NODE = 6;
export const GIBIBYTE = 2 ** 30;
const SMALLEST: Resources = { cpu: 4_000, memory: 8 * GIBIBYTE };
/**
 * The largest node size. A pod that needs more stays Pending, as one with `cpu: 500` instead of
 * `500m` would in any cloud.
 */
const LARGEST: Resources = { cpu: 64_000, memory: 512 * GIBIBYTE };
/** Nodes grow this much further if the greatest number of them cannot hold the app. */
const CROWDED_FACTOR = 4;
/** The kubelet's default, and what a node's range of 256 pod addresses allows. */
export const DEFAULT_MAX_PODS = 110;
const LARGEST_MAX_PODS = 250;

export interface ClusterSize {
  readonly nodes: number;
  readonly zones: number;
  /** The zones that pods ask for by name come first. */
  readonly zoneNames: readonly string[];
  readonly machine: Resources;
  /** How many pods a node accepts. */
  readonly maxPods: number;
  /** What each node has besides CPU and memory, such as GPUs. */
  readonly extended: Readonly<Record<string, number>>;
  /** The labels of each node pool. Nodes are assigned to the pools round-robin. */
  readonly pools: readonly Readonly<Record<string, string>>[];
  /** The host names that pods or volumes ask for. */
  readonly hosts: readonly string[];
}

/** The workloads whose required labels agree with each other. */
interface Pool {
  readonly labels: Map<string, string | null>;
  readonly workloads: Workload[];
}

export function sizeCluster(all: readonly Workload[]): ClusterSize {
  const needs = new Map(
    all
      .map((item) => [item, readLabelNeeds(item)] as const)
      .filter(([{ requests }, { refused }]) => fits(requests, LARGEST) && refused.length === 0),
  );
  const workloads = [...needs.keys()];
  const pools = groupIntoPools(needs);
  const pooled = new Set(pools.flatMap((pool) => pool.workloads));
  const hosts = [...new Set([...needs.values()].flatMap((item) => item.hosts))];
  const replicated = workloads.filter(({ isPerNode }) => !isPerNode);
  const running = replicated.filter(({ replicas }) => replicas > 0);
  const daemons = workloads.filter(({ isPerNode }) => isPerNode);
  const countPools = (item: Workload) => (pooled.has(item) ? pools.length : 1);
  const wanted = Math.min(
    MAX_APP_NODES,
    Math.max(
      MIN_NODES,
      Math.ceil(sumBy(replicated, ({ replicas }) => replicas) / PODS_PER_NODE),
      2 * pools.length,
      hosts.length,
      ...replicated.map((item) => (countSeparateNodes(item, replicated) + 1) * countPools(item)),
    ),
  );
  /**
   * Returns how much of a resource each node needs after one node is lost: an even share of the
   * pods, plus the largest pod and the DaemonSets' pods.
   */
  function computeNeedPerNode(getRequest: (workload: Workload) => number): number {
    const countNodesLeft = (item: Workload) =>
      needs.get(item)?.hosts.length === 1
        ? 1
        : Math.max(1, Math.floor(wanted / countPools(item)) - 1);
    const share = sumBy(running, (it) => (it.replicas * getRequest(it)) / countNodesLeft(it));
    return share + Math.max(0, ...running.map(getRequest)) + sumBy(daemons, getRequest);
  }
  const countNodes = (resource: keyof Resources, size: number): number =>
    Math.ceil(sumBy(replicated, (it) => it.replicas * it.requests[resource]) / size) + 1;
  function grow(resource: keyof Resources): number {
    const needed = computeNeedPerNode(({ requests }) => requests[resource]);
    const isCrowded = countNodes(resource, LARGEST[resource]) > MAX_APP_NODES;
    const largest = LARGEST[resource] * (isCrowded ? CROWDED_FACTOR : 1);
    let amount = SMALLEST[resource];
    while (amount < needed && amount < largest) amount *= 2;
    return amount;
  }
  const machine: Resources = { cpu: grow('cpu'), memory: grow('memory') };
  const extended = [...new Set(workloads.flatMap((item) => Object.keys(item.extended)))]
    .map(
      (name) => [name, Math.ceil(computeNeedPerNode((item) => item.extended[name] ?? 0))] as const,
    )
    .filter(([, amount]) => amount > 0 && Number.isSafeInteger(amount));
  const namedZones = new Set([...needs.values()].flatMap(({ zones }) => zones));
  const separateZones = replicated.map((item) => countSeparateZones(item, replicated));
  const filled = [countNodes('cpu', machine.cpu), countNodes('memory', machine.memory)];
  return {
    nodes: Math.min(MAX_APP_NODES, Math.max(wanted, ...filled)),
    zones: Math.min(MAX_APP_ZONES, Math.max(MIN_ZONES, namedZones.size, ...separateZones)),
    zoneNames: [...new Set([...namedZones, ...ZONE_NAMES])].slice(0, MAX_APP_ZONES),
    machine,
    maxPods: computeNeedPerNode(() => 1) > DEFAULT_MAX_PODS ? LARGEST_MAX_PODS : DEFAULT_MAX_PODS,
    extended: Object.fromEntries(extended),
    pools: pools.map(({ labels }) => listAddedLabels(labels)),
    hosts,
  };
}

function groupIntoPools(needs: ReadonlyMap<Workload, LabelNeeds>): Pool[] {
  const pools: Pool[] = [];
  for (const [workload, { labels }] of needs) {
    if (labels.size === 0) continue;
    const agrees = (pool: Pool) =>
      [...labels].every(([key, value]) => !pool.labels.has(key) || pool.labels.get(key) === value);
    const found = pools.find(agrees);
    const pool: Pool = found ?? { labels: new Map(), workloads: [] };
    if (found === undefined) pools.push(pool);
    for (const [key, value] of labels) pool.labels.set(key, value);
    pool.workloads.push(workload);
  }
  return pools;
}

function listAddedLabels(labels: NodeLabels): Record<string, string> {
  return Object.fromEntries(
    [...labels].flatMap(([key, value]) =>
      value === null || (key === ARCH_LABEL && value === DEFAULT_ARCH) ? [] : [[key, value]],
    ),
  );
}

function fits(pod: Resources, machine: Resources): boolean {
  return pod.cpu <= machine.cpu && pod.memory <= machine.memory;
}
