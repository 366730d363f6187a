/**
 * Evaluates the simulated result of a level (a `LevelPlay`): which goals failed, and how the
 * student's result compares with the real component's. A level is an exercise in which the student
 * makes the decisions of a component, such as the scheduler.
 */

import type { GoalResult } from '../../scenario/labs/types';
import type { LevelPlay } from '../../scenario/levels/types';

interface FailedGoals {
  /** The results of the goals that are shown as failed. */
  readonly failed: readonly GoalResult[];
  /** The entry of `failed` whose explanation is shown. */
  readonly mistake: GoalResult | undefined;
}

/**
 * Returns the goals to show as failed. While a decision is still pending, these are only the goals
 * that can no longer be met.
 */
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
  const index = turns.findIndex(({ choice, componentChoice }) => choice !== componentChoice);
  return index < 0 ? null : index;
}

/**
 * Returns how the student did compared with the real component. `better` and `worse` mean that only
 * the student, or only the component, solved the level. `alone` means that the component lost and
 * the student has not finished.
 */
export function compareResults(
  studentPlay: LevelPlay,
  componentPlay: LevelPlay,
): 'both' | 'better' | 'worse' | 'neither' | 'alone' {
  const hasComponentSolved = componentPlay.status === 'solved';
  if (studentPlay.status === 'solved') return hasComponentSolved ? 'both' : 'better';
  if (hasComponentSolved) return 'worse';
  return studentPlay.status === 'lost' ? 'neither' : 'alone';
}
