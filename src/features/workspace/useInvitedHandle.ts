import { type RefObject, useEffect, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';

const HINT_DELAY_MS = 2_500;

/**
 * Chooses the control in a diagram (a handle, such as a power switch) to highlight as a hint of
 * where to click first. Returns its `data-handle` value after a short delay, and null once the user
 * has acted.
 */
export function useInvitedHandle(frame: RefObject<HTMLElement | null>): string | null {
  const wanted = useOrreryState(({ run, branches }) => {
    const hasUserActed = branches.list.length > 1 || branches.future.length > 0;
    const input = run?.input;
    // The hint fits only the scenario's own seed: another seed may elect another leader.
    if (hasUserActed || input?.seed !== input?.scenario.seed) return undefined;
    return input?.scenario.tries?.find(({ handle }) => handle)?.handle;
  });
  const [key, setKey] = useState<string | null>(null);
  useEffect(() => {
    if (wanted === undefined) return;
    const selector = `[data-handle="${wanted}"], [data-handle^="${wanted}/"]`;
    // Poll, because the diagram may still be loading after the first delay.
    const timer = setInterval(() => {
      const found = frame.current?.querySelector(selector)?.getAttribute('data-handle');
      if (!found) return;
      clearInterval(timer);
      setKey(found);
    }, HINT_DELAY_MS);
    return () => {
      clearInterval(timer);
      setKey(null);
    };
  }, [frame, wanted]);
  return key;
}
