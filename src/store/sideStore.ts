/**
 * A view of the page's store in which one side of a comparison is the only run.
 *
 * Each picture of a comparison gets such a store, so a new panel or figure can be compared without
 * code for it.
 */

import type { ComparedSide, ComparisonSpec } from '../worker/protocol/comparisonQueries';
import { NO_CAPTIONS } from './captions';
import { NO_COMMAND_PLAYBACK } from './commandSteps';
import { EMPTY_RUN_STATE, type State, type Store } from './store';

/** Its writes go to the page's store, so both sides share the selection and the opened component. */
export function createSideStore(page: Store, side: ComparedSide, { other }: ComparisonSpec): Store {
  let source = page.getState();
  let state = toSideState(source, null);

  function toSideState(now: State, before: State | null): State {
    const { run, instant } = now;
    const keepsRun = before !== null && run === source.run;
    const otherRun = () => run && { ...run, input: { ...run.input, ...other } };
    return {
      ...now,
      run: side === 'own' ? run : keepsRun ? before.run : otherRun(),
      instant: instant.compared?.[side] ?? instant,
      // These fields describe only the viewed run. They are cleared so that they do not make the
      // two pictures differ.
      captions: NO_CAPTIONS,
      steps: NO_COMMAND_PLAYBACK,
      chain: null,
      diagnosis: EMPTY_RUN_STATE.diagnosis,
    };
  }

  function getState(): State {
    const now = page.getState();
    // A picture keeps its last state while the comparison closes.
    if (now !== source && now.instant.compared !== undefined) {
      state = toSideState(now, state);
      source = now;
    }
    return state;
  }

  return {
    getState,
    getInitialState: getState,
    setState: page.setState,
    subscribe(listener) {
      let before = getState();
      return page.subscribe(() => {
        const previous = before;
        before = getState();
        if (before !== previous) listener(before, previous);
      });
    },
  };
}
