import { getStagePanel } from '../../../../store/panelSelectors';
import { formatSelection } from '../../../../store/selection';
import { changeView, type State, type Store } from '../../../../store/store';

/**
 * Highlights the handle until the user acts or turns to something else. Returns a function that
 * says whether it is still highlighted.
 */
export function highlightHandle(store: Store, key: string): () => boolean {
  changeView(store, { pointedHandle: key, paletteOpen: false });
  const start = identifyScene(store.getState());
  let isHighlighted = true;
  const unsubscribe = store.subscribe((state) => {
    if (identifyScene(state) === start) return;
    isHighlighted = false;
    unsubscribe();
    changeView(store, { pointedHandle: null });
  });
  return () => isHighlighted;
}

/** Leaves out `runId`, which also changes when playback extends the run. */
function identifyScene(state: State): string {
  return [
    state.linkCount,
    state.run?.input.actions.length,
    getStagePanel(state)?.name,
    formatSelection(state.selection),
    state.view.paletteOpen,
  ].join();
}
