import { keyOf, pathOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import { type ClaimUse, claimsOf, isMadeFor, notMadeFor } from '../../../kube/storage';
import type { Pod } from '../../../kube/types';
import { known, knownIn, RESOURCES } from './machinery/caches';
import { referenceOf } from './machinery/owning';
import { ask, controller, fail, type Sync, type SyncContext } from './machinery/syncing';

/** Makes the claims that a pod describes in its own manifest; they go with it (pkg/controller/volume/ephemeral). */
export const ephemeralVolumeController = controller<null>({
  name: 'ephemeral-volume-controller',
  signs: 'ephemeral_volume',
  workers: 'concurrent-ephemeralvolume-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: {
    pods: ({ object, before }: Change<Pod>, desk) => {
      if (before?.metadata.uid !== object.metadata.uid && ownClaims(object).length > 0)
        desk.queue(keyOf(object));
    },
    persistentvolumeclaims: ({ type, object }: Change, desk) => {
      if (type !== 'deleted') return;
      for (const pod of knownIn(desk.caches, 'pods', object.metadata.namespace))
        if (ownClaims(pod).some(({ key }) => key === keyOf(object))) desk.queue(keyOf(pod));
    },
  },
  sync,
});

function ownClaims(pod: Pod): ClaimUse[] {
  return claimsOf(pod).filter(({ template }) => template !== undefined);
}

function* sync(job: SyncContext<null>): Sync {
  const pod = known(job.caches, 'pods', job.key);
  if (pod === null || pod.metadata.deletionTimestamp !== undefined) return;
  for (const use of ownClaims(pod)) {
    const error = yield* ensure(job, pod, use);
    if (error === '') continue;
    job.report(pod, 'Warning', 'FailedBinding', `ephemeral volume ${use.volume}: ${error}`);
    yield* fail(`pod ${job.key}, ephemeral volume ${use.volume}: ${error}`);
  }
}

/** Gives the error. */
function* ensure(
  job: SyncContext<null>,
  pod: Pod,
  { key, name, template }: ClaimUse,
): Sync<string> {
  const claim = known(job.caches, 'persistentvolumeclaims', key);
  if (claim !== null) return isMadeFor(claim, pod) ? '' : notMadeFor(claim, pod);
  const metadata = { ...template?.metadata, name, ownerReferences: [referenceOf(pod)] };
  const { error } = yield* ask({
    method: 'POST',
    path: pathOf(RESOURCES.persistentvolumeclaims, { namespace: pod.metadata.namespace }),
    body: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...template, metadata },
  });
  return error && `create PVC ${name}: ${error}`;
}
