import { describe, expect, test } from 'vitest';
import type { LaneView } from '../../../../src/sim/databases/laneView';
import { capIndexTexts, layoutCapIndex } from '../../../../src/views/databases/capIndexLayout';
import { getSharedSpan, layoutClients } from '../../../../src/views/databases/clientsLayout';
import { consistencyTexts } from '../../../../src/views/databases/consistencyTexts';
import { getMissingPointMessages, layoutPlane } from '../../../../src/views/databases/planeLayout';
import { getTimeTicks } from '../../../../src/viz/axis';
import { area, areasOverlap, containsArea, getCenter } from '../../../../src/viz/geometry';
import type { Mark } from '../../../../src/viz/marks';
import { measureText } from '../../../../src/viz/text';
import { AVAILABLE_LANE, ETCD_LANE, HEALTHY_LANE } from './worlds';

const clients = (lane: typeof ETCD_LANE, width = 392) =>
  layoutClients({ lane, span: lane.recent, width, texts: consistencyTexts.en });

const ofKind = (marks: readonly Mark[], kind: string) =>
  marks.filter(({ className }) => className.includes(`kit-${kind} `));
const getTexts = (marks: readonly Mark[], key: RegExp) =>
  marks
    .filter((mark) => key.test(mark.key))
    .flatMap(({ texts = [] }) => texts.map(({ text }) => text.replaceAll('\u00a0', ' ')));

function expectApart(marks: readonly Mark[], width: number, height: number): void {
  for (const [i, mark] of marks.entries()) {
    expect(containsArea(area(0, 0, width, height), mark), mark.key).toBe(true);
    for (const other of marks.slice(i + 1))
      expect(areasOverlap(mark, other), `${mark.key} and ${other.key}`).toBe(false);
  }
}

describe('the clients', () => {
  const getBars = (lane: LaneView, width?: number) =>
    ofKind(clients(lane, width).marks, 'operation');
  const getBarWidth = (bar?: Mark) => Number(bar?.parts?.[0]?.path.match(/h([\d.]+)/)?.[1]);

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
    const scale = (560 - 34) / (HEALTHY_LANE.recent.to - HEALTHY_LANE.recent.from);
    const write = getBars(HEALTHY_LANE, 560).find(({ target }) => target?.label.includes('write'));
    expect(getBarWidth(write)).toBeCloseTo(40_000 * scale, 1);
    for (const bar of getBars(AVAILABLE_LANE)) expect(getBarWidth(bar)).toBeGreaterThanOrEqual(6);
  });

  test('are in rows by side, with a line between the sides', () => {
    const { marks } = clients(ETCD_LANE);
    const rows = marks.filter(({ key }) => /^c\d$/.test(key));
    expect(rows.map((row) => Math.round(getCenter(row).y))).toEqual([20, 50, 80, 124, 154]);
    expect(marks.filter(({ key }) => key.endsWith('partition'))).toHaveLength(1);
  });

  test('with an unanswered call are drawn to the right edge', () => {
    const open = getBars(ETCD_LANE).filter(({ parts }) => parts?.[0]?.dash);
    expect(open.map(({ x, width }) => Math.round(x + width))).toEqual([392, 392]);
    expect(getTexts(open, /./)[0]).toBe('w 419, called 16.620 s, no answer');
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
    const [bar = expect.fail(), next = expect.fail()] = getBars(lane);
    expect(bar.x + bar.width).toBeCloseTo(next.x);
    expect(bar.x + Number(bar.parts?.[1]?.path.split('H')[1])).toBeCloseTo(392, 1);
    expect(bar.target?.label).toContain('timed out, outcome unknown');
  });

  test('box the pair of operations that proves a violation, and show the time between them', () => {
    const { marks } = clients(AVAILABLE_LANE);
    expect(ofKind(marks, 'proof')).toHaveLength(2);
    expect(getTexts(marks, /proof gap/)).toEqual(['19 ms']);
    expect(ofKind(clients(ETCD_LANE).marks, 'proof')).toEqual([]);
  });

  test('omit labels that would cover the next bar, but never the sign of a stale read', () => {
    for (const width of [150, 300, 341, 392]) {
      const bars = getBars(AVAILABLE_LANE, width);
      for (const bar of bars) {
        const next = bars.find(({ y, x }) => y === bar.y && x > bar.x);
        const { text, x, className } = bar.texts?.[0] ?? expect.fail();
        if (next !== undefined && !className.includes('middle'))
          expect(bar.x + x + measureText(text, 12, className)).toBeLessThan(next.x);
        if (bar.className.includes('tone-stale')) expect(text).toContain('?');
      }
      expect(getTexts(bars, /./)).toContain('w 435');
    }
  });

  test('have unique bar ids, and labels that say what happened', () => {
    const bars = [...getBars(ETCD_LANE), ...getBars(AVAILABLE_LANE)];
    expect(new Set(bars.map(({ key }) => key)).size).toBe(bars.length);
    expect(bars.map(({ target }) => target?.label)).toContain(
      'c4 read 434, called 17.220\u00a0s, answered after 0.1\u00a0ms, stale',
    );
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
      bounds: area(0, 0, 284, 340),
      fontSize: 12,
      lang: 'en',
      texts: consistencyTexts.en.plane,
    });

  test('shows only measured points and lists the others as text', () => {
    expect(ofKind(plane('pacelc'), 'member').map(({ key }) => key)).toEqual([
      'lab/etcd',
      'lab/always',
    ]);
    expect(
      getMissingPointMessages([ETCD_LANE, HEALTHY_LANE], 'pacelc', 'en', consistencyTexts.en.plane),
    ).toEqual(['MongoDB-like, w 1, reads at any member: no partition yet']);
  });

  test('plots latency on a log scale, and the answered share upward', () => {
    const marks = plane('pacelc');
    const [etcd = expect.fail(), always = expect.fail()] = ofKind(marks, 'member').map(getCenter);
    const [plot = expect.fail(), axis = expect.fail()] = ofKind(marks, 'axis');
    expect(etcd.y).toBeCloseTo(plot.y + 0.4 * plot.height);
    expect(always.y).toBeCloseTo(plot.y);
    expect(etcd.x - always.x).toBeCloseTo(
      (Math.log(2_100 / 500) / Math.log(2_500)) * (axis.width - 7.2),
    );
    expect(marks.map(({ key }) => key)).toContain('lab/etcd trail');
  });

  test('extends its axis for a store that is slower than the axis', () => {
    const slow = { ...ETCD_LANE, point: { ...ETCD_LANE.point, latency: 9_000_000 } };
    const marks = plane('pacelc', [slow]);
    const [point = expect.fail()] = ofKind(marks, 'member');
    const [, axis = expect.fail()] = ofKind(marks, 'axis');
    expect(getCenter(point).x).toBeLessThan(axis.x + axis.width);
    expect(axis.parts?.[0]?.path.match(/v/g)).toHaveLength(6);
  });

  test('keeps names clear of points and other names, and inside the plane', () => {
    const third = {
      ...HEALTHY_LANE,
      point: { latency: 900, answered: 0.7, stale: 0.1, trail: [] },
    };
    for (const view of ['pacelc', 'partition', 'healthy'] as const) {
      const marks = plane(view, [ETCD_LANE, AVAILABLE_LANE, third]);
      const names = marks.filter(({ key }) => / name \d$/.test(key));
      expect(names.filter(({ key }) => key.endsWith('0'))).toHaveLength(3);
      for (const name of names) {
        const owner = name.key.split(' ')[0] ?? '';
        const others = [
          ...names.filter(({ key }) => !key.startsWith(owner)),
          ...ofKind(marks, 'member'),
        ];
        for (const other of others)
          expectApart([{ ...name, y: name.y + 1.5, height: name.height - 3 }, other], 284, 340);
      }
    }
  });
});

test('every place of the CAP index is inside the drawing and clear of the others', () => {
  for (const isNarrow of [true, false]) {
    const { marks, width, height } = layoutCapIndex(isNarrow, capIndexTexts.en);
    expectApart(
      marks.filter(({ className }) => !className.includes('kit-link')),
      width,
      height,
    );
  }
});
