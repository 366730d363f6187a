import { volumeBinder } from '../../../../../../src/sim/control-plane/controller-manager/controllers/persistentVolume/index';
import { testSyncs } from '../../../../../support/controllerBench';
import {
  annotated,
  DELETING,
  meta,
  onNode,
  phase,
  pod,
  spec,
  status,
  stored,
} from '../../../../../support/kubeObjects';

const claim = (...more: object[]) =>
  stored(
    'PersistentVolumeClaim',
    'c',
    spec({ accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }),
    phase('Pending'),
    ...more,
  );
const volume = (name: string, ...more: object[]) =>
  stored(
    'PersistentVolume',
    name,
    spec({
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '2Gi' },
      hostPath: { path: '/tmp/a' },
    }),
    phase('Available'),
    ...more,
  );
const storageClass = (...more: object[]) =>
  stored('StorageClass', 'fast', { provisioner: 'example.com/disk' }, ...more);
const FAST = spec({ storageClassName: 'fast' });
const DEFAULT = annotated({ 'storageclass.kubernetes.io/is-default-class': 'true' });
const delayed = storageClass({ volumeBindingMode: 'WaitForFirstConsumer' });
const RESERVED = spec({ claimRef: { namespace: 'default', name: 'c' } });
const bindsTo = (volumeName: string) => ({
  sent: { 'PUT persistentvolumeclaims/c': spec({ volumeName }) },
});
const MOUNTS = spec({ volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'c' } }] });

testSyncs(volumeBinder, 'default/c', [
  [
    "a bound claim shows the volume's capacity",
    [claim(), volume('a')],
    {
      sent: {
        'PUT persistentvolumeclaims/c/status': status({
          phase: 'Bound',
          capacity: { storage: '2Gi' },
        }),
      },
    },
  ],
  [
    'the volume with the fewest access modes is preferred',
    [
      claim(),
      volume(
        'a',
        spec({ accessModes: ['ReadWriteOnce', 'ReadOnlyMany'], capacity: { storage: '1Gi' } }),
      ),
      volume('b'),
    ],
    bindsTo('b'),
  ],
  [
    'a volume that is being deleted is not bound',
    [claim(), volume('a', DELETING)],
    { writes: [], events: ['FailedBinding'] },
  ],
  [
    'a default class applies to an existing claim',
    [claim(), storageClass(DEFAULT)],
    { sent: { 'PUT persistentvolumeclaims/c': FAST } },
  ],
  [
    'an empty class opts out of the default',
    [claim(spec({ storageClassName: '' })), storageClass(DEFAULT)],
    [],
  ],
  ['a missing class is reported', [claim(FAST)], { writes: [], events: ['ProvisioningFailed'] }],
  [
    'WaitForFirstConsumer leaves a matching volume unbound',
    [claim(FAST), delayed, volume('a', FAST)],
    { writes: [], events: ['WaitForFirstConsumer'] },
  ],
  [
    'it does not delay a volume that is reserved for the claim',
    [claim(FAST), delayed, volume('a', FAST, RESERVED)],
    bindsTo('a'),
  ],
  [
    'it names a pod that waits to be scheduled',
    [claim(FAST), delayed, pod('p', MOUNTS, onNode(null))],
    { events: ['WaitForPodScheduled'] },
  ],
  [
    'a pod that bypassed the scheduler is no first consumer',
    [claim(FAST), delayed, pod('p', MOUNTS)],
    { events: ['WaitForFirstConsumer'] },
  ],
  [
    'a selected node starts provisioning',
    [claim(FAST, annotated({ 'volume.kubernetes.io/selected-node': 'n1' })), delayed],
    { events: ['ExternalProvisioning'] },
  ],
]);

const bound = (policy: string, ...more: object[]) =>
  volume(
    'a',
    RESERVED,
    spec({ claimRef: { uid: 'uid-c' }, persistentVolumeReclaimPolicy: policy }),
    phase('Bound'),
    ...more,
  );
const STATUS = 'PUT persistentvolumes/a/status';
const becomes = (name: string) => ({ writes: [STATUS], sent: { [STATUS]: phase(name) } });

testSyncs(volumeBinder, 'a', [
  ['Retain keeps a released volume', [bound('Retain')], becomes('Released')],
  [
    'a new claim of the same name does not get the volume',
    [bound('Retain'), claim(meta({ uid: 'new' }))],
    becomes('Released'),
  ],
  [
    'a claim that only the server knows keeps its volume',
    [bound('Delete')],
    [],
    { replies: { 'GET persistentvolumeclaims/c': claim(spec({ volumeName: 'a' })) } },
  ],
  [
    'an error does not release a volume',
    [bound('Delete')],
    { writes: [], failed: true },
    { replies: { 'GET persistentvolumeclaims/c': 500 } },
  ],
  [
    'Delete removes a hostPath under /tmp',
    [bound('Delete')],
    [STATUS, 'DELETE persistentvolumes/a'],
  ],
  [
    'Delete fails for another hostPath',
    [bound('Delete', spec({ hostPath: { path: '/data' } }))],
    { events: ['VolumeFailedDelete'], sent: { [STATUS]: phase('Failed') } },
  ],
  ['a failed volume stays failed', [bound('Retain', phase('Failed'))], []],
  [
    'an external provisioner deletes its own volumes',
    [bound('Delete', annotated({ 'pv.kubernetes.io/provisioned-by': 'example.com/disk' }))],
    becomes('Released'),
  ],
  [
    'a released volume is available once its claimRef is removed',
    [volume('a', phase('Released'))],
    becomes('Available'),
  ],
  [
    'a failed deletion is reported once',
    [bound('Delete', phase('Failed'), spec({ hostPath: { path: '/data' } }))],
    { writes: [], events: [] },
  ],
]);
