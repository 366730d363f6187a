/** The less common states of the levels' drawings, and their arrangement on both canvases. */

import { describe, expect, test } from 'vitest';
import { LEAVE_PENDING } from '../../../../src/sim/scheduler/moves';
import { apiServerView } from '../../../../src/views/levels/apiserver/apiServerView';
import { controllerView } from '../../../../src/views/levels/controller/controllerView';
import type { RoleView } from '../../../../src/views/levels/roleView';
import { schedulerView } from '../../../../src/views/levels/scheduler/schedulerView';
import { area, areasOverlap, containsArea } from '../../../../src/viz/geometry';
import type { Mark } from '../../../../src/viz/marks';
import { getMark, hasMark, readStyles, readText, readTone } from '../../../support/drawnMarks';

const WIDE = { width: 640, height: 400, isNarrow: false };
const NARROW = { width: 330, height: 320, isNarrow: true };
const DEFAULTS = {
  lang: 'en',
  scenario: { cluster: {} },
  canvas: WIDE,
  chosen: null,
  turns: [],
  differingMove: null,
  isStudents: true,
};

function drawBoard(view: RoleView, known: object, input: object = {}) {
  const fields = { ...DEFAULTS, turn: { known }, ...input };
  return view.layoutBoard(fields as unknown as Parameters<RoleView['layoutBoard']>[0]).marks;
}

function drawPicture(view: RoleView, picture: object, input: object = {}) {
  const fields = { ...DEFAULTS, picture, ...input };
  return view.layoutPicture(fields as unknown as Parameters<RoleView['layoutPicture']>[0]);
}

const listKeys = (marks: readonly Mark[], pattern: RegExp) =>
  marks.map(({ key }) => key).filter((key) => pattern.test(key));
const readLabel = (marks: readonly Mark[], key: string) => getMark(marks, key).target?.label;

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

/** Tells the state of a link from its line. */
function readLink(marks: readonly Mark[], key: string) {
  const { parts = [] } = getMark(marks, key);
  if (parts.some(({ stroke }) => stroke === 'fail')) return 'cut';
  return parts[0]?.dash ? 'unused' : 'healthy';
}

describe('kube-apiserver', () => {
  const request = { action: 'create pods', name: 'web', namespace: 'shop', token: 't1' };
  const access = {
    ...request,
    type: 'access',
    tokens: ['t1', 't2'].map((token) => ({ token, user: 'ann', groups: ['dev', 'ops'] })),
    bindings: [{ subjects: 'dev', rights: 'get pods' }],
  };
  const admission = {
    ...request,
    type: 'admit',
    kind: 'Pod',
    lines: ['privileged: true'],
    namespaceLabels: [['pod-security.kubernetes.io/enforce', 'baseline']],
  };
  const version = { version: '1', data: { a: '1' } };
  const update = { type: 'update', kind: 'ConfigMap', name: 'app', sent: version, stored: version };
  const STAGES = ['stage/0', 'stage/1', 'stage/2'];

  test.each([WIDE, NARROW])("keeps what it knows inside the student's card on %j", (canvas) => {
    for (const [known, keys] of [
      [access, [...STAGES, 'table/0/0', 'table/0/1', 'table/1/0']],
      [admission, [...STAGES, 'sent', 'namespace']],
      [update, ['sent', 'stored']],
    ] as const) {
      const marks = drawBoard(apiServerView, known, { canvas });
      expectSideBySide(marks, canvas, ['client', 'you']);
      expectSideBySide(marks, getMark(marks, 'you'), [...keys]);
    }
  });

  test.each([
    ['access', access, ['stage/0', 'stage/1']],
    ['admission', admission, ['stage/2']],
  ])('fills the stages that decide about %s', (_, known, keys) => {
    const filled = drawBoard(apiServerView, known).filter(({ body }) => body?.fill === 'tone');
    expect(listKeys(filled, /^stage/)).toEqual(keys);
  });

  test("shows the request's token, the token file, the bindings and the namespace's labels", () => {
    const marks = drawBoard(apiServerView, access);
    expect(['client', 'table/0/1', 'table/1/0'].map((key) => readLabel(marks, key))).toEqual([
      'request: create pods web in shop. Authorization: Bearer t1',
      't2: ann, in dev, ops',
      'dev: get pods',
    ]);
    expect(readLabel(drawBoard(apiServerView, admission), 'namespace')).toBe(
      'Namespace shop: pod-security.kubernetes.io/ enforce: baseline',
    );
    expect(readLabel(drawBoard(apiServerView, update), 'sent')).toBe(
      'In the request: resourceVersion: 1, a: 1',
    );
  });

  test.each([
    [WIDE, 201, ['passed', 'passed', 'missed'], '201 Created', 3],
    [WIDE, 400, ['passed', 'passed', 'rejected'], '400', 2],
    [WIDE, 401, ['rejected', 'unreached', 'unreached'], '401 Unauthorized', 0],
    [NARROW, 403, ['passed', 'rejected', 'unreached'], '403', 0],
    [NARROW, 200, ['passed', 'passed', 'passed'], '200 OK', 0],
  ])('on %j, draws the response %i after %j', (canvas, code, stages, text, arrowCount) => {
    const requests = Array(6).fill({ ...request, user: '', code, stages });
    const marks = drawPicture(apiServerView, { type: 'access', requests }, { canvas });
    expect(readText(marks, '0/title')).toBe('A stranger: create pods web');
    expect(readText(marks, '0/result')).toBe(text);
    expect(listKeys(marks, /^0\/arrow/)).toHaveLength(arrowCount);
    expect(readTone(marks, '0/stage/2')).toBe(stages[2] === 'missed' ? 'fail' : 'apiserver');
    expectSideBySide(marks, canvas, listKeys(marks, /stage|result/));
  });

  test.each([WIDE, NARROW])('on %j, a rejected update is not drawn as a lost one', (canvas) => {
    const stored = { user: 'ann', basedOn: '1', became: '2', code: 200, changes: ['a: 1'] };
    const updates = [
      { ...stored, became: '', code: 409, isStale: true, undone: [] },
      { ...stored, undone: [] },
      { ...stored, became: '3', changes: ['b: 1'], undone: ['a: 1'] },
    ];
    const picture = { type: 'update', name: 'app', stored: version, updates };
    const marks = drawPicture(apiServerView, picture, { canvas });
    expect([0, 1, 2].map((i) => readTone(marks, `${i}/change`))).toEqual(['muted', 'fail', 'etcd']);
    expect([readText(marks, '0/result'), readText(marks, '1/result')]).toEqual([
      'read 1, got 409',
      'read 1, stored as 2',
    ]);
    expect(getMark(marks, 'stored').parts?.[0]?.stroke).toBe('fail');
    expectSideBySide(marks, canvas, listKeys(marks, /stored|change|result/));
  });
});

describe('a controller', () => {
  const createPod = (name: string, isReady = true) => ({
    name,
    node: 'n1',
    phase: 'Running',
    printedStatus: 'Running',
    isReady,
  });
  const pods = ['web-aaaaa', 'web-bbbbb'].map((name) => createPod(name));
  const sets = ['v1', 'v2'].map((image) => ({ name: image, image, size: 2, available: 1 }));
  const count = { type: 'count', name: 'web', wanted: 3, pods, event: null };
  const cloud = { type: 'cloud', name: 'n1', status: 'Unknown', message: '', reply: null };

  test.each([WIDE, NARROW])("keeps what it knows inside the student's card on %j", (canvas) => {
    for (const [known, pattern] of [
      [count, /^set$|^cache\//],
      [cloud, /^node$|^answer$/],
      [{ type: 'rollout', sets }, /^set\/|^v\d\//],
    ] as const) {
      const marks = drawBoard(controllerView, known, { canvas });
      expectSideBySide(marks, canvas, listKeys(marks, /^(you|inbox|cloud)$/));
      expectSideBySide(marks, getMark(marks, 'you'), listKeys(marks, pattern));
    }
  });

  test.each([
    [null, 'None: you have just restarted'],
    [{ type: 'DELETED', kind: 'Pod', name: 'web-a' }, 'DELETED Pod web-a'],
  ])('of ReplicaSets shows the event %j', (event, text) => {
    expect(readText(drawBoard(controllerView, { ...count, event }), 'event')).toBe(text);
  });

  test.each([
    [pods.slice(1), 'Pods in the controller’s cache', ['cache/web-bbbbb']],
    [null, 'The controller is down', []],
  ])('of ReplicaSets draws the cache %j below the cluster', (cached, title, keys) => {
    const marks = drawPicture(controllerView, { ...count, cached });
    expect(readText(marks, 'cache')).toContain(title);
    expect(listKeys(marks, /^cache\//)).toEqual(keys);
    expectSideBySide(marks, WIDE, ['cluster', 'cache']);
    expectSideBySide(marks, getMark(marks, 'cache'), keys);
    expectSideBySide(marks, getMark(marks, 'cluster'), listKeys(marks, /^cluster\/|^gap/));
  });

  test('of Deployments calls the last ReplicaSet new, and counts surplus pods as serving', () => {
    const marks = drawPicture(controllerView, {
      type: 'rollout',
      wanted: 1,
      sets: [
        { ...sets[0], pods },
        { ...sets[1], pods: [createPod('web-ccccc', false)] },
      ],
    });
    expect(readText(marks, 'set/v1')).toMatch(/^Old ReplicaSet/);
    expect(readText(marks, 'set/v2')).toMatch(/^New ReplicaSet/);
    expect(readText(marks, 'meter')).toBe('2 of 3 pods ready');
    expect(readText(marks, 'cluster/web-ccccc')).toContain('not ready');
    expect(listKeys(marks, /^meter\//)).toHaveLength(2);
    expectSideBySide(marks, WIDE, listKeys(marks, /^(meter|set|cluster)\//));
  });

  test('of Deployments leaves room for a second ReplicaSet', () => {
    const marks = drawBoard(controllerView, { type: 'rollout', sets: sets.slice(1) });
    expect(getMark(marks, 'set/v2').width).toBeLessThan(WIDE.width / 2);
  });

  test.each([
    ['running', 'Ready', 'healthy', 'Ready'],
    ['running', 'NotReady', 'cut', 'NotReady'],
    ['running', 'missing', 'unused', 'deleted'],
    ['shutdown', 'NotReady', 'unused', 'NotReady'],
  ])("of a cloud draws a %s machine's link to a %s Node as %s", (state, node, link, status) => {
    const machines = ['n1', 'n2'].map((name) => ({ name, state, node }));
    const marks = drawPicture(controllerView, { type: 'cloud', machines });
    expect([readLink(marks, 'link/n1'), readText(marks, 'status/n1')]).toEqual([link, status]);
    expect(readTone(marks, 'node/n1')).toBe(node === 'missing' ? 'fail' : 'muted');
    expectSideBySide(marks, getMark(marks, 'cloud'), ['machine/n1', 'machine/n2']);
    expectSideBySide(marks, getMark(marks, 'nodes'), ['node/n1', 'node/n2']);
  });

  test('of a cloud gets an arrow with a reply, and at most three red lines of an error', () => {
    const reply = { error: 'connection timed out '.repeat(20) };
    const marks = drawBoard(controllerView, { ...cloud, reply });
    expect([marks, drawBoard(controllerView, cloud)].map((all) => hasMark(all, 'reply'))).toEqual([
      true,
      false,
    ]);
    expect(listKeys(marks, /^said/)).toHaveLength(3);
    expect(readStyles(marks, 'said/0')).toContain('no');
  });
});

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
