// @vitest-environment happy-dom
/** Among several apps, a pod keeps its app's name and has its own color. */

import { afterEach, expect, test } from 'vitest';
import { layoutPods } from '../../../../src/views/map/layoutPods';
import { useDistinctTones } from '../../../../src/views/map/useDistinctTones';
import { layoutSmallPods } from '../../../../src/views/scheduler/node-columns/smallPods';
import { area } from '../../../../src/viz/geometry';
import { assignWorkloadTones, getWorkloadTone } from '../../../../src/viz/kit/describePods';
import type { PodItem } from '../../../../src/viz/kit/pod';
import type { Mark } from '../../../../src/viz/marks';
import { findMarkProblems } from '../../../support/geometry';
import { renderHook } from '../../../support/renderAlone';

const APPS = ['front', 'basket', 'recommendations', 'payments', 'mail'];
const PODS = APPS.map(
  (workload): PodItem => ({
    id: `pod/${workload}`,
    workload,
    suffix: '4c',
    tone: 'w0',
    state: workload === 'basket' ? 'failing' : 'ready',
  }),
);

const listTexts = (marks: readonly Mark[]) =>
  marks.flatMap(({ texts = [] }) => texts.map(({ text }) => text));

afterEach(() => assignWorkloadTones([]));

test.each([
  [110, ['front', 'basket', expect.stringMatching(/^recom.*…$/), 'payments', 'mail']],
  [40, ['basket', 'mail', '+3']],
  [20, ['basket', '+4']],
])(
  'a machine that is %i high names pods, the failing one first, and counts the rest',
  (height, texts) => {
    const box = area(0, 0, 100, height);
    const marks = layoutPods(PODS, box, { prefersNames: true, apps: APPS });
    expect(listTexts(marks)).toEqual(texts);
    expect(findMarkProblems({ ...box, marks })).toEqual([]);
  },
);

test("so does a node in the scheduler's picture", () => {
  const blocks = PODS.map(({ workload, state }) => ({
    name: `${workload}-0`,
    milliCpu: 100,
    state,
    label: '',
    notes: [],
  }));
  const marks = layoutSmallPods(blocks, area(0, 0, 120, 44), 0, { listsApps: true });
  expect(listTexts(marks)).toEqual(['basket', 'mail', '+3']);
});

test('assigned colors repeat only once the palette is used up, and can be taken back', () => {
  const names = Array.from({ length: 12 }, (_, i) => 'a'.repeat(i + 1));
  const byName = names.map(getWorkloadTone);
  assignWorkloadTones(names);
  for (const half of [names.slice(0, 6), names.slice(6)])
    expect(new Set(half.map(getWorkloadTone)).size).toBe(6);
  assignWorkloadTones([]);
  expect(names.map(getWorkloadTone)).toEqual(byName);
});

test('of two apps whose names give one color, the older keeps it, until another run opens', () => {
  const deployment = (name: string, year: string) =>
    [name, { kind: 'workload', type: 'Deployment', id: name, name, createdAt: year }] as const;
  const [db, shop] = [deployment('db', '2026'), deployment('shop', '2025')];
  const getTones = () => ['shop', 'db'].map(getWorkloadTone);
  expect(getTones()).toEqual(['w1', 'w1']);
  const { update } = renderHook(({ apps, run }) => useDistinctTones(new Map(apps), run), {
    apps: [db, shop],
    run: 1,
  });
  expect(getTones()).toEqual(['w1', 'w0']);
  update({ apps: [db], run: 1 });
  expect(getWorkloadTone('db')).toBe('w0');
  update({ apps: [db], run: 2 });
  expect(getWorkloadTone('db')).toBe('w1');
});
