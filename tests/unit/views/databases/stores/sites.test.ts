/** The stores above each other, across two sites. */

import { expect, test } from 'vitest';
import { databaseStoresNarrator } from '../../../../../src/explain/captions/databases/stores/narrator';
import { observeWorld } from '../../../../../src/sim/cluster/assembly/observer';
import { listEvidence } from '../../../../../src/sim/databases/measure/evidence';
import { layoutDatabaseStores } from '../../../../../src/views/databases/stores/layoutDatabaseStores';
import { area } from '../../../../../src/viz/geometry';
import { listCaptions, runTouches } from '../../../../support/captions';
import { getMark } from '../../../../support/drawnMarks';
import { findMarkProblems } from '../../../../support/geometry';
import { CUT, HEAL, moveAway, READ, write } from '../../../../support/storeTouches';
import { readScenarioFile } from '../../../../support/testApp';
import { getText } from '../../etcd/marks';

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

function draw(seconds: number, options: Partial<Parameters<typeof layoutDatabaseStores>[0]> = {}) {
  const at = seconds * 1e6;
  const world = history.worldAt(history.getEventCountAt(at));
  const objects = observeWorld(world, at, (id) => history.event(id), history.runContext);
  const size = { width: 969, height: 396 };
  return layoutDatabaseStores({
    instant: { at, objects },
    size,
    variant: 'study',
    lang: 'en',
    ...options,
  }).marks;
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
    'saved: 11 · 2 ms',
    'no answer · 5 s',
    'saved: 11 · <1 ms',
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
  [528, 272, 'article', 12],
  [397, 252, 'article', 11],
] as const)(
  '%d by %d (%s) has no overlap, and no text under %d px',
  (width, height, variant, least) => {
    for (const lang of ['en', 'ko'] as const)
      for (const seconds of [3, 4, 10]) {
        const marks = draw(seconds, { size: { width, height }, variant, lang });
        // Handles cover the clients and the name of the second site.
        const visible = marks.filter(({ key }) => !/\/u\d$|^site 1$/.test(key));
        expect.soft(findMarkProblems({ ...area(0, 0, width, height), marks: visible })).toEqual([]);
        const texts = visible.flatMap((mark) => mark.texts ?? []);
        expect
          .soft(texts.filter(({ size, text }) => size < least || text.includes('…')))
          .toEqual([]);
      }
  },
);

const healed = runTouches(
  'try-partition',
  [
    [3, CUT],
    [3.2, write(11)],
    [3.5, READ],
    [9, HEAL],
  ],
  20,
);
const captions = listCaptions(databaseStoresNarrator, healed);
const PHONE = { width: 374, height: 384 };

/** Draws the healed run as the panel does, and lists the texts of the marks whose key matches. */
function listTexts(seconds: number, key: RegExp, size = PHONE): string[] {
  const at = seconds * 1e6;
  const eventCount = healed.getEventCountAt(at);
  const world = healed.worldAt(eventCount);
  const objects = observeWorld(world, at, (id) => healed.event(id), healed.runContext);
  const caption = captions.findLast((candidate) => candidate.at <= at);
  const { marks } = layoutDatabaseStores({
    instant: { at, objects },
    size,
    variant: 'study',
    lang: 'en',
    shownCaption: caption ? { caption, progress: 1 } : null,
    evidence: listEvidence({ history: healed, world, at, eventCount }, [3_500_000]),
    resultsFrom: 3_100_000,
  });
  return marks
    .filter((mark) => key.test(mark.key))
    .map((mark) => getText(mark).replaceAll('\u00a0', ' '));
}

test('the write that prepares the picture shows no result', () => {
  expect(listTexts(3, / result$/)).toEqual([]);
  expect(listTexts(3.4, / result$/)).toHaveLength(2);
});

test.each([PHONE, { width: 969, height: 396 }, { width: 592, height: 230 }])(
  'lost messages, the hint and the catching up stay in view at $width px',
  (size) => {
    expect.soft(listTexts(3.2022, /^flight/, size)).toEqual(['price=11', 'price=11']);
    expect
      .soft(listTexts(8.9, /^flight| hint$/, size).sort())
      .toEqual(['hint: 11', 'latest?', 'price=11', 'price=11']);
    expect
      .soft(listTexts(10, /^flight| hint$| caught up$/, size))
      .toEqual(['caught up after 50 ms', 'hint: 11']);
    expect
      .soft(listTexts(20, / hint$|n3 caught up$/, size))
      .toEqual(['caught up after 50 ms', 'caught up after 6.2 s']);
  },
);

test('a phone names the leader, and each verdict from when it is shown until healing', () => {
  expect(listTexts(3, /n\d title$/)).toEqual(['leader']);
  expect(listTexts(4, / note$/)).toEqual(['n3 cannot reach a majority', 'kept Availability (PA)']);
  expect(listTexts(8.9, / note$/)).toEqual(['kept Consistency (PC)', 'kept Availability (PA)']);
  expect(listTexts(10, / note$/).join()).not.toContain('kept');
});

test('sites need two regions', () => {
  const source = readScenarioFile('try-partition').replace('[n1, n2], [n3]', '[n1, n2, n3]');
  expect(() => runTouches(source, [], 5)).toThrow('sites need exactly two regions');
});

test.each(['en', 'ko'])('each store is a group, and no two buttons share a name in %s', (lang) => {
  const marks = draw(8.9, { lang });
  const names = marks.flatMap(({ handle, target }) =>
    target?.isPointerOnly ? [] : ((handle ?? target)?.label ?? []),
  );
  expect(names).toEqual([...new Set(names)]);
  expect(getMark(marks, 'write').group).toBe('etcd');
  expect(getMark(marks, 'read/cassandra').group).toContain('Cassandra');
  expect(getMark(marks, 'cut/sites').group).toBeUndefined();
});

test('the latency on a wire is plain text, which offers no press', () => {
  const labels = draw(3).filter(({ key }) => key.endsWith(' distance'));
  expect(labels.map(({ texts, target, body }) => [texts?.[0]?.text, target, body?.stroke])).toEqual(
    Array(2).fill(['10\u00a0ms', undefined, undefined]),
  );
});
