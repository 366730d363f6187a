/** Connects a panel to the selection in the store. */

import { useCallback } from 'react';
import { formatSelection, parseSelection } from '../store/selection';
import { changeView, select } from '../store/store';
import { useOrrery, useOrreryState } from './useOrrery';
import type { BranchSide } from './viewProps';

interface PanelSelection {
  /** For example `etcd/e1` or `event/118`. Null if nothing is selected. */
  readonly selection: string | null;
  readonly onSelect: (name: string | null) => void;
}

/**
 * Returns the current selection and a handler that selects by name and opens Inspect.
 * `showsLinkDetails` means that the panel shows a link's numbers itself.
 */
export function usePanelSelection(side: BranchSide, showsLinkDetails = false): PanelSelection {
  const { store } = useOrrery();
  const selection = useOrreryState((state) => formatSelection(state.selection));
  const onSelect = useCallback(
    (name: string | null) => {
      const nextSelection = parseSelection(name);
      // Event numbers refer to different events in the other branch. Everything else has the same
      // name in both.
      if (side === 'other' && nextSelection?.kind === 'event') return;
      select(store, nextSelection);
      const isShownInPanel = name === null || (showsLinkDetails && name.startsWith('link/'));
      changeView(store, { hint: false, ...(!isShownInPanel && { dock: 'inspect' }) });
    },
    [store, side, showsLinkDetails],
  );
  return { selection, onSelect };
}
