/**
 * What each role says and draws for a given state. `shippedLevels.test.ts` plays the real levels.
 */

import { describe, expect, test } from 'vitest';
import type {
  AnsweredRequest,
  AnsweredUpdate,
} from '../../../../src/scenario/levels/roles/apiserver';
import type { CloudPicture, ShownPod } from '../../../../src/scenario/levels/roles/controller';
import type { PictureNode, PicturePod } from '../../../../src/scenario/levels/roles/scheduler';
import type { PlayedTurn } from '../../../../src/scenario/levels/types';
import { apiServerView } from '../../../../src/views/levels/apiserver/apiServerView';
import { controllerView } from '../../../../src/views/levels/controller/controllerView';
import { type RoleContext, type RoleView, toOption } from '../../../../src/views/levels/roleView';
import { schedulerView } from '../../../../src/views/levels/scheduler/schedulerView';
import { getMark, hasMark, readStyles, readText, readTone } from '../../../support/drawnMarks';
import { partial } from '../../../support/partial';

const CONTEXT = partial<RoleContext>({ lang: 'en', scenario: { cluster: {} } });
const CANVAS = { width: 640, height: 400, isNarrow: false };

function show<Picture>(view: RoleView<unknown, unknown, Picture>, picture: NoInfer<Picture>) {
  const input = {
    ...CONTEXT,
    picture,
    turns: [],
    differingMove: null,
    isStudents: true,
    canvas: CANVAS,
  };
  return {
    sentence: view.describePicture(picture, CONTEXT),
    summary: view.summarize(picture, CONTEXT),
    marks: view.layoutPicture(input),
  };
}

function drawBoard(view: RoleView, turn: Partial<PlayedTurn>, picture: unknown = {}) {
  return view.layoutBoard({
    ...CONTEXT,
    turn: partial<PlayedTurn>(turn),
    earlier: [],
    chosen: null,
    picture,
    canvas: CANVAS,
  });
}

const explain = (view: RoleView, turn: Partial<PlayedTurn>) =>
  view.explainDifference(partial<PlayedTurn>(turn), CONTEXT);

describe('kube-apiserver', () => {
  const showRequest = (user: string, code: number, stages: AnsweredRequest['stages']) =>
    show(apiServerView, {
      type: 'access',
      requests: [
        { user, code, stages, token: 't', action: 'get secrets', name: 'db', namespace: 'shop' },
      ],
    });

  test.each([
    ['ann', 200, ['passed', 'passed', 'passed'], 'Every request got the right', 'apiserver'],
    ['', 200, ['missed', 'passed', 'passed'], 'A stranger’s request', 'fail'],
    ['', 403, ['missed', 'rejected', 'unreached'], 'only lacks a permission', 'fail'],
    ['ann', 200, ['passed', 'missed', 'passed'], 'without the right to', 'fail'],
    ['ann', 201, ['passed', 'passed', 'missed'], 'its namespace forbids it', 'fail'],
    ['ann', 403, ['passed', 'overruled', 'unreached'], 'got 403 from a check', 'fail'],
  ] as const)(
    'judges the request of "%s" that got %i after %j',
    (user, code, stages, sentence, tone) => {
      const shown = showRequest(user, code, stages);
      expect(shown.sentence).toContain(sentence);
      expect(readTone(shown.marks, '0/result')).toBe(tone);
      expect(shown.summary).toBe(`${tone === 'fail' ? 0 : 1} of 1 as the rules say`);
    },
  );

  test('draws arrows only up to the stage that rejects', () => {
    const { marks } = showRequest('ann', 403, ['passed', 'rejected', 'unreached']);
    expect(marks.map(({ key }) => key).filter((key) => key.includes('arrow'))).toEqual([
      '0/arrow/0',
    ]);
  });

  const first: AnsweredUpdate = {
    user: 'ann',
    basedOn: '1',
    isStale: false,
    became: '2',
    code: 200,
    changes: ['a: 1'],
    undone: [],
  };
  const showSecond = (fields: Partial<AnsweredUpdate>) =>
    show(apiServerView, {
      type: 'update',
      name: 'app',
      stored: { version: '2', data: {} },
      updates: [first, { ...first, user: 'bob', isStale: true, changes: ['b: 1'], ...fields }],
    });

  test('marks the change that a stale update has overwritten', () => {
    const { sentence, summary, marks } = showSecond({ became: '3', undone: ['a: 1'] });
    expect([sentence, summary]).toEqual([
      '`bob` never saw `a: 1`, and has overwritten it.',
      '2 stored, 1 lost',
    ]);
    expect(['0/change', '1/change', '1/result'].map((key) => readTone(marks, key))).toEqual([
      'fail',
      'etcd',
      'fail',
    ]);
  });

  test('calls a conflict wrong only if the update was current', () => {
    expect(showSecond({ became: '', code: 409 }).sentence).toBe(
      'Updates stored: 1. None has overwritten another.',
    );
    expect(showSecond({ became: '', code: 409, isStale: false }).sentence).toContain(
      'still got 409',
    );
  });

  test('shows the sent version beside the stored one, and explains the conflict by both', () => {
    const known = {
      type: 'update',
      kind: 'ConfigMap',
      name: 'app',
      sent: { version: '1', data: {} },
      stored: { version: '2', data: {} },
    };
    const { marks } = drawBoard(apiServerView, { known, subject: 'bob' });
    expect(readText(marks, 'sent')).toMatch(/resourceVersion:.*1/);
    expect(readText(marks, 'stored')).toMatch(/resourceVersion:.*2/);
    expect(explain(apiServerView, { known, choice: 'store', componentChoice: 'conflict' })).toBe(
      'You chose “Store it”, and kube-apiserver “409 Conflict”. The request was based on version 1, and version 2 was stored by then.',
    );
  });
});

describe('a controller', () => {
  const createPod = (name: string, isReady = true): ShownPod => ({
    name,
    node: 'n1',
    phase: 'Running',
    printedStatus: 'Running',
    isReady,
    isEnding: false,
  });
  const pods = [createPod('web-aaaaa'), createPod('web-bbbbb')];

  test('of ReplicaSets shows missing pods, surplus pods and a cache that is behind', () => {
    const listKeys = (wanted: number, pattern: RegExp) =>
      show(controllerView, { type: 'count', wanted, pods, cached: pods })
        .marks.map(({ key }) => key)
        .filter((key) => pattern.test(key));
    expect(listKeys(3, /gap|surplus/)).toEqual(['gap/0']);
    expect(listKeys(2, /gap|surplus/)).toEqual([]);
    expect(listKeys(1, /gap|surplus/)).toEqual(['cluster/web-bbbbb/surplus']);
    expect(show(controllerView, { type: 'count', wanted: 3, pods, cached: [] }).sentence).toBe(
      'The ReplicaSet asks for 3 pods, and has 2. The controller’s cache shows 0.',
    );
  });

  test('of Deployments counts only ready pods as serving', () => {
    const set = { name: 'web-1', image: 'v1', size: 2, available: 1 };
    const { sentence, marks } = show(controllerView, {
      type: 'rollout',
      wanted: 3,
      sets: [{ ...set, pods: [createPod('web-aaaaa'), createPod('web-bbbbb', false)] }],
    });
    expect(sentence).toBe('1 of 2 pods can serve requests, and you need 3.');
    expect([0, 1, 2].map((i) => readText(marks, `meter/${i}`))).toEqual([
      'serving',
      'no pod',
      'no pod',
    ]);
    const board = drawBoard(controllerView, {
      known: { type: 'rollout', wanted: 3, sets: [set] },
    }).marks;
    expect([0, 1].map((i) => getMark(board, `web-1/${i}`).target?.label)).toEqual([
      'v1: ready',
      'v1: not ready',
    ]);
  });

  test.each([
    ['running', 'Ready', 'Every machine has its Node', 'kubelet'],
    ['running', 'missing', 'exists, but its Node is deleted', 'fail'],
    ['deleted', 'NotReady', 'is gone, but its Node is still there', 'stale'],
    ['deleted', 'missing', 'Every machine has its Node', 'muted'],
  ] as const)('of a cloud judges a %s machine whose Node is %s', (state, node, sentence, tone) => {
    const picture: CloudPicture = { type: 'cloud', machines: [{ name: 'n1', state, node }] };
    const shown = show(controllerView, picture);
    expect(shown.sentence).toContain(sentence);
    expect(readTone(shown.marks, 'status/n1')).toBe(tone);
  });

  test.each([
    [null, 'You have not asked.', 'does not say whether'],
    [{ error: 'timeout', body: false }, 'timeout', 'The call had failed'],
    [{ error: '', body: true }, 'true', 'the machine exists'],
    [{ error: '', body: false }, 'false', 'does not exist'],
  ])("of a cloud shows and explains the provider's reply %j", (reply, text, reason) => {
    const known = { type: 'cloud', name: 'n1', status: 'Unknown', message: '', reply };
    expect(readText(drawBoard(controllerView, { known }).marks, 'said/0')).toBe(text);
    expect(
      explain(controllerView, { known, reason: null, choice: 'delete', componentChoice: 'keep' }),
    ).toContain(reason);
  });
});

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
    isProtected: false,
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
    expect(readText(marks, 'node/a')).toContain('1 free');
    expect(readText(marks, 'node/b')).toContain('1 over');
    expect(readStyles(marks, 'node/b')).toContain('no');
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
    expect(hasMark(marks, 'why/Pending: 2 Insufficient cpu')).toBe(true);
  });

  test('offers nodes while placing, and pods that are not yet victims while preempting', () => {
    const known = {
      nodes,
      pods: [createPod('one', 'a'), createPod('two', 'a')],
      pod: createPod('new', ''),
      victims: ['one'],
      upcoming: [],
    };
    const listOptions = (kind: string) =>
      drawBoard(schedulerView, { kind, known }, known).marks.flatMap(
        ({ target }) => toOption(target?.entity) ?? [],
      );
    expect([listOptions('schedule'), listOptions('preempt')]).toEqual([['a', 'b'], ['two']]);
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
