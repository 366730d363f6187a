import { createHash } from 'node:crypto';
import { type SkipOptions, skipIf } from './skipping';

const DEFAULT_SEED = 1;

/**
 * Chooses one in `stride` of a long sweep's cases, and returns each case's test options. The others
 * are skipped. Any `stride` consecutive seeds play every case once. `name` shuffles the cases, so
 * that two sweeps over the same list choose different ones.
 */
export function sampleSweep<Case>(
  name: string,
  cases: readonly Case[],
  stride: number,
  env: NodeJS.ProcessEnv = process.env,
): (sweepCase: Case) => SkipOptions {
  if (env.ORRERY_FULL === '1' || env.ORRERY_SAMPLE === 'off') return () => ({});
  const seed = Number(env.ORRERY_SEED ?? DEFAULT_SEED);
  if (!Number.isSafeInteger(seed))
    throw new Error(`ORRERY_SEED must be a whole number, not "${env.ORRERY_SEED}"`);
  const hash = (item: Case) =>
    createHash('sha256')
      .update(JSON.stringify([name, item]))
      .digest();
  const sample = cases
    .toSorted((a, b) => hash(a).compare(hash(b)))
    .filter((_, i) => (i + seed) % Math.min(stride, cases.length) === 0);
  return (sweepCase) =>
    skipIf(
      !sample.includes(sweepCase),
      `not in the sample of seed ${seed} (ORRERY_SAMPLE=off runs them)`,
    );
}
