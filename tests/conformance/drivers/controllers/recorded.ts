/**
 * Checks the simulated controllers against invariants from recorded runs of Kubernetes 1.34 and
 * 1.20.
 */

import type { PersistentVolumeClaim } from '../../../../src/sim/kube/api/storage';
import type {
  Deployment,
  KubeEvent,
  KubeObject,
  Node,
  Pod,
  ReplicaSet,
} from '../../../../src/sim/kube/api/types';
import { compareLoosely } from '../compare';
import type { CaseFailure, Driver } from '../types';
import { ControllerHarness } from './controllerHarness';
import { CONTROLLERS_BY_VECTOR_NAME } from './reconcile';
import { JOB_INVARIANTS, JOB_INVARIANTS_1_20 } from './recordedJobs';

/**
 * A property that held in every recorded run of the real controllers and must hold in the
 * simulation.
 */
interface Invariant {
  readonly id: string;
  readonly sequence?: readonly string[];
}

const WEB = 'Deployment default/web';
const template = (image: string) => ({
  metadata: { labels: { app: 'web' } },
  spec: { containers: [{ name: 'app', image }] },
});

/**
 * Runs the recorded Deployment: 4 pods, a second version, then a third that never becomes ready.
 */
function runRollout(release?: string): {
  readonly harness: ControllerHarness;
  readonly afterSecond: readonly string[];
} {
  const spec = { replicas: 4, selector: { matchLabels: { app: 'web' } }, template: template('v1') };
  const web = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec };
  const controllers = ['deployment-controller', 'replicaset-controller'];
  const harness = new ControllerHarness(
    controllers,
    '2026-01-01T00:00:00Z',
    [web as unknown as Deployment],
    { release },
  );
  harness.settle('Ready');
  const first = getScalingMessages(harness).length;
  harness.patch(WEB, { spec: { template: template('v2') } });
  harness.settle('Ready');
  const afterSecond = getScalingMessages(harness).slice(first);
  harness.patch(WEB, { spec: { template: template('stuck'), progressDeadlineSeconds: 20 } });
  harness.settle('Pending');
  harness.advance(22);
  return { harness, afterSecond };
}

let cachedRollout: ReturnType<typeof runRollout> | null = null;

/** Returns the ScalingReplicaSet event messages in the order they were written. */
function getScalingMessages(harness: ControllerHarness): string[] {
  return harness
    .objects<KubeEvent>('Event')
    .filter(({ reason }) => reason === 'ScalingReplicaSet')
    .sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
    .map(({ message, count }) => `${message}, ${count}`);
}

const ON_N1 = { ...template('v1').spec, nodeName: 'n1' };

function createHarness(
  controller: string,
  objects: readonly object[],
  release?: string,
): ControllerHarness {
  const fullObjects = objects.map((object) => ({ apiVersion: 'v1', ...object }) as KubeObject);
  return new ControllerHarness(
    CONTROLLERS_BY_VECTOR_NAME[controller] ?? [],
    '2026-01-01T00:00:00Z',
    fullObjects,
    { release },
  );
}

function checkStalledRollout(harness: ControllerHarness): CaseFailure | null {
  const sizes = harness.objects<ReplicaSet>('ReplicaSet').map(({ spec }) => spec.replicas);
  const { conditions = [] } = harness.object<Deployment>(WEB)?.status ?? {};
  const actualConditions = conditions
    .map(({ type, status, reason }) => [type, status, reason])
    .sort();
  const expected = [
    ['Available', 'True', 'MinimumReplicasAvailable'],
    ['Progressing', 'False', 'ProgressDeadlineExceeded'],
  ];
  return (
    compareLoosely('sizes', [0, 2, 3], sizes.sort()) ??
    compareLoosely('conditions', expected, actualConditions)
  );
}

/**
 * Stops a node's heartbeats. After each pause, samples its Ready status, its taint count and
 * whether the pod is Terminating.
 */
function sampleSilentNode(pauses: readonly number[], release?: string): string[] {
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }];
  const harness = createHarness(
    'node-lifecycle',
    [
      ...['n1', 'n2'].map((name) => ({ kind: 'Node', metadata: { name }, spec: {}, status })),
      { kind: 'Pod', metadata: { name: 'victim' }, spec: { ...ON_N1, tolerations }, status },
    ],
    release,
  );
  harness.stopHeartbeats(['n1']);
  return pauses.map((seconds) => {
    harness.advance(seconds);
    const node = harness.object<Node>('Node n1');
    const isTerminating =
      harness.object('Pod default/victim')?.metadata.deletionTimestamp !== undefined;
    return `${node?.status.conditions?.[0]?.status} ${node?.spec.taints?.length ?? 0} ${isTerminating}`;
  });
}

const INVARIANTS: Readonly<Record<string, (invariant: Invariant) => CaseFailure | null>> = {
  ...JOB_INVARIANTS,
  'rollout-4-25-25': ({ sequence }) => {
    cachedRollout ??= runRollout();
    const { harness, afterSecond } = cachedRollout;
    const actual = afterSecond.map((message) => {
      const [, way, size] =
        /^Scaled (up|down) replica set .* from \d+ to (\d+), 1$/.exec(message) ?? [];
      return `${way} ${way === 'up' ? 'new' : 'old'} to ${size}`;
    });
    const failure = compareLoosely('sizes, one after the other', sequence, actual);
    return (
      failure ??
      compareLoosely('pods at most and ready ones at least', [5, 3], measureRolloutBounds(harness))
    );
  },
  'stalled-rollout': () => {
    cachedRollout ??= runRollout();
    return checkStalledRollout(cachedRollout.harness);
  },
  namespace: () => {
    const namespace = 'shop';
    const harness = createHarness('namespace', [
      { kind: 'Namespace', metadata: { name: namespace }, spec: { finalizers: ['kubernetes'] } },
      { kind: 'ConfigMap', metadata: { name: 'c', namespace } },
      { kind: 'Pod', metadata: { name: 'p', namespace }, spec: ON_N1 },
    ]);
    harness.delete('Namespace shop');
    const left = [4.5, 1, 4, 1].map((seconds) => {
      harness.advance(seconds);
      harness.finishTerminating();
      return [...harness.initialObjects.keys()].filter((ref) => harness.object(ref) !== null)
        .length;
    });
    return compareLoosely('objects before and after 5 s and 10 s', [3, 2, 2, 0], left);
  },
  'node-silent': () => {
    const samples = sampleSilentNode([49.5, 1, 9, 1, 20]);
    const expected = [
      'True 0 false',
      'Unknown 2 false',
      'Unknown 2 false',
      'Unknown 2 true',
      'Unknown 2 true',
    ];
    return compareLoosely(
      'Ready, taints and Terminating around 50 s and 60 s, and later',
      expected,
      samples,
    );
  },
  'event-aggregation': () => {
    cachedRollout ??= runRollout();
    const last = getScalingMessages(cachedRollout.harness)
      .at(-1)
      ?.replace(/web-\w+/, 'X');
    // As in the recording, the last event is the third combined one.
    const expected = '(combined from similar events): Scaled up replica set X from 1 to 2, 3';
    return compareLoosely('the last event', expected, last);
  },
};

/**
 * Returns the maximum desired pod count and the minimum ready pod count, from the second version
 * on.
 */
function measureRolloutBounds(harness: ControllerHarness): readonly [number, number] {
  const sizes = new Map<string, number>();
  const ready = new Map<string, boolean>();
  let [maxDesired, minReady] = [0, Number.POSITIVE_INFINITY];
  for (const { what, object } of harness.getChanges()) {
    const { name } = object.metadata;
    if (object.kind === 'ReplicaSet') sizes.set(name, (object as ReplicaSet).spec.replicas);
    if (object.kind === 'Pod') {
      const { conditions = [] } = (object as Pod).status;
      const isReady = conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
      ready.set(name, isReady && what !== 'remove' && what !== 'delete');
    }
    if (sizes.size < 2) continue;
    maxDesired = Math.max(
      maxDesired,
      [...sizes.values()].reduce((sum, size) => sum + size, 0),
    );
    minReady = Math.min(minReady, [...ready.values()].filter(Boolean).length);
  }
  return [maxDesired, minReady];
}

let cachedRollout120: ReturnType<typeof runRollout> | null = null;

/**
 * Runs the recorded StatefulSet: three pods, each with a claim that has no volume, then scaled to
 * one pod.
 */
function runStatefulSet(): ControllerHarness {
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  const spec = {
    replicas: 3,
    selector: { matchLabels: { app: 'web' } },
    template: template('v1'),
    volumeClaimTemplates: [claim],
  };
  const harness = createHarness(
    'statefulset',
    [{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec }],
    '1.20',
  );
  harness.settle('Ready');
  harness.patch('StatefulSet default/db', { spec: { replicas: 1 } });
  harness.settle('Ready');
  harness.finishTerminating();
  harness.settle('Ready');
  return harness;
}

/** The invariants of the same runs recorded on 1.20. */
const INVARIANTS_1_20: typeof INVARIANTS = {
  ...JOB_INVARIANTS_1_20,
  'rollout-4-25-25': ({ sequence }) => {
    cachedRollout120 ??= runRollout('1.20');
    const actual = cachedRollout120.afterSecond.map((message) =>
      message.replace(
        /^Scaled (\w+) replica set \S+ (.*), 1$/,
        (_, way, size) => `${way} ${way === 'up' ? 'new' : 'old'} ${size}`,
      ),
    );
    return compareLoosely(
      'sizes, and bounds',
      [sequence, [5, 3]],
      [actual, measureRolloutBounds(cachedRollout120.harness)],
    );
  },
  'stalled-rollout': () => {
    cachedRollout120 ??= runRollout('1.20');
    return checkStalledRollout(cachedRollout120.harness);
  },
  'event-aggregation': () => {
    cachedRollout120 ??= runRollout('1.20');
    const last = getScalingMessages(cachedRollout120.harness)
      .at(-1)
      ?.replace(/web-\w+/, 'X');
    return compareLoosely(
      'the last event',
      '(combined from similar events): Scaled up replica set X to 2, 3',
      last,
    );
  },
  'node-silent': () =>
    compareLoosely(
      'around 40 s, 45 s and 55 s',
      ['True 0 false', 'Unknown 1 false', 'Unknown 2 false', 'Unknown 2 false', 'Unknown 2 true'],
      sampleSilentNode([39.5, 1, 5, 9, 1], '1.20'),
    ),
  'statefulset-order': () => {
    const actual = runStatefulSet()
      .getChanges()
      .filter(({ what }) => what === 'create' || what === 'remove')
      .map(({ what, object }) => `${what} ${object.metadata.name}`);
    const made = [0, 1, 2].flatMap((n) => [`create data-db-${n}`, `create db-${n}`]);
    return compareLoosely('claims and pods', [...made, 'remove db-2', 'remove db-1'], actual);
  },
  'pv-smallest-fit': () => {
    const accessModes = ['ReadWriteOnce'];
    const harness = createHarness(
      'persistentvolume',
      [
        ...[0, 1, 2].map((n) => ({
          kind: 'PersistentVolumeClaim',
          metadata: { name: `data-db-${n}` },
          spec: { accessModes, resources: { requests: { storage: '1Gi' } } },
          status: { phase: 'Pending' },
        })),
        ...[5, 2].map((n) => ({
          kind: 'PersistentVolume',
          metadata: { name: `pv-${n}` },
          spec: { accessModes, capacity: { storage: `${n}Gi` }, hostPath: { path: '/data' } },
          status: { phase: 'Available' },
        })),
      ],
      '1.20',
    );
    const [first = 0, later = 0] = [5, 30].map((seconds) => {
      harness.advance(seconds);
      return harness.objects<KubeEvent>('Event').find(({ reason }) => reason === 'FailedBinding')
        ?.count;
    });
    const bound = harness
      .objects<PersistentVolumeClaim>('PersistentVolumeClaim')
      .map(({ spec }) => spec.volumeName ?? '');
    return compareLoosely(
      'volumes, and refusals in 30 s',
      ['pv-2', 'pv-5', '', 2],
      [...bound, later - first],
    );
  },
};

const createInvariantDriver = (known: typeof INVARIANTS): Driver =>
  Object.assign(
    (testCase: Record<string, unknown>): CaseFailure | null => {
      const invariant = testCase as unknown as Invariant;
      return known[invariant.id]?.(invariant) ?? null;
    },
    {
      lacks: ({ id }: Record<string, unknown>) =>
        typeof id === 'string' && id in known
          ? ''
          : String(id ?? 'an expectation: a raw run is tested by the invariants'),
    },
  );

export const recordedDriver = createInvariantDriver(INVARIANTS);
export const recordedDriver120 = createInvariantDriver(INVARIANTS_1_20);
