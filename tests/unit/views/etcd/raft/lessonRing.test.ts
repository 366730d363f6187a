/** Tests the ring as lessons draw it, on their own runs. */

import { describe, expect, test } from 'vitest';
import { layoutLessonAreas } from '../../../../../src/features/lesson/lessonLayout';
import { buildScene } from '../../../../../src/player/scene';
import { LEAD_IN_MS, ScenePlayback } from '../../../../../src/player/sceneTiming';
import { parseScenario } from '../../../../../src/scenario/yaml';
import { loadQueryHandlersForCluster } from '../../../../../src/sim/registry';
import { layoutRingFigure } from '../../../../../src/views/etcd/figureLayout';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { readRaftWorld } from '../../../../../src/views/etcd/raftWorld';
import { getSignedDistance } from '../../../../../src/views/etcd/ringGeometry';
import { getCachedRun, SHIPPED } from '../../../scenario/shipped';

const components = await loadQueryHandlersForCluster();
const DESKTOP = {
  size: { width: 1_440, height: 660 },
  bounds: { x: 120, y: 0, width: 704, height: 660 },
};
const PHONE = {
  size: { width: 390, height: 556 },
  bounds: { x: 16, y: 0, width: 358, height: 336 },
};

const createFigureSize = (width: number, height: number) => ({
  size: { width, height },
  bounds: layoutLessonAreas({ width, height }, 'beside').bounds,
  isLarge: width === 1_024,
});

/** A custom lesson whose client only fits below a member. */
const CUSTOM_LESSON = parseScenario(`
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

/** Lays out the figure at the end of a step, counted from 1. */
function layoutStepEnd(id: string, step: number, where = DESKTOP, lang: 'en' | 'ko' = 'en') {
  const scenario = [
    ...SHIPPED,
    ...('scenario' in CUSTOM_LESSON ? [CUSTOM_LESSON.scenario] : []),
  ].find((item) => item.id === id);
  if (scenario === undefined) throw new Error(`${id} is not shipped`);
  const { history, branchOf } = getCachedRun(scenario, scenario.seed);
  const place = { history, getPresetBranch: branchOf, world: history.worldAt(0), at: 0, step: 0 };
  const scene = buildScene({ ...place, branch: () => history }, step - 1, components);
  if (scene === null) throw new Error(`step ${step} has no scene`);
  const shot = new ScenePlayback(scene, LEAD_IN_MS.sentence).getFrame(Number.POSITIVE_INFINITY);
  return layoutRingFigure({
    ...where,
    world: readRaftWorld(shot.objects, (item) => scenario.titles[item]?.[lang]),
    now: shot.at,
    show: new Set(scenario.lesson[step - 1]?.scene?.show),
    arrivedMessages: shot.arrivedMessages,
    titles: scenario.titles,
    questionAnchor: '',
    texts: raftTexts[lang],
    reducedMotion: false,
    selection: null,
  });
}

describe('the row of votes', () => {
  const votesAt = (step: number) => layoutStepEnd('first-election', step).lessonMarks.votes[0];
  const taken = (step: number) =>
    votesAt(step)?.slots.filter(({ state }) => state === 'taken').length;

  test("starts with the candidate's own vote, and includes late votes", () => {
    expect([3, 4, 5].map(taken)).toEqual([1, 3, 5]);
  });

  test('marks the quorum only once it is reached', () => {
    expect(votesAt(3)?.quorumMarker).toBeNull();
    expect(votesAt(4)?.quorumMarker?.text).toBe('enough');
  });
});

test('rival candidates have a row each, and neither reaches the quorum', () => {
  const rows = layoutStepEnd('split-vote', 4).lessonMarks.votes;
  expect(
    rows.map(({ slots }) =>
      slots
        .map(({ name }) => name)
        .join(' ')
        .trim(),
    ),
  ).toEqual(['e1 e4', 'e2 e3']);
  for (const { slots, quorumMarker } of rows)
    expect(quorumMarker?.x).toBeGreaterThan(slots[2]?.x ?? Number.NaN);
});

describe("a member's entry", () => {
  const getMemberValues = (id: string, step: number) =>
    layoutStepEnd(id, step).members.map(({ values }) =>
      values.map(({ text, uncommitted }) => (uncommitted ? `(${text})` : text)).join(' '),
    );

  test('is drawn as committed only when that member knows it is', () => {
    expect(getMemberValues('log-replication', 4)).toEqual(['x=0 x=1', 'x=0 (x=1)', 'x=0']);
    expect(getMemberValues('log-replication', 6)).toEqual(['x=0 x=1', 'x=0 x=1', 'x=0 x=1']);
  });

  test('from an older term is committed by three copies only without the rule', () => {
    const seen = (id: string, step: number) => [
      layoutStepEnd(id, step).lessonMarks.counts[0]?.text,
      getMemberValues(id, step)[2],
    ];
    expect(seen('figure-8', 5)).toEqual(['without the rule', 'x=1 term 2']);
    expect(seen('own-term', 4)).toEqual(['with the rule', '(x=1 term 2)']);
  });

  test("is committed with the rule once three members have the leader's own entry", () => {
    expect(getMemberValues('own-term', 5)[2]).toBe('(x=1 term 2) (empty term 4)');
    expect(getMemberValues('own-term', 6).slice(2)).toEqual([
      'x=1 term 2 empty term 4',
      '',
      '(y=1 term 3)',
    ]);
  });

  test('turns an ok into a loss only when it is overwritten', () => {
    const stills = [
      layoutStepEnd('figure-8', 7),
      layoutStepEnd('figure-8', 8),
      layoutStepEnd('own-term', 8),
    ];
    expect(stills.map(({ lessonMarks }) => lessonMarks.clientBoxes[0]?.textLines[0]?.text)).toEqual(
      ['ok', 'ok, but lost', 'ok'],
    );
    expect(stills.map(({ members }) => members[0]?.values[0]?.isLost)).toEqual([
      false,
      true,
      false,
    ]);
  });
});

test("clients have the lesson's names for them, in the language of the page", () => {
  const boxes = (lang: 'en' | 'ko') =>
    layoutStepEnd('minority-leader', 7, DESKTOP, lang).lessonMarks.clientBoxes.map(
      ({ name }) => name,
    );
  expect(boxes('en')).toEqual(['writer', 'writer 2']);
  expect(boxes('ko')).toEqual(['쓰는 쪽', '쓰는 쪽 2']);
});

describe('a partition', () => {
  test('ends messages at its line', () => {
    const { inFlightMessages, background } = layoutStepEnd('minority-leader', 4);
    const ended = inFlightMessages.filter(({ isDropped }) => isDropped);
    expect(ended).toHaveLength(3);
    for (const { x, y } of ended) {
      const { point, normal } = background.partitionLine ?? {
        point: { x: 0, y: 0 },
        normal: { x: 0, y: 0 },
      };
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
  ])('keeps members and clients on their own side in a figure of %i×%i', (width, height) => {
    for (const lang of ['en', 'ko'] as const)
      for (const step of [4, 5, 6, 7]) {
        const { background, members, lessonMarks } = layoutStepEnd(
          'minority-leader',
          step,
          createFigureSize(width, height),
          lang,
        );
        const line = background.partitionLine ?? expect.fail('there is no cut');
        for (const member of members) {
          const away = (x: number, y: number) =>
            getSignedDistance(line, { x, y }) * Math.sign(getSignedDistance(line, member));
          expect(away(member.x, member.y)).toBeGreaterThan(member.r + 9);
          for (const { x, y } of member.values) expect(away(x, y)).toBeGreaterThan(27);
          for (const box of lessonMarks.clientBoxes.filter((item) => item.member === member.id))
            for (const h of [-0.5, 0.5])
              for (const v of [-0.5, 0.5])
                expect(
                  away(box.x + h * box.width, box.y + v * box.height),
                  box.name,
                ).toBeGreaterThan(12);
        }
        if (step === 4 || step === 7)
          expect(lessonMarks.clientBoxes[0]?.textLines.map(({ tone }) => tone)).toContain(
            'meaning',
          );
      }
  });

  test.each([
    ['a desk', DESKTOP],
    ['a phone', PHONE],
    ['a low stage', createFigureSize(1_120, 392)],
  ])('that heals moves no client on %s', (_name, where) => {
    const places = (step: number) =>
      layoutStepEnd('minority-leader', step, where).lessonMarks.clientBoxes.map(({ id, x, y }) => [
        id,
        x,
        y,
      ]);
    expect(places(7)).toHaveLength(2);
    expect(places(8)).toEqual(places(7));
  });
});

test('members hold what clients have written, and uncommitted values are marked', () => {
  const values = (step: number) =>
    layoutStepEnd('quorum-loss', step).members.map(({ values }) =>
      values.map(({ text, uncommitted }) => (uncommitted ? `(${text})` : text)).join(' '),
    );
  expect(values(3)).toEqual(['x=1 (x=2)', 'x=1', 'x=1']);
  expect(values(9)).toEqual(['x=2', 'x=2', 'x=1']);
});

test('on a projector values have space for large text, and an error wraps clear of the members', () => {
  const projector = { ...DESKTOP, isLarge: true };
  const { members, lessonMarks } = layoutStepEnd('minority-leader', 4, projector);
  expect(members[0]?.values[0]?.width).toBeGreaterThan('x=1'.length * 12 + 12);
  const responses = lessonMarks.clientBoxes[0]?.textLines.filter(({ tone }) => tone === 'received');
  expect(responses?.map(({ text }) => text)).toEqual(['context deadline', 'exceeded']);
});

test("a client's text is shortened rather than drawn over a member", () => {
  const { members, lessonMarks } = layoutStepEnd('split', 1, createFigureSize(1_024, 520));
  const words = lessonMarks.clientBoxes[0]?.textLines ?? [];
  expect(words.map(({ text }) => text)).toEqual([
    'context deadline',
    'exceeded',
    expect.stringMatching(/^after/),
  ]);
  const above = members[1] ?? expect.fail('there is no e2');
  for (const { y } of words) expect(y - 16).toBeGreaterThan(above.y + above.r);
});

test('stacked clients show their responses inside their boxes, a value with its key', () => {
  const within = layoutStepEnd('quorum-loss', 6, PHONE).lessonMarks.clientBoxes.map(
    ({ name, y, height, textLines }) =>
      `${name}: ${textLines.find((word) => Math.abs(word.y - y) < height / 2)?.text}`,
  );
  expect(within).toEqual(['writer: timed out', 'local: x=1', 'strict: timed out']);
});
