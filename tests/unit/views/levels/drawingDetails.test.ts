/** The less common states of the levels' drawings, and their arrangement on both canvases. */

import { expect } from 'vitest';
import type { RoleView } from '../../../../src/views/levels/roleView';
import { area, areasOverlap, containsArea } from '../../../../src/viz/geometry';
import type { Mark } from '../../../../src/viz/marks';
import { getMark } from '../../../support/drawnMarks';

const WIDE = { width: 640, height: 400, isNarrow: false };
const DEFAULTS = {
  lang: 'en',
  scenario: { cluster: {} },
  canvas: WIDE,
  chosen: null,
  turns: [],
  differingMove: null,
  isStudents: true,
};

function drawPicture(view: RoleView, picture: object, input: object = {}) {
  const fields = { ...DEFAULTS, picture, ...input };
  return view.layoutPicture(fields as unknown as Parameters<RoleView['layoutPicture']>[0]);
}

const listKeys = (marks: readonly Mark[], pattern: RegExp) =>
  marks.map(({ key }) => key).filter((key) => pattern.test(key));

/** The named marks lie inside `outer`, give or take a pixel, and do not cover each other. */
function expectSideBySide(marks: readonly Mark[], outer: Mark | typeof WIDE, keys: string[]) {
  const { x, y, width, height } = { x: 0, y: 0, ...outer };
  const bounds = area(x - 1, y - 1, width + 2, height + 2);
  const named = keys.map((key) => getMark(marks, key));
  const isMisplaced = (mark: Mark) =>
    !containsArea(bounds, mark) ||
    named.some((other) => other !== mark && areasOverlap(mark, other));
  expect(named.filter(isMisplaced).map(({ key }) => key)).toEqual([]);
}
