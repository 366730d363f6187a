import { expect, test } from 'vitest';
import { type ReconcileCase, runReconcileCase } from './drivers/controllers/reconcile';

/** Reconcile cases at the controllers' edges, with the outcomes that the upstream source gives. */
const now = '2024-01-01T00:10:00Z';
const DELETING = { deletionTimestamp: now, finalizers: ['example.com/hold'] };
const labels = { app: 'web' };
const containers = [{ name: 'app', image: 'web:1' }];
const template = { metadata: { labels }, spec: { containers } };
const workload = { selector: { matchLabels: labels }, template };
const jobTemplate = { ...template, spec: { containers, restartPolicy: 'Never' } };
const ready = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };

const build = (kind: string, name: string, fields: object = {}, metadata: object = {}) => ({
  kind,
  metadata: { name, uid: `uid-${name}`, ...metadata },
  ...fields,
});
const ownedBy = (kind: string, name: string, apiVersion = 'apps/v1') => ({
  ownerReferences: [
    { apiVersion, kind, name, uid: `uid-${name}`, controller: true, blockOwnerDeletion: true },
  ],
});
const pod = (name: string, metadata: object = {}, status: object = ready, nodeName = 'n1') =>
  build('Pod', name, { spec: { containers, nodeName }, status }, { labels, ...metadata });
const node = (name: string, status = 'True') =>
  build('Node', name, { status: { conditions: [{ type: 'Ready', status }] } });

/** `steps` are those of `when`, or the one object to sync. */
function play(
  controller: string,
  objects: object[],
  steps: string | object[],
  outcome: object,
  cloud = {},
) {
  const when = typeof steps === 'string' ? [{ sync: steps }] : [...steps];
  const vector = {
    controller,
    given: { objects, now, cloud },
    when: [...when, { check: outcome }],
  };
  return runReconcileCase(vector as ReconcileCase, '1.34');
}

test.each([
  ['daemonset', 'DaemonSet', workload],
  ['statefulset', 'StatefulSet', workload],
  ['job', 'Job', { ...workload, template: jobTemplate }],
  [
    'cronjob',
    'CronJob',
    { schedule: '* * * * *', jobTemplate: { spec: { template: jobTemplate } } },
  ],
])(
  'the %s controller creates nothing for an object that is being deleted',
  (controller, kind, spec) => {
    const run = (metadata: object) =>
      play(controller, [node('n1'), build(kind, 'web', { spec }, metadata)], `${kind} web`, {
        creates: [],
      });
    expect(run(DELETING)).toBeNull();
    expect(run({})).not.toBeNull();
  },
);

test('a Job that is being deleted counts its pods and releases them', () => {
  const tracked = {
    ...ownedBy('Job', 'web', 'batch/v1'),
    finalizers: ['batch.kubernetes.io/job-tracking'],
  };
  const spec = { ...workload, template: jobTemplate, parallelism: 2, completions: 5 };
  const objects = [
    build('Job', 'web', { spec }, DELETING),
    pod('a', tracked),
    pod('b', tracked, { phase: 'Succeeded' }),
  ];
  expect(
    play('job', objects, 'Job web', {
      deletes: [],
      objects: [
        { ref: 'Job web', has: { status: { active: 1, succeeded: 1 } } },
        { ref: 'Pod a', lacks: ['metadata.finalizers'] },
      ],
    }),
  ).toBeNull();
});

test("a pod gets its template's finalizers", () => {
  const metadata = { labels, finalizers: ['example.com/hold'] };
  const set = build('ReplicaSet', 'web', {
    spec: { ...workload, template: { ...template, metadata } },
  });
  expect(
    play('replicaset', [set], 'ReplicaSet web', { objects: [{ kind: 'Pod', has: { metadata } }] }),
  ).toBeNull();
});

test('a ReplicaSet in a terminating namespace reports no failure', () => {
  const objects = [
    build('Namespace', 'default', { status: { phase: 'Terminating' } }, { deletionTimestamp: now }),
    build('ReplicaSet', 'web', { spec: workload }),
  ];
  const outcome = {
    creates: [],
    syncError: false,
    objects: [{ ref: 'ReplicaSet web', lacks: ['status.conditions'] }],
  };
  expect(play('replicaset', objects, 'ReplicaSet web', outcome)).toBeNull();
});

test('no account is created in a namespace that does not exist', () => {
  const steps = [
    { delete: { ref: 'ServiceAccount default' } },
    { sync: 'Namespace default' },
    { settle: true },
  ];
  const outcome = { creates: [], deletes: [], absent: ['Namespace default'] };
  expect(play('serviceaccount', [build('ServiceAccount', 'default')], steps, outcome)).toBeNull();
});

const storage = { accessModes: ['ReadWriteOnce'] };
const claim = (metadata: object, status: object) =>
  build(
    'PersistentVolumeClaim',
    'data',
    {
      spec: { ...storage, volumeName: 'disk', resources: { requests: { storage: '1Gi' } } },
      status,
    },
    metadata,
  );

test('the sync of a claim fails if the controller gave it a volume that another claim has', () => {
  const claimRef = { namespace: 'default', name: 'other', uid: 'uid-other' };
  const spec = { ...storage, capacity: { storage: '1Gi' }, hostPath: { path: '/data' }, claimRef };
  const given = claim(
    { annotations: { 'pv.kubernetes.io/bound-by-controller': 'yes' } },
    { phase: 'Bound' },
  );
  expect(
    play(
      'persistentvolume',
      [build('PersistentVolume', 'disk', { spec }), given],
      'PersistentVolumeClaim data',
      {
        syncError: true,
        events: [{ reason: 'FailedBinding', count: 1 }],
        objects: [
          {
            ref: 'PersistentVolumeClaim data',
            is: given,
            lacks: ['metadata.annotations.pv.kubernetes.io/bind-completed'],
          },
        ],
      },
    ),
  ).toBeNull();
});

test('a claim that loses its volume keeps its conditions', () => {
  const conditions = [{ type: 'Resizing', status: 'True' }];
  const given = claim(
    { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
    { phase: 'Bound', ...storage, conditions },
  );
  const objects = [
    {
      ref: 'PersistentVolumeClaim data',
      has: { status: { phase: 'Lost', conditions } },
      lacks: ['status.accessModes'],
    },
  ];
  expect(play('persistentvolume', [given], 'PersistentVolumeClaim data', { objects })).toBeNull();
});

test('a rollout without surge starts with an empty new ReplicaSet', () => {
  const strategy = { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } };
  const oldLabels = { ...labels, 'pod-template-hash': 'old' };
  const oldSpec = {
    replicas: 2,
    selector: { matchLabels: oldLabels },
    template: {
      metadata: { labels: oldLabels },
      spec: { containers: [{ name: 'app', image: 'web:0' }] },
    },
  };
  const status = { replicas: 2, readyReplicas: 2, availableReplicas: 2 };
  const objects = [
    build('Deployment', 'web', { spec: { ...workload, replicas: 2, strategy } }),
    build(
      'ReplicaSet',
      'old',
      { spec: oldSpec, status },
      { labels: oldLabels, ...ownedBy('Deployment', 'web') },
    ),
    ...['a', 'b'].map((name) => pod(name, { labels: oldLabels, ...ownedBy('ReplicaSet', 'old') })),
  ];
  const sequence = [
    [2, 0],
    [1, 0],
    [1, 1],
    [0, 1],
    [0, 2],
  ].map(([old, size]) => ({ old, new: size }));
  const steps = [{ settle: true, podsBecome: 'Available' }];
  expect(play('deployment', objects, steps, { scaleTrace: { old: 'old', sequence } })).toBeNull();
});

test('a daemon pod is available only after minReadySeconds', () => {
  const objects = [
    node('n1'),
    node('n2'),
    build('DaemonSet', 'web', { spec: { ...workload, minReadySeconds: 10 } }),
  ];
  const has = (numberAvailable: number) => ({
    objects: [
      {
        ref: 'DaemonSet web',
        has: {
          status: { numberReady: 2, numberAvailable, numberUnavailable: 2 - numberAvailable },
        },
      },
    ],
  });
  const steps = [{ settle: true, podsBecome: 'Ready' }, { check: has(0) }, { advance: 11 }];
  expect(play('daemonset', objects, steps, has(2))).toBeNull();
});

test("the client's deletion is not counted, and the collector's is", () => {
  const objects = [
    build('ReplicaSet', 'web', { spec: workload }),
    pod('a', ownedBy('ReplicaSet', 'web')),
  ];
  const steps = [{ delete: { ref: 'ReplicaSet web' } }, { sync: 'Pod a' }];
  const outcome = { deletes: ['Pod a'], order: ['remove ReplicaSet web', 'delete Pod a'] };
  expect(play('garbagecollector', objects, steps, outcome)).toBeNull();
});

test('a given pod that is created again under its name becomes ready', () => {
  const objects = [
    build('StatefulSet', 'web', { spec: workload }),
    pod('web-0', ownedBy('StatefulSet', 'web'), { phase: 'Failed' }),
  ];
  const outcome = { objects: [{ ref: 'Pod web-0', has: { status: ready } }] };
  expect(play('statefulset', objects, [{ settle: true, podsBecome: 'Ready' }], outcome)).toBeNull();
});

test('a Service that never had a load balancer deletes none', () => {
  const service = build('Service', 'web', { spec: { ports: [{ port: 80 }] } });
  expect(
    play('service', [service], 'Service web', { cloud: { ensured: [], deleted: [] } }),
  ).toBeNull();
});

test('a periodic controller makes one pass for a sync of any object', () => {
  const outcome = { deletes: ['Node n1'] };
  expect(play('cloud-node-lifecycle', [node('n1', 'False')], 'Node n1', outcome)).toBeNull();
});

test('an autoscaler whose target is missing reports it', () => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'gone' };
  const autoscaler = build('HorizontalPodAutoscaler', 'web', {
    spec: { scaleTargetRef, maxReplicas: 3 },
  });
  const outcome = {
    warnings: 1,
    events: [{ on: 'HorizontalPodAutoscaler web', reason: 'FailedGetScale' }],
  };
  expect(play('hpa', [autoscaler], 'HorizontalPodAutoscaler web', outcome)).toBeNull();
});
