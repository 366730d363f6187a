import { expect, test } from 'vitest';
import { readLab } from '../../../src/components/laboratory/page/sentences';
import { layoutStory } from '../../../src/components/laboratory/page/storyLayout';
import { STORY_TEXTS } from '../../../src/components/laboratory/page/storyTexts';
import { texts } from '../../../src/components/laboratory/page/texts';
import { fetchAnswers } from '../../../src/components/list';
import { Film } from '../../../src/player/paced';
import { sceneOf } from '../../../src/player/scene';
import { SHIPPED, told } from '../../scenario/shipped';

/** The picture at the end of a step shows what its sentence says. */

const components = await fetchAnswers();

/** `number` is counted from 1. */
function endOf(id: string, number: number, name: string) {
  const scenario = SHIPPED.find((one) => one.id === id) ?? expect.fail(`there is no ${id}`);
  const { history, branchOf } = told(scenario, scenario.seed);
  const world = history.worldAt(0);
  const place = { history, branchOf, world, at: 0, step: 0, branch: () => history };
  const scene = sceneOf(place, number - 1, components) ?? expect.fail('there is no scene');
  const { objects, at, landed } = new Film(scene, 0).shot(Number.POSITIVE_INFINITY);
  const { lanes, network } = readLab(objects);
  const lane = lanes.find((one) => one.name === name) ?? expect.fail(`there is no ${name}`);
  const size = { width: 1_366, height: 528 };
  const marks = layoutStory({
    ...{ lane, network, at, landed, size, position: 0, count: 1, selection: null, flights: [] },
    room: { x: 0, y: 0, ...size },
    readers: [...objects.values()]
      .filter((one) => one.kind === 'reader')
      .filter((one) => one.lane === name),
    show: new Set(scenario.lesson[number - 1]?.scene?.show),
    variant: 'study',
    still: true,
    lang: 'en',
    texts: texts.en,
    words: STORY_TEXTS.en,
  });
  const latency = objects.get(`latency/${name}`);
  return {
    lane,
    median: latency?.kind === 'latency' ? latency.median : null,
    values: marks.nodes.map(({ value }) => value),
    dashed: marks.nodes.filter(({ look }) => look === 'asks').map((node) => node.name),
    pile: marks.pile.map(({ text }) => text).join(''),
    heads: marks.readers.map(({ fact }) => fact?.head),
    lines: marks.readers.map(({ fact }) => fact?.lines.join(' ').replaceAll('\u00a0', ' ')),
  };
}

test('three copies do less than one', () => {
  expect(endOf('ca-illusion', 1, 'copies').values).toEqual(['x=1', 'x=1', 'x=1']);
  expect(endOf('ca-illusion', 6, 'copies').heads).toEqual(['refused', 'no answer']);
  expect(endOf('ca-illusion', 6, 'single')).toMatchObject({
    values: ['x=4', '', ''],
    heads: ['“ok”', 'no answer'],
    dashed: ['n2', 'n3'],
  });
});

test('the three that made the majority are ticked', () => {
  expect(endOf('far-follower', 3, 'etcd').values).toEqual(['✓', '✓', '✓', '', '']);
  expect(endOf('far-follower', 5, 'etcd').values).toEqual(['✓', '✓', '', '✓', '']);
});

test('a point is where the panel has it, until the network is whole again', () => {
  const before = endOf('pacelc-point', 3, 'etcd');
  expect(before.median).toBe(before.lane.point.latency);
  expect(before.median).toBeLessThan(10_000);
  expect(endOf('pacelc-point', 8, 'etcd').median).toBeGreaterThan(80_000);
});

test('the newer write has the earlier stamp, and no copy has it', () => {
  expect(endOf('clock-skew', 3, 'clock')).toMatchObject({
    lines: ['x=6, stamp 600 ms', 'x=5, stamp 630 ms'],
    values: Array(5).fill('x=5'),
  });
});

test('a stand-in keeps the write that the reader misses', () => {
  const sloppy = endOf('sloppy-quorum', 4, 'clock');
  expect(sloppy).toMatchObject({ heads: ['old answer', '“ok”'], dashed: ['n3', 'n4'] });
  expect(sloppy.values[3]).toBe(sloppy.lines[1]);
  const strict = endOf('sloppy-quorum', 4, 'strict');
  expect(strict.heads).toEqual(['answers', 'refused']);
  expect(strict.values.slice(2, 4)).toEqual(['', '']);
});

test('the stand-in has the newest value until the owners have it', () => {
  expect(endOf('sloppy-quorum', 5, 'clock').values).toEqual(['x=5', 'x=5', 'x=5', 'x=55', 'x=55']);
  expect(endOf('sloppy-quorum', 6, 'clock').values).toEqual(['x=55', 'x=55', '', '', 'x=55']);
});

test('what one machine alone has said ok to piles up, and is crossed out', () => {
  expect(endOf('lost-acks', 6, 'open').pile).toBe('■'.repeat(42));
  expect(endOf('lost-acks', 7, 'open').pile).toBe('×'.repeat(44));
  for (const step of [6, 7]) expect(endOf('lost-acks', step, 'majority').pile).toBe('');
});

test('two primaries say ok where one machine may, and one where a majority must', () => {
  expect(endOf('lost-acks', 4, 'open').heads).toEqual(['“ok”', '“ok”']);
  expect(endOf('lost-acks', 4, 'majority').heads).toEqual(['refused', '“ok”']);
});
