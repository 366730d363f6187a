import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { boundsUpTo } from '../../player/bounds';
import { InProcessPlayer } from '../../player/inProcess';
import { nextTask } from '../../player/nextTask';
import type { RunView } from '../../player/types';
import { Receiver, Sender } from '../../player/wire';
import { readDocument } from '../../scenario/read';
import { type Figures, rounded } from './measure';

const HOUR = 3_600_000_000;
/** Model time between two frames: 100× at sixty a second. */
const FRAME = Math.round((100 * 1_000_000) / 60);

const CLUSTERS: Readonly<Record<string, object>> = {
  etcd: { etcd: { members: 3 } },
  kubernetes: { nodes: 3, etcd: { members: 1 } },
};

/**
 * `memory [etcd|kubernetes] [HOURS]`: plays a cluster that is left alone at 100× without the bounds of a run, and says
 * the megabytes of heap after a collection at each model hour, both ends of the wire together. A run is computed ahead
 * of its cursor, so the hours are those of the computing: by the cursor's, whatever has grown would look flat.
 */
export async function benchMemory({ names }: { names: readonly string[] }): Promise<Figures> {
  const [name = 'etcd', hours = '8'] = names;
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name, title: name },
    until: `${hours}h`,
    cluster: CLUSTERS[name] ?? name,
  });
  if (!('scenario' in read)) return { usage: 'memory [etcd|kubernetes] [HOURS]' };
  const { scenario } = read;
  const heap = weigher();
  const [sender, receiver] = [new Sender(), new Receiver()];
  const hear = (run: RunView) => receiver.unpack(structuredClone(sender.pack(run)));
  const player = new InProcessPlayer(boundsUpTo(Number.MAX_SAFE_INTEGER));
  let { frame } = await player.open(
    { scenario, seed: scenario.seed, actions: [] },
    { at: 'start', branch: 'A', others: {}, breaks: [] },
    { onGrown: hear, onRestarted: () => {} },
  );
  const weights = [heap()];
  while (frame.at < frame.end.at) {
    await nextTask();
    frame = await player.seek({ at: frame.at + FRAME });
    const newest = await player.query('event', { id: frame.end.step - 1 });
    if ((newest?.event.at ?? 0) + FRAME >= weights.length * HOUR) weights.push(heap());
  }
  const [, first = 0] = weights;
  return {
    events: frame.end.step,
    ...(frame.failure !== null && { failure: frame.failure.message }),
    ...Object.fromEntries(weights.map((weight, hour) => [`heapMbAtHour${hour}`, weight])),
    mbPerHourAfterTheFirst: rounded(((weights.at(-1) ?? 0) - first) / (weights.length - 2)),
  };
}

function weigher(): () => number {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  return () => {
    collect();
    return rounded(process.memoryUsage().heapUsed / 1e6, 1);
  };
}
