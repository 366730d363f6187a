/**
 * Holds the student's decisions (moves) in a level, and their simulated result (`play`). The moves
 * are saved as the actions of the level's run. A level is an exercise in which the student makes
 * the decisions of a component, such as the scheduler.
 */

import { useEffect, useMemo, useRef, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import type { Lab } from '../../scenario/labs/types';
import { listMoves, toMoveActions } from '../../scenario/levels/moves';
import type { LevelPlay } from '../../scenario/levels/types';
import type { LabRun } from '../labs/labRun';
import { useLevelQuery } from './useLevelQuery';

export interface Moves {
  /**
   * The simulated result; null until the worker first responds. While `isPending`, it is still the
   * result of the previous list of moves.
   */
  readonly play: LevelPlay | null;
  readonly isPending: boolean;
  /** All moves, also one that is not in `play` yet. */
  readonly made: readonly string[];
  readonly changeCount: number;
  /** The move that the student has just made and that is not in `play` yet, or null. */
  readonly chosen: string | null;
  /** The number of saved moves that match no decision of the level, as in a hand-edited link. */
  readonly unusedCount: number;
  readonly canUndo: boolean;
  move(option: string): void;
  undo(): void;
  startOver(): void;
}

export function useMoves(lab: Lab, run: LabRun): Moves {
  const actions = useOrreryState((state) => state.run?.input.actions);
  // The moves are held as a JSON string, so that hooks compare them by value.
  const storedJson = actions && JSON.stringify(listMoves(actions));
  // A local copy is needed because the store is updated only later, by `run.openActions` below.
  const [movesJson, setMovesJson] = useState(storedJson);
  /** The student's latest moves while the store is still outdated; null once it has caught up. */
  const movesAheadOfStore = useRef<readonly string[] | null>(null);
  useEffect(() => {
    if (movesAheadOfStore.current === null) setMovesJson(storedJson);
  }, [storedJson]);
  const request = useMemo(
    () => (movesJson === undefined ? null : { moves: JSON.parse(movesJson) as readonly string[] }),
    [movesJson],
  );
  const [changeCount, setChangeCount] = useState(0);
  const answer = useLevelQuery(request);
  const play = answer?.play ?? null;
  const isPending = answer === null || answer.request.moves?.join() !== request?.moves.join();
  const playedMoves = play?.turns.map(({ choice }) => choice) ?? [];
  const requestedMoves = request?.moves ?? [];

  // Copies the moves to the store. `openActions` simulates the whole run again, so it is deferred
  // until the move's result is on screen.
  useEffect(() => {
    const moves = movesAheadOfStore.current;
    if (answer === null || isPending || moves === null) return;
    void run.openActions(toMoveActions(lab, moves)).then(() => {
      if (movesAheadOfStore.current === moves) movesAheadOfStore.current = null;
    });
  }, [run, lab, answer, isPending]);

  function replaceMoves(moves: readonly string[]): void {
    movesAheadOfStore.current = moves;
    setChangeCount((count) => count + 1);
    setMovesJson(JSON.stringify(moves));
    run.saveActions(toMoveActions(lab, moves));
  }

  const latestMoves = isPending ? requestedMoves : playedMoves;
  const hasAddedMove = isPending && requestedMoves.length === playedMoves.length + 1;
  return {
    play,
    isPending,
    made: latestMoves,
    changeCount,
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
