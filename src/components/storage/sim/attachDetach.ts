import { sha256Hex } from '../../../kernel/sha256';
import { SortedMap } from '../../../kernel/sortedMap';
import type { Micros } from '../../../kernel/types';
import { keyOf, pathOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import { isSince } from '../../../kube/release';
import {
  type CSIDriver,
  claimsOf,
  diskNameOf,
  type PersistentVolume as Volume,
  type VolumeAttachment,
} from '../../../kube/storage';
import type { Node, Pod } from '../../../kube/types';
import { allKnown, known, knownIn } from '../../controllers/sim/machinery/caches';
import { getting, STRATEGIC } from '../../controllers/sim/machinery/owning';
import { hasEnded, isReady } from '../../controllers/sim/machinery/pods';
import {
  ask,
  controller,
  type Desk,
  must,
  type Sync,
  type SyncContext,
} from '../../controllers/sim/machinery/syncing';
import type { Place, Places } from '../types';
import {
  ATTACHMENTS,
  attachmentAt,
  attachmentsOf,
  DRIVERS,
  handleDisk,
  STORAGE_CACHES,
} from './disks';

/**
 * Of kube-controller-manager: a disk is to be on the nodes of the pods that claim it, and on no others
 * (pkg/controller/volume/attachdetach). Keys are disks as nodes name them. The original compares everything ten times
 * in a second; this one looks when something has changed, or a wait is over.
 */
export const attachDetachOf = (hasInTree: boolean) =>
  controller<Places>({
    name: 'persistentvolume-attach-detach-controller',
    account: 'attachdetach-controller',
    signs: 'attachdetach-controller',
    workers: 10,
    retries: Number.POSITIVE_INFINITY,
    limiter: { type: 'itemExponential', base: 100_000, max: 5_000_000 },
    memory: SortedMap.of(),
    hears: {
      pods: ({ object, before }, desk) => {
        for (const pod of [object, before])
          if (pod?.spec.nodeName)
            for (const { key } of claimsOf(pod))
              queueVolume(desk, known(desk.caches, 'persistentvolumeclaims', key)?.spec.volumeName);
      },
      persistentvolumeclaims: ({ object }, desk) => queueVolume(desk, object.spec.volumeName),
      persistentvolumes: ({ object }, desk) => {
        if (diskNameOf(object) !== '') desk.queue(diskNameOf(object));
      },
      nodes: hearNode,
    },
    own: STORAGE_CACHES,
    hearsOwn: ({ informer, object }, desk) => {
      if (informer === ATTACHMENTS)
        queueVolume(desk, (object as VolumeAttachment).spec.source.persistentVolumeName);
      if (informer === DRIVERS) for (const key of desk.memory.keys()) desk.queue(key);
    },
    sync: (job) => sync(job, hasInTree),
  });

/** ReconcilerMaxWaitForUnmountDuration. */
const UNMOUNTING: Micros = 360_000_000;
/** pkg/volume/csi, csiTimeout. */
const ANSWERING: Micros = 120_000_000;
/** pkg/util/goroutinemap/exponentialbackoff. */
const BACKOFF = { first: 500_000, most: 122_000_000 };

const NOWHERE: Place = {
  is: 'absent',
  doing: null,
  until: 0,
  failed: null,
  unwantedSince: null,
  isMounted: false,
  isRefusalTold: false,
};

function queueVolume(desk: Desk<Places>, name = ''): void {
  const volume = known(desk.caches, 'persistentvolumes', name);
  if (volume !== null && diskNameOf(volume) !== '') desk.queue(diskNameOf(volume));
}

function hearNode({ type, object }: Change<Node>, desk: Desk<Places>): void {
  for (const [key, { nodes }] of desk.memory)
    if (type === 'added' || nodes.has(object.metadata.name)) desk.queue(key);
}

/** One disk during a sync. */
interface Work {
  readonly job: SyncContext<Places>;
  readonly volume: Volume;
  /** The desired state of the world, and the actual one. */
  readonly pods: readonly Pod[];
  nodes: SortedMap<Place>;
}

function placeOf({ nodes }: Work, node: string): Place {
  return nodes.get(node) ?? NOWHERE;
}

function mark(work: Work, node: string, change: Partial<Place> | null): void {
  work.nodes =
    change === null
      ? work.nodes.without(node)
      : work.nodes.with(node, { ...placeOf(work, node), ...change });
  const { job, volume, nodes } = work;
  job.remember((places) => places.with(job.key, { volume, nodes }));
}

function podsOn({ pods }: Work, node: string): Pod[] {
  return pods.filter(({ spec }) => spec.nodeName === node);
}

function* sync(job: SyncContext<Places>, hasInTree: boolean): Sync {
  const volumes = allKnown(job.caches, 'persistentvolumes').filter(
    (one) => diskNameOf(one) === job.key,
  );
  const kept = job.memory.get(job.key);
  const volume = volumes[0] ?? kept?.volume;
  if (volume === undefined || (!volume.spec.csi && !hasInTree)) return;
  const nodes = kept?.nodes ?? recover(job, volume);
  job.remember((places) =>
    volumes.length + nodes.size === 0
      ? places.without(job.key)
      : places.with(job.key, { volume, nodes }),
  );
  const work: Work = {
    job,
    volume,
    nodes,
    pods: volumes.flatMap((one) => usersOf(job, one, nodes)),
  };
  const wanted = new Set(work.pods.map(({ spec }) => spec.nodeName ?? ''));
  for (const node of nodes.keys()) observe(work, node, wanted.has(node));
  // Detaching comes first: it may make room.
  for (const node of nodes.keys()) if (!wanted.has(node)) yield* detach(work, node);
  for (const node of wanted) yield* attach(work, node);
}

/** A new leader has only what the old one wrote down, and counts its minutes anew (populateActualStateOfWorld). */
function recover({ caches, key }: SyncContext<Places>, volume: Volume): SortedMap<Place> {
  let nodes = SortedMap.of<Place>();
  for (const { spec } of attachmentsOf(caches, volume))
    nodes = nodes.with(spec.nodeName, { ...NOWHERE, is: 'uncertain' });
  for (const node of allKnown(caches, 'nodes'))
    if (isListed(node, key)) nodes = nodes.with(node.metadata.name, { ...NOWHERE, is: 'attached' });
  return nodes;
}

function isListed(node: Node | null, key: string): boolean {
  return node?.status.volumesAttached?.some(({ name }) => name === key) ?? false;
}

function usersOf(
  { caches }: SyncContext<Places>,
  { metadata, spec }: Volume,
  places: SortedMap<Place>,
): Pod[] {
  const { namespace, name, uid } = spec.claimRef ?? {};
  const claim = known(caches, 'persistentvolumeclaims', `${namespace}/${name}`);
  const driver = caches.informers[DRIVERS]?.objects.get(spec.csi?.driver ?? '') as
    | CSIDriver
    | undefined;
  if (claim?.status?.phase !== 'Bound' || driver?.spec.attachRequired === false) return [];
  if (claim.metadata.uid !== uid || claim.spec.volumeName !== metadata.name) return [];
  // A deleted Node stays among the managed as long as a pod wants a disk there (desiredStateOfWorld.DeleteNode).
  const isManaged = (node = '') =>
    places.get(node)?.unwantedSince === null ||
    known(caches, 'nodes', node)?.metadata.annotations?.[
      'volumes.kubernetes.io/controller-managed-attach-detach'
    ] !== undefined;
  return knownIn(caches, 'pods', namespace).filter(
    (pod) =>
      claimsOf(pod).some(({ key }) => key === keyOf(claim)) &&
      isManaged(pod.spec.nodeName) &&
      !isTerminated(pod),
  );
}

/** On a silent node a deleted pod is still said to run, and so keeps its disk for ever (IsPodTerminated). */
function isTerminated(pod: Pod): boolean {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const runs = [...initContainerStatuses, ...containerStatuses].some(({ state }) => state.running);
  return hasEnded(pod) || (pod.metadata.deletionTimestamp !== undefined && !runs);
}

/** getAttachmentName. */
function attachmentName({ spec: { csi } }: Volume, node: string): string {
  return `csi-${sha256Hex(`${csi?.volumeHandle}${csi?.driver}${node}`)}`;
}

/** What kubelet and attacher have said since. Of a Node that has gone, its last word holds. */
function observe(work: Work, node: string, isWanted: boolean): void {
  const { job, volume } = work;
  const { is, doing, until, unwantedSince } = placeOf(work, node);
  const status = known(job.caches, 'nodes', node)?.status;
  mark(work, node, {
    unwantedSince: isWanted ? null : (unwantedSince ?? job.now),
    ...(status && { isMounted: status.volumesInUse?.includes(job.key) ?? false }),
  });
  const { csi } = volume.spec;
  if (csi === undefined) return;
  const attachment = attachmentAt(job.caches, attachmentName(volume, node));
  if (doing === null) {
    // Somebody has deleted it by hand (VerifyVolumesAreAttached).
    if (is === 'attached' && !attachment?.status?.attached) mark(work, node, { is: 'uncertain' });
    return;
  }
  const answer = answerIn(attachment, doing);
  if (answer !== undefined) conclude(work, node, doing, answer);
  else if (job.now < until) job.queue(job.key, until - job.now);
  else
    conclude(
      work,
      node,
      doing,
      `timed out waiting for external-attacher of ${csi.driver} CSI driver to ${doing} volume ${csi.volumeHandle}`,
    );
}

type Deed = NonNullable<Place['doing']>;

/** '' = it is done; undefined = no word yet (verifyAttachmentStatus, verifyDetachmentStatus). */
function answerIn(attachment: VolumeAttachment | undefined, deed: Deed): string | undefined {
  if (deed === 'detach') return attachment ? attachment.status?.detachError?.message : '';
  if (attachment?.metadata.deletionTimestamp) return 'volume attachment is being deleted';
  return attachment?.status?.attached ? '' : attachment?.status?.attachError?.message;
}

function conclude(work: Work, node: string, deed: Deed, error: string): void {
  const { job } = work;
  const { name } = work.volume.metadata;
  if (error === '') {
    mark(work, node, { is: deed === 'attach' ? 'attached' : 'absent', doing: null, failed: null });
    job.note(`${deed}ed`, { volume: name, node });
  } else {
    const { failed } = placeOf(work, node);
    const wait =
      failed?.operation === deed ? Math.min(failed.wait * 2, BACKOFF.most) : BACKOFF.first;
    mark(work, node, {
      is: 'uncertain',
      doing: null,
      until: job.now + wait,
      failed: { operation: deed, wait },
    });
    job.queue(job.key, wait);
  }
  for (const pod of deed === 'attach' ? podsOn(work, node) : [])
    if (error === '')
      job.report(
        pod,
        'Normal',
        'SuccessfulAttachVolume',
        `AttachVolume.Attach succeeded for volume "${name}" `,
      );
    else
      job.report(
        pod,
        'Warning',
        'FailedAttachVolume',
        `AttachVolume.Attach failed for volume "${name}" : ${error}`,
      );
}

/** IsMultiAttachAllowed. */
function isShared({ spec }: Volume): boolean {
  return spec.accessModes?.some((mode) => mode.endsWith('Many')) ?? true;
}

/** One operation at a time for a disk, or for each node of a shared one; what has failed waits (nestedpendingoperations). */
function mayBegin(work: Work, node: string, deed: Deed): boolean {
  const { job, volume, nodes } = work;
  const place = placeOf(work, node);
  if ((isShared(volume) ? [place] : [...nodes.values()]).some(({ doing }) => doing)) return false;
  if (place.failed?.operation !== deed || job.now >= place.until) return true;
  job.queue(job.key, place.until - job.now);
  return false;
}

function* detach(work: Work, node: string): Sync {
  const { job, volume } = work;
  const { is, doing, isMounted, unwantedSince } = placeOf(work, node);
  if (is === 'absent' && doing === null) return mark(work, node, null);
  if (!mayBegin(work, node, 'detach')) return;
  const cached = known(job.caches, 'nodes', node);
  const left = (unwantedSince ?? job.now) + UNMOUNTING - job.now;
  const isHealthy = cached !== null && isReady(cached) && isSince(job.release, 25);
  const isOut =
    isSince(job.release, 26) &&
    cached?.spec.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service');
  const isForced =
    isOut || (left <= 0 && !isHealthy && !job.flags['disable-force-detach-on-timeout']);
  if (left > 0 && isMounted && !isForced) job.queue(job.key, left);
  if (isMounted && !isForced) return;
  // No disk is pulled on the word of a cache (verifyVolumeIsSafeToDetach).
  const live = yield* list(job, node, null);
  if (live?.status.volumesInUse?.includes(job.key) && !isForced) return;
  if (isMounted)
    job.note('forceDetach', {
      volume: volume.metadata.name,
      node,
      why: isOut ? 'out-of-service' : 'timeout',
    });
  yield* operate(work, node, 'detach');
}

function* attach(work: Work, node: string): Sync {
  const { job, volume } = work;
  if (placeOf(work, node).is !== 'attached' && mayBegin(work, node, 'attach')) {
    const holders = [...work.nodes].flatMap(([name, { is }]) => (is === 'attached' ? name : []));
    if (holders.length > 0 && !isShared(volume)) refuse(work, node, holders);
    else yield* operate(work, node, 'attach');
  }
  const { is, doing } = placeOf(work, node);
  // A detaching that has begun goes to its end, even if a pod has come back.
  const isThere = is === 'attached' && doing === null;
  const disk = volume.spec.gcePersistentDisk;
  const device = disk ? `/dev/disk/by-id/google-${disk.pdName}` : '';
  if (isThere !== isListed(known(job.caches, 'nodes', node), job.key))
    yield* list(job, node, isThere ? device : null);
}

/** Said once (reportMultiAttachError). */
function refuse(work: Work, node: string, holders: readonly string[]): void {
  if (placeOf(work, node).isRefusalTold) return;
  mark(work, node, { isRefusalTold: true });
  const { name } = work.volume.metadata;
  const users = holders.flatMap((one) => podsOn(work, one)).map(({ metadata }) => metadata);
  work.job.note('multiAttach', { volume: name, node, holder: holders.join() });
  for (const pod of podsOn(work, node)) {
    const near = users.filter(({ namespace }) => namespace === pod.metadata.namespace);
    const far = users.length - near.length;
    const who = [
      near.length > 0 && `pod(s) ${near.map((one) => one.name).join(', ')}`,
      far > 0 && `${far} pod(s) in different namespaces`,
    ]
      .filter(Boolean)
      .join(' and ');
    const why = who
      ? `used by ${who}`
      : "exclusively attached to one node and can't be attached to another";
    work.job.report(
      pod,
      'Warning',
      'FailedAttachVolume',
      `Multi-Attach error for volume "${name}" Volume is already ${why}`,
    );
  }
}

/** Here then and now part: an in-tree plugin calls the cloud; the CSI plugin writes its wish down, and waits. */
function* operate(work: Work, node: string, deed: Deed): Sync {
  const { job, volume } = work;
  const { csi } = volume.spec;
  mark(work, node, { doing: deed, until: job.now + ANSWERING });
  job.note(`${deed}ing`, { volume: volume.metadata.name, node });
  job.queue(job.key);
  if (csi === undefined) return conclude(work, node, deed, yield* handleDisk(deed, volume, node));
  const name = attachmentName(volume, node);
  const at = STORAGE_CACHES[ATTACHMENTS];
  const spec = {
    attacher: csi.driver,
    nodeName: node,
    source: { persistentVolumeName: volume.metadata.name },
  };
  const body = { apiVersion: at.apiVersion, kind: 'VolumeAttachment', metadata: { name }, spec };
  if (deed === 'attach' && attachmentAt(job.caches, name)) return;
  const { code, error } = yield* ask(
    deed === 'attach'
      ? { method: 'POST', path: pathOf(at), body }
      : { method: 'DELETE', path: pathOf(at, { name }) },
  );
  if (error === '' || code === (deed === 'attach' ? 409 : 404)) return;
  const what =
    deed === 'attach'
      ? 'attacher.Attach failed'
      : `detacher.Detach failed to delete VolumeAttachment [${name}]`;
  conclude(work, node, deed, `kubernetes.io/csi: ${what}: ${error}`);
}

/** Tells the kubelet that it may mount the disk, or with null that it may not any more. Gives the node as it is then. */
function* list(
  { key }: SyncContext<Places>,
  name: string,
  devicePath: string | null,
): Sync<Node | null> {
  const read = getting('nodes', name);
  const answer = yield* ask(read);
  if (answer.code === 404) return null;
  const node = yield* must<Node>(answer);
  if (isListed(node, key) === (devicePath !== null)) return node;
  const all = (node.status.volumesAttached ?? []).filter((one) => one.name !== key);
  if (devicePath !== null) all.push({ name: key, devicePath });
  // The list is written as a whole, and another worker may be at it for another disk.
  const { resourceVersion } = node.metadata;
  const body = {
    metadata: { resourceVersion },
    status: { volumesAttached: all.length > 0 ? all : null },
  };
  return yield* must<Node>(
    yield* ask({ method: 'PATCH', path: `${read.path}/status`, headers: STRATEGIC, body }),
  );
}
