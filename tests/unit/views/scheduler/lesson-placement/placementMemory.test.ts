/** A node's memory as the kubelet and the scheduler count it, drawn from given data. */

import { expect, test } from 'vitest';
import type { PlacementContext } from '../../../../../src/views/scheduler/lesson-placement/placementContext';
import { layoutMemory } from '../../../../../src/views/scheduler/lesson-placement/placementMemory';
import { texts } from '../../../../../src/views/scheduler/lesson-placement/placementTexts';
import { area, containsArea } from '../../../../../src/viz/geometry';
import { getMark, readStyles, readText } from '../../../../support/drawnMarks';

const MIB = 2 ** 20;

function createPod(name: string, requestedMib: number, status: object = { phase: 'Running' }) {
  return {
    id: name,
    createdAt: 0,
    countdown: null,
    requests: { memory: requestedMib * MIB },
    pod: { metadata: { name, uid: name }, spec: { nodeName: 'n1' }, status },
  };
}

/** The node has 1000 Mi. The kubelet evicts above 900 Mi, and 800 Mi are allocatable. */
function draw(
  pods: readonly ReturnType<typeof createPod>[],
  usedByPod: Record<string, number> = {},
) {
  const node = {
    id: 'node/n1',
    name: 'n1',
    node: { spec: {} },
    requested: {},
    allocatable: { memory: 800 * MIB },
    memory: { capacityBytes: 1_000 * MIB, thresholdBytes: 100 * MIB, usedByPod },
  };
  const context = {
    nodes: [node],
    pods,
    kubelets: [],
    labels: texts.en,
    show: new Set(['memory']),
    allLayers: new Set(['memory']),
    lang: 'en',
    isNarrow: false,
    subject: null,
    podGroups: [],
    podNames: new Map(),
    instant: { objects: new Map() },
  } as unknown as PlacementContext;
  return layoutMemory(context, area(0, 0, 620, 390));
}

const EVICTED = {
  phase: 'Failed',
  conditions: [{ type: 'DisruptionTarget', reason: 'TerminationByKubelet' }],
};

test('the kubelet adds up usage and the scheduler requests, both without ended pods', () => {
  const marks = draw([createPod('a', 100), createPod('b', 200), createPod('c', 400, EVICTED)], {
    a: 500 * MIB,
    b: 50 * MIB,
  });
  expect(
    ['sum-used', 'sum-requested', 'amounts-a', 'amounts-c'].map((key) => readText(marks, key)),
  ).toEqual([
    'kubelet: 550Mi used',
    'Scheduler: 300Mi requested',
    'uses 500Mi, requests 100Mi',
    'Evicted by the kubelet',
  ]);
  expect(getMark(marks, 'use-a').width).toBeCloseTo(10 * getMark(marks, 'use-b').width);
  expect(getMark(marks, 'request-c').parts).toEqual([]);
});

test.each([
  ['used', 0.9],
  ['requested', 0.8],
])('the limit of what is %s lies at %d of the capacity', (total, share) => {
  const marks = draw([]);
  const [bar, line] = [getMark(marks, `all-${total}`), getMark(marks, `line-${total}`)];
  expect((line.x + line.width / 2 - bar.x) / bar.width).toBeCloseTo(share);
});

test('the eviction threshold turns red only once it is exceeded', () => {
  const isRed = (usedMib: number) =>
    readStyles(draw([createPod('a', 0)], { a: usedMib * MIB }), 'limit-used').includes('no');
  expect([isRed(900), isRed(901)]).toEqual([false, true]);
});

test('an ended pod gives up its row only if there are more than four pods', () => {
  const pods = [
    createPod('a', 1),
    createPod('b', 1, EVICTED),
    createPod('c', 1, EVICTED),
    createPod('d', 1),
    createPod('e', 1),
  ];
  const rows = draw(pods)
    .map(({ key }) => key)
    .filter((key) => key.startsWith('amounts-'));
  expect(rows).toEqual(['amounts-a', 'amounts-c', 'amounts-d', 'amounts-e']);
});

test('a pod that waits is in the queue with its request, and counts for neither total', () => {
  const pending = createPod('b', 200, { phase: 'Pending' });
  const waiting = { ...pending, pod: { ...pending.pod, spec: { nodeName: '' } } };
  const marks = draw([createPod('a', 100), waiting]);
  expect(readText(marks, 'sum-requested')).toBe('Scheduler: 100Mi requested');
  expect(containsArea(getMark(marks, 'queue'), getMark(marks, 'b'))).toBe(true);
  expect(readText(marks, 'b')).toBe('b 200Mi Priority 0');
  expect(getMark(marks, 'amounts-a').y).toBeGreaterThan(getMark(marks, 'all-requested').y);
});

test.each([
  [250, 0.5],
  [900, 1],
])(
  "a usage of %i Mi fills %d of its bar, which holds at least half the node's memory",
  (used, share) => {
    const marks = draw([createPod('a', 100)], { a: used * MIB });
    expect(getMark(marks, 'use-a').width / getMark(marks, 'request-a').width).toBeCloseTo(share);
  },
);
