/** The figure at the end of a step shows what the step's sentence says. */

import { groups } from 'd3-array';
import { expect, test } from 'vitest';
import type { MomentRef } from '../../../../../src/scenario/format/types';
import { readConsistencyObjects } from '../../../../../src/views/databases/laneSummary';
import {
  getCapLabel,
  getPacelcClass,
} from '../../../../../src/views/databases/stores/figureCaptions';
import { STORE_FIGURE_TEXTS } from '../../../../../src/views/databases/stores/figureTexts';
import { layoutStoresFigure } from '../../../../../src/views/databases/stores/layoutStoresFigure';
import { EARLIER_EDITIONS } from '../../../../support/earlierEditions';
import { SHIPPED } from '../../../scenario/shipped/shipped';
import { getFinalFrame, getFrameAt } from '../../../scenario/shipped/shippedScenes';

interface OtherEnd {
  readonly stop: MomentRef;
  readonly show: readonly string[];
}

/** `id` may name an edition, and `number` is counted from 1. `other` replaces the step's stop and layers. */
function layoutStepEnd(id: string, number: number, name: string, other?: OtherEnd) {
  const scenario =
    SHIPPED.find((item) => item.id === id) ??
    EARLIER_EDITIONS.find((item) => item.name === id)?.scenario ??
    expect.fail(`there is no ${id}`);
  const { objects, at, arrivedMessages } = other
    ? getFrameAt(scenario, other.stop)
    : getFinalFrame(scenario, number - 1);
  const { lanes } = readConsistencyObjects(objects);
  const lane = lanes.find((item) => item.name === name) ?? expect.fail(`there is no ${name}`);
  const { marks } = layoutStoresFigure({
    instant: { objects, at },
    bounds: { x: 0, y: 0, width: 1_366, height: 528 },
    show: new Set(other?.show ?? scenario.lesson[number - 1]?.scene?.show),
    arrivedMessages,
    variant: 'study',
    reducedMotion: true,
    lang: 'en',
  });
  const findMarks = (pattern: string) =>
    marks.filter(({ key }) => new RegExp(`^${lane.id}${pattern}$`).test(key));
  const getTexts = (pattern: string) =>
    findMarks(pattern).map(({ texts }) => texts?.[0]?.text.replaceAll('\u00a0', ' '));
  const latency = objects.get(`latency/${name}`);
  return {
    lane,
    findMarks,
    getTexts,
    median: latency?.kind === 'latency' ? latency.median : null,
    values: lane.nodes.map((node) => getTexts(`/${node.name} value`)[0] ?? ''),
    dashed: findMarks('/n.').flatMap(({ parts, texts }) =>
      parts?.[0]?.dash ? texts?.[0]?.text : [],
    ),
    pile: findMarks(' write .*')
      .map(({ className }) => (className.includes('kit-entry') ? '■' : '×'))
      .join(''),
    heads: getTexts('/c. result'),
    lines: groups(findMarks('/c. detail .'), ({ key }) => key.slice(0, -2)).map(([, parts]) =>
      parts.map(({ texts }) => texts?.[0]?.text.replaceAll('\u00a0', ' ')).join(' '),
    ),
  };
}

test('every member is wired to every other, with a latency between each two regions', () => {
  const { findMarks, getTexts } = layoutStepEnd('pacelc-else.8d725c2a', 1, 'local');
  expect(getTexts('/n. n. latency')).toEqual(['40 ms', '40 ms', '40 ms']);
  expect(findMarks(' link .*')).toHaveLength(10);
});

test('the arrows of a linearizable read touch the leader', () => {
  const tags = layoutStepEnd('pacelc-else.8d725c2a', 4, 'majority').findMarks('/n. to n.');
  expect(tags.map(({ target }) => target?.label.replaceAll('\u00a0', ' '))).toEqual([
    'n5 → n1, 40 ms + 40 ms',
    'n1 → n3, 40 ms + 40 ms',
  ]);
});

test('a committed write is drawn in the logs of the members that have not applied it', () => {
  const staleRead = { stop: { moment: 'old', plus: 1_000 }, show: ['local', 'places', 'values'] };
  const remarks = layoutStepEnd('pacelc-else.8d725c2a', 1, 'local', staleRead).getTexts(
    '/n[345] remark',
  );
  expect(remarks).toEqual(Array(3).fill(expect.stringContaining('in its log')));
});

test('three items of the list are drawn, and only the layer lost shows which is lost', () => {
  const getFates = (show: string[], name: string) =>
    layoutStepEnd('cap-side-by-side.78fd8537', 1, name, { stop: { at: 39_000_000 }, show })
      .findMarks(' item .*')
      .map(({ target }) =>
        target?.label
          .match(/by (n.).*?(, kept|, lost)?$/)
          ?.slice(1)
          .join(''),
      );
  expect(getFates(['list'], 'always')).toEqual(['n1', 'n2', 'n5']);
  expect(getFates(['list', 'lost'], 'always')).toEqual(['n1, kept', 'n2, kept', 'n5, lost']);
  expect(getFates(['list', 'lost'], 'etcd')).toEqual(['n1, kept', 'n2, kept', 'n3, kept']);
});

test('behind the partition, etcd gives no answer and Cassandra a stale one', () => {
  expect(layoutStepEnd('cap-side-by-side.78fd8537', 4, 'etcd').heads).toEqual([
    'answered',
    'no answer',
  ]);
  const { heads, getTexts } = layoutStepEnd('cap-side-by-side.78fd8537', 4, 'always');
  expect(heads).toEqual(['answered', 'stale answer']);
  expect(getTexts(' (title|product)').join(' ')).toContain('Cassandra');
});

test('three replicas are less available than a single node', () => {
  expect(layoutStepEnd('ca-illusion', 1, 'copies').values).toEqual(['x=1', 'x=1', 'x=1']);
  expect(layoutStepEnd('ca-illusion', 6, 'copies').heads).toEqual(['rejected', 'no answer']);
  expect(layoutStepEnd('ca-illusion', 6, 'single')).toMatchObject({
    values: ['x=4', '', ''],
    heads: ['“ok”', 'no answer'],
    dashed: ['n2', 'n3'],
  });
});

test('the other machines of a single server say that they hold no data', () => {
  const { findMarks } = layoutStepEnd('ca-illusion', 1, 'single');
  expect(findMarks('.* gateway').map(({ texts }) => texts?.[0]?.text)).toEqual([
    'no data',
    'no data',
  ]);
});

test('the three members that formed the majority get a check mark', () => {
  expect(layoutStepEnd('far-follower', 3, 'etcd').values).toEqual(['✓', '✓', '✓', '', '']);
  expect(layoutStepEnd('far-follower', 5, 'etcd').values).toEqual(['✓', '✓', '', '✓', '']);
});

test("the figure's median equals the panel's latency point before the network heals", () => {
  const before = layoutStepEnd('pacelc-point', 3, 'etcd');
  expect(before.median).toBe(before.lane.point.latency);
  expect(before.median).toBeLessThan(10_000);
  expect(layoutStepEnd('pacelc-point', 8, 'etcd').median).toBeGreaterThan(80_000);
});

test('the newer write has the earlier timestamp, and no replica keeps it', () => {
  expect(layoutStepEnd('clock-skew', 3, 'clock')).toMatchObject({
    lines: ['x=6, timestamp 600 ms', 'x=5, timestamp 630 ms'],
    values: Array(5).fill('x=5'),
  });
});

test('a fallback node holds the write that the reader misses', () => {
  const sloppy = layoutStepEnd('sloppy-quorum', 4, 'clock');
  expect(sloppy).toMatchObject({ heads: ['stale answer', '“ok”'], dashed: ['n3', 'n4'] });
  expect(sloppy.values[3]).toBe(sloppy.lines[1]);
  const strict = layoutStepEnd('sloppy-quorum', 4, 'strict');
  expect(strict.heads).toEqual(['answered', 'rejected']);
  expect(strict.values.slice(2, 4)).toEqual(['', '']);
});

test('the fallback node holds the newest value until the owners have it', () => {
  expect(layoutStepEnd('sloppy-quorum', 5, 'clock').values).toEqual([
    'x=5',
    'x=5',
    'x=5',
    'x=55',
    'x=55',
  ]);
  expect(layoutStepEnd('sloppy-quorum', 6, 'clock').values).toEqual([
    'x=55',
    'x=55',
    '',
    '',
    'x=55',
  ]);
});

test('writes acknowledged by a single node pile up, and are then crossed out', () => {
  expect(layoutStepEnd('lost-acks', 6, 'open').pile).toBe('■'.repeat(42));
  expect(layoutStepEnd('lost-acks', 7, 'open').pile).toBe('×'.repeat(44));
  for (const step of [6, 7]) expect(layoutStepEnd('lost-acks', step, 'majority').pile).toBe('');
});

test('two primaries acknowledge writes when one node suffices, and only one when a majority is required', () => {
  expect(layoutStepEnd('lost-acks', 4, 'open').heads).toEqual(['“ok”', '“ok”']);
  expect(layoutStepEnd('lost-acks', 4, 'majority').heads).toEqual(['rejected', '“ok”']);
});

test('a store that is stale and also fails requests is labeled neither CP nor AP', () => {
  const redis = layoutStepEnd('cap-databases.7353a8dc', 3, 'redis');
  expect(redis.heads).toEqual(['stale answer', '“ok”']);
  expect(redis.getTexts(' letters')).toEqual(['neither CP nor AP']);
});

test('a store that responds with errors is not labeled available', () => {
  const quorum = layoutStepEnd('cap-databases.7353a8dc', 6, 'quorum');
  expect(quorum.heads).toEqual(['rejected', '“ok”']);
  expect(quorum.getTexts(' letters')).toEqual(['consistent: CP']);
});

test.each([
  ['mongodb', 'PC/EC'],
  ['redis', 'neither CP nor AP'],
  ['one', 'PA/EL'],
  ['quorum', 'PC/EC'],
])('the measured PACELC class of %s is %s', (name, label) => {
  const { lane } = layoutStepEnd('cap-databases.7353a8dc', 8, name);
  expect(getPacelcClass(lane) ?? getCapLabel(lane, STORE_FIGURE_TEXTS.en)).toBe(label);
});

test('stores are rows, one above the other, with the partition between two nodes', () => {
  const [first, second] = ['etcd', 'always'].map((name) =>
    layoutStepEnd('cap-side-by-side.78fd8537', 4, name),
  );
  const nodes = first.findMarks('/n.');
  expect(new Set(nodes.map(({ y }) => y)).size).toBe(1);
  expect(second.findMarks('/n.').map(({ x }) => x)).toEqual(nodes.map(({ x }) => x));
  const [cut] = first.findMarks(' cut 0');
  expect(
    nodes.map(({ x, width }) => (x + width < cut.x ? 'A' : x > cut.x ? 'B' : '?')).join(''),
  ).toBe('AAABB');
  const inRegions = layoutStepEnd('pacelc-else.8d725c2a', 1, 'local').findMarks('/n.');
  expect(new Set(inRegions.map(({ y }) => y)).size).toBe(1);
});
