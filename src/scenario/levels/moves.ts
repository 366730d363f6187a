/**
 * Converts between a student's moves in a level, which are answers such as `node-a`, and the actions
 * in which they are saved and shared.
 */

import type { Action } from '../../actions/registry';
import type { Lab, TimedAction } from '../labs/types';

export function listMoves(actions: readonly { readonly action: Action }[]): string[] {
  return actions.flatMap(({ action }) => (action.do === 'move' ? action.choice : []));
}

/**
 * Every move is recorded at the start of the level, and waits there for its decision. Saved moves
 * thus stay valid if a later version of the simulation asks a little earlier or later.
 */
export function toMoveActions(
  { start }: Pick<Lab, 'start'>,
  moves: readonly string[],
): TimedAction[] {
  return moves.map((choice) => ({ at: start, action: { do: 'move', choice } }));
}
