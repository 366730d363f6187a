import { expect, test } from 'vitest';
import { area } from '../../../src/viz/geometry';
import { buildStripes } from '../../../src/viz/kit/paths';

test.each([0, -1])('a strip of width %i has no stripes', (width) => {
  expect(buildStripes(area(0, 0, width, 40))).toBe('');
});
