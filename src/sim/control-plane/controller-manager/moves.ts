/** The choices (moves) of a student who plays a controller in a level; see kernel/takeover.ts. */

export type RolloutMove = 'grow-new' | 'shrink-old' | 'wait';

/** Returns the move for adding `change` pods, such as `create-2`. A negative `change` deletes. */
export function toCountMove(change: number): string {
  if (change === 0) return 'nothing';
  return change > 0 ? `create-${change}` : `delete-${-change}`;
}

/**
 * The inverse of `toCountMove`. Moves are strings because they are saved in shared links and in
 * students' submissions.
 */
export function toCountChange(move: string): number {
  const [verb, count = 0] = move.split(/[-:]/);
  return verb === 'delete' ? -Number(count) : Number(count);
}

/** Returns the move that deletes this very pod. After a plain `delete-1`, the controller picks one. */
export function toDeleteMove(podName: string): string {
  return `${toCountMove(-1)}:${podName}`;
}
