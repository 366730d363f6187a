import { describe, expect, test } from 'vitest';
import { layoutDraft, splitIntoGroups } from '../../../../src/views/hosts/cutGeometry';
import { texts } from '../../../../src/views/hosts/networkTexts';
import { buildSummaryRows } from '../../../../src/views/network/linkFormat';
import { formatNetworkStatus } from '../../../../src/views/network/NetworkPanel';
import { layoutNetwork } from '../../../../src/views/network/networkLayout';
import { area } from '../../../../src/viz/geometry';
import { highlightMarks } from '../../../../src/viz/marks';
import { findMarkProblems } from '../../../support/geometry';
import { getText, renderMarks } from '../etcd/marks';
import { expectReference } from '../reference';
import { PICTURES } from './worlds';

// @vitest-environment happy-dom

/**
 * Compares pictures of fixed networks with committed references. UPDATE=1 rewrites them; review
 * them before committing.
 */
const FOLDER = 'tests/unit/views/network/reference';
const SIZE = { width: 594, height: 420 };

function layoutPicture(name: string) {
  const { world, selection } = PICTURES[name] ?? PICTURES.whole ?? missing();
  const layout = layoutNetwork({ ...SIZE, fontSize: 12, world, texts: texts.en });
  return { ...layout, marks: highlightMarks(layout.marks, selection) };
}

function missing(): never {
  throw new Error('there is no such picture');
}

describe.each(Object.keys(PICTURES))('the network %s', (name) => {
  const { rows, marks, r } = layoutPicture(name);
  const members = rows.flat();

  test('matches its reference', () => {
    const { group, stroke } = PICTURES[name] ?? missing();
    const draft = layoutDraft(
      { rows, marks, r },
      splitIntoGroups(
        members.map((member) => member.name),
        group,
      ),
      stroke,
    );
    expectReference(`${FOLDER}/${name}.svg`, renderMarks({ ...SIZE, marks: [...marks, ...draft] }));
  });

  test('keeps members apart and in bounds, and labels each mark', () => {
    expect(findMarkProblems({ ...area(0, 0, SIZE.width, SIZE.height), marks })).toEqual([]);
    const labels = marks.flatMap(({ target }) => target?.label ?? []);
    expect(labels.filter((label) => label.includes('link e'))).toHaveLength(10);
    expect(labels.slice(10)).toEqual(members.map((member) => expect.stringContaining(member.name)));
  });
});

test('the table sums links by side during a partition', () => {
  const network = PICTURES.cut?.world.network ?? missing();
  expect(
    buildSummaryRows(network, texts.en).map(({ name, delay, sent, dropped }) => [
      name,
      delay,
      sent,
      dropped,
    ]),
  ).toEqual([
    ['inside A', '10–15\u00a0ms', 70, 0],
    ['inside B', '10–15\u00a0ms', 210, 0],
    ['A to B', 'cut', 54, 54],
    ['B to A', 'cut', 54, 54],
  ]);
  expect(formatNetworkStatus(network, texts.en)).toBe('Partitioned at 2.480\u00a0s');
});

test('a link is open, cut one way, or cut, and unusual links are marked', () => {
  const { marks } = layoutPicture('uneven');
  const find = (id: string) => marks.find(({ key }) => key === `link/${id}`);
  expect(find('e1-e2')?.data).toEqual({ state: 'oneWay' });
  expect(find('e1-e2')?.parts?.at(-1)?.stroke).toBe('fail');
  expect(find('e3-e4')?.parts?.[0]?.dash).toBeDefined();
  expect(marks.map(getText)).toContain('30–36\u00a0ms');
  expect(find('e2-e3')?.className).toMatch(/ lit$/);
  expect(find('e2-e3')?.parts?.[0]?.dash).toBeUndefined();
});
