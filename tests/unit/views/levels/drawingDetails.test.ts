/** The less common states of the levels' drawings, and their arrangement on both canvases. */

import { describe, expect, test } from 'vitest';
import { LEAVE_PENDING } from '../../../../src/sim/scheduler/moves';
import type { RoleView } from '../../../../src/views/levels/roleView';
import { schedulerView } from '../../../../src/views/levels/scheduler/schedulerView';
import { area, areasOverlap, containsArea } from '../../../../src/viz/geometry';
import type { Mark } from '../../../../src/viz/marks';
import { getMark, readStyles, readText } from '../../../support/drawnMarks';

const WIDE = { width: 640, height: 400, isNarrow: false };
const DEFAULTS = {
  lang: 'en',
  scenario: { cluster: {} },
  canvas: WIDE,
  chosen: null,
  turns: [],
  differingMove: null,
  isStudents: true,
};

function drawPicture(view: RoleView, picture: object, input: object = {}) {
  const fields = { ...DEFAULTS, picture, ...input };
  return view.layoutPicture(fields as unknown as Parameters<RoleView['layoutPicture']>[0]);
}

const listKeys = (marks: readonly Mark[], pattern: RegExp) =>
  marks.map(({ key }) => key).filter((key) => pattern.test(key));

/** The named marks lie inside `outer`, give or take a pixel, and do not cover each other. */
function expectSideBySide(marks: readonly Mark[], outer: Mark | typeof WIDE, keys: string[]) {
  const { x, y, width, height } = { x: 0, y: 0, ...outer };
  const bounds = area(x - 1, y - 1, width + 2, height + 2);
  const named = keys.map((key) => getMark(marks, key));
  const isMisplaced = (mark: Mark) =>
    !containsArea(bounds, mark) ||
    named.some((other) => other !== mark && areasOverlap(mark, other));
  expect(named.filter(isMisplaced).map(({ key }) => key)).toEqual([]);
}

describe('kube-scheduler', () => {
  const nodes = ['a', 'b'].map((name) => ({
    name,
    zone: '',
    milliCpu: 4_000,
    taints: [],
    isReady: true,
  }));
  const createPod = (name: string, node: string, phase = node ? 'Running' : 'Pending') => ({
    name,
    node,
    phase,
    printedStatus: phase === 'Failed' ? 'OutOfcpu' : phase,
    milliCpu: 1_000,
    priority: 0,
    tolerates: [],
    message: '',
  });
  const known = {
    nodes,
    pods: [createPod('old', 'a')],
    pod: createPod('new', ''),
    victims: [],
    upcoming: [{ name: 'big', milliCpu: 4_000 }],
  };

  test.each([
    ['schedule', null, 'you', 'pod/new'],
    ['schedule', 'b', 'node/b', undefined],
    ['schedule', LEAVE_PENDING, 'you', undefined],
    ['preempt', null, 'you', undefined],
    ['preempt', 'old', 'you', undefined],
  ])('in a turn to %s, the move %s leaves the pod in %s', (kind, chosen, place, draggedKey) => {
    const input = { ...DEFAULTS, turn: { kind, known }, picture: known, chosen };
    const board = schedulerView.layoutBoard(
      input as unknown as Parameters<typeof schedulerView.layoutBoard>[0],
    );
    const { marks } = board;
    expect(board.draggedKey).toBe(draggedKey);
    expect(listKeys(marks, /^pod\/new$/)).toHaveLength(1);
    expectSideBySide(marks, getMark(marks, place), ['pod/new']);
    expectSideBySide(marks, getMark(marks, 'you'), ['pod/big']);
    expect(getMark(marks, 'pod/big').className).toContain('receded');
    expect(readText(marks, 'pod/old').includes('evicted')).toBe(chosen === 'old');
  });

  test.each([
    [[], 'none', 'No pod is waiting.', false],
    [[createPod('new', '')], 'why/Pending', 'Pending', false],
    [[createPod('new', ''), createPod('old', 'a', 'Failed')], 'why/', 'OutOfcpu on a', true],
  ])('says above the nodes why the pods %j have no place', (pods, prefix, text, isRed) => {
    const marks = drawPicture(schedulerView, { nodes, pods });
    const [key = ''] = listKeys(marks, new RegExp(`^${prefix}`));
    expect([readText(marks, key), readStyles(marks, key).includes('no')]).toEqual([text, isRed]);
    expectSideBySide(marks, WIDE, listKeys(marks, /^(pod|node)\/\w+$/));
  });

  test('numbers the pod of the first move that differs', () => {
    const pods = [createPod('one', 'a'), createPod('two', 'b')];
    const turns = pods.map((pod) => ({ known: { pod } }));
    const marks = drawPicture(schedulerView, { nodes, pods }, { turns, differingMove: 1 });
    expect(readText(marks, 'differs')).toBe('2');
    expect(areasOverlap(getMark(marks, 'differs'), getMark(marks, 'pod/two'))).toBe(true);
  });
});
