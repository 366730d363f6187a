import { useCallback, useSyncExternalStore } from 'react';
import type { State } from '../store/store';
import { useOrrery } from './useOrrery';

/** A number that changes faster than this cannot be read. */
export const READABLE_MS = 100;

/**
 * Like `useOrreryState`, but during playback a change causes a render at most once in `intervalMs`.
 * The last change always does, and so does any change outside playback.
 */
export function useThrottledState<T>(selector: (state: State) => T, intervalMs: number): T {
  const { store } = useOrrery();
  const subscribe = useCallback(
    (onChange: () => void) => {
      let timer: ReturnType<typeof setTimeout> | undefined;
      let notifiedAt = Number.NEGATIVE_INFINITY;
      function notify(): void {
        clearTimeout(timer);
        timer = undefined;
        notifiedAt = performance.now();
        onChange();
      }
      const unsubscribe = store.subscribe(({ playback }) => {
        const isDue = performance.now() - notifiedAt >= intervalMs;
        if (playback.state !== 'playing' || isDue) notify();
        // The next frame usually comes first, which saves a render between two frames.
        else timer ??= setTimeout(notify, 2 * intervalMs);
      });
      return () => {
        clearTimeout(timer);
        unsubscribe();
      };
    },
    [store, intervalMs],
  );
  const getSnapshot = (): T => selector(store.getState());
  return useSyncExternalStore(subscribe, getSnapshot, getSnapshot);
}
