/** Dynamic volume provisioning: the external provisioner sidecar and the in-tree plugin. */

import { SortedMap } from '../../base/kernel/sortedMap';
import { callCloud } from '../../control-plane/cloud-controller-manager/provider';
import type { VolumePlugin } from '../../control-plane/controller-manager/controllers/persistentVolume/sync';
import { getObjectKey } from '../../kube/api/api';
import {
  BOUND_BY_CONTROLLER_ANNOTATION,
  type PersistentVolumeClaim as Claim,
  getCsiDriverName,
  getStorageClassName,
  PROVISIONED_BY_ANNOTATION,
  STORAGE_PROVISIONER_ANNOTATION,
  type StorageClass,
  type PersistentVolume as Volume,
} from '../../kube/api/storage';
import { HOSTNAME_LABEL, ZONE_LABEL } from '../../kube/api/wellKnownNames';
import { PROVISIONERS, type StorageSpec } from '../../kube/config/storageSpec';
import { getCached } from '../../kube/controller-runtime/caches';
import {
  type Controller,
  callApi,
  defineController,
  failSync,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../kube/controller-runtime/controller';
import { buildGetRequest } from '../../kube/controller-runtime/controllerRef';
import {
  ATTACHMENT_INFORMERS,
  chooseTopologyValue,
  createDisk,
  createMetadataPatch,
  createPersistentVolume,
  createUnselectNodeRequest,
  formatRpcError,
  getProvisionedVolumeName,
  getSelectedNode,
  getStorageObjectPath,
  hasFinalizer,
  listVolumeAttachments,
  type ProvisionedDisk,
  removeFinalizer,
  runDiskOperation,
  SIDECAR_RETRY_OPTIONS,
} from './disks';
import { isLocalProvisioner } from './types';

/**
 * Creates a volume for each claim that the binder has annotated with this provisioner's name
 * (sig-storage-lib-external-provisioner).
 */
export function createProvisioner(spec: StorageSpec): Controller {
  const { driver } = spec;
  const name = PROVISIONERS[driver];
  return defineController<ClaimsInProgress>({
    name: 'csi-provisioner',
    eventSource: name,
    workers: 10,
    ...SIDECAR_RETRY_OPTIONS,
    memory: SortedMap.of(),
    eventHandlers: {
      persistentvolumeclaims: ({ object }, ctx) => {
        if (isServed(spec, object.metadata.annotations?.[STORAGE_PROVISIONER_ANNOTATION]))
          ctx.enqueue(getObjectKey(object));
      },
      persistentvolumes: ({ object }, ctx) => {
        const provisioner = object.metadata.annotations?.[PROVISIONED_BY_ANNOTATION];
        if (isServed(spec, provisioner) || (!provisioner && object.spec.csi?.driver === name))
          ctx.enqueue(object.metadata.name);
      },
    },
    readOnlyCaches: ['storageclasses', 'nodes'],
    ...(driver === 'csi' && { privateInformers: ATTACHMENT_INFORMERS }),
    sync: (ctx) => (ctx.key.includes('/') ? syncClaim(ctx, spec) : syncVolume(ctx)),
  });
}

/** The binder replaces the name of an in-tree plugin with that of its CSI driver. */
function isServed(
  { driver, otherProvisioners = [] }: StorageSpec,
  name: string | undefined,
): boolean {
  return (
    name === PROVISIONERS[driver] ||
    otherProvisioners.some(
      (provisioner) => name === provisioner || name === getCsiDriverName({ provisioner }),
    )
  );
}

/**
 * Claims whose disk may exist although no cache has its volume yet. They are completed even if they
 * are deleted.
 */
type ClaimsInProgress = SortedMap<{ readonly claim: Claim; readonly isDone: boolean }>;
type ProvisionerContext = SyncContext<ClaimsInProgress>;

/**
 * Without this finalizer, a volume that is deleted before its claim would leak its disk
 * (HonorPVReclaimPolicy).
 */
const PROVISIONER_FINALIZER = 'external-provisioner.volume.kubernetes.io/finalizer';
const FILE_SERVER = 'files.orrery.example';

function* syncClaim(ctx: ProvisionerContext, spec: StorageSpec): SyncTask {
  const { caches, key } = ctx;
  const entry = ctx.memory.get(key);
  const forget = () => ctx.updateMemory((inProgress) => inProgress.without(key));
  const claim =
    entry?.isDone === false ? entry.claim : getCached(caches, 'persistentvolumeclaims', key);
  if (
    !claim ||
    !isServed(spec, claim.metadata.annotations?.[STORAGE_PROVISIONER_ANNOTATION]) ||
    claim.spec.volumeName
  )
    return forget();
  const volumeName = getProvisionedVolumeName(claim);
  if (entry?.isDone && getProvisionedVolumeName(entry.claim) === volumeName) return;
  if (!entry && getCached(caches, 'persistentvolumes', volumeName)) return;
  const storageClass = getCached(caches, 'storageclasses', getStorageClassName(claim));
  if (storageClass === null)
    return yield* failSync(`storageClass "${getStorageClassName(claim)}" not found`);
  const nodeName = getSelectedNode(claim);
  if (
    !isServed(spec, storageClass.provisioner) ||
    (storageClass.volumeBindingMode !== 'Immediate' && nodeName === '')
  )
    return forget();
  const warn = (message: string) =>
    ctx.recordEvent(claim, 'Warning', 'ProvisioningFailed', message);
  if (nodeName !== '' && getCached(caches, 'nodes', nodeName) === null) {
    warn(`failed to get target node: node "${nodeName}" not found`);
    forget();
    return yield* unwrapResponse(yield* callApi(createUnselectNodeRequest(claim)));
  }
  ctx.recordEvent(
    claim,
    'Normal',
    'Provisioning',
    `External provisioner is provisioning volume for claim "${key}"`,
  );
  ctx.updateMemory((inProgress) => inProgress.with(key, { claim, isDone: false }));
  const provisioned = yield* provisionDisk(ctx, spec, claim, storageClass);
  if ('error' in provisioned) {
    warn(
      `failed to provision volume with StorageClass "${storageClass.metadata.name}": ${provisioned.error}`,
    );
    // After a timeout or an outage, the disk may exist anyway (checkError).
    if (provisioned.code !== 0 && provisioned.code !== 503) forget();
    if (provisioned.code === 429 && nodeName !== '')
      return yield* unwrapResponse(yield* callApi(createUnselectNodeRequest(claim)));
    return yield* failSync(provisioned.error);
  }
  const error = yield* createPersistentVolume(
    claim,
    storageClass,
    provisioned,
    storageClass.reclaimPolicy === 'Delete' ? { finalizers: [PROVISIONER_FINALIZER] } : {},
  );
  if (error !== '') return yield* failSync(error);
  ctx.updateMemory((inProgress) => inProgress.with(key, { claim, isDone: true }));
  ctx.note('provisioned', { claim: key, volume: volumeName });
  ctx.recordEvent(
    claim,
    'Normal',
    'ProvisioningSucceeded',
    `Successfully provisioned volume ${volumeName}`,
  );
  // Another claim may have taken the name in the meantime.
  ctx.enqueue(key);
}

function* provisionDisk(
  { caches }: ProvisionerContext,
  spec: StorageSpec,
  claim: Claim,
  storageClass: StorageClass,
): SyncTask<ProvisionedDisk | { readonly error: string; readonly code?: number }> {
  if (claim.spec.selector) return { error: 'claim Selector is not supported' };
  const name = getProvisionedVolumeName(claim);
  const size = claim.spec.resources?.requests?.storage ?? '';
  if (spec.fileShares && claim.spec.accessModes?.some((mode) => mode.endsWith('Many')))
    return { source: { nfs: { server: FILE_SERVER, path: `/${name}` } }, size };
  const { provisioner } = storageClass;
  const driver = isLocalProvisioner(provisioner) ? provisioner : PROVISIONERS[spec.driver];
  const key = isLocalProvisioner(driver) ? HOSTNAME_LABEL : ZONE_LABEL;
  const topologyValue = chooseTopologyValue(caches, claim, storageClass, key);
  if (topologyValue === undefined)
    return { error: 'error generating accessibility requirements: no available topology found' };
  if (key === HOSTNAME_LABEL) {
    // Rancher's provisioner names a directory after the volume and its claim (provisioner.go).
    const path =
      driver === PROVISIONERS['local-path']
        ? `/opt/local-path-provisioner/${name}_${claim.metadata.namespace}_${claim.metadata.name}`
        : `/var/local-path/${name}`;
    const hostPath = { path, type: 'DirectoryOrCreate' };
    return { source: { hostPath }, size, topology: [key, topologyValue] };
  }
  const disk = yield* createDisk(name, claim, topologyValue);
  if (disk.error !== '') return { code: disk.code, error: formatRpcError(disk) };
  return {
    source: { csi: { driver, volumeHandle: name } },
    size: disk.size,
    topology: [key, disk.zone],
  };
}

function* syncVolume(ctx: ProvisionerContext): SyncTask {
  const volume = getCached(ctx.caches, 'persistentvolumes', ctx.key);
  if (volume === null) return;
  const { metadata, spec, status } = volume;
  if (spec.persistentVolumeReclaimPolicy !== 'Delete')
    return yield* removeFinalizer(volume, PROVISIONER_FINALIZER);
  if (!hasFinalizer(volume, PROVISIONER_FINALIZER)) {
    if (metadata.deletionTimestamp !== undefined) return;
    if (status?.phase === 'Bound')
      yield* unwrapResponse(
        yield* callApi(createMetadataPatch(volume, { finalizers: [PROVISIONER_FINALIZER] })),
      );
  }
  if (status?.phase !== 'Released') return;
  const [attachment] = listVolumeAttachments(ctx.caches, volume);
  const error = attachment
    ? `persistentvolume ${ctx.key} is still attached to node ${attachment.spec.nodeName}`
    : yield* runDiskOperation('delete', volume);
  if (error !== '') {
    ctx.recordEvent(volume, 'Warning', 'VolumeFailedDelete', error);
    return yield* failSync(error);
  }
  yield* deleteVolumeObject(ctx, volume);
  yield* removeFinalizer(volume, PROVISIONER_FINALIZER);
}

function* deleteVolumeObject(ctx: Pick<ProvisionerContext, 'note'>, volume: Volume): SyncTask {
  ctx.note('reclaimed', { volume: volume.metadata.name });
  const response = yield* callApi({ method: 'DELETE', path: getStorageObjectPath(volume) });
  if (response.code !== 404) yield* unwrapResponse(response);
}

/**
 * The historical approach: the binder calls the cloud itself, through vendor code compiled into
 * Kubernetes (1.22: pv_controller.go, provisionClaimOperation; pkg/volume/gcepd). No finalizer
 * protects the disk.
 */
export const inTreePlugin: VolumePlugin = {
  name: PROVISIONERS['in-tree'],
  *provision(ctx, claim, storageClass) {
    const volume = getProvisionedVolumeName(claim);
    if ((yield* callApi(buildGetRequest('persistentvolumes', volume))).code !== 404) return;
    const warn = (message: string) =>
      ctx.recordEvent(claim, 'Warning', 'ProvisioningFailed', message);
    function* giveUp(message: string): SyncTask {
      warn(
        `Failed to provision volume with StorageClass "${storageClass.metadata.name}": ${message}`,
      );
      if (getSelectedNode(claim) !== '') yield* callApi(createUnselectNodeRequest(claim));
    }
    if (claim.spec.selector)
      return yield* giveUp('claim.Spec.Selector is not supported for dynamic provisioning on GCE');
    const topologyValue = chooseTopologyValue(ctx.caches, claim, storageClass, ZONE_LABEL);
    if (topologyValue === undefined)
      return yield* giveUp('no zones determined to provision volume');
    const pdName = `kubernetes-dynamic-${volume}`;
    const { error, size, zone } = yield* createDisk(pdName, claim, topologyValue);
    if (error !== '') return yield* giveUp(error);
    const provisioned: ProvisionedDisk = {
      source: { gcePersistentDisk: { pdName, fsType: 'ext4' } },
      size,
      topology: [ZONE_LABEL, zone],
    };
    const saveError = yield* createPersistentVolume(claim, storageClass, provisioned, {
      labels: { [ZONE_LABEL]: zone },
      annotations: {
        'kubernetes.io/createdby': 'gce-pd-dynamic-provisioner',
        [BOUND_BY_CONTROLLER_ANNOTATION]: 'yes',
      },
    });
    if (saveError !== '') return yield* failSync(saveError);
    ctx.note('provisioned', { claim: getObjectKey(claim), volume });
    ctx.recordEvent(
      claim,
      'Normal',
      'ProvisioningSucceeded',
      `Successfully provisioned volume ${volume} using ${storageClass.provisioner}`,
    );
  },
  *delete(ctx, volume) {
    const { code, error } = yield* callCloud('DeleteVolume', {
      name: volume.spec.gcePersistentDisk?.pdName ?? '',
    });
    // A disk that is still attached is expected, and is not an error (IsDeletedVolumeInUse).
    if (code === 409) ctx.recordEvent(volume, 'Normal', 'VolumeDelete', error);
    else if (error === '') yield* deleteVolumeObject(ctx, volume);
    return code === 409 ? '' : error;
  },
};
