import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { partsOf } from '../../components/list';
import { runUntil } from '../../kernel/run';
import { boundsUpTo } from '../../player/bounds';
import { InProcessPlayer } from '../../player/inProcess';
import { nextTask } from '../../player/nextTask';
import type { RunView } from '../../player/types';
import { Receiver, Sender } from '../../player/wire';
import { compile } from '../../scenario/compile';
import { readDocument } from '../../scenario/read';
import type { RunInput } from '../../scenario/types';
import { type Figures, rounded } from './measure';

const HOUR = 3_600_000_000;
/** Model time between two frames: 100× at sixty a second. */
const FRAME = Math.round((100 * 1_000_000) / 60);

const CLUSTERS: Readonly<Record<string, object>> = {
  etcd: { etcd: { members: 3 } },
  kubernetes: { nodes: 3, etcd: { members: 1 } },
};

/** Megabytes of heap after a collection, at the start and at each full hour of model time. */
export interface Weights {
  readonly events: number;
  readonly failure: string | null;
  /** A run is computed ahead of its cursor: by the cursor's hours alone, whatever has grown would look flat. */
  readonly computed: readonly number[];
  readonly played: readonly number[];
  /** The simulation with nothing but its newest world: what the modelled cluster itself keeps, such as etcd's log. */
  readonly bare: readonly number[];
}

/** Plays a cluster that is left alone at 100× without the bounds of a run, both ends of the wire together. */
export async function weigh(name: string, hours: number): Promise<Weights | null> {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name, title: name },
    until: `${hours}h`,
    cluster: CLUSTERS[name] ?? name,
  });
  if (!('scenario' in read)) return null;
  const input = { scenario: read.scenario, seed: read.scenario.seed, actions: [] };
  const bounds = boundsUpTo(Number.MAX_SAFE_INTEGER);
  const heap = weigher();
  const bare = await weighBare(input, hours, heap);
  const [sender, receiver] = [new Sender(), new Receiver()];
  const hear = (run: RunView) => receiver.unpack(structuredClone(sender.pack(run)));
  const player = new InProcessPlayer(bounds);
  let { frame } = await player.open(
    input,
    { at: 'start', branch: 'A', others: {}, breaks: [] },
    { onGrown: hear, onRestarted: () => {} },
  );
  const [computed, played] = [[heap()], [heap()]];
  while (frame.at < frame.end.at) {
    await nextTask();
    frame = await player.seek({ at: frame.at + FRAME });
    const newest = await player.query('event', { id: frame.end.step - 1 });
    if ((newest?.event.at ?? 0) + FRAME >= computed.length * HOUR) computed.push(heap());
    if (frame.at >= played.length * HOUR) played.push(heap());
  }
  player.close();
  return {
    events: frame.end.step,
    failure: frame.failure?.message ?? null,
    computed,
    played,
    bare,
  };
}

async function weighBare(input: RunInput, hours: number, heap: () => number): Promise<number[]> {
  const compiled = compile(input, await partsOf(input.scenario.cluster, input));
  const system = { ...compiled.system, bounds: boundsUpTo(Number.MAX_SAFE_INTEGER) };
  let { world } = compiled;
  const weights = [heap()];
  while (weights.length <= hours) {
    world = runUntil(system, world, { at: weights.length * HOUR });
    weights.push(heap());
  }
  // Read once more, so that it is still there when it is weighed last.
  return world.step > 0 ? weights : [];
}

/** Megabytes an hour after the second: by then a long run holds as much as it ever will. */
export function growthOf(weights: readonly number[]): number {
  return rounded(((weights.at(-1) ?? 0) - (weights[2] ?? 0)) / (weights.length - 3), 1);
}

/** `memory [etcd|kubernetes] [HOURS]` */
export async function benchMemory({ names }: { names: readonly string[] }): Promise<Figures> {
  const [name = 'etcd', hours = '8'] = names;
  const weights = Number(hours) >= 3 ? await weigh(name, Number(hours)) : null;
  if (weights === null) return { usage: 'memory [etcd|kubernetes] [HOURS, 3 or more]' };
  const { events, failure, computed, played, bare } = weights;
  return {
    events,
    ...(failure !== null && { failure }),
    heapMbByHourComputed: computed.join(' '),
    heapMbByHourPlayed: played.join(' '),
    heapMbByHourOfBareSimulation: bare.join(' '),
    mbPerHourComputed: growthOf(computed),
    mbPerHourPlayed: growthOf(played),
    mbPerHourOfBareSimulation: growthOf(bare),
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
