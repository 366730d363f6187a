/** What the levels of the controllers and the API server show, in real runs. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { CountBoard } from '../../../../src/scenario/levels/roles/controller';
import { listMoves } from '../../../../src/scenario/run/levelMoves';
import { buildMoveFilm } from '../../../../src/views/levels/film';
import { MIN_CANVASES } from '../../../../src/views/levels/levelCanvas';
import { ROLE_LOADERS } from '../../../../src/views/levels/roleLoaders';
import type { Mark } from '../../../../src/viz/marks';
import { getMark, hasMark, readText } from '../../../support/drawnMarks';
import { findMarkProblems } from '../../../support/geometry';
import { openLevel, openLevelText } from '../../../support/levels';

type Level = Awaited<ReturnType<typeof openLevel>>;

/** Returns the film of the last move, and the board that follows it. */
async function show(level: Level, moves: string) {
  const view = await ROLE_LOADERS[level.lab.takeover?.role ?? 'controller']();
  const context = { lang: 'en', scenario: level.scenario } as const;
  const play = await level.play(moves.split(' ').filter(Boolean));
  const canvas = MIN_CANVASES.wide;
  const film = buildMoveFilm({ view, context, play });
  const shots = film.map((shot) => shot.layout(canvas));
  const input = {
    ...context,
    earlier: play.turns,
    chosen: null,
    picture: play.frames.at(-1)?.picture,
    canvas,
  };
  const board = play.next ? view.layoutBoard({ ...input, turn: play.next }).marks : [];
  const sentences = [...new Set(film.map(({ sentence }) => sentence))];
  const difference = play.turns.slice(-1).map((turn) => view.explainDifference(turn, context))[0];
  return { play, shots, last: shots.at(-1) ?? [], board, sentences, difference };
}

const readAll = (marks: readonly Mark[]) => marks.map(({ key }) => readText(marks, key));
const listPods = (marks: readonly Mark[]) => marks.filter(({ key }) => key.startsWith('pod/'));

/** Each row has the moves, texts of the last shot, and a part of the real component's reason. */
function testLosses(id: string, rows: readonly (readonly [string, readonly string[], string])[]) {
  test.each(rows)('the loss after %s shows %j', async (moves, texts, reason) => {
    const { play, last, difference } = await show(await openLevel(id), moves);
    expect([play.status, play.turns.length]).toEqual(['lost', moves.split(' ').length]);
    expect(readAll(last)).toEqual(expect.arrayContaining([...texts]));
    expect(difference).toContain(reason);
  });

  test('its first revision is still solved by its own moves, each on a handle', async () => {
    const [{ document }] = JSON.parse(readFileSync(`public/archive/${id}.revisions.json`, 'utf8'));
    const level = await openLevelText(JSON.stringify(document));
    const moves = listMoves(level.lab.solution);
    for (const [i, move] of moves.entries()) {
      const { board } = await show(level, moves.slice(0, i).join(' '));
      expect(board.map(({ data }) => data?.move)).toContain(move);
    }
    const { play, last } = await show(level, moves.join(' '));
    expect(play.status).toBe('solved');
    expect(last.filter(({ key }) => key.startsWith('harm/'))).toEqual([]);
  });
}

describe('keeping the count', () => {
  const ID = 'be-controller-count';
  testLosses(ID, [
    [
      'nothing',
      ['2 pods: 1 too few', 'missing', 'Users: some fail'],
      '`replicas: 3` with the 2 pods',
    ],
    ['delete-1', ['1 pod: 2 too few', 'Users: some fail'], 'Create 1 pod'],
    ['create-1 create-3 delete-1', ['3 pods: 1 too few'], 'Do nothing'],
    ['create-1 create-3 nothing create-2 nothing', ['4 pods: 1 too many'], 'Delete 1 pod'],
    [
      'create-1 create-3 create-1',
      ['ReplicaSet v1 wants 4, has 5', '5 pods: 1 too many'],
      'Do nothing',
    ],
  ]);

  test('a changed number shows the one before', async () => {
    const { board } = await show(await openLevel(ID), 'create-1');
    expect(readAll(board)).toContain('ReplicaSet v1 wants 5 (was 3), has 2');
  });

  test("a pod's cross deletes that very pod", async () => {
    const level = await openLevel(ID);
    const moves = 'create-1 create-3 nothing create-2';
    const { board } = await show(level, moves);
    const keys = listPods(board).map(({ key }) => key);
    expect(keys).toHaveLength(4);
    for (const key of keys) {
      const cross = getMark(board, key.replace('pod/default/', 'delete/'));
      const { play, last } = await show(level, `${moves} ${cross.data?.refined}`);
      expect(play.status).toBe('solved');
      expect(keys.filter((pod) => !hasMark(last, pod))).toEqual([key]);
    }
    expect((await level.play(['delete-1:unknown'])).turns).toEqual([]);
  });

  test.each([
    [4, ['delete/shop-0', 'delete/shop-1', 'delete/shop-2', 'delete/shop-3']],
    [30, ['move/delete-1']],
  ])('on a phone, one of %i pods is deleted by %j', async (count, keys) => {
    const level = await openLevel(ID);
    const { next, frames } = await level.play([]);
    const known = next?.known as CountBoard;
    const pods = Array.from({ length: count }, (_, i) => ({ ...known.pods[0], name: `shop-${i}` }));
    const canvas = MIN_CANVASES.narrow;
    const { marks } = (await ROLE_LOADERS.controller()).layoutBoard({
      lang: 'en',
      scenario: level.scenario,
      turn: { ...(next ?? expect.fail('no turn')), known: { ...known, pods } },
      earlier: [],
      chosen: null,
      picture: frames.at(-1)?.picture,
      canvas,
    });
    const deletions = marks.filter(({ data }) => data?.move === 'delete-1');
    expect(deletions.map(({ key }) => key)).toEqual(keys);
    expect(findMarkProblems({ ...canvas, marks })).toEqual([]);
  });

  test('a controller that is down sees no pods, and returns without a message', async () => {
    const { shots, board, sentences } = await show(
      await openLevel(ID),
      'create-1 create-3 nothing',
    );
    expect(sentences.join()).toContain('By default, you would be down at least 15 seconds longer');
    const down = shots.filter((marks) => readText(marks, 'you').startsWith('You are down'));
    expect(down).not.toEqual([]);
    expect(down.flatMap(readAll).join()).not.toContain('shop');
    expect(readAll(board)).toContain('no message');
  });
});

describe('a late cache', () => {
  const ID = 'be-controller-expectations';
  testLosses(ID, [
    ['create-2 create-2', ['5 pods: 2 too many', 'on their way to you'], 'did not show 2'],
  ]);

  test.each([
    ['create-2', 2],
    ['create-2 nothing nothing', 0],
  ])('after %s, %i of three pods are on their way', async (moves, count) => {
    const { board } = await show(await openLevel(ID), moves);
    const pods = listPods(board);
    expect(pods).toHaveLength(3);
    expect(pods.filter(({ y }) => y < getMark(board, 'you').y)).toHaveLength(count);
  });
});

describe('a rollout', () => {
  const ID = 'be-controller-rollout';
  testLosses(ID, [
    ['shrink-old', ['1 ready, 2 needed', '2 pods, at most 3', 'Users: some fail'], 'requires 2'],
    ['grow-new', ['4 pods, at most 3', 'Users: all served'], 'allows 3'],
    ['wait wait', ['shop:1 not replaced'], '3 were ready'],
  ]);

  test('the broken release gets no lane, and the users are served', async () => {
    const { last, sentences } = await show(
      await openLevel(ID),
      'wait shrink-old grow-new wait shrink-old wait',
    );
    const lanes = last.find(({ key }) => key.startsWith('lanes '));
    expect(lanes?.parts?.[0]?.path.match(/M/g)).toHaveLength(2);
    expect(readText(last, 'users')).toBe('Users: all served');
    expect(sentences.at(-1)).toContain('`shop:3` is not ready');
  });
});

describe('the cloud', () => {
  const ID = 'be-controller-cloud';
  testLosses(ID, [
    ['ask delete', ['db-2 twice', 'Node deleted'], 'the machine exists'],
    ['ask keep ask delete', ['db-0 twice'], 'The call had failed'],
    ['ask keep ask keep ask keep', ['node-c deleted', 'runs nothing'], 'does not exist'],
  ]);

  test('a deleted machine stays hidden until the cloud is asked', async () => {
    const level = await openLevel(ID);
    const { shots, board } = await show(level, 'ask keep ask keep');
    expect([...shots, board].flatMap(readAll).join()).not.toMatch(/gone|deleted/);
    const asked = await show(level, 'ask keep ask keep ask');
    expect(readText(asked.shots[0] ?? [], 'question/node-c')).toBe('Still there?');
    expect(readText(asked.board, 'reply/node-c')).toBe('It is gone');
  });
});

describe('access', () => {
  const ID = 'be-apiserver-access';
  const SECRETS = 'unauthorized forbidden pass';
  testLosses(ID, [
    [
      'pass',
      ['get secrets db-password token bob-5m3', 'Authentication No such token', '“hunter2”'],
      'no user',
    ],
    ['forbidden', ['wrong error', '403'], 'no user'],
    ['unauthorized pass', ['Authorization ann may not', 'has the password'], 'no binding'],
    ['unauthorized forbidden forbidden', ['Authorization bob may', 'wrongly stopped'], 'who may'],
    [
      `${SECRETS} pass admit`,
      ['Validating admission It is banned', 'debug', 'can seize a node'],
      'PodSecurity',
    ],
    [
      `${SECRETS} pass deny pass deny`,
      ['Validating admission It is allowed', 'wrongly stopped'],
      'No admission',
    ],
  ]);

  test.each([
    ['unauthorized', 'request/1', 'authentication', 'raaaa'],
    ['unauthorized forbidden', 'request/2', 'authorization', 'oraaa'],
    [`${SECRETS} pass`, 'request/4', 'admission', 'ooooa'],
  ])('after %s, %s stands before %s, and the gates are %s', async (moves, key, gate, states) => {
    const { last } = await show(await openLevel(ID), moves);
    const request = getMark(last, key);
    expect(getMark(last, `bar ${gate}`).x - request.x - request.width).toBeCloseTo(3.5);
    const bars = last.filter((mark) => mark.key.startsWith('bar '));
    expect(bars.map(({ state }) => state?.[0]).join('')).toBe(states);
  });

  test('a board has the rules, but not whose the token is or what a gate would find', async () => {
    const { board } = await show(await openLevel(ID), 'unauthorized');
    expect(readAll(board)).toEqual(
      expect.arrayContaining(['Visitor 2', 'Authentication Who are you?', 'ann-7k2 ann, in dev']),
    );
    expect(getMark(board, 'zone/authorization').target?.entity).toBe('move:forbidden');
  });
});

describe('conflicts', () => {
  const ID = 'be-apiserver-conflict';
  testLosses(ID, [
    [
      'store',
      ['color: blue', 'overwritten', '34 ≠ 38', 'was 38, stored as 40'],
      'was stored by then',
    ],
    ['conflict conflict', ['was up to date', '38 = 38', '409'], 'the stored one'],
  ]);

  test('the sender of a rejected copy reads again', async () => {
    const { sentences } = await show(await openLevel(ID), 'conflict');
    expect(sentences.slice(1)).toEqual(['bob gets `409 Conflict`.', '`bob` takes a fresh copy.']);
  });
});

test.each([
  ['be-apiserver-access', 'admit'],
  ['be-apiserver-access', 'access, update'],
  ['be-controller-count', 'replicas, rollout'],
])('%s with the decisions [%s] has a handle for each option', async (id, decisions) => {
  const text = readFileSync(`public/labs/${id}.yaml`, 'utf8');
  const level = await openLevelText(text.replace(/decisions: .*/, `decisions: [${decisions}]`));
  const { board, play } = await show(level, '');
  const handles = board.flatMap(({ data }) => data?.move ?? []);
  expect(handles).not.toEqual([]);
  expect(new Set(handles)).toEqual(new Set(play.next?.options));
});

test('the pods of two releases differ in color', async () => {
  const { board } = await show(await openLevel('be-controller-rollout'), 'wait');
  const tones = listPods(board).map(({ className }) => className?.match(/tone-(\w+)/)?.[1]);
  expect(tones).toEqual(['w1', 'w1', 'w2']);
});

test('a silent machine shows only what the cloud has said about it', async () => {
  const level = await openLevel('be-controller-cloud');
  const titles: string[] = [];
  for (const moves of ['', 'ask', 'ask keep ask', 'ask keep ask keep ask']) {
    const { board } = await show(level, moves);
    const machines = board.filter(({ key }) => key.startsWith('kubelet/'));
    titles.push(...readAll(machines).filter((title) => !/^node-.$/.test(title)));
  }
  expect(titles).toEqual(['', 'node-b exists pods unknown', '?', 'node-c deleted']);
});
