/**
 * An index over a small subset of a run's events. A new branch of the run inherits the subset, so
 * it does not have to scan all events again.
 */

import type { SimEvent } from '../sim/base/kernel/types';
import { createRunIndex } from '../sim/kube/contract/eventIndex';

interface SparseIndex<State> {
  readonly events: SimEvent[];
  readonly state: State;
  /** How many of `events` have been applied to `state`. */
  added: number;
}

/**
 * Returns a function that returns a run's index state, after calling `add` once for each relevant
 * event. A branch copies the relevant events from before its fork, and builds its own state from
 * them.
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
