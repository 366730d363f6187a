import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { consistencyDriver } from './drivers/consistency';
import { listVectorFiles } from './vectorCases';

/**
 * Checks that the consistency driver can fail: it must reject a case whose expected verdict is
 * inverted.
 */
const files = listVectorFiles('tests/conformance/vectors/consistency').filter((file) =>
  basename(file).startsWith('histories-'),
);

describe.each(files)('%s', (file) => {
  const document = JSON.parse(readFileSync(file, 'utf8'));
  const play = consistencyDriver(document);

  test('fails when the expected linearizability verdict is inverted', async () => {
    for (const history of document.histories) {
      const { expect: expected } = history;
      const opposite = {
        ...history,
        expect: { ...expected, linearizable: !expected.linearizable },
      };
      const failure = await play?.(opposite, document);
      expect(failure?.message, history.id).toBe('linearizable, engine auto');
    }
  });
});
