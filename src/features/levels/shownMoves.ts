/** Chooses the move that "Show me" and the lecturer's clicker make. */

import type { Lab } from '../../scenario/labs/types';
import { listMoves } from '../../scenario/levels/moves';
import type { LevelPlay } from '../../scenario/levels/types';
import { isMoveOf } from '../../views/levels/roleView';

/**
 * Returns all moves up to the shown one. It continues the solution that shares the longest start
 * with the student's moves, and so takes back those that have left it.
 */
export function listShownMoves(lab: Lab, { turns, next }: LevelPlay): string[] {
  const made = turns.map(({ choice }) => choice);
  const solutions = [lab.solution, ...lab.alternatives.map(({ actions }) => actions)];
  const continuations = solutions.map(listMoves).flatMap((moves) => {
    const shared = moves.findIndex((move, i) => !isMoveOf(made[i] ?? '', move));
    const shown = moves[shared];
    return shown === undefined ? [] : [[...made.slice(0, shared), shown]];
  });
  const [longest] = continuations.sort((a, b) => b.length - a.length);
  return longest ?? [...made, ...(next ? [next.componentChoice] : [])];
}

/**
 * The clicker plays the real component. A real replica treats all clients alike and can lose at the
 * first, so there it follows the solution for as long as the earlier moves have.
 */
export function findClickerMove(lab: Lab, play: LevelPlay): string | undefined {
  const isReplica = lab.takeover?.role === 'replica';
  const solutionsMove = isReplica ? listShownMoves(lab, play)[play.turns.length] : undefined;
  return solutionsMove ?? play.next?.componentChoice;
}
