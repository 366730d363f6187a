import { expect, test } from 'vitest';
import { withCopies, withShortKeys } from '../../../src/components/etcd/page/copies';
import { texts } from '../../../src/components/etcd/page/raftTexts';
import { layoutStage } from '../../../src/components/etcd/page/stageLayout';
import { readWorld } from '../../../src/components/etcd/page/world';
import { InProcessPlayer } from '../../../src/player/inProcess';
import { Film } from '../../../src/player/paced';
import { SHIPPED } from '../../scenario/shipped';

/** The lesson about copies as it is drawn, from its own run. */

const SCENARIO = SHIPPED.find(({ id }) => id === 'etc-to-etcd');
if (SCENARIO === undefined) throw new Error('etc-to-etcd is not shipped');
const { lesson } = SCENARIO;

const player = new InProcessPlayer();
await player.load({ scenario: SCENARIO, seed: SCENARIO.seed, actions: [] });

const DESK = { width: 1440, height: 660, room: { x: 120, y: 0, width: 704, height: 660 } };
const PHONE = { width: 390, height: 556, room: { x: 16, y: 0, width: 358, height: 336 } };

async function endOf(step: number, { room, ...size }: typeof DESK) {
  const scene = await player.query('scene', { step });
  if (scene === null) throw new Error(`step ${step + 1} has no scene`);
  const { objects, at: now, landed } = new Film(scene, 0).shot(Number.POSITIVE_INFINITY);
  const show = new Set(lesson[step]?.scene?.show);
  const world = withShortKeys(readWorld(objects), size.width);
  const look = { asked: '', still: false, selection: null, texts: texts.en };
  const ring = layoutStage({ world, now, size, room, show, landed, ...look });
  return withCopies(ring, world.clients, show);
}

const held = ({ members }: Awaited<ReturnType<typeof endOf>>) =>
  members.map(({ values }) => values.map(({ text }) => text).join(' '));

test('the line of the file is what every member has', async () => {
  const marks = await endOf(0, DESK);
  expect(marks.files.map(({ line }) => line)).toEqual(['port=80']);
  expect(held(marks)).toEqual(['port=80', 'port=80', 'port=80']);
});

test.each([
  ['on a desk', DESK, '/registry/pods/default/pay=Running'],
  ['on a phone', PHONE, '…/pay=Running'],
])('the pod is a key on every member, %s', async (_where, size, key) => {
  const marks = await endOf(lesson.length - 1, size);
  const both = `port=443 ${key}`;
  expect(held(marks)).toEqual([both, both, both]);
  for (const { x, width } of marks.members.flatMap(({ values }) => values)) {
    expect(x - width / 2).toBeGreaterThanOrEqual(0);
    expect(x + width / 2).toBeLessThanOrEqual(size.width);
  }
});

test('on a phone the file lies beside what members hold', async () => {
  const { files, members } = await endOf(0, PHONE);
  const [file] = files;
  if (file === undefined) throw new Error('there is a file');
  for (const { x, y, width } of members.flatMap(({ values }) => values)) {
    const isBeside = x + width / 2 <= file.x || y + 12 <= file.y || y - 12 >= file.y + file.height;
    expect(isBeside).toBe(true);
  }
});

test('nobody looks like a leader until the words name one', async () => {
  const named = lesson.findIndex(({ say }) => say.some(({ text }) => text.en.includes('leader')));
  for (const [step] of lesson.entries()) {
    const { members } = await endOf(step, DESK);
    const marked = members.filter(({ look }) => look !== 'follower' && look !== 'stopped');
    expect(marked.map(({ look, term }) => [look, term])).toEqual(
      step < named ? [] : [['leader', 'leader']],
    );
  }
});
