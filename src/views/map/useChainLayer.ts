/**
 * Lazily loads the code that draws the chain of causes of a problem over the cluster map, when the
 * user first opens the "Why?" explanation.
 */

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
    // A failed load is ignored, because the whole chain is also shown as a list of sentences.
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
