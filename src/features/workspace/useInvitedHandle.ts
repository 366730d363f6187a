import { type RefObject, useEffect, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';

const PAUSE_MS = 2_500;

/** Returns the key of the handle that invites the first try: after a pause, until the first touch. */
export function useInvitedHandle(frame: RefObject<HTMLElement | null>): string | null {
  const wanted = useOrreryState(({ run, branches }) => {
    const isTouched = branches.list.length > 1 || branches.future.length > 0;
    const input = run?.input;
    // With another seed, another member leads.
    if (isTouched || input?.seed !== input?.scenario.seed) return undefined;
    return input?.scenario.tries?.find(({ handle }) => handle)?.handle;
  });
  const [key, setKey] = useState<string | null>(null);
  useEffect(() => {
    if (wanted === undefined) return;
    const selector = `[data-handle="${wanted}"], [data-handle^="${wanted}/"]`;
    // The picture may still be loading after the first pause.
    const timer = setInterval(() => {
      const found = frame.current?.querySelector(selector)?.getAttribute('data-handle');
      if (!found) return;
      clearInterval(timer);
      setKey(found);
    }, PAUSE_MS);
    return () => {
      clearInterval(timer);
      setKey(null);
    };
  }, [frame, wanted]);
  return key;
}
