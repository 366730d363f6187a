import { expect, test } from 'vitest';
import type { History } from '../../../../../src/player/history';
import { observeWorld } from '../../../../../src/sim/cluster/assembly/observer';
import { queryLatestVerdicts } from '../../../../../src/sim/cluster/inspection/scheduler/verdicts';
import { type BinsInput, readCluster } from '../../../../../src/views/scheduler/bins/binsModel';
import { applyCaption } from '../../../../../src/views/scheduler/bins/binsMotion';
import {
  createAddAction,
  getNextPodName,
  listRequestChoices,
} from '../../../../../src/views/scheduler/bins/draftPod';
import {
  fitBins,
  getNodePage,
  layoutSchedulerBins,
} from '../../../../../src/views/scheduler/bins/layoutSchedulerBins';
import { areasOverlap, containsArea } from '../../../../../src/viz/geometry';
import { runTouches } from '../../../../support/captions';
import { findMarkProblems } from '../../../../support/geometry';

const add = (number: number, cpus: number) =>
  createAddAction({ name: `shop-${number}`, cpus, rules: [] });

function run(...actions: Record<string, unknown>[]): History {
  return runTouches(
    'try-placement',
    actions.map((action, i) => [10 + i / 10, action]),
    16,
  );
}

function getInput(history: History, hidesCauses = false): BinsInput {
  const { length: eventCount, endAt: at } = history;
  const world = history.worldAt(eventCount);
  const views = observeWorld(world, at, (id) => history.event(id), history.runContext);
  return {
    cluster: readCluster(new Map(views), hidesCauses),
    attempt: queryLatestVerdicts({ history, world, at, eventCount }, { pod: '' }),
    phase: 'done',
    draft: { name: 'shop-9', cpus: 2, rules: [] },
    isChoosingRule: false,
    nodeInView: '',
    size: { width: 730, height: 350 },
    lang: 'en',
  };
}

const findMark = (input: BinsInput, key: string) =>
  layoutSchedulerBins(input).find((mark) => mark.key === key) ?? expect.fail(`${key} is not drawn`);
const listTexts = (input: BinsInput, prefix: string) =>
  layoutSchedulerBins(input)
    .filter(({ key }) => key.startsWith(prefix))
    .flatMap(({ texts = [] }) => texts.map(({ text }) => text));

const PLACED = getInput(run(add(1, 2)));
const BUSY_RUN = run(
  { do: 'taint', node: 'node-b', changes: ['repair:NoSchedule'] },
  { do: 'label', node: 'node-b', changes: ['disk=ssd'] },
  { do: 'crash', target: 'node-a' },
  add(1, 2),
  add(2, 4),
  add(3, 5),
);
const BUSY = getInput(BUSY_RUN);

test('verdicts appear phase by phase, and the pod moves only after them', () => {
  const pod = 'pod/default/shop-1';
  const scoring: BinsInput = { ...PLACED, phase: 'score' };
  expect(listTexts({ ...PLACED, phase: 'queue' }, 'verdict/')).toEqual([]);
  expect(listTexts({ ...PLACED, phase: 'filter' }, 'verdict/')).toEqual([
    'only 1 CPU free',
    'fits',
    'fits',
  ]);
  expect(listTexts(PLACED, 'verdict/')).toEqual([
    'only 1 CPU free',
    'fits · score 409 ›',
    'fits · score 422 ›',
  ]);
  expect(containsArea(findMark(scoring, 'queue'), findMark(scoring, pod))).toBe(true);
  expect(containsArea(findMark(scoring, 'destination'), findMark(PLACED, pod))).toBe(true);
  expect(containsArea(findMark(PLACED, 'node/node-c'), findMark(PLACED, pod))).toBe(true);
});

test('the next touch clears the verdicts on a placed pod, but not on a Pending one', () => {
  const touch = { kind: 'userAction', at: 0, eventCount: 0, holdSeconds: 0, speed: 1 };
  expect(applyCaption(PLACED.cluster, PLACED.attempt, undefined).attempt).toBe(PLACED.attempt);
  expect(applyCaption(PLACED.cluster, PLACED.attempt, touch).attempt).toBeNull();
  expect(applyCaption(BUSY.cluster, BUSY.attempt, touch).attempt?.podName).toBe('shop-3');
});

test('each toggle undoes what it did', () => {
  const handles = ['taint/node-b', 'label/node-b', 'power/node-a'].map(
    (key) => findMark(BUSY, key).handle,
  );
  expect(handles).toMatchObject([
    { action: { changes: ['repair:NoSchedule-'] } },
    { action: { changes: ['disk-'] } },
    { action: { do: 'restart' } },
  ]);
});

test('in the playground, workers come first, and packing reaches every scheduler', () => {
  const before = getInput(runTouches('playground', [], 12));
  const { handle } = findMark({ ...before, isChoosingRule: true }, 'strategy');
  const pack = (handle?.kind === 'slider' && handle.options[1]?.action) || expect.fail();
  const after = getInput(
    runTouches(
      'playground',
      [
        [12, pack],
        [40, add(1, 1)],
        [42, add(2, 1)],
      ],
      45,
    ),
  );
  const added = after.cluster.pods.filter(({ name }) => name.startsWith('shop'));
  expect(before.cluster.nodes[0]?.name).toBe('node-a');
  expect(listTexts({ ...after, isChoosingRule: true }, 'strategy')).toContain('Pack');
  expect(listTexts(after, 'queue')).toContain('Pack');
  expect(added.map(({ node }) => node)).toEqual([after.attempt?.node, after.attempt?.node]);
  expect(added.every(({ isReady }) => isReady)).toBe(true);
});

test('a lab does not show that a node is off', () => {
  expect(listTexts(BUSY, 'node/node-a')).toContain('power off');
  expect(listTexts(getInput(BUSY_RUN, true), 'node/node-a')).toEqual(['node-a', '1 CPU free']);
});

test('a pod that is not stored yet keeps its name to itself', () => {
  expect(getNextPodName(['shop-4'], BUSY_RUN.input.actions)).toBe('shop-5');
});

test.each([0.5, 2, 4, 7.5, 64])('the slider ends beyond a node of %d CPUs', (cpus) => {
  expect(listRequestChoices(cpus).at(-1)).toBeGreaterThan(cpus);
});

test.each([
  [1_030, 500, 14],
  [970, 370, 14],
  [700, 460, 14],
  [374, 370, 12],
  [592, 230, 12],
  [708, 524, 18],
])('at %ix%i, everything fits with type of %i px', (width, height, minPixels) => {
  const { scale, size } = fitBins({ width, height }, minPixels);
  for (const lang of ['en', 'ko'] as const)
    for (const isChoosingRule of [false, true]) {
      const marks = layoutSchedulerBins({ ...BUSY, size, lang, isChoosingRule });
      const texts = marks.flatMap((mark) => mark.texts ?? []);
      const handles = marks.filter(({ handle }) => handle);
      expect(marks.filter((mark) => !containsArea({ x: 0, y: 0, ...size }, mark))).toEqual([]);
      expect(texts.filter(({ text }) => text.includes('…'))).toEqual([]);
      expect(texts.filter((text) => text.size * scale < minPixels - 1e-9)).toEqual([]);
      expect(handles.filter((a) => handles.some((b) => a !== b && areasOverlap(a, b)))).toEqual([]);
      const kind = isChoosingRule ? 'rule/' : 'taint/';
      expect(handles.filter(({ key }) => key.startsWith(kind))).toHaveLength(
        isChoosingRule ? 6 : 3,
      );
      expect(findMarkProblems({ ...size, marks, scale }, minPixels)).toEqual([]);
    }
});

test('the first view leaves the labels and the strategy for later', () => {
  const listKinds = (input: BinsInput) => {
    const handles = layoutSchedulerBins(input).filter(({ handle }) => handle);
    return [...new Set(handles.map(({ key }) => key.split('/')[0]))].sort();
  };
  expect(listKinds(PLACED)).toEqual([
    'add-node',
    'add-pod',
    'cpu',
    'delete',
    'power',
    'rules',
    'taint',
  ]);
  expect(listKinds({ ...PLACED, draft: { ...PLACED.draft, rules: ['nodeSelector'] } })).toContain(
    'label',
  );
  for (const size of [PLACED.size, { width: 350, height: 260 }])
    expect(listKinds({ ...PLACED, size, isChoosingRule: true })).toContain('strategy');
});

const OPENED = { isOpened: true, hasCards: true };
const PHONE = { width: 362, height: 290 };

test('opened on a phone, it has the controls of its tries, and leaves the rest to cards and options', () => {
  const listKeys = (input: BinsInput, other: Partial<BinsInput> = {}) => {
    const cluster = { ...input.cluster, isSchedulerOff: null };
    const marks = layoutSchedulerBins({ ...input, ...OPENED, cluster, size: PHONE, ...other });
    return marks.filter(({ handle }) => handle).map(({ key }) => key);
  };
  expect(listKeys(PLACED).join(' ')).toBe(
    'cpu add-pod rules taint/node-a taint/node-b taint/node-c',
  );
  expect(listKeys(PLACED, { isChoosingRule: true })).toContain('add-node');
  expect(listKeys(PLACED, { hasCards: false })).toContain('delete/shop-1');
  expect(listKeys(BUSY)).toContain('power/node-a');
  expect(listKeys(createCrowd(4, 0, 0))).toContain('taint/node-d');
});

test('the queue has the name of the scheduler unless a frame has it', () => {
  expect(listTexts(PLACED, 'queue')).toEqual(['kube-scheduler']);
  expect(listTexts({ ...PLACED, ...OPENED }, 'queue')).toEqual([]);
});

test.each([
  ['shop-4', 'shop-4 is on its way'],
  ['shop-3', 'shop-3'],
])('the added %s leads a full queue, stored or not', (name, text) => {
  const details = { arrivingPod: `pod/default/${name}` };
  const touch = { kind: 'userAction', at: 0, eventCount: 0, holdSeconds: 0, speed: 1, details };
  const input = { ...BUSY, ...applyCaption(BUSY.cluster, BUSY.attempt, touch), size: PHONE };
  expect(listTexts(input, '')).toContain(text);
  expect(listTexts(input, 'verdict/')).toEqual([]);
});

/** The pods go to the nodes in turn, and wait once those are full. */
function createCrowd(nodeCount: number, podCount: number, milliCpu: number): BinsInput {
  const { cluster, attempt } = PLACED;
  const nodes = [...'abcdefg'].slice(0, nodeCount).map((letter, i) => ({
    ...cluster.nodes[i % 3],
    name: `node-${letter}`,
    taints: i === 1 ? ['repair:NoSchedule'] : [],
    isOff: i === 2,
  }));
  const pods = Array.from({ length: podCount }, (_, i) => {
    const node = nodes[i % nodeCount];
    const fits = Math.ceil((i + 1) / nodeCount) * milliCpu <= node.milliCpu;
    const name = `shop-${i + 1}`;
    return {
      ...cluster.pods[0],
      id: `pod/default/${name}`,
      name,
      owner: 'shop',
      milliCpu,
      node: fits ? node.name : '',
    };
  });
  const verdicts = nodes.map(({ name }, i) => ({ ...attempt.verdicts[i % 3], node: name }));
  return {
    ...PLACED,
    cluster: { ...cluster, nodes, pods },
    attempt: podCount > 0 ? { ...attempt, verdicts } : null,
  };
}

/** The inside of the opened scheduler, with its smallest label. */
const OPENED_BOXES = [
  [780, 440, 14],
  [740, 300, 14],
  [592, 210, 12],
  [362, 290, 12],
  [350, 240, 12],
  [292, 260, 12],
];

test.each([1, 4, 7].flatMap((nodes) => [0, 8, 20].map((pods) => [nodes, pods])))(
  '%i nodes with %i pods pass the geometry checker',
  (nodes, pods) => {
    const draft: BinsInput['draft'] = {
      ...PLACED.draft,
      gibibytes: 1,
      rules: ['nodeSelector', 'topologySpreadConstraints'],
    };
    const inputs = {
      large: createCrowd(nodes, pods, 1_000),
      small: createCrowd(nodes, pods, 100),
      rules: { ...createCrowd(nodes, pods, 500), draft },
      opened: {
        ...createCrowd(nodes, pods, 1_000),
        ...OPENED,
        draft,
        arrivingPod: 'pod/default/shop-99',
      },
      options: { ...createCrowd(nodes, pods, 2_000), isChoosingRule: true },
    };
    const problems: string[] = [];
    for (const [width, height, minPixels] of OPENED_BOXES)
      for (const lang of ['en', 'ko'] as const)
        for (const [name, input] of Object.entries(inputs)) {
          const { scale, size } = fitBins({ width, height }, minPixels);
          const marks = layoutSchedulerBins({ ...input, size, lang });
          const handles = marks.filter(({ handle }) => handle);
          const covered = handles.filter((a) => handles.some((b) => a !== b && areasOverlap(a, b)));
          const found = [
            ...findMarkProblems({ ...size, marks, scale }, minPixels),
            ...covered.map(({ key }) => `${key} is covered`),
          ];
          problems.push(...found.map((problem) => `${width}, ${lang}, ${name}: ${problem}`));
        }
    expect(problems).toEqual([]);
  },
);

test('30 pods without requests are all drawn, each in its node', () => {
  const input = getInput(run(...Array.from({ length: 30 }, (_, i) => add(i, 0))));
  expect(input.cluster.pods).toHaveLength(33);
  for (const { id, node } of input.cluster.pods)
    expect(containsArea(findMark(input, `node/${node}`), findMark(input, id)), id).toBe(true);
});

test('the pages of a large cluster reach every node', () => {
  const nodes = ['x', 'y', 'z', 'w'].flatMap((suffix) =>
    PLACED.cluster.nodes.map((node) => ({ ...node, name: node.name + suffix })),
  );
  const seen = new Set<string>();
  let nodeInView = '';
  for (let presses = 0; presses < 3; presses += 1) {
    const page = getNodePage({ ...PLACED, cluster: { ...PLACED.cluster, nodes }, nodeInView });
    for (const { name } of page.nodes) seen.add(name);
    nodeInView = page.nextNode;
  }
  expect(seen.size).toBe(12);
  expect(nodeInView).toBe('node-ax');
});

test.each([
  [730, 320],
  [510, 180],
  [290, 240],
])('at %i × %i, a score unfolds into points that add up to it', (width, height) => {
  const size = { width, height };
  const marks = layoutSchedulerBins({ ...PLACED, size, isScoreUnfolded: true });
  const totals = PLACED.attempt.verdicts.flatMap(({ node, score }) => {
    if (score === null) return [];
    const lines = marks.filter(({ key }) => key.startsWith(`points/${node}/`));
    const points = lines.slice(0, -1).map(({ texts }) => Number(texts.at(-1).text));
    const [own, shared] = lines.at(-1).texts.at(-1).text.match(/\d+/g).map(Number);
    expect(points.reduce((sum, value) => sum + value)).toBe(own);
    return own + shared;
  });
  expect(totals).toEqual([409, 422]);
  expect(findMarkProblems({ marks, ...size })).toEqual([]);
});

test.each([730, 362])(
  'opened at %i, the draft and its button leave the lead to the map’s +',
  (width) => {
    const describeControls = (isOpened: boolean) => {
      const input = { ...PLACED, isOpened, size: { width, height: 350 } };
      const [draft, button] = [findMark(input, 'draft'), findMark(input, 'add-pod')];
      return [draft.texts[0].text, draft.body.fill, button.body.fill, button.handle.action];
    };
    expect(describeControls(false)).toEqual(['shop', 'card', 'tone', add(9, 2)]);
    expect(describeControls(true)).toEqual(['Draft', 'card', 'card', add(9, 2)]);
  },
);

test('at its limit, the button that adds a node stays under the pointer and says why', () => {
  const full = getInput(run(...['node-d', 'node-e'].map((target) => ({ do: 'addNode', target }))));
  const button = findMark(full, 'add-node');
  expect(button.handle).toMatchObject({ isDisabled: true, action: undefined });
  expect(listTexts(full, 'add-node')).toEqual(['No spare node']);
  expect(containsArea(button, findMark(PLACED, 'add-node'))).toBe(true);
});

test.each(['en', 'ko'] as const)('five narrow nodes keep their taint buttons in %s', (lang) => {
  const size = { width: 560, height: 310 };
  const input = { ...createCrowd(5, 0, 0), ...OPENED, size, lang };
  const words = listTexts(input, 'taint/');
  expect(words).toHaveLength(5);
  expect(words.join()).not.toContain('…');
  expect(findMarkProblems({ ...size, marks: layoutSchedulerBins(input) })).toEqual([]);
});

test('small pods with long names still name their workload', () => {
  const crowd = createCrowd(3, 2, 100);
  const pods = crowd.cluster.pods.map((pod, i) => ({
    ...pod,
    name: `${['redis-primary', 'recommendationservice'][i]}-5d4f8b7c9-kbmx7`,
  }));
  const input = {
    ...crowd,
    cluster: { ...crowd.cluster, pods },
    size: { width: 600, height: 350 },
  };
  expect(listTexts(input, 'pod/').sort()).toEqual(['recommen…', 'redis-primary']);
});
