/**
 * The student's moves in a level, and their simulated result (`play`). The moves are saved as the
 * actions of the level's run.
 */

import { useEffect, useMemo, useRef, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import type { Lab } from '../../scenario/labs/types';
import { listMoves, toMoveActions } from '../../scenario/levels/moves';
import type { LevelPlay } from '../../scenario/levels/types';
import type { LabRun } from '../labs/labRun';
import { useLevelQuery } from './useLevelQuery';

export interface Moves {
  /** Null until the worker has answered. While `isPending`, it is the play of the moves before. */
  readonly play: LevelPlay | null;
  readonly isPending: boolean;
  /** The move that the student has just added to `play`, or null. */
  readonly chosen: string | null;
  /** Saved moves that answer no decision, as in a link that was edited. */
  readonly unusedCount: number;
  readonly canUndo: boolean;
  move(option: string): void;
  undo(): void;
  startOver(): void;
}

export function useMoves(lab: Lab, run: LabRun): Moves {
  const actions = useOrreryState((state) => state.run?.input.actions);
  // As JSON, the moves keep their identity for as long as they are the same.
  const storedJson = actions && JSON.stringify(listMoves(actions));
  // The moves are kept here too, because the store gets them only with `run.openActions`, below.
  const [movesJson, setMovesJson] = useState(storedJson);
  /** The student's latest moves, until the store has them. Meanwhile the store is outdated. */
  const movesAheadOfStore = useRef<readonly string[] | null>(null);
  useEffect(() => {
    if (movesAheadOfStore.current === null) setMovesJson(storedJson);
  }, [storedJson]);
  const request = useMemo(
    () => (movesJson === undefined ? null : { moves: JSON.parse(movesJson) as readonly string[] }),
    [movesJson],
  );
  const answer = useLevelQuery(request);
  const play = answer?.play ?? null;
  const isPending = answer === null || answer.request.moves?.join() !== request?.moves.join();
  const playedMoves = play?.turns.map(({ choice }) => choice) ?? [];
  const requestedMoves = request?.moves ?? [];

  // `openActions` simulates the whole run again, so it waits until the move's result is on screen.
  useEffect(() => {
    const moves = movesAheadOfStore.current;
    if (answer === null || isPending || moves === null) return;
    void run.openActions(toMoveActions(lab, moves)).then(() => {
      if (movesAheadOfStore.current === moves) movesAheadOfStore.current = null;
    });
  }, [run, lab, answer, isPending]);

  function replaceMoves(moves: readonly string[]): void {
    movesAheadOfStore.current = moves;
    setMovesJson(JSON.stringify(moves));
    run.saveActions(toMoveActions(lab, moves));
  }

  const latestMoves = isPending ? requestedMoves : playedMoves;
  const hasAddedMove = isPending && requestedMoves.length === playedMoves.length + 1;
  return {
    play,
    isPending,
    chosen: hasAddedMove ? (requestedMoves.at(-1) ?? null) : null,
    unusedCount: isPending ? 0 : requestedMoves.length - playedMoves.length,
    canUndo: latestMoves.length > 0,
    move(option) {
      if (!isPending && play?.next?.options.includes(option))
        replaceMoves([...playedMoves, option]);
    },
    undo: () => replaceMoves(latestMoves.slice(0, -1)),
    startOver: () => replaceMoves([]),
  };
}
