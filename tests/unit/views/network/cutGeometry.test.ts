import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  extendStroke,
  findMembersInsideCurve,
  findMembersRightOfLine,
  findTappedMember,
  getSeparatedMembers,
  getSideLetter,
  isTap,
  layoutDraft,
  type PlacedMember,
  type Stroke,
  splitIntoGroups,
  toggleMember,
} from '../../../../src/views/network/cutGeometry';

/** Five members in a ring of radius 70 around (140, 95): e1 at the top, then clockwise. */
const MEMBERS: readonly PlacedMember[] = ['e1', 'e2', 'e3', 'e4', 'e5'].map((name, i) => ({
  name,
  x: 140 + 70 * Math.sin((2 * Math.PI * i) / 5),
  y: 95 - 70 * Math.cos((2 * Math.PI * i) / 5),
}));
const NAMES = MEMBERS.map(({ name }) => name);
const TWO_AND_THREE = [
  ['e1', 'e2'],
  ['e3', 'e4', 'e5'],
];
const point = fc.record({
  x: fc.integer({ min: 0, max: 280 }),
  y: fc.integer({ min: 0, max: 190 }),
});

function createStroke(
  shape: Stroke['shape'],
  ...points: readonly (readonly [number, number])[]
): Stroke {
  const [first, ...rest] = points.map(([x, y]) => ({ x, y }));
  return rest.reduce<Stroke>(extendStroke, { shape, points: first === undefined ? [] : [first] });
}

describe('a line across the members', () => {
  test('separates the members on its two sides', () => {
    const stroke = createStroke('line', [70, 10], [150, 80], [270, 160]);
    expect(splitIntoGroups(NAMES, getSeparatedMembers(stroke, MEMBERS))).toEqual(TWO_AND_THREE);
  });

  test('gives the same partition when drawn in reverse', () => {
    fc.assert(
      fc.property(point, point, (a, b) => {
        const there = splitIntoGroups(NAMES, findMembersRightOfLine(MEMBERS, a, b));
        const back = splitIntoGroups(NAMES, findMembersRightOfLine(MEMBERS, b, a));
        // A member exactly on the line is on the right-hand side of neither direction.
        const isOnLine = MEMBERS.some(
          ({ x, y }) => Math.abs((b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x)) < 1e-6,
        );
        if (!isOnLine) expect(back).toEqual(there);
      }),
    );
  });

  test('that leaves all members on one side creates no partition', () => {
    expect(
      splitIntoGroups(NAMES, getSeparatedMembers(createStroke('line', [0, 0], [280, 2]), MEMBERS)),
    ).toBeNull();
  });

  test('that hardly moves is a tap', () => {
    expect(isTap(createStroke('line', [50, 50], [53, 52]))).toBe(true);
    expect(isTap(createStroke('line', [50, 50], [90, 52]))).toBe(false);
    expect(findTappedMember(MEMBERS, { x: 150, y: 30 })?.name).toBe('e1');
    expect(findTappedMember(MEMBERS, { x: 140, y: 95 })).toBeNull();
  });
});

describe('a lasso', () => {
  test('separates the members inside from the rest, like the line and the taps', () => {
    const around = createStroke('lasso', [110, 5], [240, 5], [240, 95], [190, 110], [110, 40]);
    expect(findMembersInsideCurve(MEMBERS, around.points)).toEqual(['e1', 'e2']);
    expect(splitIntoGroups(NAMES, getSeparatedMembers(around, MEMBERS))).toEqual(TWO_AND_THREE);
    const taps = ['e2', 'e1'].reduce<readonly string[]>(
      (group, name) => toggleMember(NAMES, group, name),
      [],
    );
    expect(splitIntoGroups(NAMES, taps)).toEqual(TWO_AND_THREE);
    const others = ['e5', 'e3', 'e4'].reduce<readonly string[]>(
      (group, name) => toggleMember(NAMES, group, name),
      [],
    );
    expect(splitIntoGroups(NAMES, others)).toEqual(TWO_AND_THREE);
  });

  test('around no member or all members creates no partition', () => {
    expect(splitIntoGroups(NAMES, [])).toBeNull();
    expect(splitIntoGroups(NAMES, NAMES)).toBeNull();
  });
});

test('the two groups hold every member once, and the first member is on side A', () => {
  fc.assert(
    fc.property(fc.subarray(NAMES), (parted) => {
      const groups = splitIntoGroups(NAMES, parted);
      if (groups === null) return;
      expect(groups.flat().sort()).toEqual(NAMES);
      expect(getSideLetter(groups, 'e1')).toBe('A');
    }),
  );
});

describe('the preview', () => {
  const base = { width: 280, height: 190, members: MEMBERS, r: 13 };

  test('names the sides and hatches the one without a majority', () => {
    const stroke = createStroke('line', [70, 10], [270, 160]);
    const cutting = { tool: 'line', group: getSeparatedMembers(stroke, MEMBERS) } as const;
    const marks = layoutDraft({ ...base, cutting, stroke });
    expect(marks.letters.map(({ name, letter }) => name + letter)).toEqual([
      'e1A',
      'e2A',
      'e3B',
      'e4B',
      'e5B',
    ]);
    expect(marks.hatchedAreas).toHaveLength(1);
    expect(marks.gap).not.toBe('');
  });

  test('draws a gap when the chosen members are neighbors, however they were chosen', () => {
    const cutting = { tool: 'tap', group: ['e3', 'e4', 'e5'] } as const;
    const marks = layoutDraft({ ...base, cutting, stroke: null });
    expect(marks.gap).not.toBe('');
    expect(marks.trail).toBe('');
    const apart = { tool: 'tap', group: ['e1', 'e3'] } as const;
    const scattered = layoutDraft({ ...base, cutting: apart, stroke: null });
    expect(scattered.gap).toBe('');
    expect(scattered.hatchedAreas).toHaveLength(2);
  });

  test('is empty while the cut tool is closed', () => {
    const marks = layoutDraft({ ...base, cutting: null, stroke: null });
    expect([marks.hatchedAreas, marks.letters, marks.gap, marks.trail]).toEqual([[], [], '', '']);
  });
});
