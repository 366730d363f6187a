import { describe, expect, test } from 'vitest';
import { sharesOf } from '../../../src/app/lesson/room';
import { texts } from '../../../src/components/etcd/page/raftTexts';
import { distance } from '../../../src/components/etcd/page/ringGeometry';
import { layoutStage } from '../../../src/components/etcd/page/stageLayout';
import { readWorld } from '../../../src/components/etcd/page/world';
import { fetchAnswers } from '../../../src/components/list';
import { Film, LEAD } from '../../../src/player/paced';
import { sceneOf } from '../../../src/player/scene';
import { parseScenario } from '../../../src/scenario/yaml';
import { SHIPPED, told } from '../../scenario/shipped';

/** The ring as lessons draw it, on their own runs. */

const components = await fetchAnswers();
const DESK = {
  size: { width: 1_440, height: 660 },
  room: { x: 120, y: 0, width: 704, height: 660 },
};
const PHONE = {
  size: { width: 390, height: 556 },
  room: { x: 16, y: 0, width: 358, height: 336 },
};

const stageOf = (width: number, height: number) => ({
  size: { width, height },
  room: sharesOf({ width, height }, 'beside').room,
  isLarge: width === 1_024,
});

/** Somebody's own lesson: its client finds a place only under a member. */
const OWN = parseScenario(`
apiVersion: orrery/v1
kind: Scenario
metadata: { name: split, title: Split }
until: 14s
cluster: { etcd: { members: 4 }, clients: [{ name: c1, title: Alice }] }
timeline:
  - { at: 4s, do: partition, groups: [[e1, e2], [e3, e4]] }
  - { at: 4100ms, do: put, client: c1, member: e2, key: x, value: 1 }
figure: ring
lesson: [{ stop: 12s, show: [members, majority, clients], clauses: [Nobody leads.] }]
`);

/** What stands on the stage at the end of a step, counted from 1. */
function stageAt(id: string, step: number, where = DESK, lang: 'en' | 'ko' = 'en') {
  const scenario = [...SHIPPED, ...('scenario' in OWN ? [OWN.scenario] : [])].find(
    (one) => one.id === id,
  );
  if (scenario === undefined) throw new Error(`${id} is not shipped`);
  const { history, branchOf } = told(scenario, scenario.seed);
  const place = { history, branchOf, world: history.worldAt(0), at: 0, step: 0 };
  const scene = sceneOf({ ...place, branch: () => history }, step - 1, components);
  if (scene === null) throw new Error(`step ${step} has no scene`);
  const shot = new Film(scene, LEAD.sentence).shot(Number.POSITIVE_INFINITY);
  return layoutStage({
    ...where,
    world: readWorld(shot.objects, (one) => scenario.titles[one]?.[lang]),
    now: shot.at,
    show: new Set(scenario.lesson[step - 1]?.scene?.show),
    landed: shot.landed,
    titles: scenario.titles,
    asked: '',
    texts: texts[lang],
    still: false,
    selection: null,
  });
}

describe('the row of votes', () => {
  const votesAt = (step: number) => stageAt('first-election', step).stage.votes[0];
  const taken = (step: number) =>
    votesAt(step)?.places.filter(({ state }) => state === 'taken').length;

  test('has the candidate’s own vote first, and then those that came late as well', () => {
    expect([3, 4, 5].map(taken)).toEqual([1, 3, 5]);
  });

  test('says how many are enough only when they were', () => {
    expect(votesAt(3)?.enough).toBeNull();
    expect(votesAt(4)?.enough?.text).toBe('enough');
  });
});

test('rivals have a row each, and neither reaches what is enough', () => {
  const rows = stageAt('split-vote', 4).stage.votes;
  expect(
    rows.map(({ places }) =>
      places
        .map(({ name }) => name)
        .join(' ')
        .trim(),
    ),
  ).toEqual(['e1 e4', 'e2 e3']);
  for (const { places, enough } of rows)
    expect(enough?.x).toBeGreaterThan(places[2]?.x ?? Number.NaN);
});

describe('what members hold', () => {
  const held = (id: string, step: number) =>
    stageAt(id, step).members.map(({ values }) =>
      values.map(({ text, uncommitted }) => (uncommitted ? `(${text})` : text)).join(' '),
    );

  test('is committed in a log only when its member knows that', () => {
    expect(held('log-replication', 4)).toEqual(['x=0 x=1', 'x=0 (x=1)', 'x=0']);
    expect(held('log-replication', 6)).toEqual(['x=0 x=1', 'x=0 x=1', 'x=0 x=1']);
  });

  test('is committed by three old copies only without the rule', () => {
    const seen = (id: string, step: number) => [
      stageAt(id, step).stage.counts[0]?.text,
      held(id, step)[2],
    ];
    expect(seen('figure-8', 5)).toEqual(['without the rule', 'x=1 term 2']);
    expect(seen('own-term', 4)).toEqual(['with the rule', '(x=1 term 2)']);
  });

  test('is committed with the rule once three have the leader’s own entry', () => {
    expect(held('own-term', 5)[2]).toBe('(x=1 term 2) (empty term 4)');
    expect(held('own-term', 6).slice(2)).toEqual(['x=1 term 2 empty term 4', '', '(y=1 term 3)']);
  });

  test('turns an ok into a loss only when it is overwritten', () => {
    const stills = [stageAt('figure-8', 7), stageAt('figure-8', 8), stageAt('own-term', 8)];
    expect(stills.map(({ stage }) => stage.boxes[0]?.words[0]?.text)).toEqual([
      'ok',
      'ok, but lost',
      'ok',
    ]);
    expect(stills.map(({ members }) => members[0]?.values[0]?.isLost)).toEqual([
      false,
      true,
      false,
    ]);
  });
});

test('clients are called as the lesson calls them, in the language of the page', () => {
  const boxes = (lang: 'en' | 'ko') =>
    stageAt('minority-leader', 7, DESK, lang).stage.boxes.map(({ name }) => name);
  expect(boxes('en')).toEqual(['writer', 'writer 2']);
  expect(boxes('ko')).toEqual(['쓰는 쪽', '쓰는 쪽 2']);
});

describe('a cut', () => {
  test('ends messages where it is drawn', () => {
    const { flights, ground } = stageAt('minority-leader', 4);
    const ended = flights.filter(({ ended }) => ended);
    expect(ended).toHaveLength(3);
    for (const { x, y } of ended) {
      const { point, normal } = ground.line ?? { point: { x: 0, y: 0 }, normal: { x: 0, y: 0 } };
      expect(Math.abs((x - point.x) * normal.x + (y - point.y) * normal.y)).toBeLessThan(2);
    }
  });

  test.each([
    [390, 556],
    [412, 620],
    [1_120, 392],
    [1_385, 392],
    [1_120, 440],
    [1_280, 480],
    [1_200, 500],
    [1_024, 520],
    [1_366, 528],
    [1_440, 660],
  ])('leaves everybody on their own side of a stage of %i×%i', (width, height) => {
    for (const lang of ['en', 'ko'] as const)
      for (const step of [4, 5, 6, 7]) {
        const { ground, members, stage } = stageAt(
          'minority-leader',
          step,
          stageOf(width, height),
          lang,
        );
        const line = ground.line ?? expect.fail('there is no cut');
        for (const member of members) {
          const away = (x: number, y: number) =>
            distance(line, { x, y }) * Math.sign(distance(line, member));
          expect(away(member.x, member.y)).toBeGreaterThan(member.r + 9);
          for (const { x, y } of member.values) expect(away(x, y)).toBeGreaterThan(27);
          for (const box of stage.boxes.filter((one) => one.member === member.id))
            for (const h of [-0.5, 0.5])
              for (const v of [-0.5, 0.5])
                expect(
                  away(box.x + h * box.width, box.y + v * box.height),
                  box.name,
                ).toBeGreaterThan(12);
        }
        if (step === 4 || step === 7)
          expect(stage.boxes[0]?.words.map(({ tone }) => tone)).toContain('meaning');
      }
  });

  test.each([
    ['a desk', DESK],
    ['a phone', PHONE],
    ['a low stage', stageOf(1_120, 392)],
  ])('that heals moves no client on %s', (_name, where) => {
    const places = (step: number) =>
      stageAt('minority-leader', step, where).stage.boxes.map(({ id, x, y }) => [id, x, y]);
    expect(places(7)).toHaveLength(2);
    expect(places(8)).toEqual(places(7));
  });
});

test('members hold what clients have written, and what is not committed looks so', () => {
  const values = (step: number) =>
    stageAt('quorum-loss', step).members.map(({ values }) =>
      values.map(({ text, uncommitted }) => (uncommitted ? `(${text})` : text)).join(' '),
    );
  expect(values(3)).toEqual(['x=1 (x=2)', 'x=1', 'x=1']);
  expect(values(9)).toEqual(['x=2', 'x=2', 'x=1']);
});

test('on a projector values have room for large letters, and an error keeps off the members', () => {
  const wall = { ...DESK, isLarge: true };
  const { members, stage } = stageAt('minority-leader', 4, wall);
  expect(members[0]?.values[0]?.width).toBeGreaterThan('x=1'.length * 12 + 12);
  const heard = stage.boxes[0]?.words.filter(({ tone }) => tone === 'heard');
  expect(heard?.map(({ text }) => text)).toEqual(['context deadline', 'exceeded']);
});

test('a client says less rather than write over a member', () => {
  const { members, stage } = stageAt('split', 1, stageOf(1_024, 520));
  const words = stage.boxes[0]?.words ?? [];
  expect(words.map(({ text }) => text)).toEqual([
    'context deadline',
    'exceeded',
    expect.stringMatching(/^after/),
  ]);
  const above = members[1] ?? expect.fail('there is no e2');
  for (const { y } of words) expect(y - 16).toBeGreaterThan(above.y + above.r);
});

test('stacked clients have their answers in their boxes, a value with its key', () => {
  const within = stageAt('quorum-loss', 6, PHONE).stage.boxes.map(
    ({ name, y, height, words }) =>
      `${name}: ${words.find((word) => Math.abs(word.y - y) < height / 2)?.text}`,
  );
  expect(within).toEqual(['writer: timed out', 'local: x=1', 'strict: timed out']);
});
