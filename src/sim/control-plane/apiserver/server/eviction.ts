/**
 * Checks and updates the PodDisruptionBudget when a pod is evicted.
 *
 * Simplified: An eviction marks and deletes its pod in one write, and retries a budget conflict
 * immediately. If an unready pod changes meanwhile, its budget is checked again, where the real
 * server answers 429.
 */

import { buildApiPath } from '../../../kube/api/api';
import { INITIAL_BUDGET_STATUS, withDisruptionsAllowed } from '../../../kube/api/budgets';
import { isConditionTrue } from '../../../kube/api/conditions';
import { selectorMatches } from '../../../kube/api/labelSelectors';
import { formatTimestamp } from '../../../kube/api/time';
import type {
  KubeList,
  KubeObject,
  Pod,
  PodDisruptionBudget,
  Status,
} from '../../../kube/api/types';
import {
  type AdmissionAttributes,
  type AdmissionDecision,
  type AdmissionPlugin,
  ALLOWED,
} from '../admission/plugin';
import { budgetKind } from '../kinds/budgetKind';
import { createFailureStatus, forbiddenStatus, internalErrorStatus } from './status';

/** MaxDisruptedPodSize. */
const MAX_DISRUPTED_PODS = 2000;
/** EvictionsRetry. */
const CONFLICT_RETRY = { steps: 20, pauseMicros: 500_000 };
/** The pod has no budget, or its budget has been decremented. */
const FINALLY_ALLOWED: AdmissionDecision<number> = { isFinal: true };

/**
 * An eviction reads the pod's budget and decrements it before deleting, so that only one of two
 * concurrent evictions gets the last disruption (registry/core/pod/storage/eviction.go). This is
 * not a plugin that a flag could name, but it runs after the plugins through the same interface.
 */
export const disruptionBudgetCheck: AdmissionPlugin<KubeObject | null, number> = {
  name: 'PodDisruptionBudget',
  handles: ['CREATE pods/eviction'],
  validate: checkAndDecrementBudget,
};

function checkAndDecrementBudget({
  ctx,
  inFlight,
  response,
  isDryRun,
  memo: conflicts = 0,
}: AdmissionAttributes<KubeObject | null, number>): AdmissionDecision<number> {
  // Any other approval held only for the version of the pod that was checked: a pod that was
  // Pending or not ready may have become healthy since (shouldEnforceResourceVersion).
  if (inFlight.finallyAllowedBy === disruptionBudgetCheck.name) return ALLOWED;
  const pod = inFlight.existing as Pod; // the mutation stage has loaded it
  const { namespace, name, labels, deletionTimestamp } = pod.metadata;
  const { phase = '' } = pod.status;
  if (deletionTimestamp !== undefined || ['Pending', 'Succeeded', 'Failed'].includes(phase))
    return ALLOWED;
  const listBudgets = { method: 'GET', path: buildApiPath(budgetKind, { namespace }) } as const;
  if (response === undefined) return { waits: listBudgets, memo: conflicts };
  if (response.code === 409 && conflicts + 1 < CONFLICT_RETRY.steps) {
    // As in the controllers, the first retry is immediate.
    const waits = conflicts === 0 ? listBudgets : { after: CONFLICT_RETRY.pauseMicros };
    return { waits, memo: conflicts + 1 };
  }
  if (response.code >= 400) return { refused: response.body as Status };
  const { items } = response.body as Partial<KubeList<PodDisruptionBudget>>;
  // The response is not a list, so it is the updated budget.
  if (items === undefined) return FINALLY_ALLOWED;
  const [budget, secondBudget] = items.filter(({ spec }) => selectorMatches(spec.selector, labels));
  if (secondBudget !== undefined)
    return {
      refused: internalErrorStatus(
        'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
      ),
    };
  if (budget === undefined) return FINALLY_ALLOWED;
  if (canEvictUnhealthyPod(pod, budget)) return ALLOWED;
  const refused = getBudgetRejection(budget);
  if (refused !== null) return { refused };
  if (isDryRun) return ALLOWED;
  const { status = INITIAL_BUDGET_STATUS } = budget;
  const time = formatTimestamp(ctx.state.epoch, ctx.now);
  const updatedStatus = { ...status, disruptedPods: { ...status.disruptedPods, [name]: time } };
  return {
    waits: {
      method: 'PUT',
      path: buildApiPath(budgetKind, { ...budget.metadata, sub: 'status' }),
      body: withDisruptionsAllowed(
        { ...budget, status: updatedStatus },
        status.disruptionsAllowed - 1,
        time,
      ),
    },
    memo: conflicts,
  };
}

/** A pod that is not ready does not count toward the budget. */
function canEvictUnhealthyPod(
  pod: Pod,
  { spec, status = INITIAL_BUDGET_STATUS }: PodDisruptionBudget,
): boolean {
  if (isConditionTrue(pod.status.conditions, 'Ready')) return false;
  const { currentHealthy, desiredHealthy } = status;
  return (
    spec.unhealthyPodEvictionPolicy === 'AlwaysAllow' ||
    (currentHealthy >= desiredHealthy && desiredHealthy > 0)
  );
}

function getBudgetRejection({
  metadata,
  status = INITIAL_BUDGET_STATUS,
}: PodDisruptionBudget): Status | null {
  const { name, generation = 0 } = metadata;
  const { observedGeneration = 0, disruptionsAllowed, disruptedPods = {} } = status;
  const retryLater = (detail: string, extraDetails = {}) =>
    createFailureStatus(
      429,
      'TooManyRequests',
      "Cannot evict pod as it would violate the pod's disruption budget.",
      {
        causes: [
          { reason: 'DisruptionBudget', message: `The disruption budget ${name} ${detail}` },
        ],
        ...extraDetails,
      },
    );
  const forbid = (detail: string) =>
    forbiddenStatus({ ...budgetKind, resource: budgetKind.singular }, name, detail);
  if (observedGeneration < generation)
    return retryLater('is still being processed by the server.', { retryAfterSeconds: 10 });
  if (disruptionsAllowed < 0) return forbid('pdb disruptions allowed is negative');
  if (Object.keys(disruptedPods).length > MAX_DISRUPTED_PODS)
    return forbid('DisruptedPods map too big - too many evictions not confirmed by PDB controller');
  return disruptionsAllowed > 0
    ? null
    : retryLater(
        `needs ${status.desiredHealthy} healthy pods and has ${status.currentHealthy} currently`,
      );
}
