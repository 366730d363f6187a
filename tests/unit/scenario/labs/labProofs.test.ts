/** For one lab, `npm run sim -- ID --prove` checks the same and says more. */

import { describe, expect } from 'vitest';
import { LabChecker } from '../../../../src/scenario/labs/checker';
import { proveLab } from '../../../../src/scenario/labs/proofs';
import { FIRST_HARD_SEED, listProofSeeds } from '../../../../src/scenario/labs/seedRanges';
import { loadComponents } from '../../../../src/sim/cluster/assembly/registry';
import { parseLabText, readLabText, SHIPPED_LABS } from '../../../support/labs';
import { isChosenContent } from '../../../support/nightly';
import { testCases } from '../../../support/testCases';
import { BriefChecker } from './briefChecker';
import { findWrongPasses } from './rightMutants';

/** A lab with more variants than this gets no mutants. */
const MAX_MUTATED_VARIANTS = 5;

describe.each(SHIPPED_LABS)('$id', ({ id, text }) => {
  const document = parseLabText(text);
  const variantCount = document.lab.variants?.length || 1;
  const seeds = listProofSeeds(document);

  async function prove(seed: number, { isPatient = false, isBrief = false } = {}) {
    const scenario = readLabText(text, seed);
    const modules = await loadComponents(scenario.cluster, scenario);
    const checker = new (isBrief ? BriefChecker : LabChecker)({ scenario, seed }, modules);
    // The wrong fixes that all variants share come first, and a brief proof tries them with seed 1.
    const sharedCount = isBrief && seed > 1 ? (document.lab.wrong?.length ?? 0) : 0;
    const wrong = scenario.lab.wrong.slice(sharedCount);
    const proofs = await proveLab({ ...scenario.lab, wrong }, checker, isPatient);
    expect(proofs.flatMap(({ name, problem }) => (problem ? `${name}: ${problem}` : []))).toEqual(
      [],
    );
    return { lab: scenario.lab, checker };
  }

  const lastSeedInCi = isChosenContent(id) ? variantCount : 1;
  testCases(seeds, (seed) => seed <= lastSeedInCi || seed === FIRST_HARD_SEED)(
    'doing nothing and wrong fixes fail, and solutions pass, with seed %i',
    // The next test repeats each variant's proofs in full.
    (seed) => prove(seed, { isBrief: seed <= variantCount }),
  );

  testCases(seeds.slice(0, variantCount), (seed) => id === 'pending-pods' && seed === 1)(
    'waiting fails, and so do mutants of the solution, with seed %i',
    async (seed) => {
      const { lab, checker } = await prove(seed, { isPatient: true });
      // A mutant continues from the solution's run, at the command that it changes.
      if (variantCount <= MAX_MUTATED_VARIANTS)
        expect(await findWrongPasses(id, lab, checker), 'mutants that pass').toEqual([]);
    },
  );
});
