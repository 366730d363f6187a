import type { Action } from '../actions/registry';
import { dispatchAction } from '../actions/registry';
import { clusterSystem, startCluster } from '../components/cluster';
import type { ClusterScript, ClusterSystem, ClusterWorld, Parts } from '../components/contract';
import { compileCondition } from './conditions';
import type { RunInput, UserAction } from './types';

/** The rules and the first world of a run. */
export interface Compiled {
  readonly system: ClusterSystem;
  readonly world: ClusterWorld;
}

/**
 * Turns a scenario, a seed and what the viewer did into a system and its world at time 0. `parts` = the
 * components of its cluster (`partsOf`).
 */
export function compile(input: RunInput, parts: Parts): Compiled {
  const { scenario, seed, actions } = input;
  const script = scriptOf(input, parts);
  const system = clusterSystem(script, scenario.cluster, parts, dispatchAction);
  const done = [...scenario.timeline, ...actions].map(({ action }) => action);
  return { system, world: startCluster(system, scenario.cluster, parts, seed, done) };
}

/**
 * The same rules with one deed more, at an instant that the run has not reached: it goes on as if that had been in its
 * input from the start.
 */
export function alsoDoing(system: ClusterSystem, { at, action }: UserAction): ClusterSystem {
  const { timed } = system.script;
  const place = timed.findLastIndex((entry) => (entry.at ?? 0) <= at) + 1;
  const entry = { name: '', at, when: null, plus: 0, body: bodyOf(action) };
  return { ...system, script: { ...system.script, timed: timed.toSpliced(place, 0, entry) } };
}

/** Entries with a time in their order; those with a condition, and moments after them. */
function scriptOf({ scenario, actions }: RunInput, parts: Parts): ClusterScript {
  const watched = { cluster: scenario.cluster, parts, cuts: [] };
  const timed = [
    ...scenario.timeline.flatMap(({ at, name, action }) =>
      at === null ? [] : [{ at, name, action }],
    ),
    ...actions.map(({ at, action }) => ({ at, name: '', action })),
  ].map((entry, order) => ({ ...entry, order }));
  timed.sort((a, b) => a.at - b.at || a.order - b.order);
  return {
    timed: timed.map(({ at, name, action }) => ({
      name,
      at,
      when: null,
      plus: 0,
      body: bodyOf(action),
    })),
    conditional: [
      ...scenario.timeline.flatMap(({ when, name, plus, action }) =>
        when === null
          ? []
          : [{ name, at: null, when: compileCondition(when, watched), plus, body: bodyOf(action) }],
      ),
      ...Object.entries(scenario.moments).map(([name, { when, plus }]) => ({
        name,
        at: null,
        when: compileCondition(when, watched),
        plus,
        body: null,
      })),
    ],
  };
}

function bodyOf(action: Action): { readonly type: 'action'; readonly action: Action } {
  return { type: 'action', action };
}
