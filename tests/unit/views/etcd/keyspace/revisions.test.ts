/** Tests the figure of the lesson about revisions, on the lesson's own run. */

import { describe, expect, test } from 'vitest';
import { layoutRevisions } from '../../../../../src/views/etcd/keyspace/revisionLayout';
import { storeTexts } from '../../../../../src/views/etcd/keyspace/storeTexts';
import { readRaftWorld } from '../../../../../src/views/etcd/raftWorld';
import { areasOverlap, getCenter } from '../../../../../src/viz/geometry';
import { InProcessPlayer } from '../../../../../src/worker/inProcessPlayer';
import { ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { findMarkProblems } from '../../../../support/geometry';
import { SHIPPED } from '../../../scenario/shipped/shipped';
import { getText } from '../marks';

const SCENARIO = SHIPPED.find(({ id }) => id === 'revisions-watch');
if (SCENARIO === undefined) throw new Error('revisions-watch is not shipped');
const { lesson } = SCENARIO;

const player = new InProcessPlayer();
await player.load({ scenario: SCENARIO, seed: SCENARIO.seed, actions: [] });

/** The figure sizes and drawing bounds that the page uses. */
const SIZES = [
  { width: 1440, height: 660, room: { x: 120, y: 0, width: 1200, height: 564 } },
  { width: 1366, height: 528, room: { x: 120, y: 0, width: 1126, height: 432 } },
  { width: 1024, height: 520, room: { x: 24, y: 0, width: 976, height: 424 } },
  { width: 390, height: 556, room: { x: 16, y: 0, width: 358, height: 336 } },
];

async function layoutStepEnd(
  step: number,
  { room }: (typeof SIZES)[number],
  reducedMotion = false,
) {
  const scene = await player.query('scene', { lessonStep: step });
  if (scene === null) throw new Error(`step ${step + 1} has no scene`);
  const { objects, at } = new ScenePlayback(scene, 0).getFrame(Number.POSITIVE_INFINITY);
  const view = objects.get('revisions');
  if (view?.kind !== 'revisions') throw new Error('a scene has the revisions');
  const show = new Set(lesson[step]?.scene?.show);
  const marks = { view, world: readRaftWorld(objects), now: at, texts: storeTexts.en };
  return layoutRevisions({
    ...marks,
    bounds: room,
    show,
    reducedMotion,
  });
}

describe.each(SIZES)('at $width x $height', (size) => {
  test.each(lesson.map((_step, i) => i))('step %i fits its bounds without overlap', async (i) => {
    expect(findMarkProblems({ ...size.room, marks: await layoutStepEnd(i, size) })).toEqual([]);
  });
});

const [DESKTOP] = SIZES as [(typeof SIZES)[number]];
const pick = async (step: number, key: RegExp) =>
  (await layoutStepEnd(step, DESKTOP)).filter((mark) => key.test(mark.key));
const getTexts = async (step: number, key: RegExp) => (await pick(step, key)).map(getText);
const RECEIVED = /^client\/client \d/;

test('each value that a client received is below its revision', async () => {
  expect(await getTexts(3, RECEIVED)).toEqual(['blue', 'green', 'white']);
  const getPlaces = async (key: RegExp) =>
    (await pick(3, key)).map((mark) => [getText(mark), getCenter(mark).x]);
  expect(await getPlaces(/^revision\//)).toEqual(expect.arrayContaining(await getPlaces(RECEIVED)));
});

test('the question is about a visible gap', async () => {
  expect((await getTexts(2, /^revision\//)).at(-1)).toBe('white');
  expect(await getTexts(2, RECEIVED)).toEqual(['blue', 'green']);
  expect(await pick(2, / link$/)).toEqual([]);
});

test('compaction removes values and keeps revision numbers, and a late watcher gets the error', async () => {
  expect(await getTexts(5, /^revision\/|^axis$/)).toEqual(['1 2 3 4 5 6', 'black']);
  expect(await getTexts(5, /^client\/latecomer (\d|error)/)).toEqual([
    'black',
    'etcdserver: mvcc: required revision has been compacted',
  ]);
});

test.each(SIZES)('a resting watch request covers no value at $width x $height', async (size) => {
  const marks = await layoutStepEnd(4, size, true);
  const tag = marks.find((mark) => getText(mark) === '4 and later') ?? expect.fail('no request');
  expect(marks.filter((mark) => RECEIVED.test(mark.key) && areasOverlap(mark, tag))).toEqual([]);
});
