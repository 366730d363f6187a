import { SortedMap } from '../../../kernel/sortedMap';
import { keyOf } from '../../../kube/api';
import {
  BOUND_BY_CONTROLLER,
  type PersistentVolumeClaim as Claim,
  classOf,
  ORDERED_FROM,
  PROVISIONED_BY,
  type StorageClass,
  type PersistentVolume as Volume,
} from '../../../kube/storage';
import { askCloud } from '../../cloud/sim/provider';
import { known } from '../../controllers/sim/machinery/caches';
import { getting } from '../../controllers/sim/machinery/owning';
import {
  ask,
  type Controller,
  controller,
  fail,
  must,
  type Sync,
  type SyncContext,
} from '../../controllers/sim/machinery/syncing';
import type { VolumePlugin } from '../../controllers/sim/persistentvolume';
import { ZONE } from '../../kubelet/types';
import { PROVISIONERS } from '../types';
import {
  amending,
  attachmentsOf,
  createDisk,
  handleDisk,
  isHeld,
  letGo,
  type Made,
  ONLY_ATTACHMENTS,
  pathTo,
  RETRYING,
  record,
  rpcError,
  selectedNodeOf,
  siteFor,
  unselecting,
  volumeNameOf,
} from './disks';

/** Makes a volume for each claim on which the binder has written its name (sig-storage-lib-external-provisioner). */
export function provisionerOf(driver: 'local' | 'csi'): Controller {
  const name = PROVISIONERS[driver];
  return controller<Orders>({
    name: 'csi-provisioner',
    signs: name,
    workers: 10,
    ...RETRYING,
    memory: SortedMap.of(),
    hears: {
      persistentvolumeclaims: ({ object }, desk) => {
        if (object.metadata.annotations?.[ORDERED_FROM] === name) desk.queue(keyOf(object));
      },
      persistentvolumes: ({ object: { metadata, spec } }, desk) => {
        if ((metadata.annotations?.[PROVISIONED_BY] ?? spec.csi?.driver) === name)
          desk.queue(metadata.name);
      },
    },
    reads: ['storageclasses', 'nodes'],
    ...(driver === 'csi' && { own: ONLY_ATTACHMENTS }),
    sync: (job) => (job.key.includes('/') ? syncClaim(job, name) : syncVolume(job)),
  });
}

/** Claims whose disk may exist although no cache has its volume: they are seen through even if they are deleted. */
type Orders = SortedMap<{ readonly claim: Claim; readonly isDone: boolean }>;
type Job = SyncContext<Orders>;

/** Without it, a volume that is deleted before its claim would leave its disk behind (HonorPVReclaimPolicy). */
const FINALIZER = 'external-provisioner.volume.kubernetes.io/finalizer';
const HOST = 'kubernetes.io/hostname';

function* syncClaim(job: Job, provisioner: string): Sync {
  const { caches, key } = job;
  const order = job.memory.get(key);
  const forget = () => job.remember((orders) => orders.without(key));
  const claim =
    order?.isDone === false ? order.claim : known(caches, 'persistentvolumeclaims', key);
  if (claim?.metadata.annotations?.[ORDERED_FROM] !== provisioner || claim.spec.volumeName)
    return forget();
  const volume = volumeNameOf(claim);
  if (order?.isDone && volumeNameOf(order.claim) === volume) return;
  if (!order && known(caches, 'persistentvolumes', volume)) return;
  const of = known(caches, 'storageclasses', classOf(claim));
  if (of === null) return yield* fail(`storageClass "${classOf(claim)}" not found`);
  const node = selectedNodeOf(claim);
  if (of.provisioner !== provisioner || (of.volumeBindingMode !== 'Immediate' && node === ''))
    return forget();
  const warn = (why: string) => job.report(claim, 'Warning', 'ProvisioningFailed', why);
  if (node !== '' && known(caches, 'nodes', node) === null) {
    warn(`failed to get target node: node "${node}" not found`);
    forget();
    return yield* must(yield* ask(unselecting(claim)));
  }
  job.report(
    claim,
    'Normal',
    'Provisioning',
    `External provisioner is provisioning volume for claim "${key}"`,
  );
  job.remember((orders) => orders.with(key, { claim, isDone: false }));
  const made = yield* make(job, claim, of);
  if ('error' in made) {
    warn(`failed to provision volume with StorageClass "${of.metadata.name}": ${made.error}`);
    // After silence or an outage the disk may be there all the same (checkError).
    if (made.code !== 0 && made.code !== 503) forget();
    if (made.code === 429 && node !== '') return yield* must(yield* ask(unselecting(claim)));
    return yield* fail(made.error);
  }
  const error = yield* record(
    claim,
    of,
    made,
    of.reclaimPolicy === 'Delete' ? { finalizers: [FINALIZER] } : {},
  );
  if (error !== '') return yield* fail(error);
  job.remember((orders) => orders.with(key, { claim, isDone: true }));
  job.note('provisioned', { claim: key, volume });
  job.report(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volume}`);
  // Another claim may have taken the name meanwhile.
  job.queue(key);
}

function* make(
  { caches }: Job,
  claim: Claim,
  of: StorageClass,
): Sync<Made | { readonly error: string; readonly code?: number }> {
  if (claim.spec.selector) return { error: 'claim Selector is not supported' };
  const { provisioner: driver } = of;
  const key = driver === PROVISIONERS.local ? HOST : ZONE;
  const site = siteFor(caches, claim, of, key);
  if (site === undefined)
    return { error: 'error generating accessibility requirements: no available topology found' };
  const name = volumeNameOf(claim);
  if (key === HOST) {
    const hostPath = { path: `/var/local-path/${name}`, type: 'DirectoryOrCreate' };
    return {
      source: { hostPath },
      size: claim.spec.resources?.requests?.storage ?? '',
      site: [key, site],
    };
  }
  const disk = yield* createDisk(name, claim, site);
  if (disk.error !== '') return { code: disk.code, error: rpcError(disk) };
  return {
    source: { csi: { driver, volumeHandle: name } },
    size: disk.size,
    site: [key, disk.zone],
  };
}

function* syncVolume(job: Job): Sync {
  const volume = known(job.caches, 'persistentvolumes', job.key);
  if (volume === null) return;
  const { metadata, spec, status } = volume;
  if (spec.persistentVolumeReclaimPolicy !== 'Delete') return yield* letGo(volume, FINALIZER);
  if (!isHeld(volume, FINALIZER)) {
    if (metadata.deletionTimestamp !== undefined) return;
    if (status?.phase === 'Bound')
      yield* must(yield* ask(amending(volume, { finalizers: [FINALIZER] })));
  }
  if (status?.phase !== 'Released') return;
  const [attachment] = attachmentsOf(job.caches, volume);
  const error = attachment
    ? `persistentvolume ${job.key} is still attached to node ${attachment.spec.nodeName}`
    : yield* handleDisk('delete', volume);
  if (error !== '') {
    job.report(volume, 'Warning', 'VolumeFailedDelete', error);
    return yield* fail(error);
  }
  yield* remove(job, volume);
  yield* letGo(volume, FINALIZER);
}

function* remove(job: Pick<Job, 'note'>, volume: Volume): Sync {
  job.note('reclaimed', { volume: volume.metadata.name });
  const answer = yield* ask({ method: 'DELETE', path: pathTo(volume) });
  if (answer.code !== 404) yield* must(answer);
}

/**
 * The same as it was: the binder calls the cloud itself, through code of the vendor that is compiled into Kubernetes
 * (1.22: pv_controller.go, provisionClaimOperation; pkg/volume/gcepd). No finalizer guards the disk.
 */
export const inTreePlugin: VolumePlugin = {
  name: PROVISIONERS['in-tree'],
  *provision(job, claim, of) {
    const volume = volumeNameOf(claim);
    if ((yield* ask(getting('persistentvolumes', volume))).code !== 404) return;
    const warn = (why: string) => job.report(claim, 'Warning', 'ProvisioningFailed', why);
    function* giveUp(why: string): Sync {
      warn(`Failed to provision volume with StorageClass "${of.metadata.name}": ${why}`);
      if (selectedNodeOf(claim) !== '') yield* ask(unselecting(claim));
    }
    if (claim.spec.selector)
      return yield* giveUp('claim.Spec.Selector is not supported for dynamic provisioning on GCE');
    const site = siteFor(job.caches, claim, of, ZONE);
    if (site === undefined) return yield* giveUp('no zones determined to provision volume');
    const pdName = `kubernetes-dynamic-${volume}`;
    const { error, size, zone } = yield* createDisk(pdName, claim, site);
    if (error !== '') return yield* giveUp(error);
    const made: Made = {
      source: { gcePersistentDisk: { pdName, fsType: 'ext4' } },
      size,
      site: [ZONE, zone],
    };
    const unsaved = yield* record(claim, of, made, {
      labels: { [ZONE]: zone },
      annotations: {
        'kubernetes.io/createdby': 'gce-pd-dynamic-provisioner',
        [BOUND_BY_CONTROLLER]: 'yes',
      },
    });
    if (unsaved !== '') return yield* fail(unsaved);
    job.note('provisioned', { claim: keyOf(claim), volume });
    job.report(
      claim,
      'Normal',
      'ProvisioningSucceeded',
      `Successfully provisioned volume ${volume} using ${of.provisioner}`,
    );
  },
  *delete(job, volume) {
    const { code, error } = yield* askCloud('DeleteVolume', {
      name: volume.spec.gcePersistentDisk?.pdName ?? '',
    });
    // That it is still attached is to be expected (IsDeletedVolumeInUse).
    if (code === 409) job.report(volume, 'Normal', 'VolumeDelete', error);
    else if (error === '') yield* remove(job, volume);
    return code === 409 ? '' : error;
  },
};
