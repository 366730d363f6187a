/**
 * A second Zustand store for a simulation embedded in the page, such as a lab's. Its state is
 * separate from the page's store, except for chosen fields of `view`, which the two share.
 */

import { changeView, createOrreryStore, type State, type Store } from './store';
import { pickView, type View } from './view';

type Listener = Parameters<Store['subscribe']>[0];

/**
 * Creates a store whose view has no values of its own for `pageKeys`: it reads them from `page`,
 * and writes them there. Selectors and actions need not know which store they were given.
 */
export function createNestedStore(page: Store, pageKeys: readonly (keyof View)[]): Store {
  const { getInitialState } = createOrreryStore();
  const listeners = new Set<Listener>();
  let state = getInitialState();

  const listChangedKeys = (view: View) =>
    pageKeys.filter((key) => view[key] !== page.getState().view[key]);

  function getState(): State {
    // The state keeps its identity until something in it changes.
    if (listChangedKeys(state.view).length > 0)
      state = { ...state, view: { ...state.view, ...pickView(page.getState().view, pageKeys) } };
    return state;
  }

  let announced = getState();
  function notify(): void {
    const before = announced;
    announced = getState();
    if (announced !== before) for (const listener of listeners) listener(getState(), before);
  }
  page.subscribe(notify);

  return {
    getState,
    getInitialState,
    setState(update: Partial<State> | ((current: State) => Partial<State>)) {
      const before = getState();
      state = { ...before, ...(typeof update === 'function' ? update(before) : update) };
      const changedKeys = listChangedKeys(state.view);
      if (changedKeys.length > 0) changeView(page, pickView(state.view, changedKeys));
      notify();
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}
