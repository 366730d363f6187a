/**
 * Tests the lessons about resource usage, zones and schedulers: their claims are true, and their
 * figures match the narration.
 */

import { expect, test } from 'vitest';
import { resolveMoment } from '../../../../src/player/moments';
import type { Scenario, UserAction } from '../../../../src/scenario/format/types';
import { getByPath, getOutcome } from '../../../../src/scenario/run/outcome';
import { getPlacementSubjects } from '../../../../src/views/scheduler/lesson-placement/placementContext';
import { layoutPlacement } from '../../../../src/views/scheduler/lesson-placement/placementLayout';
import { containsArea } from '../../../../src/viz/geometry';
import { resolveAnswer } from '../../../../src/worker/lessons/lessonResolver';
import { ScenePlayback } from '../../../../src/worker/lessons/sceneTiming';
import { BUTTON_EDITIONS } from '../../../support/buttonDocuments';
import { getButtons, readButtonLesson } from '../../../support/buttonLessons';
import { EARLIER_EDITIONS } from '../../../support/earlierEditions';
import { getPlacementMarks, getPlacementText } from '../../../support/placementText';
import { getCachedRun, SHIPPED } from './shipped';
import { EXPERIMENTS, getSamplePlays } from './shippedExperiments';
import { getScene } from './shippedScenes';

function getLessonRun(id: string) {
  const scenario =
    EARLIER_EDITIONS.find(({ name }) => name === `${id}.${BUTTON_EDITIONS[id]}`)?.scenario ??
    SHIPPED.find((candidate) => candidate.id === id) ??
    expect.fail(`there is no ${id}`);
  return getCachedRun(scenario, scenario.seed);
}

/** The run of the edition that the lesson's buttons were written for. */
function getButtonRun(id: string) {
  const scenario = readButtonLesson(id);
  return getCachedRun(scenario, scenario.seed);
}

function runToEnd(scenario: Scenario, actions: readonly UserAction[] = []) {
  const run = getCachedRun(scenario, scenario.seed).runs.getComplete(actions);
  return { ...getOutcome(run.worldAt(run.length), run.runContext), picture: getPlacementText(run) };
}

const REFUSAL = 'events.reasons.FailedScheduling.message';

test.each([
  [
    'requests-limits',
    { 'pods.ready': 4, 'machines.node-1.cpu.requested': 0.82, 'machines.node-1.cpu.used': 0.82 },
    /0.82 used, 0.82 requested of 4/,
  ],
  [
    'near-data',
    {
      'pods.pending': 1,
      [REFUSAL]: expect.stringMatching(/1 .* pod affinity rules, 2 Insufficient cpu/),
    },
    /Event of web-3/,
  ],
  [
    'zone-spread',
    { 'pods.pending': 2, [REFUSAL]: expect.stringMatching(/3 node.* topology spread/) },
    /\|0 pods\|.*FailedScheduling/,
  ],
  [
    'custom-scheduler',
    { 'pods.failed': 1, 'events.reasons.OutOfcpu.count': 1 },
    /✕ .*-2: OutOfcpu/,
  ],
  ['two-of-six', { 'pods.ready': 6, 'pods.nodes.node-3.ready': 2 }, /(web.*){6}/],
])('the challenge of %s has the expected outcome', (id, expected, seen) => {
  const { scenario, history } = getButtonRun(id);
  const end = resolveMoment(history, scenario.lesson.at(-1)?.stop ?? { at: 0 })?.at ?? 0;
  const done = getButtons(id).flatMap(({ actions }) =>
    actions.map((action) => ({ at: end + 1, action })),
  );
  const outcome = runToEnd(scenario, done);
  expect(outcome.picture).toMatch(seen);
  for (const [path, value] of Object.entries(expected))
    expect(getByPath(outcome, path), path).toEqual(value);
});

test.each([
  ['"maxSkew":1', '"maxSkew":2', 4],
  ['"cpu":"4"', '"cpu":"64"', 2],
])(
  'two-of-six with %s changed to %s runs %i pods, as the explanation of its wrong answer says',
  (from, to, running) => {
    const text = JSON.stringify({ ...getLessonRun('two-of-six').scenario, until: 11_000_000 });
    expect(text).toContain(from);
    expect(runToEnd(JSON.parse(text.replaceAll(from, to))).pods?.running).toBe(running);
  },
);

const DESKTOP = { x: 0, y: 0, width: 620, height: 390 };

/** `number` is counted from 1. */
function createStepLayout(id: string, number: number, { scenario, seed } = getLessonRun(id)) {
  const film = new ScenePlayback(getScene(scenario, seed, number - 1), 0);
  const shows = scenario.lesson.map(({ scene }) => scene?.show ?? []);
  const layers = { show: new Set(shows[number - 1]), allLayers: new Set(shows.flat()) };
  return (size = DESKTOP, millis = Number.POSITIVE_INFINITY) =>
    layoutPlacement({
      ...layers,
      instant: film.getFrame(millis),
      bounds: size,
      lang: 'en',
      selection: null,
    });
}

test.each([
  ['requests-limits', 4, ['0.67 used, 3.88 requested of 4 CPU', 'limit: 8 CPU', 'db', 'shop']],
  ['requests-limits', 5, ['small: 0.1 CPU, limit: 8 CPU', 'Limits: 8 CPU, on a node with 4 CPU']],
  ['near-data', 2, ['4\u00a0ms', 'web', 'cache']],
  ['near-data', 4, ['4\u00a0ms', '1\u00a0ms', 'web-2', 'cache']],
  ['near-data', 5, ['power off', 'No response']],
  ['zone-spread', 6, ['Zone d', '0 pods', expect.stringMatching(/^fits/)]],
  ['custom-scheduler', 5, ['paker', 'batch', 'Events: <none>']],
  ['two-of-six', 5, ['Not counted', '3 pods', expect.stringMatching(/^web \w\w$/)]],
])('%s shows at step %i what it mentions, on a desktop and a phone', (id, number, labels) => {
  const drawn = createStepLayout(id, number);
  for (const size of [DESKTOP, { ...DESKTOP, width: 350, height: 330 }]) {
    const marks = drawn(size);
    expect(marks.flatMap(({ texts = [] }) => texts.map(({ text }) => text))).toEqual(
      expect.arrayContaining(labels),
    );
    expect(
      marks.filter(
        ({ x, y, width, height }) => x + width > size.width || y + height > size.height + 1,
      ),
    ).toEqual([]);
  }
});

test('the correct zone to guess is the one that the filter rejects', () => {
  const run = getButtonRun('zone-spread');
  const { scenario, history, branchOf } = run;
  const refused = createStepLayout('zone-spread', 3, run)().filter(
    ({ layer, className }) => layer === 'verdicts' && className.includes('tone-fail'),
  );
  expect(
    refused.map(({ target }) => ({ entity: target.entity.replace('verdict/', 'zone/') })),
  ).toEqual([
    { entity: getByPath(resolveAnswer(history, branchOf, scenario.lesson, 1), 'entity') },
  ]);
});

test('the filter result of a node that is off is above its zone', () => {
  const { runs } = getButtonRun('zone-spread');
  const [button] = getButtons('zone-spread');
  const marks = getPlacementMarks(
    runs.getComplete(button?.actions.map((action) => ({ at: button.at ?? 0, action })) ?? []),
  );
  const [verdict, zone] = ['verdict/a', 'zone/a'].map((id) =>
    marks.find(({ target }) => target?.entity === id),
  );
  expect(marks.find(({ key }) => key === 'node/node-a').texts[1].text).toBe('power off');
  expect(verdict.y + verdict.height).toBeLessThanOrEqual(zone.y);
});

test.each([
  ['requests-limits', 5],
  ['custom-scheduler', 3],
  ['zone-spread', 5],
])('in %s, step %i, each pod has its cross inside it, also on a phone', (id, number) => {
  for (const size of [DESKTOP, { ...DESKTOP, width: 358, height: 320 }]) {
    const marks = createStepLayout(id, number)(size);
    // A replica without power has no cross, and neither has a pod that is only a cell.
    const pods = marks.filter(
      ({ className, target, texts }) =>
        className.includes('kit-pod') && texts && !target?.entity.startsWith('dark-'),
    );
    const crosses = marks.filter(({ key }) => key.startsWith('delete/'));
    expect(crosses.length).toBeGreaterThan(2);
    expect(pods.filter((pod) => !crosses.some((cross) => containsArea(pod, cross)))).toEqual([]);
  }
});

test('usage has the scale of the requests, which stay hidden until the guess', () => {
  const words = createStepLayout('requests-limits', 1)().flatMap(({ texts = [] }) =>
    texts.map(({ text }) => text),
  );
  expect(words).toContain('16 % busy');
  expect(words.join()).not.toMatch(/free|requested/);
  const marks = createStepLayout('requests-limits', 2)();
  const [pod, seat, used] = ['pod/default/mail', 'seat-mail', 'use-mail'].map((id) =>
    marks.find(({ target }) => target?.entity === id),
  );
  expect(seat.y + seat.height / 2).toBeCloseTo(pod.y + pod.height / 2);
  expect(used.y + used.height).toBeCloseTo(seat.y + seat.height);
  expect(used.height / seat.height).toBeCloseTo(0.15);
});

test('the verdict is about the pod that was tried last, even if another is newer', () => {
  const marks = createStepLayout('requests-limits', 6)();
  const slot = marks.find(
    ({ key, texts }) => key.startsWith('left ') && texts[0].text.startsWith('report'),
  );
  const arrow = marks.find(({ key }) => key.startsWith('line/'));
  const startX = arrow.x + Number.parseFloat(arrow.parts[0].path.slice(1));
  expect(startX).toBeCloseTo(slot.x + slot.width / 2, 1);
  expect(arrow.parts[0].stroke).toBe('tone');
});

test('the queue of the experiment in zone-spread empties from its front', async () => {
  const shipped = EXPERIMENTS.find(({ scenario }) => scenario.id === 'zone-spread');
  for (const { scene } of await getSamplePlays(shipped)) {
    const instant = new ScenePlayback(scene, 0).getFrame(Number.POSITIVE_INFINITY);
    const [queue] = getPlacementSubjects(instant, new Set(shipped.experiment.show)).podGroups;
    const turns = queue.map((item) => (item.pod.spec.nodeName ? item.decisionEvent : Infinity));
    expect(new Set(queue.map(({ createRevision }) => createRevision)).size).toBeGreaterThan(1);
    expect(turns).toEqual(turns.toSorted((a, b) => a - b));
  }
});

test('a route to a cache without power has no response', () => {
  const marks = createStepLayout('near-data', 5, getButtonRun('near-data'))();
  expect(marks.map(({ texts }) => texts?.[0]?.text)).toContain('No response');
});

test('a rule is headed by the whole name of its pod', () => {
  const rule = createStepLayout('near-data', 4)().find(({ layer }) => layer === 'rules');
  expect(rule.texts[0].text).toBe('web-2');
});

test('a request travels to the cache, and its response back', () => {
  const drawn = createStepLayout('near-data', 2);
  const marks = Array.from({ length: 50 }, (_, i) => drawn(DESKTOP, i * 100)).flat();
  const travel = (text: string) => {
    const seen = marks.filter(({ texts }) => texts?.[0]?.text === text);
    return (seen.at(-1)?.x ?? 0) - (seen[0]?.x ?? 0);
  };
  expect(travel('Request')).toBeGreaterThan(200);
  expect(travel('Response')).toBeLessThan(-200);
});
