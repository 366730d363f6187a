/**
 * Computes a Deployment's status: replica counts, conditions and progress (progress.go,
 * deployment_util.go).
 */

import type { Micros } from '../../../../base/kernel/types';
import { formatTimestamp, toRunMicros } from '../../../../kube/api/time';
import type { Deployment, ReplicaSet } from '../../../../kube/api/types';
import { UNLIMITED } from './revisions';
import {
  getAvailableReplicas,
  getDesiredReplicas,
  getMaxUnavailable,
  sumReplicas,
} from './rollout';

export type DeploymentStatus = Deployment['status'];
export type DeploymentCondition = NonNullable<DeploymentStatus['conditions']>[number];

export interface Clock {
  readonly epoch: Micros;
  readonly now: Micros;
}

export function getDeploymentCondition(
  { conditions = [] }: DeploymentStatus,
  type: string,
): DeploymentCondition | null {
  return conditions.find((condition) => condition.type === type) ?? null;
}

export function newDeploymentCondition(
  type: string,
  status: DeploymentCondition['status'],
  reason: string,
  message: string,
  { epoch, now }: Clock,
): DeploymentCondition {
  const at = formatTimestamp(epoch, now);
  return { type, status, lastUpdateTime: at, lastTransitionTime: at, reason, message };
}

/**
 * Sets a condition unless its status and reason are unchanged. lastTransitionTime changes only with
 * the status.
 */
export function withCondition(
  status: DeploymentStatus,
  condition: DeploymentCondition,
): DeploymentStatus {
  const before = getDeploymentCondition(status, condition.type);
  const isSame = before?.status === condition.status;
  if (isSame && before?.reason === condition.reason) return status;
  const { lastTransitionTime } = isSame && before !== null ? before : condition;
  const next = { ...condition, ...(lastTransitionTime !== undefined && { lastTransitionTime }) };
  return { ...status, conditions: [...filterOutCondition(status, condition.type), next] };
}

function filterOutCondition(
  { conditions = [] }: DeploymentStatus,
  type: string,
): readonly DeploymentCondition[] {
  return conditions.filter((condition) => condition.type !== type);
}

export function withoutCondition(status: DeploymentStatus, type: string): DeploymentStatus {
  const rest = filterOutCondition(status, type);
  if (rest.length === (status.conditions ?? []).length) return status;
  const { conditions: _, ...counts } = status;
  return rest.length === 0 ? counts : { ...status, conditions: rest };
}

/** Sums the counts of all ReplicaSets. Zero counts are omitted, as in Go. */
export function calculateDeploymentStatus(
  deployment: Deployment,
  newest: ReplicaSet | null,
  all: readonly ReplicaSet[],
  clock: Clock,
): DeploymentStatus {
  const { metadata, spec, status } = deployment;
  const availableCount = sumReplicas(all, getAvailableReplicas);
  const counts = {
    observedGeneration: metadata.generation ?? 0,
    replicas: sumReplicas(all, ({ status }) => status.replicas),
    updatedReplicas: newest?.status.replicas ?? 0,
    readyReplicas: sumReplicas(all, ({ status }) => status.readyReplicas),
    availableReplicas: availableCount,
    unavailableReplicas: Math.max(0, sumReplicas(all, getDesiredReplicas) - availableCount),
  };
  const { conditions, collisionCount } = status;
  const next: DeploymentStatus = {
    ...Object.fromEntries(Object.entries(counts).filter(([, number]) => number > 0)),
    // ReplicaSets report this, even if it is zero, in the releases that have it.
    ...(all.some((set) => set.status.terminatingReplicas !== undefined) && {
      terminatingReplicas: sumReplicas(all, (set) => set.status.terminatingReplicas),
    }),
    ...(conditions !== undefined && { conditions }),
    ...(collisionCount !== undefined && { collisionCount }),
  };
  const hasMinimumAvailability = availableCount >= spec.replicas - getMaxUnavailable(deployment);
  return withCondition(
    next,
    hasMinimumAvailability
      ? newDeploymentCondition(
          'Available',
          'True',
          'MinimumReplicasAvailable',
          'Deployment has minimum availability.',
          clock,
        )
      : newDeploymentCondition(
          'Available',
          'False',
          'MinimumReplicasUnavailable',
          'Deployment does not have minimum availability.',
          clock,
        ),
  );
}

export function hasProgressDeadline({ spec }: Deployment): boolean {
  return (spec.progressDeadlineSeconds ?? UNLIMITED) !== UNLIMITED;
}

/** Whether all pods are updated and available and no old pod is left. */
export function isDeploymentComplete(
  { metadata, spec }: Deployment,
  status: DeploymentStatus,
): boolean {
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = status;
  const sizes = [replicas, updatedReplicas, availableReplicas];
  return (
    sizes.every((size) => size === spec.replicas) &&
    (status.observedGeneration ?? 0) >= (metadata.generation ?? 0)
  );
}

/** More updated, ready or available pods, or fewer old ones, all count as progress. */
export function isProgressing(before: DeploymentStatus, after: DeploymentStatus): boolean {
  const countOldReplicas = ({ replicas = 0, updatedReplicas = 0 }: DeploymentStatus) =>
    replicas - updatedReplicas;
  const hasIncreased = (field: 'updatedReplicas' | 'readyReplicas' | 'availableReplicas') =>
    (after[field] ?? 0) > (before[field] ?? 0);
  return (
    hasIncreased('updatedReplicas') ||
    countOldReplicas(after) < countOldReplicas(before) ||
    hasIncreased('readyReplicas') ||
    hasIncreased('availableReplicas')
  );
}

export function isTimedOut(
  deployment: Deployment,
  status: DeploymentStatus,
  { epoch, now }: Clock,
): boolean {
  const condition = getDeploymentCondition(status, 'Progressing');
  if (!hasProgressDeadline(deployment) || condition === null) return false;
  if (condition.reason === 'NewReplicaSetAvailable') return false;
  if (condition.reason === 'ProgressDeadlineExceeded') return true;
  return getProgressDeadline(deployment, condition, epoch) < now;
}

function getProgressDeadline(
  { spec }: Deployment,
  { lastUpdateTime = '' }: DeploymentCondition,
  epoch: Micros,
): Micros {
  return toRunMicros(epoch, lastUpdateTime) + (spec.progressDeadlineSeconds ?? 0) * 1_000_000;
}

/** Computes the status including the Progressing and ReplicaFailure conditions. */
export function calculateRolloutStatus(
  deployment: Deployment,
  newest: ReplicaSet | null,
  all: readonly ReplicaSet[],
  clock: Clock,
): DeploymentStatus {
  const status = calculateDeploymentStatus(deployment, newest, all, clock);
  const progressed = hasProgressDeadline(deployment)
    ? withProgressingCondition(deployment, newest, status, clock)
    : withoutCondition(status, 'Progressing');
  const failure = getReplicaFailure(newest, all);
  return failure === null
    ? withoutCondition(progressed, 'ReplicaFailure')
    : withCondition(progressed, failure);
}

function withProgressingCondition(
  deployment: Deployment,
  newest: ReplicaSet | null,
  status: DeploymentStatus,
  clock: Clock,
): DeploymentStatus {
  const before = getDeploymentCondition(deployment.status, 'Progressing');
  // The rollout is complete, so later changes such as scaling do not count as a rollout.
  const { replicas = 0, updatedReplicas = 0 } = status;
  if (replicas === updatedReplicas && before?.reason === 'NewReplicaSetAvailable') return status;
  const subject =
    newest === null
      ? `Deployment "${deployment.metadata.name}"`
      : `ReplicaSet "${newest.metadata.name}"`;
  const createCondition = (value: 'True' | 'False', reason: string, message: string) =>
    newDeploymentCondition('Progressing', value, reason, `${subject} ${message}`, clock);
  if (isDeploymentComplete(deployment, status))
    return withCondition(
      status,
      createCondition('True', 'NewReplicaSetAvailable', 'has successfully progressed.'),
    );
  if (isProgressing(deployment.status, status)) {
    const next = createCondition('True', 'ReplicaSetUpdated', 'is progressing.');
    const { lastTransitionTime } = before?.status === 'True' ? before : next;
    // Replace the condition even if only the time of the last progress changed.
    const transition = lastTransitionTime === undefined ? {} : { lastTransitionTime };
    return withCondition(withoutCondition(status, 'Progressing'), { ...next, ...transition });
  }
  return isTimedOut(deployment, status, clock)
    ? withCondition(
        status,
        createCondition('False', 'ProgressDeadlineExceeded', 'has timed out progressing.'),
      )
    : status;
}

/** Returns a ReplicaSet's ReplicaFailure condition, preferring that of the new ReplicaSet. */
function getReplicaFailure(
  newest: ReplicaSet | null,
  all: readonly ReplicaSet[],
): DeploymentCondition | null {
  const findFailure = (set: ReplicaSet) =>
    set.status.conditions?.find(({ type }) => type === 'ReplicaFailure') ?? null;
  const newestFailure = newest === null ? null : findFailure(newest);
  const found =
    newestFailure ?? all.map(findFailure).find((condition) => condition !== null) ?? null;
  if (found === null) return null;
  const { lastTransitionTime } = found;
  return {
    ...found,
    ...(lastTransitionTime !== undefined && { lastUpdateTime: lastTransitionTime }),
  };
}

/**
 * Returns the microseconds until the rollout should be checked for being stuck, or null if there is
 * no deadline to wait for.
 */
export function getTimeUntilDeadline(
  deployment: Deployment,
  status: DeploymentStatus,
  { epoch, now }: Clock,
): Micros | null {
  const condition = getDeploymentCondition(deployment.status, 'Progressing');
  if (!hasProgressDeadline(deployment) || condition === null) return null;
  if (isDeploymentComplete(deployment, status) || condition.reason === 'ProgressDeadlineExceeded')
    return null;
  const remaining = getProgressDeadline(deployment, condition, epoch) - now;
  return remaining < 1_000_000 ? 0 : remaining;
}
