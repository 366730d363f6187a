/** Seeds for the protocol property tests: two in a normal run, fifty in the full run. */
const isFullRun = process.env.ORRERY_FULL === '1';

const upTo = (n: number): number[] => Array.from({ length: n }, (_, i) => i + 1);

export const SEEDS: readonly number[] = upTo(isFullRun ? 50 : 2);

/** For tests that measure a fraction of seeds, where two would be meaningless. */
export const MANY_SEEDS: readonly number[] = upTo(isFullRun ? 50 : 10);

/** Caches the result for the latest seed, so that several tests can share one run. */
export function cacheBySeed<T>(run: (seed: number) => T): (seed: number) => T {
  let cached: { readonly seed: number; readonly result: T } | null = null;
  return (seed) => {
    if (cached?.seed !== seed) cached = { seed, result: run(seed) };
    return cached.result;
  };
}
