/**
 * The choices (moves) of a student who plays a controller in a game level; see kernel/takeover.ts.
 */

export type RolloutMove = 'grow-new' | 'shrink-old' | 'wait';

/** `change` is the number of pods to add, and negative for pods to delete. */
export function toCountMove(change: number): string {
  if (change === 0) return 'nothing';
  return change > 0 ? `create-${change}` : `delete-${-change}`;
}

/** The inverse of `toCountMove`. A move is a word, because links and hand-ins store it. */
export function toCountChange(move: string): number {
  const [verb, count = 0] = move.split('-');
  return verb === 'delete' ? -Number(count) : Number(count);
}
