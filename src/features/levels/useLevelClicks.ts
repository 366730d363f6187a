import { useCallback, useLayoutEffect, useRef } from 'react';
import type { Store } from '../../store/store';
import { type ClickHandler, type Direction, scrollOnward, useLabClicks } from '../talk/clicks';
import type { Moves } from './useMoves';

interface Level {
  readonly moves: Moves;
  readonly isComparing: boolean;
  showStage(stage: 'own' | 'comparison'): void;
  findClassChoice(): number | null;
}

/**
 * The clicker plays the class's vote, or else the real component's move. After the last move it
 * shows the comparison and the rule. Backward, it takes each of those back.
 */
export function useLevelClicks(page: Store, level: Level): void {
  const latest = useRef(level);
  useLayoutEffect(() => {
    latest.current = level;
  });
  useLabClicks(
    page,
    useCallback<ClickHandler>(async (direction) => press(latest.current, direction), []),
  );
}

function press(
  { moves, isComparing, showStage, findClassChoice }: Level,
  direction: Direction,
): boolean {
  const { play, isPending, canUndo } = moves;
  // The class has not seen the next decision yet.
  if (play === null || isPending) return true;
  if (direction < 0) {
    if (isComparing) showStage('own');
    else if (canUndo) moves.undo();
    return isComparing || canUndo;
  }
  if (isComparing) return scrollOnward(document.querySelector('.level-pane-text'));
  const { next } = play;
  if (next === null) showStage('comparison');
  else moves.move(next.options[findClassChoice() ?? -1] ?? next.ownChoice);
  return true;
}
