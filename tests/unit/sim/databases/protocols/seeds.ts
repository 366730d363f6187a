import { listSeeds } from '../../../../support/seeds';

/** Seeds for the protocol property tests. */
export const SEEDS: readonly number[] = listSeeds(2);

/** For tests that measure a fraction of seeds, where two would be meaningless. */
export const MANY_SEEDS: readonly number[] = listSeeds(10);

/** Caches the result for the latest seed, so that several tests can share one run. */
export function cacheBySeed<T>(run: (seed: number) => T): (seed: number) => T {
  let cached: { readonly seed: number; readonly result: T } | null = null;
  return (seed) => {
    if (cached?.seed !== seed) cached = { seed, result: run(seed) };
    return cached.result;
  };
}
