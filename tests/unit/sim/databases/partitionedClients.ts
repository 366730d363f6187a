import { STORE_PRESETS } from '../../../../src/sim/databases/presets';
import type { LaneClientState } from '../../../../src/sim/databases/runtime/workloadTypes';
import { MS, runConsistency } from './cluster';

/** Duration of the run. */
export const RUN_SECONDS = 8;

/**
 * Runs the named presets through a network partition and returns the client states of each lane.
 */
export function runPresetsWithPartition(names: readonly string[]): LaneClientState[][] {
  const protocols = Object.fromEntries(
    STORE_PRESETS.filter(({ id }) => names.includes(id)).map(({ id, protocol }) => [id, protocol]),
  );
  const groups = [
    ['n1', 'n2'],
    ['n3', 'n4', 'n5'],
  ];
  const world = runConsistency({
    protocols,
    until: RUN_SECONDS,
    jitter: 300,
    workload: { every: 60 * MS, keys: ['x', 'y'] },
    actions: [
      [2, { do: 'partition', groups }],
      [5, { do: 'heal' }],
    ],
  });
  return names.map(
    (lane) =>
      [...world.entities]
        .filter(([id]) => id.startsWith(`lab/${lane}/c`))
        .map(([, { state }]) => state as LaneClientState), // Entities with these IDs are clients.
  );
}

/** Like `runPresetsWithPartition`, with the clients of all lanes in one list. */
export function getPresetClients(names: readonly string[]): LaneClientState[] {
  return runPresetsWithPartition(names).flat();
}
