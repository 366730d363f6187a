/**
 * Grows the volume of a claim that asks for more (kubernetes-csi/external-resizer). The file system
 * on a disk is then grown by the kubelet.
 */

import { callCloud } from '../../control-plane/cloud-controller-manager/provider';
import { volumeExpander } from '../../control-plane/controller-manager/controllers/volumeExpander';
import { getObjectKey } from '../../kube/api/api';
import { toWholeUnits } from '../../kube/api/quantity';
import {
  buildResizeStatusPatch,
  type PersistentVolumeClaim as Claim,
  getRequestedBytes,
  isFileSystemResizePending,
  needsExpansion,
  PROVISIONED_BY_ANNOTATION,
} from '../../kube/api/storage';
import { formatTimestamp } from '../../kube/api/time';
import type { RequestOptions } from '../../kube/client/apiClient';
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
import { BYTES_PER_GIB, createMetadataPatch, formatRpcError, SIDECAR_RETRY_OPTIONS } from './disks';

/** The sidecar borrows this account, whose bootstrap role has the permissions of a resizer. */
const ACCOUNT = 'expand-controller';

/** In-tree, the controller manager's expander does this work itself. */
export function createResizer(driver: StorageSpec['driver']): Controller {
  const isInTree = driver === 'in-tree';
  return defineController<null>({
    name: isInTree ? volumeExpander.name : 'csi-resizer',
    account: ACCOUNT,
    eventSource: isInTree ? 'volume_expand' : `external-resizer ${PROVISIONERS[driver]}`,
    wakesOn: 'expansion',
    workers: 10,
    ...SIDECAR_RETRY_OPTIONS,
    memory: null,
    eventHandlers: {
      // Its own status updates are ignored, or it would retry without backoff.
      persistentvolumeclaims: ({ object, before }, ctx) => {
        const hasNewSize =
          !before ||
          getRequestedBytes(object) !== getRequestedBytes(before) ||
          object.status?.capacity?.storage !== before.status?.capacity?.storage;
        if (hasNewSize && needsExpansion(object)) ctx.enqueue(getObjectKey(object));
      },
    },
    readOnlyCaches: ['persistentvolumes'],
    sync: (ctx) => resizeVolume(ctx, driver),
  });
}

function* write(request: RequestOptions): SyncTask {
  yield* unwrapResponse(yield* callApi({ ...request, credentials: { account: ACCOUNT } }));
}

function* resizeVolume(ctx: SyncContext<null>, driver: StorageSpec['driver']): SyncTask {
  const claim = getCached(ctx.caches, 'persistentvolumeclaims', ctx.key);
  const volume = getCached(ctx.caches, 'persistentvolumes', claim?.spec.volumeName ?? '');
  if (claim === null || volume === null || !needsExpansion(claim)) return;
  const { metadata, spec } = volume;
  const owner = spec.csi?.driver ?? metadata.annotations?.[PROVISIONED_BY_ANNOTATION];
  const currentBytes = toWholeUnits(spec.capacity?.storage);
  const isLeftToKubelet =
    isFileSystemResizePending(claim) && currentBytes >= getRequestedBytes(claim);
  if (owner !== PROVISIONERS[driver] || isLeftToKubelet) return;
  const report = (reason: string, message: string) => {
    if (driver !== 'in-tree') ctx.recordEvent(claim, 'Normal', reason, message);
  };
  const requested = claim.spec.resources?.requests?.storage ?? '';
  yield* markStage(ctx, claim, 'ControllerResizeInProgress', requested);
  report('Resizing', `External resizer is resizing volume ${metadata.name}`);
  const disk = spec.csi?.volumeHandle ?? spec.gcePersistentDisk?.pdName;
  const gibibytes = Math.ceil(Math.max(currentBytes, getRequestedBytes(claim)) / BYTES_PER_GIB);
  if (disk !== undefined) {
    const reply = yield* callCloud('ControllerExpandVolume', {
      name: disk,
      bytes: gibibytes * BYTES_PER_GIB,
    });
    if (reply.error !== '') {
      const message = spec.csi
        ? `resize volume "${metadata.name}" by resizer "${owner}" failed: ${formatRpcError(reply)}`
        : reply.error;
      ctx.recordEvent(claim, 'Warning', 'VolumeResizeFailed', message);
      return yield* failSync(message);
    }
  }
  const capacity = { storage: disk === undefined ? requested : `${gibibytes}Gi` };
  const body = { metadata: { uid: metadata.uid }, spec: { capacity } };
  yield* write({ ...createMetadataPatch(volume, {}), body });
  if (disk !== undefined && spec.volumeMode !== 'Block') {
    yield* markStage(ctx, claim, 'NodeResizePending', requested);
    return report('FileSystemResizeRequired', 'Require file system resize of volume on node');
  }
  yield* write(buildResizeStatusPatch(claim, { capacity }));
  report('VolumeResizeSuccessful', 'Resize volume succeeded');
}

function markStage(
  { epoch, now }: SyncContext<null>,
  claim: Claim,
  stage: 'ControllerResizeInProgress' | 'NodeResizePending',
  storage: string,
): SyncTask {
  const common = {
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: formatTimestamp(epoch, now),
  };
  const pending = {
    ...common,
    type: 'FileSystemResizePending',
    message: 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.',
  };
  return write(
    buildResizeStatusPatch(claim, {
      conditions: [stage === 'NodeResizePending' ? pending : { ...common, type: 'Resizing' }],
      allocatedResources: { storage },
      allocatedResourceStatuses: { storage: stage },
    }),
  );
}
