import { describe, expect, test } from 'vitest';
import type { LaneView } from '../../../../src/sim/consistency/laneView';
import { capIndexTexts, layoutCapIndex } from '../../../../src/views/consistency/capIndexLayout';
import { getSharedSpan, layoutClients } from '../../../../src/views/consistency/clientsLayout';
import { arrangeLanes, LANE_GAP } from '../../../../src/views/consistency/LabPanel';
import { labTexts } from '../../../../src/views/consistency/labTexts';
import {
  getMissingPointMessages,
  layoutPlane,
} from '../../../../src/views/consistency/planeLayout';
import { layoutStrip } from '../../../../src/views/consistency/stripLayout';
import { getTimeTicks } from '../../../../src/viz/axis';
import { AVAILABLE_LANE, ETCD_LANE, HEALTHY_LANE, NETWORK } from './worlds';

const clients = (lane: typeof ETCD_LANE, width = 392) =>
  layoutClients({ lane, span: lane.recent, width, selection: null, texts: labTexts.en });

describe('the panel arrangement', () => {
  test.each([
    [1128, 2, 'beside', 2, 392],
    [712, 2, 'below', 2, 341],
    [358, 2, 'below', 1, 358],
    [1128, 3, 'below', 3, 356],
    [1128, 4, 'beside', 2, 392],
    [712, 1, 'beside', 1, 398],
  ] as const)('%i px with %i lanes', (width, lanes, plane, columns, laneWidth) => {
    const found = arrangeLanes(width, lanes, 1);
    expect(found).toMatchObject({ plane, columns });
    expect(found.laneWidth).toBe(laneWidth);
  });

  test('never exceeds the available width', () => {
    for (const scale of [1, 1.5])
      for (const lanes of [1, 2, 3, 4])
        for (let width = 330; width < 2000; width += 37) {
          const found = arrangeLanes(width, lanes, scale);
          const row = found.columns * found.laneWidth + (found.columns - 1) * LANE_GAP * scale;
          const beside = found.plane === 'beside' ? found.planeWidth + LANE_GAP * scale : 0;
          expect(row + beside).toBeLessThanOrEqual(width + 0.001);
        }
  });
});

describe('the node strip', () => {
  const strip = (lane = ETCD_LANE, width = 392) =>
    layoutStrip({
      lane,
      network: NETWORK,
      width,
      selection: null,
      register: 'x',
      texts: labTexts.en,
    });

  test('separates the sides by a gap, with a cross for dropped messages at both edges', () => {
    const { backgrounds, partitionGaps, dropMarkers } = strip();
    const [a, b] = backgrounds;
    expect(backgrounds.map(({ letter }) => letter)).toEqual(['A', 'B']);
    expect(b?.x).toBeCloseTo((a?.width ?? 0) + 10);
    expect(partitionGaps).toHaveLength(1);
    expect(dropMarkers.map(({ x }) => x < (partitionGaps[0]?.x ?? 0))).toEqual([true, false]);
  });

  const getSideLabels = (lane: LaneView) =>
    strip(lane).backgrounds.map(({ labels }) => labels.join(' ').replaceAll('\u00a0', ' '));

  test('labels a side only with what its nodes show', () => {
    expect(getSideLabels(ETCD_LANE)).toEqual(['leader, majority', 'no leader']);
    expect(getSideLabels(AVAILABLE_LANE)).toEqual(['3 up, 1 needed', '2 up, 1 needed']);
    const alone = {
      ...ETCD_LANE,
      nodes: ETCD_LANE.nodes.map((n, i) => ({ ...n, side: i === 0 ? 'A' : 'B' })),
    };
    expect(getSideLabels(alone)).toEqual(['leader, no majority', 'majority, no leader']);
  });

  test('names each node with its side, state and value', () => {
    const { nodes } = strip();
    expect(nodes[0]?.label).toBe('node n1, side A, leader, term 2, x=549');
    expect(nodes[3]).toMatchObject({ variant: 'campaigning', isBehind: true, value: 'x=249' });
    const calm = strip(HEALTHY_LANE).nodes;
    expect(calm.map(({ variant }) => variant)).toEqual([
      'leads',
      'plain',
      'plain',
      'paused',
      'stopped',
    ]);
    expect(calm[4]?.label).toBe('node n5, stopped, term 1, never written');
  });

  test('keeps nodes, crosses and edges apart at every width', () => {
    for (const width of [300, 341, 392, 560]) {
      const { nodes, dropMarkers } = strip(ETCD_LANE, width);
      nodes.forEach((node, i) => {
        expect(node.x - node.r).toBeGreaterThanOrEqual(0);
        expect(node.x + node.r).toBeLessThanOrEqual(width);
        const next = nodes[i + 1];
        if (next !== undefined) expect(next.x - node.x).toBeGreaterThan(node.r + next.r);
        for (const { x } of dropMarkers) expect(Math.abs(x - node.x)).toBeGreaterThan(node.r);
      });
    }
  });
});

describe('the clients', () => {
  test('share one axis, whatever each lane has seen', () => {
    const later = {
      ...AVAILABLE_LANE,
      recent: { ...AVAILABLE_LANE.recent, to: AVAILABLE_LANE.recent.to + 500 },
    };
    expect(getSharedSpan([ETCD_LANE, later])).toEqual({
      from: ETCD_LANE.recent.from,
      to: later.recent.to,
    });
    expect(getSharedSpan([])).toBeNull();
  });

  test('are drawn to scale, but never too thin to see', () => {
    const { bars } = clients(HEALTHY_LANE, 560);
    const scale = (560 - 32) / (HEALTHY_LANE.recent.to - HEALTHY_LANE.recent.from);
    const write = bars.find(({ variant }) => variant === 'write');
    expect(write?.width).toBeCloseTo(40_000 * scale);
    for (const { width } of clients(AVAILABLE_LANE).bars) expect(width).toBeGreaterThanOrEqual(5);
  });

  test('are in rows by side, with a line between the sides', () => {
    const { rows, separators, height } = clients(ETCD_LANE);
    expect(rows.map(({ y }) => y)).toEqual([22, 55, 88, 150, 183]);
    expect(separators).toHaveLength(1);
    expect(height).toBe(218);
  });

  test('with an unanswered call are drawn to the right edge', () => {
    const { bars, width, origin } = clients(ETCD_LANE);
    const open = bars.filter(({ tail }) => tail !== null);
    expect(open).toHaveLength(2);
    for (const { tail } of open)
      expect((tail?.x ?? 0) + (tail?.width ?? 0) + origin).toBeCloseTo(width - 2);
    expect(open[0]?.caption.text).toBe('w 419, called 16.620\u00a0s, no answer');
  });

  test('that timed out are drawn as unanswered, and continue as a thin line after their next call', () => {
    const [first, ...others] = ETCD_LANE.recent.clients;
    if (first === undefined) throw new Error('the fixture has clients');
    const [gaveUp, ...later] = first.operations;
    if (gaveUp === undefined) throw new Error('the client has operations');
    const operations = [{ ...gaveUp, outcome: 'info' as const }, ...later];
    const lane = {
      ...ETCD_LANE,
      recent: { ...ETCD_LANE.recent, clients: [{ ...first, operations }, ...others] },
    };
    const [bar, next] = clients(lane).bars;
    expect(bar?.tail?.faintWidth).toBeGreaterThan(0);
    expect((bar?.tail?.x ?? 0) + (bar?.tail?.width ?? 0)).toBeLessThan(next?.x ?? 0);
    expect(bar?.label).toContain('timed out, effect unknown');
  });

  test('box the pair of operations that proves a violation, and show the time between them', () => {
    const { violation, bars } = clients(AVAILABLE_LANE);
    const read = bars.find(({ operation }) => operation === 'c4#1');
    expect(violation?.boxes).toHaveLength(2);
    expect(violation?.gapLabel).toBe('19\u00a0ms');
    expect(violation?.to).toBe(read?.x);
    expect(clients(ETCD_LANE).violation).toBeNull();
  });

  test('omit labels that would cover the next bar, but never the sign of a stale read', () => {
    for (const width of [150, 300, 341, 392]) {
      const { bars } = clients(AVAILABLE_LANE, width);
      for (const bar of bars) {
        const next = bars.find(({ y, x }) => y === bar.y && x > bar.x);
        if (next !== undefined && bar.caption.anchor === 'start')
          expect(bar.caption.x + bar.caption.text.length * 6.5).toBeLessThan(next.x);
        // The read that proves the violation is boxed instead.
        if (bar.variant === 'suspect' && bar.operation !== 'c4#1')
          expect(bar.caption.text).toContain('?');
        if (bar.operation === 'c1#1') expect(bar.caption.text).toBe('w 435');
      }
    }
  });

  test('have unique bar ids, and labels that say what happened', () => {
    const bars = [...clients(ETCD_LANE).bars, ...clients(AVAILABLE_LANE).bars];
    expect(new Set(bars.map(({ id }) => id)).size).toBe(bars.length);
    expect(
      bars.find(({ operation, variant }) => operation === 'c4#1' && variant === 'suspect')?.label,
    ).toBe('c4 read 434, called 17.220\u00a0s, answered after 0.1\u00a0ms, stale');
  });
});

test('ticks are round numbers, one label width apart, and the first has the unit', () => {
  for (const [from, to] of [
    [17_092_000, 17_540_000],
    [0, 8_000],
    [9_999_000, 45_000_000],
  ] as const) {
    const ticks = getTimeTicks(from, to, (72 * (to - from)) / 366);
    expect(ticks.length).toBeGreaterThan(0);
    expect(ticks[0]?.text).toMatch(/s$/);
    ticks.slice(1).forEach(({ at, text }, i) => {
      expect(((at - (ticks[i]?.at ?? 0)) * 366) / (to - from)).toBeGreaterThanOrEqual(72);
      expect(Number(text) * 1_000_000).toBeCloseTo(at);
    });
  }
});

describe('the PACELC plane', () => {
  const plane = (
    view: 'pacelc' | 'partition' | 'healthy',
    lanes = [ETCD_LANE, AVAILABLE_LANE, HEALTHY_LANE],
  ) =>
    layoutPlane({
      lanes,
      view,
      width: 284,
      height: 322,
      selection: null,
      lang: 'en',
      texts: labTexts.en.plane,
    });

  test('shows only measured points and lists the others as text', () => {
    expect(plane('pacelc').points.map(({ id }) => id)).toEqual(['lab/etcd', 'lab/always']);
    expect(
      getMissingPointMessages([ETCD_LANE, HEALTHY_LANE], 'pacelc', 'en', labTexts.en.plane),
    ).toEqual(['MongoDB-like, w 1, reads at any member: no cut yet']);
  });

  test('gives each store a shape of its own, also when another one is missing', () => {
    const { points } = plane('pacelc', [HEALTHY_LANE, ETCD_LANE, AVAILABLE_LANE]);
    expect(points.map(({ shape }) => shape)).toEqual(['square', 'diamond']);
  });

  test('plots latency on a log scale, and the answered share upward', () => {
    const { points, plot } = plane('pacelc');
    const [etcd, always] = points;
    const height = plot.bottom - plot.top;
    expect(etcd?.y).toBeCloseTo(plot.bottom - 0.6 * height);
    expect(always?.y).toBeCloseTo(plot.top);
    expect((etcd?.x ?? 0) - (always?.x ?? 0)).toBeCloseTo(
      (Math.log10(2_100 / 500) * (plot.right - plot.left)) / 3.4,
    );
    expect(etcd?.trail).toHaveLength(5);
  });

  test('extends its axis for a store that is slower than the axis', () => {
    const slow = { ...ETCD_LANE, point: { ...ETCD_LANE.point, latency: 9_000_000 } };
    const { points, plot, xTicks } = plane('pacelc', [slow]);
    expect(points[0]?.x).toBeLessThanOrEqual(plot.right);
    expect(xTicks.at(-1)?.text).toBe('10\u202f000\u00a0ms');
  });

  test('keeps names clear of points and other names, and inside the plane', () => {
    const third = {
      ...HEALTHY_LANE,
      point: { latency: 900, answered: 0.7, stale: 0.1, trail: [] },
    };
    for (const view of ['pacelc', 'partition', 'healthy'] as const) {
      const { points, width } = plane(view, [ETCD_LANE, AVAILABLE_LANE, third]);
      expect(points).toHaveLength(3);
      const boxes = points.map(({ title }) => {
        const wide = Math.max(...title.lines.map((line) => line.length)) * 5.6;
        const left = title.x - { start: 0, middle: wide / 2, end: wide }[title.anchor];
        const top = title.y - 10;
        return { left, right: left + wide, top, bottom: top + title.lines.length * 15 - 2 };
      });
      boxes.forEach((box, i) => {
        expect(box.left).toBeGreaterThan(0);
        expect(box.right).toBeLessThanOrEqual(width);
        for (const { x, y } of points)
          expect(x > box.left && x < box.right && y > box.top && y < box.bottom).toBe(false);
        for (const other of boxes.slice(i + 1))
          expect(
            box.left < other.right &&
              box.right > other.left &&
              box.top < other.bottom &&
              box.bottom > other.top,
          ).toBe(false);
      });
    }
  });
});

test('every circle of the CAP index is inside the drawing and clear of the others', () => {
  for (const isNarrow of [true, false]) {
    const { nodes, width, height } = layoutCapIndex(isNarrow, capIndexTexts.en);
    nodes.forEach((a, i) => {
      expect(a.x - a.r).toBeGreaterThanOrEqual(0);
      expect(a.x + a.r).toBeLessThanOrEqual(width);
      expect(a.y + a.r).toBeLessThanOrEqual(height);
      for (const b of nodes.slice(i + 1))
        expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(a.r + b.r);
    });
  }
});
