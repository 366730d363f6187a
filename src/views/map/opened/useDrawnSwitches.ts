import { type RefObject, useLayoutEffect, useState } from 'react';
import type { MarkedChange } from '../../../explain/standing-changes/standingChange';

/**
 * Returns the IDs of the changes whose own switch is drawn inside `ref`. Which controllers a picture
 * draws depends on its size and on what the user has chosen in it, so only the page can tell.
 */
export function useDrawnSwitches(
  ref: RefObject<HTMLElement | null>,
  changes: readonly MarkedChange[],
): readonly string[] {
  const candidates = changes.flatMap(({ id }) => (/^(leftOut|outage)\//.test(id) ? id : [])).join();
  const [drawn, setDrawn] = useState('');
  useLayoutEffect(() => {
    const root = ref.current;
    if (root === null || candidates === '') return;
    const isDrawn = (id: string) =>
      root.querySelector(`[data-handle="${id.replace(/^leftOut/, 'leave')}"]`) !== null;
    const update = () => setDrawn(candidates.split(',').filter(isDrawn).join());
    update();
    const observer = new MutationObserver(update);
    observer.observe(root, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, [ref, candidates]);
  return drawn.split(',');
}
