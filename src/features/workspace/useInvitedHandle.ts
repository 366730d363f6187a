import { type RefObject, useEffect, useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getSuggestions } from './currentTries';
import { listAskedHandles } from './tryHandles';

const HINT_INTERVAL_MS = 1_500;

/**
 * Returns the `data-handle` of the control that the current try asks for, which gets a halo. It
 * comes after a pause, and goes with the next touch.
 */
export function useInvitedHandle(
  frame: RefObject<HTMLElement | null>,
  areTriesShown: boolean,
): string | null {
  const { store } = useOrrery();
  const tries = useOrreryState((state) => getSuggestions(state)?.tries);
  const actionCount = useOrreryState(({ run }) => run?.input.actions.length);
  const [key, setKey] = useState<string | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a touch or other tries begin the pause again
  useEffect(() => {
    if (!areTriesShown) return;
    // A timer costs the frames nothing, and also sees a slider whose value only its picture knows.
    const timer = setInterval(
      () => setKey(findNextHandle(frame.current, listAskedHandles(store.getState()))),
      HINT_INTERVAL_MS,
    );
    return () => {
      clearInterval(timer);
      setKey(null);
    };
  }, [store, frame, areTriesShown, tries, actionCount]);
  return key;
}

function findNextHandle(frame: HTMLElement | null, keys: readonly string[]): string | null {
  const handles = keys.map(
    (key) =>
      frame?.querySelector(`[data-handle="${key}"]`) ??
      frame?.querySelector(`[data-handle^="${key}/"]`),
  );
  const next = handles.find((handle, i) => i === keys.length - 1 || !handle || !isSet(handle));
  return next?.getAttribute('data-handle') ?? null;
}

/** Whether a switch is on, or a slider at its end. */
function isSet(handle: Element): boolean {
  if (handle.getAttribute('role') !== 'slider') return handle.matches('[aria-pressed="true"]');
  return handle.getAttribute('aria-valuenow') === handle.getAttribute('aria-valuemax');
}
