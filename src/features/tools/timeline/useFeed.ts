import { useMemo } from 'react';
import type { FactGroup } from '../../../explain/facts/types';
import { useIsPaused } from '../../../hooks/queryHooks';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useRunQuery } from '../../../hooks/useRunQuery';

/** Time between queries during playback. */
const POLL_MS = 250;

/** Returns the newest facts up to the cursor; undefined until the first answer. */
export function useFeed(limit: number, hasRoutine: boolean): readonly FactGroup[] | undefined {
  const intervalMs = useIsPaused() ? 0 : POLL_MS;
  const answer = useRunQuery('feed', { limit, hasRoutine }, { intervalMs }).data;
  // After a step back, the previous answer must not show the future.
  const futureCount = useOrreryState(
    ({ instant }) => answer?.filter(({ event }) => event >= instant.eventCount).length ?? 0,
  );
  const signature = useMemo(() => JSON.stringify(answer), [answer]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: most answers equal the previous one.
  return useMemo(() => answer?.slice(futureCount), [signature, futureCount]);
}
