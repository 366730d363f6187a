/** Chooses the size and number of nodes for an app, so that it still fits after losing one. */

import type { Resources, Workload } from './workloads';

export const MAX_APP_NODES = 9;
const MIN_NODES = 3;
/** More pods on a node are hard to tell apart in the picture. */
const PODS_PER_NODE = 6;
export const GIBIBYTE = 2 ** 30;
const SMALLEST: Resources = { cpu: 4_000, memory: 8 * GIBIBYTE };
/** A pod that needs more stays Pending, as `cpu: 500` without its `m` would in any cloud. */
const LARGEST: Resources = { cpu: 64_000, memory: 512 * GIBIBYTE };

export interface ClusterSize {
  readonly nodes: number;
  readonly machine: Resources;
}

export function sizeCluster(workloads: readonly Workload[]): ClusterSize {
  const listPods = (isPerNode: boolean): Resources[] =>
    workloads
      .filter((item) => item.isPerNode === isPerNode && fits(item.requests, LARGEST))
      .flatMap(({ replicas, requests }) => Array.from({ length: replicas }, () => requests));
  const [pods, daemons] = [listPods(false), listPods(true)];
  const legible = Math.min(
    MAX_APP_NODES,
    Math.max(MIN_NODES, Math.ceil(pods.length / PODS_PER_NODE)),
  );
  function grow(resource: keyof Resources): number {
    const amounts = pods.map((pod) => pod[resource]);
    // The scheduler spreads pods, so each node that is left needs room for its share and one more.
    const share = sum(amounts) / (legible - 1) + Math.max(0, ...amounts);
    const needed = share + sum(daemons.map((pod) => pod[resource]));
    let amount = SMALLEST[resource];
    while (amount < needed && amount < LARGEST[resource]) amount *= 2;
    return amount;
  }
  const machine: Resources = { cpu: grow('cpu'), memory: grow('memory') };
  const countNodes = (resource: keyof Resources): number =>
    Math.ceil(sum(pods.map((pod) => pod[resource])) / machine[resource]) + 1;
  const nodes = Math.max(legible, countNodes('cpu'), countNodes('memory'));
  return { nodes: Math.min(MAX_APP_NODES, nodes), machine };
}

function fits(pod: Resources, machine: Resources): boolean {
  return pod.cpu <= machine.cpu && pod.memory <= machine.memory;
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, amount) => total + amount, 0);
}
