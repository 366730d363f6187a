/** The student's moves, which are the lab's actions, and the play that they lead to. */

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
  const stored = actions && JSON.stringify(listMoves(actions));
  // The moves are kept here too, because the store has them only once the worker has opened them.
  const [json, setJson] = useState(stored);
  /** The student's latest moves, until the store has them. Meanwhile the store is outdated. */
  const unopened = useRef<readonly string[] | null>(null);
  useEffect(() => {
    if (unopened.current === null) setJson(stored);
  }, [stored]);
  const request = useMemo(
    () => (json === undefined ? null : { moves: JSON.parse(json) as readonly string[] }),
    [json],
  );
  const answer = useLevelQuery(request);
  const play = answer?.play ?? null;
  const isPending = answer === null || answer.request.moves?.join() !== request?.moves.join();
  const made = play?.turns.map(({ choice }) => choice) ?? [];
  const asked = request?.moves ?? [];

  // Opening computes the whole run again, so it waits until the student has the answer.
  useEffect(() => {
    const moves = unopened.current;
    if (answer === null || isPending || moves === null) return;
    void run.openActions(toMoveActions(lab, moves)).then(() => {
      if (unopened.current === moves) unopened.current = null;
    });
  }, [run, lab, answer, isPending]);

  function replace(moves: readonly string[]): void {
    unopened.current = moves;
    setJson(JSON.stringify(moves));
    run.saveActions(toMoveActions(lab, moves));
  }

  const latest = isPending ? asked : made;
  return {
    play,
    isPending,
    chosen: isPending && asked.length === made.length + 1 ? (asked.at(-1) ?? null) : null,
    unusedCount: isPending ? 0 : asked.length - made.length,
    canUndo: latest.length > 0,
    move(option) {
      if (!isPending && play?.next?.options.includes(option)) replace([...made, option]);
    },
    undo: () => replace(latest.slice(0, -1)),
    startOver: () => replace([]),
  };
}
