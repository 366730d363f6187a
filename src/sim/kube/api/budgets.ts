/** PodDisruptionBudget status helpers, shared by the disruption controller and the API server. */

import type { Condition, PodDisruptionBudget } from './types';

/** A budget allows no disruptions until its controller has counted the pods. */
export const INITIAL_BUDGET_STATUS: NonNullable<PodDisruptionBudget['status']> = {
  disruptionsAllowed: 0,
  currentHealthy: 0,
  desiredHealthy: 0,
  expectedPods: 0,
};

/**
 * Sets the allowed disruptions and the matching condition. The controller does this on sync, and
 * the API server on each eviction (component-helpers apps/poddisruptionbudget). `error` explains
 * why the pods could not be counted.
 */
export function withDisruptionsAllowed(
  budget: PodDisruptionBudget,
  disruptionsAllowed: number,
  time: string,
  error = '',
): PodDisruptionBudget {
  const { status: before = INITIAL_BUDGET_STATUS } = budget;
  const { conditions = [], observedGeneration } = before;
  const type = 'DisruptionAllowed';
  const old = conditions.find((candidate) => candidate.type === type);
  const [status, reason] =
    disruptionsAllowed > 0
      ? (['True', 'SufficientPods'] as const)
      : (['False', 'InsufficientPods'] as const);
  const condition: Condition = {
    type,
    status,
    ...(observedGeneration !== undefined && { observedGeneration }),
    lastTransitionTime: (old?.status === status && old.lastTransitionTime) || time,
    reason: error === '' ? reason : 'SyncFailed',
    message: error,
  };
  const others = conditions.filter((candidate) => candidate !== old);
  return {
    ...budget,
    status: { ...before, disruptionsAllowed, conditions: [...others, condition] },
  };
}
