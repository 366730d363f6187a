import { timestamp } from '../../../../src/kube/time';
import type {
  Deployment,
  KubeEvent,
  KubeObject,
  Node,
  Pod,
  ReplicaSet,
} from '../../../../src/kube/types';
import { KubeCluster } from '../../../support/kubeCluster';
import { differ } from '../differ';
import type { CaseFailure, Driver } from '../types';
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
function play(): { readonly room: Room; readonly afterSecond: readonly string[] } {
  const spec = { replicas: 4, selector: { matchLabels: { app: 'web' } }, template: template('v1') };
  const web = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec };
  const controllers = ['deployment-controller', 'replicaset-controller'];
  const room = new Room(controllers, '2026-01-01T00:00:00Z', [web as unknown as Deployment]);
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

function roomOf(controller: string, objects: readonly object[]): Room {
  const whole = objects.map((one) => ({ apiVersion: 'v1', ...one }) as KubeObject);
  return new Room(CONTROLLERS[controller] ?? [], '2026-01-01T00:00:00Z', whole);
}

const INVARIANTS: Readonly<Record<string, (invariant: Invariant) => CaseFailure | null>> = {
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
    const { room } = played;
    const sizes = room.objects<ReplicaSet>('ReplicaSet').map(({ spec }) => spec.replicas);
    const { conditions = [] } = room.object<Deployment>(WEB)?.status ?? {};
    const told = conditions.map(({ type, status, reason }) => [type, status, reason]).sort();
    const expected = [
      ['Available', 'True', 'MinimumReplicasAvailable'],
      ['Progressing', 'False', 'ProgressDeadlineExceeded'],
    ];
    return differ('sizes', [0, 2, 3], sizes.sort()) ?? differ('conditions', expected, told);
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
  cronjob: () => {
    const pod = { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox' }] };
    const spec = { schedule: '* * * * *', jobTemplate: { spec: { template: { spec: pod } } } };
    const cluster = new KubeCluster({
      cluster: { nodes: 1, etcd: { members: 1 } },
      objects: [{ apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'tick' }, spec }],
      start: timestamp(0, (29_958_848 * 60 - 8) * 1e6),
      ready: 18,
    });
    const events = cluster.stored<KubeEvent>('/registry/events/default/tick.');
    return differ(
      'the second of the first event, and all events',
      [
        '00Z',
        'SuccessfulCreate: Created job tick-29958848',
        'SawCompletedJob: Saw completed job: tick-29958848, condition: Complete',
      ],
      [
        events[0]?.metadata.creationTimestamp.slice(-3),
        ...events.map(({ reason, message }) => `${reason}: ${message}`),
      ],
    );
  },
  'node-silent': () => {
    const status = { conditions: [{ type: 'Ready', status: 'True' }] };
    const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }];
    const room = roomOf('node-lifecycle', [
      ...['n1', 'n2'].map((name) => ({ kind: 'Node', metadata: { name }, spec: {}, status })),
      { kind: 'Pod', metadata: { name: 'victim' }, spec: { ...ON_N1, tolerations }, status },
    ]);
    room.silence(['n1']);
    const seen = [49.5, 1, 9, 1, 20].map((seconds) => {
      room.advance(seconds);
      const node = room.object<Node>('Node n1');
      const isGoing = room.object('Pod default/victim')?.metadata.deletionTimestamp !== undefined;
      return `${node?.status.conditions?.[0]?.status} ${node?.spec.taints?.length ?? 0} ${isGoing}`;
    });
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

export const recordedDriver: Driver = Object.assign(
  (testCase: Record<string, unknown>): CaseFailure | null => {
    const invariant = testCase as unknown as Invariant;
    return INVARIANTS[invariant.id]?.(invariant) ?? null;
  },
  {
    lacks: ({ id, name }: Record<string, unknown>) =>
      typeof id === 'string' && id in INVARIANTS ? '' : String(id ?? `a look at the run ${name}`),
  },
);
