import { expect, test } from 'vitest';
import { compareNames } from '../../../src/viz/compareNames';

test.each([
  [['', 'node-2', 'node-9', 'node-10', 'node-a', 'node-b', 'nodes']],
  [['10.0.0.9', '10.0.0.10', '10.0.1.1']],
  [['web-0', 'web-1', 'web-11', 'web2']],
])('names are ordered by their letters and numbers: %j', (names) => {
  expect(names.toReversed().sort(compareNames)).toEqual(names);
});
