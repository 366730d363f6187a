/**
 * Queries the simulation's worker for the result of a level, an exercise in which the student makes
 * a component's decisions (moves). If the request's `moves` is null, the real component decides.
 */

import { useEffect, useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { Queries } from '../../player/types';
import type { LevelPlay } from '../../scenario/levels/types';

type Request = Queries['level']['request'];

export interface LevelAnswer {
  readonly request: Request;
  readonly play: LevelPlay;
}

/**
 * Returns the worker's latest response. Until `request` has been answered, that is the response to
 * an earlier request. Requests are compared by identity, and a null `request` sends no query.
 */
export function useLevelQuery(request: Request | null): LevelAnswer | null {
  const { session } = useOrrery();
  const isOpen = useOrreryState(({ run }) => run !== null);
  // A pending query is lost when the worker is restarted, so the effect depends on `restartedAt`.
  const restartedAt = useOrreryState((state) => state.restartedAt);
  const [answer, setAnswer] = useState<LevelAnswer | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a restart sends the request again
  useEffect(() => {
    if (request === null || !isOpen) return;
    let isCurrent = true;
    session.query('level', request).then(
      (play) => isCurrent && setAnswer({ request, play }),
      // A failed query is ignored here, because a crashed simulation is reported elsewhere.
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [session, request, isOpen, restartedAt]);
  return answer;
}
