import { isSameJson } from '../../../kernel/json';
import { SortedMap } from '../../../kernel/sortedMap';
import { keyOf, pathOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import {
  annotated,
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  type PersistentVolumeClaim as Claim,
  claimsOf,
  classOf,
  defaultClassIn,
  driverOf,
  hasModes,
  isMeantFor,
  type Mismatch,
  matchFor,
  mismatchOf,
  namedClassOf,
  ORDERED_FROM,
  PROVISIONED_BY,
  SELECTED_NODE,
  type StorageClass,
  type PersistentVolume as Volume,
  withClaim,
} from '../../../kube/storage';
import type { KubeObject } from '../../../kube/types';
import { allKnown, known, knownIn, RESOURCES } from './machinery/caches';
import { getting, updating } from './machinery/owning';
import { hasEnded } from './machinery/pods';
import {
  ask,
  type Controller,
  controller,
  type Desk,
  must,
  type Sync,
  type SyncContext,
} from './machinery/syncing';

/**
 * Binds claims and volumes to each other in four writes, after any of which it can go on from what is stored
 * (pkg/controller/volume/persistentvolume). Keys with a namespace are claims.
 */
export const volumeBinder = controller<Written>({
  name: 'persistentvolume-binder-controller',
  account: 'persistent-volume-binder',
  signs: 'persistentvolume-controller',
  workers: 1,
  retries: 0,
  memory: SortedMap.of(),
  hears: { persistentvolumes: hearVolume, persistentvolumeclaims: hearClaim },
  reads: ['storageclasses', 'pods'],
  sync,
});

/** A vendor's code inside the manager, as before CSI. */
export interface VolumePlugin {
  readonly name: string;
  provision(job: Binder, claim: Claim, of: StorageClass): Sync;
  /** Gives why the volume has failed; '' = it has not. */
  delete(job: Binder, volume: Volume): Sync<string>;
}

export function binderWith(plugin: VolumePlugin): Controller {
  const reads = [...(volumeBinder.reads ?? []), 'nodes'] as const;
  return { ...volumeBinder, reads, sync: (job) => sync(job as Binder, plugin) }; // its memory is the binder's
}

/** What it has written last, which the caches may not know yet: else two claims would be given one volume. */
type Written = SortedMap<Volume | Claim>;
type Binder = SyncContext<Written>;

/** --pvclaimbinder-sync-period. */
const RESYNC = 15_000_000;

/** The original looks at everything in each period; here only what may come out differently is kept for the next. */
function atResync(desk: Desk<Written>, key: string): void {
  desk.queue(key, RESYNC - (desk.now % RESYNC));
}

function hear({ type, object }: Change, desk: Desk<Written>, partners: readonly KubeObject[]) {
  if (type === 'deleted') desk.remember((written) => written.without(keyOf(object)));
  else desk.queue(keyOf(object));
  for (const key of partners.map(keyOf))
    if (type === 'deleted') desk.queue(key);
    else atResync(desk, key);
}

function hearVolume(change: Change<Volume>, desk: Desk<Written>): void {
  const claims = allKnown(desk.caches, 'persistentvolumeclaims');
  hear(
    change,
    desk,
    claims.filter(({ spec }) => spec.volumeName === change.object.metadata.name),
  );
}

function hearClaim(change: Change<Claim>, desk: Desk<Written>): void {
  const volumes = allKnown(desk.caches, 'persistentvolumes');
  hear(
    change,
    desk,
    volumes.filter((volume) => claimKeyOf(volume) === keyOf(change.object)),
  );
}

function claimKeyOf({ spec: { claimRef } }: Volume): string {
  return `${claimRef?.namespace ?? ''}/${claimRef?.name ?? ''}`;
}

function newest<O extends Volume | Claim>({ memory }: Binder, cached: O): O {
  const own = memory.get(keyOf(cached)) as O | undefined; // a key tells its kind
  return own && Number(own.metadata.resourceVersion) > Number(cached.metadata.resourceVersion)
    ? own
    : cached;
}

function volumeAt(job: Binder, name = ''): Volume | null {
  const cached = known(job.caches, 'persistentvolumes', name);
  return cached && newest(job, cached);
}

function claimAt(job: Binder, key: string): Claim | null {
  const cached = known(job.caches, 'persistentvolumeclaims', key);
  return cached && newest(job, cached);
}

/** Writes what differs. What is refused waits for the next period. */
function* save<O extends Volume | Claim>(job: Binder, before: O, next: O, sub?: 'status'): Sync<O> {
  if (isSameJson(before, next)) return before;
  const cache = next.kind === 'PersistentVolume' ? 'persistentvolumes' : 'persistentvolumeclaims';
  const answer = yield* ask(updating(cache, next, sub));
  if (answer.error !== '') atResync(job, job.key);
  const saved = yield* must<O>(answer);
  job.remember((written) => written.with(keyOf(saved), saved));
  return saved;
}

function has({ metadata }: KubeObject, annotation: string): boolean {
  return metadata.annotations?.[annotation] !== undefined;
}

function* sync(job: Binder, plugin?: VolumePlugin): Sync {
  const [volume, claim] = [volumeAt(job, job.key), claimAt(job, job.key)];
  if (volume !== null) yield* syncVolume(job, volume, plugin);
  if (claim === null) return;
  if (has(claim, BIND_COMPLETED)) yield* checkBound(job, claim);
  else if (claim.spec.volumeName) yield* bindNamed(job, claim);
  else yield* findVolume(job, claim, plugin);
}

/** Volumes that can do least come first, so that those which can do more stay for whoever needs it (index.go). */
export function bestMatch(claim: Claim, volumes: readonly Volume[], isDelayed = false) {
  const modesOf = ({ spec }: Volume) => [...new Set(spec.accessModes)].sort();
  const able = volumes.filter((volume) => hasModes(volume, claim));
  const sets = able.map(modesOf).sort((a, b) => a.length - b.length);
  for (const modes of new Set(sets.map(String))) {
    const alike = able.filter((volume) => String(modesOf(volume)) === modes);
    const found = matchFor(
      claim,
      isDelayed ? alike.filter((one) => isMeantFor(one, claim)) : alike,
    );
    if (found !== null) return found;
  }
  return null;
}

function* findVolume(job: Binder, claim: Claim, plugin?: VolumePlugin): Sync {
  const { caches } = job;
  const isDelayed =
    known(caches, 'storageclasses', classOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer';
  const volumes = allKnown(caches, 'persistentvolumes').map((one) => newest(job, one));
  const volume = bestMatch(claim, volumes, isDelayed);
  if (volume !== null) return yield* bind(job, volume, claim);
  // A default class that came after the claim counts, too.
  const storageClassName = defaultClassIn(allKnown(caches, 'storageclasses'));
  if (namedClassOf(claim) === undefined && storageClassName !== undefined) {
    yield* save(job, claim, { ...claim, spec: { ...claim.spec, storageClassName } });
    return;
  }
  if (isDelayed && !has(claim, SELECTED_NODE)) reportWaiting(job, claim);
  else if (classOf(claim) !== '') return yield* order(job, claim, plugin);
  else {
    const message = 'no persistent volumes available for this claim and no storage class is set';
    job.report(claim, 'Normal', 'FailedBinding', message);
  }
  yield* stayPending(job, claim);
}

function* stayPending(job: Binder, claim: Claim): Sync {
  atResync(job, job.key);
  yield* save<Claim>(job, claim, { ...claim, status: { phase: 'Pending' } }, 'status');
}

function reportWaiting(job: Binder, claim: Claim): void {
  const { namespace, name } = claim.metadata;
  const names = knownIn(job.caches, 'pods', namespace)
    .filter((pod) => !pod.spec.nodeName && !hasEnded(pod))
    .filter((pod) => claimsOf(pod).some((use) => use.name === name))
    .map(({ metadata }) => metadata.name);
  const [reason, what] =
    names.length === 0
      ? ['WaitForFirstConsumer', 'first consumer to be created before binding']
      : [
          'WaitForPodScheduled',
          `${names.length > 1 ? 'pods' : 'pod'} ${names.join(',')} to be scheduled`,
        ];
  job.report(claim, 'Normal', reason, `waiting for ${what}`);
}

/** Without a plugin it makes no volumes: it writes on the claim who should (provisionClaimOperationExternal). */
function* order(job: Binder, claim: Claim, plugin?: VolumePlugin): Sync {
  atResync(job, job.key);
  const failed = (why: string) => job.report(claim, 'Warning', 'ProvisioningFailed', why);
  const found = known(job.caches, 'storageclasses', classOf(claim));
  if (found === null) return failed(`storageclass.storage.k8s.io "${classOf(claim)}" not found`);
  if (found.provisioner === plugin?.name) {
    const own = annotated(claim, { 'volume.beta.kubernetes.io/storage-provisioner': plugin.name });
    return yield* plugin.provision(job, yield* save(job, claim, own), found);
  }
  const driver = driverOf(found);
  if (driver.startsWith('kubernetes.io/'))
    return failed(`no volume plugin matched name: ${driver}`);
  const ordered = annotated(claim, {
    'volume.beta.kubernetes.io/storage-provisioner': driver,
    [ORDERED_FROM]: driver,
  });
  job.report(
    yield* save(job, claim, ordered),
    'Normal',
    'ExternalProvisioning',
    `Waiting for a volume to be created either by the external provisioner '${driver}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
  );
}

/** checkVolumeSatisfyClaim. */
const MISMATCHES: Readonly<Record<Exclude<Mismatch, 'deleting'>, string>> = {
  size: 'requested PV is too small',
  class: 'storageClassName does not match',
  attributes: 'volumeAttributesClassName does not match',
  volumeMode: 'incompatible volumeMode',
  accessModes: 'incompatible accessMode',
};

/** The claim says which volume it wants. */
function* bindNamed(job: Binder, claim: Claim): Sync {
  const { volumeName: name } = claim.spec;
  const volume = volumeAt(job, name);
  if (volume === null) return yield* stayPending(job, claim);
  if (isMeantFor(volume, claim)) return yield* bind(job, volume, claim);
  if (volume.spec.claimRef === undefined) {
    const wrong = mismatchOf(volume, claim);
    if (wrong === null) return yield* bind(job, volume, claim);
    const why =
      wrong === 'deleting' ? `the volume is marked for deletion "${name}"` : MISMATCHES[wrong];
    job.report(
      claim,
      'Warning',
      'VolumeMismatch',
      `Cannot bind to requested volume "${name}": ${why}`,
    );
  } else {
    job.report(
      claim,
      'Warning',
      'FailedBinding',
      `volume "${name}" already bound to a different claim.`,
    );
    // It cannot have done that itself, and leaves alone what it does not understand.
    if (has(claim, BOUND_BY_CONTROLLER)) return atResync(job, job.key);
  }
  yield* stayPending(job, claim);
}

function* checkBound(job: Binder, claim: Claim): Sync {
  const volume = volumeAt(job, claim.spec.volumeName);
  const owner = volume?.spec.claimRef;
  if (volume !== null && (owner === undefined || owner.uid === claim.metadata.uid))
    return yield* bind(job, volume, claim);
  if (claim.status?.phase === 'Lost') return;
  const lost = yield* save<Claim>(job, claim, { ...claim, status: { phase: 'Lost' } }, 'status');
  const what = claim.spec.volumeName ? 'its' : 'reference to';
  const [reason, message] =
    volume === null
      ? ['ClaimLost', `Bound claim has lost ${what} PersistentVolume. Data on the volume is lost!`]
      : ['ClaimMisbound', 'Two claims are bound to the same volume, this one is bound incorrectly'];
  job.report(lost, 'Warning', reason, message);
}

function* bind(job: Binder, volume: Volume, claim: Claim): Sync {
  yield* enter(job, yield* save(job, volume, withClaim(volume, claim)), 'Bound');
  const { name: volumeName } = volume.metadata;
  const marks = {
    [BIND_COMPLETED]: 'yes',
    ...(claim.spec.volumeName !== volumeName && { [BOUND_BY_CONTROLLER]: 'yes' }),
  };
  const named = yield* save(
    job,
    claim,
    annotated({ ...claim, spec: { ...claim.spec, volumeName } }, marks),
  );
  const { accessModes = [], capacity = {} } = volume.spec;
  // Once it is bound, its size is the business of whoever resizes it.
  const size = named.status?.phase !== 'Bound' && { capacity };
  const status = { ...named.status, phase: 'Bound', accessModes, ...size } as const;
  yield* save(job, named, { ...named, status }, 'status');
}

type Phase = NonNullable<NonNullable<Volume['status']>['phase']>;

function* enter(job: Binder, volume: Volume, phase: Phase, message = ''): Sync<Volume> {
  if (volume.status?.phase === phase) return volume;
  const status = { phase, ...(message !== '' && { message }) };
  return yield* save(job, volume, { ...volume, status }, 'status');
}

function* syncVolume(job: Binder, volume: Volume, plugin?: VolumePlugin): Sync<unknown> {
  const { claimRef, volumeMode, persistentVolumeReclaimPolicy: policy } = volume.spec;
  const { name } = volume.metadata;
  // Without a uid it is only reserved.
  if (!claimRef?.uid) return yield* enter(job, volume, 'Available');
  const claim = yield* ownerOf(job, volume);
  if (claim === null) return yield* release(job, volume, plugin);
  if (claim.spec.volumeName === name) return yield* enter(job, volume, 'Bound');
  if (claim.spec.volumeName)
    return yield* (has(volume, PROVISIONED_BY) && policy === 'Delete' ? release : unbind)(
      job,
      volume,
      plugin,
    );
  if (claim.spec.volumeMode === volumeMode) return job.queue(keyOf(claim));
  const refuse = (about: KubeObject, what: string) =>
    job.report(
      about,
      'Warning',
      'VolumeMismatch',
      `Cannot bind PersistentVolume ${what} due to incompatible volumeMode.`,
    );
  refuse(volume, `to requested PersistentVolumeClaim "${claim.metadata.name}"`);
  refuse(claim, `"${name}" to requested PersistentVolumeClaim`);
  return atResync(job, job.key);
}

function isReleased({ status }: Volume): boolean {
  return status?.phase === 'Released' || status?.phase === 'Failed';
}

/** No data is given up on the word of a cache. */
function* ownerOf(job: Binder, volume: Volume): Sync<Claim | null> {
  const { uid, namespace, name } = volume.spec.claimRef ?? {};
  const cached = claimAt(job, claimKeyOf(volume));
  if (cached?.metadata.uid === uid) return cached;
  if (isReleased(volume) || !namespace || !name) return null;
  const answer = yield* ask(getting('persistentvolumeclaims', claimKeyOf(volume)));
  if (answer.code === 404) return null;
  atResync(job, job.key);
  const live = yield* must<Claim>(answer);
  return live.metadata.uid === uid ? live : null;
}

/** Its claim has taken another one. What a person has reserved stays reserved. */
function* unbind(job: Binder, volume: Volume): Sync {
  const { claimRef: { uid, ...reserved } = {}, ...spec } = volume.spec;
  const { [BOUND_BY_CONTROLLER]: mark, ...annotations } = volume.metadata.annotations ?? {};
  const free =
    mark === undefined
      ? { ...volume, spec: { ...spec, claimRef: reserved } }
      : { ...volume, metadata: { ...volume.metadata, annotations }, spec };
  yield* enter(job, yield* save(job, volume, free), 'Available');
}

/** Nobody else gets it: the data is still there. Of all volumes it can itself delete only a folder below /tmp. */
function* release(job: Binder, given: Volume, plugin?: VolumePlugin): Sync {
  const volume = isReleased(given) ? given : yield* enter(job, given, 'Released');
  const { metadata, spec, status } = volume;
  if (spec.persistentVolumeReclaimPolicy !== 'Delete') return;
  if (plugin && spec.gcePersistentDisk && metadata.deletionTimestamp === undefined) {
    atResync(job, job.key);
    const why = yield* plugin.delete(job, volume);
    if (why !== '' && status?.phase !== 'Failed')
      job.report(yield* enter(job, volume, 'Failed', why), 'Warning', 'VolumeFailedDelete', why);
    return;
  }
  if (status?.phase === 'Failed') return;
  const maker = metadata.annotations?.[PROVISIONED_BY];
  const isOwn =
    (spec.hostPath ?? spec.local ?? spec.nfs) && (maker?.startsWith('kubernetes.io/') ?? true);
  if (!isOwn || metadata.deletionTimestamp !== undefined) return;
  if (/\/tmp\/.+/.test(spec.hostPath?.path ?? '')) {
    atResync(job, job.key);
    return yield* must(
      yield* ask({ method: 'DELETE', path: pathOf(RESOURCES.persistentvolumes, metadata) }),
    );
  }
  const why = spec.hostPath
    ? `host_path deleter only supports /tmp/.+ but received provided ${spec.hostPath.path}`
    : `error getting deleter volume plugin for volume "${metadata.name}": no ${spec.nfs ? 'deletable ' : ''}volume plugin matched`;
  job.report(yield* enter(job, volume, 'Failed', why), 'Warning', 'VolumeFailedDelete', why);
}
