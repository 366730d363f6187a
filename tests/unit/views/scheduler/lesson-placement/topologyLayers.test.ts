import { describe, expect, test } from 'vitest';
import { layoutPlacement } from '../../../../../src/views/scheduler/lesson-placement/placementLayout';
import { area, containsArea } from '../../../../../src/viz/geometry';
import type { Mark } from '../../../../../src/viz/marks';
import { getMark, hasMark, readText, readTone } from '../../../../support/drawnMarks';

const WEB = { matchLabels: { app: 'web' } };

interface Case {
  /** Of the waiting pod, and of its Deployment's template. */
  readonly spec?: object;
  /** The pods on n0, which is tainted, n1 and n2. */
  readonly counts?: readonly number[];
  readonly racks?: string;
  readonly isJudged?: boolean;
  /** The nodes' results in the waiting pod's last attempt. */
  readonly results?: readonly object[];
  readonly view?: object;
  /** Of the placed pods. */
  readonly placedSpec?: object;
  /** The creation revisions of further waiting pods, which are named in this order. */
  readonly arrivals?: readonly number[];
}

function draw(
  layers: string,
  {
    spec,
    counts = [1, 0, 0],
    racks = 'abc',
    isJudged = true,
    results = [],
    view = {},
    placedSpec,
    arrivals = [],
  }: Case,
) {
  const createPod = (name: string, fields?: object) => ({
    id: `pod/default/${name}`,
    requests: { cpu: 1_000 },
    countdown: null,
    events: [],
    pod: {
      metadata: {
        name,
        uid: name,
        namespace: 'default',
        labels: WEB.matchLabels,
        annotations: { 'orrery/target-latency-ms': '2' },
      },
      spec: { containers: [], ...fields },
      status: {},
    },
  });
  const waiting = createPod('web', spec);
  const review = isJudged ? { pod: waiting.pod, node: '', nodes: results, messageParts: [] } : null;
  const placement = {
    kind: 'placement',
    nodes: counts.map((_, i) => ({
      id: `node/n${i}`,
      name: `n${i}`,
      allocatable: { cpu: 4_000 },
      requested: {},
      node: {
        metadata: { labels: { rack: racks[i] } },
        spec: { taints: i === 0 ? [{ key: 'old', effect: 'NoSchedule' }] : [] },
        status: {},
      },
    })),
    pods: [
      ...counts.flatMap((length, i) =>
        Array.from({ length }, (_, j) =>
          createPod(`web-${i}${j}`, { ...placedSpec, nodeName: `n${i}` }),
        ),
      ),
      { ...waiting, isNew: true, review, createRevision: 1 },
      ...arrivals.map((createRevision, i) => ({
        ...createPod(`web-${i}`),
        isNew: true,
        createRevision,
      })),
    ],
    deployments: [{ metadata: { name: 'web' }, spec: { template: waiting.pod } }],
  };
  const show = new Set(['nodes', 'pods', 'waiting', 'controls', ...layers.split(' ')]);
  const instant = { at: 0, objects: new Map(Object.entries({ placement, view })) };
  return layoutPlacement({
    instant,
    bounds: area(0, 0, 600, 340),
    show,
    allLayers: show,
    selection: null,
    lang: 'en',
  });
}

describe('areas', () => {
  const avoid = (term?: object) => ({
    affinity: {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: 'rack', labelSelector: WEB, ...term },
        ],
      },
    },
  });
  const listEnclosed = (marks: readonly Mark[]) =>
    marks
      .filter(({ key }) => key.startsWith('outline-area'))
      .map((outline) =>
        [0, 1, 2].filter((i) => containsArea(outline, getMark(marks, `node/n${i}`))),
      );

  test.each([
    ['the node of a selected pod', {}, [[0]]],
    ['an empty node of the same domain', { racks: 'aab' }, [[0, 1]]],
    ['no stranger between two nodes', { racks: 'aba' }, [[0], [2]]],
    ['no node without the label', { racks: '' }, []],
    ['no pod of another namespace', { spec: avoid({ namespaces: ['other'] }) }, []],
    [
      'no pod of another app',
      { spec: avoid({ labelSelector: { matchLabels: { app: 'db' } } }) },
      [],
    ],
    [
      'the domain of a pod whose own rule repels the new one',
      { spec: {}, placedSpec: avoid(), racks: 'aab' },
      [[0, 1]],
    ],
    [
      'no pod whose rule is about another app',
      { spec: {}, placedSpec: avoid({ labelSelector: { matchLabels: { app: 'db' } } }) },
      [],
    ],
    ['nothing before the run', { isJudged: false }, []],
  ])('enclose %s', (_, change, expected) => {
    expect(listEnclosed(draw('areas', { spec: avoid(), ...change }))).toEqual(expected);
  });
});

test.each([
  [[2, 1, 1], true],
  [[2, 0, 1], false],
  [[1, 1, 1], false],
])('a verdict of skew 3 − 1 beside the counts %j is drawn: %s', (counts, isDrawn) => {
  const rule = { maxSkew: 1, topologyKey: 'rack', whenUnsatisfiable: 'DoNotSchedule' };
  const spec = { topologySpreadConstraints: [{ ...rule, labelSelector: WEB }] };
  const operands = [{ domain: 'rack=a', count: 3, least: 1, maxSkew: 1 }];
  const results = [
    { name: 'n0', labels: {}, refusals: [{ plugin: 'PodTopologySpread', reasons: [], operands }] },
  ];
  const marks = draw('spread counts verdicts', { spec, counts, results });
  expect(marks.some(({ key }) => key.startsWith('verdict/'))).toBe(isDrawn);
});

test('pods of one second wait in the order of their creation, not of their names', () => {
  const marks = draw('', { arrivals: [9, 7, 8] });
  const queue = ['web-0', 'web-1', 'web-2'].sort(
    (a, b) => getMark(marks, a).x - getMark(marks, b).x,
  );
  expect(queue).toEqual(['web-1', 'web-2', 'web-0']);
});

test('only pods that share a node are outlined in red', () => {
  const marks = draw('together', { counts: [1, 2, 0] });
  const outlines = marks.filter(({ key }) => key.startsWith('outline-together'));
  expect(outlines.map(({ key }) => key)).toEqual(['outline-together-n1']);
  for (const pod of ['web-10', 'web-11'])
    expect(containsArea(outlines[0], getMark(marks, pod))).toBe(true);
  expect(readText(marks, 'together-n1-2')).toBe('2 on one node');
  expect(readTone(marks, 'together-n1-2')).toBe('fail');
});

describe('the ceiling', () => {
  const drawSpread = (rule: object, racks = 'abc') => {
    const base = {
      topologyKey: 'rack',
      labelSelector: WEB,
      maxSkew: 1,
      whenUnsatisfiable: 'DoNotSchedule',
    };
    const spec = { topologySpreadConstraints: [{ ...base, ...rule }] };
    return draw('spread ceiling', { spec, counts: [1, 2, 4], racks });
  };

  test.each([
    [{}, 2],
    [{ maxSkew: 3 }, 4],
    [{ nodeTaintsPolicy: 'Honor' }, 3],
    [{ minDomains: 4 }, 1],
  ])('with %o is %i pods high', (rule, height) => {
    const marks = drawSpread(rule);
    const below = marks.filter(
      ({ target, y }) =>
        target?.entity.startsWith('pod/default/web-2') &&
        y > getMark(marks, `ceiling-line ${height}`).y,
    );
    expect(below).toHaveLength(height);
    expect(readText(marks, `ceiling ${height}`)).toContain(`= ${height}`);
    // The highest stack has four pods. Above it, the label is tied to a lower line.
    expect(hasMark(marks, `ceiling-stem ${height}`)).toBe(height < 4);
  });

  test('has no line if it is not enforced, or if a domain has several piles', () => {
    for (const marks of [
      drawSpread({ whenUnsatisfiable: 'ScheduleAnyway' }),
      drawSpread({}, 'aab'),
    ])
      expect(marks.filter(({ key }) => key.startsWith('ceiling-line'))).toEqual([]);
  });
});

test.each([
  [1_000, 'ok'],
  [2_000, 'ok'],
  [40_000, 'fail'],
])('a round trip of %i µs has the scale of its target, and the tone %s', (took, tone) => {
  const pods = [{ id: 'pod/default/web', answer: { peer: 'default/cache', took } }];
  const marks = draw('talk', { view: { kind: 'kubelet', name: 'n1', pods } });
  const [bar, line] = [getMark(marks, 'latency-bar'), getMark(marks, 'latency-line')];
  expect(bar.width / (line.x + line.width / 2 - bar.x)).toBeCloseTo(took / 2_000);
  expect(containsArea(getMark(marks, 'latency'), bar)).toBe(true);
  expect(readTone(marks, 'latency-bar')).toBe(tone);
});

test.each(['packer', 'paker'])('a pod that names %s waits in that box', (schedulerName) => {
  const view = { kind: 'scheduler', strategies: { packer: 'MostAllocated' } };
  const marks = draw('schedulers', { spec: { schedulerName }, view });
  expect(containsArea(getMark(marks, `desk-${schedulerName}`), getMark(marks, 'web'))).toBe(true);
  expect(readText(marks, `desk-${schedulerName}`).includes('Does not exist')).toBe(
    schedulerName !== 'packer',
  );
});
