import { keyOf, pathOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import {
  claimsOf,
  isMadeFor,
  type PersistentVolume,
  type PersistentVolumeClaim,
  PROTECTIONS,
  withProtection,
} from '../../../kube/storage';
import type { KubeList, Pod } from '../../../kube/types';
import { type Cache, known, knownIn, RESOURCES } from './machinery/caches';
import { updating } from './machinery/owning';
import { ask, controller, type Desk, must, type Sync, type SyncContext } from './machinery/syncing';

/** A deleted claim stays as long as a pod on a node names it, even one that has ended (volume/pvcprotection). */
export const claimProtection = controller<null>({
  name: 'persistentvolumeclaim-protection-controller',
  account: 'pvc-protection-controller',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: { persistentvolumeclaims: hear, pods: hearPod },
  *sync(job) {
    const claim = known(job.caches, 'persistentvolumeclaims', job.key);
    if (claim === null || !needsCare(claim)) return;
    if (!isGoing(claim) || !(yield* isUsed(job, claim)))
      yield* mend('persistentvolumeclaims', claim);
  },
});

/** A deleted volume stays as long as it is bound (volume/pvprotection). */
export const volumeProtection = controller<null>({
  name: 'persistentvolume-protection-controller',
  account: 'pv-protection-controller',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: { persistentvolumes: hear },
  *sync(job) {
    const volume = known(job.caches, 'persistentvolumes', job.key);
    if (volume === null || !needsCare(volume)) return;
    if (!isGoing(volume) || volume.status?.phase !== 'Bound')
      yield* mend('persistentvolumes', volume);
  },
});

type Protected = PersistentVolume | PersistentVolumeClaim;

function isGoing({ metadata }: Protected): boolean {
  return metadata.deletionTimestamp !== undefined;
}

/** It stays and lacks the finalizer, or it goes and has it. */
function needsCare(object: Protected): boolean {
  return isGoing(object) === (object.metadata.finalizers ?? []).includes(PROTECTIONS[object.kind]);
}

function hear({ type, object }: Change<Protected>, desk: Desk<null>): void {
  if (type !== 'deleted' && needsCare(object)) desk.queue(keyOf(object));
}

function hearPod({ object, before }: Change<Pod>, desk: Desk<null>): void {
  for (const { key } of claimsOf(before ?? object)) {
    const claim = known(desk.caches, 'persistentvolumeclaims', key);
    if (claim !== null && needsCare(claim)) desk.queue(key);
  }
}

function* mend(cache: Cache, object: Protected): Sync {
  yield* must(yield* ask(updating(cache, withProtection(object, !isGoing(object)))));
}

/** That nobody uses it only the server can say: the cache may not know a new pod. */
function* isUsed(job: SyncContext<null>, claim: PersistentVolumeClaim): Sync<boolean> {
  const { namespace } = claim.metadata;
  // A pod that has shut down may be waiting for its own claim to go first.
  const keepsOwn = (pod: Pod) =>
    isMadeFor(claim, pod) && pod.metadata.deletionGracePeriodSeconds !== 0;
  const uses = (pod: Pod) =>
    Boolean(pod.spec.nodeName) &&
    claimsOf(pod).some(({ key, template }) => key === job.key && (!template || keepsOwn(pod)));
  if (knownIn(job.caches, 'pods', namespace).some(uses)) return true;
  const path = pathOf(RESOURCES.pods, { namespace });
  return (yield* must<KubeList<Pod>>(yield* ask({ method: 'GET', path }))).items.some(uses);
}
