/**
 * Asks the simulation's worker for the result of a level with given moves. With null for the moves,
 * the real component decides.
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
 * Returns the latest answer, which belongs to an earlier request until the worker has answered this
 * one. Requests are compared by identity, and null sends none.
 */
export function useLevelQuery(request: Request | null): LevelAnswer | null {
  const { session } = useOrrery();
  const isOpen = useOrreryState(({ run }) => run !== null);
  // A query is lost if the worker is replaced.
  const restartedAt = useOrreryState((state) => state.restartedAt);
  const [answer, setAnswer] = useState<LevelAnswer | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a restart sends the request again
  useEffect(() => {
    if (request === null || !isOpen) return;
    let isCurrent = true;
    session.query('level', request).then(
      (play) => isCurrent && setAnswer({ request, play }),
      // A crashed run shows its own error.
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [session, request, isOpen, restartedAt]);
  return answer;
}
