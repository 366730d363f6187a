import { attributesClassProtectionController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/attributesClassProtection';
import { ephemeralVolumeController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/ephemeral';
import {
  claimProtectionController,
  volumeProtectionController,
} from '../../../../../../src/sim/control-plane/controller-manager/controllers/storageProtection';
import { testChanges, testSyncs } from '../../../../../support/controllerBench';
import {
  DELETING,
  labeled,
  meta,
  ownedBy,
  patched,
  phase,
  pod,
  spec,
  status,
  stored,
  WEB,
} from '../../../../../support/kubeObjects';

/** A claim that is being deleted, and still has its finalizer. */
const claim = (name: string, ...more: object[]) =>
  stored(
    'PersistentVolumeClaim',
    name,
    spec({}),
    meta({ finalizers: ['kubernetes.io/pvc-protection'] }),
    DELETING,
    ...more,
  );
const podWithClaims = (...more: object[]) =>
  pod(
    'a',
    spec({
      volumes: [
        ...['other', 'a-v'].map((claimName) => ({
          name: claimName,
          persistentVolumeClaim: { claimName },
        })),
      ],
    }),
    ...more,
  );
const EPHEMERAL = spec({
  volumes: [
    { name: 'v', ephemeral: { volumeClaimTemplate: { metadata: { labels: WEB }, spec: {} } } },
  ],
});
const owned = claim('a-v', ownedBy(pod('a')));
const RELEASED = ['PUT persistentvolumeclaims/a-v'];

testSyncs(claimProtectionController, 'default/a-v', [
  ['a deleted claim stays while a pod uses it', [claim('a-v'), podWithClaims()], []],
  [
    'a pod that only the server knows keeps it too',
    [claim('a-v')],
    [],
    { replies: { 'GET pods': { items: [podWithClaims()] } } },
  ],
  [
    'a claim stays if the pods cannot be listed',
    [claim('a-v')],
    { writes: [], failed: true },
    { replies: { 'GET pods': 500 } },
  ],
  [
    'a pod of another namespace does not keep it',
    [claim('a-v'), podWithClaims(meta({ namespace: 'other' }))],
    RELEASED,
  ],
  [
    'other finalizers are kept',
    [claim('a-v', meta({ finalizers: ['a/b', 'kubernetes.io/pvc-protection'] }))],
    { sent: { 'PUT persistentvolumeclaims/a-v': meta({ finalizers: ['a/b'] }) } },
  ],
  ['a running pod keeps its ephemeral claim', [owned, pod('a', EPHEMERAL)], []],
  [
    'a pod that has shut down releases its ephemeral claim',
    [owned, pod('a', EPHEMERAL, DELETING, meta({ deletionGracePeriodSeconds: 0 }))],
    RELEASED,
  ],
  [
    'a pod does not keep an ephemeral claim that it does not own',
    [claim('a-v'), pod('a', EPHEMERAL)],
    RELEASED,
  ],
  [
    'one user among other pods keeps it',
    [claim('a-v'), podWithClaims(), pod('b')],
    [],
    { replies: { 'GET pods': { items: [] } } },
  ],
  [
    'one user among the pods of the server keeps it',
    [claim('a-v')],
    [],
    { replies: { 'GET pods': { items: [pod('b'), podWithClaims()] } } },
  ],
]);

testChanges(claimProtectionController, [
  [
    "a pod's deletion queues its deleted claim",
    [claim('a-v'), podWithClaims()],
    { deleted: podWithClaims() },
    ['default/a-v'],
  ],
]);

const volume = (...more: object[]) => stored('PersistentVolume', 'pv', spec({}), ...more);
const WITH_FINALIZER = meta({ finalizers: ['kubernetes.io/pv-protection'] });

testSyncs(volumeProtectionController, 'pv', [
  [
    'a volume gets its finalizer',
    [volume()],
    { sent: { 'PUT persistentvolumes/pv': WITH_FINALIZER } },
  ],
  [
    'a deleted volume stays while it is bound',
    [volume(WITH_FINALIZER, DELETING, phase('Bound'))],
    [],
  ],
  [
    'a deleted volume goes once it is released',
    [volume(WITH_FINALIZER, DELETING, phase('Released'))],
    ['PUT persistentvolumes/pv'],
  ],
]);

const gold = stored(
  'VolumeAttributesClass',
  'gold',
  DELETING,
  meta({ finalizers: ['kubernetes.io/vac-protection'] }),
);

testSyncs(attributesClassProtectionController, 'gold', [
  [
    'an unused attributes class is released',
    [gold, volume()],
    ['PUT volumeattributesclasses/gold'],
  ],
  ['a volume keeps its class', [gold, volume(spec({ volumeAttributesClassName: 'gold' }))], []],
  [
    'a claim keeps its current class',
    [gold, claim('c', status({ currentVolumeAttributesClassName: 'gold' }))],
    [],
  ],
  [
    'a claim keeps the class that it is changing to',
    [gold, claim('c', status({ modifyVolumeStatus: { targetVolumeAttributesClassName: 'gold' } }))],
    [],
  ],
]);

testSyncs(ephemeralVolumeController, 'default/a', [
  [
    'an ephemeral claim is named after its pod and volume, and owned by the pod',
    [pod('a', EPHEMERAL)],
    { sent: { 'POST persistentvolumeclaims/a-v': patched(labeled(WEB), ownedBy(pod('a'))) } },
  ],
  ['a terminating pod gets no claim', [pod('a', EPHEMERAL, DELETING)], []],
  ['an ordinary claim is not created', [podWithClaims()], []],
  ['an existing claim of the pod is used', [pod('a', EPHEMERAL), owned], []],
  [
    "another owner's claim of that name is a conflict",
    [pod('a', EPHEMERAL), claim('a-v')],
    { writes: [], events: ['FailedBinding'], failed: true },
  ],
]);

testChanges(ephemeralVolumeController, [
  [
    'a deleted ephemeral claim is created again',
    [pod('a', EPHEMERAL), owned],
    { deleted: owned },
    ['default/a'],
  ],
]);
