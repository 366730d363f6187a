import { canonicalJson } from '../../../../base/kernel/json';
import { setupReconcile } from '../../../../kube/controller-runtime/reconcileChart';
import {
  areOldPodsRunning,
  getAvailableReplicas,
  getDesiredReplicas,
  getMaxSurge,
  getMaxUnavailable,
  isActiveSet,
  isScalingEvent,
  sumReplicas,
} from './rollout';
import type { DeploymentSync } from './sync';

/** A Deployment's reconcile (deployment_controller.go, syncDeployment; rolling.go; recreate.go). */
export const deploymentChart = setupReconcile<DeploymentSync>().createMachine({
  id: 'deployment',
  controllers: ['deployment-controller'],
  initial: 'getDeployment',
  states: {
    getDeployment: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'selectsAllPods', target: 'reportEmptySelector' },
          { target: 'claimReplicaSets' },
        ],
      },
    },
    reportEmptySelector: { tags: 'compare', on: { DONE: 'done' } },
    claimReplicaSets: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isBeingDeleted', target: 'syncStatusOnly' },
          { target: 'checkPausedConditions' },
        ],
      },
    },
    checkPausedConditions: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isPaused', target: 'scale' },
          { guard: 'isScalingEvent', target: 'scale' },
          { guard: 'isRecreate', target: 'rolloutRecreate' },
          { target: 'rolloutRolling' },
        ],
      },
    },
    scale: { tags: 'act', on: { DONE: 'syncStatusOnly' } },
    rolloutRecreate: {
      tags: ['compare', 'act'],
      on: {
        DONE: [
          { guard: 'areOldPodsRunning', target: 'syncRolloutStatus' },
          { target: 'reconcileNewReplicaSet' },
        ],
      },
    },
    rolloutRolling: {
      tags: ['compare', 'act'],
      on: {
        DONE: [
          { guard: 'canScaleNew', target: 'reconcileNewReplicaSet' },
          { guard: 'canScaleDownOld', target: 'reconcileOldReplicaSets' },
          { target: 'cleanupDeployment' },
        ],
      },
    },
    reconcileNewReplicaSet: {
      tags: 'act',
      on: {
        DONE: [
          { guard: 'isRecreate', target: 'cleanupDeployment' },
          { target: 'syncRolloutStatus' },
        ],
      },
    },
    reconcileOldReplicaSets: { tags: 'act', on: { DONE: 'syncRolloutStatus' } },
    cleanupDeployment: { tags: 'status', on: { DONE: 'syncRolloutStatus' } },
    syncStatusOnly: { tags: 'status', on: { DONE: 'done' } },
    syncRolloutStatus: { tags: 'status', on: { DONE: 'done' } },
  },
  steps: {
    reportEmptySelector: (sync) => sync.reportEmptySelector(),
    claimReplicaSets: (sync) => sync.claimReplicaSets(),
    *checkPausedConditions(sync) {
      yield* sync.checkPausedConditions();
      yield* sync.syncNewReplicaSet(false);
    },
    scale: (sync) => sync.scale(),
    rolloutRecreate: (sync) => sync.scaleDownForRecreate(),
    *rolloutRolling(sync) {
      yield* sync.syncNewReplicaSet(true);
      sync.decideRollingStep();
    },
    reconcileNewReplicaSet: (sync) => sync.reconcileNewReplicaSet(),
    reconcileOldReplicaSets: (sync) => sync.reconcileOldReplicaSets(),
    cleanupDeployment: (sync) => sync.cleanUpWhenDone(),
    *syncStatusOnly(sync) {
      yield* sync.syncNewReplicaSet(false);
      yield* sync.syncDeploymentStatus();
    },
    syncRolloutStatus: (sync) => sync.syncRolloutStatus(),
  },
  guards: {
    selectsAllPods: ({ deployment }) => ({
      answer: canonicalJson(deployment.spec.selector) === '{}',
    }),
    isBeingDeleted: ({ deployment }) => ({
      answer: deployment.metadata.deletionTimestamp !== undefined,
    }),
    isPaused: ({ deployment: { spec }, all }) => ({
      answer: spec.paused === true,
      wanted: spec.replicas,
      existing: sumReplicas(all, getDesiredReplicas),
    }),
    isScalingEvent: ({ deployment, all }) => ({
      answer: isScalingEvent(deployment, all),
      wanted: deployment.spec.replicas,
      existing: sumReplicas(all, getDesiredReplicas),
    }),
    isRecreate: ({ deployment }) => ({ answer: deployment.spec.strategy.type === 'Recreate' }),
    areOldPodsRunning: (sync) => ({
      answer:
        sync.old.some(isActiveSet) || areOldPodsRunning(sync.newest, sync.old, sync.getPodsBySet()),
    }),
    canScaleNew: (sync) => {
      const { deployment, newest, all } = sync;
      const step = sync.planNewScale();
      const size = newest?.spec.replicas ?? 0;
      return {
        answer: step !== null,
        size,
        to: step?.to ?? size,
        wanted: deployment.spec.replicas,
        total: sumReplicas(all, getDesiredReplicas),
        allowed: deployment.spec.replicas + getMaxSurge(deployment),
      };
    },
    canScaleDownOld: (sync) => ({
      answer: sync.planOldScaleDown().length > 0,
      old: sumReplicas(sync.old, getDesiredReplicas),
      available: sumReplicas(sync.all, getAvailableReplicas),
      needed: sync.deployment.spec.replicas - getMaxUnavailable(sync.deployment),
    }),
  },
});
