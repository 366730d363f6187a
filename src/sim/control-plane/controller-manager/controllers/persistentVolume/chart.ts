/** The volume binder has one statechart for claims and one for volumes (pv_controller.go). */

import {
  BIND_COMPLETED_ANNOTATION,
  getStorageClassName,
  PROVISIONED_BY_ANNOTATION,
  SELECTED_NODE_ANNOTATION,
} from '../../../../kube/api/storage';
import { setupReconcile } from '../../../../kube/controller-runtime/reconcileChart';
import {
  bind,
  type ClaimSync,
  deleteVolume,
  findBoundClaim,
  findNamedVolumeProblem,
  findVolume,
  getClaimRefKey,
  getClassToAssign,
  getNamedVolume,
  hasAnnotation,
  isBindingDelayed,
  markClaimLost,
  provisionClaim,
  queueClaim,
  releaseVolume,
  reportNamedVolume,
  reportWaiting,
  stayPending,
  unbindVolume,
  updateIfChanged,
  updateVolumePhase,
  type VolumeSync,
} from './sync';

/** A claim's reconcile (syncUnboundClaim, syncBoundClaim). */
export const claimChart = setupReconcile<ClaimSync>().createMachine({
  id: 'claim',
  controllers: ['persistentvolume-binder-controller'],
  initial: 'getClaim',
  states: {
    getClaim: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'isBindCompleted', target: 'syncBoundClaim' },
          { guard: 'namesVolume', target: 'getNamedVolume' },
          { target: 'findBestMatch' },
        ],
      },
    },
    findBestMatch: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'hasMatch', target: 'bind' },
          { guard: 'getsDefaultClass', target: 'assignDefaultClass' },
          { guard: 'waitsForConsumer', target: 'waitForConsumer' },
          { guard: 'hasStorageClass', target: 'provisionClaim' },
          { target: 'reportNoVolume' },
        ],
      },
    },
    getNamedVolume: {
      tags: 'compare',
      on: {
        DONE: [{ guard: 'canBindNamedVolume', target: 'bind' }, { target: 'reportNamedVolume' }],
      },
    },
    syncBoundClaim: {
      tags: 'compare',
      on: { DONE: [{ guard: 'hasItsVolume', target: 'bind' }, { target: 'markLost' }] },
    },
    bind: { tags: 'act', on: { DONE: 'done' } },
    assignDefaultClass: { tags: 'act', on: { DONE: 'done' } },
    waitForConsumer: { tags: 'compare', on: { DONE: 'done' } },
    provisionClaim: { tags: 'act', on: { DONE: 'done' } },
    reportNoVolume: { tags: 'compare', on: { DONE: 'done' } },
    reportNamedVolume: { tags: 'compare', on: { DONE: 'done' } },
    markLost: { tags: 'act', on: { DONE: 'done' } },
  },
  steps: {
    findBestMatch: findVolume,
    getNamedVolume,
    syncBoundClaim: getNamedVolume,
    bind,
    assignDefaultClass(sync) {
      const { ctx, claim } = sync;
      const spec = { ...claim.spec, storageClassName: getClassToAssign(sync) };
      return updateIfChanged(ctx, claim, { ...claim, spec });
    },
    waitForConsumer({ ctx, claim }) {
      reportWaiting(ctx, claim);
      return stayPending(ctx, claim);
    },
    provisionClaim,
    reportNoVolume({ ctx, claim }) {
      const message = 'no persistent volumes available for this claim and no storage class is set';
      ctx.recordEvent(claim, 'Normal', 'FailedBinding', message);
      return stayPending(ctx, claim);
    },
    reportNamedVolume,
    markLost: markClaimLost,
  },
  guards: {
    isBindCompleted: ({ claim }) => ({ answer: hasAnnotation(claim, BIND_COMPLETED_ANNOTATION) }),
    namesVolume: ({ claim: { spec } }) => ({
      answer: Boolean(spec.volumeName),
      volume: spec.volumeName ?? '',
    }),
    hasMatch: ({ volume }) => ({ answer: volume !== null, volume: volume?.metadata.name ?? '' }),
    getsDefaultClass: (sync) => {
      const storageClass = getClassToAssign(sync);
      return { answer: storageClass !== '', storageClass };
    },
    waitsForConsumer: (sync) => ({
      answer: isBindingDelayed(sync) && !hasAnnotation(sync.claim, SELECTED_NODE_ANNOTATION),
    }),
    hasStorageClass: ({ claim }) => {
      const storageClass = getStorageClassName(claim);
      return { answer: storageClass !== '', storageClass };
    },
    canBindNamedVolume: (sync) => {
      const problem = findNamedVolumeProblem(sync);
      return { answer: problem === null, problem: problem ?? '' };
    },
    hasItsVolume: ({ claim, volume }) => {
      const owner = volume?.spec.claimRef;
      const exists = volume !== null;
      return {
        answer: exists && (owner === undefined || owner.uid === claim.metadata.uid),
        exists,
      };
    },
  },
});

/** A volume's reconcile (syncVolume). */
export const volumeChart = setupReconcile<VolumeSync>().createMachine({
  id: 'volume',
  controllers: ['persistentvolume-binder-controller'],
  initial: 'getVolume',
  states: {
    getVolume: {
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'isUnclaimed', target: 'markAvailable' },
          { target: 'getClaim' },
        ],
      },
    },
    getClaim: {
      on: {
        DONE: [
          { guard: 'isClaimGone', target: 'releaseVolume' },
          { guard: 'isBoundBothWays', target: 'markBound' },
          { guard: 'isClaimUnbound', target: 'queueClaim' },
          { guard: 'isDisposable', target: 'releaseVolume' },
          { target: 'unbindVolume' },
        ],
      },
    },
    releaseVolume: {
      on: { DONE: [{ guard: 'hasDeletePolicy', target: 'deleteVolume' }, { target: 'done' }] },
    },
    markAvailable: { on: { DONE: 'done' } },
    markBound: { on: { DONE: 'done' } },
    queueClaim: { on: { DONE: 'done' } },
    unbindVolume: { on: { DONE: 'done' } },
    deleteVolume: { on: { DONE: 'done' } },
  },
  steps: {
    *getClaim(sync) {
      sync.claim = yield* findBoundClaim(sync.ctx, sync.volume);
    },
    releaseVolume,
    markAvailable: ({ ctx, volume }) => updateVolumePhase(ctx, volume, 'Available'),
    markBound: ({ ctx, volume }) => updateVolumePhase(ctx, volume, 'Bound'),
    queueClaim,
    unbindVolume,
    deleteVolume,
  },
  guards: {
    // A claimRef without a UID only reserves the volume.
    isUnclaimed: ({ volume }) => ({ answer: !volume.spec.claimRef?.uid }),
    isClaimGone: ({ volume, claim }) => ({ answer: claim === null, claim: getClaimRefKey(volume) }),
    isBoundBothWays: ({ volume, claim }) => ({
      answer: claim?.spec.volumeName === volume.metadata.name,
    }),
    isClaimUnbound: ({ claim }) => ({
      answer: !claim?.spec.volumeName,
      volume: claim?.spec.volumeName ?? '',
    }),
    isDisposable: ({ volume }) => ({
      answer:
        hasAnnotation(volume, PROVISIONED_BY_ANNOTATION) &&
        volume.spec.persistentVolumeReclaimPolicy === 'Delete',
    }),
    hasDeletePolicy: ({ volume }) => {
      const policy = volume.spec.persistentVolumeReclaimPolicy ?? '';
      return { answer: policy === 'Delete', policy };
    },
  },
});
