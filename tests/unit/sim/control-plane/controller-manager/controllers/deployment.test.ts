import { expect, test } from 'vitest';
import { deploymentController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/deployment/index';
import {
  isDeploymentComplete,
  isProgressing,
} from '../../../../../../src/sim/control-plane/controller-manager/controllers/deployment/progress';
import {
  buildNewReplicaSet,
  getReplicaSetsToCleanUp,
  splitNewAndOldReplicaSets,
} from '../../../../../../src/sim/control-plane/controller-manager/controllers/deployment/revisions';
import type { Deployment, ReplicaSet } from '../../../../../../src/sim/kube/api/types';
import { lacking, testChanges, testSyncs } from '../../../../../support/controllerBench';
import {
  ago,
  annotated,
  createdAgo,
  DELETING,
  labeled,
  meta,
  ownedBy,
  patched,
  pod,
  spec,
  status,
  stored,
  WEB,
  WORKLOAD,
} from '../../../../../support/kubeObjects';

const deployment = (...more: object[]) =>
  stored<Deployment>('Deployment', 'web', WORKLOAD, spec({ replicas: 4 }), ...more);
const REVISION = 'deployment.kubernetes.io/revision';
const HISTORY = 'deployment.kubernetes.io/revision-history';

/** The ReplicaSet named `new` has the Deployment's template. A lower revision is older. */
function replicaSet(name: string, revision: number, replicas: number, ...more: object[]) {
  const image = name === 'new' ? 'web:1' : name;
  return stored<ReplicaSet>(
    'ReplicaSet',
    name,
    WORKLOAD,
    labeled(WEB),
    ownedBy(deployment()),
    createdAgo(100 - revision),
    annotated({ [REVISION]: String(revision) }),
    spec({ replicas, template: spec({ containers: [{ name: 'app', image }] }) }),
    status({
      replicas,
      readyReplicas: replicas,
      availableReplicas: replicas,
      observedGeneration: 1,
    }),
    ...more,
  );
}

const STATUS = 'PUT deployments/web/status';
const reports = (fields: object) => ({ sent: { [STATUS]: status(fields) } });
const condition = (type: string, value: string, reason: string) =>
  reports({
    conditions: expect.arrayContaining([expect.objectContaining({ type, status: value, reason })]),
  });
const progressing = (reason: string, seconds = 0) =>
  status({
    conditions: [{ type: 'Progressing', status: 'True', reason, lastUpdateTime: ago(seconds) }],
  });
/** The outcome in which these ReplicaSets are scaled to these sizes. */
const sizes = (byName: Record<string, number>) => ({
  sent: Object.fromEntries(
    Object.entries(byName).map(([name, replicas]) => [
      `PUT replicasets/${name}`,
      spec({ replicas }),
    ]),
  ),
});
const withoutWrite = (write: string) => ({
  writes: expect.not.arrayContaining([write]),
  failed: false,
});
const CREATE = `POST replicasets/${buildNewReplicaSet(deployment(), 1, 0).metadata.name}`;
const PAUSED = spec({ paused: true });
const RECREATE = spec({ strategy: { type: 'Recreate' } });
const NO_HISTORY = spec({ revisionHistoryLimit: 0 });
const COMPLETE = status({
  replicas: 4,
  updatedReplicas: 4,
  availableReplicas: 4,
  observedGeneration: 1,
});
const failing = (reason: string) =>
  status({ conditions: [{ type: 'ReplicaFailure', status: 'True', reason }] });

testSyncs(deploymentController, 'default/web', [
  [
    'a new ReplicaSet gets the next revision, minReadySeconds and the annotations',
    [
      deployment(spec({ minReadySeconds: 5 }), annotated({ note: 'x' })),
      replicaSet('a', 7, 4),
      replicaSet('b', 2, 0),
    ],
    {
      sent: {
        [CREATE]: {
          ...spec({ replicas: 1, minReadySeconds: 5 }),
          ...annotated({
            [REVISION]: '8',
            note: 'x',
            'deployment.kubernetes.io/desired-replicas': '4',
            'deployment.kubernetes.io/max-replicas': '5',
          }),
        },
      },
    },
  ],
  [
    'the last-applied annotation is not copied',
    [deployment(annotated({ 'kubectl.kubernetes.io/last-applied-configuration': '{}' }))],
    {
      sent: {
        [CREATE]: meta({
          annotations: lacking('kubectl.kubernetes.io/last-applied-configuration'),
        }),
      },
    },
  ],
  [
    'a ReplicaSet that starts empty causes no scaling Event',
    [deployment(spec({ replicas: 0 }))],
    { events: [] },
  ],
  [
    'a rollback gives the old ReplicaSet the next revision, and records its earlier ones',
    [deployment(), replicaSet('new', 3, 0, annotated({ [HISTORY]: '1' })), replicaSet('a', 4, 4)],
    { sent: { 'PUT replicasets/new': annotated({ [REVISION]: '5', [HISTORY]: '1,3' }) } },
  ],
  [
    'a change of minReadySeconds reaches the ReplicaSet',
    [deployment(spec({ minReadySeconds: 5 })), replicaSet('new', 1, 4)],
    { sent: { 'PUT replicasets/new': spec({ minReadySeconds: 5 }) } },
  ],
  [
    'a failed creation is reported',
    [deployment()],
    {
      failed: true,
      events: ['ReplicaSetCreateError'],
      ...condition('Progressing', 'False', 'ReplicaSetCreateError'),
    },
    { replies: { [CREATE]: 403 } },
  ],
  [
    'a name that another template has raises the collision count',
    [deployment(), replicaSet(CREATE.split('/')[1] ?? '', 1, 0)],
    { failed: true, ...reports({ collisionCount: 1 }) },
    { replies: { [CREATE]: 409 } },
  ],
  [
    'a pause is shown in the Progressing condition',
    [deployment(PAUSED), replicaSet('new', 1, 4)],
    condition('Progressing', 'Unknown', 'DeploymentPaused'),
  ],
  [
    'a pause does not hide an exceeded deadline',
    [deployment(PAUSED, progressing('ProgressDeadlineExceeded')), replicaSet('new', 1, 4)],
    condition('Progressing', 'True', 'ProgressDeadlineExceeded'),
  ],
  [
    'the time of a pause does not count toward the deadline',
    [
      deployment(
        progressing('DeploymentPaused', 9_000),
        status({ replicas: 4, updatedReplicas: 4 }),
      ),
      replicaSet('new', 1, 4, status({ readyReplicas: 0, availableReplicas: 0 })),
    ],
    condition('Progressing', 'Unknown', 'DeploymentResumed'),
  ],
  [
    'a paused Deployment is still scaled',
    [deployment(PAUSED), replicaSet('a', 1, 2)],
    sizes({ a: 4 }),
  ],
  [
    'without active or new ReplicaSets the latest is scaled',
    [deployment(PAUSED), replicaSet('b', 1, 0), replicaSet('a', 2, 0)],
    sizes({ a: 4 }),
  ],
  [
    'a saturated new ReplicaSet ends the old ones',
    [
      deployment(PAUSED),
      replicaSet('a', 1, 1),
      replicaSet('new', 2, 4, annotated({ 'deployment.kubernetes.io/desired-replicas': '4' })),
    ],
    sizes({ a: 0 }),
  ],
  [
    'history is cleaned up when the rollout is complete',
    [deployment(NO_HISTORY, COMPLETE), replicaSet('a', 1, 0), replicaSet('new', 2, 4)],
    { writes: expect.arrayContaining(['DELETE replicasets/a']) },
  ],
  [
    'history is cleaned up during a pause',
    [deployment(NO_HISTORY, PAUSED), replicaSet('a', 1, 0), replicaSet('new', 2, 4)],
    { writes: expect.arrayContaining(['DELETE replicasets/a']) },
  ],
  [
    'history is kept during a rollout',
    [deployment(NO_HISTORY), replicaSet('a', 1, 0), replicaSet('new', 2, 4)],
    withoutWrite('DELETE replicasets/a'),
  ],
  [
    'Recreate waits for a terminating old pod',
    [
      deployment(RECREATE),
      replicaSet('a', 1, 0),
      pod('p', ownedBy(replicaSet('a', 1, 0)), DELETING),
    ],
    withoutWrite(CREATE),
  ],
  [
    'Recreate waits while an old ReplicaSet reports pods',
    [deployment(RECREATE), replicaSet('a', 1, 0, status({ replicas: 1 }))],
    withoutWrite(CREATE),
  ],
  [
    "Recreate does not wait for the new ReplicaSet's pods",
    [deployment(RECREATE), replicaSet('new', 1, 1), pod('p', ownedBy(replicaSet('new', 1, 1)))],
    sizes({ new: 4 }),
  ],
  [
    'the oldest ReplicaSet is scaled down first',
    [
      deployment(),
      replicaSet('b', 1, 2),
      replicaSet('a', 2, 2),
      replicaSet('new', 3, 1, status({ availableReplicas: 0 })),
    ],
    sizes({ b: 1 }),
  ],
  [
    'Available needs replicas minus maxUnavailable',
    [deployment(), replicaSet('new', 1, 4, status({ availableReplicas: 3 }))],
    condition('Available', 'True', 'MinimumReplicasAvailable'),
  ],
  [
    'Available is false with one pod fewer',
    [deployment(), replicaSet('new', 1, 4, status({ availableReplicas: 2 }))],
    condition('Available', 'False', 'MinimumReplicasUnavailable'),
  ],
  [
    'Recreate allows no unavailable pod',
    [deployment(RECREATE), replicaSet('new', 1, 4, status({ availableReplicas: 3 }))],
    condition('Available', 'False', 'MinimumReplicasUnavailable'),
  ],
  [
    "the new ReplicaSet's failure is the one shown",
    [
      deployment(),
      replicaSet('a', 1, 0, failing('FailedDelete')),
      replicaSet('new', 2, 4, failing('FailedCreate')),
    ],
    condition('ReplicaFailure', 'True', 'FailedCreate'),
  ],
  [
    "an old ReplicaSet's failure is shown too",
    [deployment(), replicaSet('a', 1, 0, failing('FailedDelete')), replicaSet('new', 2, 4)],
    condition('ReplicaFailure', 'True', 'FailedDelete'),
  ],
  [
    'a pod that recovers after a complete rollout starts no new one',
    [
      deployment(progressing('NewReplicaSetAvailable', 9_000)),
      replicaSet('new', 1, 4, status({ availableReplicas: 1 })),
    ],
    condition('Progressing', 'True', 'NewReplicaSetAvailable'),
  ],
  [
    'a scale-up adds no more than the difference, although both shares round up',
    [
      deployment(PAUSED, spec({ replicas: 2 })),
      ...['a', 'b'].map((name, i) =>
        replicaSet(name, i + 1, 1, annotated({ 'deployment.kubernetes.io/max-replicas': '2' })),
      ),
    ],
    sizes({ a: 1, b: 2 }),
  ],
  [
    'Recreate waits for one running pod among finished ones',
    [
      deployment(RECREATE),
      replicaSet('a', 1, 0),
      pod('p', ownedBy(replicaSet('a', 1, 0))),
      pod('q', ownedBy(replicaSet('a', 1, 0)), status({ phase: 'Failed' })),
    ],
    withoutWrite(CREATE),
  ],
  [
    'Recreate scales down an active ReplicaSet before it creates one, whatever the history',
    [deployment(RECREATE), replicaSet('a', 1, 0), replicaSet('b', 2, 4, status({ replicas: 0 }))],
    withoutWrite(CREATE),
  ],
]);

test.each([
  [
    'the lowest revision goes, whatever its age',
    [replicaSet('a', 2, 0, createdAgo(900)), replicaSet('b', 1, 0)],
    ['b'],
  ],
  [
    'one that still has pods stays',
    [replicaSet('a', 1, 0, status({ replicas: 1 })), replicaSet('b', 2, 0)],
    [],
  ],
  [
    'one that wants pods stays',
    [replicaSet('a', 1, 1, status({ replicas: 0 })), replicaSet('b', 2, 0)],
    [],
  ],
  [
    'one whose status is out of date stays',
    [replicaSet('a', 1, 0, meta({ generation: 2 })), replicaSet('b', 2, 0)],
    [],
  ],
  [
    'one that is being deleted does not count',
    [replicaSet('a', 1, 0), replicaSet('b', 2, 0, DELETING)],
    [],
  ],
])('beyond the revision history limit, %s', (_, old, names) => {
  const excess = getReplicaSetsToCleanUp(deployment(spec({ revisionHistoryLimit: 1 })), old);
  expect(excess.map(({ metadata }) => metadata.name)).toEqual(names);
});

test('of two ReplicaSets with the current template, the older is the new one', () => {
  const [older, younger] = [replicaSet('new', 1, 0), replicaSet('new', 2, 0)];
  expect(splitNewAndOldReplicaSets(deployment(), [younger, older]).newest).toBe(older);
});

test('more ready pods are progress', () => {
  expect(isProgressing({ readyReplicas: 1 }, { readyReplicas: 2 })).toBe(true);
});

test('a rollout is not complete before its generation is observed', () => {
  expect(isDeploymentComplete(deployment(meta({ generation: 2 })), COMPLETE.status)).toBe(false);
});

const orphan = replicaSet('a', 1, 0, meta({ ownerReferences: null }));
const oldPod = pod('p', ownedBy(orphan));

testChanges(deploymentController, [
  ['a matching orphaned ReplicaSet queues the Deployment', [deployment()], orphan, ['default/web']],
  [
    'a ReplicaSet that loses its owner queues that owner',
    [deployment(), replicaSet('a', 1, 0)],
    patched(orphan, labeled({ app: 'db' })),
    ['default/web'],
  ],
  [
    'the last deleted pod queues a Recreate Deployment',
    [deployment(RECREATE), replicaSet('a', 1, 0), oldPod],
    { deleted: oldPod },
    ['default/web'],
  ],
]);
