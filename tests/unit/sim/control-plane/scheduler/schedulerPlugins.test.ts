import { expect, it } from 'vitest';
import { FILTER_STAGES, KNOWN_REASONS } from '../../../../../src/explain/pending/knownReasons';
import {
  buildSnapshotFromObjects,
  reviewScheduling,
} from '../../../../../src/sim/cluster/inspection/scheduler/review';
import { scoreNodes } from '../../../../../src/sim/control-plane/scheduler/framework/algorithm';
import { getNodeClusterEvents } from '../../../../../src/sim/control-plane/scheduler/framework/clusterEvents';
import {
  createSnapshot,
  EMPTY_NODE_CACHE,
  putNode,
} from '../../../../../src/sim/control-plane/scheduler/framework/nodeCache';
import { buildProfile } from '../../../../../src/sim/control-plane/scheduler/framework/profile';
import { PLUGINS } from '../../../../../src/sim/control-plane/scheduler/plugins';
import { nodeName } from '../../../../../src/sim/control-plane/scheduler/plugins/nodeName';
import {
  getPluginNamesForPoint,
  validateProfile,
} from '../../../../../src/sim/control-plane/scheduler/profileConfig';
import type { Node, Pod } from '../../../../../src/sim/kube/api/types';
import {
  EXTENSION_POINTS,
  type ExtensionPoint,
  type ProfileConfig,
} from '../../../../../src/sim/kube/config/schedulerSpec';

const RELEASE = { minor: 34, patch: 9, featureGates: {} };

/**
 * Extension points that the real plugin implements, so a profile may list it there, but where the
 * model has nothing to do.
 */
const UNUSED_EXTENSION_POINTS: Readonly<Record<string, readonly ExtensionPoint[]>> = {
  VolumeBinding: ['preScore', 'score'],
  DynamicResources: ['preEnqueue', 'preFilter', 'filter', 'reserve', 'preBind'],
  DefaultPreemption: ['preEnqueue'],
};

const FACTORIES = PLUGINS.flatMap(({ name, create }) => (create ? [[name, create] as const] : []));

it.each(FACTORIES)('%s implements the extension points that the registry lists', (name, create) => {
  const plugin = create(RELEASE);
  expect(plugin.name).toBe(name);
  const registered = EXTENSION_POINTS.filter((point) =>
    getPluginNamesForPoint(point).includes(name),
  );
  const hooks = new Set(EXTENSION_POINTS.filter((point) => point in plugin));
  // `preFilter` and `preScore` may return the filter or score function, and `preScore` may exist
  // only for that.
  if (hooks.has('preFilter')) hooks.add('filter');
  if (hooks.has('preScore')) hooks.add('score');
  if (!registered.includes('preScore')) hooks.delete('preScore');
  expect([...hooks, ...(UNUSED_EXTENSION_POINTS[name] ?? [])].sort()).toEqual(registered.sort());
  expect(
    hooks.has('filter') && hooks.has('postFilter'),
    'a profile is one list for the orders of Filter and PostFilter: see createPlugins',
  ).toBe(false);
});

it('a non-default plugin is only in a profile that enables it', () => {
  const enabled = [{ name: 'Expression' }];
  const has = [{}, { plugins: { multiPoint: { enabled } } }].map((written) =>
    buildProfile(RELEASE, written).some(({ plugin }) => plugin.name === 'Expression'),
  );
  expect(has).toEqual([false, true]);
});

it('each filter has a reason that can be recognized in a pasted event', () => {
  const known = Object.values(KNOWN_REASONS).map(({ stage }) => stage);
  expect(FILTER_STAGES.filter((one) => !known.includes(one))).toEqual([]);
});

it.each([
  ['preScore', 'does not extend PreScorePlugin plugin'],
  ['score', 'already registered as "ScorePlugin"'],
  ['multiPoint', 'already registered as "ScorePlugin"'],
])(
  'a plugin listed twice at %s is rejected with the message of kube-scheduler 1.34.3',
  (point, message) => {
    const one = { name: 'ImageLocality' };
    const [first] = validateProfile({ plugins: { [point]: { enabled: [one, one] } } });
    expect(first?.message).toBe(`plugin "ImageLocality" ${message}`);
  },
);

const node = (name: string, heat = '1', status = 'True', lastHeartbeatTime = '') =>
  ({
    kind: 'Node',
    metadata: { name, annotations: { heat } },
    status: { conditions: [{ type: 'Ready', status, lastHeartbeatTime }] },
  }) as unknown as Node;

it("changes to a node's annotations and conditions are cluster events, but a heartbeat is not", () => {
  const later = [node('a', '2'), node('a', '1', 'False'), node('a', '1', 'True', 'now')];
  expect(
    later.map((one) => getNodeClusterEvents(node('a'), one).map(({ action }) => action)),
  ).toEqual([['UpdateNodeAnnotation'], ['UpdateNodeCondition'], []]);
});

it('a NaN score is reported as an error of its plugin', () => {
  const plugin = { ...nodeName(RELEASE), score: () => Number.NaN };
  const pod = { metadata: { name: 'p' }, spec: { containers: [] } } as unknown as Pod;
  const { error } = reviewScheduling(
    [{ plugin, weight: 1 }],
    pod,
    buildSnapshotFromObjects([node('a'), node('b')]),
  );
  expect(error).toContain('plugin "NodeName" returns an invalid score NaN');
});

it('BalancedAllocation gives 0 to a pod without requests if its PreScore is disabled', () => {
  const node = {
    metadata: { name: 'n1' },
    spec: {},
    status: { allocatable: { cpu: '4' } },
  } as unknown as Node;
  const pod = { metadata: { name: 'web' }, spec: { containers: [] } } as unknown as Pod;
  const snapshot = createSnapshot(putNode(EMPTY_NODE_CACHE, node), 0);
  const name = 'NodeResourcesBalancedAllocation';
  const getScore = (config?: ProfileConfig) =>
    scoreNodes(
      buildProfile(RELEASE, config),
      pod,
      { feasible: ['n1'] },
      { snapshot },
    ).scores[0]?.plugins.find(({ plugin }) => plugin === name)?.score;
  expect(getScore()).toBeUndefined();
  expect(getScore({ plugins: { preScore: { disabled: [{ name }] } } })).toBe(0);
});
