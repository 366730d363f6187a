import { runUntil } from '../../src/kernel/run';
import type { SimEvent } from '../../src/kernel/types';
import { viewEvent } from '../../src/player/viewEvent';
import { outcomeOf } from '../../src/scenario/outcome';
import { readDocument } from '../../src/scenario/read';
import { compiled, watchedOf } from './parts';

interface Case {
  readonly until: string;
  readonly timeline: readonly object[];
  readonly etcd?: object;
  /** The rest of `cluster`. */
  readonly cluster?: object;
  readonly seed?: number;
}

/** A cluster of etcd with the clients c1 and c2, played to its end. */
export function operate({ until, timeline, etcd = {}, cluster = {}, seed = 3 }: Case) {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'case', title: 'case' },
    until,
    cluster: { etcd, clients: [{ name: 'c1' }, { name: 'c2' }], ...cluster },
    timeline,
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const { system, world: start } = compiled({ scenario: read.scenario, seed, actions: [] });
  const events: SimEvent[] = [];
  const world = runUntil(system, start, { at: read.scenario.until }, (event) => {
    events.push(event);
  });
  const notes = events.flatMap(({ at, notes }) => notes.map((note) => ({ at, ...note })));
  const noted = (reason: string) => notes.filter((note) => note.reason === reason);
  return {
    outcome: outcomeOf(world, watchedOf(read.scenario)),
    noted,
    /** What clients were told, and when, in seconds. */
    told: noted('answer').map(({ at, about, data }) => ({
      at: at / 1e6,
      client: about,
      outcome: data.outcome,
      text: String(data.text),
    })),
    /** What the timeline shows. */
    labels: () => events.map(viewEvent).flatMap(({ visible, label }) => (visible ? [label] : [])),
  };
}
