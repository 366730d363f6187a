import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { KINDS } from '../../../src/components/apiserver/kinds';
import { viewObjects } from '../../../src/components/apiserver/objects';
import { reviewOf, snapshotFrom } from '../../../src/components/scheduler/review';
import { textOf } from '../../../src/components/scheduler/sim/fitError';
import { profileOf } from '../../../src/components/scheduler/sim/profile';
import type { SchedulerState } from '../../../src/components/scheduler/types';
import { sayRefusal } from '../../../src/explain/refusalWords';
import { pathOf } from '../../../src/kube/api';
import { type PersistentVolumeClaim, SELECTED_NODE } from '../../../src/kube/storage';
import type {
  KubeEvent,
  KubeObject,
  Pod,
  PodDisruptionBudget,
  Status,
} from '../../../src/kube/types';
import { CARDS } from '../../../src/views/cardLoaders';
import { KubeCluster, web } from '../../support/kubeCluster';

const HOST = 'kubernetes.io/hostname';
const HERE = '/api/v1/namespaces/default';
const SCHEDULER = 'scheduler/scheduler';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };

const profiles = [{ pluginConfig: [{ name: 'VolumeBinding', args: { bindTimeoutSeconds: 25 } }] }];
const two = new KubeCluster({
  cluster: { nodes: 2, etcd: { members: 1 }, scheduler: { profiles } },
  ready: 5,
});

const kindOf = (name: string) => KINDS.find(({ kind }) => kind === name) ?? expect.fail(name);
const all = <O extends KubeObject>(cluster: KubeCluster, kind: string) =>
  cluster.stored<O>(kindOf(kind).prefix);
const made = (kind: string, name: string, rest: object = {}) => ({
  kind,
  metadata: { name },
  ...rest,
});

function create(cluster: KubeCluster, ...objects: { kind: string; metadata: object }[]) {
  for (const object of objects) {
    const kind = kindOf(object.kind);
    const { namespace = 'default' } = object.metadata as KubeObject['metadata'];
    cluster.create(pathOf(kind, kind.isNamespaced ? { namespace } : {}), object);
    cluster.for(0.05);
  }
  return cluster;
}

const accessModes = ['ReadWriteOnce'];
const claim = (name: string, more = {}) =>
  made('PersistentVolumeClaim', name, {
    spec: { accessModes, resources: { requests: { storage: '1Gi' } }, ...more },
  });
function volume(name: string, node: string, more = {}) {
  const matchExpressions = [{ key: HOST, operator: 'In', values: [node] }];
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
  const spec = { accessModes, capacity: { storage: '1Gi' }, local: { path: '/d' }, nodeAffinity };
  return made('PersistentVolume', name, { spec: { ...spec, ...more } });
}
const containers = [
  { name: 'c', image: 'nginx:1', volumeMounts: [{ name: 'data', mountPath: '/d' }] },
];
const user = (name: string, claimName: string, more = {}) =>
  made('Pod', name, {
    spec: {
      containers,
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
      ...more,
    },
  });
const LATE = { storageClassName: 'late' };
const late = (provisioner: string) =>
  made('StorageClass', 'late', { provisioner, volumeBindingMode: 'WaitForFirstConsumer' });

const events = (cluster: KubeCluster, reason: string) =>
  all<KubeEvent>(cluster, 'Event').filter((one) => one.reason === reason);
const said = (cluster: KubeCluster, reason: string) =>
  events(cluster, reason).map(({ message }) => message);
const pods = (cluster: KubeCluster) =>
  all<Pod>(cluster, 'Pod').map(
    ({ metadata, spec, status }) => `${metadata.name} ${status.phase} ${spec.nodeName ?? '-'}`,
  );

describe('as recorded of the real programs', () => {
  const recorded = (name: string) =>
    JSON.parse(readFileSync(`tests/sim/kube/recorded/${name}.json`, 'utf8'));
  const bare = (value: unknown) =>
    JSON.parse(
      JSON.stringify(value, (key, one) =>
        /^(uid|resourceVersion|managedFields)$|Time(stamp)?$/.test(key) ? undefined : one,
      ),
    );

  function gistOf(body: KubeObject): unknown {
    if (body.kind === 'Pod') {
      const { priorityClassName = null, priority, preemptionPolicy } = (body as Pod).spec;
      return [priorityClassName, priority, preemptionPolicy];
    }
    if (body.kind !== 'Table') return bare(body);
    const { columnDefinitions: columns, rows } = body as unknown as {
      columnDefinitions: Record<string, string>[];
      rows: { cells: unknown[] }[];
    };
    return [
      columns.map(({ name, type, priority }) => `${name} ${type} ${priority}`),
      ...rows.map(({ cells }) => cells.filter((_, i) => columns[i]?.name !== 'Age')),
    ];
  }

  test('the API server takes, refuses and prints classes, budgets, volumes and claims', () => {
    const cluster = two.fork();
    for (const id of cluster.entities(/^(scheduler|controllers)\//))
      cluster.tell(id, { type: 'STOP' });
    for (const { method, path, body, code, said } of recorded('storageAnswers').steps) {
      const answer = cluster.ask(
        method,
        path,
        body,
        { GET: TABLE, PATCH: MERGE }[method as string],
      );
      const own =
        answer.code >= 400 ? (answer.body as Status).message : gistOf(answer.body as KubeObject);
      expect.soft([answer.code, own], `${method} ${path}`).toEqual([code, said]);
      cluster.for(0.01);
    }
  });

  test('the scheduler refuses as many nodes for each reason, and every refusal has words', () => {
    const { objects, pods } = recorded('volumeVerdicts');
    const placed = (one: KubeObject) =>
      kindOf(one.kind).isNamespaced
        ? { ...one, metadata: { ...one.metadata, namespace: 'default' } }
        : one;
    const snapshot = snapshotFrom(objects.map(placed));
    const profile = profileOf({ minor: 34, patch: 3, featureGates: {} });
    const term = { topologyKey: HOST, labelSelector: { matchLabels: { app: 'nobody' } } };
    const affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
    for (const { name, volumes, message } of pods) {
      const pod = made('Pod', name, { spec: { containers, volumes, affinity, priority: 9 } });
      const { wording, nodes } = reviewOf(profile, placed(pod as Pod) as Pod, snapshot);
      expect.soft(textOf(wording), name).toBe(message);
      for (const refusal of nodes.flatMap(({ refusals }) => refusals)) {
        expect(sayRefusal(refusal, 'ko')).toMatch(/[가-힣]/);
        expect(sayRefusal(refusal, 'en') + sayRefusal(refusal, 'ko')).not.toMatch(/undefined|NaN/);
      }
    }
  });

  test('scheduler and controllers bind, wait, give up, protect and release', () => {
    const { acts, events, objects } = recorded('volumeLives');
    const cluster = two.fork();
    for (const act of acts) {
      create(cluster, ...(act.create ?? []));
      for (const path of act.delete ?? []) cluster.ask('DELETE', path);
      cluster.for(act.wait);
    }
    const kinds = ['PersistentVolume', 'PersistentVolumeClaim', 'PodDisruptionBudget'];
    expect.soft(bare(kinds.flatMap((kind) => all(cluster, kind)))).toEqual(objects);
    const own = all<KubeEvent>(cluster, 'Event')
      .map(
        ({ involvedObject: { kind, name }, type, reason, reportingComponent, message }) =>
          `${kind} ${name}: ${type} ${reason} (${reportingComponent}) ${message}`,
      )
      .filter((line) => !/^(Node|Lease) |\(kubelet\)/.test(line));
    expect([...new Set(own)].sort()).toEqual(events);
  });
});

test.each([
  ['1.34.9', "didn't match PersistentVolume's node affinity"],
  ['1.32.9', 'had volume node affinity conflict'],
])(
  'B1-06 in %s: the only node that the pod accepts is not that of its volume',
  (kubeVersion, reason) => {
    const cluster = new KubeCluster({
      cluster: { nodes: 5, etcd: { members: 1 } },
      kubeVersion,
      ready: 5,
    });
    const label = (node: string) =>
      cluster.ask('PATCH', `/api/v1/nodes/${node}`, { metadata: { labels: { db: 'yes' } } }, MERGE);
    label('node-b');
    create(
      cluster,
      volume('v', 'node-d'),
      claim('c'),
      user('p', 'c', { nodeSelector: { db: 'yes' } }),
    ).for(1);
    expect(
      said(cluster, 'FailedScheduling').map((one) =>
        one.replace('no new claims to deallocate, ', ''),
      ),
    ).toEqual([
      `0/5 nodes are available: 1 node(s) ${reason}, 4 node(s) didn't match Pod's node affinity/selector. preemption: 0/5 nodes are available: 5 Preemption is not helpful for scheduling.`,
    ]);
    label('node-d');
    cluster.for(8);
    expect(pods(cluster)).toEqual(['p Running node-d']);
  },
);

test('B1-05: a pod that names its node waits there for a claim that waits for the scheduler', () => {
  const cluster = create(
    two.fork(),
    late('a.io/b'),
    claim('c', LATE),
    user('p', 'c', { nodeName: 'node-a' }),
  );
  cluster.for(30);
  expect(events(cluster, 'WaitForFirstConsumer')).toMatchObject([
    {
      type: 'Normal',
      message: 'waiting for first consumer to be created before binding',
      count: 3,
    },
  ]);
  expect(all(cluster, 'PersistentVolumeClaim')).toMatchObject([{ status: { phase: 'Pending' } }]);
  expect(said(cluster, 'FailedScheduling')).toEqual([]);
  expect(all<Pod>(cluster, 'Pod')[0]?.status.containerStatuses?.[0]?.state.waiting?.reason).toBe(
    'ContainerCreating',
  );
  const message =
    'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC default/c: PVC is not bound';
  expect(events(cluster, 'FailedMount')).toMatchObject([{ message, count: 3 }]);
  create(cluster, volume('v', 'node-b', { claimRef: { namespace: 'default', name: 'c' } })).for(30);
  expect(said(cluster, 'FailedMount')).toContain(
    'MountVolume.NodeAffinity check failed for volume "v" : no matching NodeSelectorTerms',
  );
  expect(pods(cluster)).toEqual(['p Pending node-a']);
});

test('B1-05: with a nodeSelector the node is written on the claim, and the pod is bound after its volume', () => {
  const pod = user('p', 'c', { nodeSelector: { [HOST]: 'node-b' } });
  const cluster = create(two.fork(), late('a.io/b'), claim('c', LATE), pod);
  cluster.for(3);
  const { annotations, uid } = all(cluster, 'PersistentVolumeClaim')[0]?.metadata ?? {};
  expect(annotations?.[SELECTED_NODE]).toBe('node-b');
  expect(said(cluster, 'ExternalProvisioning')).toHaveLength(1);
  expect(pods(cluster)).toEqual(['p Pending -']);
  const refused = cluster.fork();
  refused.ask(
    'PATCH',
    `${HERE}/persistentvolumeclaims/c`,
    { metadata: { annotations: { [SELECTED_NODE]: null } } },
    MERGE,
  );
  refused.for(2);
  expect(said(refused, 'FailedScheduling')).toEqual([
    'running PreBind plugin "VolumeBinding": binding volumes: provisioning failed for PVC "c"',
  ]);
  // As a provisioner would.
  create(
    cluster,
    volume('v', 'node-b', { ...LATE, claimRef: { namespace: 'default', name: 'c', uid } }),
  ).for(8);
  expect(pods(cluster)).toEqual(['p Running node-b']);
});

test('two pods that a new volume wakes at once do not both take it', () => {
  const both = ['a', 'b'].flatMap((name) => [claim(name, LATE), user(name, name)]);
  const cluster = create(two.fork(), late('kubernetes.io/no-provisioner'), ...both);
  create(cluster, volume('v', 'node-a', LATE)).for(8);
  const notes = cluster.events.flatMap(({ notes }) => notes);
  expect(notes.filter(({ reason }) => reason === 'reserved')).toHaveLength(1);
  expect(pods(cluster)).toEqual(['a Running node-a', 'b Pending -']);
  expect(cluster.stateOf<SchedulerState>(SCHEDULER).cache.assumed).toEqual([]);
});

test('a claim for one pod goes to the more important one, and then keeps others waiting', () => {
  const once = { accessModes: ['ReadWriteOncePod'] };
  const cluster = create(
    two.fork(),
    volume('v', 'node-a', once),
    claim('c', once),
    user('low', 'c'),
  );
  create(
    cluster,
    made('PriorityClass', 'high', { value: 9 }),
    user('high', 'c', { priorityClassName: 'high' }),
  ).for(12);
  create(cluster, user('next', 'c')).for(1);
  expect(pods(cluster)).toEqual(['high Running node-a', 'next Pending -']);
  cluster.ask('DELETE', `${HERE}/pods/high`);
  cluster.for(8);
  expect(pods(cluster)).toEqual(['next Running node-a']);
});

test('a namespace takes its claims and budgets with it, a pod its own claim, a node its CSINode', () => {
  const cluster = two.fork();
  const volumes = [
    {
      name: 'data',
      ephemeral: { volumeClaimTemplate: { spec: (claim('') as PersistentVolumeClaim).spec } },
    },
  ];
  const inShop = [claim('c'), user('p', 'c'), made('PodDisruptionBudget', 'b')].map((one) => ({
    ...one,
    metadata: { ...one.metadata, namespace: 'shop' },
  }));
  const { uid } = cluster.create('/api/v1/nodes', made('Node', 'n')).metadata;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: 'n', uid }];
  create(
    cluster,
    made('Namespace', 'shop'),
    volume('v', 'node-a'),
    volume('w', 'node-b'),
    ...inShop,
  );
  create(cluster, user('own', '', { volumes }), {
    kind: 'CSINode',
    metadata: { name: 'n', ownerReferences },
  }).for(8);
  expect(pods(cluster)).toEqual(['own Running node-b', 'p Running node-a']);
  for (const path of [
    'namespaces/shop',
    'namespaces/default/pods/own?propagationPolicy=Foreground',
    'nodes/n',
    'persistentvolumes/w',
  ])
    expect(cluster.ask('DELETE', `/api/v1/${path}`).code).toBe(200);
  cluster.for(35);
  expect(
    ['Pod', 'PersistentVolumeClaim', 'PodDisruptionBudget', 'CSINode'].flatMap((kind) =>
      all(cluster, kind),
    ),
  ).toEqual([]);
  expect(all(cluster, 'PersistentVolume')).toMatchObject([{ status: { phase: 'Released' } }]);
  expect(cluster.ask('GET', '/api/v1/namespaces/shop').code).toBe(404);
});

test('of three evictions at once a budget grants as many as it has, and recovers with the new pod', () => {
  const spec = { minAvailable: '50%', selector: { matchLabels: { app: 'web' } } };
  const cluster = create(two.fork(), web(3), made('PodDisruptionBudget', 'b', { spec }));
  const status = () => all<PodDisruptionBudget>(cluster, 'PodDisruptionBudget')[0]?.status;
  const whole = { expectedPods: 3, desiredHealthy: 2, currentHealthy: 3, disruptionsAllowed: 1 };
  cluster.for(8);
  expect(status()).toMatchObject(whole);
  for (const {
    metadata: { name },
  } of all(cluster, 'Pod')) {
    const ask = {
      method: 'POST',
      path: `${HERE}/pods/${name}/eviction`,
      body: { metadata: { name } },
    };
    cluster.tell('kubectl/kubectl', { type: 'ASK', ask } as never);
  }
  cluster.for(0.3);
  const replies = cluster.events
    .flatMap(({ notes }) => notes)
    .filter(({ reason, data }) => reason === 'replied' && String(data.path).endsWith('/eviction'));
  expect(replies.map(({ data }) => data.code).sort()).toEqual([201, 429, 429]);
  expect(status()).toMatchObject({ currentHealthy: 2, disruptionsAllowed: 0 });
  cluster.for(8);
  expect(status()).toMatchObject(whole);
});

test('what a manifest brings is listed and has a card, even a volume that claims a namespace', () => {
  const cluster = two.fork();
  const objects = [
    { ...volume('v', 'node-a'), metadata: { name: 'v', namespace: 'default' } },
    claim('c', LATE),
    made('PriorityClass', 'high', { value: 9 }),
  ].map((one) => ({ apiVersion: kindOf(one.kind).apiVersion, ...one }));
  cluster.type({ do: 'apply', objects });
  cluster.for(1);
  const listed = [...viewObjects(cluster.world)].flatMap(([, one]) =>
    one.kind === 'listed' ? one : [],
  );
  expect(listed.map(({ id, gist, isInTheWay }) => [id, gist, isInTheWay])).toEqual([
    ['persistentvolumeclaim/default/c', 'Pending', true],
    ['persistentvolume/v', 'Available', false],
    ['priorityclass/high', '9', false],
  ]);
  for (const { type } of listed) expect(CARDS).toHaveProperty(type.toLowerCase());
});
