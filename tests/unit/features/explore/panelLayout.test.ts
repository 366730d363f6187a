import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type LayoutBounds,
  type LayoutItem,
  layoutPanels,
  type PanelSlot,
} from '../../../../src/features/explore/panelLayout';

const size = fc.record({
  width: fc.integer({ min: 100, max: 900 }),
  height: fc.integer({ min: 60, max: 600 }),
});
const items: fc.Arbitrary<LayoutItem[]> = fc.uniqueArray(
  fc.record({
    id: fc.string({ minLength: 1, maxLength: 4 }),
    area: fc.constantFrom('main' as const, 'side' as const, 'below' as const),
    minSize: size,
    minSharedSize: size,
    isScrollable: fc.boolean(),
  }),
  { selector: ({ id }) => id, maxLength: 8 },
);
const bounds: fc.Arbitrary<LayoutBounds> = fc.record({
  width: fc.integer({ min: 200, max: 2_400 }),
  height: fc.integer({ min: 100, max: 1_400 }),
  variant: fc.constantFrom('study' as const, 'article' as const, 'projector' as const),
  isHalf: fc.boolean(),
});

const overlap = (a: PanelSlot, b: PanelSlot) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

describe('any set of panels in any available space', () => {
  test('puts each panel in exactly one slot, with no overlap or overflow', () => {
    fc.assert(
      fc.property(items, bounds, (all, space) => {
        const slots = layoutPanels(all, space);
        const placed = slots.flatMap(({ panels }) => panels);
        expect([...placed].sort()).toEqual(all.map(({ id }) => id).sort());
        slots.forEach((slot, i) => {
          expect(slot.x).toBeGreaterThanOrEqual(0);
          expect(slot.x + slot.width).toBeLessThanOrEqual(space.width);
          for (const other of slots.slice(i + 1)) expect(overlap(slot, other)).toBe(false);
        });
      }),
    );
  });

  test('gives each panel its minimum size, or the full width of a narrower space', () => {
    fc.assert(
      fc.property(items, bounds, (all, space) => {
        const isTight = space.isHalf || space.variant !== 'study';
        for (const { panels, width, height } of layoutPanels(all, space)) {
          for (const { id, minSize, minSharedSize } of all) {
            if (!panels.includes(id)) continue;
            const needed = isTight ? minSharedSize : minSize;
            expect(width).toBeGreaterThanOrEqual(Math.min(needed.width, space.width));
            expect(height).toBeGreaterThanOrEqual(needed.height);
          }
        }
      }),
    );
  });

  test('keeps the panels of one area in order, whatever other panels there are', () => {
    fc.assert(
      fc.property(items, bounds, (all, space) => {
        const placed = layoutPanels(all, space).flatMap(({ panels }) => panels);
        for (const area of ['main', 'side', 'below'])
          for (const isLong of [true, false]) {
            const alike = all.filter((item) => item.area === area && item.isScrollable === isLong);
            const names = alike.map(({ id }) => id);
            expect(placed.filter((id) => names.includes(id))).toEqual(names);
          }
      }),
    );
  });

  test('puts a second column before a third main panel that goes below the first', () => {
    const panels = [100, 100, 578].map((width, i) => ({
      id: 'abc'.charAt(i),
      area: 'main' as const,
      minSize: { width, height: 60 },
      minSharedSize: { width, height: 60 },
      isScrollable: false,
    }));
    const below = { width: 145, height: 60 };
    const slots = layoutPanels(
      [
        ...panels,
        { id: 'd', area: 'below', minSize: below, minSharedSize: below, isScrollable: false },
      ],
      { width: 1184, height: 100, variant: 'study', isHalf: false },
    );
    expect(slots.map(({ panels }) => panels)).toEqual([['a'], ['b'], ['c', 'd']]);
  });

  test('lets only the last slot of a column grow without limit', () => {
    fc.assert(
      fc.property(items, bounds, (all, space) => {
        const slots = layoutPanels(all, space);
        for (const open of slots.filter(({ canGrow }) => canGrow))
          for (const { y, height } of slots)
            if (y !== open.y) expect(y + height).toBeLessThanOrEqual(open.y);
      }),
    );
  });
});

describe('the panels of the cluster', () => {
  const ring = item('raft', 'main', 336, 324);
  const logs = item('logs', 'below', 300, 278);
  const network = item('network', 'side', 280, 368);
  const store = { ...item('etcd', 'main', 504, 240), isScrollable: true };
  const desktop = { variant: 'study', isHalf: false } as const;

  test('put ring and network above the logs on a desktop', () => {
    const slots = layoutPanels([ring, logs, network], { width: 752, height: 660, ...desktop });
    expect(slots.map(({ panels, x, y }) => [panels.join(), x, y])).toEqual([
      ['raft', 0, 0],
      ['network', 472, 0],
      ['logs', 0, 382],
    ]);
  });

  test('use two columns when ring and store both fit, and stack otherwise', () => {
    const wide = layoutPanels([ring, logs, store], { width: 1_100, height: 660, ...desktop });
    expect(wide.map(({ panels }) => panels.join())).toEqual(['raft', 'logs', 'etcd']);
    expect(wide[2]).toMatchObject({ y: 0, height: 660 });
    const narrow = layoutPanels([ring, logs, store], { width: 712, height: 560, ...desktop });
    expect(narrow.map(({ panels }) => panels.join())).toEqual(['raft', 'etcd,logs']);
  });
});

function item(id: string, area: LayoutItem['area'], width: number, height: number): LayoutItem {
  return {
    id,
    area,
    minSize: { width, height },
    minSharedSize: { width: 300, height },
    isScrollable: false,
  };
}
