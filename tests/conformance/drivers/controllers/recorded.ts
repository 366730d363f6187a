import type { PersistentVolumeClaim } from '../../../../src/kube/storage';
import type {
  Deployment,
  KubeEvent,
  KubeObject,
  Node,
  Pod,
  ReplicaSet,
} from '../../../../src/kube/types';
import { differ } from '../differ';
import type { CaseFailure, Driver } from '../types';
import { EARLIER_JOB_INVARIANTS, JOB_INVARIANTS } from './jobs';
import { CONTROLLERS } from './reconcile';
import { Room } from './room';

/** What always held in runs of the real programs, and has to hold in ours. */
interface Invariant {
  readonly id: string;
  readonly sequence?: readonly string[];
}

const WEB = 'Deployment default/web';
const template = (image: string) => ({
  metadata: { labels: { app: 'web' } },
  spec: { containers: [{ name: 'app', image }] },
});

/** The recorded Deployment: 4 pods, a second version, and a third one that never becomes ready. */
function play(release?: string): { readonly room: Room; readonly afterSecond: readonly string[] } {
  const spec = { replicas: 4, selector: { matchLabels: { app: 'web' } }, template: template('v1') };
  const web = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec };
  const controllers = ['deployment-controller', 'replicaset-controller'];
  const room = new Room(
    controllers,
    '2026-01-01T00:00:00Z',
    [web as unknown as Deployment],
    release,
  );
  room.settle('Ready');
  const first = scalings(room).length;
  room.patch(WEB, { spec: { template: template('v2') } });
  room.settle('Ready');
  const afterSecond = scalings(room).slice(first);
  room.patch(WEB, { spec: { template: template('stuck'), progressDeadlineSeconds: 20 } });
  room.settle('Pending');
  room.advance(22);
  return { room, afterSecond };
}

let played: ReturnType<typeof play> | null = null;

/** Messages about the Deployment's ReplicaSets in the order in which they were told. */
function scalings(room: Room): string[] {
  return room
    .objects<KubeEvent>('Event')
    .filter(({ reason }) => reason === 'ScalingReplicaSet')
    .sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
    .map(({ message, count }) => `${message}, ${count}`);
}

const ON_N1 = { ...template('v1').spec, nodeName: 'n1' };

function roomOf(controller: string, objects: readonly object[], release?: string): Room {
  const whole = objects.map((one) => ({ apiVersion: 'v1', ...one }) as KubeObject);
  return new Room(CONTROLLERS[controller] ?? [], '2026-01-01T00:00:00Z', whole, release);
}

function stalled(room: Room): CaseFailure | null {
  const sizes = room.objects<ReplicaSet>('ReplicaSet').map(({ spec }) => spec.replicas);
  const { conditions = [] } = room.object<Deployment>(WEB)?.status ?? {};
  const told = conditions.map(({ type, status, reason }) => [type, status, reason]).sort();
  const expected = [
    ['Available', 'True', 'MinimumReplicasAvailable'],
    ['Progressing', 'False', 'ProgressDeadlineExceeded'],
  ];
  return differ('sizes', [0, 2, 3], sizes.sort()) ?? differ('conditions', expected, told);
}

/** Ready, the number of taints and whether the pod is Terminating, after each of these pauses. */
function silentAfter(pauses: readonly number[], release?: string): string[] {
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }];
  const room = roomOf(
    'node-lifecycle',
    [
      ...['n1', 'n2'].map((name) => ({ kind: 'Node', metadata: { name }, spec: {}, status })),
      { kind: 'Pod', metadata: { name: 'victim' }, spec: { ...ON_N1, tolerations }, status },
    ],
    release,
  );
  room.silence(['n1']);
  return pauses.map((seconds) => {
    room.advance(seconds);
    const node = room.object<Node>('Node n1');
    const isGoing = room.object('Pod default/victim')?.metadata.deletionTimestamp !== undefined;
    return `${node?.status.conditions?.[0]?.status} ${node?.spec.taints?.length ?? 0} ${isGoing}`;
  });
}

const INVARIANTS: Readonly<Record<string, (invariant: Invariant) => CaseFailure | null>> = {
  ...JOB_INVARIANTS,
  'rollout-4-25-25': ({ sequence }) => {
    played ??= play();
    const { room, afterSecond } = played;
    const said = afterSecond.map((message) => {
      const [, way, size] =
        /^Scaled (up|down) replica set .* from \d+ to (\d+), 1$/.exec(message) ?? [];
      return `${way} ${way === 'up' ? 'new' : 'old'} to ${size}`;
    });
    const failure = differ('sizes, one after the other', sequence, said);
    return failure ?? differ('pods at most and ready ones at least', [5, 3], boundsOf(room));
  },
  'stalled-rollout': () => {
    played ??= play();
    return stalled(played.room);
  },
  namespace: () => {
    const namespace = 'shop';
    const room = roomOf('namespace', [
      { kind: 'Namespace', metadata: { name: namespace }, spec: { finalizers: ['kubernetes'] } },
      { kind: 'ConfigMap', metadata: { name: 'c', namespace } },
      { kind: 'Pod', metadata: { name: 'p', namespace }, spec: ON_N1 },
    ]);
    room.delete('Namespace shop');
    const left = [4.5, 1, 4, 1].map((seconds) => {
      room.advance(seconds);
      room.finishTerminating();
      return [...room.given.keys()].filter((ref) => room.object(ref) !== null).length;
    });
    return differ('objects before and after 5 s and 10 s', [3, 2, 2, 0], left);
  },
  'node-silent': () => {
    const seen = silentAfter([49.5, 1, 9, 1, 20]);
    const expected = [
      'True 0 false',
      'Unknown 2 false',
      'Unknown 2 false',
      'Unknown 2 true',
      'Unknown 2 true',
    ];
    return differ('Ready, taints and Terminating around 50 s and 60 s, and later', expected, seen);
  },
  'event-aggregation': () => {
    played ??= play();
    const last = scalings(played.room)
      .at(-1)
      ?.replace(/web-\w+/, 'X');
    // As recorded: the third of the combined ones.
    const expected = '(combined from similar events): Scaled up replica set X from 1 to 2, 3';
    return differ('the last event', expected, last);
  },
};

/** How many pods there were wanted at most, and how many were ready at least, from the second version on. */
function boundsOf(room: Room): readonly [number, number] {
  const sizes = new Map<string, number>();
  const ready = new Map<string, boolean>();
  let [most, least] = [0, Number.POSITIVE_INFINITY];
  for (const { what, object } of room.happened()) {
    const { name } = object.metadata;
    if (object.kind === 'ReplicaSet') sizes.set(name, (object as ReplicaSet).spec.replicas);
    if (object.kind === 'Pod') {
      const { conditions = [] } = (object as Pod).status;
      const isReady = conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
      ready.set(name, isReady && what !== 'remove' && what !== 'delete');
    }
    if (sizes.size < 2) continue;
    most = Math.max(
      most,
      [...sizes.values()].reduce((sum, size) => sum + size, 0),
    );
    least = Math.min(least, [...ready.values()].filter(Boolean).length);
  }
  return [most, least];
}

let earlier: ReturnType<typeof play> | null = null;

/** The recorded StatefulSet: three pods, each with a claim for which there is no volume; then one pod. */
function database(): Room {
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
  const room = roomOf(
    'statefulset',
    [{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec }],
    '1.20',
  );
  room.settle('Ready');
  room.patch('StatefulSet default/db', { spec: { replicas: 1 } });
  room.settle('Ready');
  room.finishTerminating();
  room.settle('Ready');
  return room;
}

/** The same runs of 1.20. */
const EARLIER: typeof INVARIANTS = {
  ...EARLIER_JOB_INVARIANTS,
  'rollout-4-25-25': ({ sequence }) => {
    earlier ??= play('1.20');
    const said = earlier.afterSecond.map((message) =>
      message.replace(
        /^Scaled (\w+) replica set \S+ (.*), 1$/,
        (_, way, size) => `${way} ${way === 'up' ? 'new' : 'old'} ${size}`,
      ),
    );
    return differ('sizes, and bounds', [sequence, [5, 3]], [said, boundsOf(earlier.room)]);
  },
  'stalled-rollout': () => {
    earlier ??= play('1.20');
    return stalled(earlier.room);
  },
  'event-aggregation': () => {
    earlier ??= play('1.20');
    const last = scalings(earlier.room)
      .at(-1)
      ?.replace(/web-\w+/, 'X');
    return differ(
      'the last event',
      '(combined from similar events): Scaled up replica set X to 2, 3',
      last,
    );
  },
  'node-silent': () =>
    differ(
      'around 40 s, 45 s and 55 s',
      ['True 0 false', 'Unknown 1 false', 'Unknown 2 false', 'Unknown 2 false', 'Unknown 2 true'],
      silentAfter([39.5, 1, 5, 9, 1], '1.20'),
    ),
  'statefulset-order': () => {
    const said = database()
      .happened()
      .filter(({ what }) => what === 'create' || what === 'remove')
      .map(({ what, object }) => `${what} ${object.metadata.name}`);
    const made = [0, 1, 2].flatMap((n) => [`create data-db-${n}`, `create db-${n}`]);
    return differ('claims and pods', [...made, 'remove db-2', 'remove db-1'], said);
  },
  'pv-smallest-fit': () => {
    const accessModes = ['ReadWriteOnce'];
    const room = roomOf(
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
      room.advance(seconds);
      return room.objects<KubeEvent>('Event').find(({ reason }) => reason === 'FailedBinding')
        ?.count;
    });
    const bound = room
      .objects<PersistentVolumeClaim>('PersistentVolumeClaim')
      .map(({ spec }) => spec.volumeName ?? '');
    return differ(
      'volumes, and refusals in 30 s',
      ['pv-2', 'pv-5', '', 2],
      [...bound, later - first],
    );
  },
};

const driverOf = (known: typeof INVARIANTS): Driver =>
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

export const recordedDriver = driverOf(INVARIANTS);
export const earlierDriver = driverOf(EARLIER);
