import { expect, it } from 'vitest';
import { createHistory } from '../../../../../src/player/history';
import { formatPath, readDocument } from '../../../../../src/scenario/read/readDocument';
import {
  buildSnapshotFromObjects,
  reviewScheduling,
} from '../../../../../src/sim/cluster/inspection/scheduler/review';
import { scoreNodes } from '../../../../../src/sim/control-plane/scheduler/framework/algorithm';
import { buildProfile } from '../../../../../src/sim/control-plane/scheduler/framework/profile';
import { applyProfileChanges } from '../../../../../src/sim/control-plane/scheduler/profileConfig';
import type { KubeObject, Pod } from '../../../../../src/sim/kube/api/types';
import type { ProfileConfig } from '../../../../../src/sim/kube/config/schedulerSpec';
import { EXAMPLE_EXPRESSIONS } from '../../../../../src/views/scheduler/ScoringForm';
import { InProcessPlayer } from '../../../../../src/worker/inProcessPlayer';

const RELEASE = { minor: 34, patch: 9, featureGates: {} };

function createPod(app: string, spec: object = {}, more: object = {}): Pod {
  const containers = [{ name: app, image: 'nginx', resources: { requests: { cpu: '1' } } }];
  const metadata = { name: app, namespace: 'default', labels: { app }, ...more };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers, ...spec },
  } as unknown as Pod;
}

function createNode(name: string, labels: object = {}, cpu = 4): KubeObject {
  const metadata = { name, labels: { ...labels, 'kubernetes.io/hostname': name } };
  return {
    kind: 'Node',
    metadata,
    status: { allocatable: { cpu: String(cpu), pods: '9' } },
  } as never;
}

const OBJECTS = [
  createNode('a', { subnet: 'x' }),
  createNode('b', { subnet: 'x' }),
  createNode('c'),
  createPod('db', { nodeName: 'a' }),
];

function reviewPod(written: ProfileConfig, objects = OBJECTS, pod = createPod('web')) {
  return reviewScheduling(buildProfile(RELEASE, written), pod, buildSnapshotFromObjects(objects));
}

function getPluginScores({ nodes }: ReturnType<typeof reviewPod>, name: string) {
  return nodes.map(({ score }) => score?.plugins.find(({ plugin }) => plugin === name));
}

// Load before any test runs, so that only the action can have loaded the CEL library.
const read = readDocument({
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'test', title: 'Test' },
  until: '6s',
  cluster: { nodes: 2 },
  timeline: [{ at: '5s', do: 'apply', objects: [createPod('web')] }],
});
const scenario = 'scenario' in read ? read.scenario : expect.fail('it is valid');
const player = new InProcessPlayer();
const action = { do: 'reconfigure', target: 'scheduler', expression: '101' } as const;
await player.load({ scenario, seed: 1, actions: [{ at: 3_000_000, action }] });

it('an action can add the first scoring expression, and an out-of-range score leaves the pod unscheduled', async () => {
  await player.seek('end');
  expect(await player.query('schedulingMatrix', { pod: 'default/web' })).toMatchObject({
    schedulerName: 'default-scheduler',
    node: '',
    error:
      'applying score defaultWeights on Score plugins: plugin "Expression" returns an invalid score 101, it should in the range of [0, 100] after normalizing',
  });
});

it('reports the path of an invalid expression in a scenario', async () => {
  const timeline = scenario.timeline.map((item) => ({
    ...item,
    action: { ...action, expression: '1 +' },
  }));
  const { refusedInputs } = await createHistory({
    scenario: { ...scenario, timeline },
    seed: 1,
    actions: [],
  });
  expect(refusedInputs.map(({ path }) => formatPath(path))).toEqual(['timeline[0].expression']);
});

it.each([
  [EXAMPLE_EXPRESSIONS.subnet, [100, 100, 0]],
  [EXAMPLE_EXPRESSIONS.fewest, [90, 100, 100]],
  [EXAMPLE_EXPRESSIONS.fullest, [25, 0, 0]],
  [
    "has(node.labels.subnet) && pod.labels.app == 'web' ? {'x': 7}[node.labels.subnet] : 0",
    [7, 7, 0],
  ],
])('%s scores %j', (expression, scores) => {
  const found = reviewPod(applyProfileChanges({}, { expression }));
  expect(found.error ?? getPluginScores(found, 'Expression').map((item) => item?.score)).toEqual(
    scores,
  );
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
])('%s fails the scheduling attempt', (_what, expression, error) => {
  expect(reviewPod(applyProfileChanges({}, { expression })).error).toMatch(error);
});

it('a review lists the operands of a score', () => {
  expect(getPluginScores(reviewPod({}), 'NodeResourcesFit')[0]?.operands).toMatchObject([
    { resource: 'cpu', requested: 2000, allocatable: 4000, score: 50 },
  ]);
});

it.each([
  ['StatefulSet', { matchLabels: { app: 'db' } }],
  ['ReplicationController', { app: 'db' }],
])('pods of a %s are spread by default', (kind, selector) => {
  const owner = { kind, metadata: { name: 'db', namespace: 'default' }, spec: { selector } };
  const pod = createPod(
    'db',
    {},
    { name: 'db-1', ownerReferences: [{ kind, name: 'db', controller: true }] },
  );
  const column = getPluginScores(
    reviewPod({}, [...OBJECTS, owner as never], pod),
    'PodTopologySpread',
  );
  expect(column.map((item) => item?.score)).toEqual([50, 100, 100]);
});

const MANY_NODES = Array.from({ length: 200 }, (_, i) =>
  createNode(`n${i}`, {}, 1 + ((i * 7) % 23)),
);

it.each([
  [{}, 100],
  [{ percentageOfNodesToScore: 75 }, 150],
  [{ plugins: { score: { disabled: [{ name: '*' }] } } }, 1],
])('the profile %j evaluates %i of 200 nodes', (written, count) => {
  expect(reviewPod(written, MANY_NODES).nodes.filter(({ wasAsked }) => wasAsked)).toHaveLength(
    count,
  );
});

it('an attempt keeps the best scores and all tied nodes', () => {
  const snapshot = buildSnapshotFromObjects(MANY_NODES);
  const runScoring = (isWatched: boolean) =>
    scoreNodes(
      buildProfile(RELEASE),
      createPod('web'),
      { feasible: snapshot.order },
      { snapshot, isDetailed: isWatched },
    );
  const all = runScoring(true).scores;
  expect(all.slice(0, 25)).toMatchObject(runScoring(false).scores);
  expect(runScoring(false).tied).toHaveLength(
    all.filter(({ total }) => total === all[0]?.total).length,
  );
});

it('preemption tries as many nodes as its args specify, from a random offset', () => {
  const names = ['a', 'b', 'c', 'd'];
  const full = buildSnapshotFromObjects(
    names.flatMap((name) => [createNode(name, {}, 1), createPod(name, { nodeName: name })]),
  );
  const pluginConfig = [{ name: 'DefaultPreemption', args: { minCandidateNodesAbsolute: 2 } }];
  const profile = buildProfile(RELEASE, { pluginConfig });
  expect(
    reviewScheduling(profile, createPod('web', { priority: 1 }), {
      ...full,
      preemptionOffsetFraction: 0.8,
    }).preemption,
  ).toMatchObject({
    decidedBy: 'first',
    candidates: [
      { node: 'd', lostBy: null },
      { node: 'a', lostBy: 'first' },
    ],
  });
});

it('pod-level requests count for BalancedAllocation but not for the NodeResourcesFit score, as kube-scheduler 1.34.3 logs', () => {
  const status = { allocatable: { cpu: '4', memory: '4Gi', pods: '9' } };
  const nodes = ['a', 'b'].map((name) => ({ ...createNode(name), status }));
  const pod = createPod('db', {
    resources: { requests: { cpu: '2100m' } },
    containers: [{ name: 'db', resources: { requests: { cpu: '500m', memory: '0' } } }],
  });
  const plugins = reviewScheduling(buildProfile(RELEASE), pod, buildSnapshotFromObjects(nodes))
    .nodes[0]?.score?.plugins;
  expect(plugins?.filter(({ plugin }) => plugin.startsWith('NodeResources'))).toMatchObject([
    { plugin: 'NodeResourcesFit', score: 93 },
    { plugin: 'NodeResourcesBalancedAllocation', score: 73 },
  ]);
});
