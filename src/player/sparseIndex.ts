/** An index of a few of a run's events, which a branch inherits without reading the others again. */

import { createRunIndex } from '../sim/inspection/eventIndex';
import type { SimEvent } from '../sim/kernel/types';

interface SparseIndex<State> {
  readonly events: SimEvent[];
  readonly state: State;
  /** How many of `events` the state has taken in. */
  added: number;
}

/**
 * Returns a function that gives the state after `add` has seen each relevant event of a run. A branch
 * copies the relevant events of the shared past, and builds a state of its own from them.
 */
export function createSparseIndex<State>(
  isRelevant: (event: SimEvent) => boolean,
  createState: () => State,
  add: (state: State, event: SimEvent) => void,
) {
  const create = (events: SimEvent[]): SparseIndex<State> => ({
    events,
    state: createState(),
    added: 0,
  });
  const getIndex = createRunIndex(
    () => create([]),
    ({ events }, event) => isRelevant(event) && events.push(event),
    ({ events }, eventCount) => create(events.filter(({ id }) => id < eventCount)),
  );
  return (history: Parameters<typeof getIndex>[0]): State => {
    const index = getIndex(history);
    for (; index.added < index.events.length; index.added += 1)
      add(index.state, index.events[index.added] as SimEvent);
    return index.state;
  };
}
