/** Tests the ring as lessons draw it, on their own runs. */

import { pairs } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { layoutSummary } from '../../../../../src/features/activities/lesson/lessonLayout';
import { parseScenario } from '../../../../../src/scenario/read/yaml';
import { loadQueryHandlersForCluster } from '../../../../../src/sim/cluster/assembly/registry';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { readRaftWorld } from '../../../../../src/views/etcd/raftWorld';
import { sampleLine } from '../../../../../src/views/etcd/ring/clients';
import { layoutRing } from '../../../../../src/views/etcd/ring/layoutEtcdRing';
import { centerArea } from '../../../../../src/views/hosts/ringGeometry';
import { fitStage, getFigureBounds } from '../../../../../src/viz/figureStage';
import { area, areasOverlap, containsArea, getCenter } from '../../../../../src/viz/geometry';
import type { Mark } from '../../../../../src/viz/marks';
import { buildScene } from '../../../../../src/worker/lessons/scene';
import { LEAD_IN_MS, ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { EARLIER_EDITIONS } from '../../../../support/earlierEditions';
import { findMarkProblems } from '../../../../support/geometry';
import { testCases } from '../../../../support/testCases';
import { getCachedRun, SHIPPED } from '../../../scenario/shipped/shipped';
import { getText } from '../marks';
import { NOW, WORLDS } from './worlds';

const components = await loadQueryHandlersForCluster();
const createStage = (width: number, height: number, isProjector = false) => ({
  bounds: getFigureBounds({ width, height }, 'ring'),
  isProjector,
});
const DESKTOP = createStage(1_350, 610);
const PHONE = createStage(370, 342);
/** On a phone, the summary leaves the picture 240 px; see summary.css. */
const { stage: summarySize } = fitStage({ width: 370, height: 240 });
const PHONE_SUMMARY = createStage(summarySize.width, summarySize.height);
const layoutBesidePanel = (width: number) =>
  layoutSummary({ width, height: 480 }, { figure: 'ring', lesson: [] });

/** A custom lesson with an even number of members. */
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

const LESSONS = [
  ...SHIPPED,
  ...('scenario' in CUSTOM_LESSON ? [CUSTOM_LESSON.scenario] : []),
].filter(({ figure }) => figure === 'ring');

/** An edition that stops after each part of one election. */
const ELECTION = 'first-election.06d29790';

/** Returns a function that lays out the figure at the end of a step, counted from 1. */
function openCommandStep(id: string, step: number) {
  const scenario =
    LESSONS.find((item) => item.id === id) ??
    EARLIER_EDITIONS.find(({ name }) => name === id)?.scenario ??
    expect.fail(`there is no ${id}`);
  const { history, branchOf } = getCachedRun(scenario, scenario.seed);
  const place = {
    history,
    getPresetBranch: branchOf,
    world: history.worldAt(0),
    at: 0,
    eventCount: 0,
  };
  const scene =
    buildScene({ ...place, branch: () => history }, step - 1, components) ??
    expect.fail('there is no scene');
  const { objects, at, arrivedMessages } = new ScenePlayback(scene, LEAD_IN_MS.sentence).getFrame(
    Number.POSITIVE_INFINITY,
  );
  const leases = objects.get('leases');
  return (stage = DESKTOP, lang: 'en' | 'ko' = 'en') =>
    layoutRing({
      ...stage,
      world: readRaftWorld(objects, (item) => scenario.titles[item]?.[lang]),
      now: at,
      show: new Set(scenario.lesson[step - 1]?.scene?.show),
      allLayers: new Set(scenario.lesson.flatMap((item) => item.scene?.show ?? [])),
      leases: leases?.kind === 'leases' ? leases : undefined,
      arrivedMessages,
      titles: scenario.titles,
      texts: raftTexts[lang],
      reducedMotion: false,
    }).marks;
}

const pick = (marks: readonly Mark[], key: RegExp) => marks.filter((mark) => key.test(mark.key));
const getTexts = (id: string, step: number, key: RegExp, stage = DESKTOP) =>
  pick(openCommandStep(id, step)(stage), key).map(getText);
const CLIENTS = /^client\/\S+$/;

/** Each member's entries, with the uncommitted ones in parentheses. */
function getEntries(id: string, step: number, stage = DESKTOP): string[] {
  const marks = openCommandStep(id, step)(stage);
  return pick(marks, /^etcd\/e\d$/).map(({ key }) =>
    pick(marks, new RegExp(`^${key}( entry|/)`))
      .map((mark) => (mark.body?.dash ? `(${getText(mark)})` : getText(mark)))
      .join(' '),
  );
}

/** The geometry checker compares bodies, and a cylinder has none. */
function findCoveredMembers(marks: readonly Mark[]): string[] {
  return pick(marks, CLIENTS).flatMap((client) =>
    pick(marks, /^etcd\/\w+$/)
      .filter((member) => areasOverlap(client, member))
      .map(({ key }) => `${client.key} covers ${key}`),
  );
}

/** Small areas along the marks' paths. */
function sampleLines(marks: readonly Mark[]) {
  return marks.flatMap(({ x, y, parts }) => {
    const points = [...parts[0].path.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)].map((match) => {
      return { x: x + Number(match[1]), y: y + Number(match[2]) };
    });
    return [...pairs(points, sampleLine).flat(), ...points.map((at) => centerArea(at, 8))];
  });
}

const MOST_CROWDED = ['minority-leader', 'own-term', 'split'];

testCases(LESSONS, ({ id }) => MOST_CROWDED.includes(id))(
  'every step of $id fits its stage without overlap',
  ({ id, lesson }) => {
    const stages = [DESKTOP, PHONE, createStage(1_180, 350), createStage(992, 440, true)];
    const faults = lesson.flatMap((_, i) => {
      const layout = openCommandStep(id, i + 1);
      const hasCount = lesson[i].scene?.show.some((layer) => /^(majority|voters)$/.test(layer));
      return [...stages, ...(i === lesson.length - 1 ? [PHONE_SUMMARY] : [])].flatMap((stage) =>
        (['en', 'ko'] as const).flatMap((lang) => {
          const marks = layout(stage, lang);
          const wanted = hasCount ? 1 + pick(marks, /^border$/).length : 0;
          return [
            ...findMarkProblems({ ...stage.bounds, marks }),
            ...findCoveredMembers(marks),
            ...(pick(marks, /^count /).length < wanted ? ['a count is missing'] : []),
          ].map(
            (fault) =>
              `step ${i + 1}, ${stage.bounds.width}x${stage.bounds.height}, ${lang}: ${fault}`,
          );
        }),
      );
    });
    expect(faults).toEqual([]);
  },
);

describe('the row of votes', () => {
  test("starts with the candidate's own vote, and includes late votes", () => {
    const count = (step: number) => getTexts(ELECTION, step, /^vote /).filter(Boolean).length;
    expect([3, 4, 5].map(count)).toEqual([1, 3, 5]);
  });

  test('marks the quorum only once it is reached', () => {
    expect([3, 4].map((step) => getTexts(ELECTION, step, /^needed/))).toEqual([[], ['quorum']]);
  });

  test.each([
    ['first-election', 7],
    ['split-vote', 4],
  ])('fits beside "In a real cluster", above the options: %s, step %i', (id, step) => {
    for (const width of [992, 1_180]) {
      const { bounds } = layoutBesidePanel(width);
      const marks = openCommandStep(id, step)({ bounds, isProjector: false });
      expect(findMarkProblems({ ...bounds, marks })).toEqual([]);
      expect(pick(marks, /^vote /)[0]?.width).toBeGreaterThan(30);
    }
  });

  test('is drawn for each rival candidate', () => {
    expect(getTexts('split-vote', 4, /^vote /)).toEqual(['e1', 'e4', '', '', 'e2', 'e3', '', '']);
  });
});

describe("a member's entry", () => {
  test('is drawn as committed only when that member knows it is', () => {
    expect(getEntries('log-replication', 4)).toEqual([
      'T2 x=0 T2 x=1',
      'T2 x=0 (T2 x=1)',
      'T2 x=0',
    ]);
    expect(getEntries('log-replication', 6)).toEqual(Array(3).fill('T2 x=0 T2 x=1'));
  });

  test('from an older term is committed by three replicas only without the rule', () => {
    const read = (id: string, step: number) => [
      ...getTexts(id, step, /^ownTermCommit/),
      getEntries(id, step)[2],
    ];
    expect(read('figure-8', 5)).toEqual(['commit rule off', 'T2 x=1']);
    expect(read('own-term', 4)).toEqual(['commit rule on', '(T2 x=1)']);
  });

  test("is committed with the rule once three members have the leader's own entry", () => {
    expect(getEntries('own-term', 5)[2]).toBe('(T2 x=1) (T4 empty)');
    expect(getEntries('own-term', 6).slice(2)).toEqual(['T2 x=1 T4 empty', '', '(T3 y=1)']);
  });

  test.each([
    ['figure-8', 7, false],
    ['figure-8', 8, true],
    ['own-term', 8, false],
  ])('turns an ok into a loss only when it is overwritten: %s, step %i', (id, step, isLost) => {
    const marks = openCommandStep(id, step)();
    expect(pick(marks, CLIENTS)[0]?.texts?.[1]?.text).toBe(isLost ? 'ok, but lost' : 'ok');
    expect(pick(marks, /^etcd\/e1\//)[0]?.className.includes('tone-fail')).toBe(isLost);
  });

  test('is what clients have written, with an uncommitted value after the committed one', () => {
    expect(getEntries('quorum-loss', 3)).toEqual(['T2 x=1 (T2 x=2)', 'T2 x=1', 'T2 x=1']);
    expect(getEntries('quorum-loss', 9)).toEqual(['T2 x=1 T2 x=2', 'T2 x=1 T2 x=2', 'T2 x=1']);
  });
});

test.each([DESKTOP, PHONE])('the step on Log Matching shows each index and term', (stage) => {
  expect(getTexts('log-replication', 6, /^index of /, stage).join(' ')).toBe('3 4 3 4 3 4');
  expect(getEntries('log-replication', 6, stage)).toEqual(Array(3).fill('T2 x=0 T2 x=1'));
});

test('the lesson on elections draws terms from the step that explains them', () => {
  const count = (step: number) => getTexts('first-election', step, / term$/).length;
  expect([1, 2, 3, 5, 6, 7].map(count)).toEqual([0, 0, 0, 5, 5, 5]);
});

test.each([
  [2, 10],
  [7, 25],
])("on a phone, neither a border nor a client's wire touches a caption: step %i", (step, count) => {
  const marks = openCommandStep('minority-leader', step)(PHONE);
  const lines = sampleLines(pick(marks, /^border$|^client\/\S+ link$/));
  const captions = pick(marks, /^(index of )?etcd\/e\d( role| term| log|\/)/);
  expect(captions).toHaveLength(count);
  expect(captions.filter((mark) => lines.some((box) => areasOverlap(box, mark)))).toEqual([]);
});

describe('clients', () => {
  test("have the lesson's names, in the language of the page", () => {
    const { titles } = LESSONS.find(({ id }) => id === 'minority-leader') ?? expect.fail();
    for (const lang of ['en', 'ko'] as const) {
      const clients = pick(openCommandStep('minority-leader', 7)(DESKTOP, lang), CLIENTS);
      expect(clients).toHaveLength(2);
      for (const { key, texts } of clients)
        expect(texts?.[0]?.text).toBe(`$ ${titles[key]?.[lang]}`);
    }
  });

  test.each([DESKTOP, PHONE])('show the exact error, and stay when a partition heals', (stage) => {
    const [before = [], after] = [7, 8].map((step) =>
      pick(openCommandStep('minority-leader', step)(stage), CLIENTS),
    );
    expect(before.map(getText)[0]).toContain('context deadline exceeded');
    expect(after).toEqual(before);
  });

  test('show one line each when there are three, a value with its key', () => {
    const clients = pick(openCommandStep('quorum-loss', 6)(PHONE), CLIENTS);
    expect(clients.map(({ texts }) => texts?.[1]?.text)).toEqual(['timed out', 'x=1', 'timed out']);
  });
});

test('a partition cuts the links between its sides, and messages end at its border', () => {
  const marks = openCommandStep('minority-leader', 4)();
  expect(marks.filter(({ data }) => data?.state === 'cut')).toHaveLength(6);
  expect(pick(marks, /^count /).map(getText)).toEqual(['2 of 5: no quorum', '3 of 5: quorum']);
  const dropped = marks.filter(({ className }) => className.includes('dropped')).map(getCenter);
  expect(dropped.length).toBeGreaterThanOrEqual(3);
  const border = marks.find(({ key }) => key === 'border') ?? expect.fail('there is no border');
  const [x1, y1, x2, y2] = border.parts[0].path.match(/-?[\d.]+/g).map(Number);
  const length = Math.hypot(x2 - x1, y2 - y1);
  for (const { x, y } of dropped) {
    const area = (x2 - x1) * (y - border.y - y1) - (y2 - y1) * (x - border.x - x1);
    // The cross, whose radius is 7, touches the border.
    expect(Math.abs(area) / length).toBeLessThan(7);
  }
});

test("a border's name is left out where a handle would cover it", () => {
  const world = readRaftWorld(new Map(WORLDS['two-leaders']?.map((item, i) => [`${i}`, item])));
  const sides = [
    { letter: 'A', members: ['e1'], majority: false },
    { letter: 'B', members: ['e2', 'e3', 'e4', 'e5'], majority: true },
  ];
  const hasName = (width: number, height: number) =>
    layoutRing({
      bounds: area(0, 0, width, height),
      world: { ...world, network: world.network && { ...world.network, sides } },
      now: NOW,
      show: new Set(['members']),
      texts: raftTexts.en,
      reducedMotion: false,
    }).marks.some(({ key }) => key === 'partition');
  expect([hasName(1_350, 610), hasName(370, 342)]).toEqual([true, false]);
});

describe('the lesson about replicas', () => {
  test('gives every member the line of the file, and later the key of the pod', () => {
    expect(getTexts('etc-to-etcd.9e32acde', 1, / file$/)[0]).toMatch(/\.conf port=80$/);
    expect(getEntries('etc-to-etcd.9e32acde', 1)).toEqual(Array(3).fill('port=80'));
    expect(getEntries('etc-to-etcd.9e32acde', 6, PHONE)).toEqual(
      ['/registry/pods/default', '…', '…'].map((path) => `port=443 ${path}/pay=Running`),
    );
  });

  test('draws no leader until its layer is shown', () => {
    const countLeaders = (step: number) =>
      openCommandStep('etc-to-etcd.9e32acde', step)().filter(({ data }) => data?.state === 'leader')
        .length;
    expect([1, 4, 5].map(countLeaders)).toEqual([0, 0, 1]);
  });
});

test('a disk is empty after a wipe, and has the snapshot after a restore', () => {
  expect([3, 4, 5, 6].map((step) => getTexts('etcd-backup', step, /e1 disk$/)[0])).toEqual([
    'disk: x=2',
    'disk: empty',
    'disk: snapshot',
    'disk: snapshot',
  ]);
});

test('a slow disk fills while it writes, and holds only finished writes', () => {
  const [stalled, fast] = pick(openCommandStep('slow-disk', 4)(), / disk$/);
  expect(stalled && getText(stalled)).toMatch(/^disk \(.+\): x=2$/);
  expect([stalled?.parts?.length, fast?.parts?.length]).toEqual([1, 0]);
});

test.each([
  [2, '2 of 3: quorum, needs 2', 3],
  [4, '2 of 4: no quorum, needs 3 with e4', 3],
  [6, '2 of 2: quorum, needs 2', 2],
  [9, '3 of 3: quorum, needs 2', 3],
])('in step %i of a replacement the outline surrounds the voters: %s', (step, text, corners) => {
  const marks = openCommandStep('replace-member', step)();
  expect([...pick(marks, /^count /), ...pick(marks, /^note of /)].map(getText).join(', ')).toBe(
    text,
  );
  expect(pick(marks, /^voters$/)[0]?.parts?.[0]?.path.match(/[ML]/g)).toHaveLength(corners);
});

test("no client's link crosses the name in the ring's center", () => {
  const layout = openCommandStep('etc-to-etcd.9e32acde', 4);
  const { bounds } = layoutBesidePanel(1_180);
  for (const stage of [DESKTOP, PHONE, { bounds, isProjector: false }]) {
    const marks = layout(stage);
    const name = pick(marks, /^etcd$/)[0] ?? expect.fail('the name is missing');
    const points = pick(marks, /^client\/\S+ link$/).flatMap(({ x, y, parts }) => {
      const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = parts?.[0]?.path.match(/[\d.]+/g)?.map(Number) ?? [];
      return Array.from({ length: 100 }, (_, i) =>
        area(x + x1 + ((x2 - x1) * i) / 100, y + y1 + ((y2 - y1) * i) / 100, 0, 0),
      );
    });
    expect(points).toHaveLength(200);
    expect(points.filter((point) => containsArea(name, point))).toEqual([]);
  }
});

test('a picture of any width has the home page’s captions, with only what the step shows', () => {
  const getCaptions = (id: string, step: number, stage = DESKTOP) =>
    pick(openCommandStep(id, step)(stage), /^etcd\/e\d (role|term)$/).map(getText);
  expect(getCaptions(ELECTION, 1)).toEqual(Array(5).fill('Follower'));
  expect(getCaptions(ELECTION, 5).slice(0, 4)).toEqual(['Follower', 'term 1', 'Leader', 'term 1']);
  expect(getCaptions('etc-to-etcd.9e32acde', 1)).toEqual([]);
  expect(getCaptions(ELECTION, 5, PHONE)).toEqual(getCaptions(ELECTION, 5));
});

test('a follower’s timer is drawn in every step, except in a lesson about copies', () => {
  const hasArc = (id: string, step: number) =>
    pick(openCommandStep(id, step)(PHONE), /^etcd\/e3$/)[0].parts.some(
      ({ stroke, strokeWidth }, i) => i === 1 && stroke === 'tone' && strokeWidth > 2,
    );
  expect([1, 2, 3].map((step) => hasArc('first-election', step))).toEqual([true, true, true]);
  expect(hasArc('lease-expires', 1)).toBe(false);
});

test.each([
  [3, ['Store x=1', '✓ Stored']],
  [5, ['Store x=1', 'Committed']],
])('a message keeps the stage’s words after it has arrived: step %i', (step, words) => {
  for (const stage of [DESKTOP, PHONE]) {
    const marks = openCommandStep('log-replication', step)(stage);
    const messages = marks.filter(({ className }) => className.includes('kit-message'));
    expect(messages.map(getText)).toEqual(words);
  }
});

test('no message covers a client on a phone', () => {
  const marks = openCommandStep('quorum-loss', 5)(PHONE);
  const messages = marks.filter(({ className }) => className.includes('kit-message'));
  expect(messages.map(getText)).toEqual(['get x', 'get x']);
  for (const client of pick(marks, CLIENTS))
    expect(messages.filter((message) => areasOverlap(message, client))).toEqual([]);
});

test.each([
  ['log-replication', 6, 3],
  ['minority-leader', 8, 5],
])('every member has its term on a phone: %s, step %i', (id, step, count) => {
  expect(getTexts(id, step, /^etcd\/e\d term$/, PHONE)).toHaveLength(count);
});

test('no client stands on a wire between two members on a phone', () => {
  const marks = openCommandStep('quorum-loss', 6)(PHONE);
  const [first, ...others] = pick(marks, /^etcd\/e\d$/).map(getCenter);
  const wires = others.flatMap((other) => sampleLine(first, other));
  const clients = pick(marks, CLIENTS);
  expect(clients).toHaveLength(3);
  expect(clients.filter((client) => wires.some((wire) => areasOverlap(wire, client)))).toEqual([]);
});

test("on a phone, the quorum counts keep a margin from the clients' wires", () => {
  const marks = openCommandStep('minority-leader', 7)(PHONE);
  const wires = sampleLines(pick(marks, /^client\/\S+ link$/));
  const touches = pick(marks, /^count /).map((count) => {
    const box = centerArea(getCenter(count), count.width + 10, count.height + 5);
    return wires.some((wire) => areasOverlap(wire, box));
  });
  expect(touches).toEqual([false, false]);
});
