import { expect, test } from 'vitest';
import { observeCluster } from '../../../../../src/diagnosis/observeCluster';
import type { History } from '../../../../../src/player/history';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { readRaftWorld } from '../../../../../src/views/etcd/raftWorld';
import { layoutEtcdRing } from '../../../../../src/views/etcd/ring/layoutEtcdRing';
import { getDistance } from '../../../../../src/views/hosts/ringGeometry';
import { area, getCenter } from '../../../../../src/viz/geometry';
import type { Mark } from '../../../../../src/viz/marks';
import { runTouches } from '../../../../support/captions';
import { readScenarioFile } from '../../../../support/testApp';
import { getText } from '../marks';

const INPUT = { bounds: area(0, 0, 969, 396), texts: raftTexts.en, reducedMotion: false };
const PUT = { do: 'put', client: 'you', member: 'e3', key: 'x', value: '1', timeout: '5s' };
const written = runTouches('try-election', [[4, PUT]], 5);
const cutOff = runTouches(
  'try-election',
  [
    [3, { do: 'isolate', target: 'e3' }],
    [3.2, PUT],
  ],
  9,
);

function draw(history: History, seconds: number, isPlain = true, more = {}): Mark[] {
  const now = Math.round(seconds * 1e6);
  const state = history.worldAt(history.getEventCountAt(now));
  const objects = observeCluster(state, now, (id) => history.event(id), history.runContext);
  return layoutEtcdRing({ ...INPUT, world: readRaftWorld(objects), now, isPlain, ...more }).marks;
}

function find(marks: readonly Mark[], key: string): Mark {
  return marks.find((mark) => mark.key === key) ?? expect.fail(`no ${key}`);
}

test("a narrated ring has words for a write, and none for a new leader's empty entry", () => {
  const election = runTouches('try-election', [[3, { do: 'crash', target: 'e3' }]], 5);
  const words = ['Stored', 'Committed', 'is on disk', 'confirmed on'];
  const listWords = (history: History, isPlain: boolean) => {
    const frames = Array.from({ length: 50 }, (_, i) => draw(history, 3.95 + 0.006 * i, isPlain));
    const text = frames.flat().map(getText).join();
    return ['I lead now', ...words].filter((word) => text.includes(word));
  };
  expect(listWords(election, true)).toEqual(['I lead now']);
  expect(listWords(election, false)).toEqual(['I lead now', ...words]);
  expect(listWords(written, true)).toEqual(words);
});

test('the entries follow the word "log"', () => {
  const marks = draw(written, 3);
  const title = find(marks, 'etcd/e1 log');
  expect(getText(title)).toBe('log');
  expect(find(marks, 'etcd/e1/1').x).toBeGreaterThan(title.x + title.width);
});

test('the count of the majority keeps its place when the leader is cut off', () => {
  const before = find(draw(cutOff, 2.9), 'count e1');
  const after = find(draw(cutOff, 3.5), 'count e1');
  expect(getText(after)).toBe('4 of 5: quorum');
  expect(getDistance(before, after)).toBeLessThan(1);
});

test.each([
  [969, 396],
  [1030, 500],
  [690, 520],
])('a leader that is cut off is said to have no quorum, in %i by %i', (width, height) => {
  const marks = draw(cutOff, 3.1, true, { bounds: area(0, 0, width, height) });
  expect(getText(find(marks, 'count e3'))).toMatch(/1 of 5: no quorum$/);
});

test('the slider says the range from which timers are drawn', () => {
  const read = (history: History) => getText(find(draw(history, 3), 'timeout'));
  expect(read(written)).toBe('Election timeout 1–2 s');
  const narrow = readScenarioFile('try-election').replace(
    'members: 5',
    'members: 5, timeoutTicks: { min: 10, max: 12 }',
  );
  expect(read(runTouches(narrow, [], 3))).toBe('Election timeout 1–1.2 s');
});

test('a wire leads from the terminal to the member that has not confirmed the write', () => {
  const key = 'client/you wire';
  const marks = draw(cutOff, 3.5);
  const { x, y, width, height, parts } = find(marks, key);
  const terminal = find(marks, 'client/you');
  const member = find(marks, 'etcd/e3');
  expect(x).toBeCloseTo(terminal.x + terminal.width);
  expect(getDistance({ x: x + width, y: y + height }, getCenter(member))).toBeLessThan(
    member.width,
  );
  expect(parts?.[0]?.dash).toBeUndefined();
  expect(find(draw(cutOff, 9), key).parts?.[0]?.dash).toBeDefined();
  expect(draw(written, 5).map((mark) => mark.key)).not.toContain(key);
});

test('over slow wires, the quorum has no leader, and the repair and the messages can be pressed', () => {
  const slow = runTouches('try-election', [[3, { do: 'network', latency: '1500ms' }]], 12);
  for (const seconds of [8, 10, 12]) {
    const count = find(draw(slow, seconds), 'count e1');
    expect(getText(count)).toBe('5 of 5: no leader');
    expect(count.className).toContain('tone-stale');
  }
  for (const bounds of [
    INPUT.bounds,
    area(0, 0, 358, 330),
    area(0, 0, 358, 220),
    area(0, 0, 480, 200),
  ])
    for (const texts of [raftTexts.en, raftTexts.ko]) {
      const wireRepair = { do: 'network' };
      const marks = draw(slow, 8, true, { bounds, texts, wireRepair, canCut: true });
      expect(find(marks, 'fast-wires').handle.action).toEqual(wireRepair);
      expect(getText(find(marks, 'count e1'))).toContain('5');
    }
  const listPressable = (isPlain: boolean) =>
    draw(slow, 3.3, isPlain).filter(({ key, target }) => key.startsWith('flight/') && target);
  expect(listPressable(true)).not.toEqual([]);
  expect(listPressable(false)).not.toEqual([]);
});
