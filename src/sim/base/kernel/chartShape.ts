/** Extracts the states and transitions of a statechart for drawing. */

import { type Chart, formatTransitionId } from './statechart';

/**
 * A statechart's structure, read from the running statechart so that the drawing cannot disagree
 * with it.
 */
export interface ChartShape {
  readonly id: string;
  readonly states: readonly StateShape[];
  readonly transitions: readonly TransitionShape[];
}
export interface StateShape {
  /** Dotted path from the root. */
  readonly path: string;
  /** '' = the root. */
  readonly parent: string;
  readonly initial: boolean;
}
export interface TransitionShape {
  readonly id: string;
  /** '' = the root, whose transitions apply in every state. */
  readonly source: string;
  readonly target: string;
  readonly event: string;
  readonly guard: string | null;
}

type ChartDefinition = Chart<unknown, { type: string }>['definition'];
type ChartNode = ChartDefinition['root'];

export function getChartShape(definition: ChartDefinition): ChartShape {
  const states: StateShape[] = [];
  const transitions: TransitionShape[] = [];
  collectShapes(definition.root, states, transitions);
  return { id: definition.id, states, transitions };
}

function collectShapes(
  node: ChartNode,
  states: StateShape[],
  transitions: TransitionShape[],
): void {
  const path = node.path.join('.');
  for (const [event, alternatives] of node.transitions) {
    alternatives.forEach((transition, i) => {
      const [target] = transition.target ?? [];
      transitions.push({
        id: formatTransitionId(node.path, event, i),
        source: path,
        target: (target ?? node).path.join('.'),
        event,
        guard: getGuardName(transition.guard),
      });
    });
  }
  const [first] = node.initial?.target ?? [];
  for (const child of Object.values(node.states) as ChartNode[]) {
    states.push({ path: child.path.join('.'), parent: path, initial: child === first });
    collectShapes(child, states, transitions);
  }
}

/** Guards are named in `setup`. An inline guard has no name to show. */
function getGuardName(guard: unknown): string | null {
  if (typeof guard === 'string') return guard;
  const type = (guard as { type?: unknown } | undefined)?.type;
  return typeof type === 'string' ? type : null;
}
