/** The steps of the attach/detach controller. `attachDetachChart` decides which of them run. */

import { sha256Hex } from '../../base/kernel/sha256';
import { SortedMap } from '../../base/kernel/sortedMap';
import type { Micros } from '../../base/kernel/types';
import { buildApiPath, getObjectKey } from '../../kube/api/api';
import { isReady } from '../../kube/api/conditions';
import { isPodTerminal } from '../../kube/api/pods';
import { hasChange } from '../../kube/api/release';
import {
  type CSIDriver,
  getPodClaims,
  getUniqueVolumeName,
  type PersistentVolume as Volume,
  type VolumeAttachment,
} from '../../kube/api/storage';
import type { Node, Pod } from '../../kube/api/types';
import { getCached, listCached, listCachedInNamespace } from '../../kube/controller-runtime/caches';
import {
  callApi,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  STRATEGIC_PATCH_HEADERS,
} from '../../kube/controller-runtime/controllerRef';
import {
  ATTACHMENTS_INFORMER,
  CSI_DRIVERS_INFORMER,
  getAttachment,
  listVolumeAttachments,
  runDiskOperation,
  STORAGE_INFORMERS,
} from './disks';
import { type AttachmentState, type AttachmentStates, MAX_UNMOUNT_WAIT_MICROS } from './types';

/** pkg/volume/csi, csiTimeout. */
const CSI_TIMEOUT_MICROS: Micros = 120_000_000;
/** pkg/util/goroutinemap/exponentialbackoff. */
const BACKOFF_MICROS = { initial: 500_000, max: 122_000_000 };

const DETACHED_STATE: AttachmentState = {
  attachStatus: 'absent',
  attachOperationInProgress: null,
  until: 0,
  failed: null,
  detachRequestedAt: null,
  isMounted: false,
  isMultiAttachReported: false,
};

/** The working state for one disk during a sync. */
export interface DiskSync {
  readonly ctx: SyncContext<AttachmentStates>;
  readonly volume: Volume;
  /** `pods` is the desired state of the world, and `nodes` the actual state. */
  readonly pods: readonly Pod[];
  nodes: SortedMap<AttachmentState>;
  readonly desiredNodes: ReadonlySet<string>;
  /** The nodes still to visit. Detaching comes first, since that may allow an attach. */
  readonly pendingNodes: string[];
  /** The node being visited, or '' after the last one. */
  node: string;
  /** Whether an operation may start on that node. */
  canStart: boolean;
}

export function getAttachmentState({ nodes }: DiskSync, node: string): AttachmentState {
  return nodes.get(node) ?? DETACHED_STATE;
}

export function updateAttachmentState(
  diskSync: DiskSync,
  node: string,
  change: Partial<AttachmentState> | null,
): void {
  diskSync.nodes =
    change === null
      ? diskSync.nodes.without(node)
      : diskSync.nodes.with(node, { ...getAttachmentState(diskSync, node), ...change });
  const { ctx, volume, nodes } = diskSync;
  ctx.updateMemory((states) => states.with(ctx.key, { volume, nodes }));
}

function getPodsOnNode({ pods }: DiskSync, node: string): Pod[] {
  return pods.filter(({ spec }) => spec.nodeName === node);
}

export function startSync(ctx: SyncContext<AttachmentStates>, hasInTree: boolean): DiskSync | null {
  const volumes = listCached(ctx.caches, 'persistentvolumes').filter(
    (candidate) => getUniqueVolumeName(candidate) === ctx.key,
  );
  const saved = ctx.memory.get(ctx.key);
  const volume = volumes[0] ?? saved?.volume;
  if (volume === undefined || (!volume.spec.csi && !hasInTree)) return null;
  const nodes = saved?.nodes ?? populateActualState(ctx, volume);
  ctx.updateMemory((states) =>
    volumes.length + nodes.size === 0
      ? states.without(ctx.key)
      : states.with(ctx.key, { volume, nodes }),
  );
  const pods = volumes.flatMap((candidate) => getPodsUsingVolume(ctx, candidate, nodes));
  const desiredNodes = new Set(pods.map(({ spec }) => spec.nodeName ?? ''));
  const pendingNodes = [
    ...[...nodes.keys()].filter((node) => !desiredNodes.has(node)),
    ...desiredNodes,
  ];
  return { ctx, volume, nodes, pods, desiredNodes, pendingNodes, node: '', canStart: false };
}

/**
 * A new leader rebuilds the state from API objects, and its timeouts start over
 * (populateActualStateOfWorld).
 */
function populateActualState(
  { caches, key }: SyncContext<AttachmentStates>,
  volume: Volume,
): SortedMap<AttachmentState> {
  let nodes = SortedMap.of<AttachmentState>();
  for (const { spec } of listVolumeAttachments(caches, volume))
    nodes = nodes.with(spec.nodeName, { ...DETACHED_STATE, attachStatus: 'uncertain' });
  for (const node of listCached(caches, 'nodes'))
    if (isInVolumesAttached(node, key))
      nodes = nodes.with(node.metadata.name, { ...DETACHED_STATE, attachStatus: 'attached' });
  return nodes;
}

function isInVolumesAttached(node: Node | null, key: string): boolean {
  return node?.status.volumesAttached?.some(({ name }) => name === key) ?? false;
}

function getPodsUsingVolume(
  { caches }: SyncContext<AttachmentStates>,
  { metadata, spec }: Volume,
  states: SortedMap<AttachmentState>,
): Pod[] {
  const { namespace, name, uid } = spec.claimRef ?? {};
  const claim = getCached(caches, 'persistentvolumeclaims', `${namespace}/${name}`);
  const driver = caches.informers.get(CSI_DRIVERS_INFORMER)?.objects.get(spec.csi?.driver ?? '') as
    | CSIDriver
    | undefined;
  if (claim?.status?.phase !== 'Bound' || driver?.spec.attachRequired === false) return [];
  if (claim.metadata.uid !== uid || claim.spec.volumeName !== metadata.name) return [];
  // A deleted Node stays managed as long as a pod wants a disk there
  // (desiredStateOfWorld.DeleteNode).
  const isManaged = (node = '') =>
    states.get(node)?.detachRequestedAt === null ||
    getCached(caches, 'nodes', node)?.metadata.annotations?.[
      'volumes.kubernetes.io/controller-managed-attach-detach'
    ] !== undefined;
  return listCachedInNamespace(caches, 'pods', namespace).filter(
    (pod) =>
      getPodClaims(pod).some(({ key }) => key === getObjectKey(claim)) &&
      isManaged(pod.spec.nodeName) &&
      !isTerminated(pod),
  );
}

/**
 * On an unreachable node, a deleted pod is still reported as running, so it keeps its disk
 * indefinitely (IsPodTerminated).
 */
function isTerminated(pod: Pod): boolean {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const hasRunningContainer = [...initContainerStatuses, ...containerStatuses].some(
    ({ state }) => state.running,
  );
  return (
    isPodTerminal(pod) || (pod.metadata.deletionTimestamp !== undefined && !hasRunningContainer)
  );
}

function getAttachmentName({ spec: { csi } }: Volume, node: string): string {
  return `csi-${sha256Hex(`${csi?.volumeHandle}${csi?.driver}${node}`)}`;
}

/**
 * Applies what the kubelet and attacher have reported. For a deleted Node, its last report still applies.
 */
export function updateObservedState(diskSync: DiskSync, node: string, isDesired: boolean): void {
  const { ctx, volume } = diskSync;
  const { attachStatus, attachOperationInProgress, until, detachRequestedAt } = getAttachmentState(
    diskSync,
    node,
  );
  const status = getCached(ctx.caches, 'nodes', node)?.status;
  updateAttachmentState(diskSync, node, {
    detachRequestedAt: isDesired ? null : (detachRequestedAt ?? ctx.now),
    ...(status && { isMounted: status.volumesInUse?.includes(ctx.key) ?? false }),
  });
  const { csi } = volume.spec;
  if (csi === undefined) return;
  const attachment = getAttachment(ctx.caches, getAttachmentName(volume, node));
  if (attachOperationInProgress === null) {
    // The VolumeAttachment was deleted manually (VerifyVolumesAreAttached).
    if (attachStatus === 'attached' && !attachment?.status?.attached)
      updateAttachmentState(diskSync, node, { attachStatus: 'uncertain' });
    return;
  }
  const result = getOperationResult(attachment, attachOperationInProgress);
  if (result !== undefined) finishOperation(diskSync, node, attachOperationInProgress, result);
  else if (ctx.now < until) ctx.enqueue(ctx.key, until - ctx.now);
  else
    finishOperation(
      diskSync,
      node,
      attachOperationInProgress,
      `timed out waiting for external-attacher of ${csi.driver} CSI driver to ${attachOperationInProgress} volume ${csi.volumeHandle}`,
    );
}

type AttachOperation = NonNullable<AttachmentState['attachOperationInProgress']>;

/**
 * Returns '' on success, the error on failure, and undefined while pending (verifyAttachmentStatus,
 * verifyDetachmentStatus).
 */
function getOperationResult(
  attachment: VolumeAttachment | undefined,
  operation: AttachOperation,
): string | undefined {
  if (operation === 'detach') return attachment ? attachment.status?.detachError?.message : '';
  if (attachment?.metadata.deletionTimestamp) return 'volume attachment is being deleted';
  return attachment?.status?.attached ? '' : attachment?.status?.attachError?.message;
}

function finishOperation(
  diskSync: DiskSync,
  node: string,
  operation: AttachOperation,
  error: string,
): void {
  const { ctx } = diskSync;
  const { name } = diskSync.volume.metadata;
  if (error === '') {
    updateAttachmentState(diskSync, node, {
      attachStatus: operation === 'attach' ? 'attached' : 'absent',
      attachOperationInProgress: null,
      failed: null,
    });
    ctx.note(`${operation}ed`, { volume: name, node });
  } else {
    const { failed } = getAttachmentState(diskSync, node);
    const wait =
      failed?.operation === operation
        ? Math.min(failed.wait * 2, BACKOFF_MICROS.max)
        : BACKOFF_MICROS.initial;
    updateAttachmentState(diskSync, node, {
      attachStatus: 'uncertain',
      attachOperationInProgress: null,
      until: ctx.now + wait,
      failed: { operation, wait },
    });
    ctx.enqueue(ctx.key, wait);
  }
  for (const pod of operation === 'attach' ? getPodsOnNode(diskSync, node) : [])
    if (error === '')
      ctx.recordEvent(
        pod,
        'Normal',
        'SuccessfulAttachVolume',
        `AttachVolume.Attach succeeded for volume "${name}" `,
      );
    else
      ctx.recordEvent(
        pod,
        'Warning',
        'FailedAttachVolume',
        `AttachVolume.Attach failed for volume "${name}" : ${error}`,
      );
}

export function isMultiAttachAllowed({ spec }: Volume): boolean {
  return spec.accessModes?.some((mode) => mode.endsWith('Many')) ?? true;
}

/**
 * Allows one operation at a time per disk, or per node for a shared disk. A failed operation backs
 * off (nestedpendingoperations).
 */
export function canStartOperation(
  diskSync: DiskSync,
  node: string,
  operation: AttachOperation,
): boolean {
  const { ctx, volume, nodes } = diskSync;
  const state = getAttachmentState(diskSync, node);
  if (
    (isMultiAttachAllowed(volume) ? [state] : [...nodes.values()]).some(
      ({ attachOperationInProgress }) => attachOperationInProgress,
    )
  )
    return false;
  if (state.failed?.operation !== operation || ctx.now >= state.until) return true;
  ctx.enqueue(ctx.key, state.until - ctx.now);
  return false;
}

export function isDetached(diskSync: DiskSync): boolean {
  const { attachStatus, attachOperationInProgress } = getAttachmentState(diskSync, diskSync.node);
  return attachStatus === 'absent' && attachOperationInProgress === null;
}

/** Whether a mounted disk may be detached, and how long the wait for its unmount still lasts. */
export function checkForcedDetach(diskSync: DiskSync) {
  const { ctx, node } = diskSync;
  const { detachRequestedAt } = getAttachmentState(diskSync, node);
  const cachedNode = getCached(ctx.caches, 'nodes', node);
  const remaining = (detachRequestedAt ?? ctx.now) + MAX_UNMOUNT_WAIT_MICROS - ctx.now;
  const isHealthy =
    cachedNode !== null &&
    isReady(cachedNode) &&
    hasChange(ctx.release, 'noForcedDetachFromHealthyNode');
  const isOutOfService =
    hasChange(ctx.release, 'outOfServiceTaint') &&
    cachedNode?.spec.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service');
  const isForced =
    isOutOfService ||
    (remaining <= 0 && !isHealthy && !ctx.flags['disable-force-detach-on-timeout']);
  return { isForced, isOutOfService, remaining };
}

export function* detach(diskSync: DiskSync): SyncTask {
  const { ctx, volume, node } = diskSync;
  const { isMounted } = getAttachmentState(diskSync, node);
  const { isForced, isOutOfService } = checkForcedDetach(diskSync);
  // Check the live Node, because a cache is not enough to detach a disk
  // (verifyVolumeIsSafeToDetach).
  const liveNode = yield* updateVolumesAttached(ctx, node, null);
  if (liveNode?.status.volumesInUse?.includes(ctx.key) && !isForced) return;
  if (isMounted)
    ctx.note('forceDetach', {
      volume: volume.metadata.name,
      node,
      why: isOutOfService ? 'out-of-service' : 'timeout',
    });
  yield* startOperation(diskSync, node, 'detach');
}

export function listHolders({ nodes }: DiskSync): string[] {
  return [...nodes].flatMap(([name, { attachStatus }]) =>
    attachStatus === 'attached' ? name : [],
  );
}

export function* updateNodeStatus(diskSync: DiskSync): SyncTask {
  const { ctx, volume, node } = diskSync;
  const { attachStatus, attachOperationInProgress } = getAttachmentState(diskSync, node);
  // A detach that has started runs to completion, even if a pod has come back.
  const isAttached = attachStatus === 'attached' && attachOperationInProgress === null;
  const disk = volume.spec.gcePersistentDisk;
  const device = disk ? `/dev/disk/by-id/google-${disk.pdName}` : '';
  if (isAttached !== isInVolumesAttached(getCached(ctx.caches, 'nodes', node), ctx.key))
    yield* updateVolumesAttached(ctx, node, isAttached ? device : null);
}

/** The error is reported only once. */
export function reportMultiAttachError(diskSync: DiskSync): undefined {
  const { node } = diskSync;
  const holders = listHolders(diskSync);
  if (getAttachmentState(diskSync, node).isMultiAttachReported) return;
  updateAttachmentState(diskSync, node, { isMultiAttachReported: true });
  const { name } = diskSync.volume.metadata;
  const holderPods = holders
    .flatMap((item) => getPodsOnNode(diskSync, item))
    .map(({ metadata }) => metadata);
  diskSync.ctx.note('multiAttach', { volume: name, node, holder: holders.join() });
  for (const pod of getPodsOnNode(diskSync, node)) {
    const sameNamespace = holderPods.filter(
      ({ namespace }) => namespace === pod.metadata.namespace,
    );
    const otherCount = holderPods.length - sameNamespace.length;
    const podsText = [
      sameNamespace.length > 0 && `pod(s) ${sameNamespace.map((item) => item.name).join(', ')}`,
      otherCount > 0 && `${otherCount} pod(s) in different namespaces`,
    ]
      .filter(Boolean)
      .join(' and ');
    const detail = podsText
      ? `used by ${podsText}`
      : "exclusively attached to one node and can't be attached to another";
    diskSync.ctx.recordEvent(
      pod,
      'Warning',
      'FailedAttachVolume',
      `Multi-Attach error for volume "${name}" Volume is already ${detail}`,
    );
  }
}

/**
 * An in-tree plugin calls the cloud directly. The CSI plugin creates or deletes a VolumeAttachment
 * and waits.
 */
export function* startOperation(
  diskSync: DiskSync,
  node: string,
  operation: AttachOperation,
): SyncTask {
  const { ctx, volume } = diskSync;
  const { csi } = volume.spec;
  updateAttachmentState(diskSync, node, {
    attachOperationInProgress: operation,
    until: ctx.now + CSI_TIMEOUT_MICROS,
  });
  ctx.note(`${operation}ing`, { volume: volume.metadata.name, node });
  ctx.enqueue(ctx.key);
  if (csi === undefined)
    return finishOperation(
      diskSync,
      node,
      operation,
      yield* runDiskOperation(operation, volume, node),
    );
  const name = getAttachmentName(volume, node);
  const attachmentResource = STORAGE_INFORMERS[ATTACHMENTS_INFORMER];
  const spec = {
    attacher: csi.driver,
    nodeName: node,
    source: { persistentVolumeName: volume.metadata.name },
  };
  const body = {
    apiVersion: attachmentResource.apiVersion,
    kind: 'VolumeAttachment',
    metadata: { name },
    spec,
  };
  if (operation === 'attach' && getAttachment(ctx.caches, name)) return;
  const { code, error } = yield* callApi(
    operation === 'attach'
      ? { method: 'POST', path: buildApiPath(attachmentResource), body }
      : { method: 'DELETE', path: buildApiPath(attachmentResource, { name }) },
  );
  if (error === '' || code === (operation === 'attach' ? 409 : 404)) return;
  const failurePrefix =
    operation === 'attach'
      ? 'attacher.Attach failed'
      : `detacher.Detach failed to delete VolumeAttachment [${name}]`;
  finishOperation(diskSync, node, operation, `kubernetes.io/csi: ${failurePrefix}: ${error}`);
}

/**
 * Tells the kubelet that it may mount the disk, or with a null path that it may not. Returns the
 * resulting Node.
 */
function* updateVolumesAttached(
  { key }: SyncContext<AttachmentStates>,
  name: string,
  devicePath: string | null,
): SyncTask<Node | null> {
  const getRequest = buildGetRequest('nodes', name);
  const result = yield* callApi(getRequest);
  if (result.code === 404) return null;
  const node = yield* unwrapResponse<Node>(result);
  if (isInVolumesAttached(node, key) === (devicePath !== null)) return node;
  const attached = (node.status.volumesAttached ?? []).filter(
    (attachedVolume) => attachedVolume.name !== key,
  );
  if (devicePath !== null) attached.push({ name: key, devicePath });
  // The list is written as a whole, and another worker may be updating it for another disk.
  const { resourceVersion } = node.metadata;
  const body = {
    metadata: { resourceVersion },
    status: { volumesAttached: attached.length > 0 ? attached : null },
  };
  return yield* unwrapResponse<Node>(
    yield* callApi({
      method: 'PATCH',
      path: `${getRequest.path}/status`,
      headers: STRATEGIC_PATCH_HEADERS,
      body,
    }),
  );
}
