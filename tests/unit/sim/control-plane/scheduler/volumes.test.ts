import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { describeRefusal } from '../../../../../src/explain/refusalTexts';
import { buildObjectViews } from '../../../../../src/sim/cluster/inspection/apiserver/objectViews';
import {
  buildSnapshotFromObjects,
  reviewScheduling,
} from '../../../../../src/sim/cluster/inspection/scheduler/review';
import { KINDS } from '../../../../../src/sim/control-plane/apiserver/kinds';
import { joinMessageParts } from '../../../../../src/sim/control-plane/scheduler/framework/fitError';
import { buildProfile } from '../../../../../src/sim/control-plane/scheduler/framework/profile';
import type { SchedulerState } from '../../../../../src/sim/control-plane/scheduler/types';
import { buildApiPath } from '../../../../../src/sim/kube/api/api';
import {
  type PersistentVolumeClaim,
  SELECTED_NODE_ANNOTATION,
} from '../../../../../src/sim/kube/api/storage';
import type {
  KubeEvent,
  KubeObject,
  Pod,
  PodDisruptionBudget,
  Status,
} from '../../../../../src/sim/kube/api/types';
import { INSPECTOR_CARDS } from '../../../../../src/views/cardLoaders';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const HOST = 'kubernetes.io/hostname';
const HERE = '/api/v1/namespaces/default';
const SCHEDULER = 'scheduler/scheduler';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };

const profiles = [{ pluginConfig: [{ name: 'VolumeBinding', args: { bindTimeoutSeconds: 25 } }] }];
const twoNodeCluster = new KubeCluster({
  cluster: { nodes: 2, etcd: { members: 1 }, scheduler: { profiles } },
  ready: 5,
});

const findKind = (name: string) => KINDS.find(({ kind }) => kind === name) ?? expect.fail(name);
const listStored = <O extends KubeObject>(cluster: KubeCluster, kind: string) =>
  cluster.listStored<O>(findKind(kind).prefix);
const createObject = (kind: string, name: string, rest: object = {}) => ({
  kind,
  metadata: { name },
  ...rest,
});

function create(cluster: KubeCluster, ...objects: { kind: string; metadata: object }[]) {
  for (const object of objects) {
    const kind = findKind(object.kind);
    const { namespace = 'default' } = object.metadata as KubeObject['metadata'];
    cluster.create(buildApiPath(kind, kind.isNamespaced ? { namespace } : {}), object);
    cluster.runFor(0.05);
  }
  return cluster;
}

const accessModes = ['ReadWriteOnce'];
const claim = (name: string, more = {}) =>
  createObject('PersistentVolumeClaim', name, {
    spec: { accessModes, resources: { requests: { storage: '1Gi' } }, ...more },
  });
function volume(name: string, node: string, more = {}) {
  const matchExpressions = [{ key: HOST, operator: 'In', values: [node] }];
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
  const spec = { accessModes, capacity: { storage: '1Gi' }, local: { path: '/d' }, nodeAffinity };
  return createObject('PersistentVolume', name, { spec: { ...spec, ...more } });
}
const containers = [
  { name: 'c', image: 'nginx:1', volumeMounts: [{ name: 'data', mountPath: '/d' }] },
];
const podWithClaim = (name: string, claimName: string, more = {}) =>
  createObject('Pod', name, {
    spec: {
      containers,
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
      ...more,
    },
  });
const LATE = { storageClassName: 'late' };
const lateBindingClass = (provisioner: string) =>
  createObject('StorageClass', 'late', { provisioner, volumeBindingMode: 'WaitForFirstConsumer' });

const events = (cluster: KubeCluster, reason: string) =>
  listStored<KubeEvent>(cluster, 'Event').filter((item) => item.reason === reason);
const getEventMessages = (cluster: KubeCluster, reason: string) =>
  events(cluster, reason).map(({ message }) => message);
const pods = (cluster: KubeCluster) =>
  listStored<Pod>(cluster, 'Pod').map(
    ({ metadata, spec, status }) => `${metadata.name} ${status.phase} ${spec.nodeName ?? '-'}`,
  );

describe('compared with recordings of the real components', () => {
  const recorded = (name: string) =>
    JSON.parse(
      readFileSync(`tests/unit/sim/control-plane/apiserver/recorded/${name}.json`, 'utf8'),
    );
  const withoutVolatileFields = (value: unknown) =>
    JSON.parse(
      JSON.stringify(value, (key, item) =>
        /^(uid|resourceVersion|managedFields)$|Time(stamp)?$/.test(key) ? undefined : item,
      ),
    );

  function summarizeBody(body: KubeObject): unknown {
    if (body.kind === 'Pod') {
      const { priorityClassName = null, priority, preemptionPolicy } = (body as Pod).spec;
      return [priorityClassName, priority, preemptionPolicy];
    }
    if (body.kind !== 'Table') return withoutVolatileFields(body);
    const { columnDefinitions: columns, rows } = body as unknown as {
      columnDefinitions: Record<string, string>[];
      rows: { cells: unknown[] }[];
    };
    return [
      columns.map(({ name, type, priority }) => `${name} ${type} ${priority}`),
      ...rows.map(({ cells }) => cells.filter((_, i) => columns[i]?.name !== 'Age')),
    ];
  }

  test('the API server accepts, rejects and prints classes, budgets, volumes and claims', () => {
    const cluster = twoNodeCluster.fork();
    for (const id of cluster.findEntityIds(/^(scheduler|controllers)\//))
      cluster.send(id, { type: 'STOP' });
    for (const { method, path, body, code, said } of recorded('storageAnswers').steps) {
      const answer = cluster.request(
        method,
        path,
        body,
        { GET: TABLE, PATCH: MERGE }[method as string],
      );
      const own =
        answer.code >= 400
          ? // The recording leaves out the difference that follows an "immutable" error.
            (answer.body as Status).message?.split('\n@@')[0]
          : summarizeBody(answer.body as KubeObject);
      expect.soft([answer.code, own], `${method} ${path}`).toEqual([code, said]);
      cluster.runFor(0.01);
    }
  });

  test('the scheduler rejects the same number of nodes for each reason, and every reason has a text', () => {
    const { objects, pods } = recorded('volumeVerdicts');
    const placed = (item: KubeObject) =>
      findKind(item.kind).isNamespaced
        ? { ...item, metadata: { ...item.metadata, namespace: 'default' } }
        : item;
    const snapshot = buildSnapshotFromObjects(objects.map(placed));
    const profile = buildProfile({ minor: 34, patch: 3, featureGates: {} });
    const term = { topologyKey: HOST, labelSelector: { matchLabels: { app: 'nobody' } } };
    const affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
    for (const { name, volumes, message } of pods) {
      const pod = createObject('Pod', name, {
        spec: { containers, volumes, affinity, priority: 9 },
      });
      const { messageParts, nodes } = reviewScheduling(
        profile,
        placed(pod as Pod) as Pod,
        snapshot,
      );
      expect.soft(joinMessageParts(messageParts), name).toBe(message);
      for (const refusal of nodes.flatMap(({ refusals }) => refusals)) {
        expect(describeRefusal(refusal, 'ko')).toMatch(/[가-힣]/);
        expect(describeRefusal(refusal, 'en') + describeRefusal(refusal, 'ko')).not.toMatch(
          /undefined|NaN/,
        );
      }
    }
  });

  test('the scheduler and controllers bind, wait, time out, protect and release', () => {
    const { acts, events, objects } = recorded('volumeLives');
    const cluster = twoNodeCluster.fork();
    for (const act of acts) {
      create(cluster, ...(act.create ?? []));
      for (const path of act.delete ?? []) cluster.request('DELETE', path);
      cluster.runFor(act.wait);
    }
    const kinds = ['PersistentVolume', 'PersistentVolumeClaim', 'PodDisruptionBudget'];
    expect
      .soft(withoutVolatileFields(kinds.flatMap((kind) => listStored(cluster, kind))))
      .toEqual(objects);
    const own = listStored<KubeEvent>(cluster, 'Event')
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
  "in %s a pod is unschedulable when its only allowed node is not its volume's node",
  (kubeVersion, reason) => {
    const cluster = new KubeCluster({
      cluster: { nodes: 5, etcd: { members: 1 } },
      kubeVersion,
      ready: 5,
    });
    const label = (node: string) =>
      cluster.request(
        'PATCH',
        `/api/v1/nodes/${node}`,
        { metadata: { labels: { db: 'yes' } } },
        MERGE,
      );
    label('node-b');
    create(
      cluster,
      volume('v', 'node-d'),
      claim('c'),
      podWithClaim('p', 'c', { nodeSelector: { db: 'yes' } }),
    ).runFor(1);
    expect(
      getEventMessages(cluster, 'FailedScheduling').map((item) =>
        item.replace('no new claims to deallocate, ', ''),
      ),
    ).toEqual([
      `0/5 nodes are available: 1 node(s) ${reason}, 4 node(s) didn't match Pod's node affinity/selector. preemption: 0/5 nodes are available: 5 Preemption is not helpful for scheduling.`,
    ]);
    label('node-d');
    cluster.runFor(8);
    expect(pods(cluster)).toEqual(['p Running node-d']);
  },
);

test('a pod with nodeName gets stuck on a WaitForFirstConsumer claim', () => {
  const cluster = create(
    twoNodeCluster.fork(),
    lateBindingClass('a.io/b'),
    claim('c', LATE),
    podWithClaim('p', 'c', { nodeName: 'node-a' }),
  );
  cluster.runFor(30);
  expect(events(cluster, 'WaitForFirstConsumer')).toMatchObject([
    {
      type: 'Normal',
      message: 'waiting for first consumer to be created before binding',
      count: 3,
    },
  ]);
  expect(listStored(cluster, 'PersistentVolumeClaim')).toMatchObject([
    { status: { phase: 'Pending' } },
  ]);
  expect(getEventMessages(cluster, 'FailedScheduling')).toEqual([]);
  expect(
    listStored<Pod>(cluster, 'Pod')[0]?.status.containerStatuses?.[0]?.state.waiting?.reason,
  ).toBe('ContainerCreating');
  const message =
    'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC default/c: PVC is not bound';
  expect(events(cluster, 'FailedMount')).toMatchObject([{ message, count: 3 }]);
  create(cluster, volume('v', 'node-b', { claimRef: { namespace: 'default', name: 'c' } })).runFor(
    30,
  );
  expect(getEventMessages(cluster, 'FailedMount')).toContain(
    'MountVolume.NodeAffinity check failed for volume "v" : no matching NodeSelectorTerms',
  );
  expect(pods(cluster)).toEqual(['p Pending node-a']);
});

test('with a nodeSelector the selected node is annotated on the claim, and the pod is bound after its volume', () => {
  const pod = podWithClaim('p', 'c', { nodeSelector: { [HOST]: 'node-b' } });
  const cluster = create(twoNodeCluster.fork(), lateBindingClass('a.io/b'), claim('c', LATE), pod);
  cluster.runFor(3);
  const { annotations, uid } = listStored(cluster, 'PersistentVolumeClaim')[0]?.metadata ?? {};
  expect(annotations?.[SELECTED_NODE_ANNOTATION]).toBe('node-b');
  expect(getEventMessages(cluster, 'ExternalProvisioning')).toHaveLength(1);
  expect(pods(cluster)).toEqual(['p Pending -']);
  const refused = cluster.fork();
  refused.request(
    'PATCH',
    `${HERE}/persistentvolumeclaims/c`,
    { metadata: { annotations: { [SELECTED_NODE_ANNOTATION]: null } } },
    MERGE,
  );
  refused.runFor(2);
  expect(getEventMessages(refused, 'FailedScheduling')).toEqual([
    'running PreBind plugin "VolumeBinding": binding volumes: provisioning failed for PVC "c"',
  ]);
  // As a provisioner would.
  create(
    cluster,
    volume('v', 'node-b', { ...LATE, claimRef: { namespace: 'default', name: 'c', uid } }),
  ).runFor(8);
  expect(pods(cluster)).toEqual(['p Running node-b']);
});

test('two pods that a new volume requeues at once do not both get it', () => {
  const both = ['a', 'b'].flatMap((name) => [claim(name, LATE), podWithClaim(name, name)]);
  const cluster = create(
    twoNodeCluster.fork(),
    lateBindingClass('kubernetes.io/no-provisioner'),
    ...both,
  );
  create(cluster, volume('v', 'node-a', LATE)).runFor(8);
  const notes = cluster.events.flatMap(({ notes }) => notes);
  expect(notes.filter(({ reason }) => reason === 'reserved')).toHaveLength(1);
  expect(pods(cluster)).toEqual(['a Running node-a', 'b Pending -']);
  expect(cluster.getState<SchedulerState>(SCHEDULER).cache.assumed).toEqual([]);
});

test('a ReadWriteOncePod claim goes to the higher-priority pod and then keeps others pending', () => {
  const once = { accessModes: ['ReadWriteOncePod'] };
  const cluster = create(
    twoNodeCluster.fork(),
    volume('v', 'node-a', once),
    claim('c', once),
    podWithClaim('low', 'c'),
  );
  create(
    cluster,
    createObject('PriorityClass', 'high', { value: 9 }),
    podWithClaim('high', 'c', { priorityClassName: 'high' }),
  ).runFor(12);
  create(cluster, podWithClaim('next', 'c')).runFor(1);
  expect(pods(cluster)).toEqual(['high Running node-a', 'next Pending -']);
  cluster.request('DELETE', `${HERE}/pods/high`);
  cluster.runFor(8);
  expect(pods(cluster)).toEqual(['next Running node-a']);
});

test('deleting a namespace removes its claims and budgets, a pod its ephemeral claim, and a node its CSINode', () => {
  const cluster = twoNodeCluster.fork();
  const volumes = [
    {
      name: 'data',
      ephemeral: { volumeClaimTemplate: { spec: (claim('') as PersistentVolumeClaim).spec } },
    },
  ];
  const inShop = [claim('c'), podWithClaim('p', 'c'), createObject('PodDisruptionBudget', 'b')].map(
    (item) => ({
      ...item,
      metadata: { ...item.metadata, namespace: 'shop' },
    }),
  );
  const { uid } = cluster.create('/api/v1/nodes', createObject('Node', 'n')).metadata;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: 'n', uid }];
  create(
    cluster,
    createObject('Namespace', 'shop'),
    volume('v', 'node-a'),
    volume('w', 'node-b'),
    ...inShop,
  );
  create(cluster, podWithClaim('own', '', { volumes }), {
    kind: 'CSINode',
    metadata: { name: 'n', ownerReferences },
  }).runFor(8);
  expect(pods(cluster)).toEqual(['own Running node-b', 'p Running node-a']);
  for (const path of [
    'namespaces/shop',
    'namespaces/default/pods/own?propagationPolicy=Foreground',
    'nodes/n',
    'persistentvolumes/w',
  ])
    expect(cluster.request('DELETE', `/api/v1/${path}`).code).toBe(200);
  cluster.runFor(35);
  expect(
    ['Pod', 'PersistentVolumeClaim', 'PodDisruptionBudget', 'CSINode'].flatMap((kind) =>
      listStored(cluster, kind),
    ),
  ).toEqual([]);
  expect(listStored(cluster, 'PersistentVolume')).toMatchObject([
    { status: { phase: 'Released' } },
  ]);
  expect(cluster.request('GET', '/api/v1/namespaces/shop').code).toBe(404);
});

test('a budget allows one of three concurrent evictions, and recovers when the new pod is ready', () => {
  const spec = { minAvailable: '50%', selector: { matchLabels: { app: 'web' } } };
  const cluster = create(
    twoNodeCluster.fork(),
    webDeployment(3),
    createObject('PodDisruptionBudget', 'b', { spec }),
  );
  const status = () => listStored<PodDisruptionBudget>(cluster, 'PodDisruptionBudget')[0]?.status;
  const fullStatus = {
    expectedPods: 3,
    desiredHealthy: 2,
    currentHealthy: 3,
    disruptionsAllowed: 1,
  };
  cluster.runFor(8);
  expect(status()).toMatchObject(fullStatus);
  for (const {
    metadata: { name },
  } of listStored(cluster, 'Pod')) {
    const ask = {
      method: 'POST',
      path: `${HERE}/pods/${name}/eviction`,
      body: { metadata: { name } },
    };
    cluster.send('kubectl/kubectl', { type: 'ASK', ask } as never);
  }
  cluster.runFor(0.3);
  const replies = cluster.events
    .flatMap(({ notes }) => notes)
    .filter(({ reason, data }) => reason === 'replied' && String(data.path).endsWith('/eviction'));
  expect(replies.map(({ data }) => data.code).sort()).toEqual([201, 429, 429]);
  expect(status()).toMatchObject({ currentHealthy: 2, disruptionsAllowed: 0 });
  cluster.runFor(8);
  expect(status()).toMatchObject(fullStatus);
});

test('applied storage objects are listed and have cards, even a volume that sets a namespace', () => {
  const cluster = twoNodeCluster.fork();
  const objects = [
    { ...volume('v', 'node-a'), metadata: { name: 'v', namespace: 'default' } },
    claim('c', LATE),
    createObject('PriorityClass', 'high', { value: 9 }),
  ].map((item) => ({ apiVersion: findKind(item.kind).apiVersion, ...item }));
  cluster.runCommand({ do: 'apply', objects });
  cluster.runFor(1);
  const listed = [...buildObjectViews(cluster.world)].flatMap(([, item]) =>
    item.kind === 'listed' ? item : [],
  );
  expect(listed.map(({ id, gist, isInTheWay }) => [id, gist, isInTheWay])).toEqual([
    ['persistentvolumeclaim/default/c', 'Pending', true],
    ['persistentvolume/v', 'Available', false],
    ['priorityclass/high', '9', false],
  ]);
  for (const { type } of listed) expect(INSPECTOR_CARDS).toHaveProperty(type.toLowerCase());
});
