/** Random tests repeat the same cases, unless `ORRERY_SEED` asks for new ones, as it does nightly. */

/** A search with a new seed tries so many times the usual number of cases. */
const SEARCH_FACTOR = 3;
/** Keeps the cases of two consecutive seeds apart. As a prime, it also moves every stride. */
const SEED_SPACING = 10_007;

export function getSeed(usualSeed = 1): number {
  const seed = process.env.ORRERY_SEED;
  if (!seed) return usualSeed;
  if (!/^\d{1,5}$/.test(seed))
    throw new Error(`ORRERY_SEED must be a whole number from 0 to 99999, not "${seed}"`);
  return Number(seed) * SEED_SPACING;
}

export function countRuns(usualCount: number): number {
  return process.env.ORRERY_SEED ? usualCount * SEARCH_FACTOR : usualCount;
}

export function listSeeds(usualCount: number, usualFirst = 1): number[] {
  return Array.from({ length: countRuns(usualCount) }, (_, i) => getSeed(usualFirst) + i);
}
