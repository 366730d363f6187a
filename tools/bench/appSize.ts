/** Measures how the CPU time and the memory of opening an own app grow with its pods, in Node. */

import { countReadyPods, readStatus } from '../../src/diagnosis/clusterStatus';
import { createHistory } from '../../src/player/history';
import { findMomentPosition } from '../../src/player/seek';
import { createAppScenario } from '../../src/scenario/own-app/appScenario';
import { readApp } from '../../src/scenario/own-app/readApp';
import { readDocument } from '../../src/scenario/read/readDocument';
import { SECOND } from '../../src/sim/base/kernel/time';
import { type BenchResults, BenchUsageError, roundTo } from './measure';
import { createHeapMeter } from './memory';
import { APP_SHAPES, formatGrowth, writeApp } from './ownApp';

export async function benchAppSize(pods: number): Promise<BenchResults> {
  const getHeapMb = createHeapMeter();
  // The first app loads and compiles the code.
  await openApp(writeApp(12, 4), getHeapMb);
  const results: Record<string, number | string> = {};
  for (const [name, getShape] of Object.entries(APP_SHAPES)) {
    const few = await openApp(writeApp(...getShape(pods / 10)), getHeapMb);
    const many = await openApp(writeApp(...getShape(pods)), getHeapMb);
    for (const [metric, value] of Object.entries(many))
      results[`${name}: ${metric}`] = formatGrowth(few[metric] ?? 0, value);
  }
  return results;
}

/** Reads the app, and runs it up to the moment at which the page shows it. */
async function openApp(text: string, getHeapMb: () => number): Promise<Record<string, number>> {
  const heapBefore = getHeapMb();
  const startedAt = getCpuMillis();
  const { objects, exceededLimit } = readApp([{ name: 'app.yaml', text }]);
  if (exceededLimit) throw new BenchUsageError(`the app has too many ${exceededLimit}`);
  const manifests = objects.map(({ manifest }) => manifest);
  const read = readDocument(createAppScenario('', manifests));
  if (!('scenario' in read)) throw new BenchUsageError('the app is not a valid scenario');
  const readAt = getCpuMillis();
  const { scenario } = read;
  const history = await createHistory({ scenario, seed: scenario.seed, actions: [] });
  const findPoster = () => findMomentPosition(history, scenario.poster, scenario.poster);
  while (!history.isComplete && !findPoster()) history.extendBySlice();
  const openedAt = getCpuMillis();
  const heapMb = getHeapMb() - heapBefore;
  const poster = findPoster();
  if (!poster) throw new BenchUsageError('the run has stopped before its app was shown');
  return {
    'reading, CPU ms': roundTo(readAt - startedAt, 0),
    'reading and running, CPU ms': roundTo(openedAt - startedAt, 0),
    'heap, MB': roundTo(heapMb, 1),
    events: poster.eventCount,
    'shown at, s': roundTo(poster.at / SECOND, 0),
    'Ready pods': countReadyPods(readStatus(history, poster.eventCount, poster.at)),
  };
}

function getCpuMillis(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
