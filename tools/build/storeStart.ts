/** Computes a scenario's first seconds, and packs them for src/player/stored-start. */

import { gzipSync } from 'node:zlib';
import { EVENTS_PER_PAGE } from '../../src/player/eventPages';
import { readSample } from '../../src/player/samples/sample';
import { SampleLog, showsSamples } from '../../src/player/samples/sampleLog';
import type { StoredStartJson } from '../../src/player/stored-start/loadStoredStart';
import { encodeGraph } from '../../src/player/stored-start/objectGraph';
import { getRunLateJoiners, type StoredStart } from '../../src/player/stored-start/storedStart';
import { createVocabulary } from '../../src/player/stored-start/vocabulary';
import { compileRun } from '../../src/scenario/run/compile';
import { runUntil } from '../../src/sim/base/kernel/run';
import { addToDigest, EMPTY_DIGEST } from '../../src/sim/base/kernel/traceDigest';
import type { SimEvent } from '../../src/sim/base/kernel/types';
import { loadComponents } from '../../src/sim/cluster/assembly/registry';
import type { ClusterWorld } from '../../src/sim/kube/contract/contract';
import type { PlannedStart } from './precomputedFiles';

/** Throws if the simulation's state holds anything that could not be restored. */
export async function storeStart(plan: PlannedStart): Promise<Buffer> {
  const start = await computeStart(plan);
  const { network } = start.worlds[0] as ClusterWorld; // the first world is always stored
  const graph = encodeGraph(start, createVocabulary(network.linkBetween));
  const json: StoredStartJson = { name: plan.name, graph };
  return gzipSync(JSON.stringify(json), { level: 9 });
}

export async function computeStart({
  scenario,
  key,
  until,
}: Pick<PlannedStart, 'scenario' | 'key' | 'until'>): Promise<StoredStart> {
  const input = { scenario, seed: scenario.seed, actions: [] };
  const modules = await loadComponents(scenario.cluster, input);
  const { system, world: firstWorld } = compileRun(input, modules);
  const events: SimEvent[] = [];
  const worlds = [firstWorld];
  const digests = [EMPTY_DIGEST];
  const sampleLog = new SampleLog(showsSamples(input));
  let digest = EMPTY_DIGEST;
  let previousWorld = firstWorld;
  const lastWorld = runUntil(system, firstWorld, { at: until - 1 }, (event, world) => {
    events.push(event);
    sampleLog.record(previousWorld, event.at);
    previousWorld = world;
    digest = addToDigest(digest, event);
    if (world.eventCount % EVENTS_PER_PAGE !== 0) return;
    worlds.push(world);
    digests.push(digest);
  });
  if (worlds.at(-1) !== lastWorld) worlds.push(lastWorld);

  return {
    key,
    lateJoiners: getRunLateJoiners(input, modules),
    until,
    events,
    worlds,
    samples: sampleLog.slots.flatMap(({ world, at }) => (world ? readSample(world, at) : [])),
    digests,
  };
}
