/** The stages and the nodes' lanes in the picture of a scheduling attempt, from given results. */

import { describe, expect, test } from 'vitest';
import {
  type MatrixView,
  packList,
} from '../../../../../src/sim/cluster/inspection/scheduler/matrixView';
import {
  type Decision,
  describeStages,
  listLanes,
} from '../../../../../src/views/scheduler/decision/describeAttempt';
import { type Lane, layoutLane } from '../../../../../src/views/scheduler/decision/lanes';
import {
  type DecisionInput,
  layoutDecision,
} from '../../../../../src/views/scheduler/decision/layoutDecision';
import { describeScoreStage } from '../../../../../src/views/scheduler/decision/stages';
import { area, areasOverlap, containsArea } from '../../../../../src/viz/geometry';
import { getMark, hasMark, readText } from '../../../../support/drawnMarks';
import { pod, spec } from '../../../../support/kubeObjects';

const WEIGHTS = { A: 1, B: 2, C: 1 };

/** A feasible node, with each plugin's score before it is weighted. */
function createRow(name: string, scores: typeof WEIGHTS) {
  const plugins = (['A', 'B', 'C'] as const).map((plugin) => ({
    plugin,
    weight: WEIGHTS[plugin],
    score: scores[plugin],
  }));
  const total = plugins.reduce((sum, { weight, score }) => sum + weight * score, 0);
  return { name, wasAsked: true, refusals: [], score: { node: name, plugins, total } };
}

const BEST = createRow('n1', { A: 50, B: 40, C: 100 });
const RUNNER_UP = createRow('n2', { A: 60, B: 20, C: 100 });

function createMatrix(rows: readonly object[], fields: object = {}): MatrixView {
  return {
    rows: packList(rows),
    order: new Uint32Array(rows.length),
    evaluated: rows.length,
    feasible: rows.length,
    node: 'n1',
    tied: ['n1'],
    groups: [],
    uniformPlugins: ['C'],
    refused: null,
    preemption: null,
    ...fields,
  } as unknown as MatrixView;
}

test.each([
  [{}, { name: 'Score', state: 'done', lines: ['n1 wins by 30', 'B +40'] }],
  [
    { tied: ['n1', 'n2'] },
    { name: 'Score', state: 'done', lines: ['2 nodes tie', 'Random pick: n1'] },
  ],
  [{ error: 'broken' }, { name: 'Score', state: 'failed', lines: ['SchedulerError'] }],
  [{ feasible: 0 }, { name: 'PostFilter', state: 'failed', lines: ['Preempts no pod'] }],
  [
    { feasible: 0, preemption: { node: 'n2', victims: [{ metadata: { name: 'batch' } }] } },
    { name: 'PostFilter', state: 'done', lines: ['Preempts on n2', 'batch'] },
  ],
])('the stage after Filter, with %j', (fields, stage) => {
  expect(describeScoreStage(createMatrix([BEST, RUNNER_UP], fields), 'en')).toEqual(stage);
});

test.each([
  { chosen: 'n1', nodeName: 'n1', isBinding: false, state: 'done', line: 'Bound to n1' },
  { chosen: 'n1', nodeName: '', isBinding: true, state: 'active', line: 'Binding to n1' },
  { chosen: 'n1', nodeName: '', isBinding: false, state: 'failed', line: 'Not bound to n1' },
  { chosen: '', nodeName: '', isBinding: false, state: 'ahead', line: 'The pod stays Pending' },
  { chosen: '', nodeName: 'n2', isBinding: false, state: 'ahead', line: 'Bound later, to n2' },
])('Bind says "$line"', ({ chosen, nodeName, isBinding, state, line }) => {
  const attempt = { event: 1, at: 0 };
  const board = { pod: { spec: { nodeName } }, attempts: [attempt], isBinding };
  const matrix = createMatrix([BEST, RUNNER_UP], { node: chosen });
  const decision = { board, attempt, matrix, lang: 'en' } as unknown as Decision;
  expect(describeStages(decision).at(-1)).toEqual({ name: 'Bind', state, lines: [line] });
});

test.each([
  [3, ['A 50', 'B 80', 'Same for all 100']],
  [2, ['B 80', 'Others 150']],
])('with room for %i terms, the weighted points are %j', (maxTerms, expected) => {
  const [winner] = listLanes(createMatrix([BEST, RUNNER_UP]), { maxLanes: 6, maxTerms }, 'en');
  const terms = winner?.terms ?? [];
  expect(terms.slice(0, -1).map(({ name, points }) => `${name} ${points}`)).toEqual(expected);
  expect(terms.at(-1)).toMatchObject({ points: 230, isTotal: true });
});

test("a plugin's bar is its share of 100, and a total's its share of the best total", () => {
  const lanes = listLanes(createMatrix([BEST, RUNNER_UP]), { maxLanes: 6, maxTerms: 3 }, 'en');
  expect(lanes.map(({ isWinner }) => isWinner)).toEqual([true, false]);
  expect(lanes[1]?.terms?.map(({ fraction }) => fraction)).toEqual([0.6, 0.2, 1, 200 / 230]);
});

test.each([
  [6, [1, 1, 1, 1, 1, 1]],
  [7, [1, 1, 1, 1, 3]],
])('%i feasible nodes share six lanes as %j', (nodeCount, counts) => {
  const rows = Array.from({ length: nodeCount }, (_, i) =>
    createRow(`n${i + 1}`, { A: 90 - i, B: 0, C: 0 }),
  );
  expect(
    listLanes(createMatrix(rows), { maxLanes: 6, maxTerms: 3 }, 'en').map(({ count }) => count),
  ).toEqual(counts);
});

test('terms read as a sum in columns, and have their names when stacked', () => {
  const terms = [
    { id: 'a', name: 'A', points: 50, fraction: 0.5 },
    { id: 'b', name: 'B', points: 80, fraction: 0.4 },
    { id: 'total', name: 'Total', points: 130, fraction: 1, isTotal: true },
  ];
  const lane: Lane = { id: 'n1', icon: 'check', tone: 'scheduler', title: '', detail: '', terms };
  const draw = (isStacked: boolean) =>
    layoutLane(lane, area(50, 0, 400, 100), {
      from: { x: 0, y: 0 },
      isNarrow: isStacked,
      isStacked,
    });
  const [columns, stack] = [draw(false), draw(true)];
  expect(terms.map(({ id }) => readText(columns, id))).toEqual(['50', '+ 80', '= 130']);
  expect(terms.map(({ id }) => readText(stack, id))).toEqual(['A 50', 'B 80', 'Total 130']);
  expect(getMark(columns, 'b').y).toBe(getMark(columns, 'a').y);
  expect(getMark(stack, 'b').y).toBeGreaterThan(getMark(stack, 'a').y);
});

describe('the whole picture', () => {
  const ATTEMPT = { event: 1, at: 0 };
  const POD_KEY = 'pod/default/web';

  function draw(podSpec: object | null, fields: object = {}) {
    const board = {
      pod: podSpec && pod('web', spec({ nodeName: '', ...podSpec })),
      attempts: [ATTEMPT],
      choices: { first: [] },
      unowned: { first: [] },
      queues: [],
      hasScheduler: true,
      isSchedulerWorking: true,
    };
    const defaults = { matrix: null, nodeNames: ['n1', 'n2'], lang: 'en', width: 900, height: 400 };
    return layoutDecision({ board, ...defaults, ...fields } as unknown as DecisionInput);
  }

  function drawAttempt(podSpec: object, size: object = {}) {
    const usage = { requested: { cpu: 1_000 }, allocatable: { cpu: 4_000 } };
    const rows = [BEST, RUNNER_UP].map((row) => ({ ...row, ...usage }));
    const matrix = createMatrix(rows, { requests: { cpu: 500 } });
    return draw(podSpec, { attempt: ATTEMPT, matrix, ...size });
  }

  test('has a bound pod inside its node, whose CPU then includes it', () => {
    const { marks } = drawAttempt({ nodeName: 'n1' });
    expect(containsArea(getMark(marks, 'node/n1'), getMark(marks, POD_KEY))).toBe(true);
    expect(readText(marks, 'slot')).toBe('web');
    expect(readText(marks, 'node/n1')).toBe('n1 1.5/4 CPU');
    expect(readText(marks, 'node/n2')).toBe('n2 1/4 CPU');
  });

  test('keeps a pod outside the nodes until it is bound, and outlines the winner', () => {
    const { marks } = drawAttempt({});
    const [winner, other] = [getMark(marks, 'node/n1'), getMark(marks, 'node/n2')];
    expect(areasOverlap(winner, getMark(marks, POD_KEY))).toBe(false);
    expect(areasOverlap(winner, other)).toBe(false);
    expect(hasMark(marks, 'slot')).toBe(false);
    expect(readText(marks, 'node/n1')).toBe('n1 1/4 CPU');
    expect(winner.body?.strokeWidth).toBeGreaterThan(other.body?.strokeWidth ?? 0);
  });

  test('has headings above the terms if it is wide, and the pod above the nodes if narrow', () => {
    const wide = drawAttempt({});
    const heading = getMark(wide.marks, 'heading B');
    expect(heading.y + heading.height).toBeLessThanOrEqual(getMark(wide.marks, 'points-B-n1').y);
    expect(wide.height).toBe(400);

    const { marks, height } = drawAttempt({}, { width: 360, height: 200 });
    const lastNode = getMark(marks, 'node/n2');
    expect(hasMark(marks, 'heading B')).toBe(false);
    expect(readText(marks, 'node/n1')).toBe('n1');
    expect(getMark(marks, 'asks').y).toBeLessThan(getMark(marks, 'node/n1').y);
    expect(height).toBeGreaterThanOrEqual(lastNode.y + lastNode.height);
  });

  test('groups the untried nodes that have no room in the last of six lanes', () => {
    const nodeNames = Array.from({ length: 9 }, (_, i) => `n${i + 1}`);
    const { marks } = draw({}, { nodeNames, width: 360 });
    expect(marks.filter(({ key }) => key.startsWith('node/'))).toHaveLength(5);
    expect(readText(marks, 'group n6')).toBe('4 nodes');
  });

  test('draws no lanes for a pod that named its node, and lists that node first', () => {
    const countLanes = (podSpec: object) =>
      draw(podSpec).marks.filter(({ texts }) => texts?.[0]?.text === '?').length;
    expect([countLanes({}), countLanes({ nodeName: 'n2' })]).toEqual([2, 0]);
    const keys = draw({ nodeName: 'n2' }).marks.map(({ key }) => key);
    expect(keys.filter((key) => key.startsWith('node/'))).toEqual(['node/n2', 'node/n1']);
  });

  test("lists the pod's requirements, or says that there are none, or that there is no pod", () => {
    const { marks } = draw({ nodeSelector: { disk: 'ssd' } });
    expect(readText(marks, 'asks')).toBe('Asks for');
    expect(getMark(marks, 'needs disk: ssd').target?.label).toContain('NodeAffinity');
    expect(readText(draw({}).marks, 'asks')).toBe('No requests or rules');
    expect(readText(draw(null).marks, 'slot')).toBe('No pod yet');
    expect(hasMark(draw(null).marks, 'asks')).toBe(false);
  });
});
