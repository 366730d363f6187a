/** Keeps the Raft batching that older documents of large clusters had by default. */

import type { Scenario } from '../types';

const LAST_BATCHING_ENGINE = 15;
const MIN_BATCHED_NODES = 100;

/**
 * Version 15 of the simulation (its `engine`) batched Raft's messages in a large cluster by default.
 * Documents that name it or an earlier one keep that: with twice the events, a run could reach the
 * page's memory limit.
 */
export function keepRaftBatching(scenario: Scenario, engine: number | undefined): Scenario {
  const { cluster } = scenario;
  const isLarge = (cluster.kube?.kubelets.length ?? 0) >= MIN_BATCHED_NODES;
  if (engine === undefined || engine > LAST_BATCHING_ENGINE || !isLarge) return scenario;
  return { ...scenario, cluster: { ...cluster, etcd: { batch: true, ...cluster.etcd } } };
}
