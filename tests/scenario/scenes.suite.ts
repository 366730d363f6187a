import { describe, expect, test } from 'vitest';
import { layoutReplicas, readWorkload } from '../../src/components/controllers/page/replicasLayout';
import { texts } from '../../src/components/controllers/page/workloadTexts';
import { fetchAnswers } from '../../src/components/list';
import { resolveFacts, resolveStep } from '../../src/player/lesson';
import { Film, LEAD } from '../../src/player/paced';
import { sceneOf } from '../../src/player/scene';
import type { FactValue, Scene } from '../../src/player/types';
import type { Bilingual, LessonStep, Scenario } from '../../src/scenario/types';
import { termsBefore } from '../../src/ui/glossary';
import { chooseFrom, plainText, renderNarration } from '../../src/ui/narration';
import { SHIPPED, seedsOf, told } from './shipped';

/** What every lesson with scenes promises, step by step and whatever the seed: its words are true when they are read. */

const components = await fetchAnswers();

const LESSONS = SHIPPED.filter(({ figure }) => figure !== null);
const STEPS = LESSONS.flatMap((scenario) =>
  seedsOf(scenario).flatMap((seed) =>
    scenario.lesson.map((step, index) => [scenario.id, seed, index + 1, scenario, step] as const),
  ),
);

/** Several tests in a row ask for the same one. */
let latest: { readonly key: string; readonly scene: Scene } | null = null;

function sceneIn(scenario: Scenario, seed: number, index: number): Scene {
  const key = `${scenario.id} ${seed} ${index}`;
  if (latest?.key === key) return latest.scene;
  const { history, branchOf } = told(scenario, seed);
  const place = {
    history,
    branchOf,
    world: history.worldAt(0),
    at: 0,
    step: 0,
    branch: () => history,
  };
  const scene = sceneOf(place, index, components);
  if (scene === null) throw new Error(`step ${index + 1} of ${scenario.id} has no scene`);
  latest = { key, scene };
  return scene;
}

function filmOf(scene: Scene, step: LessonStep): Film {
  return new Film(scene, step.scene?.isAnswer === true ? LEAD.answer : LEAD.sentence);
}

/** Numbers that a text has of its own: neither a fact, nor machine text, nor part of a name such as e1 or x=1. "A second" is written 1초. */
function ownNumbers(text: string): string[] {
  const said = text.replaceAll(/\{[^}]*\}|`[^`]*`|1초에/g, '');
  return said.match(/(?<![\w=-])\d[\d.]*/g) ?? [];
}

/** What is wrong with a text in this run, in either language. */
function faultsOf(text: Bilingual, facts: Readonly<Record<string, FactValue>>): string[] {
  return (['en', 'ko'] as const).flatMap((lang) => {
    const segments = renderNarration(text[lang], facts, lang);
    const said = plainText(segments);
    return [
      ...(segments.some(({ kind }) => kind === 'missing') ? [`a fact is missing: ${said}`] : []),
      ...(said.trim() === '' ? [`nothing is said in ${lang}`] : []),
      ...(lang === 'ko' && !/[가-힣]/.test(said) ? [`not Korean: ${said}`] : []),
      ...ownNumbers(text[lang]).map((number) => `${number} is not from the run: ${said}`),
    ];
  });
}

describe.each(STEPS)('%s with seed %i, step %i', (_id, seed, number, scenario, step) => {
  test('reaches the moments of its clauses, in their order', () => {
    const { points, clauses, moments } = sceneIn(scenario, seed, number - 1);
    const awaited = (step.scene?.clauses ?? []).flatMap(({ when }, i) =>
      when === null ? [] : [i],
    );
    for (const i of awaited) {
      expect(moments[i], `clause ${i + 1}`).toBeGreaterThanOrEqual(points[0]?.at ?? Number.NaN);
      expect(moments[i], `clause ${i + 1}`).toBeLessThanOrEqual(points.at(-1)?.at ?? Number.NaN);
    }
    const order = awaited.map((i) => clauses[i] ?? Number.NaN);
    expect(order).toEqual([...order].sort((a, b) => a - b));
  });

  test('lasts from two to six seconds, or does not move at all', () => {
    const { paced } = filmOf(sceneIn(scenario, seed, number - 1), step);
    if (paced.isStill) return;
    expect(paced.total).toBeGreaterThanOrEqual(2_000);
    expect(paced.total).toBeLessThanOrEqual(6_000);
  });

  test('shows the messages that it follows, and has told everything at its end', () => {
    const scene = sceneIn(scenario, seed, number - 1);
    const seen = new Set<string>(scene.flights.map(({ view }) => view.type));
    for (const { type } of step.scene?.fly ?? []) expect([...seen]).toContain(type);
    const film = filmOf(scene, step);
    expect(film.shot(film.paced.total).told).toBe(scene.clauses.length);
  });

  test('is told in both languages, with numbers from the run', () => {
    const { history, branchOf } = told(scenario, seed);
    const { facts } = resolveStep(history, branchOf, step);
    const clauses = step.scene?.clauses ?? [];
    expect(clauses).not.toEqual([]);
    for (const { say } of clauses) {
      const said = chooseFrom(say, facts);
      expect(said).not.toBeNull();
      if (said !== null) expect(faultsOf(said.text, facts)).toEqual([]);
    }
  });
});

test.each(LESSONS.map((scenario) => [scenario.id, scenario] as const))(
  '%s ends with what one can repeat, in both languages',
  (_id, scenario) => {
    const { closing } = scenario;
    if (closing === null) throw new Error('there is no closing');
    for (const seed of seedsOf(scenario)) {
      const { history, branchOf } = told(scenario, seed);
      const facts = resolveFacts(history, branchOf, closing.facts);
      for (const text of [closing.takeaway, closing.card, closing.challenge])
        expect(text && faultsOf(text, facts)).toEqual([]);
    }
  },
);

test('votes travel and are counted for two and a half seconds', () => {
  const scenario = LESSONS.find(({ id }) => id === 'first-election');
  if (scenario === undefined) throw new Error('first-election has no scenes');
  for (const seed of seedsOf(scenario)) {
    const counted = scenario.lesson.findIndex(
      ({ scene }) => scene?.fly.some(({ type }) => type === 'VoteResp') === true,
    );
    const step = scenario.lesson[counted];
    if (step === undefined) throw new Error('no votes are seen');
    const { paced } = filmOf(sceneIn(scenario, seed, counted), step);
    const first = Math.min(...paced.flights.map(({ from }) => from));
    expect((paced.times.at(-1) ?? 0) - first).toBeGreaterThanOrEqual(2_500 - 1);
  }
});

describe('the picture at the end of a step', () => {
  /** `number` is counted from 1. */
  function endOf(id: string, number: number) {
    const scenario = LESSONS.find((one) => one.id === id) ?? expect.fail(`there is no ${id}`);
    const { objects } = new Film(sceneIn(scenario, scenario.seed, number - 1), 0).shot(
      Number.POSITIVE_INFINITY,
    );
    return {
      ...readWorkload(objects),
      all: [...objects.values()],
      show: new Set(scenario.lesson[number - 1]?.scene?.show),
    };
  }

  test('has the five pods of the answer, and all four old ones while it asks how many stay', () => {
    const active = (number: number) =>
      endOf('rollout', number).pods.filter(({ isEnding }) => !isEnding);
    expect(active(2)).toHaveLength(5);
    expect(active(5).filter(({ image }) => image === 'shop:2')).toHaveLength(4);
    expect(endOf('rollout', 5).show).not.toContain('least');
  });

  test('names pods as kubectl does, and calls none too many before the guess', () => {
    const size = { width: 1_366, height: 528 };
    const marks = (number: number) => {
      const end = endOf('replicas-heal', number);
      return layoutReplicas({
        ...end,
        set: end.sets[0] ?? null,
        size,
        room: { x: 0, y: 0, ...size },
        selection: null,
        texts: texts.en,
      });
    };
    expect(
      marks(3)
        .pods.map(({ text, note }) => `${text.slice(0, 4)} ${note}`)
        .sort(),
    ).toEqual(['web- Pending', 'web- Running', 'web- Running', 'web- Terminating']);
    expect(marks(5).places.map(({ state }) => state)).toEqual([
      'taken',
      'taken',
      'taken',
      'starting',
    ]);
  });

  test.each([296, 360, 400, 424, 564])(
    'leaves pods their two lines in a room %i px high',
    (height) => {
      const size = { width: 976, height };
      for (const number of [2, 3, 4, 5, 6]) {
        const end = endOf('replicas-heal', number);
        const { pods } = layoutReplicas({
          ...end,
          set: end.sets[0] ?? null,
          size,
          room: { x: 0, y: 0, ...size },
          selection: null,
          texts: texts.en,
        });
        for (const pod of pods) {
          expect(pod.height).toBeGreaterThanOrEqual(40);
          expect(pod.isRoomy).toBe(height >= 400);
        }
      }
    },
  );

  test('does not let the consistent store look wrong', () => {
    const heard = (id: string) =>
      endOf('cap-side-by-side', 3)
        .all.filter((one) => one.kind === 'reader')
        .find((one) => one.id === id)?.heard ?? expect.fail(`${id} has heard nothing`);
    expect(heard('lab/etcd/c1').value).toBe(heard('lab/always/c5').missed);
    const lanes = endOf('cap-side-by-side', 7).all.filter((one) => one.kind === 'lane');
    expect(lanes.map(({ nodes }) => new Set(nodes.flatMap(({ values }) => values)).size)).toEqual([
      1, 1,
    ]);
  });
});

test.each([
  ['first-election', ['Raft', 'heartbeat']],
  ['quorum-loss', ['quorum']],
  ['cap-side-by-side', ['partition', 'consistency', 'availability']],
])('%s says the names of what it shows', (id, names) => {
  const lesson = LESSONS.find((one) => one.id === id)?.lesson ?? [];
  for (const lang of ['en', 'ko'] as const)
    expect([...termsBefore(lesson, lesson.length, lang, 'etcd')]).toEqual(
      expect.arrayContaining(names),
    );
});
