import { describe, expect, test } from 'vitest';
import { compareCheckers } from '../../../../../tools/fuzz/checker';
import { listSeeds } from '../../../../support/seeds';

const PARTS = 10;
const seeds = listSeeds(2_000);

describe(`on ${seeds.length} seeds of random histories`, () => {
  test.each(Array.from({ length: PARTS }, (_, i) => i + 1))(
    'enumeration, search, zones and the incremental checkers agree, part %i',
    (part) => {
      const size = seeds.length / PARTS;
      let violated = 0;
      for (const seed of seeds.slice((part - 1) * size, part * size)) {
        const compared = compareCheckers(seed);
        if (compared.violated) violated += 1;
        expect({ seed, ...compared }).toMatchObject({ seed, disagreement: null });
      }
      // Agreement would prove little if nearly all histories had the same verdict.
      expect(violated / size).toBeGreaterThan(0.3);
      expect(violated / size).toBeLessThan(0.7);
    },
  );
});
