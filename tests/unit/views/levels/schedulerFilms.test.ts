/** The boards and films of the scheduler's levels, from their real runs with seed 1. */

import { expect, test } from 'vitest';
import {
  findFailedGoals,
  findFirstDifference,
} from '../../../../src/features/activities/levels/verdicts';
import { buildMoveFilm, toStills } from '../../../../src/views/levels/film';
import { MIN_CANVASES } from '../../../../src/views/levels/levelCanvas';
import type { LevelCanvas, RoleView } from '../../../../src/views/levels/roleView';
import { schedulerView } from '../../../../src/views/levels/scheduler/schedulerView';
import { areasOverlap, containsArea } from '../../../../src/viz/geometry';
import type { Mark } from '../../../../src/viz/marks';
import { openLevel } from '../../../support/levels';

const view: RoleView = schedulerView;

const find = (marks: readonly Mark[], key: string) =>
  marks.find((mark) => mark.key.startsWith(key)) ?? expect.fail(`no ${key}`);
const read = (mark: Mark) => mark.texts?.map(({ text }) => text).join(' ');

async function show(
  name: string,
  moves: readonly string[],
  canvas: LevelCanvas = MIN_CANVASES.wide,
) {
  const level = await openLevel(`be-scheduler-${name}`);
  const play = await level.play(moves);
  const context = { lang: 'en', scenario: level.scenario } as const;
  const film = buildMoveFilm({ view, context, play });
  const input = { ...context, earlier: play.turns, picture: play.frames.at(-1)?.picture, canvas };
  const board = play.next && view.layoutBoard({ ...input, turn: play.next, chosen: null });
  const shots = film.map((shot) => shot.layout(canvas));
  return {
    play,
    shots,
    board: board?.marks ?? [],
    draggedHeight: board?.draggedHeight,
    last: shots.at(-1) ?? [],
    sentences: toStills(film).map(({ sentence }) => sentence),
  };
}

test('a dragged pod is as tall as it will be on a node, and the nodes keep their size', async () => {
  const { board, draggedHeight } = await show('requests', []);
  const { shots, last, sentences } = await show('requests', ['node-c']);
  const { x, y, width, height } = find(board, 'node/node-c');
  for (const marks of shots) {
    expect(find(marks, 'node/node-c')).toMatchObject({ x, y, width, height });
    expect(containsArea({ x, y, width, height }, find(marks, 'pod/shop'))).toBe(true);
  }
  expect(draggedHeight).toBeCloseTo(find(last, 'pod/shop').height + 3);
  expect(sentences).toEqual(['`shop` runs on `node-c`.']);
  expect(board.map(read)).toContain('Users: none served');
  expect(last.map(read)).toContain('Users: all served');
});

test('a pod that does not fit sticks out of its node, and is never said to run', async () => {
  const { shots, last, sentences } = await show('requests', ['node-a']);
  for (const marks of shots) {
    const pod = find(marks, 'pod/shop');
    expect(pod.y).toBeLessThan(find(marks, 'node/node-a').y);
    expect(read(pod)).toContain('only 1 free');
    for (const key of ['pod/checkout', 'lifted/node-a', 'node-a/usage'])
      expect(areasOverlap(find(marks, key), pod)).toBe(false);
  }
  expect(read(find(last, 'pod/shop'))).toContain('OutOfcpu');
  expect(sentences).toEqual(['The kubelet of `node-a` rejected `shop`: `OutOfcpu`.']);
});

test('a pod that is left Pending stays in the queue, with the reason', async () => {
  const { last, sentences } = await show('requests', ['node-c', 'node-b', 'leave-pending']);
  const pod = last.find(
    (mark) => mark.key.startsWith('pod/') && containsArea(find(last, 'you'), mark),
  );
  expect(read(pod)).toBe('shop 2 CPU Pending: no room');
  expect(pod.target.label).toContain('3 Insufficient cpu');
  expect(sentences).toEqual(['`shop` waits: it is Pending.']);
});

test.each([
  ['web-1', '1 of 2 left'],
  ['cache', 'keep 2'],
])('after %s is evicted, the budget says "%s"', async (victim, text) => {
  expect((await show('preemption', [victim])).last.map(read)).toContain(text);
});

test.each([
  ['taint', 'node-a node-b node-a', 'pod/cache', 'no toleration'],
  ['packing', 'node-a node-b node-c node-a leave-pending', 'gap/node-b', 'too small'],
  ['preemption', 'cache', 'pod/cache', 'matters more'],
  ['preemption', 'cache', 'pod/video-1', 'matters less'],
  ['preemption', 'chat video-1 video-2', 'pod/chat', 'too small'],
])('the loss of %s by %s marks %s with "%s"', async (name, moves, key, remark) => {
  for (const canvas of Object.values(MIN_CANVASES)) {
    const { last } = await show(name, moves.split(' '), canvas);
    expect(read(find(last, key))).toContain(remark);
  }
});

test.each(['node-a', 'node-c node-b node-a'])('no pod is blamed after %s', async (moves) => {
  const { last } = await show('taint', moves.split(' '));
  expect(last.map(read).join()).not.toContain('no toleration');
});

test('a pod that is left Pending at every retry is shown the gap that it fits', async () => {
  const moves = ['node-c', 'node-b'];
  while ((await show('taint', moves)).play.status === 'waiting') moves.push('leave-pending');
  expect(read(find((await show('taint', moves)).last, 'gap/node-a'))).toBe('fits');
});

test('a loss by the tainted node names the taint', async () => {
  const { play } = await show('taint', ['node-a', 'node-b', 'node-a']);
  expect(findFailedGoals(play).mistake?.note?.en).toContain('The taint kept');
});

test('a phone shows the priority of every pod, and no handle on a victim', async () => {
  const { board } = await show('preemption', ['video-1'], MIN_CANVASES.narrow);
  expect(board.filter((mark) => read(mark)?.includes('priority'))).toHaveLength(8);
  expect(board.map(({ data }) => data?.move)).not.toContain('video-1');
});

test.each([
  ['preemption', ['video-2', 'video-1'], -1],
  ['preemption', ['video-2', 'cache'], 1],
  ['packing', ['node-b', 'node-b'], 1],
])('in %s, the moves %j first differ at %i', async (name, moves, index) => {
  const { play } = await show(name, moves);
  expect(findFirstDifference(play, view)).toBe(play.turns[index]);
});

test('a phone shows the whole name of every pod that will arrive', async () => {
  const { board } = await show('packing', [], MIN_CANVASES.narrow);
  const names = board
    .filter(({ key }) => key.startsWith('pod/'))
    .map((pod) => pod.texts?.[0]?.text);
  expect(names.sort()).toEqual(['cache', 'db', 'web-1', 'web-2', 'web-3']);
});
