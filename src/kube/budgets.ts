import type { Condition, PodDisruptionBudget } from './types';

/** Until its controller has counted, a budget allows nothing. */
export const UNCOUNTED: NonNullable<PodDisruptionBudget['status']> = {
  disruptionsAllowed: 0,
  currentHealthy: 0,
  desiredHealthy: 0,
  expectedPods: 0,
};

/**
 * A budget that allows so many disruptions, with the condition that says so: its controller writes it, and the API
 * server at each eviction (component-helpers apps/poddisruptionbudget). `error` = why its pods cannot be counted.
 */
export function withAllowance(
  budget: PodDisruptionBudget,
  disruptionsAllowed: number,
  time: string,
  error = '',
): PodDisruptionBudget {
  const { status: before = UNCOUNTED } = budget;
  const { conditions = [], observedGeneration } = before;
  const type = 'DisruptionAllowed';
  const old = conditions.find((one) => one.type === type);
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
  const others = conditions.filter((one) => one !== old);
  return {
    ...budget,
    status: { ...before, disruptionsAllowed, conditions: [...others, condition] },
  };
}
