/** Which narrator speaks for which panel. Each is loaded with the first query for its captions. */

import type { PanelName } from '../../scenario/panels';
import type { ClusterSpec } from '../../sim/settings/spec';
import type { Narrator } from './types';

type NarratorName = 'cluster' | 'election' | 'partition' | 'placement';

export const NARRATORS: Partial<Record<NarratorName, () => Promise<Narrator<unknown>>>> = {
  // The map.
  cluster: async () => (await import('./cluster/narrator')).clusterNarrator,
  // The ring of etcd's members.
  election: async () => (await import('./election/narrator')).electionNarrator,
  // The stores of a consistency cluster.
  partition: async () => (await import('./partition/narrator')).partitionNarrator,
  // The nodes that the scheduler fills.
  placement: async () => (await import('./placement/narrator')).placementNarrator,
};

/** A panel without a narrator of its own gets that of the whole cluster. */
function chooseNarrator(panel: PanelName, { kube, lab }: ClusterSpec): NarratorName {
  if (lab !== null) return 'partition';
  if (kube === null || panel === 'raft' || panel === 'logs') return 'election';
  return panel === 'placement' || panel === 'scheduler' ? 'placement' : 'cluster';
}

export async function loadNarrator(
  panel: PanelName,
  cluster: ClusterSpec,
): Promise<Narrator<unknown>> {
  const silent = { initialState: null, lookaheadMicros: 0, read: () => null };
  return NARRATORS[chooseNarrator(panel, cluster)]?.() ?? silent;
}
