/** The shipped levels in the order of the course. */

import type { LabEntry } from '../../scenario/labs/types';
import { ROLES } from '../../scenario/levels/level';
import { LEVEL_ENTRIES } from '../labs/shippedLabs';

export const COURSE_LEVELS: readonly LabEntry[] = ROLES.flatMap((role) =>
  LEVEL_ENTRIES.filter((entry) => entry.role === role),
);

export function findNextLevel(id: string): LabEntry | undefined {
  const index = COURSE_LEVELS.findIndex((entry) => entry.id === id);
  return index < 0 ? undefined : COURSE_LEVELS[index + 1];
}

/** Returns the levels of the same role as a shipped level, itself included. */
export function listLevelsBeside(id: string): readonly LabEntry[] {
  const own = COURSE_LEVELS.find((entry) => entry.id === id);
  return COURSE_LEVELS.filter(({ role }) => role === own?.role);
}
