import type { CSINode, VolumeAttachment } from '../../../kube/storage';
import { timestamp } from '../../../kube/time';
import { askCloud } from '../../cloud/sim/provider';
import { known } from '../../controllers/sim/machinery/caches';
import {
  ask,
  controller,
  fail,
  must,
  ROUND,
  type Sync,
  type SyncContext,
} from '../../controllers/sim/machinery/syncing';
import { PROVISIONERS } from '../types';
import {
  ATTACHMENTS,
  amending,
  attachmentAt,
  attachmentsOf,
  handleDisk,
  isHeld,
  letGo,
  ONLY_ATTACHMENTS,
  pathTo,
  RETRYING,
} from './disks';

const DRIVER = PROVISIONERS.csi;
/** On an attachment until its disk is off the machine, and on the volume, without which it could not name that disk. */
const FINALIZER = `external-attacher/${DRIVER.replaceAll('.', '-')}`;
/** What the machine is called, for the day when its Node has gone. */
const NODE_ID = 'csi.alpha.kubernetes.io/node-id';
const VOLUME = 'persistentvolume/';
/** Before the name of an attachment whose status is not to be believed. */
const FORCED = 'forced/';

/** Carries out what VolumeAttachments ask of the driver, and knows no pods (external-attacher, csi_handler.go). */
export const attacher = controller<null>({
  name: 'csi-attacher',
  workers: 10,
  ...RETRYING,
  // --reconcile-sync.
  period: 60_000_000,
  memory: null,
  hears: {
    persistentvolumes: ({ object: { metadata } }, desk) => {
      if (metadata.deletionTimestamp) desk.queue(VOLUME + metadata.name);
    },
  },
  reads: ['csinodes'],
  own: ONLY_ATTACHMENTS,
  hearsOwn: ({ type, object, before }, desk) => {
    const { metadata, spec } = object as VolumeAttachment;
    if (type === 'deleted') desk.queue(VOLUME + spec.source.persistentVolumeName);
    // Its own error is no news, or it would never pause (shouldEnqueueVAChange).
    else if (
      before?.metadata.uid !== metadata.uid ||
      before.metadata.deletionTimestamp !== metadata.deletionTimestamp
    )
      desk.queue(metadata.name);
  },
  sync(job) {
    if (job.key === ROUND) return reconcile(job);
    return job.key.startsWith(VOLUME) ? syncVolume(job) : syncAttachment(job);
  },
});

type Job = SyncContext<null>;

/** A disk may have left its machine without anybody's word, as when that was deleted: it is attached again (ReconcileVA). */
function* reconcile(job: Job): Sync {
  const all = [
    ...(job.caches.informers[ATTACHMENTS]?.objects.values() ?? []),
  ] as VolumeAttachment[];
  const believed = all.filter(
    ({ metadata, spec, status }) =>
      spec.attacher === DRIVER && status?.attached && !metadata.deletionTimestamp,
  );
  if (believed.length === 0) return;
  const { error, body: disks } = yield* askCloud('ListVolumes', {});
  for (const { metadata, spec } of error === '' ? believed : []) {
    const volume = known(job.caches, 'persistentvolumes', spec.source.persistentVolumeName ?? '');
    const disk = disks.find(({ name }) => name === volume?.spec.csi?.volumeHandle);
    if (disk?.attachedTo !== metadata.annotations?.[NODE_ID]) job.queue(FORCED + metadata.name);
  }
}

function* syncVolume({ caches, key }: Job): Sync {
  const volume = known(caches, 'persistentvolumes', key.slice(VOLUME.length));
  if (volume?.metadata.deletionTimestamp && attachmentsOf(caches, volume).length === 0)
    yield* letGo(volume, FINALIZER);
}

function* syncAttachment(job: Job): Sync {
  const attachment = attachmentAt(job.caches, job.key.replace(FORCED, ''));
  if (attachment?.spec.attacher !== DRIVER) return;
  const deed = attachment.metadata.deletionTimestamp ? 'detach' : 'attach';
  const isAttached = attachment.status?.attached && !job.key.startsWith(FORCED);
  if (deed === 'attach' ? isAttached : !isHeld(attachment, FINALIZER)) return;
  const message = yield* carryOut(job, attachment, deed);
  const error = message === '' ? null : { time: timestamp(job.epoch, job.now), message };
  const status = {
    ...(error === null && { attached: deed === 'attach' }),
    [`${deed}Error`]: error,
  };
  const body = { metadata: { uid: attachment.metadata.uid }, status };
  yield* must(
    yield* ask({ ...amending(attachment, {}), path: `${pathTo(attachment)}/status`, body }),
  );
  if (error !== null) yield* fail(message);
  if (deed === 'detach') yield* letGo(attachment, FINALIZER);
}

/** Gives the error; '' = it is done. Finalizers come first: whatever is begun has to be undone. */
function* carryOut(
  { caches }: Job,
  attachment: VolumeAttachment,
  deed: 'attach' | 'detach',
): Sync<string> {
  const {
    nodeName,
    source: { persistentVolumeName: name = '' },
  } = attachment.spec;
  const volume = known(caches, 'persistentvolumes', name);
  if (volume === null) return `persistentvolume "${name}" not found`;
  if (!volume.spec.csi) return 'pv spec contained non-csi source that was not migrated';
  const node = known(caches, 'csinodes', nodeName) as CSINode | null;
  const machine =
    node?.spec.drivers?.find((one) => one.name === DRIVER)?.nodeID ??
    attachment.metadata.annotations?.[NODE_ID];
  if (machine === undefined)
    return node
      ? `CSINode ${nodeName} does not contain driver ${DRIVER}`
      : `csinode.storage.k8s.io "${nodeName}" not found`;
  if (deed === 'attach') {
    if (volume.metadata.deletionTimestamp)
      return `PersistentVolume "${name}" is marked for deletion`;
    const finalizers = [FINALIZER];
    if (!isHeld(volume, FINALIZER)) yield* must(yield* ask(amending(volume, { finalizers })));
    if (!isHeld(attachment, FINALIZER))
      yield* must(
        yield* ask(amending(attachment, { finalizers, annotations: { [NODE_ID]: machine } })),
      );
  }
  return yield* handleDisk(deed, volume, machine);
}
