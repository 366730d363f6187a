// @vitest-environment happy-dom

import { expect, test } from 'vitest';
import { drawGroupedMarks } from '../../../src/viz/drawGroupedMarks';
import { createLabelMark } from '../../../src/viz/kit/label';

test('a group owns its marks wherever they are painted, and goes with the last of them', () => {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const draw = (groups: Record<string, string | undefined>) => {
    const marks = Object.entries(groups).map(([id, group]) => ({
      ...createLabelMark({ id, text: id }, { x: 0, y: 0 }),
      group,
    }));
    drawGroupedMarks(svg, { marks });
    return [...svg.querySelectorAll('[role="group"]')].map((group) => {
      const ids = group.getAttribute('aria-owns').split(' ');
      const members = ids.map((id) => svg.querySelector(`#${id}`).textContent);
      return `${group.getAttribute('aria-label')}: ${members}`;
    });
  };
  expect(draw({ a: 'one', b: 'two', c: undefined, d: 'one' })).toEqual(['one: a,d', 'two: b']);
  expect(draw({ e: 'two', c: undefined, b: 'two' })).toEqual(['two: e,b']);
});
