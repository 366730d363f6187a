import { expect, test } from 'vitest';
import { sharesOf } from '../../src/app/lesson/room';
import { fetchAnswers } from '../../src/components/list';
import { layoutPlacement } from '../../src/components/scheduler/page/placement/placementLayout';
import { answerOf, resolveMoment } from '../../src/player/lesson';
import { Film } from '../../src/player/paced';
import { Runs } from '../../src/player/runs';
import { sceneOf } from '../../src/player/scene';
import { lookUp, outcomeOf } from '../../src/scenario/outcome';
import type { Scenario, UserAction } from '../../src/scenario/types';
import { partsFor } from '../support/parts';
import { taskPicture } from '../support/taskPicture';
import { SHIPPED, told } from './shipped';

/** Lessons about use, zones and schedulers: what they only claim is so, and their pictures say what their words do. */

const components = await fetchAnswers();

function lesson(id: string) {
  const scenario = SHIPPED.find((one) => one.id === id) ?? expect.fail(`there is no ${id}`);
  return told(scenario, scenario.seed);
}

function endOf(scenario: Scenario, actions: readonly UserAction[] = []) {
  const run = new Runs(scenario, scenario.seed, partsFor(scenario.cluster)).open(actions);
  return { ...outcomeOf(run.worldAt(run.length), run.watched), picture: taskPicture(run) };
}

const REFUSAL = 'events.reasons.FailedScheduling.message';

test.each([
  [
    'requests-limits',
    { 'pods.ready': 4, 'machines.node-1.cpu.requested': 0.82, 'machines.node-1.cpu.used': 0.82 },
    /promised: 0.82 of 4/,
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
    /✗ .*-2: OutOfcpu/,
  ],
  ['two-of-six', { 'pods.ready': 6, 'pods.nodes.node-3.ready': 2 }, /(web.*){6}/],
])('the challenge of %s leads where it should', (id, wanted, seen) => {
  const { scenario, history } = lesson(id);
  const end = resolveMoment(history, scenario.lesson.at(-1)?.stop ?? { at: 0 })?.at ?? 0;
  const done = scenario.closing?.deeds.flatMap(({ actions }) =>
    actions.map((action) => ({ at: end + 1, action })),
  );
  const outcome = endOf(scenario, done);
  expect(outcome.picture).toMatch(seen);
  for (const [path, value] of Object.entries(wanted))
    expect(lookUp(outcome, path), path).toEqual(value);
});

test.each([
  ['"maxSkew":1', '"maxSkew":2', 4],
  ['"cpu":"4"', '"cpu":"64"', 2],
])('two-of-six with %s made %s runs %i pods, as its wrong answer is told', (from, to, running) => {
  const text = JSON.stringify({ ...lesson('two-of-six').scenario, until: 11_000_000 });
  expect(text).toContain(from);
  expect(endOf(JSON.parse(text.replaceAll(from, to))).pods?.running).toBe(running);
});

const DESK = { width: 1_366, height: 528 };

/** `number` is counted from 1. */
function picture(id: string, number: number) {
  const { scenario, history, branchOf } = lesson(id);
  const place = {
    history,
    branchOf,
    world: history.worldAt(0),
    at: 0,
    step: 0,
    branch: () => history,
  };
  const film = new Film(sceneOf(place, number - 1, components) ?? expect.fail('no scene'), 0);
  const shows = scenario.lesson.map(({ scene }) => scene?.show ?? []);
  const layers = { show: new Set(shows[number - 1]), ever: new Set(shows.flat()) };
  return (size = DESK, millis = Number.POSITIVE_INFINITY) =>
    layoutPlacement({
      ...layers,
      instant: film.shot(millis),
      room: sharesOf(size, 'below').room,
      lang: 'en',
      selection: null,
    });
}

test.each([
  ['requests-limits', 4, ['promised: 3.88 of 4 CPU', 'limit 8 CPU →', 'db', 'shop']],
  ['near-data', 4, ['4\u00a0ms', '1\u00a0ms', 'web-2', 'cache']],
  ['near-data', 5, ['off', 'no answer']],
  ['zone-spread', 6, ['zone d', '0 pods', '✓ fits']],
  ['custom-scheduler', 5, ['default-scheduler', 'likes full nodes', 'Events: <none>']],
  ['two-of-six', 5, ['not counted', '3 pods', 'web']],
])('%s has at step %i what it speaks of, on a desk and a phone', (id, number, said) => {
  const drawn = picture(id, number);
  for (const size of [DESK, { width: 390, height: 556 }]) {
    const marks = drawn(size);
    const { room } = sharesOf(size, 'below');
    expect(marks.flatMap(({ words = [] }) => words.map(({ text }) => text))).toEqual(
      expect.arrayContaining(said),
    );
    expect(
      marks.filter(
        ({ x, y, width, height }) => x + width > size.width || y + height > room.height + 1,
      ),
    ).toEqual([]);
  }
});

test('the zone that one has to guess is the one that the filter refuses', () => {
  const { scenario, history, branchOf } = lesson('zone-spread');
  const refused = picture('zone-spread', 3)().filter(({ look }) => look === 'trial over');
  expect(refused.map(({ key }) => ({ entity: key.replace('verdict ', 'zone/') }))).toEqual([
    { entity: lookUp(answerOf(history, branchOf, scenario.lesson, 1), 'entity') },
  ]);
});

test('a question travels to the cache, and its answer back', () => {
  const drawn = picture('near-data', 2);
  const marks = Array.from({ length: 50 }, (_, i) => drawn(DESK, i * 100)).flat();
  const travel = (text: string) => {
    const seen = marks.filter(({ words }) => words?.[0]?.text === text);
    return (seen.at(-1)?.x ?? 0) - (seen[0]?.x ?? 0);
  };
  expect(travel('question')).toBeGreaterThan(400);
  expect(travel('answer')).toBeLessThan(-400);
});
