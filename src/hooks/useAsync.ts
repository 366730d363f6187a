import { type DependencyList, useCallback, useEffect, useState } from 'react';
import { logError, toError } from '../store/logError';

export interface AsyncResult<T> {
  /** Undefined until there is a result. */
  readonly data: T | undefined;
  /** Why the current request failed, or null. */
  readonly error: Error | null;
  /** The current request is not answered, so `data` is missing or belongs to an earlier one. */
  readonly isStale: boolean;
}

interface Settled<T> extends Omit<AsyncResult<T>, 'isStale'> {
  readonly request: unknown;
}

/**
 * Calls `load` whenever `deps` change, and returns the result for the current `deps`. `load` returns
 * null if there is nothing to load. Its signal aborts when the result is no longer wanted, which a
 * `load` with side effects checks after each `await`.
 *
 * With `keepsPrevious`, the last result stays until another one arrives. A failure is logged,
 * unless `showsError` says that the user is told of it.
 */
export function useAsync<T>(
  load: (signal: AbortSignal) => Promise<T> | null,
  deps: DependencyList,
  { keepsPrevious = false, showsError = false } = {},
): AsyncResult<T> {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the linter checks `deps` at the caller.
  const request = useCallback(load, deps);
  const [settled, setSettled] = useState<Settled<T>>();
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    request(signal)?.then(
      (data) => signal.aborted || setSettled({ request, data, error: null }),
      (thrown: unknown) => {
        if (signal.aborted) return;
        if (!showsError) logError(thrown);
        const error = toError(thrown);
        setSettled((last) => ({ request, data: keepsPrevious ? last?.data : undefined, error }));
      },
    );
    return () => controller.abort();
  }, [request, keepsPrevious, showsError]);
  if (settled?.request === request)
    return { data: settled.data, error: settled.error, isStale: settled.error !== null };
  return { data: keepsPrevious ? settled?.data : undefined, error: null, isStale: true };
}
