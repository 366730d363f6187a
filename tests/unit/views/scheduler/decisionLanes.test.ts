/** The stages and the nodes' lanes in the picture of a scheduling attempt, from given results. */

import { expect, test } from 'vitest';
import { type MatrixView, packList } from '../../../../src/sim/scheduler/matrixView';
import {
  type Decision,
  describeStages,
  listLanes,
} from '../../../../src/views/scheduler/decision/describeAttempt';
import { type Lane, layoutLane } from '../../../../src/views/scheduler/decision/lanes';
import { describeScoreStage } from '../../../../src/views/scheduler/decision/stages';
import { area } from '../../../../src/viz/geometry';
import { getMark, readText } from '../../../support/drawnMarks';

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
