import { keyOf } from '../../kube/api';
import {
  type PersistentVolumeClaim as Claim,
  claimsOf,
  classOf,
  diskNameOf,
  driverOf,
  isMeantFor,
  mismatchOf,
  PROTECTIONS,
  SELECTED_NODE,
  type StorageClass,
  type Unfit,
  unfitOf,
  type PersistentVolume as Volume,
  type VolumeAttachment,
} from '../../kube/storage';
import { sinceStart } from '../../kube/time';
import type { KubeEvent, KubeObject, Node, Pod, StatefulSet } from '../../kube/types';
import type { Moment } from '../contract';
import { hasEnded, isReady } from '../controllers/sim/pods';
import { idOf, ordinalsOf, plainly } from '../controllers/views/ownerChain';
import { gistOf } from '../controllers/views/shortfall';
import { isLeftOut, type Run, runAt } from '../controllers/views/workloads';
import type { Manifest } from '../kubectl/types';
import type { KubeletState } from '../kubelet/types';

/** What the figure `disks` draws and the cards of its things begin with, as it stands in etcd. */
export interface DisksView {
  readonly kind: 'disks';
  /** The first StatefulSet that makes claims. */
  readonly set: Thing | null;
  readonly rows: readonly DiskRow[];
}

/** One for each claim that exists or is named, and for each volume that has none. */
export interface DiskRow {
  readonly key: string;
  readonly pods: readonly Thing[];
  readonly claims: readonly Thing[];
  readonly volumes: readonly Thing[];
  /** Attachments, named as their nodes; the nodes themselves where a volume needs none. */
  readonly nodes: readonly Thing[];
  /** A volume that its claim would take. */
  readonly remedy?: Manifest;
}

export interface Thing extends Finding {
  readonly id: string;
  readonly name: string;
  /** As kubectl prints it; '' = the object does not exist. */
  readonly status: string;
  readonly isReady?: boolean;
  /** Of a node: its machine has no power or is gone, or only its kubelet is not heard. Of a volume: see `isFresh`. */
  readonly news?: 'off' | 'silent' | 'fresh';
  /** Whole seconds since it was made, and since it was deleted. */
  readonly age: number;
  readonly deletedFor?: number;
  readonly holds: readonly Hold[];
}

interface Finding {
  readonly cause: (typeof CALM)[number] | Trouble;
  /** Whom the cause names. */
  readonly by?: string | undefined;
  /** Verbatim. */
  readonly said?: string | undefined;
  /** Whose turn it is, if that one does not run. */
  readonly absent?: string;
  /** How many volumes a claim passes by, for each reason. */
  readonly passed?: Partial<Record<Unfit, number>>;
  /** It is worth a line under its row. */
  readonly isTrouble?: boolean;
}

export interface Hold {
  readonly finalizer: string;
  readonly until: 'unused' | 'unbound' | 'unattached' | 'detached' | 'destroyed' | 'removed';
  /** Who is still in the way. */
  readonly by: string;
  /** The controller that would let go, if that does not run. */
  readonly absent: string;
}

/** In order, about to be, or the mere consequence of a neighbour's trouble. */
const CALM = [
  'set',
  'unborn',
  'uses',
  'ending',
  'ended',
  'awaitsClaim',
  'awaitsNode',
  'awaitsDisk',
  'starting',
  'bound',
  'kept',
  'free',
  'reserved',
  'retains',
  'deletes',
  'attaching',
  'attached',
  'detaching',
  'direct',
  'listed',
] as const;

type Trouble =
  | 'unplaced'
  | 'elsewhere'
  | 'unmounted'
  | 'missing'
  | 'lost'
  | 'off'
  | 'named'
  | 'found'
  | 'consumer'
  | 'noClass'
  | 'noVolume'
  | 'ordered'
  | 'declined'
  | 'released'
  | 'doomed'
  | 'failed'
  | 'attachFails'
  | 'detachFails'
  | 'stranded';

/** Of the pods that a StatefulSet has yet to make. */
const FORESEEN = 3;
/** Seconds for which a disk is called new. */
const FRESH = 300;

export function disksAt(moment: Moment): DisksView | null {
  const run = runAt(moment);
  const all = <O extends KubeObject>(kind: O['kind']) =>
    run.objects.filter((one): one is O => one.kind === kind);
  const volumes = all<Volume>('PersistentVolume');
  const attachments = all<VolumeAttachment>('VolumeAttachment');
  const users = new Map(all('PersistentVolumeClaim').map((one) => [keyOf(one), [] as Pod[]]));
  for (const pod of all<Pod>('Pod'))
    for (const key of new Set(claimsOf(pod).map((use) => use.key)))
      users.set(key, [...(users.get(key) ?? []), pod]);
  const spare = new Set(volumes);
  const stock = { run, volumes, attachments, nodes: all<Node>('Node') };
  const claimed = [...users].map(([key, pods]) => {
    const claim = run.get<Claim>(`persistentvolumeclaim/${key}`);
    const volume = volumes.find(
      (one) =>
        claim && isMeantFor(one, claim) && (claim.spec.volumeName || keyOf(one)) === keyOf(one),
    );
    if (volume) spare.delete(volume);
    return rowOf({ ...stock, key, pods, claim, volume });
  });
  const sets = all<StatefulSet>('StatefulSet').filter(({ spec }) => spec.volumeClaimTemplates?.[0]);
  const foreseen = sets.flatMap((set) =>
    placesOf(set)
      .filter(({ key }) => !users.has(key))
      .slice(0, FORESEEN),
  );
  const rows = [
    ...inOrder([...claimed, ...foreseen]),
    ...inOrder(
      [...spare].map((volume) =>
        rowOf({ ...stock, key: keyOf(volume), pods: [], claim: undefined, volume }),
      ),
    ),
  ];
  const set = sets[0] ? thingOf(run, sets[0], { cause: 'set' }) : null;
  return rows.length === 0 ? null : { kind: 'disks', set, rows };
}

/** The rows that its pods will have. */
function placesOf(set: StatefulSet): DiskRow[] {
  const { namespace, name: by } = set.metadata;
  return ordinalsOf(set).map((name) => ({
    key: `${namespace}/${set.spec.volumeClaimTemplates?.[0]?.metadata.name}-${name}`,
    pods: [absent(`pod/${namespace}/${name}`, { cause: 'unborn', by })],
    claims: [],
    volumes: [],
    nodes: [],
  }));
}

/** db-2 before db-10. */
function inOrder(rows: DiskRow[]): DiskRow[] {
  const place = ({ key }: DiskRow) => key.replace(/\d+$/, (digits) => digits.padStart(12, '0'));
  return rows.sort((a, b) => (place(a) < place(b) ? -1 : 1));
}

/** The objects of a row, among all others. */
interface Chain {
  readonly run: Run;
  readonly volumes: readonly Volume[];
  readonly attachments: readonly VolumeAttachment[];
  readonly nodes: readonly Node[];
  readonly key: string;
  readonly pods: readonly Pod[];
  readonly claim: Claim | undefined;
  readonly volume: Volume | undefined;
}

function rowOf(chain: Chain): DiskRow {
  const { run, key, pods, claim, volume } = chain;
  const held = (object: KubeObject, finding: Finding): Thing => ({
    ...thingOf(run, object, finding),
    holds: (object.metadata.finalizers ?? []).map((one) => holdOf(chain, object, one)),
  });
  const claims = claim
    ? [held(claim, ofClaim(chain, claim))]
    : volume
      ? []
      : [absent(`persistentvolumeclaim/${key}`, { cause: 'missing', isTrouble: true })];
  const attached = attachmentsOf(chain).map((one) => {
    const finding = ofAttachment(chain, one);
    const isThere = one.status?.attached === true;
    const status = isGoing(one) ? 'detaching' : isThere ? 'attached' : 'attaching';
    return { ...held(one, finding), name: one.spec.nodeName, status };
  });
  const hosts = pods.filter(({ status }) => status.phase === 'Running').map(nodeOf);
  const listed = listersOf(chain).map((node) => ({
    ...absent(idOf(node), { cause: 'listed' }),
    status: 'attached',
  }));
  const mounted = [...new Set(volume ? hosts : [])].map((name) => ({
    ...absent(`node/${name}`, { cause: 'direct' }),
    status: 'mounted',
  }));
  const isWanting = ['named', 'noClass', 'noVolume', 'ordered', 'declined'].includes(
    claims[0]?.cause ?? '',
  );
  const remedy = claim && isWanting && volumeFor(run, claim);
  return {
    key,
    pods: pods.map((pod) => ({ ...thingOf(run, pod, ofPod(chain, pod)), isReady: isReady(pod) })),
    claims,
    volumes: (volume ? [held(volume, ofVolume(run, volume))] : []).map((one) =>
      isFresh(chain, one) ? { ...one, news: 'fresh' } : one,
    ),
    nodes: ([attached, listed].find(({ length }) => length > 0) ?? mounted).map((one) => ({
      ...one,
      ...silenceOf(run, one.name),
    })),
    ...(remedy && { remedy }),
  };
}

/** It has just been made for a claim whose namesake had another one. */
function isFresh({ run, claim }: Chain, { name, age }: Thing): boolean {
  if (!claim || name !== `pvc-${claim.metadata.uid}` || age >= FRESH) return false;
  return run
    .versionsOf(idOf(claim))
    .some(({ object }) => ((object as Claim | null)?.spec.volumeName || name) !== name);
}

function silenceOf(run: Run, name: string): Pick<Thing, 'news'> {
  const kubelet = run.moment.world.entities.get(`kubelet/${name}`)?.state as
    | KubeletState
    | undefined;
  if (kubelet && kubelet.machine.offSince !== null) return { news: 'off' };
  const ready = run
    .get<Node>(`node/${name}`)
    ?.status?.conditions?.find(({ type }) => type === 'Ready');
  return !run.isTended(name) || ready?.status === 'Unknown' ? { news: 'silent' } : {};
}

function thingOf({ epoch, now }: Run, object: KubeObject, finding: Finding): Thing {
  const { name, creationTimestamp, deletionTimestamp } = object.metadata;
  const since = (time: string) => Math.max(0, Math.floor((now - sinceStart(epoch, time)) / 1e6));
  return {
    ...finding,
    isTrouble: Boolean(finding.absent) || !CALM.some((one) => one === finding.cause),
    id: idOf(object),
    name,
    status: deletionTimestamp ? 'Terminating' : gistOf(object),
    age: since(creationTimestamp),
    ...(deletionTimestamp && { deletedFor: since(deletionTimestamp) }),
    holds: [],
  };
}

function absent(id: string, finding: Finding): Thing {
  return { ...finding, id, name: id.slice(id.lastIndexOf('/') + 1), status: '', age: 0, holds: [] };
}

function ofPod(chain: Chain, pod: Pod): Finding {
  const { run, claim, volume } = chain;
  const by = chain.key.split('/')[1];
  if (isGoing(pod)) return { cause: 'ending', by };
  if (hasEnded(pod)) return { cause: 'ended', by };
  if (pod.status.phase === 'Running') return { cause: 'uses', by };
  const refusal = pod.status.conditions?.find(({ type }) => type === 'PodScheduled')?.message;
  // A claim that waits for its pod's node is not what the pod waits for.
  if (!claim || (claim.status?.phase !== 'Bound' && ofClaim(chain, claim).cause !== 'consumer'))
    return { cause: 'awaitsClaim', by };
  if (nodeOf(pod) === '') return { cause: refusal ? 'unplaced' : 'awaitsNode', said: refusal };
  const attachments = attachmentsOf(chain);
  const own = attachments.find(({ spec }) => spec.nodeName === nodeOf(pod));
  const last = run.eventsOf(pod).at(-1);
  const said = /^Failed(Mount|Attach)/.test(last?.reason ?? '') ? quoted(last) : undefined;
  const isShared = volume?.spec.accessModes?.some((mode) => mode.endsWith('Many'));
  const hosts = [...attachments.map(({ spec }) => spec.nodeName), ...listersOf(chain).map(keyOf)];
  const attacher = 'persistentvolume-attach-detach-controller';
  const off = volume && diskNameOf(volume) && isLeftOut(run, attacher) ? attacher : '';
  if (hosts.length > 0 && !hosts.includes(nodeOf(pod)) && !isShared)
    return { cause: 'elsewhere', by: hosts[0], said, ...(off && { absent: off }) };
  if (off && !hosts.includes(nodeOf(pod)))
    return { cause: 'awaitsDisk', by: nodeOf(pod), said, absent: off };
  if (own && (!own.status?.attached || isGoing(own)))
    return { cause: 'awaitsDisk', by: nodeOf(pod), said };
  return { cause: said ? 'unmounted' : 'starting', by: nodeOf(pod), said };
}

/** In the order in which the binder asks. */
function ofClaim({ run, pods, volumes }: Chain, claim: Claim): Finding {
  const { volumeName } = claim.spec;
  const events = run.eventsOf(claim);
  const said = quoted(events.findLast(({ type }) => type === 'Warning') ?? events.at(-1));
  if (claim.status?.phase === 'Bound') return { cause: pods.length > 0 ? 'bound' : 'kept' };
  if (claim.status?.phase === 'Lost') return { cause: 'lost', by: volumeName, said };
  const binder = ifAbsent(run, 'persistentvolume-binder-controller');
  if (binder !== '') return { cause: 'off', by: binder };
  if (volumeName) {
    const one = run.get<Volume>(`persistentvolume/${volumeName}`);
    return one && (isMeantFor(one, claim) || !(one.spec.claimRef || mismatchOf(one, claim)))
      ? { cause: 'found', by: volumeName }
      : { cause: 'named', by: volumeName, said };
  }
  const passed: Partial<Record<Unfit, number>> = {};
  const fitting = volumes.filter((one) => {
    const why = unfitOf(one, claim);
    if (why !== null) passed[why] = (passed[why] ?? 0) + 1;
    return why === null;
  });
  const kind = run.get<StorageClass>(`storageclass/${classOf(claim)}`);
  const isDelayed = kind?.volumeBindingMode === 'WaitForFirstConsumer';
  if (fitting.some((one) => !isDelayed || isMeantFor(one, claim))) return { cause: 'found' };
  const isMade = kind !== undefined && !driverOf(kind).startsWith('kubernetes.io/');
  const maker = claim.metadata.annotations?.['volume.beta.kubernetes.io/storage-provisioner'];
  if (isDelayed && !claim.metadata.annotations?.[SELECTED_NODE] && (isMade || fitting.length > 0))
    return { cause: 'consumer', by: classOf(claim), said };
  const hasFailed = events.some(({ message }) => message?.startsWith('failed to provision'));
  if (isMade)
    return {
      cause: hasFailed ? 'declined' : 'ordered',
      by: maker ?? kind.provisioner,
      said,
      absent: ifStopped(run, 'provisioner'),
    };
  return {
    cause: classOf(claim) && !kind ? 'noClass' : 'noVolume',
    by: classOf(claim),
    said,
    passed,
  };
}

function ofVolume(run: Run, volume: Volume): Finding {
  const { spec, status } = volume;
  const by = spec.claimRef?.name;
  const deletes = spec.persistentVolumeReclaimPolicy === 'Delete';
  switch (status?.phase) {
    case 'Bound':
      return { cause: deletes ? 'deletes' : 'retains', by };
    case 'Released':
      return {
        cause: deletes ? 'doomed' : 'released',
        by,
        said: quoted(run.eventsOf(volume).at(-1)),
      };
    case 'Failed':
      return { cause: 'failed', by, said: status.message };
    default:
      return { cause: by ? 'reserved' : 'free', by };
  }
}

function ofAttachment({ run }: Chain, attachment: VolumeAttachment): Finding {
  const { spec, status } = attachment;
  const by = spec.attacher;
  const off = ifStopped(run, 'attacher');
  const said = (isGoing(attachment) ? status?.detachError : status?.attachError)?.message;
  if (isGoing(attachment))
    return { cause: said ? 'detachFails' : 'detaching', by, said, absent: off };
  if (!status?.attached)
    return { cause: said ? 'attachFails' : 'attaching', by, said, absent: off };
  return { cause: run.isTended(spec.nodeName) ? 'attached' : 'stranded', by };
}

function holdOf(chain: Chain, { kind }: KubeObject, finalizer: string): Hold {
  const { run, pods, volume } = chain;
  const hold = (until: Hold['until'], names: readonly string[] = [], off = '') => ({
    finalizer,
    until,
    by: names.slice(0, 3).join(', ') + (names.length > 3 ? ` +${names.length - 3}` : ''),
    absent: off,
  });
  const protector = ifAbsent(run, `${kind.toLowerCase()}-protection-controller`);
  if (finalizer === PROTECTIONS.PersistentVolumeClaim)
    return hold(
      'unused',
      pods.filter(nodeOf).map(({ metadata }) => metadata.name),
      protector,
    );
  if (finalizer === PROTECTIONS.PersistentVolume)
    return hold(
      'unbound',
      volume?.status?.phase === 'Bound' ? [volume.spec.claimRef?.name ?? ''] : [],
      protector,
    );
  if (finalizer.startsWith('external-attacher/'))
    return kind === 'VolumeAttachment'
      ? hold('detached', [], ifStopped(run, 'attacher'))
      : hold(
          'unattached',
          attachmentsOf(chain).map(({ spec }) => spec.nodeName),
          ifStopped(run, 'attacher'),
        );
  return finalizer.startsWith('external-provisioner.')
    ? hold('destroyed', [], ifStopped(run, 'provisioner'))
    : hold('removed');
}

/** A folder of the node, reserved for the claim: else the binder might give it to another one. */
function volumeFor(run: Run, claim: Claim): Manifest | null {
  const { namespace, name: own } = claim.metadata;
  const { volumeName, volumeMode, accessModes, resources, volumeAttributesClassName } = claim.spec;
  const isTaken = (name: string) => run.get(`persistentvolume/${name}`) !== undefined;
  if (volumeMode === 'Block' || isGoing(claim) || (volumeName && isTaken(volumeName))) return null;
  let name = volumeName || `pv-${own}`;
  for (let i = 2; isTaken(name); i += 1) name = `pv${i}-${own}`;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: {
      accessModes,
      capacity: { storage: resources?.requests?.storage },
      storageClassName: classOf(claim),
      ...(volumeAttributesClassName && { volumeAttributesClassName }),
      claimRef: { namespace, name: own },
      hostPath: { path: `/mnt/${name}`, type: 'DirectoryOrCreate' },
    },
  };
}

function attachmentsOf({ attachments, volume }: Chain): VolumeAttachment[] {
  return attachments.filter(
    ({ spec }) => volume && spec.source.persistentVolumeName === volume.metadata.name,
  );
}

/** An in-tree disk is attached without an object of its own. */
function listersOf({ nodes, volume }: Chain): Node[] {
  const disk = volume && !volume.spec.csi && diskNameOf(volume);
  return disk
    ? nodes.filter(({ status }) => status?.volumesAttached?.some(({ name }) => name === disk))
    : [];
}

function ifAbsent({ leader }: Run, controller: string): string {
  return leader?.controllers[controller] === undefined ? controller : '';
}

function ifStopped({ moment: { world } }: Run, sidecar: string): string {
  const { status = 'running' } = Object(world.entities.get(`storage/${sidecar}`)?.state);
  return status === 'running' ? '' : sidecar;
}

function nodeOf({ spec }: Pod): string {
  return spec.nodeName ?? '';
}

function isGoing({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp !== undefined;
}

function quoted(event: KubeEvent | undefined): string | undefined {
  return event && `${event.reason}: ${plainly(event)}`;
}
