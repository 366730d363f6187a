/**
 * What each role says and draws for a given state. `shippedLevels.test.ts` plays the real levels.
 */

import { describe, expect, test } from 'vitest';
import type { PictureNode, PicturePod } from '../../../../src/scenario/levels/roles/scheduler';
import type { PlayedTurn } from '../../../../src/scenario/levels/types';
import type { RoleContext, RoleView } from '../../../../src/views/levels/roleView';
import { schedulerView } from '../../../../src/views/levels/scheduler/schedulerView';
import { getMark, readStyles, readText } from '../../../support/drawnMarks';
import { partial } from '../../../support/partial';

const CONTEXT = partial<RoleContext>({ lang: 'en', scenario: { cluster: {} } });
const CANVAS = { width: 640, height: 400, isNarrow: false };

function show<Picture>(view: RoleView<unknown, unknown, Picture>, picture: NoInfer<Picture>) {
  const input = {
    ...CONTEXT,
    picture,
    turns: [],
    isStudents: true,
    canvas: CANVAS,
  };
  return {
    sentence: view.describePicture(picture, CONTEXT),
    summary: view.summarize(picture, CONTEXT),
    marks: view.layoutPicture(input),
  };
}

const explain = (view: RoleView, turn: Partial<PlayedTurn>) =>
  view.explainDifference(partial<PlayedTurn>(turn), CONTEXT);

describe('kube-scheduler', () => {
  const createNode = (name: string, isOff = false): PictureNode => ({
    name,
    zone: '',
    milliCpu: 4_000,
    taints: [],
    isReady: true,
    isOff,
  });
  const createPod = (name: string, node: string, milliCpu = 1_000): PicturePod => ({
    name,
    node,
    milliCpu,
    phase: node ? 'Running' : 'Pending',
    printedStatus: node ? 'Running' : 'Pending',
    isReady: node !== '',
    isEnding: false,
    priority: 0,
    tolerates: [],
    message: '',
  });
  const nodes = [createNode('a'), createNode('b')];

  test("stacks pods by their requests, and shows each node's free CPUs", () => {
    const { marks } = show(schedulerView, {
      nodes,
      pods: [createPod('one', 'a'), createPod('two', 'a', 2_000), createPod('five', 'b', 5_000)],
    });
    const [one, two] = [getMark(marks, 'pod/one'), getMark(marks, 'pod/two')];
    expect(two.height + 3).toBeCloseTo(2 * (one.height + 3));
    expect(two.y + two.height).toBeLessThan(one.y);
    expect(readText(marks, 'node/a')).toContain('1 CPU free');
    expect(readText(marks, 'node/b')).toContain('1 CPU over');
    expect(readStyles(marks, 'node/b')).toContain('no');
  });

  test('never rounds a node with pods up to fully free', () => {
    const { marks } = show(schedulerView, { nodes, pods: [createPod('tiny', 'a', 3)] });
    expect(readText(marks, 'node/a')).toContain('3.99 CPU free');
    expect(readText(marks, 'node/b')).toContain('4 CPU free');
  });

  test('does not count the pods of a node without power, and says why one is Pending', () => {
    const pending = {
      ...createPod('big', ''),
      message: '0/2 nodes are available: 2 Insufficient cpu. preemption: none.',
    };
    const { sentence, summary, marks } = show(schedulerView, {
      nodes: [createNode('a', true), createNode('b')],
      pods: [createPod('one', 'a'), createPod('two', 'b'), pending],
    });
    expect([sentence, summary]).toEqual([
      'The power is off on `a`. Still running: `two`.',
      '1 of 3 run',
    ]);
    expect(readText(marks, 'pod/big')).toContain('Pending: no room');
    expect(getMark(marks, 'pod/big').target?.label).toContain('2 Insufficient cpu');
  });

  test('names the plugin that gave its node the largest lead', () => {
    const scores = [
      { node: 'a', total: 150, plugins: { Small: 100, Large: 50 } },
      { node: 'b', total: 100, plugins: { Small: 90, Large: 10 } },
    ];
    const turn = {
      kind: 'schedule',
      known: { pod: { name: 'new' } },
      choice: 'b',
      componentChoice: 'a',
      reason: { refusals: [], scores },
    };
    expect(explain(schedulerView, turn)).toContain('150 against 100, mostly because of `Large`');
  });

  test('charges for packing only if a failure would cost more pods', () => {
    const place = (...nodeNames: string[]) => ({
      nodes,
      pods: nodeNames.map((node, i) => createPod(`web-bcdf${'ghj'[i]}`, node)),
    });
    expect(
      schedulerView.findPrice?.(place('b', 'a', 'a'), place('a', 'b', 'b'), CONTEXT)?.text,
    ).toBe('If `a` fails, you lose 2 `web` pods. kube-scheduler loses 1.');
    expect(schedulerView.findPrice?.(place('a', 'b'), place('b', 'a'), CONTEXT)).toBeNull();
  });
});
