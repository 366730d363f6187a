import type { Store } from '../store';

/** Closes the open panel, so that the workspace shows the lesson's figure again. */
export function showStageFigure(store: Store): void {
  store.setState((state) => {
    if (state.place.page !== 'stage') return state;
    const { panels: _, ...place } = state.place;
    return { place, view: { ...state.view, tab: '' } };
  });
}
