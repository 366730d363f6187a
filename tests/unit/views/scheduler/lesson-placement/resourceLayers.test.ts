/** With the sentence covered, these layers must say why a try was lost. */

import { describe, expect, test } from 'vitest';
import { layoutLimitGauge } from '../../../../../src/views/scheduler/lesson-placement/limitGauge';
import { layoutPlacement } from '../../../../../src/views/scheduler/lesson-placement/placementLayout';
import { sumResource } from '../../../../../src/views/scheduler/lesson-placement/submittedPod';
import { area, containsArea } from '../../../../../src/viz/geometry';
import type { Mark } from '../../../../../src/viz/marks';
import { runExperiment } from '../../../../../src/worker/experiments/experimentRun';
import { ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { readButtonLesson } from '../../../../support/buttonLessons';
import { getMark, hasMark, readStyles, readText, readTone } from '../../../../support/drawnMarks';
import { SHIPPED } from '../../../scenario/shipped/shipped';

const PHONE = area(0, 0, 358, 280);

/** Returns a function that plays the named values, and draws the first and the last picture. */
function createPlayer(id: string, scenario = SHIPPED.find((lesson) => lesson.id === id)) {
  const input = { scenario, seed: scenario.seed, actions: [] };
  const lessonStep = scenario.lesson.findIndex(({ experiment }) => experiment);
  const { controls, show: layers, outcomes } = scenario.lesson[lessonStep].experiment;
  const show = new Set(layers);
  return async (...names: string[]) => {
    const setting = controls.map(({ values }, i) =>
      values.findIndex(({ name }) => name === names[i]),
    );
    const result = await runExperiment(input, { lessonStep, setting });
    if ('problem' in result) expect.fail(result.problem);
    const film = new ScenePlayback(result.scene, 1);
    const [setup, marks] = [0, Number.POSITIVE_INFINITY].map((millis) =>
      layoutPlacement({
        instant: film.getFrame(millis),
        bounds: PHONE,
        show,
        allLayers: show,
        selection: null,
        lang: 'en',
      }),
    );
    // Only zone-spread starts with a failure, its outage.
    if (id !== 'zone-spread')
      expect(setup.filter(({ className }) => className.includes('tone-fail'))).toEqual([]);
    return { setup, marks, sentence: outcomes[result.outcome].text.en };
  };
}

const findHatch = (marks: readonly Mark[], resource: string) =>
  marks.find(({ key }) => key.startsWith(`hatch-${resource} `));

describe('limits', () => {
  const play = createPlayer('requests-limits');

  test('a throttled pod is full up to its limit, and hatched from there to its demand', async () => {
    const { setup, marks } = await play('500m', '500m', '768Mi');
    expect(readText(setup, 'limit-cpu')).toBe('limit 0.5');
    expect(readText(setup, 'needs-cpu')).toBe('needs 1.5');
    expect(readText(setup, 'needs-memory')).toBe('needs 500Mi');
    expect(readText(marks, 'qos')).toBe('QoS: Guaranteed');
    expect(readText(marks, 'needs-cpu')).toBe('needs 1.5');
    expect(findHatch(marks, 'cpu').height).toBeCloseTo(2 * getMark(marks, 'used-cpu').height);
    expect(readText(marks, 'uses-memory')).toBe('uses 500Mi');
    expect(findHatch(marks, 'memory')).toBeUndefined();
    expect(readText(marks, 'users')).toBe('too slow');
    expect(containsArea(getMark(marks, 'node/node-1'), getMark(marks, 'pod/default/shop'))).toBe(
      true,
    );
  });

  test('a pod that borrows CPU uses more of the node than its block takes', async () => {
    const { marks } = await play('1000m', '2000m', '768Mi');
    const cpuHeight = getMark(marks, 'all-use').height / 4;
    expect(getMark(marks, 'use-shop').height / cpuHeight).toBeCloseTo(1.5);
    expect(getMark(marks, 'use-mysql').height / cpuHeight).toBeCloseTo(0.4);
    expect(getMark(marks, 'pod/default/shop').height).toBeLessThan(cpuHeight);
    expect(readText(marks, 'uses-cpu')).toBe('uses 1.5');
  });

  test('a killed pod shows the memory that it needed, and its restarts', async () => {
    const { marks } = await play('500m', '2000m', '256Mi');
    expect(readText(marks, 'needs-memory')).toBe('needs 500Mi');
    expect(readText(marks, 'shortage-memory')).toBe('OOMKilled');
    expect(readText(marks, 'enlarged')).toBe('shop 1 restart');
  });

  test('a request that does not fit stays in the queue, and is told what is free', async () => {
    const { marks } = await play('1500m', '2000m', '768Mi');
    expect(containsArea(getMark(marks, 'queue'), getMark(marks, 'pod/default/shop'))).toBe(true);
    expect(readVerdict(marks, 'node-1')).toBe('only 1 CPU free (fail)');
  });

  test('a request above its limit is red, beside the real rejection', async () => {
    const { marks } = await play('1000m', '500m', '768Mi');
    expect(readTone(marks, 'line-request-cpu')).toBe('fail');
    expect(readText(marks, 'rejection')).toContain('must be less than or equal to cpu limit');
  });

  test.each([0, 500, 9_000])(
    'with a limit of %i, 500m is no shortage and stays in bounds',
    (limit) => {
      const amounts = { capacity: 2_000, request: 500, limit, used: 500, needed: 500 };
      const marks = layoutLimitGauge({ resource: 'cpu', tone: 'w0', ...amounts }, PHONE, 'en');
      expect(hasMark(marks, 'shortage-cpu')).toBe(false);
      expect(hasMark(marks, 'limit-cpu')).toBe(limit > 0);
      expect(marks.filter((mark) => !containsArea(PHONE, mark))).toEqual([]);
    },
  );

  test('a pod that busy neighbors starve is hatched up to its demand, but not throttled', () => {
    const amounts = { capacity: 4_000, request: 1_000, limit: 2_000, used: 1_000, needed: 1_500 };
    const marks = layoutLimitGauge({ resource: 'cpu', tone: 'w0', ...amounts }, PHONE, 'en');
    expect(findHatch(marks, 'starved').height).toBeCloseTo(getMark(marks, 'used-cpu').height / 2);
    expect(readTone(marks, 'line-needs-cpu')).toBe('fail');
    expect(hasMark(marks, 'shortage-cpu')).toBe(false);
  });

  test('a request defaults to the limit, and one container without a limit lifts the pod’s', () => {
    const containers = [
      { name: 'a', resources: { limits: { cpu: '1' } } },
      { name: 'b', resources: { requests: { cpu: '200m' } } },
    ];
    expect(sumResource(containers, 'requests', 'cpu')).toBe(1_200);
    expect(sumResource(containers, 'limits', 'cpu')).toBe(0);
  });
});

/** `key` is a node's name, followed by a workload's if there are several. */
function readVerdict(marks: readonly Mark[], key: string): string {
  const mark = marks.find(({ target }) => target?.entity === `verdict/${key}`);
  return `${readText(marks, mark.key)} (${readTone(marks, mark.key)})`;
}

describe('capacity', () => {
  // This edition has an exact fit, and a node that lacks memory.
  const play = createPlayer('feasible', readButtonLesson('feasible'));

  test('the first pod takes the higher score, and the second is told what is left', async () => {
    const { marks } = await play('8', '16Gi', '50Gi');
    const readScore = (node: string) => Number(/\d+/.exec(readVerdict(marks, `${node}/cache`))[0]);
    expect(readScore('new-node')).toBeGreaterThan(readScore('node-c1'));
    expect(readVerdict(marks, 'new-node/train')).toBe('train: only 4 CPU free (fail)');
    expect(readTone(marks, 'memory/new-node')).toBe('muted');
  });

  test('requests and sizes are drawn before the run, and every shortage after it', async () => {
    const { setup, marks } = await play('6', '4Gi', '20Gi');
    const train = setup.find(({ target }) => target?.entity === 'pod/default/train');
    expect(readText(setup, train.key)).toBe('train 5 CPU 5Gi memory, 30Gi disk');
    expect(readText(setup, 'ephemeral-storage/new-node')).toBe('20Gi disk free');
    expect(readVerdict(marks, 'new-node/train')).toMatch(/^train: .*memory, disk \(fail\)$/);
    const gauges = ['memory/new-node', 'ephemeral-storage/new-node', 'ephemeral-storage/node-c1'];
    expect(gauges.map((key) => readTone(marks, key))).toEqual(['fail', 'fail', 'muted']);
    const isCpuRed = (node: string) => readStyles(marks, `node/${node}`).includes('no');
    expect(['new-node', 'node-c1'].map(isCpuRed)).toEqual([false, true]);
  });
});

test('a doubled disk has a bar twice as long', async () => {
  const play = createPlayer('feasible');
  const measureBar = async (resource: string) => {
    const { setup } = await play(resource, 'new-node');
    const [bar] = getMark(setup, 'ephemeral-storage/new-node').parts;
    return Math.max(...bar.path.match(/[\d.]+/g).map(Number));
  };
  expect((await measureBar('disk')) / (await measureBar('none'))).toBeCloseTo(2, 1);
});

test('a soft taint makes the pod that stayed red, and not the pod that got in', async () => {
  const { setup, marks } = await createPlayer('taints')('PreferNoSchedule', 'none', 'gpu');
  const listRed = (drawn: readonly Mark[]) =>
    drawn.filter(({ body }) => body?.stroke === 'fail').map(({ texts }) => texts[0].text);
  expect([listRed(setup), listRed(marks)]).toEqual([[], ['web']]);
  expect(readTone(marks, 'taint-gpu-node-check-0')).toBe('muted');
});

test('selectors tell an erased label, a missing one and a full node apart', async () => {
  const play = createPlayer('node-selector');
  const replaced = await play('ssd', 'node-1', 'ssd');
  const cache = replaced.marks.find(({ target }) => target?.entity === 'pod/default/cache');
  expect(readText(replaced.marks, cache.key)).toMatch(/Pending disk: nvme/);
  expect(readVerdict(replaced.marks, 'node-1/cache')).toBe('cache: no label (fail)');
  expect(readTone(replaced.marks, 'node/node-1 disk: nvme')).toBe('fail');
  expect(getMark(replaced.marks, 'node/node-1 disk: nvme').parts).toHaveLength(1);
  expect(
    [1, 3].map((n) => getMark(replaced.marks, `node/node-${n} disk: ssd`).body.stroke),
  ).toEqual(['ink', undefined]);
  const { marks } = await play('fast', 'both', 'both');
  expect([1, 2, 3].map((n) => readVerdict(marks, `node-${n}/db`))).toEqual([
    'db: no label (fail)',
    'db: no label (fail)',
    expect.stringMatching(/^db: (full|no CPU free)/),
  ]);
});

describe('scores', () => {
  const listOutlined = (marks: readonly Mark[]) =>
    marks.filter(({ body }) => body?.stroke === 'fail' && body.strokeWidth === 3);
  const readPoints = (marks: readonly Mark[], node: string) =>
    marks
      .filter(({ key }) => key.startsWith(`points/${node}/`))
      .map(({ key }) => readText(marks, key))
      .join('|');

  test.each([
    ['least', 'Resources 66 × 5 = 330|Image locality 100|Sum + others 430 + 400', 1],
    ['most', 'Resources 33 × 5 = 165|Image locality 100|Sum + others 265 + 400', 0],
  ])('with %s allocated, resources count only in the run', async (strategy, points, outlined) => {
    // This edition's experiment sets the strategy and its weight.
    const { setup, marks } = await createPlayer('score', readButtonLesson('score'))('5', strategy);
    expect(readPoints(setup, 'node-2')).not.toMatch(/Resources \d|Sum/);
    expect(readPoints(marks, 'node-2')).toBe(points);
    expect(readText(marks, 'queue')).toMatch(new RegExp(`${strategy}Allocated × 5$`, 'i'));
    expect([listOutlined(setup).length, listOutlined(marks).length]).toEqual([0, outlined]);
  });

  test('the image keeps its line when no node has it', async () => {
    const { marks } = await createPlayer('score')('1000m', 'new');
    expect(readPoints(marks, 'node-2')).toMatch(/^Resources.* 66\|Image locality 0\|Sum/);
  });

  const players = { affinity: createPlayer('affinity'), zones: createPlayer('zone-spread') };
  test.each([
    ['affinity', 'none and', 'node-3', /^Resources 37\|Node affinity 0\|(Sum.*)?37 \+/, 1],
    ['affinity', 'or none', 'node-3', /^Resources 37\|(Sum.*)?37 \+/, 1],
    ['affinity', 'and none', 'node-3', /^$/, 0],
    ['affinity', 'or and', 'node-1', /^Resources 0\|.*ffinity .*200\|(Sum.*)?200 \+/, 0],
    ['zones', '1 ScheduleAnyway', 'c-small', /^Resources 25\|Spread 200$/, 1],
    ['zones', '2 DoNotSchedule', 'c-small', /^$/, 0],
  ])('of %s with %s are those of the deciding pod', async (id, choices, node, points, outlined) => {
    const { marks } = await players[id](...choices.split(' '));
    expect(readPoints(marks, node)).toMatch(points);
    expect(listOutlined(marks)).toHaveLength(outlined);
  });

  test.each([
    ['or gpu', ['node/node-1 type: gpu', 'node/node-3 type: gpu']],
    ['or and', ['node/node-1 disk: ssd', 'node/node-1 type: gpu']],
    ['none and', []],
  ])('with %s light only the labels that earned points', async (choices, keys) => {
    const { marks } = await players.affinity(...choices.split(' '));
    const lit = marks.filter(({ className }) => className.includes('kit-tag tone-ok'));
    expect(lit.map(({ key }) => key)).toEqual(keys);
  });

  test('leave the zones in place, where the larger node is wider', async () => {
    const { setup, marks } = await players.zones('3', 'DoNotSchedule');
    const { y, height, width } = getMark(marks, 'node/b-large');
    expect(getMark(setup, 'node/b-large')).toMatchObject({ y, height });
    expect(width).toBeGreaterThan(1.5 * getMark(marks, 'node/c-small').width);
    expect(listOutlined(marks)[0].width).toBeLessThan(getMark(marks, 'node/c-small').width);
  });
});
