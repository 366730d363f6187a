import { createActor, createMachine } from 'xstate';
import { findStatechart, formatStatechart } from '../../src/sim/cluster/inspection/statecharts';

/** Loads a statechart's exported JSON into stock XState, and starts it. */
export function startExportedChart(id: string, answer: (guard: string) => boolean) {
  const chart = findStatechart(id);
  if (chart === undefined) throw new Error(`${id} is not exported`);
  const json = formatStatechart(chart);
  const names = [...json.matchAll(/"guard": "(\w+)"/g)].map(([, name = '']) => name);
  const guards = Object.fromEntries(names.map((name) => [name, () => answer(name)]));
  return createActor(createMachine(JSON.parse(json), { guards })).start();
}
