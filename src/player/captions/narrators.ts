/** Chooses the caption generator (narrator) for a panel, and imports it on first use. */

import { findPanel, type PanelName } from '../../scenario/panels';
import type { ClusterSpec } from '../../sim/kube/config/spec';
import type { Depth, Narrator } from './types';

type NarratorName =
  | 'cloud'
  | 'cluster'
  | 'election'
  | 'etcd'
  | 'gates'
  | 'loops'
  | 'partition'
  | 'placement';

export const NARRATORS: Record<NarratorName, () => Promise<Narrator<unknown>>> = {
  // The map.
  cluster: async () => (await import('./map/narrator')).clusterNarrator,
  // The ring of etcd's members.
  election: async () => (await import('./etcd/ring/narrator')).electionNarrator,
  // That ring, opened on the map.
  etcd: async () => (await import('./etcd/opened-ring/narrator')).etcdNarrator,
  // The other components, opened on the map.
  gates: async () => (await import('./apiserver/gates/narrator')).gatesNarrator,
  loops: async () => (await import('./controller-manager/objects/narrator')).loopsNarrator,
  cloud: async () => (await import('./cloud-controller-manager/provider/narrator')).cloudNarrator,
  // The stores of a consistency cluster.
  partition: async () => (await import('./databases/stores/narrator')).partitionNarrator,
  // The nodes that the scheduler fills.
  placement: async () => (await import('./scheduler/bins/narrator')).placementNarrator,
};

/** A cache, because even a repeated `import()` would delay each query by an event loop turn. */
const loadedNarrators = new Map<unknown, Narrator<unknown>>();

/** A panel without a narrator of its own gets that of the whole cluster. */
function chooseNarrator(panel: PanelName, { kube, lab }: ClusterSpec, depth: Depth): NarratorName {
  if (lab !== null) return 'partition';
  if (kube === null) return 'election';
  if (depth === 'cluster') return 'cluster';
  if (depth === 'opened' && findPanel(panel)?.inside === 'etcd') return 'etcd';
  if (panel === 'gates' || panel === 'loops') return panel;
  if (panel === 'provider') return 'cloud';
  if (panel === 'raft' || panel === 'logs') return 'election';
  return panel === 'placement' || panel === 'scheduler' ? 'placement' : 'cluster';
}

export async function loadNarrator(
  panel: PanelName,
  cluster: ClusterSpec,
  depth: Depth = 'component',
): Promise<Narrator<unknown>> {
  const load = NARRATORS[chooseNarrator(panel, cluster, depth)];
  const narrator = loadedNarrators.get(load) ?? (await load());
  loadedNarrators.set(load, narrator);
  return narrator;
}
