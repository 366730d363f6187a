/** Tests the figure of the lesson about copies, on the lesson's own run. */

import { expect, test } from 'vitest';
import { InProcessPlayer } from '../../../../src/player/inProcessPlayer';
import { ScenePlayback } from '../../../../src/player/sceneTiming';
import { withCopies, withShortKeys } from '../../../../src/views/etcd/copiesLayout';
import { layoutRingFigure } from '../../../../src/views/etcd/figureLayout';
import { raftTexts } from '../../../../src/views/etcd/raftTexts';
import { readRaftWorld } from '../../../../src/views/etcd/raftWorld';
import { SHIPPED } from '../../scenario/shipped';

const SCENARIO = SHIPPED.find(({ id }) => id === 'etc-to-etcd');
if (SCENARIO === undefined) throw new Error('etc-to-etcd is not shipped');
const { lesson } = SCENARIO;

const player = new InProcessPlayer();
await player.load({ scenario: SCENARIO, seed: SCENARIO.seed, actions: [] });

const DESKTOP = { width: 1440, height: 660, room: { x: 120, y: 0, width: 704, height: 660 } };
const PHONE = { width: 390, height: 556, room: { x: 16, y: 0, width: 358, height: 336 } };

async function layoutStepEnd(step: number, { room, ...size }: typeof DESKTOP) {
  const scene = await player.query('scene', { step });
  if (scene === null) throw new Error(`step ${step + 1} has no scene`);
  const {
    objects,
    at: now,
    arrivedMessages,
  } = new ScenePlayback(scene, 0).getFrame(Number.POSITIVE_INFINITY);
  const show = new Set(lesson[step]?.scene?.show);
  const world = withShortKeys(readRaftWorld(objects), size.width);
  const look = { questionAnchor: '', reducedMotion: false, selection: null, texts: raftTexts.en };
  const ring = layoutRingFigure({ world, now, size, bounds: room, show, arrivedMessages, ...look });
  return withCopies(ring, world.clients, show);
}

const getMemberValues = ({ members }: Awaited<ReturnType<typeof layoutStepEnd>>) =>
  members.map(({ values }) => values.map(({ text }) => text).join(' '));

test('every member holds the line of the file', async () => {
  const marks = await layoutStepEnd(0, DESKTOP);
  expect(marks.files.map(({ line }) => line)).toEqual(['port=80']);
  expect(getMemberValues(marks)).toEqual(['port=80', 'port=80', 'port=80']);
});

test.each([
  ['on a desk', DESKTOP, '/registry/pods/default/pay=Running'],
  ['on a phone', PHONE, '…/pay=Running'],
])('the pod is a key on every member, %s', async (_where, size, key) => {
  const marks = await layoutStepEnd(lesson.length - 1, size);
  const both = `port=443 ${key}`;
  expect(getMemberValues(marks)).toEqual([both, both, both]);
  for (const { x, width } of marks.members.flatMap(({ values }) => values)) {
    expect(x - width / 2).toBeGreaterThanOrEqual(0);
    expect(x + width / 2).toBeLessThanOrEqual(size.width);
  }
});

test("on a phone the file does not overlap the members' values", async () => {
  const { files, members } = await layoutStepEnd(0, PHONE);
  const [file] = files;
  if (file === undefined) throw new Error('there is a file');
  for (const { x, y, width } of members.flatMap(({ values }) => values)) {
    const isBeside = x + width / 2 <= file.x || y + 12 <= file.y || y - 12 >= file.y + file.height;
    expect(isBeside).toBe(true);
  }
});

test('no member is drawn as leader until the narration mentions one', async () => {
  const named = lesson.findIndex(({ say }) => say.some(({ text }) => text.en.includes('leader')));
  for (const [step] of lesson.entries()) {
    const { members } = await layoutStepEnd(step, DESKTOP);
    const marked = members.filter(
      ({ appearance }) => appearance !== 'follower' && appearance !== 'stopped',
    );
    expect(marked.map(({ appearance, term }) => [appearance, term])).toEqual(
      step < named ? [] : [['leader', 'leader']],
    );
  }
});
