import { expect, it } from 'vitest';
import { extending, faultsOfProfile } from '../../../src/components/scheduler/profileConfig';
import { reviewOf, snapshotFrom } from '../../../src/components/scheduler/review';
import { POINTS, type Point } from '../../../src/components/scheduler/schedulerConfig';
import { nodeEvents } from '../../../src/components/scheduler/sim/clusterEvents';
import { REGISTRY } from '../../../src/components/scheduler/sim/plugins';
import { nodeName } from '../../../src/components/scheduler/sim/plugins/nodeName';
import { profileOf } from '../../../src/components/scheduler/sim/profile';
import { HURDLES, REASONS } from '../../../src/explain/pending/knownReasons';
import type { Node, Pod } from '../../../src/kube/types';

const RELEASE = { minor: 34, patch: 9, featureGates: {} };

/** Points that the real plugin extends, so that a profile may name it there, and where ours has nothing to do. */
const IDLE: Readonly<Record<string, readonly Point[]>> = {
  VolumeBinding: ['preScore', 'score'],
  DynamicResources: ['preEnqueue', 'preFilter', 'filter', 'reserve', 'preBind'],
  DefaultPreemption: ['preEnqueue'],
};

const FACTORIES = REGISTRY.flatMap(({ name, create }) => (create ? [[name, create] as const] : []));

it.each(FACTORIES)('%s has the hooks that the registry says', (name, create) => {
  const plugin = create(RELEASE);
  expect(plugin.name).toBe(name);
  const registered = POINTS.filter((point) => extending(point).includes(name));
  const hooks = new Set(POINTS.filter((point) => point in plugin));
  // The first half may return the second, and `preScore` may be there for that alone.
  if (hooks.has('preFilter')) hooks.add('filter');
  if (hooks.has('preScore')) hooks.add('score');
  if (!registered.includes('preScore')) hooks.delete('preScore');
  expect([...hooks, ...(IDLE[name] ?? [])].sort()).toEqual(registered.sort());
  expect(
    hooks.has('filter') && hooks.has('postFilter'),
    'a profile is one list for the orders of Filter and PostFilter: see pluginsOf',
  ).toBe(false);
});

it('a plugin that is no default is only in a profile that enables it', () => {
  const enabled = [{ name: 'Expression' }];
  const has = [{}, { plugins: { multiPoint: { enabled } } }].map((written) =>
    profileOf(RELEASE, written).some(({ plugin }) => plugin.name === 'Expression'),
  );
  expect(has).toEqual([false, true]);
});

it('each filter has a reason that a pasted event is read by', () => {
  const known = Object.values(REASONS).map(({ hurdle }) => hurdle);
  expect(HURDLES.filter((one) => !known.includes(one))).toEqual([]);
});

it.each([
  ['preScore', 'does not extend PreScorePlugin plugin'],
  ['score', 'already registered as "ScorePlugin"'],
  ['multiPoint', 'already registered as "ScorePlugin"'],
])('a plugin twice at %s is refused in the words of kube-scheduler 1.34.3', (point, said) => {
  const one = { name: 'ImageLocality' };
  const [first] = faultsOfProfile({ plugins: { [point]: { enabled: [one, one] } } });
  expect(first?.message).toBe(`plugin "ImageLocality" ${said}`);
});

const node = (name: string, heat = '1', status = 'True', lastHeartbeatTime = '') =>
  ({
    kind: 'Node',
    metadata: { name, annotations: { heat } },
    status: { conditions: [{ type: 'Ready', status, lastHeartbeatTime }] },
  }) as unknown as Node;

it("a node's annotations and conditions are events, its heartbeat is none", () => {
  const later = [node('a', '2'), node('a', '1', 'False'), node('a', '1', 'True', 'now')];
  expect(later.map((one) => nodeEvents(node('a'), one).map(({ action }) => action))).toEqual([
    ['UpdateNodeAnnotation'],
    ['UpdateNodeCondition'],
    [],
  ]);
});

it('a score that is no number is the fault of its plugin', () => {
  const plugin = { ...nodeName(RELEASE), score: () => Number.NaN };
  const pod = { metadata: { name: 'p' }, spec: { containers: [] } } as unknown as Pod;
  const { error } = reviewOf([{ plugin, weight: 1 }], pod, snapshotFrom([node('a'), node('b')]));
  expect(error).toContain('plugin "NodeName" returns an invalid score NaN');
});
