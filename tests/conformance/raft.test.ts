import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { randomInteger } from '../../src/sim/base/kernel/random';
import { raftDriver } from './drivers/raft';
import { listVectorFiles } from './vectorCases';

/**
 * Reruns every Raft vector with `stabilize` choosing links in random order. Messages on one link
 * stay in order.
 */
const ORDER_COUNT = 4;

describe.each(listVectorFiles('tests/conformance/vectors/raft'))('%s', (file) => {
  const document = JSON.parse(readFileSync(file, 'utf8'));
  test('passes whichever link delivers first', () => {
    for (const testCase of document.cases) {
      for (let order = 1; order <= ORDER_COUNT; order += 1) {
        let n = 0;
        const play = raftDriver((queue) => {
          const links = [...new Set(queue.map(({ from, to }) => `${from}>${to}`))];
          if (links.length === 0) return 0;
          n += 1;
          const link =
            links[randomInteger(order, testCase.id, n, { min: 0, max: links.length - 1 })];
          return queue.findIndex(({ from, to }) => `${from}>${to}` === link);
        });
        expect(play(testCase, document), `${testCase.id}, order ${order}`).toBeNull();
      }
    }
  });
});
