/** The stores above each other, across two sites. */

import { expect, test } from 'vitest';
import { observeWorld } from '../../../../src/sim/inspection/observer';
import { layoutStage } from '../../../../src/views/consistency/stageLayout';
import { area } from '../../../../src/viz/geometry';
import { runTouches } from '../../../support/captions';
import { getMark } from '../../../support/drawnMarks';
import { CUT, moveAway, READ, write } from '../../../support/storeTouches';
import { readScenarioFile } from '../../../support/testApp';
import { findLayoutFaults, getText } from '../etcd/marks';

const history = runTouches(
  'try-partition',
  [
    [3.1, CUT],
    [3.2, write(11)],
    [3.5, READ],
    [9, moveAway(400)],
  ],
  10,
);

function draw(seconds: number, options: Partial<Parameters<typeof layoutStage>[0]> = {}) {
  const at = seconds * 1e6;
  const world = history.worldAt(history.getEventCountAt(at));
  const objects = observeWorld(world, at, (id) => history.event(id), history.runContext);
  const size = { width: 969, height: 396 };
  return layoutStage({ instant: { at, objects }, size, variant: 'study', lang: 'en', ...options })
    .marks;
}

test('the handles perform the actions as a link parses them', () => {
  const marks = draw(3);
  const actions = ['cut/sites', 'write', 'read/cassandra', 'distance'].map((key) => {
    const { handle } = getMark(marks, key);
    return handle?.kind === 'slider' ? handle.options.at(-1)?.action : handle?.action;
  });
  expect(actions).toEqual(history.input.actions.map(({ action }) => action));
});

test('the write of each store dies just before the one cut', () => {
  const marks = draw(3.21);
  const lost = marks.filter(({ className }) => className.includes('kit-message tone-fail'));
  expect(lost.map(getText)).toEqual(['price=11', 'price=11']);
  for (const { x, width } of lost)
    expect(getMark(marks, 'partition').x - x - width).toBeCloseTo(16);
});

test('each client shows its result, and only the replicas behind the cut are marked', () => {
  const marks = draw(8.9);
  const results = marks.filter(({ key }) => key.endsWith(' result'));
  expect(results.map((mark) => getText(mark).replaceAll('\u00a0', ' '))).toEqual([
    'saved · 2 ms',
    'no answer · 5 s',
    'saved · <1 ms',
    'stale: 10 · <1 ms',
  ]);
  const behind = marks.filter(({ className }) => className.includes('kit-label tone-stale'));
  expect(behind.map(({ key }) => key)).toEqual(['lab/etcd/n3 value', 'lab/cassandra/n3 value']);
});

test('a cut moves no node, and a drag shows where the distance will put it', () => {
  const getX = (...input: Parameters<typeof draw>) => getMark(draw(...input), 'lab/etcd/n3').x;
  expect(getX(4)).toBe(getX(3));
  expect(getX(10)).toBeGreaterThan(getX(3) + 100);
  expect(getX(3, { draggedIndex: 5 })).toBe(getX(10));
});

test.each([
  [1025, 536, 'study', 14],
  [969, 396, 'study', 14],
  [708, 524, 'study', 14],
  [708, 524, 'projector', 18],
  [374, 384, 'article', 12],
  [592, 230, 'study', 12],
] as const)(
  '%d by %d (%s) has no overlap, and no text under %d px',
  (width, height, variant, least) => {
    for (const lang of ['en', 'ko'] as const)
      for (const seconds of [3, 4, 10]) {
        const marks = draw(seconds, { size: { width, height }, variant, lang });
        // Handles cover the clients and the name of the second site.
        const visible = marks.filter(({ key }) => !/\/u\d$|^site 1$/.test(key));
        expect.soft(findLayoutFaults(visible, area(0, 0, width, height))).toEqual([]);
        const texts = visible.flatMap((mark) => mark.texts ?? []);
        expect
          .soft(texts.filter(({ size, text }) => size < least || text.includes('…')))
          .toEqual([]);
      }
  },
);

test('sites need two regions', () => {
  const source = readScenarioFile('try-partition').replace('[n1, n2], [n3]', '[n1, n2, n3]');
  expect(() => runTouches(source, [], 5)).toThrow('sites need exactly two regions');
});
