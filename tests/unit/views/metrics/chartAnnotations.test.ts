/** What the charts show besides their own line: commands, the exact value and a compared run. */

import { expect, test } from 'vitest';
import type { ChartSeries, ChartsView } from '../../../../src/sim/kube/contract/chartsView';
import { CHART_STYLES } from '../../../../src/views/metrics/chartTexts';
import { type BandBar, layoutBand } from '../../../../src/views/metrics/layoutBand';
import { type ChartsInput, layoutCharts } from '../../../../src/views/metrics/layoutCharts';
import { getMark, hasMark, readText } from '../../../support/drawnMarks';
import { partial } from '../../../support/partial';

const SERIES: ChartSeries = {
  name: 'queued',
  subject: '',
  about: '',
  values: [1, 2, 3],
  current: 7,
  restarts: [],
};

function createView(fields: Partial<ChartsView> = {}): ChartsView {
  return {
    ...partial<ChartsView>({ times: [0, 10e6, 20e6], at: 0, commands: [] }),
    charts: [SERIES],
    ...fields,
  };
}

function draw(view: ChartsView, fields: Partial<ChartsInput> = {}) {
  return layoutCharts({
    view,
    charts: view.charts,
    from: 0,
    to: 20e6,
    cursor: 15e6,
    showsFuture: true,
    width: 900,
    height: 300,
    lang: 'en',
    getEntity: ({ name }) => name,
    ...fields,
  });
}

const createCommands = (...times: number[]) =>
  times.map((at, event) => ({ at, event, label: { en: 'scale web', ko: '' }, isCode: true }));

test.each<[Partial<ChartsInput>, string[]]>([
  [{}, ['event/0', 'event/1', 'event/3']],
  [{ showsFuture: false }, ['event/0', 'event/1']],
  [{ from: 5e6 }, ['event/1', 'event/3']],
])('with %j, the named commands are %j, one for each time', (fields, keys) => {
  const marks = draw(createView({ commands: createCommands(1e6, 5e6, 5e6, 18e6) }), fields);
  expect(marks.map(({ key }) => key).filter((key) => key.startsWith('event/'))).toEqual(keys);
});

test('a lone command near the end has its label left of its line', () => {
  const isLabelLeft = (at: number) => {
    const marks = draw(createView({ commands: createCommands(at) }));
    return getMark(marks, 'event/0').x < getMark(marks, 'command 0').x;
  };
  expect([isLabelLeft(12e6), isLabelLeft(19e6)]).toEqual([false, true]);
});

test.each([
  ['between the last sample and the cursor', 12e6, '7'],
  ['before the last sample', 5e6, '2'],
  ['after the cursor', 18e6, '2'],
])('with an exact value from %s, the title reads the newest past value', (_, at, reading) => {
  const [, shownReading] = getMark(draw(createView({ at })), 'queued title').texts ?? [];
  expect(shownReading?.text).toBe(reading);
});

test('the axis also holds the compared run', () => {
  const other = { view: createView({ charts: [{ ...SERIES, values: [0, 40, 0] }] }), caption: 'B' };
  expect(readText(draw(createView()), 'queued axis')).toBe('10 0');
  expect(readText(draw(createView(), { other }), 'queued axis')).toBe('40 0');
});

test.each([
  ['users', 100, 99.9],
  ['latency', 1, 1.1],
  ['rejected', 0, 0.1],
  ['fsync', 0.5, 0.6],
  ['leader', 1, 0],
  ['pending', 0, 1],
  ['replicas', 1, 0],
] as const)('the chart %s is fine at %d, and red at %d', (name, fine, bad) => {
  const { isBad } = CHART_STYLES[name];
  expect([isBad?.(fine), isBad?.(bad)]).toEqual([false, true]);
});

test("a compared run's line follows its failures, with a gap where it had no requests", () => {
  const createBar = (from: number, failed: number): BandBar => ({
    from,
    to: from + 10,
    served: 4 - failed,
    failed,
    failure: null,
  });
  const marks = layoutBand({
    bars: [],
    otherBars: [createBar(0, 1), createBar(10, 2), createBar(30, 3)],
    from: 0,
    to: 40,
    cursor: 40,
    showsFuture: true,
    width: 400,
    height: 40,
    lang: 'en',
  });
  expect(getMark(marks, 'other').parts?.[0]?.path).toBe('M0 30H100L100 20H200M300 10H400');
});

test('a narrow canvas draws the cursor and the commands within each plot', () => {
  const view = createView({ commands: createCommands(5e6) });
  const listOwnLines = (width: number) =>
    ['queued cursor', 'queued command 0'].map((key) => hasMark(draw(view, { width }), key));
  expect(listOwnLines(360)).toEqual([true, true]);
  expect(listOwnLines(900)).toEqual([false, false]);
  expect(readText(draw(view, { width: 360 }), 'queued axis')).toBe('10');
});

test('a canvas without room in either direction stays empty', () => {
  expect(draw(createView(), { width: 99 })).toEqual([]);
  expect(draw(createView(), { height: 99 })).toEqual([]);
});

test.each([
  ['web', 'queued', / · web: 2\./],
  ['', 'queued', /^[^·]+$/],
  ['web', 'users', /^[^·]+ web$/],
] as const)(
  'a chart about "%s" of the kind %s names it in the right place',
  (about, name, label) => {
    const marks = draw(createView({ charts: [{ ...SERIES, name, about }] }));
    expect(getMark(marks, `${name} title`).target?.label).toMatch(label);
  },
);

test("a chart's label gives the range of the values up to the cursor", () => {
  const marks = draw(createView({ charts: [{ ...SERIES, values: [8, 5, 9] }] }));
  expect(getMark(marks, 'queued title').target?.label).toMatch(/: 5\. \D*5\D+8\./);
});

test('a command that the next one follows closely has a line, but no text', () => {
  const marks = draw(createView({ commands: createCommands(5e6, 5.1e6) }));
  expect([readText(marks, 'event/0'), readText(marks, 'event/1')]).toEqual(['', 'scale web']);
  expect(hasMark(marks, 'command 0')).toBe(true);
});

test.each([
  [true, { 'bar 0': 1, 'bar 10': 1, 'bar 20': 0.3 }],
  [false, { 'bar 0': 1 }],
])(
  'with showsFuture: %s, the bars around the cursor have the opacities %j',
  (showsFuture, shown) => {
    const bars = [0, 10, 20, 30].map((from) => ({
      from,
      to: from + 10,
      served: 1,
      failed: 0,
      failure: null,
    }));
    const [_baseline, ...marks] = layoutBand({
      bars,
      otherBars: [],
      from: 0,
      to: 30,
      cursor: 15,
      showsFuture,
      width: 300,
      height: 40,
      lang: 'en',
    });
    expect(Object.fromEntries(marks.map(({ key, opacity = 1 }) => [key, opacity]))).toEqual(shown);
  },
);
