/** The charts and the Users band, drawn from given samples. */

import { describe, expect, test } from 'vitest';
import type { ChartSeries, ChartsView } from '../../../../src/sim/kube/contract/chartsView';
import { formatValue } from '../../../../src/views/metrics/chartTexts';
import {
  type BandBar,
  FUTURE_OPACITY,
  layoutBand,
  listBars,
} from '../../../../src/views/metrics/layoutBand';
import { type ChartsInput, layoutCharts } from '../../../../src/views/metrics/layoutCharts';
import { getAxisScale, getPlotRange } from '../../../../src/views/metrics/plotRange';
import { getMark, hasMark, readStyles, readText } from '../../../support/drawnMarks';
import { partial } from '../../../support/partial';

const MIB = 2 ** 20;
const TIMES = [0, 10e6, 20e6, 30e6, 40e6];
const FAILURE = { subject: 'service/default/web', event: 7, at: 15e6 };

describe('the Users band', () => {
  const users = {
    served: [0, 10, 6, 0, 3],
    failed: [0, 0, 4, 0, 0],
    failures: [null, null, FAILURE, null, null],
  };
  const view = partial<ChartsView>({ times: TIMES, users });
  const draw = (bars: readonly BandBar[], cursor: number, showsFuture: boolean) =>
    layoutBand({
      bars,
      otherBars: [],
      from: 0,
      to: 40e6,
      cursor,
      showsFuture,
      width: 400,
      height: 40,
      lang: 'en',
    });
  const bars = listBars(view, 40e6, 400);

  test('has a bar for each interval with requests', () => {
    expect(bars).toEqual([
      { from: 0, to: 10e6, served: 10, failed: 0, failure: null },
      { from: 10e6, to: 20e6, served: 6, failed: 4, failure: FAILURE },
      { from: 30e6, to: 40e6, served: 3, failed: 0, failure: null },
    ]);
  });

  test('joins samples that are too narrow, and loses no request', () => {
    expect(listBars(view, 40e6, 10)).toEqual([
      { from: 0, to: 30e6, served: 16, failed: 4, failure: FAILURE },
      { from: 30e6, to: 40e6, served: 3, failed: 0, failure: null },
    ]);
  });

  test('is red by the share that failed, and shows even a single failure', () => {
    const readRedTop = (served: number, failed: number) => {
      const marks = draw([{ from: 0, to: 10e6, served, failed, failure: null }], 40e6, true);
      const red = getMark(marks, 'bar 0').parts?.find(({ fill }) => fill === 'fail');
      return Number(/^M0 ([\d.]+)/.exec(red?.path ?? '')?.[1] ?? 40);
    };
    expect([readRedTop(3, 1), readRedTop(0, 5), readRedTop(9_999, 1), readRedTop(5, 0)]).toEqual([
      30, 0, 36, 40,
    ]);
  });

  test('leads from a red bar to its failure', () => {
    expect(getMark(draw(bars, 40e6, true), 'bar 10000000')).toMatchObject({
      x: 100,
      width: 100,
      state: 'failed',
      target: { entity: 'event/7', label: '10 s to 20 s: 4 of 10 requests failed' },
    });
  });

  test('shows the future pale, or in a lesson not at all', () => {
    expect(
      draw(bars, 15e6, true)
        .slice(1)
        .map(({ opacity }) => opacity),
    ).toEqual([undefined, undefined, FUTURE_OPACITY]);
    expect(draw(bars, 15e6, false).map(({ key }) => key)).toEqual(['baseline', 'bar 0']);
  });
});

describe('a chart', () => {
  function draw(fields: Partial<ChartSeries>, input: Partial<ChartsInput> = {}) {
    const series: ChartSeries = {
      name: 'pending',
      subject: '',
      about: '',
      values: [0, 0, 0, 0, 0],
      current: 0,
      restarts: [],
      ...fields,
    };
    const view = partial<ChartsView>({ times: TIMES, at: 0, charts: [series], commands: [] });
    return layoutCharts({
      view,
      charts: [series],
      from: 0,
      to: 40e6,
      cursor: 25e6,
      showsFuture: true,
      width: 900,
      height: 300,
      lang: 'en',
      getEntity: ({ name }) => name,
      ...input,
    });
  }

  test.each([
    ['pending', 0, '2 0'],
    ['pending', 7, '8 0'],
    ['requests', 130, '150 0'],
    ['memory', 600 * MIB, '1 GiB 0'],
  ] as const)('of %s that reaches %i has a round axis', (name, highest, ticks) => {
    expect(readText(draw({ name, values: [0, 0, 0, highest, 0] }), `${name} axis`)).toBe(ticks);
  });

  test('in a lesson does not reveal a later peak by its axis, nor a later restart', () => {
    const marks = draw({ values: [0, 0, 0, 50, 0], restarts: [30e6] }, { showsFuture: false });
    expect(readText(marks, 'pending axis')).toBe('2 0');
    expect(hasMark(marks, 'pending restart 30000000')).toBe(false);
  });

  test('reads the last sample before the cursor, and is red if that is bad', () => {
    const marks = draw({ values: [0, 1, 3, 9, 9] });
    expect(getMark(marks, 'pending title').target?.label).toContain(': 3. So far from 0 to 3.');
    expect(readStyles(marks, 'pending title')).toContain('no');
    expect(readStyles(draw({}), 'pending title')).not.toContain('no');
  });

  test('counts the restarts up to the cursor', () => {
    expect(readText(draw({ restarts: [10e6, 20e6, 30e6] }), 'pending title')).toContain(
      '0, 2 restarts',
    );
  });

  test('leaves a gap where a value is missing', () => {
    const [line] =
      getMark(draw({ values: [1, null, 1, 1, 1] }, { cursor: 40e6 }), 'pending past').parts ?? [];
    expect(line?.path.replace(/[^MLh]/g, '')).toBe('MhMLL');
  });

  test('has its cursor on the shared time axis', () => {
    const { left, right } = getPlotRange(900);
    expect(getMark(draw({}, { cursor: 20e6 }), 'cursor').x).toBe((left + right) / 2);
  });
});

test.each([
  [99.9, 'percent', '99 %'],
  [0.25, 'seconds', '250 ms'],
  [2.5, 'seconds', '2.5 s'],
  [1.5 * MIB, 'bytes', '1.5 MiB'],
  [200.9 * MIB, 'bytes', '200 MiB'],
  [1_536 * MIB, 'bytes', '1.5 GiB'],
  [1_234.4, 'rate', '1,234 a second'],
  [99.6, 'milliCpu', '100m'],
] as const)('%d as %s is written %s', (value, unit, text) => {
  expect(formatValue(value, unit, 'en')).toBe(text);
});

test('the titles move above the plots in a narrow box, and only a projector enlarges them', () => {
  expect(getPlotRange(599)).toEqual({ left: 26, right: 573, isNarrow: true });
  expect(getPlotRange(600)).toEqual({ left: 290, right: 568, isNarrow: false });
  expect(getPlotRange(2_000).left).toBe(370);
  expect([500, 900, 2_000].map((width) => getAxisScale(width, 'projector'))).toEqual([
    1, 1.25, 1.4,
  ]);
  expect(getAxisScale(2_000, 'light')).toBe(1);
});
