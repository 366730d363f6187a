import { expect, test } from 'vitest';
import type {
  FairnessView,
  LevelView,
} from '../../../../../src/sim/cluster/inspection/apiserver/fairnessView';
import { layoutFairness } from '../../../../../src/views/apiserver/fairness/fairnessLayout';
import { getMark, hasMark, readText, readTone } from '../../../../support/drawnMarks';

function createLevel(name: string, fields: Partial<LevelView> = {}): LevelView {
  return {
    name,
    seats: 10,
    nominalSeats: fields.seats ?? 10,
    rejected: 0,
    hasQueues: true,
    flows: [],
    ...fields,
  };
}

function draw(
  levels: readonly LevelView[],
  usedCpu = 0,
  lists = { cache: 0, etcd: 0 },
  isNarrow = false,
) {
  const view: FairnessView = {
    kind: 'fairness',
    id: 'apiserver/a',
    levels,
    cpu: { used: usedCpu, limit: 4 },
    lists,
    watches: 0,
  };
  return layoutFairness(view, { width: isNarrow ? 360 : 700, height: 360, isNarrow, lang: 'en' });
}

test('the main levels and one custom level get a row, or all levels if none is a main one', () => {
  const listRows = (...names: string[]) =>
    draw(names.map((name) => createLevel(name)))
      .map(({ key }) => key)
      .filter((key) => key.startsWith('level/'));
  expect(listRows('a', 'b', 'catch-all', 'workload-low', 'exempt')).toEqual([
    'level/exempt',
    'level/workload-low',
    'level/a',
  ]);
  expect(listRows('a', 'b')).toEqual(['level/a', 'level/b']);
});

test('each seat is drawn once, and only a user who waits has a queue', () => {
  const flows = [
    { user: 'ann', seats: 3, waiting: 0 },
    { user: 'system:serviceaccount:default:agent', seats: 5, waiting: 1_200 },
  ];
  const marks = draw([createLevel('a', { flows, rejected: 7 }), createLevel('b')]);
  const seats = getMark(marks, 'seats/a');
  expect(seats.parts?.map(({ path }) => path.split('M').length - 1)).toEqual([2, 3, 5]);
  expect(seats.target?.label).toBe('8 of 10 seats are taken');
  expect(getMark(marks, 'queue/a/0').target?.label).toBe('1,200 requests of agent wait for a seat');
  expect(readText(marks, 'rejected/a')).toBe('7 rejected');
  expect([hasMark(marks, 'queue/a/1'), hasMark(marks, 'rejected/b')]).toEqual([false, false]);
});

test('the CPU is filled only near its limit', () => {
  const isFilled = (used: number) =>
    getMark(draw([createLevel('a')], used), 'cpu').body?.fill === 'tone';
  expect([isFilled(3.7), isFilled(3.9)]).toEqual([false, true]);
});

test.each([
  [{ cache: 1, etcd: 0 }, ['cache']],
  [{ cache: 0, etcd: 1 }, ['etcd']],
])('with the lists %j, %j is filled', (lists, keys) => {
  const marks = draw([createLevel('a')], 0, lists);
  expect(['cache', 'etcd'].filter((key) => getMark(marks, key).body?.fill === 'tone')).toEqual(
    keys,
  );
});

test.each([false, true])(
  'the watch cache is below the CPU if the picture is narrow: %s',
  (isNarrow) => {
    const marks = draw([createLevel('a')], 0, undefined, isNarrow);
    const [cpu, cache, etcd] = [
      getMark(marks, 'cpu'),
      getMark(marks, 'cache'),
      getMark(marks, 'etcd'),
    ];
    expect(cache.y >= cpu.y + cpu.height).toBe(isNarrow);
    expect(cache.x >= cpu.x + cpu.width).toBe(!isNarrow);
    expect(etcd.x).toBeGreaterThan(cache.x + cache.width);
    expect(etcd.y + etcd.height).toBeLessThanOrEqual(360);
  },
);

test('a level without a limit has neither seats nor a queue, and one that rejects says so', () => {
  const marks = draw([createLevel('a', { seats: null }), createLevel('b', { hasQueues: false })]);
  expect(readText(marks, 'seats/a')).toBe('needs no seat');
  expect(hasMark(marks, 'queue/a/0')).toBe(false);
  expect(readText(marks, 'queue/b/0')).toBe('no queue');
});

test('a level with many seats gets a taller row, and all of its seats are drawn', () => {
  const marks = draw([createLevel('a', { seats: 150 }), createLevel('b', { seats: 2_000 })]);
  const [few, many] = [getMark(marks, 'seats/a'), getMark(marks, 'seats/b')];
  expect(many.height).toBeGreaterThan(2 * few.height);
  expect(many.y).toBeGreaterThan(few.y + few.height);
  expect(many.parts?.map(({ path }) => path.split('M').length - 1)).toEqual([2_000]);
});

test("at most two users get a queue, in the color of the user's kind", () => {
  const users = ['system:node:n1', 'ann', 'bob'];
  const flows = users.map((user) => ({ user, seats: 0, waiting: 2 }));
  const marks = draw([createLevel('a', { flows }), createLevel('b')]);
  const queues = ['queue/a/0', 'queue/a/1', 'queue/b/0'];
  expect(queues.map((key) => readTone(marks, key))).toEqual(['kubelet', 'ink', 'muted']);
  expect(queues.map((key) => readText(marks, key))).toEqual(['n1 × 2', 'ann × 2', '']);
  expect(hasMark(marks, 'queue/a/2')).toBe(false);
});

test.each([
  [368, '123 borrowed'],
  [56, '189 lent'],
])('a level of 245 seats with a limit of %i says "%s"', (seats, loan) => {
  const marks = draw([createLevel('a', { seats, nominalSeats: 245 })]);
  expect([readText(marks, 'limit/a'), readText(marks, 'loan/a')]).toEqual([String(seats), loan]);
});
