/**
 * A lab's seed picks its variant, and so its fault. A range of seeds is the hard setting, with two
 * faults at once. A lab is proved by running its solution with several seeds.
 */

/** In a lab whose variants have groups, this seed and the next 999,998 each pick two variants. */
export const FIRST_HARD_SEED = 1_000_001;
const LAST_HARD_SEED = 1_999_999;

/** A seed changes a lab's timing too, so even a lab with one variant is proved with this many. */
const MIN_PROOF_SEEDS = 5;

export function isHardSeed(seed: number): boolean {
  return seed >= FIRST_HARD_SEED && seed <= LAST_HARD_SEED;
}

/** Whether the variants of a valid lab are in at least two groups. */
export function hasHardSetting(document: object): boolean {
  return new Set(listVariants(document).flatMap(({ group }) => group ?? [])).size > 1;
}

/** Returns seeds that cover every variant of a valid lab, and a few of its pairs. */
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
