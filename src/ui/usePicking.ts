import { useCallback } from 'react';
import { nameOfSelection, selectionOfName } from '../store/selection';
import { changeView, select } from '../store/store';
import { useOrrery, useOrreryState } from './orrery';
import { hasInspectorColumn, layoutOf } from './pageLayout';
import type { Side } from './viewProps';

interface Picking {
  /** `etcd/e1`, `event/118`; null = nothing. */
  readonly selection: string | null;
  readonly onSelect: (name: string | null) => void;
}

/**
 * What is selected, and what a panel does when something in it is picked: selects it by its name, and opens the
 * inspector where that has no column of its own. `hasLinks` = the panel shows a link's numbers itself.
 */
export function usePicking(side: Side, hasLinks = false): Picking {
  const { store } = useOrrery();
  const selection = useOrreryState((state) => nameOfSelection(state.selection));
  const onSelect = useCallback(
    (name: string | null) => {
      const picked = selectionOfName(name);
      // An event's number means another event in the other branch; all else has the same name in both.
      if (side === 'other' && picked?.kind === 'event') return;
      select(store, picked);
      const state = store.getState();
      const layout = layoutOf(window.innerWidth, state.view.theme);
      const isShown = name === null || (hasLinks && name.startsWith('link/'));
      const opens = !isShown && !hasInspectorColumn(layout, state);
      changeView(store, { hint: false, ...(opens && { inspectorOpen: true }) });
    },
    [store, side, hasLinks],
  );
  return { selection, onSelect };
}
