/**
 * Lets a presenter step through a level with a clicker, which has only Next and Back. A level is an
 * exercise in which the student makes the decisions of a component, such as the scheduler.
 */

import { useCallback, useLayoutEffect, useRef } from 'react';
import type { Lab } from '../../scenario/labs/types';
import { listMoves } from '../../scenario/levels/moves';
import type { LevelPlay } from '../../scenario/levels/types';
import type { Store } from '../../store/store';
import { type ClickHandler, type Direction, scrollOnward, useLabClicks } from '../talk/clicks';
import type { Moves } from './useMoves';

interface LevelControls {
  readonly lab: Lab;
  readonly moves: Moves;
  readonly isComparing: boolean;
  showStage(stage: 'own' | 'comparison'): void;
  findClassChoice(): number | null;
}

/**
 * Next makes the move that the class has voted for, or else the real component's move. After the
 * last move, Next shows the comparison and scrolls to the level's rule. Back closes the comparison,
 * or undoes a move.
 */
export function useLevelClicks(page: Store, level: LevelControls): void {
  // The handler is registered once, and reads the latest props from here.
  const latest = useRef(level);
  useLayoutEffect(() => {
    latest.current = level;
  });
  useLabClicks(
    page,
    useCallback<ClickHandler>(async (direction) => handleClick(latest.current, direction), []),
  );
}

/** Returns false if the level has nothing left in this direction, so that the talk moves on. */
function handleClick(
  { lab, moves, isComparing, showStage, findClassChoice }: LevelControls,
  direction: Direction,
): boolean {
  const { play, isPending, canUndo } = moves;
  // The next decision is still being computed, so the press is ignored.
  if (play === null || isPending) return true;
  if (direction < 0) {
    if (isComparing) showStage('own');
    else if (canUndo) moves.undo();
    return isComparing || canUndo;
  }
  if (isComparing) return scrollOnward(document.querySelector('.level-pane-text'));
  const { next } = play;
  if (next === null) {
    showStage('comparison');
    return true;
  }
  const classChoice = findClassChoice();
  const votedMove = classChoice === null ? undefined : next.options[classChoice];
  moves.move(votedMove ?? findReplicaMove(lab, play) ?? next.componentChoice);
  return true;
}

/**
 * In a level about a database replica, the real replica's moves can lose at the first client, which
 * would end the level early. So the clicker plays the level's solution instead, as long as all
 * earlier moves have followed it too.
 */
function findReplicaMove({ takeover, solution }: Lab, { turns }: LevelPlay): string | undefined {
  if (takeover?.role !== 'replica') return undefined;
  const moves = listMoves(solution);
  return turns.every(({ choice }, i) => choice === moves[i]) ? moves[turns.length] : undefined;
}
