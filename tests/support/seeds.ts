/** Random tests repeat the same cases, unless `ORRERY_SEED` asks for new ones, as it does nightly. */

/** A search with a new seed tries so many times the usual number of cases. */
const SEARCH_FACTOR = 3;
/** Keeps the cases of two consecutive seeds apart. */
const SEED_SPACING = 10_000;

const { ORRERY_SEED } = process.env;
if (ORRERY_SEED && !/^\d{1,5}$/.test(ORRERY_SEED))
  throw new Error(`ORRERY_SEED must be a whole number from 0 to 99999, not "${ORRERY_SEED}"`);

export function getSeed(usualSeed = 1): number {
  return ORRERY_SEED ? Number(ORRERY_SEED) * SEED_SPACING : usualSeed;
}

export function countRuns(usualCount: number): number {
  return ORRERY_SEED ? usualCount * SEARCH_FACTOR : usualCount;
}

export function listSeeds(usualCount: number, usualFirst = 1): number[] {
  return Array.from({ length: countRuns(usualCount) }, (_, i) => getSeed(usualFirst) + i);
}
