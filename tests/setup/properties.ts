import fc from 'fast-check';

/**
 * Property tests generate the same examples on every machine. `ORRERY_SEED=…` picks others, and the
 * full run generates more.
 */
const isFullRun = process.env.ORRERY_FULL === '1';
fc.configureGlobal({
  seed: Number(process.env.ORRERY_SEED ?? 20_260_101),
  numRuns: isFullRun ? 1_000 : 60,
});
