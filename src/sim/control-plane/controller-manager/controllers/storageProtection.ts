/** The controllers that manage the protection finalizers of claims and volumes. */

import { buildApiPath, getObjectKey } from '../../../kube/api/api';
import {
  getPodClaims,
  isClaimOwnedByPod,
  type PersistentVolume,
  type PersistentVolumeClaim,
  PROTECTION_FINALIZERS,
  withProtectionFinalizer,
} from '../../../kube/api/storage';
import type { KubeList, Pod } from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import {
  getCached,
  listCachedInNamespace,
  RESOURCES,
} from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import { buildUpdateRequest } from '../../../kube/controller-runtime/controllerRef';
import { setupReconcile } from '../../../kube/controller-runtime/reconcileChart';

/**
 * Keeps a deleted claim while a scheduled pod references it, even a terminated one
 * (volume/pvcprotection).
 */
export const claimProtectionController = defineController<null>({
  name: 'persistentvolumeclaim-protection-controller',
  account: 'pvc-protection-controller',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  ignoresPodsWithout: 'persistentvolumeclaims',
  eventHandlers: { persistentvolumeclaims: onObjectChange, pods: onPodChange },
  sync: (ctx) => runProtection(ctx, 'persistentvolumeclaims'),
});

/** Keeps a deleted volume while it is bound (volume/pvprotection). */
export const volumeProtectionController = defineController<null>({
  name: 'persistentvolume-protection-controller',
  account: 'pv-protection-controller',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  eventHandlers: { persistentvolumes: onObjectChange },
  sync: (ctx) => runProtection(ctx, 'persistentvolumes'),
});

type ProtectedObject = PersistentVolume | PersistentVolumeClaim;

interface ProtectionSync {
  readonly ctx: SyncContext<null>;
  readonly cache: 'persistentvolumeclaims' | 'persistentvolumes';
  readonly object: ProtectedObject;
  isInUse: boolean;
}

/** The reconcile of a claim's or a volume's protection finalizer (processPVC, processPV). */
export const protectionChart = setupReconcile<ProtectionSync>().createMachine({
  id: 'protection',
  controllers: [
    'persistentvolumeclaim-protection-controller',
    'persistentvolume-protection-controller',
  ],
  initial: 'getObject',
  states: {
    getObject: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'isUpToDate', target: 'done' },
          { guard: 'isBeingDeleted', target: 'checkUse' },
          { target: 'addFinalizer' },
        ],
      },
    },
    checkUse: {
      tags: 'compare',
      on: { DONE: [{ guard: 'isInUse', target: 'done' }, { target: 'removeFinalizer' }] },
    },
    addFinalizer: { tags: 'act', on: { DONE: 'done' } },
    removeFinalizer: { tags: 'act', on: { DONE: 'done' } },
  },
  steps: {
    *checkUse(sync) {
      const { ctx, object } = sync;
      sync.isInUse =
        object.kind === 'PersistentVolume'
          ? object.status?.phase === 'Bound'
          : yield* isClaimInUse(ctx, object);
    },
    addFinalizer: (sync) => setFinalizer(sync, true),
    removeFinalizer: (sync) => setFinalizer(sync, false),
  },
  guards: {
    isUpToDate: ({ object }) => ({ answer: !needsFinalizerUpdate(object) }),
    isBeingDeleted: ({ object }) => ({ answer: isBeingDeleted(object) }),
    isInUse: ({ object, isInUse }) => ({ answer: isInUse, kind: object.kind }),
  },
});

function runProtection(ctx: SyncContext<null>, cache: ProtectionSync['cache']): SyncTask {
  const object = getCached(ctx.caches, cache, ctx.key);
  return protectionChart.run(ctx, object && { ctx, cache, object, isInUse: false });
}

function isBeingDeleted({ metadata }: ProtectedObject): boolean {
  return metadata.deletionTimestamp !== undefined;
}

/** Whether a live object lacks the finalizer, or a deleted one still has it. */
function needsFinalizerUpdate(object: ProtectedObject): boolean {
  return (
    isBeingDeleted(object) ===
    (object.metadata.finalizers ?? []).includes(PROTECTION_FINALIZERS[object.kind])
  );
}

function onObjectChange(
  { type, object }: InformerChange<ProtectedObject>,
  ctx: ControllerContext<null>,
): void {
  if (type !== 'deleted' && needsFinalizerUpdate(object)) ctx.enqueue(getObjectKey(object));
}

function onPodChange({ object, before }: InformerChange<Pod>, ctx: ControllerContext<null>): void {
  for (const { key } of getPodClaims(before ?? object)) {
    const claim = getCached(ctx.caches, 'persistentvolumeclaims', key);
    if (claim !== null && needsFinalizerUpdate(claim)) ctx.enqueue(key);
  }
}

function* setFinalizer({ cache, object }: ProtectionSync, isProtected: boolean): SyncTask {
  yield* unwrapResponse(
    yield* callApi(buildUpdateRequest(cache, withProtectionFinalizer(object, isProtected))),
  );
}

/**
 * Only the server can confirm that a claim is unused, because the cache may not have a new pod yet.
 */
function* isClaimInUse(ctx: SyncContext<null>, claim: PersistentVolumeClaim): SyncTask<boolean> {
  const { namespace } = claim.metadata;
  // A pod that has shut down may be waiting for its own ephemeral claim to be deleted first.
  const blocksEphemeralClaim = (pod: Pod) =>
    isClaimOwnedByPod(claim, pod) && pod.metadata.deletionGracePeriodSeconds !== 0;
  const usesClaim = (pod: Pod) =>
    Boolean(pod.spec.nodeName) &&
    getPodClaims(pod).some(
      ({ key, template }) => key === ctx.key && (!template || blocksEphemeralClaim(pod)),
    );
  if (listCachedInNamespace(ctx.caches, 'pods', namespace).some(usesClaim)) return true;
  const path = buildApiPath(RESOURCES.pods, { namespace });
  return (yield* unwrapResponse<KubeList<Pod>>(yield* callApi({ method: 'GET', path }))).items.some(
    usesClaim,
  );
}
