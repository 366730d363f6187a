import type { CSINode, VolumeAttachment } from '../../../kube/storage';
import { timestamp } from '../../../kube/time';
import { known } from '../../controllers/sim/machinery/caches';
import {
  ask,
  controller,
  fail,
  must,
  type Sync,
  type SyncContext,
} from '../../controllers/sim/machinery/syncing';
import { PROVISIONERS } from '../types';
import {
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

/** Carries out what VolumeAttachments ask of the driver, and knows no pods (external-attacher, csi_handler.go). */
export const attacher = controller<null>({
  name: 'csi-attacher',
  workers: 10,
  ...RETRYING,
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
  sync: (job) => (job.key.startsWith(VOLUME) ? syncVolume(job) : syncAttachment(job)),
});

type Job = SyncContext<null>;

function* syncVolume({ caches, key }: Job): Sync {
  const volume = known(caches, 'persistentvolumes', key.slice(VOLUME.length));
  if (volume?.metadata.deletionTimestamp && attachmentsOf(caches, volume).length === 0)
    yield* letGo(volume, FINALIZER);
}

function* syncAttachment(job: Job): Sync {
  const attachment = attachmentAt(job.caches, job.key);
  if (attachment?.spec.attacher !== DRIVER) return;
  const deed = attachment.metadata.deletionTimestamp ? 'detach' : 'attach';
  if (deed === 'attach' ? attachment.status?.attached : !isHeld(attachment, FINALIZER)) return;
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
