/** Computes the time before a cluster's poster once for all players of a worker. */

import type { StoredStartLoader } from '../../src/player/stored-start/loadStoredStart';
import { getStartKey, type StoredStart } from '../../src/player/stored-start/storedStart';
import { isPlayground } from '../../src/scenario/run/runEnd';
import { computeStart } from '../../tools/build/storeStart';

const starts = new Map<string, Promise<StoredStart>>();

/** Only the Kubernetes clusters that wait for the user are opened often enough to gain. */
export const loadSharedStart: StoredStartLoader = async (input) => {
  const { scenario, seed } = input;
  const { tries, cluster, poster } = scenario;
  if (cluster.kube === null || !(tries || isPlayground(scenario))) return null;
  if (seed !== scenario.seed || !('at' in poster)) return null;
  // A start is computed without the user's actions. The player checks whether they allow its use.
  const key = getStartKey({ ...input, actions: [] }, poster.at);
  if (key === null) return null;
  // A later entry of the timeline can add an entity, which the key does not cover.
  const name = key + JSON.stringify(scenario.timeline);
  const start = starts.get(name) ?? computeStart({ scenario, key, until: poster.at });
  starts.set(name, start);
  return start;
};
