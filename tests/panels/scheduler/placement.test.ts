import { describe, expect, test } from 'vitest';
import { besideEnd, sharesOf } from '../../../src/app/lesson/room';
import { answers } from '../../../src/components/scheduler/inquiries';
import type { PlacementInput } from '../../../src/components/scheduler/page/placement/placementFrame';
import { layoutPlacement } from '../../../src/components/scheduler/page/placement/placementLayout';
import { numbersOf } from '../../../src/components/scheduler/page/placement/placementWords';
import { answerOf } from '../../../src/player/lesson';
import { Film } from '../../../src/player/paced';
import { Runs } from '../../../src/player/runs';
import { sceneOf } from '../../../src/player/scene';
import { lookUp, outcomeOf } from '../../../src/scenario/outcome';
import { type Area, blend, enlarged, type Mark, widthOf } from '../../../src/ui/marks';
import { SHIPPED } from '../../scenario/shipped';
import { partsFor } from '../../support/parts';
import { taskPicture } from '../../support/taskPicture';

const IDS = [
  'feasible',
  'node-selector',
  'taints',
  'anti-affinity',
  'score',
  'affinity',
  'preemption',
];
const DESK = { width: 1_440, height: 660 };
const STAGES = [
  DESK,
  { width: 1_366, height: 528 },
  { width: 1_024, height: 520 },
  { width: 390, height: 556 },
];

const LESSONS = IDS.map((id) => {
  const scenario = SHIPPED.find((one) => one.id === id) ?? expect.fail(`there is no ${id}`);
  const runs = new Runs(scenario, scenario.seed, partsFor(scenario.cluster));
  const history = runs.open([]);
  const place = {
    history,
    branchOf: () => null,
    world: history.worldAt(0),
    at: 0,
    step: 0,
    branch: () => history,
  };
  const ever = new Set(scenario.lesson.flatMap(({ scene }) => scene?.show ?? []));
  const steps = scenario.lesson.map(({ scene }, i) => {
    const film = new Film(sceneOf(place, i, [answers]) ?? expect.fail(`${id} lacks a scene`), 0);
    const input: PlacementInput = {
      instant: film.shot(Number.POSITIVE_INFINITY),
      room: sharesOf(DESK, 'below').room,
      show: new Set(scene?.show),
      ever,
      selection: null,
      lang: 'en',
    };
    return {
      film,
      input,
      marks: (other: Partial<PlacementInput> = {}) => layoutPlacement({ ...input, ...other }),
    };
  });
  return { id, scenario, runs, history, steps };
});

const lessonOf = (id: string) => LESSONS[IDS.indexOf(id)] ?? expect.fail(id);
/** Counted from 1. */
const stepOf = (id: string, number: number) => lessonOf(id).steps[number - 1] ?? expect.fail(id);
const thing = (marks: readonly Mark[], id: string) =>
  marks.find(({ is }) => is?.entity === id) ?? expect.fail(`${id} is not drawn`);
const right = ({ x, width }: Area) => x + width;
const bottom = ({ y, height }: Area) => y + height;

function wordsOf(marks: readonly Mark[]) {
  return marks.flatMap((mark) =>
    (mark.words ?? []).map(({ text, x, y, size, look }) => {
      const width = widthOf(text, size, look);
      const before = look.includes('middle') ? width / 2 : look.includes('right') ? width : 0;
      return {
        text,
        x: mark.x + x - before,
        y: mark.y + y - size / 2,
        width: width - 0.1,
        height: size,
      };
    }),
  );
}

describe.each(LESSONS)('$id', ({ scenario, history, steps }) => {
  test('has no word that leaves the room or lies on another, at any size and in either language', () => {
    const faults = STAGES.flatMap((stage) =>
      [...steps, ...steps.slice(-1)].flatMap(({ marks }, i) => {
        const { room } = (i < steps.length ? sharesOf : besideEnd)(stage, 'below');
        return (['en', 'ko'] as const).flatMap((lang) =>
          wordsOf(
            stage.width === 1_024 ? enlarged(marks({ room, lang }), room) : marks({ room, lang }),
          )
            .filter(
              (a, j, all) =>
                a.x < room.x ||
                right(a) > right(room) ||
                bottom(a) > bottom(room) ||
                all
                  .slice(0, j)
                  .some(
                    (b) => a.x < right(b) && b.x < right(a) && a.y < bottom(b) && b.y < bottom(a),
                  ),
            )
            .map(({ text }) => `${stage.width} px, step ${i + 1}: ${text}`),
        );
      }),
    );
    expect(faults).toEqual([]);
  });

  test('shows something new at every step, and the answer where one is asked to click it', () => {
    scenario.lesson.forEach(({ ask }, i) => {
      const marks = steps[i]?.marks() ?? [];
      expect(marks).not.toEqual(steps[i - 1]?.marks());
      expect(new Set(marks.map(({ key }) => key)).size).toBe(marks.length);
      const answer = answerOf(history, () => null, scenario.lesson, i);
      if (ask?.kind === 'entity' && answer?.kind === 'entity')
        expect(thing(marks, answer.entity).layer).toBe(`${ask.among}s`);
    });
  });
});

test('each part of the message lights as many nodes as it counts', () => {
  const { marks } = stepOf('feasible', 6);
  const parts = marks().filter(({ is }) => is?.entity.startsWith('fragment-'));
  const counts = parts.map(({ is, words }) => [
    Number.parseInt(words?.[0]?.text ?? '', 10),
    marks({ selection: is?.entity ?? null }).filter(
      ({ layer, look }) => layer === 'nodes' && look.endsWith(' lit'),
    ).length,
  ]);
  expect(counts).toEqual([
    [1, 1],
    [1, 1],
    [7, 7],
  ]);
});

test('a pod sticks out of a node that has no room for it, and of no other', () => {
  const marks = stepOf('taints', 3).marks();
  const tried = marks
    .filter(({ key }) => key.startsWith('trial '))
    .map((mark) => {
      const node = mark.key.slice('trial '.length);
      return [node, right(mark) > right(thing(marks, node))];
    });
  expect(tried).toEqual([
    ['node/node-1', true],
    ['node/node-3', false],
  ]);
});

test('the words of a small node beside a large one follow each other', () => {
  const { marks, input } = stepOf('node-selector', 3);
  const view = input.instant.objects.get('placement');
  if (view?.kind !== 'placement') expect.fail('there is no scenery');
  const nodes = view.nodes.map((one, i) => ({
    ...one,
    allocatable: { cpu: i === 0 ? 8_000 : 1_000 },
  }));
  const objects = new Map([['placement', { ...view, nodes }]]);
  const own = marks({ instant: { at: 0, objects } }).filter(({ key }) =>
    key.startsWith('node/node-3'),
  );
  const words = wordsOf(own).sort((a, b) => a.x - b.x);
  expect(words.map(({ text }) => text)).toEqual(['node-3', 'disk=ssd', '1 CPU', '✓', 'fits']);
  expect(words.filter((one, i) => words.slice(i + 1).some(({ x }) => x < right(one)))).toEqual([]);
});

test('small words grow for the projector', () => {
  const { marks, input } = stepOf('feasible', 1);
  expect(thing(enlarged(marks(), input.room), 'node/node-c1').words?.[0]?.size).toBe(20);
});

test('a pod that is sent away says by whom', () => {
  expect(thing(stepOf('taints', 6).marks(), 'pod/default/a').is?.label).toContain(
    'Taint manager: deleting due to NoExecute taint',
  );
});

test('a pod is seen on its way to its node', () => {
  const { film, marks } = stepOf('feasible', 4);
  const [from = 0, to = 0] = film.paced.times.slice(-2);
  const instant = film.shot((from + to) / 2);
  const { objects, share } = instant.glide ?? expect.fail('nothing glides');
  const ends = [marks({ instant }), marks({ instant: { at: instant.at, objects } })] as const;
  const [start = 0, end = 0, now] = [...ends, blend(...ends, share)].map(
    (all) => thing(all, 'pod/default/checkout').x,
  );
  expect(end).toBeGreaterThan(thing(ends[1], 'node/node-c2').x);
  expect(now).toBeCloseTo((start + end) / 2);
  expect(start).toBeLessThan(end);
});

test('the sums under the rope differ by as much as the scheduler’s totals', () => {
  const { marks, input } = stepOf('score', 6);
  expect(thing(marks(), 'points-sums').words?.map(({ text }) => text)).toEqual([
    'sum',
    '186',
    '136',
  ]);
  const [, one, two] = numbersOf(input).rows.at(-1) ?? [];
  expect(Number(one) - Number(two)).toBe(50);
});

test.each([
  ['feasible', 1, 'objects.pods.default/train.spec.nodeName', 'node-d2', /node-d2.*✓ fits/],
  ['node-selector', 0, 'pods.nodes.node-3.ready', 2, /^(?!.*disk=ssd).*db 1 CPU/],
  ['taints', 0, 'objects.pods.default/b.status.phase', 'Running', /\|b\|\|c\|/],
  ['anti-affinity', 0, 'pods.images.nginx:1.28.scheduled', 0, /(runs web already.*){3}Pending/],
  ['score', 0, 'objects.pods.default/model.spec.nodeName', 'node-2', /sum 62 112/],
  ['affinity', 0, 'pods.labels.app=must.scheduled', 0, /(no disk=ssd.*){2}Pending/],
  ['preemption', 0, 'events.reasons.Preempted.count', 1, /Event of pay-never/],
])('the challenge of %s, by button %i, ends with %s = %s', (id, button, path, value, seen) => {
  const { scenario, runs, steps } = lessonOf(id);
  const deed = scenario.closing?.deeds[button] ?? expect.fail('there is no such button');
  const at = deed.at ?? (steps.at(-1)?.input.instant.at ?? 0) + 1;
  const run = runs.open(deed.actions.map((action) => ({ at, action })));
  const outcome = outcomeOf(run.worldAt(run.length), run.watched);
  expect([lookUp(outcome, path), lookUp(outcome, 'kubectl.failed')]).toEqual([value, 0]);
  expect(taskPicture(run)).toMatch(seen);
});
