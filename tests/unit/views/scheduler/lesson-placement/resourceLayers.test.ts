/** With the sentence covered, these layers must say why a try was lost. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { layoutLimitGauge } from '../../../../../src/views/scheduler/lesson-placement/limitGauge';
import { layoutPlacement } from '../../../../../src/views/scheduler/lesson-placement/placementLayout';
import { sumResource } from '../../../../../src/views/scheduler/lesson-placement/submittedPod';
import { area, containsArea } from '../../../../../src/viz/geometry';
import type { Mark } from '../../../../../src/viz/marks';
import { runExperiment } from '../../../../../src/worker/experiments/experimentRun';
import { ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { readButtonLesson } from '../../../../support/buttonLessons';
import { getMark, hasMark, readText, readTone } from '../../../../support/drawnMarks';
import { parseScenarioOnce } from '../../../../support/parsedScenarios';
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
    expect(containsArea(getMark(marks, 'node/node-1'), getMark(marks, 'submitted-shop'))).toBe(
      true,
    );
  });

  test('a pod borrows unreserved CPU first, and then its neighbor’s idle CPU', async () => {
    const { marks } = await play('500m', '2000m', '768Mi');
    const cpuHeight = getMark(marks, 'used-by-mysql').height / 0.4;
    for (const key of ['borrowed', 'lent-by-mysql'])
      expect(getMark(marks, key).height / cpuHeight).toBeCloseTo(0.5);
    expect(readText(marks, 'lent to shop')).toBe('lent to shop');
    expect(hasMark(marks, 'lent-by-mail')).toBe(false);
  });

  test('a killed pod shows the memory that it needed, and its restarts', async () => {
    const { marks } = await play('500m', '2000m', '256Mi');
    expect(readText(marks, 'needs-memory')).toBe('needs 500Mi');
    expect(readText(marks, 'shortage-memory')).toBe('OOMKilled');
    expect(readText(marks, 'enlarged')).toBe('shop 1 restart');
  });

  test('a request that does not fit sticks out by what is lacking', async () => {
    const { marks } = await play('1500m', '2000m', '768Mi');
    const request = getMark(marks, 'overflow');
    expect((getMark(marks, 'node/node-1').y - request.y) / request.height).toBeCloseTo(
      0.5 / 1.5,
      1,
    );
    expect(readText(marks, 'verdict-node-1')).toBe('Insufficient cpu');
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

const readAnswer = (marks: readonly Mark[], key: string) =>
  `${readText(marks, `answer-${key}`)} (${readTone(marks, `answer-${key}`)})`;

describe('capacity', () => {
  // This edition has an exact fit, and a node that lacks memory.
  const play = createPlayer('feasible', readButtonLesson('feasible'));

  test('the first pod takes the higher score, and the second sticks out by what it lacks', async () => {
    const { setup, marks } = await play('8', '16Gi', '50Gi');
    expect(readText(setup, 'needs-cache')).toBe('CPU 4, memory 10Gi, disk 10Gi');
    expect(hasMark(setup, 'cpu-new-node train')).toBe(false);
    const readScore = (node: string) => Number(/\d+/.exec(readAnswer(marks, `cache-${node}`))[0]);
    expect(readScore('new-node')).toBeGreaterThan(readScore('node-c1'));
    expect(readAnswer(marks, 'train-new-node')).toBe('Too little CPU (fail)');
    const [bin, hatch] = [getMark(marks, 'bin-cpu-new-node'), findHatch(marks, 'cpu-new-node')];
    expect(hatch.y + hatch.height).toBeCloseTo(bin.y);
    expect(hatch.height / bin.height).toBeCloseTo(1 / 8);
    expect(findHatch(marks, 'memory-new-node')).toBeUndefined();
  });

  test('requests are drawn before the run, and every shortage after it', async () => {
    const { setup, marks } = await play('6', '4Gi', '20Gi');
    const request = 'request-memory-new-node train';
    expect(
      getMark(setup, request).height / getMark(setup, 'bin-memory-new-node').height,
    ).toBeCloseTo(5 / 4);
    expect(hasMark(marks, request)).toBe(false);
    expect(readAnswer(marks, 'train-new-node')).toBe('Too little memory, disk (fail)');
    expect(findHatch(marks, 'cpu-node-c1')).toBeDefined();
  });

  test('neither an exact fit nor a harmless refusal is red', async () => {
    const { marks } = await play('8', '8Gi', '50Gi');
    expect(readAnswer(marks, 'cache-new-node')).toBe('Too little memory (muted)');
    expect(findHatch(marks, 'cpu-node-c1')).toBeUndefined();
  });
});

test('a soft taint makes the pod that stayed red, and not the pod that got in', async () => {
  const { setup, marks } = await createPlayer('taints')('PreferNoSchedule', 'none', 'gpu');
  const listRed = (drawn: readonly Mark[]) =>
    drawn.filter(({ body }) => body?.stroke === 'fail').map(({ texts }) => texts[0].text);
  expect([listRed(setup), listRed(marks)]).toEqual([[], ['web']]);
  expect(readTone(marks, 'taint-gpu-node-check-0')).toBe('muted');
});

test('selectors tell a wrong value, a missing key and a full node apart', async () => {
  const play = createPlayer('node-selector');
  const replaced = await play('ssd', 'node-1', 'ssd');
  expect(readText(replaced.setup, 'needs-cache')).toBe('3 CPU, selects disk: nvme');
  expect(readAnswer(replaced.marks, 'cache-node-1')).toBe('nvme erased (fail)');
  expect(readAnswer(replaced.marks, 'cache-node-3')).toBe('disk is ssd (fail)');
  expect(readTone(replaced.marks, 'node/node-1 disk: nvme')).toBe('fail');
  expect(getMark(replaced.marks, 'node/node-1 disk: nvme').parts).toHaveLength(1);
  expect(
    [1, 3].map((n) => getMark(replaced.marks, `node/node-${n} disk: ssd`).body.stroke),
  ).toEqual(['ink', undefined]);
  expect(hasMark(replaced.setup, 'pending-cache')).toBe(false);
  expect(['cache', 'db'].filter((name) => hasMark(replaced.marks, `pending-${name}`))).toEqual([
    'cache',
  ]);
  const { marks } = await play('fast', 'both', 'both');
  expect([1, 2, 3].map((n) => readAnswer(marks, `db-node-${n}`))).toEqual([
    'disk is nvme (fail)',
    'No disk label (fail)',
    'No room (fail)',
  ]);
});

describe('score bars', () => {
  // In this edition, the student sets the strategy and the weight.
  const { scenario: weightedScore } = parseScenarioOnce(
    readFileSync('public/archive/editions/score.a048d1aa.yaml', 'utf8'),
  );
  const listOutlined = (marks: readonly Mark[]) =>
    marks.filter(({ body }) => body?.stroke === 'fail' && body.strokeWidth === 3);
  const readBars = (marks: readonly Mark[]) =>
    marks
      .filter(({ layer, key }) => layer === 'terms' && !/^(?:row|bar)-/.test(key))
      .flatMap(({ texts = [] }) => texts.map(({ text }) => text))
      .join(' ');

  test.each([
    ['least', 66, '2/3 free = 66%', 'fail'],
    ['most', 33, '1/3 full = 33%', 'muted'],
  ])(
    'with %s allocated, they fill only in the run, from one baseline',
    async (strategy, score, share, tone) => {
      const { setup, marks } = await createPlayer('score', weightedScore)('5', strategy);
      const [room, image, track] = ['bar-room', 'bar-image', 'track'].map((part) =>
        getMark(marks, `${part}-model-node-2`),
      );
      const rival = getMark(marks, 'bar-room-model-node-1');
      expect(room.width / image.width).toBeCloseTo((5 * score) / 100);
      expect(image.x).toBeCloseTo(room.x + room.width);
      expect(rival.x).toBe(room.x);
      expect(Math.max(rival.width, room.width + image.width)).toBeCloseTo(track.width);
      expect(readText(marks, room.key)).toBe(`${5 * score} points`);
      expect(setup.filter(({ key }) => key.startsWith('bar-'))).toEqual([]);
      expect(readBars(setup)).toContain('?×5 + 100 = ? Node size: 3 CPU');
      expect(readBars(marks)).toContain(`= ${5 * score + 100} With the pod, ${share}`);
      expect(readTone(marks, 'total-model-node-2')).toBe(tone);
      expect(listOutlined(setup)).toEqual([]);
    },
  );

  const players = { affinity: createPlayer('affinity'), zones: createPlayer('zone-spread') };
  test.each([
    ['affinity', 'none and', /search-2.* Full 50 \+ 0 = 50 37 \+ 0 \(no ssd\)/, 1],
    ['affinity', 'or none', /search-1: Resources 0 Lacks ssd, gpu 37$/, 1],
    ['affinity', 'and none', /search-2: Full Lacks ssd, gpu Lacks ssd$/, 0],
    ['affinity', 'or and', /search-1.* 0 \+ 100×2 = 200 Lacks/, 0],
    ['zones', '1 ScheduleAnyway', /^When b-large got its top pod: .*Spread 237 225$/, 1],
    ['zones', '2 DoNotSchedule', /^$/, 0],
  ])('of %s with %s show the deciding pod', async (id, choices, words, outlined) => {
    const { marks } = await players[id](...choices.split(' '));
    expect(readBars(marks)).toMatch(words);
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
