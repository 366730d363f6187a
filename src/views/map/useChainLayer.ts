/** Loads the drawing of a chain of causes when the user first asks why. */

import { useEffect, useMemo, useState } from 'react';
import { lazyImport } from '../../hooks/lazyModule';
import { useOrreryState } from '../../hooks/useOrrery';
import type { BranchSide } from '../../hooks/viewProps';
import type { Size } from '../../scenario/panel';
import { getDrawnChain } from '../../store/diagnosis';
import type { Mark } from '../../viz/marks';

const loadLayout = lazyImport(() => import('./layoutChain'));

/** Returns a function that draws the chain of causes over a layout, or null if none is shown. */
export function useChainLayer(side: BranchSide) {
  const chain = useOrreryState((state) => (side === 'own' ? getDrawnChain(state) : null));
  const isAsked = useOrreryState(({ diagnosis }) => diagnosis.question !== undefined);
  const lang = useOrreryState(({ view }) => view.lang);
  const [layoutModule, setLayoutModule] = useState<typeof import('./layoutChain') | null>(null);
  useEffect(() => {
    // Without the drawing, the list still tells the whole chain.
    if (isAsked) loadLayout().then(setLayoutModule, () => undefined);
  }, [isAsked]);
  return useMemo(
    () =>
      chain && layoutModule
        ? (marks: readonly Mark[], size: Size) =>
            layoutModule.layoutChain(marks, chain.links, size, lang)
        : null,
    [chain, lang, layoutModule],
  );
}
