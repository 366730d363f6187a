import { buildApiPath, getObjectKey } from '../../../kube/api/api';
import {
  formatNotOwnerError,
  getPodClaims,
  isClaimOwnedByPod,
  type PodClaimReference,
} from '../../../kube/api/storage';
import type { Pod } from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import {
  getCached,
  listCachedInNamespace,
  RESOURCES,
} from '../../../kube/controller-runtime/caches';
import {
  callApi,
  defineController,
  failSync,
  type SyncContext,
  type SyncTask,
} from '../../../kube/controller-runtime/controller';
import { newControllerRef } from '../../../kube/controller-runtime/controllerRef';

/**
 * Creates the claims of a pod's ephemeral volumes. They are deleted with the pod
 * (pkg/controller/volume/ephemeral).
 */
export const ephemeralVolumeController = defineController<null>({
  name: 'ephemeral-volume-controller',
  eventSource: 'ephemeral_volume',
  workers: 'concurrent-ephemeralvolume-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  eventHandlers: {
    pods: ({ object, before }: InformerChange<Pod>, ctx) => {
      if (before?.metadata.uid !== object.metadata.uid && getEphemeralClaims(object).length > 0)
        ctx.enqueue(getObjectKey(object));
    },
    persistentvolumeclaims: ({ type, object }: InformerChange, ctx) => {
      if (type !== 'deleted') return;
      for (const pod of listCachedInNamespace(ctx.caches, 'pods', object.metadata.namespace))
        if (getEphemeralClaims(pod).some(({ key }) => key === getObjectKey(object)))
          ctx.enqueue(getObjectKey(pod));
    },
  },
  sync: syncPod,
});

function getEphemeralClaims(pod: Pod): PodClaimReference[] {
  return getPodClaims(pod).filter(({ template }) => template !== undefined);
}

function* syncPod(ctx: SyncContext<null>): SyncTask {
  const pod = getCached(ctx.caches, 'pods', ctx.key);
  if (pod === null || pod.metadata.deletionTimestamp !== undefined) return;
  for (const claimUse of getEphemeralClaims(pod)) {
    const error = yield* ensureClaim(ctx, pod, claimUse);
    if (error === '') continue;
    ctx.recordEvent(
      pod,
      'Warning',
      'FailedBinding',
      `ephemeral volume ${claimUse.volume}: ${error}`,
    );
    yield* failSync(`pod ${ctx.key}, ephemeral volume ${claimUse.volume}: ${error}`);
  }
}

/** Creates the claim if it is missing. Returns an error message, or ''. */
function* ensureClaim(
  ctx: SyncContext<null>,
  pod: Pod,
  { key, name, template }: PodClaimReference,
): SyncTask<string> {
  const claim = getCached(ctx.caches, 'persistentvolumeclaims', key);
  if (claim !== null) return isClaimOwnedByPod(claim, pod) ? '' : formatNotOwnerError(claim, pod);
  const metadata = { ...template?.metadata, name, ownerReferences: [newControllerRef(pod)] };
  const { error } = yield* callApi({
    method: 'POST',
    path: buildApiPath(RESOURCES.persistentvolumeclaims, { namespace: pod.metadata.namespace }),
    body: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...template, metadata },
  });
  return error && `create PVC ${name}: ${error}`;
}
