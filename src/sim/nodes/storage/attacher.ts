/** The CSI external-attacher sidecar. */

import { assert } from '../../base/kernel/assert';
import { callCloud } from '../../control-plane/cloud-controller-manager/provider';
import type { CSINode, VolumeAttachment } from '../../kube/api/storage';
import { formatTimestamp } from '../../kube/api/time';
import { PROVISIONERS } from '../../kube/config/storageSpec';
import { getCached } from '../../kube/controller-runtime/caches';
import {
  callApi,
  defineController,
  failSync,
  PERIODIC_KEY,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../kube/controller-runtime/controller';
import { setupReconcile } from '../../kube/controller-runtime/reconcileChart';
import {
  ATTACHMENT_INFORMERS,
  ATTACHMENTS_INFORMER,
  createMetadataPatch,
  getAttachment,
  getStorageObjectPath,
  hasFinalizer,
  listVolumeAttachments,
  removeFinalizer,
  runDiskOperation,
  SIDECAR_RETRY_OPTIONS,
} from './disks';

const CSI_DRIVER = PROVISIONERS.csi;
/**
 * Stays on an attachment until its disk is detached, and on the volume, which is needed to identify
 * that disk.
 */
const ATTACHER_FINALIZER = `external-attacher/${CSI_DRIVER.replaceAll('.', '-')}`;
/** Records the machine's ID in case its Node is deleted. */
const NODE_ID_ANNOTATION = 'csi.alpha.kubernetes.io/node-id';
const VOLUME_KEY_PREFIX = 'persistentvolume/';
/** Marks the key of an attachment whose status must not be trusted. */
const FORCED_KEY_PREFIX = 'forced/';

/**
 * Has the driver carry out VolumeAttachments. It knows nothing about pods (external-attacher,
 * csi_handler.go).
 */
export const attacherController = defineController<null>({
  name: 'csi-attacher',
  workers: 10,
  ...SIDECAR_RETRY_OPTIONS,
  // --reconcile-sync.
  period: 60_000_000,
  memory: null,
  eventHandlers: {
    persistentvolumes: ({ object: { metadata } }, ctx) => {
      if (metadata.deletionTimestamp) ctx.enqueue(VOLUME_KEY_PREFIX + metadata.name);
    },
  },
  readOnlyCaches: ['csinodes'],
  privateInformers: ATTACHMENT_INFORMERS,
  onPrivateChange: ({ type, object, before }, ctx) => {
    const { metadata, spec } = object as VolumeAttachment;
    if (type === 'deleted') ctx.enqueue(VOLUME_KEY_PREFIX + spec.source.persistentVolumeName);
    // Ignore its own error updates, or it would retry without backoff (shouldEnqueueVAChange).
    else if (
      before?.metadata.uid !== metadata.uid ||
      before.metadata.deletionTimestamp !== metadata.deletionTimestamp
    )
      ctx.enqueue(metadata.name);
  },
  sync: (ctx) => attacherChart.run(ctx, ctx),
});

type AttacherContext = SyncContext<null>;

/** The attacher's reconcile (csi_handler.go, SyncNewOrUpdatedVolumeAttachment). */
export const attacherChart = setupReconcile<AttacherContext>().createMachine({
  id: 'attacher',
  controllers: ['csi-attacher'],
  initial: 'takeKey',
  states: {
    takeKey: {
      on: {
        DONE: [
          { guard: 'isPeriodic', target: 'reconcileAttachments' },
          { guard: 'isVolumeKey', target: 'syncVolume' },
          { target: 'getAttachment' },
        ],
      },
    },
    reconcileAttachments: { on: { DONE: 'done' } },
    syncVolume: { on: { DONE: 'done' } },
    getAttachment: {
      on: {
        DONE: [
          { guard: 'isForeign', target: 'done' },
          { guard: 'isUpToDate', target: 'done' },
          { guard: 'isBeingDeleted', target: 'syncDetach' },
          { target: 'syncAttach' },
        ],
      },
    },
    syncAttach: { on: { DONE: 'done' } },
    syncDetach: { on: { DONE: 'removeFinalizer' } },
    removeFinalizer: { on: { DONE: 'done' } },
  },
  steps: {
    reconcileAttachments,
    syncVolume,
    syncAttach: (ctx) => syncAttachment(ctx, 'attach'),
    syncDetach: (ctx) => syncAttachment(ctx, 'detach'),
    removeFinalizer: (ctx) => removeFinalizer(requireAttachment(ctx), ATTACHER_FINALIZER),
  },
  guards: {
    isPeriodic: ({ key }) => ({ answer: key === PERIODIC_KEY }),
    isVolumeKey: ({ key }) => ({ answer: key.startsWith(VOLUME_KEY_PREFIX) }),
    isForeign: (ctx) => {
      const attacher = findAttachment(ctx)?.spec.attacher ?? '';
      return { answer: attacher !== CSI_DRIVER, attacher };
    },
    isUpToDate: (ctx) => {
      const attachment = requireAttachment(ctx);
      const isAttached =
        attachment.status?.attached === true && !ctx.key.startsWith(FORCED_KEY_PREFIX);
      return {
        answer: attachment.metadata.deletionTimestamp
          ? !hasFinalizer(attachment, ATTACHER_FINALIZER)
          : isAttached,
      };
    },
    isBeingDeleted: (ctx) => {
      const { metadata, spec } = requireAttachment(ctx);
      return { answer: Boolean(metadata.deletionTimestamp), node: spec.nodeName };
    },
  },
});

function findAttachment({ caches, key }: AttacherContext): VolumeAttachment | undefined {
  return getAttachment(caches, key.replace(FORCED_KEY_PREFIX, ''));
}

function requireAttachment(ctx: AttacherContext): VolumeAttachment {
  const attachment = findAttachment(ctx);
  assert(attachment !== undefined, 'the reconcile of a missing attachment has ended');
  return attachment;
}

/**
 * Reattaches disks that were detached without notice, for example when their machine was deleted
 * (ReconcileVA).
 */
function* reconcileAttachments(ctx: AttacherContext): SyncTask {
  const attachments = [
    ...(ctx.caches.informers.get(ATTACHMENTS_INFORMER)?.objects.values() ?? []),
  ] as VolumeAttachment[];
  const markedAttached = attachments.filter(
    ({ metadata, spec, status }) =>
      spec.attacher === CSI_DRIVER && status?.attached && !metadata.deletionTimestamp,
  );
  if (markedAttached.length === 0) return;
  const { error, body: disks } = yield* callCloud('ListVolumes', {});
  for (const { metadata, spec } of error === '' ? markedAttached : []) {
    const volume = getCached(
      ctx.caches,
      'persistentvolumes',
      spec.source.persistentVolumeName ?? '',
    );
    const disk = disks.find(({ name }) => name === volume?.spec.csi?.volumeHandle);
    if (disk?.attachedTo !== metadata.annotations?.[NODE_ID_ANNOTATION])
      ctx.enqueue(FORCED_KEY_PREFIX + metadata.name);
  }
}

function* syncVolume({ caches, key }: AttacherContext): SyncTask {
  const volume = getCached(caches, 'persistentvolumes', key.slice(VOLUME_KEY_PREFIX.length));
  if (volume?.metadata.deletionTimestamp && listVolumeAttachments(caches, volume).length === 0)
    yield* removeFinalizer(volume, ATTACHER_FINALIZER);
}

function* syncAttachment(ctx: AttacherContext, operation: 'attach' | 'detach'): SyncTask {
  const attachment = requireAttachment(ctx);
  const message = yield* performOperation(ctx, attachment, operation);
  const error = message === '' ? null : { time: formatTimestamp(ctx.epoch, ctx.now), message };
  const status = {
    ...(error === null && { attached: operation === 'attach' }),
    [`${operation}Error`]: error,
  };
  const body = { metadata: { uid: attachment.metadata.uid }, status };
  yield* unwrapResponse(
    yield* callApi({
      ...createMetadataPatch(attachment, {}),
      path: `${getStorageObjectPath(attachment)}/status`,
      body,
    }),
  );
  if (error !== null) yield* failSync(message);
}

/**
 * Returns the error, or '' on success. Finalizers are added first, so that anything started can be
 * undone.
 */
function* performOperation(
  { caches }: AttacherContext,
  attachment: VolumeAttachment,
  operation: 'attach' | 'detach',
): SyncTask<string> {
  const {
    nodeName,
    source: { persistentVolumeName: name = '' },
  } = attachment.spec;
  const volume = getCached(caches, 'persistentvolumes', name);
  if (volume === null) return `persistentvolume "${name}" not found`;
  if (!volume.spec.csi) return 'pv spec contained non-csi source that was not migrated';
  const csiNode = getCached(caches, 'csinodes', nodeName) as CSINode | null;
  const machine =
    csiNode?.spec.drivers?.find((driver) => driver.name === CSI_DRIVER)?.nodeID ??
    attachment.metadata.annotations?.[NODE_ID_ANNOTATION];
  if (machine === undefined)
    return csiNode
      ? `CSINode ${nodeName} does not contain driver ${CSI_DRIVER}`
      : `csinode.storage.k8s.io "${nodeName}" not found`;
  if (operation === 'attach') {
    if (volume.metadata.deletionTimestamp)
      return `PersistentVolume "${name}" is marked for deletion`;
    const finalizers = [ATTACHER_FINALIZER];
    if (!hasFinalizer(volume, ATTACHER_FINALIZER))
      yield* unwrapResponse(yield* callApi(createMetadataPatch(volume, { finalizers })));
    if (!hasFinalizer(attachment, ATTACHER_FINALIZER))
      yield* unwrapResponse(
        yield* callApi(
          createMetadataPatch(attachment, {
            finalizers,
            annotations: { [NODE_ID_ANNOTATION]: machine },
          }),
        ),
      );
  }
  return yield* runDiskOperation(operation, volume, machine);
}
