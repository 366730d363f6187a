import { expect, it } from 'vitest';
import { EXAMPLES } from '../../../src/components/scheduler/page/ScoringForm';
import { tuned } from '../../../src/components/scheduler/profileConfig';
import { reviewOf, snapshotFrom } from '../../../src/components/scheduler/review';
import type { WrittenProfile } from '../../../src/components/scheduler/schedulerConfig';
import { scoreNodes } from '../../../src/components/scheduler/sim/algorithm';
import { profileOf } from '../../../src/components/scheduler/sim/profile';
import type { KubeObject, Pod } from '../../../src/kube/types';
import { historyOf } from '../../../src/player/history';
import { InProcessPlayer } from '../../../src/player/inProcess';
import { pathText, readDocument } from '../../../src/scenario/read';

const RELEASE = { minor: 34, patch: 9, featureGates: {} };

function podOf(app: string, spec: object = {}, more: object = {}): Pod {
  const containers = [{ name: app, image: 'nginx', resources: { requests: { cpu: '1' } } }];
  const metadata = { name: app, namespace: 'default', labels: { app }, ...more };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers, ...spec },
  } as unknown as Pod;
}

function nodeOf(name: string, labels: object = {}, cpu = 4): KubeObject {
  const metadata = { name, labels: { ...labels, 'kubernetes.io/hostname': name } };
  return {
    kind: 'Node',
    metadata,
    status: { allocatable: { cpu: String(cpu), pods: '9' } },
  } as never;
}

const OBJECTS = [
  nodeOf('a', { subnet: 'x' }),
  nodeOf('b', { subnet: 'x' }),
  nodeOf('c'),
  podOf('db', { nodeName: 'a' }),
];

function review(written: WrittenProfile, objects = OBJECTS, pod = podOf('web')) {
  return reviewOf(profileOf(RELEASE, written), pod, snapshotFrom(objects));
}

function columnOf({ nodes }: ReturnType<typeof review>, name: string) {
  return nodes.map(({ score }) => score?.plugins.find(({ plugin }) => plugin === name));
}

// Before any test, so that nothing but the deed can have fetched the library.
const read = readDocument({
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'test', title: 'Test' },
  until: '6s',
  cluster: { nodes: 2 },
  timeline: [{ at: '5s', do: 'apply', objects: [podOf('web')] }],
});
const scenario = 'scenario' in read ? read.scenario : expect.fail('it is valid');
const player = new InProcessPlayer();
const action = { do: 'reconfigure', target: 'scheduler', expression: '101' } as const;
await player.load({ scenario, seed: 1, actions: [{ at: 3_000_000, action }] });

it('a deed brings the first expression; a score out of range leaves the pod without a node', async () => {
  await player.seek('end');
  expect(await player.query('schedulingReview', { pod: 'default/web' })).toMatchObject({
    schedulerName: 'default-scheduler',
    node: '',
    error:
      'applying score defaultWeights on Score plugins: plugin "Expression" returns an invalid score 101, it should in the range of [0, 100] after normalizing',
  });
});

it('says where a document has an expression that cannot be read', async () => {
  const timeline = scenario.timeline.map((one) => ({
    ...one,
    action: { ...action, expression: '1 +' },
  }));
  const { refused } = await historyOf({
    scenario: { ...scenario, timeline },
    seed: 1,
    actions: [],
  });
  expect(refused.map(({ path }) => pathText(path))).toEqual(['timeline[0].expression']);
});

it.each([
  [EXAMPLES.subnet, [100, 100, 0]],
  [EXAMPLES.fewest, [90, 100, 100]],
  [EXAMPLES.fullest, [25, 0, 0]],
  [
    "has(node.labels.subnet) && pod.labels.app == 'web' ? {'x': 7}[node.labels.subnet] : 0",
    [7, 7, 0],
  ],
])('%s scores %j', (expression, scores) => {
  const found = review(tuned({}, { expression }));
  expect(found.error ?? columnOf(found, 'Expression').map((one) => one?.score)).toEqual(scores);
});

const doubling = (first: string, twice: string, last: string) =>
  `cel.bind(a, ${first}, ${`cel.bind(a, ${twice}, `.repeat(28)}${last}${')'.repeat(29)}`;

it.each([
  ['a misspelt field', '1 +\n size(node.lables)', /2:\d+: No such key: lables/],
  ['a missing label', 'size(node.labels.subnet)', /No such key: subnet/],
  ['no number', 'node.name', /must evaluate to int, not string/],
  ['a pattern', "node.name.matches('(a+)+b') ? 1 : 0", /undeclared reference to 'matches'/],
  [
    'loops in loops',
    `${'[0,1,2,3,4,5,6,7].all(i, '.repeat(15)}true${')'.repeat(15)} || true ? 1 : 0`,
    /cost limit/,
  ],
  ['a growing list', doubling('[1]', 'a + a', 'size(a)'), /cost limit/],
  ['a growing text', doubling("'ab'", 'a + a', 'size(a)'), /cost limit/],
  ['a growing tree', doubling('[1]', '[a, a]', 'a == a ? 1 : 0'), /cost limit/],
  ['a growing type', doubling('1', '{a: a}', '1'), /must be literals/],
])('%s ends the attempt', (_what, expression, error) => {
  expect(review(tuned({}, { expression })).error).toMatch(error);
});

it('a review says what a score is made of', () => {
  expect(columnOf(review({}), 'NodeResourcesFit')[0]?.operands).toMatchObject([
    { resource: 'cpu', requested: 2000, allocatable: 4000, score: 50 },
  ]);
});

it.each([
  ['StatefulSet', { matchLabels: { app: 'db' } }],
  ['ReplicationController', { app: 'db' }],
])('pods of a %s are spread unasked', (kind, selector) => {
  const owner = { kind, metadata: { name: 'db', namespace: 'default' }, spec: { selector } };
  const pod = podOf(
    'db',
    {},
    { name: 'db-1', ownerReferences: [{ kind, name: 'db', controller: true }] },
  );
  const column = columnOf(review({}, [...OBJECTS, owner as never], pod), 'PodTopologySpread');
  expect(column.map((one) => one?.score)).toEqual([50, 100, 100]);
});

const MANY = Array.from({ length: 200 }, (_, i) => nodeOf(`n${i}`, {}, 1 + ((i * 7) % 23)));

it.each([
  [{}, 100],
  [{ percentageOfNodesToScore: 75 }, 150],
  [{ plugins: { score: { disabled: [{ name: '*' }] } } }, 1],
])('the profile %j asks %i of 200 nodes', (written, count) => {
  expect(review(written, MANY).nodes.filter(({ wasAsked }) => wasAsked)).toHaveLength(count);
});

it('an attempt remembers the best scores, and all nodes that tie', () => {
  const snapshot = snapshotFrom(MANY);
  const scored = (isWatched: boolean) =>
    scoreNodes(
      profileOf(RELEASE),
      podOf('web'),
      { feasible: snapshot.order },
      { snapshot, isWatched },
    );
  const all = scored(true).scores;
  expect(all.slice(0, 25)).toMatchObject(scored(false).scores);
  expect(scored(false).tied).toHaveLength(
    all.filter(({ total }) => total === all[0]?.total).length,
  );
});

it('preemption tries as many nodes as its args say, from where chance begins', () => {
  const names = ['a', 'b', 'c', 'd'];
  const full = snapshotFrom(
    names.flatMap((name) => [nodeOf(name, {}, 1), podOf(name, { nodeName: name })]),
  );
  const pluginConfig = [{ name: 'DefaultPreemption', args: { minCandidateNodesAbsolute: 2 } }];
  const profile = profileOf(RELEASE, { pluginConfig });
  expect(
    reviewOf(profile, podOf('web', { priority: 1 }), { ...full, chance: 0.8 }).preemption,
  ).toMatchObject({
    decidedBy: 'first',
    candidates: [
      { node: 'd', lostBy: null },
      { node: 'a', lostBy: 'first' },
    ],
  });
});

it('requests of the whole pod count for balance and not for room, as kube-scheduler 1.34.3 logs it', () => {
  const status = { allocatable: { cpu: '4', memory: '4Gi', pods: '9' } };
  const nodes = ['a', 'b'].map((name) => ({ ...nodeOf(name), status }));
  const pod = podOf('db', {
    resources: { requests: { cpu: '2100m' } },
    containers: [{ name: 'db', resources: { requests: { cpu: '500m', memory: '0' } } }],
  });
  const plugins = reviewOf(profileOf(RELEASE), pod, snapshotFrom(nodes)).nodes[0]?.score?.plugins;
  expect(plugins?.filter(({ plugin }) => plugin.startsWith('NodeResources'))).toMatchObject([
    { plugin: 'NodeResourcesFit', score: 93 },
    { plugin: 'NodeResourcesBalancedAllocation', score: 73 },
  ]);
});
