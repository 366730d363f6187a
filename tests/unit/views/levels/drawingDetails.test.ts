/** The less common states of the levels' drawings, and their arrangement on both canvases. */

import { describe, expect, test } from 'vitest';
import { LEAVE_PENDING } from '../../../../src/sim/scheduler/moves';
import { apiServerView } from '../../../../src/views/levels/apiserver/apiServerView';
import { controllerView } from '../../../../src/views/levels/controller/controllerView';
import { memberView } from '../../../../src/views/levels/member/memberView';
import { replicaView } from '../../../../src/views/levels/replica/replicaView';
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

describe('an etcd member', () => {
  const createLog = (length: number) =>
    Array.from({ length }, (_, i) => ({ index: i + 1, term: 1, write: '' }));
  const known = {
    id: 'e1',
    role: 'leader',
    term: 2,
    vote: 'e1',
    commit: 1,
    voters: ['e1', 'e2', 'e3'],
    log: createLog(2),
    command: 'get x',
    pair: 'x=1',
    pending: { kind: 'read', index: 2, acks: ['e1', 'e3'] },
  };

  test.each([
    [{}, 'leader', 'You were elected in it.'],
    [{ role: 'follower', vote: 'e2' }, 'follower', 'You voted for e2 in it.'],
    [{ role: 'precandidate', vote: null }, 'candidate', 'You have not voted in it.'],
  ])('with %j is shown as a %s', (fields, role, sentence) => {
    const marks = drawBoard(memberView, { ...known, ...fields });
    expect(readText(marks, 'you')).toContain(`You: e1, ${role}`);
    expect(readText(marks, 'own/sentence')).toBe(sentence);
  });

  test.each([WIDE, NARROW])('on %j, sees who has confirmed a read', (canvas) => {
    const marks = drawBoard(memberView, known, { canvas });
    expect([readText(marks, 'detail'), readText(marks, 'ack/e1')]).toEqual([
      'You hold x=1.',
      'you',
    ]);
    const filled = marks.filter(({ body }) => body?.fill === 'tone');
    expect(listKeys(filled, /^(ack|own)\//)).toEqual(['ack/e1', 'ack/e3']);
    expect([readTone(marks, 'peer/e2'), readTone(marks, 'peer/e3')]).toEqual(['muted', 'etcd']);
    expect(listKeys(marks, /^sent/)).toEqual(canvas.isNarrow ? [] : ['sent/e3']);
    expect(readLabel(marks, 'own/1')).toContain('knows it to be committed');
    expect(readLabel(marks, 'own/2')).toContain('does not know');
    expectSideBySide(marks, canvas, ['others', 'you', 'request']);
    expectSideBySide(marks, getMark(marks, 'others'), listKeys(marks, /^peer/));
    expectSideBySide(marks, getMark(marks, 'request'), listKeys(marks, /^ack/));
  });

  test('sees the last seven indexes of the longer log, in both logs', () => {
    const pending = { kind: 'vote', candidate: 'e2', term: 3, lastIndex: 9, lastTerm: 1 };
    const marks = drawBoard(memberView, { ...known, log: createLog(4), pending });
    expect(listKeys(marks, /^own\/\d$/)).toEqual(['own/3', 'own/4']);
    const theirs = listKeys(marks, /^theirs\/\d$/);
    expect(theirs).toHaveLength(7);
    expectSideBySide(marks, getMark(marks, 'request'), theirs);
  });

  const picture = {
    you: 'e1',
    members: ['leader', 'follower', 'follower', 'down'].map((role, i) => ({
      name: `e${i + 1}`,
      role,
      term: 1,
      commit: 1,
      log: createLog(2),
    })),
    cuts: [['e1', 'e2']],
    messages: ['e2', 'e3'].map((to) => ({ from: 'e1', to, kind: 'grant', term: 2 })),
    requests: [],
    rivals: ['e2'],
  };

  test.each([WIDE, NARROW])('on %j, links are cut or unused, and a fatal vote is red', (canvas) => {
    const marks = drawPicture(memberView, picture, { canvas });
    expect(['e2', 'e3', 'e4'].map((name) => readLink(marks, `link/e1/${name}`))).toEqual([
      'cut',
      'healthy',
      'unused',
    ]);
    expect(readLink(marks, 'link/e2/e3')).toBe('healthy');
    expect(listKeys(marks, /^link/)).toHaveLength(6);
    expect(listKeys(marks, /^message/).map((key) => readTone(marks, key))).toEqual([
      'fail',
      'etcd',
    ]);
    expectSideBySide(marks, canvas, listKeys(marks, /^member|^entry/));
  });

  test("is named etcd on the component's side, beside the number of the first different move", () => {
    const marks = drawPicture(memberView, picture, { isStudents: false, differingMove: 0 });
    expect([readText(marks, 'you'), readText(marks, 'differs')]).toEqual(['etcd', '1']);
    const students = drawPicture(memberView, picture);
    expect([readText(students, 'you'), hasMark(students, 'differs')]).toEqual(['you', false]);
  });

  test('draws the log of a stopped member gray, except for a lost write', () => {
    const log = ['x=1', 'x=2'].map((write, i) => ({ index: i + 1, term: 1, write }));
    const members = picture.members.map((member) => ({ ...member, log }));
    const requests = [{ op: 'put', command: 'put x=2', pair: 'x=2', result: 'lost' }];
    const marks = drawPicture(memberView, { ...picture, members, requests });
    const tones = ['e2/1', 'e4/1', 'e4/2'].map((key) => readTone(marks, `entry/${key}/1`));
    expect(tones).toEqual(['etcd', 'muted', 'fail']);
    expect(readStyles(marks, 'row/e4')).toContain('quiet');
    expect(readStyles(marks, 'row/e1')).toContain('strong');
  });

  test('lists those that have acknowledged first, with an arrow from each peer among them', () => {
    const marks = drawBoard(memberView, known);
    expect(listKeys(marks, /^ack/)).toEqual(['ack/e1', 'ack/e3', 'ack/e2']);
    expect(listKeys(marks, /^arrow/)).toEqual(['arrow/e3']);
    expect([readText(marks, 'peer/e2'), readText(marks, 'peer/e3')]).toEqual(['e2 ?', 'e3']);
    expect(hasMark(marks, 'own/caption')).toBe(true);
    expect(hasMark(drawBoard(memberView, known, { canvas: NARROW }), 'own/caption')).toBe(false);
  });

  test('shows the latest read with its value, after the latest write', () => {
    const requests = [
      { op: 'put', command: 'put x=1', pair: 'x=1', result: 'unanswered' },
      { op: 'put', command: 'put x=2', pair: 'x=2', result: 'ok' },
      { op: 'get', command: 'get x', pair: 'x=2', result: 'ok' },
    ];
    const marks = drawPicture(memberView, { ...picture, requests });
    const keys = listKeys(marks, /^request|^result/);
    expect(keys.map((key) => readText(marks, key))).toEqual(['put x=2', 'OK', 'get x', 'x=2']);
    expectSideBySide(marks, WIDE, keys);
  });
});

describe('a replica', () => {
  const peers = ['cut', 'down', 'reachable', 'counted'].map((state) => ({
    name: state,
    state,
    value: '1',
    roundTripMillis: 80,
  }));
  const createRun = (lane: string) => ({
    lane,
    own: { name: 'n1', value: '1' },
    peers,
    latest: '2',
    result: 'stale',
    millis: 1,
  });
  const createRead = (key: string, lanes = ['a'], written: number | null = null) => ({
    key,
    required: 1,
    written,
    runs: lanes.map(createRun),
  });
  const scenario = {
    cluster: { lab: { lanes: ['a', 'b'].map((name) => ({ name, title: { en: `Run ${name}` } })) } },
    lab: { goals: ['w', 'x'].map((id) => ({ id, text: { en: `Serve \`${id}\`.` } })) },
  };
  const ask = (reads: readonly object[], canvas = WIDE) =>
    drawBoard(
      replicaView,
      { name: 'n1', key: 'x', peers },
      { picture: { reads }, scenario, canvas },
    );

  test("is told the goal of the read's key, or else how many replicas have the last write", () => {
    expect(readText(ask([createRead('x')]), 'need')).toBe('Serve x.');
    expect(readText(ask([createRead('x'), createRead('x', ['a'], 2)]), 'need')).toMatch(
      /^2 of the 5 replicas/,
    );
  });

  test.each([WIDE, NARROW])('on %j, sees both runs with their copies', (canvas) => {
    const marks = ask([createRead('x', ['a', 'b'])], canvas);
    expect([readText(marks, 'b/title'), readTone(marks, 'b/copy/cut')]).toEqual(['Run b', 'stale']);
    expectSideBySide(marks, canvas, ['you', 'a/frame', 'b/frame', 'result/0/a', 'result/0/b']);
    expect(hasMark(marks, 'one-move')).toBe(true);
    expect(hasMark(ask([createRead('x')], canvas), 'one-move')).toBe(false);
  });

  test('keeps only the latest reads in its table', () => {
    const reads = [...'tuvwx'].map((key) => createRead(key));
    const listRows = (marks: readonly Mark[]) =>
      listKeys(marks, /^move/)
        .map((key) => readText(marks, key)[0])
        .join('');
    const drawings = [ask(reads, NARROW), ask(reads), drawPicture(replicaView, { reads })];
    expect(drawings.map(listRows)).toEqual(['wx', 'vwx', 'uvwx']);
  });

  test('draws which peers a read could reach and has used, and a stale response as stale', () => {
    const marks = drawPicture(replicaView, { reads: [createRead('x')] }, { isStudents: false });
    expect(peers.map(({ name }) => readLink(marks, `a/link/${name}`))).toEqual([
      'cut',
      'unused',
      'healthy',
      'healthy',
    ]);
    const keys = ['a/node/reachable', 'a/node/counted', 'a/link/counted', 'a/response/counted'];
    expect(keys.map((key) => readTone(marks, key))).toEqual(['muted', 'etcd', 'etcd', 'stale']);
    expect(readLabel(marks, 'a/copy/n1')).toBe('n1 has x=1, which is out of date.');
    expect(listKeys(marks, /distance|you/)).toEqual([]);
  });

  test('is not told beforehand that a peer is down, only that one is cut off', () => {
    const marks = ask([createRead('x')]);
    expect(readLabel(marks, 'a/link/cut')).toContain('network partition');
    expect(readLabel(marks, 'a/link/down')).toBe('A round trip to down takes 80 ms.');
  });

  test('leaves out a key that is too long for the copies', () => {
    const marks = drawPicture(replicaView, { reads: [createRead('x'.repeat(40))] });
    expect(readText(marks, 'a/copy/n1')).toBe('1');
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
