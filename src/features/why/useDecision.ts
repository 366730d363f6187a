import { useIsPaused } from '../../hooks/queryHooks';
import { useRunQuery } from '../../hooks/useRunQuery';
import type { Queries } from '../../player/types';

/**
 * Returns the decision that a component has recorded about `selection`, with its reasons. Only an
 * event's is available during playback, because the others change with the cursor.
 */
export function useDecision(selection: string | null): Queries['explain']['response'] {
  const isEvent = selection?.startsWith('event/');
  const canAsk = useIsPaused() || isEvent;
  const { data, request } = useRunQuery('explain', canAsk && selection ? { selection } : null, {
    position: ({ instant }) => (isEvent ? null : instant.eventCount),
    keepsPrevious: true,
  });
  return canAsk && request?.selection === selection ? (data ?? null) : null;
}
