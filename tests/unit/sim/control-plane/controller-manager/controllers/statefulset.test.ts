import { statefulSetController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/statefulset/index';
import type { KubeObject, StatefulSet } from '../../../../../../src/sim/kube/api/types';
import { testChanges, testSyncs } from '../../../../../support/controllerBench';
import {
  DELETING,
  labeled,
  meta,
  ownedBy,
  phase,
  pod,
  ready,
  spec,
  status,
  stored,
  UNREADY,
  WEB,
  WORKLOAD,
} from '../../../../../support/kubeObjects';

const statefulSet = (replicas: number, ...more: object[]) =>
  stored<StatefulSet>(
    'StatefulSet',
    'web',
    WORKLOAD,
    spec({ replicas, serviceName: 'svc' }),
    status({ currentRevision: 'old' }),
    ...more,
  );
const OWNED = ownedBy(statefulSet(1));

/** The revision `new` has the StatefulSet's current template. */
function revision(name: string, number: number) {
  const { template } = statefulSet(
    1,
    spec({
      template: spec({ containers: [{ name: 'app', image: name === 'new' ? 'web:1' : name }] }),
    }),
  ).spec;
  return stored('ControllerRevision', name, OWNED, labeled(WEB), {
    revision: number,
    data: spec({ template: { ...template, $patch: 'replace' } }),
  });
}

const member = (ordinal: number, hash = 'new', ...more: object[]) =>
  pod(
    `web-${ordinal}`,
    OWNED,
    labeled({
      'controller-revision-hash': hash,
      'statefulset.kubernetes.io/pod-name': `web-${ordinal}`,
    }),
    ...more,
  );
const withRevisions = (...objects: KubeObject[]) => [
  revision('old', 2),
  revision('new', 3),
  ...objects,
];
const STATUS = 'PUT statefulsets/web/status';
const reports = (fields: object) => ({ sent: { [STATUS]: status(fields) } });
const PARALLEL = spec({ podManagementPolicy: 'Parallel' });
const partition = (at: number) =>
  spec({ updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: at } } });
const withClaims = (policy: object = {}) =>
  spec({
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: {} }],
    persistentVolumeClaimRetentionPolicy: policy,
  });
const claim = (...more: object[]) =>
  stored('PersistentVolumeClaim', 'data-web-0', spec({}), ...more);
const MOUNTED = spec({
  volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-web-0' } }],
});
const CREATE_CLAIM = 'POST persistentvolumeclaims/data-web-0';

testSyncs(statefulSetController, 'default/web', [
  [
    'a pod has a stable hostname, subdomain and index label',
    withRevisions(statefulSet(1)),
    {
      sent: {
        'POST pods/web-0': {
          ...spec({ hostname: 'web-0', subdomain: 'svc' }),
          ...labeled({ 'apps.kubernetes.io/pod-index': '0' }),
        },
      },
    },
  ],
  [
    'ordinals begin at ordinals.start',
    withRevisions(statefulSet(1, spec({ ordinals: { start: 5 } }))),
    ['POST pods/web-5', STATUS],
  ],
  [
    'pods below ordinals.start are deleted',
    withRevisions(statefulSet(1, spec({ ordinals: { start: 1 } })), member(0), member(1)),
    ['DELETE pods/web-0', STATUS],
  ],
  [
    'an orphan is adopted only if it is named like a member',
    withRevisions(statefulSet(0), pod('other-0')),
    [STATUS],
  ],
  [
    'a terminating orphan is not adopted',
    withRevisions(statefulSet(0), pod('web-0', DELETING)),
    [STATUS],
  ],
  [
    'a terminating predecessor blocks the next pod',
    withRevisions(statefulSet(2), member(0, 'new', DELETING)),
    [STATUS],
  ],
  [
    'a pod that has succeeded is replaced',
    withRevisions(statefulSet(1), member(0, 'new', phase('Succeeded'))),
    ['DELETE pods/web-0', STATUS],
  ],
  [
    'a finished pod is not deleted twice',
    withRevisions(statefulSet(1), member(0, 'new', phase('Failed'), DELETING)),
    [STATUS],
  ],
  [
    'a scale-down waits for unready predecessors',
    withRevisions(statefulSet(1), member(0, 'new', UNREADY), member(1)),
    [STATUS],
  ],
  [
    'an unready pod is scaled down if it is the first unhealthy one',
    withRevisions(statefulSet(0), member(0), member(1, 'new', UNREADY)),
    ['DELETE pods/web-1', STATUS],
  ],
  [
    'an unready pod is not scaled down while a lower one is unready',
    withRevisions(statefulSet(0), member(0, 'new', UNREADY), member(1, 'new', UNREADY)),
    [STATUS],
  ],
  [
    'Parallel scales down all pods at once, ready or not',
    withRevisions(statefulSet(0, PARALLEL), member(0, 'new', UNREADY), member(1, 'new', UNREADY)),
    ['DELETE pods/web-1', 'DELETE pods/web-0', STATUS],
  ],
  [
    'Parallel replaces a failed pod',
    withRevisions(statefulSet(1, PARALLEL), member(0, 'new', phase('Failed'))),
    ['DELETE pods/web-0', STATUS],
  ],
  [
    'a scale-down comes before an update',
    withRevisions(statefulSet(1), member(0, 'old'), member(1, 'old')),
    ['DELETE pods/web-1', STATUS],
  ],
  [
    'an update replaces one pod, the highest',
    withRevisions(statefulSet(2), member(0, 'old'), member(1, 'old')),
    {
      writes: ['DELETE pods/web-1', STATUS],
      ...reports({ currentReplicas: 1, currentRevision: 'old' }),
    },
  ],
  [
    'an update waits for the updated pod, even under Parallel',
    withRevisions(statefulSet(2, PARALLEL), member(0, 'old'), member(1, 'new', UNREADY)),
    [STATUS],
  ],
  [
    'a pod below the partition is recreated at the old revision',
    withRevisions(statefulSet(1, partition(1))),
    { sent: { 'POST pods/web-0': labeled({ 'controller-revision-hash': 'old' }) } },
  ],
  [
    'a pod at the partition is recreated at the new one',
    withRevisions(statefulSet(2, partition(1)), member(0, 'old')),
    { sent: { 'POST pods/web-1': labeled({ 'controller-revision-hash': 'new' }) } },
  ],
  [
    'an update is complete when all pods are updated and ready',
    withRevisions(statefulSet(1), member(0)),
    reports({ currentRevision: 'new', currentReplicas: 1 }),
  ],
  [
    'an update is not complete while a pod is unready',
    withRevisions(statefulSet(1), member(0, 'new', UNREADY)),
    reports({ currentRevision: 'old', updatedReplicas: 1, availableReplicas: 0 }),
  ],
  [
    'a removed identity label is restored',
    withRevisions(
      statefulSet(1),
      pod('web-0', OWNED, labeled({ 'controller-revision-hash': 'new' })),
    ),
    { sent: { 'PUT pods/web-0': labeled({ 'statefulset.kubernetes.io/pod-name': 'web-0' }) } },
  ],
  [
    'a rollback renumbers the old revision',
    [revision('new', 1), revision('old', 2), statefulSet(0)],
    { sent: { 'PUT controllerrevisions/new': { revision: 3 } } },
  ],
  [
    'the oldest unused revisions are pruned',
    withRevisions(
      revision('z', 0),
      revision('a', 1),
      statefulSet(0, spec({ revisionHistoryLimit: 1 })),
    ),
    [STATUS, 'DELETE controllerrevisions/z'],
  ],
  [
    "a pod's revision is not pruned",
    withRevisions(
      revision('a', 1),
      statefulSet(1, partition(1), spec({ revisionHistoryLimit: 0 })),
      member(0, 'a'),
    ),
    [STATUS],
  ],
  [
    "a claim gets the selector's labels",
    withRevisions(statefulSet(1, withClaims())),
    { sent: { [CREATE_CLAIM]: labeled(WEB) } },
  ],
  [
    'no pod is created without its claim',
    withRevisions(statefulSet(1, withClaims())),
    { writes: [CREATE_CLAIM, STATUS], failed: true },
    { replies: { [CREATE_CLAIM]: 403 } },
  ],
  [
    'no pod is created while its claim is being deleted',
    withRevisions(statefulSet(1, withClaims()), claim(DELETING)),
    { writes: [STATUS], failed: true },
  ],
  [
    'no pod is created while its claim belongs to its predecessor',
    withRevisions(statefulSet(1, withClaims({ whenScaled: 'Delete' })), claim(ownedBy(member(0)))),
    [STATUS],
  ],
  [
    'a Pending pod gets its missing claim',
    withRevisions(
      statefulSet(1, withClaims()),
      member(0, 'new', MOUNTED, phase('Pending'), UNREADY),
    ),
    [CREATE_CLAIM, STATUS],
  ],
  [
    'a claim with another controller is not taken over',
    withRevisions(
      statefulSet(1, withClaims({ whenDeleted: 'Delete' })),
      member(0, 'new', MOUNTED),
      claim(ownedBy(pod('other'))),
    ),
    [STATUS],
  ],
  [
    'a return to Retain removes the owner from the claim',
    withRevisions(statefulSet(1, withClaims()), member(0, 'new', MOUNTED), claim(OWNED)),
    { sent: { 'PUT persistentvolumeclaims/data-web-0': meta({ ownerReferences: [] }) } },
  ],
  [
    'the next sync is when the first pod becomes available',
    withRevisions(
      statefulSet(2, spec({ minReadySeconds: 10 })),
      member(0, 'new', ready('True', 7)),
      member(1, 'new', ready('True', 1)),
    ),
    { queued: ['default/web +3'] },
  ],
  [
    'a created claim and pod get no warning',
    withRevisions(statefulSet(1, withClaims())),
    { events: ['SuccessfulCreate', 'SuccessfulCreate'] },
  ],
  [
    'a pod that already exists gets no warning',
    withRevisions(statefulSet(1)),
    { events: [], failed: true },
    { replies: { 'POST pods/web-0': 409 } },
  ],
]);

testChanges(statefulSetController, [
  ['a matching orphan queues the StatefulSet', [statefulSet(1)], pod('web-0'), ['default/web']],
  [
    'a pod that loses its owner queues that owner',
    [statefulSet(1), member(0)],
    pod('web-0', labeled({ app: 'db' })),
    ['default/web'],
  ],
]);
