import { describe, expect, test } from 'vitest';
import { BranchCache } from '../../../../../src/player/branchCache';
import { getByPath, getOutcome } from '../../../../../src/scenario/run/outcome';
import { queryHandlers } from '../../../../../src/sim/cluster/inspection/scheduler/queries';
import { createCachedLayout } from '../../../../../src/views/scheduler/lesson-placement/placementCache';
import {
  getPlacementScale,
  type PlacementInput,
  scaleBounds,
} from '../../../../../src/views/scheduler/lesson-placement/placementContext';
import { buildPlacementTable } from '../../../../../src/views/scheduler/lesson-placement/placementFilterResults';
import { layoutPlacement } from '../../../../../src/views/scheduler/lesson-placement/placementLayout';
import { type Area, areasOverlap, containsArea } from '../../../../../src/viz/geometry';
import { interpolateMarks } from '../../../../../src/viz/interpolateMarks';
import type { Mark } from '../../../../../src/viz/marks';
import { measureText } from '../../../../../src/viz/text';
import { resolveAnswer } from '../../../../../src/worker/lessons/lessonResolver';
import { buildScene, createFigureViewBuilder } from '../../../../../src/worker/lessons/scene';
import { ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { getButtons, readButtonLesson } from '../../../../support/buttonLessons';
import { getComponentModules } from '../../../../support/components';
import { getPlacementText } from '../../../../support/placementText';

const IDS = [
  'feasible',
  'node-selector',
  'taints',
  'anti-affinity',
  'score',
  'affinity',
  'preemption',
];
function getCanvas(width: number, height: number, isProjector = false): Area {
  const bounds = { x: 0, y: 0, width, height };
  return scaleBounds(bounds, getPlacementScale(bounds, isProjector ? 'projector' : 'study'));
}
const DESKTOP = getCanvas(890, 560);
const CANVASES = [
  DESKTOP,
  getCanvas(1_126, 432),
  getCanvas(976, 424, true),
  getCanvas(600, 500, true),
  getCanvas(358, 336),
];

const LESSONS = IDS.map((id) => {
  const scenario = readButtonLesson(id);
  const runs = new BranchCache(scenario, scenario.seed, getComponentModules(scenario.cluster));
  const history = runs.getComplete([]);
  const place = {
    history,
    getPresetBranch: () => null,
    world: history.worldAt(0),
    at: 0,
    eventCount: 0,
    branch: () => history,
  };
  const ever = new Set(scenario.lesson.flatMap(({ scene }) => scene?.show ?? []));
  const steps = scenario.lesson.map(({ scene }, i) => {
    const film = new ScenePlayback(
      buildScene(place, i, [queryHandlers]) ?? expect.fail(`${id} lacks a scene`),
      0,
    );
    const input: PlacementInput = {
      instant: film.getFrame(Number.POSITIVE_INFINITY),
      bounds: DESKTOP,
      show: new Set(scene?.show),
      allLayers: ever,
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

const getLesson = (id: string) => LESSONS[IDS.indexOf(id)] ?? expect.fail(id);
/** Steps are counted from 1. */
const getStep = (id: string, number: number) => getLesson(id).steps[number - 1] ?? expect.fail(id);
const findMark = (marks: readonly Mark[], id: string) =>
  marks.find(({ target }) => target?.entity === id) ?? expect.fail(`${id} is not drawn`);
const right = ({ x, width }: Area) => x + width;
const bottom = ({ y, height }: Area) => y + height;

function getTextAreas(marks: readonly Mark[]) {
  return marks.flatMap((mark) =>
    (mark.texts ?? []).map(({ text, x, y, size, className }) => {
      const width = measureText(text, size, className);
      const before = className.includes('middle')
        ? width / 2
        : className.includes('right')
          ? width
          : 0;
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
  test('has no text that leaves its bounds or overlaps, at any size and in either language', () => {
    const faults = CANVASES.flatMap((bounds) =>
      steps.flatMap(({ marks }, i) => {
        return (['en', 'ko'] as const).flatMap((lang) =>
          getTextAreas(marks({ bounds, lang }))
            .filter(
              (a, j, all) =>
                a.x < bounds.x ||
                right(a) > right(bounds) ||
                bottom(a) > bottom(bounds) ||
                all
                  .slice(0, j)
                  .some(
                    (b) => a.x < right(b) && b.x < right(a) && a.y < bottom(b) && b.y < bottom(a),
                  ),
            )
            .map(({ text }) => `${bounds.width} wide, ${lang}, step ${i + 1}: ${text}`),
        );
      }),
    );
    expect(faults).toEqual([]);
  });

  test('has handles that stay in bounds and cover no text', () => {
    const faults = CANVASES.flatMap((bounds) =>
      steps.flatMap(({ marks }, i) => {
        const texts = getTextAreas(marks({ bounds }));
        return marks({ bounds })
          .filter(({ handle }) => handle)
          .filter(
            (mark) => !containsArea(bounds, mark) || texts.some((text) => areasOverlap(text, mark)),
          )
          .map(({ key }) => `${Math.round(bounds.width)} wide, step ${i + 1}: ${key}`);
      }),
    );
    expect(faults).toEqual([]);
    const marks = steps.at(-1)?.marks() ?? [];
    const count = (pattern: RegExp) => marks.filter(({ key }) => pattern.test(key)).length;
    expect(count(/^power\//)).toBe(count(/^node\/\S+$/));
    expect(count(/^delete\//)).toBeGreaterThan(0);
  });

  test('shows something new at every step, and draws the answer of each click question', () => {
    scenario.lesson.forEach(({ ask, experiment }, i) => {
      // An experiment draws a run of its own.
      if (experiment) return;
      const marks = steps[i]?.marks() ?? [];
      expect(marks).not.toEqual(steps[i - 1]?.marks());
      expect(new Set(marks.map(({ key }) => key)).size).toBe(marks.length);
      const answer = resolveAnswer(history, () => null, scenario.lesson, i);
      if (ask?.kind === 'entity' && answer?.kind === 'entity')
        expect(findMark(marks, answer.entity).layer).toBe(`${ask.among}s`);
    });
  });
});

test('each fragment of the message highlights as many nodes as it counts', () => {
  const { marks } = getStep('feasible', 5);
  const parts = marks().filter(
    ({ target, texts }) =>
      target?.entity.startsWith('fragment-') && /^\d/.test(texts?.[0]?.text ?? ''),
  );
  const counts = parts.map(({ target, texts }) => [
    Number.parseInt(texts?.[0]?.text ?? '', 10),
    marks({ selection: target?.entity ?? null }).filter(
      ({ layer, className }) => layer === 'nodes' && className.endsWith(' lit'),
    ).length,
  ]);
  expect(counts).toEqual([
    [1, 1],
    [1, 1],
    [7, 7],
  ]);
});

test('each node has its verdict above it, and only the chosen one is the scheduler’s', () => {
  const getResults = (id: string, step: number) => {
    const marks = getStep(id, step).marks();
    const verdicts = marks.filter(({ target }) => target?.entity.startsWith('verdict/'));
    for (const verdict of verdicts) {
      const node = findMark(marks, verdict.target.entity.replace('verdict/', 'node/'));
      expect(containsArea({ ...node, y: 0, height: node.y }, verdict)).toBe(true);
    }
    return verdicts.map(
      ({ texts, className }) => `${texts?.[0]?.text} ${className.split('tone-')[1]}`,
    );
  };
  expect(getResults('taints', 2)).toEqual(['no CPU free fail', 'tainted fail', 'fits muted']);
  expect(getResults('taints', 3).at(-1)).toBe('fits scheduler');
  expect(getResults('affinity', 3)).toEqual(['no CPU free fail', 'lacks disk: ssd fail']);
});

test('a pod’s block is as high as its CPU request', () => {
  const marks = getStep('affinity', 2).marks();
  const [db, report] = ['db', 'report'].map(
    (name) => findMark(marks, `pod/default/${name}`).height + 3,
  );
  expect(db / report).toBeCloseTo(3);
});

test('only the node with a hard taint has its pods beside a stripe', () => {
  const marks = getStep('taints', 3).marks();
  const getInset = (pod: string, node: string) =>
    findMark(marks, `pod/default/${pod}`).x - findMark(marks, `node/${node}`).x;
  expect(
    [getInset('db', 'node-1'), getInset('a', 'node-2'), getInset('new', 'node-3')].map(Math.round),
  ).toEqual([4, 12, 4]);
});

test('a pod that is being preempted counts its grace period down', () => {
  const texts = getTextAreas(getStep('preemption', 4).marks()).map(({ text }) => text);
  const [left] = texts.flatMap((text) => /^(\d+) of 30 s left$/.exec(text)?.[1] ?? []);
  expect(Number(left)).toBeGreaterThan(0);
  expect(Number(left)).toBeLessThan(30);
});

test('nine nodes take two rows on a phone, each node with its verdict on top', () => {
  const marks = getStep('feasible', 3).marks({ bounds: getCanvas(370, 328) });
  const nodes = marks.filter(({ className }) => className.includes('kit-node'));
  expect([nodes.length, new Set(nodes.map(({ y }) => y)).size]).toEqual([9, 2]);
  for (const node of nodes) {
    const verdict = findMark(marks, node.key.replace('node/', 'verdict/'));
    expect(containsArea({ ...node, y: node.y - 26, height: 26 }, verdict)).toBe(true);
  }
});

test('a label is written as in YAML, on the node and in the selector', () => {
  const marks = getStep('node-selector', 2).marks();
  expect(findMark(marks, 'tag-node-3-0').texts?.[0]?.text).toBe('disk: ssd');
  expect(findMark(marks, 'needs-db').texts?.map(({ text }) => text)).toEqual([
    'db',
    'nodeSelector',
    'disk: ssd',
  ]);
});

test('type has 12 px on a phone, 16 on a laptop and 18 on a projector', () => {
  const getSize = (width: number, height: number, isProjector = false) =>
    12 * getPlacementScale({ x: 0, y: 0, width, height }, isProjector ? 'projector' : 'study');
  expect(getSize(358, 300)).toBe(12);
  expect(getSize(890, 560)).toBeGreaterThanOrEqual(16);
  expect(getSize(976, 424, true)).toBeGreaterThanOrEqual(18);
  expect(getSize(600, 500, true)).toBeGreaterThanOrEqual(18);
});

test.each([4, 12, 40])('%i nodes stay inside the figure', (count) => {
  const { marks, input } = getStep('node-selector', 3);
  const view = input.instant.objects.get('placement');
  if (view?.kind !== 'placement') expect.fail('there is no placement view');
  const more = view.nodes
    .slice(0, 1)
    .flatMap((node) =>
      Array.from({ length: count - 3 }, (_, i) => ({ ...node, id: `node/n${i}`, name: `n${i}` })),
    );
  const objects = new Map([['placement', { ...view, nodes: [...view.nodes, ...more] }]]);
  for (const bounds of CANVASES) {
    const nodes = marks({ bounds, instant: { at: 0, objects } }).filter(({ key }) =>
      /^node\/\S+$/.test(key),
    );
    expect(
      nodes.filter(
        (node) => node.height > 0 && right(node) <= right(bounds) && bottom(node) <= bottom(bounds),
      ),
    ).toHaveLength(count);
  }
});

test('tolerations are shown at every size while the question about them is open', () => {
  for (const bounds of CANVASES)
    expect(getTextAreas(getStep('taints', 4).marks({ bounds })).map(({ text }) => text)).toEqual(
      expect.arrayContaining(['Tolerates 60 s', 'Tolerates it']),
    );
});

/** The last picture of `score`, at the end of its run, by when a weight has been tripled. */
function getTripledScore(): PlacementInput {
  const { history, scenario } = getLesson('score');
  const [at, eventCount] = [scenario.until, history.length];
  const moment = { history, world: history.worldAt(eventCount), at, eventCount };
  const objects = new Map(createFigureViewBuilder(history, 'placement', [queryHandlers])(moment));
  return { ...getStep('score', 4).input, instant: { at, objects } };
}

test('a score is multiplied by its weight at every size', () => {
  for (const bounds of CANVASES) {
    const marks = layoutPlacement({ ...getTripledScore(), bounds });
    expect(findMark(marks, 'points/node-1/NodeResourcesFit').texts[1].text).toBe('62 × 3 = 186');
  }
});

test.each(['taints', 'preemption'])('%s reuses a layout only while it is current', (id) => {
  const layout = createCachedLayout();
  const frames = getLesson(id).steps.flatMap(({ film, input }) =>
    [0.2, 0.21, 0.6, 1].map((share) => ({
      ...input,
      instant: film.getFrame(share * film.timing.totalMillis),
    })),
  );
  const layouts = frames.map(layout);
  expect(layouts).toEqual(frames.map(layoutPlacement));
  expect(new Set(layouts).size).toBeLessThan(frames.length);
});

test('an evicted pod says what evicted it', () => {
  expect(findMark(getStep('taints', 5).marks(), 'pod/default/a').target?.label).toContain(
    'Taint manager: deleting due to NoExecute taint',
  );
});

test('a pod is animated on its way to its node', () => {
  const { film, marks } = getStep('feasible', 4);
  const [from = 0, to = 0] = film.timing.times.slice(-2);
  const instant = film.getFrame((from + to) / 2);
  const { objects, share } = instant.transition ?? expect.fail('nothing glides');
  const ends = [marks({ instant }), marks({ instant: { at: instant.at, objects } })] as const;
  const [start = 0, end = 0, now] = [...ends, interpolateMarks(...ends, share)].map(
    (all) => findMark(all, 'pod/default/checkout').x,
  );
  expect(end).toBeGreaterThan(findMark(ends[1], 'node/node-c2').x);
  expect(now).toBeCloseTo((start + end) / 2);
  expect(start).toBeLessThan(end);
});

test("the score sums differ by as much as the scheduler's totals", () => {
  const input = getTripledScore();
  const getSum = (node: string) =>
    findMark(layoutPlacement(input), `points/${node}/sum`).texts?.at(-1)?.text;
  expect(['node-1', 'node-2'].map(getSum)).toEqual(['186 + 400', '136 + 400']);
  const [, one, two] = buildPlacementTable(input).rows.at(-1) ?? [];
  expect(Number(one) - Number(two)).toBe(50);
});

test.each([
  ['feasible', 1, 'objects.pods.default/train.spec.nodeName', 'node-d2', /train → node-d2.*fits/],
  ['node-selector', 0, 'pods.nodes.node-3.ready', 2, /^(?!.*disk: ssd).*\|db\b/],
  ['taints', 0, 'objects.pods.default/b.status.phase', 'Running', /\|b 1 CPU\|\|c 1 CPU\|/],
  ['anti-affinity', 0, 'pods.images.nginx:1.28.scheduled', 0, /(\|anti-affinity.*){3}Pending/],
  ['score', 0, 'objects.pods.default/model.spec.nodeName', 'node-2', / 62 \+ 400.* 112 \+ 400/],
  ['affinity', 0, 'pods.labels.app=search.scheduled', 0, /(lacks disk: ssd.*){2}Pending/],
  ['preemption', 0, 'events.reasons.Preempted.count', 1, /Event of pay-never/],
])(
  'the challenge of %s, by button %i, ends with %s = %s',
  (id, button, path, value, expectedText) => {
    const { runs, steps } = getLesson(id);
    const challengeButton = getButtons(id)[button] ?? expect.fail('there is no such button');
    const at = challengeButton.at ?? (steps.at(-1)?.input.instant.at ?? 0) + 1;
    const run = runs.getComplete(challengeButton.actions.map((action) => ({ at, action })));
    const outcome = getOutcome(run.worldAt(run.length), run.runContext);
    expect([getByPath(outcome, path), getByPath(outcome, 'kubectl.failed')]).toEqual([value, 0]);
    expect(getPlacementText(run)).toMatch(expectedText);
  },
);
