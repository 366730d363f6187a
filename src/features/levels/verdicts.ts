/**
 * Judges the simulated result of a level (a `play`): which goals it has failed, and how the
 * student's compares with the real component's.
 */

import type { GoalResult } from '../../scenario/labs/types';
import type { LevelPlay } from '../../scenario/levels/types';

interface FailedGoals {
  /** The results of the goals that are shown as failed. */
  readonly failed: readonly GoalResult[];
  /** The one among them whose explanation is shown. */
  readonly mistake: GoalResult | undefined;
}

/** While moves remain, only a goal that can no longer be met counts as failed. */
export function findFailedGoals(play: LevelPlay | null): FailedGoals {
  const isOver = play !== null && play.checklist.waitsFor === undefined;
  const missed = (play?.checklist.goals ?? []).filter(
    ({ status, isDeadEnd }) => status === 'unmet' && (isOver || isDeadEnd),
  );
  // The animation of the result stops at the first violated goal, so later ones are not shown.
  const lostAt = Math.min(...missed.flatMap(({ brokenAt }) => brokenAt ?? []));
  const brokenFirst = missed.filter(({ brokenAt }) => brokenAt === lostAt);
  const failed = brokenFirst.length > 0 ? brokenFirst : missed;
  return { failed, mistake: failed.find(({ isDeadEnd }) => isDeadEnd) ?? failed[0] };
}

/** The index of the first move that the real component would not have made, or null. */
export function findFirstDifference({ turns }: LevelPlay): number | null {
  const index = turns.findIndex(({ choice, ownChoice }) => choice !== ownChoice);
  return index < 0 ? null : index;
}

/** Says who has solved the level. `alone`: the component has lost, and the student is not done. */
export function compareResults(
  students: LevelPlay,
  components: LevelPlay,
): 'both' | 'better' | 'worse' | 'neither' | 'alone' {
  const hasComponentSolved = components.status === 'solved';
  if (students.status === 'solved') return hasComponentSolved ? 'both' : 'better';
  if (hasComponentSolved) return 'worse';
  return students.status === 'lost' ? 'neither' : 'alone';
}
