/**
 * Defines what the random seed of a lab selects. An ordinary seed picks one variant of the lab, and
 * so one fault. A seed in the hard range picks two variants, whose faults are combined. A lab is
 * "proved" by running its solution with several seeds.
 */

/** In a lab whose variants have groups, this seed and the next 999,998 each pick two variants. */
export const FIRST_HARD_SEED = 1_000_001;
const LAST_HARD_SEED = 1_999_999;

/**
 * The minimum number of seeds to test. A seed also changes timing, so this applies even to a lab
 * with one variant.
 */
const MIN_PROOF_SEEDS = 5;

export function isHardSeed(seed: number): boolean {
  return seed >= FIRST_HARD_SEED && seed <= LAST_HARD_SEED;
}

/** Whether a valid lab supports hard seeds, which requires variants in at least two groups. */
export function hasHardSetting(document: object): boolean {
  return new Set(listVariants(document).flatMap(({ group }) => group ?? [])).size > 1;
}

/**
 * Returns seeds that cover every variant of a valid lab, and a few hard seeds if it supports them.
 */
export function listProofSeeds(document: object): number[] {
  const countFrom = (first: number, length: number) => Array.from({ length }, (_, i) => first + i);
  return [
    ...countFrom(1, Math.max(MIN_PROOF_SEEDS, listVariants(document).length)),
    ...countFrom(FIRST_HARD_SEED, hasHardSetting(document) ? MIN_PROOF_SEEDS : 0),
  ];
}

function listVariants(document: object): readonly { readonly group?: string }[] {
  return Object(document).lab?.variants ?? [];
}
