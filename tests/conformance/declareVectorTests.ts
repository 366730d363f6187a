import { afterAll, describe, expect, test } from 'vitest';
import { skipIf } from '../support/skipping';
import { findDriver } from './drivers';
import { loadVectorCases } from './vectorCases';

/**
 * Declares one test for each case in these files. Cases without a driver are reported as skipped.
 */
export function declareVectorTests(files: readonly string[], driver = findDriver): void {
  describe.each(files)('%s', (file) => {
    const { cases, close } = loadVectorCases(file, driver);
    afterAll(close);
    for (const { id, missingFeature, play } of cases) {
      const options = skipIf(missingFeature !== '', `conformance, without ${missingFeature}`);
      test(id, { ...options, timeout: 60_000 }, async () => {
        const result = await play();
        expect(result, JSON.stringify(result)).toMatchObject({ id, status: 'passed' });
      });
    }
  });
}
