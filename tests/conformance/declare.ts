import { afterAll, describe, expect, test } from 'vitest';
import { driverFor } from './drivers';
import { casesOf } from './play';

/** Each case of these files as a test. Whatever lacks a driver yet is skipped, and counted so. */
export function testEach(files: readonly string[], driver = driverFor): void {
  describe.each(files)('%s', (file) => {
    const { cases, close } = casesOf(file, driver);
    afterAll(close);
    for (const { id, isSkipped, play } of cases)
      test.skipIf(isSkipped)(id, { timeout: 60_000 }, async () =>
        expect(await play()).toMatchObject({ id, status: 'passed' }),
      );
  });
}
