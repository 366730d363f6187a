/**
 * Simplifies (folds) an XState statechart for display beside a diagram: states with the same first
 * tag merge into one state. A `Firing` is one occasion on which a transition was taken.
 *
 * A transition within one folded state has no arrow.
 */

import { getChartShape } from '../../sim/base/kernel/chartShape';
import type { RunHistory } from '../../sim/kube/contract/contract';
import {
  type Firing,
  type FoldedEdge,
  type FoldedShape,
  getEdgeId,
} from '../../sim/kube/contract/foldedChart';

type ChartDefinition = Parameters<typeof getChartShape>[0];

/** Limits a search to the first `eventCount` events of a run, and perhaps to one subject. */
export interface FiringScope {
  readonly history: RunHistory;
  readonly eventCount: number;
  readonly subject?: string | undefined;
}

/** A folded statechart, with the means to read its firings from a run. */
export interface FoldedChart {
  readonly shape: FoldedShape;
  getPath(scope: FiringScope): readonly Firing[];
  findLastFiring(scope: FiringScope, edgeId: string): Promise<Firing | undefined>;
}

/** Returns the merged state's name: the state's first tag, or its own name if it has no tag. */
export function getFoldedState(definition: ChartDefinition, state: string): string {
  return definition.states[state]?.tags[0] ?? state;
}

/** Merges states, sorts them by `order`, and drops the transitions inside a merged state. */
export function foldChart(definition: ChartDefinition, order: readonly string[] = []): FoldedShape {
  const fold = (state: string) => getFoldedState(definition, state);
  const paths = Object.keys(definition.states);
  const names = [...new Set(paths.map(fold))].sort((a, b) => order.indexOf(a) - order.indexOf(b));
  const edges = new Map<string, FoldedEdge>();
  for (const transition of getChartShape(definition).transitions) {
    // A transition of the root applies in every state.
    const sources = transition.source === '' ? names : [fold(transition.source)];
    for (const source of sources) {
      const edge = { source, target: fold(transition.target) };
      if (edge.source !== edge.target) edges.set(getEdgeId(edge), edge);
    }
  }
  return {
    states: names.map((name) => ({ name, members: paths.filter((path) => fold(path) === name) })),
    edges: [...edges.values()],
  };
}
