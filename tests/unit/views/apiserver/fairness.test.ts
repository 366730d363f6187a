import { expect, test } from 'vitest';
import type { FairnessView, LevelView } from '../../../../src/sim/apiserver/fairnessView';
import { layoutFairness } from '../../../../src/views/apiserver/fairness/fairnessLayout';
import { getMark, hasMark, readText } from '../../../support/drawnMarks';

function createLevel(name: string, fields: Partial<LevelView> = {}): LevelView {
  return { name, seats: 10, rejected: 0, hasQueues: true, flows: [], ...fields };
}

function draw(levels: readonly LevelView[], usedCpu = 0) {
  const view: FairnessView = {
    kind: 'fairness',
    id: 'apiserver/a',
    levels,
    cpu: { used: usedCpu, limit: 4 },
    lists: { cache: 0, etcd: 0 },
    watches: 0,
  };
  return layoutFairness(view, { width: 700, height: 360, isNarrow: false, lang: 'en' });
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
