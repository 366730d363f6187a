/** Computes a scenario's first seconds, and packs them for src/player/stored-start. */

import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { EVENTS_PER_PAGE } from '../../src/player/eventPages';
import type { StoredStartFile } from '../../src/player/stored-start/builtFiles';
import type { StoredStartJson } from '../../src/player/stored-start/loadStoredStart';
import { encodeGraph } from '../../src/player/stored-start/objectGraph';
import {
  getRunLateJoiners,
  getStartKey,
  type StoredStart,
} from '../../src/player/stored-start/storedStart';
import { createVocabulary } from '../../src/player/stored-start/vocabulary';
import { compileRun } from '../../src/scenario/compile';
import type { Scenario } from '../../src/scenario/types';
import { loadComponents } from '../../src/sim/cluster/registry';
import { runUntil } from '../../src/sim/kernel/run';
import { addToDigest, EMPTY_DIGEST } from '../../src/sim/kernel/traceDigest';
import type { Micros, SimEvent } from '../../src/sim/kernel/types';

export interface PackedStart extends StoredStartFile {
  readonly bytes: Uint8Array;
}

/** Throws if the simulation's state holds anything that could not be restored. */
export async function storeStart(scenario: Scenario, until: Micros): Promise<PackedStart> {
  const input = { scenario, seed: scenario.seed, actions: [] };
  const key = getStartKey(input, until);
  if (key === null) throw new Error(`the script of ${scenario.id} takes part in its start`);
  const modules = await loadComponents(scenario.cluster, input);
  const { system, world: firstWorld } = compileRun(input, modules);
  const events: SimEvent[] = [];
  const worlds = [firstWorld];
  const digests = [EMPTY_DIGEST];
  let digest = EMPTY_DIGEST;
  const lastWorld = runUntil(system, firstWorld, { at: until - 1 }, (event, world) => {
    events.push(event);
    digest = addToDigest(digest, event);
    if (world.eventCount % EVENTS_PER_PAGE !== 0) return;
    worlds.push(world);
    digests.push(digest);
  });
  if (worlds.at(-1) !== lastWorld) worlds.push(lastWorld);

  const start: StoredStart = {
    key,
    lateJoiners: getRunLateJoiners(input, modules),
    until,
    events,
    worlds,
    digests,
  };
  const graph = encodeGraph(start, createVocabulary(firstWorld.network.linkBetween));
  const hash = createHash('sha256').update(JSON.stringify(graph)).digest('hex').slice(0, 8);
  // Not `.gz`, which some hosts declare as an encoding, so that the browser would unpack it first.
  const name = `${scenario.id}-${hash}.bin`;
  const json: StoredStartJson = { name, graph };
  return { key, until, name, bytes: gzipSync(JSON.stringify(json), { level: 9 }) };
}
