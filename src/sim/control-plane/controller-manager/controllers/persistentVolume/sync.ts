/** The steps of the volume binder's reconciles. The machines decide which of them run. */

import { assert } from '../../../../base/kernel/assert';
import { isSameJson } from '../../../../base/kernel/json';
import type { SortedMap } from '../../../../base/kernel/sortedMap';
import { buildApiPath, getObjectKey } from '../../../../kube/api/api';
import { isPodTerminal } from '../../../../kube/api/pods';
import {
  BIND_COMPLETED_ANNOTATION,
  BOUND_BY_CONTROLLER_ANNOTATION,
  bindVolumeToClaim,
  type PersistentVolumeClaim as Claim,
  findDefaultClassName,
  findMatchingVolume,
  findVolumeMismatch,
  getCsiDriverName,
  getExplicitStorageClass,
  getPodClaims,
  getStorageClassName,
  hasAccessModes,
  isVolumeBoundToClaim,
  PROVISIONED_BY_ANNOTATION,
  STORAGE_PROVISIONER_ANNOTATION,
  type StorageClass,
  type PersistentVolume as Volume,
  type VolumeMismatch,
  withAnnotations,
} from '../../../../kube/api/storage';
import type { KubeObject } from '../../../../kube/api/types';
import {
  getCached,
  listCached,
  listCachedInNamespace,
  RESOURCES,
} from '../../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  failSync,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  buildUpdateRequest,
} from '../../../../kube/controller-runtime/controllerRef';

/** An in-tree volume plugin: vendor code inside the controller manager, as before CSI. */
export interface VolumePlugin {
  readonly name: string;
  provision(ctx: BinderContext, claim: Claim, storageClass: StorageClass): SyncTask;
  /** Returns the reason why the volume failed, or ''. */
  delete(ctx: BinderContext, volume: Volume): SyncTask<string>;
}

/**
 * The objects that the binder wrote last, which the caches may not have yet. Without them two
 * claims could get the same volume.
 */
export type WrittenObjects = SortedMap<Volume | Claim>;
export type BinderContext = SyncContext<WrittenObjects>;

/** --pvclaimbinder-sync-period. */
const RESYNC_PERIOD_MICROS = 15_000_000;

/**
 * Upstream resyncs every object in each period. Here only keys whose result may change are queued
 * for the next period.
 */
export function enqueueAtResync(ctx: ControllerContext<WrittenObjects>, key: string): void {
  ctx.enqueue(key, RESYNC_PERIOD_MICROS - (ctx.now % RESYNC_PERIOD_MICROS));
}

export function getClaimRefKey({ spec: { claimRef } }: Volume): string {
  return `${claimRef?.namespace ?? ''}/${claimRef?.name ?? ''}`;
}

function getNewestVersion<O extends Volume | Claim>({ memory }: BinderContext, cached: O): O {
  const lastWritten = memory.get(getObjectKey(cached)) as O | undefined; // the key determines the kind
  return lastWritten &&
    Number(lastWritten.metadata.resourceVersion) > Number(cached.metadata.resourceVersion)
    ? lastWritten
    : cached;
}

export function getVolume(ctx: BinderContext, name = ''): Volume | null {
  const cached = getCached(ctx.caches, 'persistentvolumes', name);
  return cached && getNewestVersion(ctx, cached);
}

export function getClaim(ctx: BinderContext, key: string): Claim | null {
  const cached = getCached(ctx.caches, 'persistentvolumeclaims', key);
  return cached && getNewestVersion(ctx, cached);
}

/** Writes the object if it changed. A rejected write is retried at the next resync. */
export function* updateIfChanged<O extends Volume | Claim>(
  ctx: BinderContext,
  before: O,
  next: O,
  sub?: 'status',
): SyncTask<O> {
  if (isSameJson(before, next)) return before;
  const cache = next.kind === 'PersistentVolume' ? 'persistentvolumes' : 'persistentvolumeclaims';
  const response = yield* callApi(buildUpdateRequest(cache, next, sub));
  if (response.error !== '') enqueueAtResync(ctx, ctx.key);
  const saved = yield* unwrapResponse<O>(response);
  ctx.updateMemory((written) => written.with(getObjectKey(saved), saved));
  return saved;
}

export function hasAnnotation({ metadata }: KubeObject, annotation: string): boolean {
  return metadata.annotations?.[annotation] !== undefined;
}

export interface ClaimSync {
  readonly ctx: BinderContext;
  readonly plugin: VolumePlugin | undefined;
  readonly claim: Claim;
  /** The volume that the claim names, or the best match for it. */
  volume: Volume | null;
}

export interface VolumeSync {
  readonly ctx: BinderContext;
  readonly plugin: VolumePlugin | undefined;
  volume: Volume;
  /** The claim that the volume refers to. */
  claim: Claim | null;
}

/**
 * Prefers volumes with the fewest access modes, so that more capable ones remain for claims that
 * need them (index.go).
 */
export function findBestMatchForClaim(claim: Claim, volumes: readonly Volume[], isDelayed = false) {
  const getAccessModes = ({ spec }: Volume) => [...new Set(spec.accessModes)].sort();
  const candidates = volumes.filter((volume) => hasAccessModes(volume, claim));
  const modeSets = candidates.map(getAccessModes).sort((a, b) => a.length - b.length);
  for (const modes of new Set(modeSets.map(String))) {
    const sameModes = candidates.filter((volume) => String(getAccessModes(volume)) === modes);
    const found = findMatchingVolume(
      claim,
      isDelayed
        ? sameModes.filter((candidate) => isVolumeBoundToClaim(candidate, claim))
        : sameModes,
    );
    if (found !== null) return found;
  }
  return null;
}

export function isBindingDelayed({ ctx, claim }: ClaimSync): boolean {
  const storageClass = getCached(ctx.caches, 'storageclasses', getStorageClassName(claim));
  return storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
}

export function findVolume(sync: ClaimSync): undefined {
  const { ctx, claim } = sync;
  const volumes = listCached(ctx.caches, 'persistentvolumes').map((candidate) =>
    getNewestVersion(ctx, candidate),
  );
  sync.volume = findBestMatchForClaim(claim, volumes, isBindingDelayed(sync));
}

export function getNamedVolume(sync: ClaimSync): undefined {
  sync.volume = getVolume(sync.ctx, sync.claim.spec.volumeName);
}

/** A default class created after the claim applies too. Returns '' if none applies. */
export function getClassToAssign({ ctx, claim }: ClaimSync): string {
  if (getExplicitStorageClass(claim) !== undefined) return '';
  return findDefaultClassName(listCached(ctx.caches, 'storageclasses')) ?? '';
}

/** Clears what the status says about the volume, and keeps the rest (updateClaimStatus). */
function withUnboundPhase(claim: Claim, phase: 'Pending' | 'Lost'): Claim {
  const { conditions } = claim.status ?? {};
  return { ...claim, status: { phase, ...(conditions !== undefined && { conditions }) } };
}

export function* stayPending(ctx: BinderContext, claim: Claim): SyncTask {
  enqueueAtResync(ctx, ctx.key);
  yield* updateIfChanged<Claim>(ctx, claim, withUnboundPhase(claim, 'Pending'), 'status');
}

export function reportWaiting(ctx: BinderContext, claim: Claim): void {
  const { namespace, name } = claim.metadata;
  const names = listCachedInNamespace(ctx.caches, 'pods', namespace)
    .filter((pod) => !pod.spec.nodeName && !isPodTerminal(pod))
    .filter((pod) => getPodClaims(pod).some((claimUse) => claimUse.name === name))
    .map(({ metadata }) => metadata.name);
  const [reason, detail] =
    names.length === 0
      ? ['WaitForFirstConsumer', 'first consumer to be created before binding']
      : [
          'WaitForPodScheduled',
          `${names.length > 1 ? 'pods' : 'pod'} ${names.join(',')} to be scheduled`,
        ];
  ctx.recordEvent(claim, 'Normal', reason, `waiting for ${detail}`);
}

/**
 * Without an in-tree plugin the binder creates no volumes. It annotates the claim with the
 * provisioner that should (provisionClaimOperationExternal).
 */
export function* provisionClaim({ ctx, claim, plugin }: ClaimSync): SyncTask {
  enqueueAtResync(ctx, ctx.key);
  const reportFailure = (reason: string) =>
    ctx.recordEvent(claim, 'Warning', 'ProvisioningFailed', reason);
  const storageClass = getCached(ctx.caches, 'storageclasses', getStorageClassName(claim));
  if (storageClass === null)
    return reportFailure(`storageclass.storage.k8s.io "${getStorageClassName(claim)}" not found`);
  if (storageClass.provisioner === plugin?.name) {
    const annotatedClaim = withAnnotations(claim, {
      'volume.beta.kubernetes.io/storage-provisioner': plugin.name,
    });
    return yield* plugin.provision(
      ctx,
      yield* updateIfChanged(ctx, claim, annotatedClaim),
      storageClass,
    );
  }
  const driver = getCsiDriverName(storageClass);
  if (driver.startsWith('kubernetes.io/'))
    return reportFailure(`no volume plugin matched name: ${driver}`);
  const markedClaim = withAnnotations(claim, {
    'volume.beta.kubernetes.io/storage-provisioner': driver,
    [STORAGE_PROVISIONER_ANNOTATION]: driver,
  });
  ctx.recordEvent(
    yield* updateIfChanged(ctx, claim, markedClaim),
    'Normal',
    'ExternalProvisioning',
    `Waiting for a volume to be created either by the external provisioner '${driver}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
  );
}

/** checkVolumeSatisfyClaim. */
const MISMATCH_MESSAGES: Readonly<Record<Exclude<VolumeMismatch, 'deleting'>, string>> = {
  size: 'requested PV is too small',
  class: 'storageClassName does not match',
  attributes: 'volumeAttributesClassName does not match',
  volumeMode: 'incompatible volumeMode',
  accessModes: 'incompatible accessMode',
};

/** Why the claim cannot have the volume that it names, or null if it can. */
export function findNamedVolumeProblem({
  claim,
  volume,
}: ClaimSync): VolumeMismatch | 'missing' | 'taken' | null {
  if (volume === null) return 'missing';
  if (isVolumeBoundToClaim(volume, claim)) return null;
  return volume.spec.claimRef === undefined ? findVolumeMismatch(volume, claim) : 'taken';
}

export function* reportNamedVolume(sync: ClaimSync): SyncTask {
  const { ctx, claim, volume } = sync;
  const { volumeName: name } = claim.spec;
  const mismatch = findNamedVolumeProblem(sync);
  if (mismatch === null || mismatch === 'missing') return yield* stayPending(ctx, claim);
  if (mismatch !== 'taken') {
    const reason =
      mismatch === 'deleting'
        ? `the volume is marked for deletion "${name}"`
        : MISMATCH_MESSAGES[mismatch];
    ctx.recordEvent(
      claim,
      'Warning',
      'VolumeMismatch',
      `Cannot bind to requested volume "${name}": ${reason}`,
    );
  } else {
    ctx.recordEvent(
      claim,
      'Warning',
      'FailedBinding',
      `volume "${name}" already bound to a different claim.`,
    );
    // The controller cannot have produced this state, so it leaves the claim unchanged.
    if (volume !== null && hasAnnotation(claim, BOUND_BY_CONTROLLER_ANNOTATION)) {
      enqueueAtResync(ctx, ctx.key);
      yield* failSync(
        `invalid binding of claim "${ctx.key}" to volume "${name}": volume already claimed by "${getClaimRefKey(volume)}"`,
      );
    }
  }
  yield* stayPending(ctx, claim);
}

export function* markClaimLost({ ctx, claim, volume }: ClaimSync): SyncTask {
  if (claim.status?.phase === 'Lost') return;
  const lost = yield* updateIfChanged<Claim>(ctx, claim, withUnboundPhase(claim, 'Lost'), 'status');
  const detail = claim.spec.volumeName ? 'its' : 'reference to';
  const [reason, message] =
    volume === null
      ? [
          'ClaimLost',
          `Bound claim has lost ${detail} PersistentVolume. Data on the volume is lost!`,
        ]
      : ['ClaimMisbound', 'Two claims are bound to the same volume, this one is bound incorrectly'];
  ctx.recordEvent(lost, 'Warning', reason, message);
}

export function* bind({ ctx, volume, claim }: ClaimSync): SyncTask {
  assert(volume !== null, 'a claim is bound only to a volume that exists');
  yield* updateVolumePhase(
    ctx,
    yield* updateIfChanged(ctx, volume, bindVolumeToClaim(volume, claim)),
    'Bound',
  );
  const { name: volumeName } = volume.metadata;
  const annotations = {
    [BIND_COMPLETED_ANNOTATION]: 'yes',
    ...(claim.spec.volumeName !== volumeName && { [BOUND_BY_CONTROLLER_ANNOTATION]: 'yes' }),
  };
  const boundClaim = yield* updateIfChanged(
    ctx,
    claim,
    withAnnotations({ ...claim, spec: { ...claim.spec, volumeName } }, annotations),
  );
  const { accessModes = [], capacity = {} } = volume.spec;
  // Once the claim is bound, the resizer owns its capacity.
  const size = boundClaim.status?.phase !== 'Bound' && { capacity };
  const status = { ...boundClaim.status, phase: 'Bound', accessModes, ...size } as const;
  yield* updateIfChanged(ctx, boundClaim, { ...boundClaim, status }, 'status');
}

type Phase = NonNullable<NonNullable<Volume['status']>['phase']>;

export function* updateVolumePhase(
  ctx: BinderContext,
  volume: Volume,
  phase: Phase,
  message = '',
): SyncTask<Volume> {
  if (volume.status?.phase === phase) return volume;
  const status = { phase, ...(message !== '' && { message }) };
  return yield* updateIfChanged(ctx, volume, { ...volume, status }, 'status');
}

/** Has the claim's own sync complete the binding, unless the volume modes differ. */
export function queueClaim({ ctx, volume, claim }: VolumeSync): undefined {
  assert(claim !== null, 'only a claim that exists is queued');
  const { name } = volume.metadata;
  if (claim.spec.volumeMode === volume.spec.volumeMode) {
    ctx.enqueue(getObjectKey(claim));
    return;
  }
  const reportMismatch = (object: KubeObject, detail: string) =>
    ctx.recordEvent(
      object,
      'Warning',
      'VolumeMismatch',
      `Cannot bind PersistentVolume ${detail} due to incompatible volumeMode.`,
    );
  reportMismatch(volume, `to requested PersistentVolumeClaim "${claim.metadata.name}"`);
  reportMismatch(claim, `"${name}" to requested PersistentVolumeClaim`);
  enqueueAtResync(ctx, ctx.key);
}

function isReleased({ status }: Volume): boolean {
  return status?.phase === 'Released' || status?.phase === 'Failed';
}

/** Confirms a missing claim with the server, because stale cache data must not cause data loss. */
export function* findBoundClaim(ctx: BinderContext, volume: Volume): SyncTask<Claim | null> {
  const { uid, namespace, name } = volume.spec.claimRef ?? {};
  const cached = getClaim(ctx, getClaimRefKey(volume));
  if (cached?.metadata.uid === uid) return cached;
  if (isReleased(volume) || !namespace || !name) return null;
  const response = yield* callApi(
    buildGetRequest('persistentvolumeclaims', getClaimRefKey(volume)),
  );
  if (response.code === 404) return null;
  enqueueAtResync(ctx, ctx.key);
  const live = yield* unwrapResponse<Claim>(response);
  return live.metadata.uid === uid ? live : null;
}

/** Unbinds a volume whose claim is bound to another one. A reservation made by a user is kept. */
export function* unbindVolume({ ctx, volume }: VolumeSync): SyncTask {
  const { claimRef: { uid, ...reserved } = {}, ...spec } = volume.spec;
  const { [BOUND_BY_CONTROLLER_ANNOTATION]: mark, ...annotations } =
    volume.metadata.annotations ?? {};
  const unbound =
    mark === undefined
      ? { ...volume, spec: { ...spec, claimRef: reserved } }
      : { ...volume, metadata: { ...volume.metadata, annotations }, spec };
  yield* updateVolumePhase(ctx, yield* updateIfChanged(ctx, volume, unbound), 'Available');
}

/** No other claim can get a released volume, because it still has data. */
export function* releaseVolume(sync: VolumeSync): SyncTask {
  if (!isReleased(sync.volume))
    sync.volume = yield* updateVolumePhase(sync.ctx, sync.volume, 'Released');
}

/** Without a plugin the controller can delete only hostPath volumes under /tmp. */
export function* deleteVolume({ ctx, volume, plugin }: VolumeSync): SyncTask {
  const { metadata, spec, status } = volume;
  if (plugin && spec.gcePersistentDisk && metadata.deletionTimestamp === undefined) {
    enqueueAtResync(ctx, ctx.key);
    const reason = yield* plugin.delete(ctx, volume);
    if (reason !== '' && status?.phase !== 'Failed')
      ctx.recordEvent(
        yield* updateVolumePhase(ctx, volume, 'Failed', reason),
        'Warning',
        'VolumeFailedDelete',
        reason,
      );
    return;
  }
  if (status?.phase === 'Failed') return;
  const provisioner = metadata.annotations?.[PROVISIONED_BY_ANNOTATION];
  const isInTree =
    (spec.hostPath ?? spec.local ?? spec.nfs) &&
    (provisioner?.startsWith('kubernetes.io/') ?? true);
  if (!isInTree || metadata.deletionTimestamp !== undefined) return;
  if (/\/tmp\/.+/.test(spec.hostPath?.path ?? '')) {
    enqueueAtResync(ctx, ctx.key);
    return yield* unwrapResponse(
      yield* callApi({
        method: 'DELETE',
        path: buildApiPath(RESOURCES.persistentvolumes, metadata),
      }),
    );
  }
  const reason = spec.hostPath
    ? `host_path deleter only supports /tmp/.+ but received provided ${spec.hostPath.path}`
    : `error getting deleter volume plugin for volume "${metadata.name}": no ${spec.nfs ? 'deletable ' : ''}volume plugin matched`;
  ctx.recordEvent(
    yield* updateVolumePhase(ctx, volume, 'Failed', reason),
    'Warning',
    'VolumeFailedDelete',
    reason,
  );
}
