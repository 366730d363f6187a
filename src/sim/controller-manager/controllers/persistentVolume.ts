import { isSameJson } from '../../kernel/json';
import { SortedMap } from '../../kernel/sortedMap';
import { buildApiPath, getObjectKey } from '../../kube/api';
import type { InformerChange } from '../../kube/client/informer';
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
  SELECTED_NODE_ANNOTATION,
  STORAGE_PROVISIONER_ANNOTATION,
  type StorageClass,
  type PersistentVolume as Volume,
  type VolumeMismatch,
  withAnnotations,
} from '../../kube/storage';
import type { KubeObject } from '../../kube/types';
import { getCached, listCached, listCachedInNamespace, RESOURCES } from '../runtime/caches';
import {
  type Controller,
  type ControllerContext,
  callApi,
  defineController,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../runtime/controller';
import { buildGetRequest, buildUpdateRequest } from '../runtime/controllerRef';
import { isPodTerminal } from '../runtime/pods';

/**
 * Binds claims and volumes in four writes, and can resume from stored state after any of them
 * (pkg/controller/volume/persistentvolume). Keys with a namespace are claims.
 */
export const volumeBinder = defineController<WrittenObjects>({
  name: 'persistentvolume-binder-controller',
  account: 'persistent-volume-binder',
  eventSource: 'persistentvolume-controller',
  workers: 1,
  retries: 0,
  memory: SortedMap.of(),
  eventHandlers: { persistentvolumes: onVolumeChange, persistentvolumeclaims: onClaimChange },
  readOnlyCaches: ['storageclasses', 'pods'],
  sync: syncKey,
});

/** An in-tree volume plugin: vendor code inside the controller manager, as before CSI. */
export interface VolumePlugin {
  readonly name: string;
  provision(ctx: BinderContext, claim: Claim, storageClass: StorageClass): SyncTask;
  /** Returns the reason why the volume failed, or ''. */
  delete(ctx: BinderContext, volume: Volume): SyncTask<string>;
}

export function createBinderWithPlugin(plugin: VolumePlugin): Controller {
  const readOnlyCaches = [...(volumeBinder.readOnlyCaches ?? []), 'nodes'] as const;
  return {
    ...volumeBinder,
    readOnlyCaches,
    sync: (ctx) => syncKey(ctx as BinderContext, plugin),
  }; // the context's memory is the binder's
}

/**
 * The objects that the binder wrote last, which the caches may not have yet. Without them two
 * claims could get the same volume.
 */
type WrittenObjects = SortedMap<Volume | Claim>;
type BinderContext = SyncContext<WrittenObjects>;

/** --pvclaimbinder-sync-period. */
const RESYNC_PERIOD_MICROS = 15_000_000;

/**
 * Upstream resyncs every object in each period. Here only keys whose result may change are queued
 * for the next period.
 */
function enqueueAtResync(ctx: ControllerContext<WrittenObjects>, key: string): void {
  ctx.enqueue(key, RESYNC_PERIOD_MICROS - (ctx.now % RESYNC_PERIOD_MICROS));
}

function onObjectChange(
  { type, object }: InformerChange,
  ctx: ControllerContext<WrittenObjects>,
  counterparts: readonly KubeObject[],
) {
  if (type === 'deleted') ctx.updateMemory((written) => written.without(getObjectKey(object)));
  else ctx.enqueue(getObjectKey(object));
  for (const key of counterparts.map(getObjectKey))
    if (type === 'deleted') ctx.enqueue(key);
    else enqueueAtResync(ctx, key);
}

function onVolumeChange(
  change: InformerChange<Volume>,
  ctx: ControllerContext<WrittenObjects>,
): void {
  const claims = listCached(ctx.caches, 'persistentvolumeclaims');
  onObjectChange(
    change,
    ctx,
    claims.filter(({ spec }) => spec.volumeName === change.object.metadata.name),
  );
}

function onClaimChange(
  change: InformerChange<Claim>,
  ctx: ControllerContext<WrittenObjects>,
): void {
  const volumes = listCached(ctx.caches, 'persistentvolumes');
  onObjectChange(
    change,
    ctx,
    volumes.filter((volume) => getClaimRefKey(volume) === getObjectKey(change.object)),
  );
}

function getClaimRefKey({ spec: { claimRef } }: Volume): string {
  return `${claimRef?.namespace ?? ''}/${claimRef?.name ?? ''}`;
}

function getNewestVersion<O extends Volume | Claim>({ memory }: BinderContext, cached: O): O {
  const lastWritten = memory.get(getObjectKey(cached)) as O | undefined; // the key determines the kind
  return lastWritten &&
    Number(lastWritten.metadata.resourceVersion) > Number(cached.metadata.resourceVersion)
    ? lastWritten
    : cached;
}

function getVolume(ctx: BinderContext, name = ''): Volume | null {
  const cached = getCached(ctx.caches, 'persistentvolumes', name);
  return cached && getNewestVersion(ctx, cached);
}

function getClaim(ctx: BinderContext, key: string): Claim | null {
  const cached = getCached(ctx.caches, 'persistentvolumeclaims', key);
  return cached && getNewestVersion(ctx, cached);
}

/** Writes the object if it changed. A rejected write is retried at the next resync. */
function* updateIfChanged<O extends Volume | Claim>(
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

function hasAnnotation({ metadata }: KubeObject, annotation: string): boolean {
  return metadata.annotations?.[annotation] !== undefined;
}

function* syncKey(ctx: BinderContext, plugin?: VolumePlugin): SyncTask {
  const [volume, claim] = [getVolume(ctx, ctx.key), getClaim(ctx, ctx.key)];
  if (volume !== null) yield* syncVolume(ctx, volume, plugin);
  if (claim === null) return;
  if (hasAnnotation(claim, BIND_COMPLETED_ANNOTATION)) yield* syncBoundClaim(ctx, claim);
  else if (claim.spec.volumeName) yield* bindToNamedVolume(ctx, claim);
  else yield* syncUnboundClaim(ctx, claim, plugin);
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

function* syncUnboundClaim(ctx: BinderContext, claim: Claim, plugin?: VolumePlugin): SyncTask {
  const { caches } = ctx;
  const isDelayed =
    getCached(caches, 'storageclasses', getStorageClassName(claim))?.volumeBindingMode ===
    'WaitForFirstConsumer';
  const volumes = listCached(caches, 'persistentvolumes').map((candidate) =>
    getNewestVersion(ctx, candidate),
  );
  const volume = findBestMatchForClaim(claim, volumes, isDelayed);
  if (volume !== null) return yield* bind(ctx, volume, claim);
  // A default class created after the claim applies too.
  const storageClassName = findDefaultClassName(listCached(caches, 'storageclasses'));
  if (getExplicitStorageClass(claim) === undefined && storageClassName !== undefined) {
    yield* updateIfChanged(ctx, claim, { ...claim, spec: { ...claim.spec, storageClassName } });
    return;
  }
  if (isDelayed && !hasAnnotation(claim, SELECTED_NODE_ANNOTATION)) reportWaiting(ctx, claim);
  else if (getStorageClassName(claim) !== '') return yield* provisionClaim(ctx, claim, plugin);
  else {
    const message = 'no persistent volumes available for this claim and no storage class is set';
    ctx.recordEvent(claim, 'Normal', 'FailedBinding', message);
  }
  yield* stayPending(ctx, claim);
}

function* stayPending(ctx: BinderContext, claim: Claim): SyncTask {
  enqueueAtResync(ctx, ctx.key);
  yield* updateIfChanged<Claim>(ctx, claim, { ...claim, status: { phase: 'Pending' } }, 'status');
}

function reportWaiting(ctx: BinderContext, claim: Claim): void {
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
function* provisionClaim(ctx: BinderContext, claim: Claim, plugin?: VolumePlugin): SyncTask {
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

/** Binds a claim that names its volume. */
function* bindToNamedVolume(ctx: BinderContext, claim: Claim): SyncTask {
  const { volumeName: name } = claim.spec;
  const volume = getVolume(ctx, name);
  if (volume === null) return yield* stayPending(ctx, claim);
  if (isVolumeBoundToClaim(volume, claim)) return yield* bind(ctx, volume, claim);
  if (volume.spec.claimRef === undefined) {
    const mismatch = findVolumeMismatch(volume, claim);
    if (mismatch === null) return yield* bind(ctx, volume, claim);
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
    if (hasAnnotation(claim, BOUND_BY_CONTROLLER_ANNOTATION)) return enqueueAtResync(ctx, ctx.key);
  }
  yield* stayPending(ctx, claim);
}

function* syncBoundClaim(ctx: BinderContext, claim: Claim): SyncTask {
  const volume = getVolume(ctx, claim.spec.volumeName);
  const owner = volume?.spec.claimRef;
  if (volume !== null && (owner === undefined || owner.uid === claim.metadata.uid))
    return yield* bind(ctx, volume, claim);
  if (claim.status?.phase === 'Lost') return;
  const lost = yield* updateIfChanged<Claim>(
    ctx,
    claim,
    { ...claim, status: { phase: 'Lost' } },
    'status',
  );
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

function* bind(ctx: BinderContext, volume: Volume, claim: Claim): SyncTask {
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

function* updateVolumePhase(
  ctx: BinderContext,
  volume: Volume,
  phase: Phase,
  message = '',
): SyncTask<Volume> {
  if (volume.status?.phase === phase) return volume;
  const status = { phase, ...(message !== '' && { message }) };
  return yield* updateIfChanged(ctx, volume, { ...volume, status }, 'status');
}

function* syncVolume(ctx: BinderContext, volume: Volume, plugin?: VolumePlugin): SyncTask<unknown> {
  const { claimRef, volumeMode, persistentVolumeReclaimPolicy: policy } = volume.spec;
  const { name } = volume.metadata;
  // A claimRef without a UID only reserves the volume.
  if (!claimRef?.uid) return yield* updateVolumePhase(ctx, volume, 'Available');
  const claim = yield* findBoundClaim(ctx, volume);
  if (claim === null) return yield* reclaimVolume(ctx, volume, plugin);
  if (claim.spec.volumeName === name) return yield* updateVolumePhase(ctx, volume, 'Bound');
  if (claim.spec.volumeName)
    return yield* (
      hasAnnotation(volume, PROVISIONED_BY_ANNOTATION) && policy === 'Delete'
        ? reclaimVolume
        : unbindVolume
    )(ctx, volume, plugin);
  if (claim.spec.volumeMode === volumeMode) return ctx.enqueue(getObjectKey(claim));
  const reportMismatch = (object: KubeObject, detail: string) =>
    ctx.recordEvent(
      object,
      'Warning',
      'VolumeMismatch',
      `Cannot bind PersistentVolume ${detail} due to incompatible volumeMode.`,
    );
  reportMismatch(volume, `to requested PersistentVolumeClaim "${claim.metadata.name}"`);
  reportMismatch(claim, `"${name}" to requested PersistentVolumeClaim`);
  return enqueueAtResync(ctx, ctx.key);
}

function isReleased({ status }: Volume): boolean {
  return status?.phase === 'Released' || status?.phase === 'Failed';
}

/** Confirms a missing claim with the server, because stale cache data must not cause data loss. */
function* findBoundClaim(ctx: BinderContext, volume: Volume): SyncTask<Claim | null> {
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
function* unbindVolume(ctx: BinderContext, volume: Volume): SyncTask {
  const { claimRef: { uid, ...reserved } = {}, ...spec } = volume.spec;
  const { [BOUND_BY_CONTROLLER_ANNOTATION]: mark, ...annotations } =
    volume.metadata.annotations ?? {};
  const unbound =
    mark === undefined
      ? { ...volume, spec: { ...spec, claimRef: reserved } }
      : { ...volume, metadata: { ...volume.metadata, annotations }, spec };
  yield* updateVolumePhase(ctx, yield* updateIfChanged(ctx, volume, unbound), 'Available');
}

/**
 * Releases a volume, which no other claim can get because it still has data. Without a plugin the
 * controller can delete only hostPath volumes under /tmp.
 */
function* reclaimVolume(ctx: BinderContext, original: Volume, plugin?: VolumePlugin): SyncTask {
  const volume = isReleased(original)
    ? original
    : yield* updateVolumePhase(ctx, original, 'Released');
  const { metadata, spec, status } = volume;
  if (spec.persistentVolumeReclaimPolicy !== 'Delete') return;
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
