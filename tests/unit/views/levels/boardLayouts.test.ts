/** Parts of the levels' drawings, from given data. `roles.test.ts` draws whole boards. */

import { describe, expect, test } from 'vitest';
import type { PictureNode, PicturePod } from '../../../../src/scenario/levels/roles/scheduler';
import { layoutPodGrid } from '../../../../src/views/levels/controller/podGrid';
import { memberView } from '../../../../src/views/levels/member/memberView';
import { replicaView } from '../../../../src/views/levels/replica/replicaView';
import type { BoardInput, PictureInput, RoleView } from '../../../../src/views/levels/roleView';
import { layoutNodeColumns } from '../../../../src/views/levels/scheduler/layoutNodeColumns';
import { toPodBlock } from '../../../../src/views/levels/scheduler/podBlock';
import { schedulerLevelTexts } from '../../../../src/views/levels/scheduler/schedulerTexts';
import { layoutYouCard } from '../../../../src/views/levels/youCard';
import { area, containsArea } from '../../../../src/viz/geometry';
import type { Mark } from '../../../../src/viz/marks';
import { getMark, hasMark, readText } from '../../../support/drawnMarks';
import { partial } from '../../../support/partial';

const CONTEXT = {
  lang: 'en',
  scenario: { cluster: {} },
  canvas: { width: 640, height: 400, isNarrow: false },
};

function drawBoard(view: RoleView, known: object) {
  return view.layoutBoard({ ...CONTEXT, turn: { known } } as unknown as BoardInput<
    unknown,
    unknown,
    unknown
  >).marks;
}

function drawPicture(view: RoleView, picture: object, differingMove: number | null = null) {
  return view.layoutPicture({ ...CONTEXT, picture, differingMove } as unknown as PictureInput<
    unknown,
    unknown,
    unknown
  >);
}

const listKeys = (marks: readonly Mark[], pattern: RegExp) =>
  marks.map(({ key }) => key).filter((key) => pattern.test(key));

test('the note about the clock is left out where it would run into the title', () => {
  const hasNote = (width: number) =>
    hasMark(
      layoutYouCard(
        { title: 'You: kube-scheduler', label: '', tone: 'ink', lang: 'en' },
        area(0, 0, width, 100),
      ),
      'you/clock',
    );
  expect([hasNote(600), hasNote(250)]).toEqual([true, false]);
});

test('pods keep their size up to the usual count, and then shrink to fit', () => {
  const bounds = area(0, 0, 400, 120);
  const draw = (length: number) =>
    layoutPodGrid(
      Array.from({ length }, (_, i) => ({ id: `${i}`, label: '', gap: '' })),
      bounds,
      4,
    );
  const getHeight = (count: number) => getMark(draw(count), '0').height;
  expect(getHeight(1)).toBe(getHeight(4));
  expect(getHeight(5)).toBeLessThan(getHeight(4));
  expect(draw(40).filter((mark) => !containsArea(area(-1, -1, 402, 122), mark))).toEqual([]);
});

describe('an etcd member', () => {
  const createLog = (length: number) =>
    Array.from({ length }, (_, i) => ({ index: i + 1, term: 1, write: '' }));

  test("compares the two last entries, and knows nothing else of the candidate's log", () => {
    const marks = drawBoard(memberView, {
      id: 'e1',
      role: 'follower',
      term: 1,
      vote: null,
      commit: 0,
      voters: ['e1', 'e2', 'e3'],
      log: createLog(2),
      pending: { kind: 'vote', candidate: 'e2', term: 4, lastIndex: 3, lastTerm: 2 },
    });
    expect([1, 2, 3].map((index) => readText(marks, `theirs/${index}`))).toEqual(['?', '?', 'T2']);
    const filled = marks.filter(({ body }) => body?.fill === 'tone');
    expect(listKeys(filled, /^(own|theirs)\/\d$/)).toEqual(['own/2', 'theirs/3']);
    expect(listKeys(marks, /^arrow/)).toEqual(['arrow/e2']);
  });

  test('is drawn lowest, and all logs show the last six indexes of the longest', () => {
    const members = [8, 4, 4].map((length, i) => ({
      name: `e${i + 1}`,
      role: 'follower',
      term: 1,
      commit: 0,
      log: createLog(length),
    }));
    const marks = drawPicture(memberView, {
      you: 'e2',
      members,
      cuts: [],
      messages: [],
      requests: [],
      rivals: [],
    });
    expect(listKeys(marks, /^index/).map((key) => readText(marks, key))).toEqual([
      '3',
      '4',
      '5',
      '6',
      '7',
      '8',
    ]);
    expect(listKeys(marks, /^entry\/e2/)).toEqual(['entry/e2/3/1', 'entry/e2/4/1']);
    for (const peer of ['member/e1', 'member/e3'])
      expect(getMark(marks, 'member/e2').y).toBeGreaterThan(getMark(marks, peer).y);
  });
});

describe('a replica', () => {
  const peers = [
    { name: 'near', value: '1', state: 'counted', roundTripMillis: 1 },
    { name: 'far', value: '1', state: 'reachable', roundTripMillis: 80 },
  ];
  const run = {
    lane: 'a',
    own: { name: 'n1', value: '1' },
    peers,
    latest: '1',
    result: 'fresh',
    millis: 1,
  };
  const picture = {
    reads: [
      { key: 'x', required: 1, written: null, runs: [run] },
      { key: 'y', required: 2, written: 3, runs: [run] },
      { key: 'z', required: null, written: null, runs: [run] },
    ],
  };

  test('has a row for each decided read, and shows the latest or the first that differs', () => {
    const marks = drawPicture(replicaView, picture);
    expect(listKeys(marks, /^move/).map((key) => readText(marks, key))).toEqual([
      'x: own copy',
      'y: W = 3, R = 2',
    ]);
    expect(readText(marks, 'a/title')).toBe('get y: W = 3, R = 2');
    const comparison = drawPicture(replicaView, picture, 0);
    expect([readText(comparison, 'a/title'), readText(comparison, 'differs')]).toEqual([
      'get x',
      '1',
    ]);
  });

  test('shows only the responses that counted, and only long round trips', () => {
    expect(listKeys(drawPicture(replicaView, picture), /response|distance/)).toEqual([
      'a/response/near',
      'a/distance/far',
    ]);
  });
});

describe('kube-scheduler', () => {
  const texts = schedulerLevelTexts.en;

  test("groups nodes in their zones' frames, and scales the columns to the largest node", () => {
    const createColumn = (name: string, zone: string, milliCpu: number) => {
      const node: PictureNode = { name, zone, milliCpu, taints: [], isReady: true };
      return { node, pods: [] };
    };
    const columns = [
      createColumn('a', 'east', 2_000),
      createColumn('b', 'west', 8_000),
      createColumn('c', 'east', 2_000),
    ];
    const { marks, cpuHeight } = layoutNodeColumns(columns, area(0, 0, 600, 300), texts);
    const isInEast = (name: string) =>
      containsArea(getMark(marks, 'zone/east'), getMark(marks, `node/${name}`));
    expect(['a', 'b', 'c'].map(isInEast)).toEqual([true, false, true]);
    expect(8 * cpuHeight).toBeLessThan(getMark(marks, 'node/b').height);
  });

  test.each<[Partial<PicturePod>, string[]]>([
    [{}, []],
    [{ priority: -5 }, ['priority -5']],
    [{ tolerates: ['gpu'], isProtected: true }, ['tolerates gpu', 'has a budget']],
  ])('notes on a pod with %j: %j', (fields, notes) => {
    const pod = partial<PicturePod>({
      name: 'web',
      milliCpu: 500,
      printedStatus: 'Running',
      priority: 0,
      tolerates: [],
    });
    expect(toPodBlock({ ...pod, ...fields }, texts).notes).toEqual(notes);
  });
});
