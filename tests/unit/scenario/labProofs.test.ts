/** For one lab, `npm run sim -- ID --prove` checks the same and says more. */

import { describe, expect, test } from 'vitest';
import { createLabChecker } from '../../../src/scenario/labs/checker';
import { proveLab } from '../../../src/scenario/labs/proofs';
import { listProofSeeds } from '../../../src/scenario/labs/seedRanges';
import { parseLabText, readLabText, SHIPPED_LABS } from '../../support/labs';
import { sampleLabProof } from '../../support/proofSamples';
import { findWrongPasses } from './rightMutants';

const IS_FULL = process.env.ORRERY_FULL === '1';
/** A lab with more seeds than this is sampled outside the full run, and gets no mutants. */
const USUAL_SEED_COUNT = 5;

describe.each(SHIPPED_LABS)('$id', ({ id, text }) => {
  const document = parseLabText(text);
  const variantCount = document.lab.variants?.length || 1;
  const allSeeds = listProofSeeds(document);
  const isLarge = allSeeds.length > USUAL_SEED_COUNT;
  const usualSeeds = isLarge ? [...allSeeds.slice(0, 2), ...allSeeds.slice(-1)] : allSeeds;
  // Traffic makes a run several times as costly, so the full run has the other seeds and the wait.
  const isBrief = document.lab.outage !== undefined && !IS_FULL;
  const seeds = IS_FULL ? allSeeds : isBrief ? allSeeds.slice(0, 1) : usualSeeds;

  test.each(seeds)(
    'doing nothing and wrong fixes fail, and solutions pass, with seed %i',
    { ...sampleLabProof(id), timeout: 600_000 },
    async (seed) => {
      const scenario = readLabText(text, seed);
      const { lab } = scenario;
      const isNewVariant = seed <= variantCount;
      const checker = await createLabChecker(scenario);
      const proofs = await proveLab(lab, checker, isNewVariant && !isBrief);
      expect(proofs.flatMap(({ name, problem }) => (problem ? `${name}: ${problem}` : []))).toEqual(
        [],
      );
      // A mutant continues from the solution's run, at the command that it changes.
      if (isNewVariant && IS_FULL && !isLarge)
        expect(await findWrongPasses(id, lab, checker), 'mutants that pass').toEqual([]);
    },
  );
});
