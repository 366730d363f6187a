import { isReady } from '../../../../kube/api/conditions';
import { isPodTerminal } from '../../../../kube/api/pods';
import type { Pod } from '../../../../kube/api/types';
import { setupReconcile } from '../../../../kube/controller-runtime/reconcileChart';
import { getRevisionHash } from '../controllerRevisions';
import {
  claimPodsAndRevisions,
  createMissingPod,
  deleteFinishedPod,
  isCreated,
  isPodTerminating,
  performRollingUpdate,
  processCondemnedPods,
  processReplicasInOrder,
  processReplicasInParallel,
  repairPendingPod,
  type StatefulSetSync,
  updateStatus,
} from './sync';

/**
 * A StatefulSet's reconcile (stateful_set_control.go, updateStatefulSet). It handles desired pods,
 * then excess pods, and only then the update. With ordered management, a pod that never becomes
 * ready therefore blocks even a fixed template (kubernetes/kubernetes#67250).
 */
export const statefulSetChart = setupReconcile<StatefulSetSync>().createMachine({
  id: 'statefulSet',
  controllers: ['statefulset-controller'],
  initial: 'getStatefulSet',
  states: {
    getStatefulSet: {
      tags: 'compare',
      on: { DONE: [{ guard: 'isNotFound', target: 'done' }, { target: 'claimPods' }] },
    },
    claimPods: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isBeingDeleted', target: 'updateStatus' },
          { guard: 'isParallel', target: 'processInParallel' },
          { target: 'processInOrder' },
        ],
      },
    },
    processInOrder: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'hasFailed', target: 'updateStatus' },
          { guard: 'isPodMissing', target: 'createPod' },
          { guard: 'isPodFinished', target: 'deleteFinishedPod' },
          { guard: 'isPodUnavailable', target: 'waitForPod' },
          { target: 'processCondemned' },
        ],
      },
    },
    processInParallel: {
      tags: 'act',
      on: {
        DONE: [{ guard: 'hasFailed', target: 'updateStatus' }, { target: 'processCondemned' }],
      },
    },
    createPod: { tags: 'act', on: { DONE: 'updateStatus' } },
    deleteFinishedPod: { tags: 'act', on: { DONE: 'updateStatus' } },
    waitForPod: { tags: 'compare', on: { DONE: 'updateStatus' } },
    processCondemned: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isScalingDown', target: 'updateStatus' },
          { guard: 'needsRollingUpdate', target: 'rollingUpdate' },
          { target: 'updateStatus' },
        ],
      },
    },
    rollingUpdate: { tags: 'act', on: { DONE: 'updateStatus' } },
    updateStatus: { tags: 'status', on: { DONE: 'done' } },
  },
  steps: {
    claimPods: claimPodsAndRevisions,
    processInOrder: processReplicasInOrder,
    processInParallel: processReplicasInParallel,
    *createPod(sync) {
      if (sync.blocker !== null) sync.outcome = yield* createMissingPod(sync, sync.blocker);
    },
    *deleteFinishedPod(sync) {
      if (sync.blocker !== null) sync.outcome = yield* deleteFinishedPod(sync, sync.blocker);
    },
    *waitForPod(sync) {
      if (sync.blocker?.status.phase === 'Pending')
        sync.outcome = yield* repairPendingPod(sync, sync.blocker);
    },
    processCondemned: processCondemnedPods,
    *rollingUpdate(sync) {
      sync.outcome = yield* performRollingUpdate(sync);
    },
    updateStatus,
  },
  guards: {
    isBeingDeleted: ({ statefulSet }) => ({
      answer: statefulSet.metadata.deletionTimestamp !== undefined,
    }),
    isParallel: ({ isOrdered }) => ({ answer: !isOrdered }),
    hasFailed: ({ outcome }) => ({ answer: outcome !== '', error: outcome ?? '' }),
    isPodMissing: ({ blocker, replicas }) => ({
      answer: blocker !== null && !isCreated(blocker),
      pod: blocker?.metadata.name ?? '',
      wanted: replicas.length,
      existing: replicas.filter(isCreated).length,
    }),
    isPodFinished: ({ blocker }) => ({
      answer: blocker !== null && isPodTerminal(blocker),
      pod: blocker?.metadata.name ?? '',
      phase: blocker?.status.phase ?? '',
    }),
    isPodUnavailable: ({ blocker, replicas }) => ({
      answer: blocker !== null,
      pod: blocker?.metadata.name ?? '',
      reason: blocker === null ? '' : getUnavailableReason(blocker),
      nextMissing: replicas.find((pod) => !isCreated(pod))?.metadata.name ?? '',
    }),
    isScalingDown: ({ outcome, condemned }) => ({
      answer: outcome !== '',
      excess: condemned.length,
    }),
    needsRollingUpdate: ({ statefulSet, replicas, update }) => {
      const { type, rollingUpdate } = statefulSet.spec.updateStrategy;
      const partition = rollingUpdate?.partition ?? 0;
      const outdated = replicas
        .slice(partition)
        .filter((pod) => getRevisionHash(pod) !== update.metadata.name).length;
      return {
        answer: type === 'RollingUpdate' && outdated > 0,
        strategy: type,
        outdated,
        partition,
      };
    },
  },
});

function getUnavailableReason(pod: Pod) {
  if (isPodTerminating(pod)) return 'terminating';
  if (pod.status.phase === 'Pending') return 'pending';
  return pod.status.phase === 'Running' && isReady(pod) ? 'minReadySeconds' : 'notReady';
}
