/**
 * The disruption controller.
 *
 * Simplified: A pod's change reaches all budgets that select it. A stale `DisruptionTarget` is not
 * cleared.
 */

import { isSameJson } from '../../../base/kernel/json';
import { buildApiPath, getObjectKey } from '../../../kube/api/api';
import { withDisruptionsAllowed } from '../../../kube/api/budgets';
import { isReady } from '../../../kube/api/conditions';
import { selectorMatches } from '../../../kube/api/labelSelectors';
import { formatTimestamp, toRunMicros } from '../../../kube/api/time';
import type {
  PodDisruptionBudget as Budget,
  KubeObject,
  OwnerReference,
  Pod,
} from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import {
  getCached,
  getControllerRef,
  listCachedInNamespace,
  resolveControllerRef,
} from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import {
  buildUpdateRequest,
  discoverOwnerResource,
} from '../../../kube/controller-runtime/controllerRef';
import { resolveIntOrPercent } from './deployment/rollout';

/**
 * Computes how many pods each PodDisruptionBudget allows to be evicted (pkg/controller/disruption).
 */
export const disruptionController = defineController<null>({
  name: 'disruption-controller',
  eventSource: 'controllermanager',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  ignoresPodsWithout: 'poddisruptionbudgets',
  eventHandlers: {
    poddisruptionbudgets: ({ object }: InformerChange, ctx) => ctx.enqueue(getObjectKey(object)),
    pods: onPodChange,
  },
  readOnlyCaches: ['replicasets', 'deployments', 'statefulsets', 'replicationcontrollers'],
  sync: syncBudget,
});

/** An evicted pod that still exists after this time counts as healthy again (DeletionTimeout). */
const DELETION_TIMEOUT_MICROS = 120_000_000;

function onPodChange(
  { object: { metadata } }: InformerChange<Pod>,
  ctx: ControllerContext<null>,
): void {
  for (const budget of listCachedInNamespace(
    ctx.caches,
    'poddisruptionbudgets',
    metadata.namespace,
  ))
    if (selectorMatches(budget.spec.selector, metadata.labels)) ctx.enqueue(getObjectKey(budget));
}

function* syncBudget(ctx: SyncContext<null>): SyncTask {
  const budget = getCached(ctx.caches, 'poddisruptionbudgets', ctx.key);
  if (budget === null) return;
  const pods = listCachedInNamespace(ctx.caches, 'pods', budget.metadata.namespace).filter(
    ({ metadata }) => selectorMatches(budget.spec.selector, metadata.labels),
  );
  if (pods.length === 0) ctx.recordEvent(budget, 'Normal', 'NoPods', 'No matching pods found');
  const expected = yield* getExpectedPodCount(ctx, budget, pods);
  const time = formatTimestamp(ctx.epoch, ctx.now);
  let next: Budget;
  if (typeof expected === 'string') {
    const message = `Failed to calculate the number of expected pods: ${expected}`;
    ctx.recordEvent(budget, 'Warning', 'CalculateExpectedPodCountFailed', message);
    next = withDisruptionsAllowed(budget, 0, time, expected);
  } else {
    const status = computeBudgetStatus(ctx, budget, pods, expected);
    next = withDisruptionsAllowed({ ...budget, status }, status.disruptionsAllowed, time);
  }
  if (!isSameJson(next.status, budget.status))
    yield* unwrapResponse(
      yield* callApi(buildUpdateRequest('poddisruptionbudgets', next, 'status')),
    );
}

/**
 * Returns the expected number of pods, or an error. A percentage or maxUnavailable needs the scale
 * of the pods' workloads.
 */
function* getExpectedPodCount(
  ctx: SyncContext<null>,
  budget: Budget,
  pods: readonly Pod[],
): SyncTask<number | string> {
  const { minAvailable, maxUnavailable } = budget.spec;
  if (typeof minAvailable === 'number') return pods.length;
  if (minAvailable === undefined && maxUnavailable === undefined) return 0;
  const sizes = new Map<string, number>();
  const unmanaged: string[] = [];
  for (const pod of pods) {
    const { name } = pod.metadata;
    const replicaSet = resolveControllerRef(ctx.caches, 'replicasets', 'ReplicaSet', pod);
    const workload = replicaSet
      ? (resolveControllerRef(ctx.caches, 'deployments', 'Deployment', replicaSet) ?? replicaSet)
      : (resolveControllerRef(ctx.caches, 'statefulsets', 'StatefulSet', pod) ??
        resolveControllerRef(ctx.caches, 'replicationcontrollers', 'ReplicationController', pod));
    const owner = getControllerRef(pod);
    if (workload !== null) sizes.set(workload.metadata.uid, workload.spec.replicas);
    else if (owner === null) unmanaged.push(name);
    else if (!sizes.has(owner.uid)) {
      const size = yield* fetchOwnerScale(pod, owner);
      if (typeof size === 'string') return size;
      sizes.set(owner.uid, size);
    }
  }
  if (unmanaged.length > 0)
    ctx.recordEvent(
      budget,
      'Warning',
      'UnmanagedPods',
      `Pods selected by this PodDisruptionBudget (selector: ${formatGoSelector(budget)}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`,
    );
  return [...sizes.values()].reduce((sum, size) => sum + size, 0);
}

/** Fetches the scale of an owner that is in no cache, or returns an error (getScaleController). */
function* fetchOwnerScale({ metadata }: Pod, owner: OwnerReference): SyncTask<number | string> {
  const group = owner.apiVersion.split('/').at(-2) ?? '';
  const served = yield* discoverOwnerResource(owner);
  if (served === null) return `no matches for kind "${owner.kind}" in group "${group}"`;
  if (!served.hasScale)
    return `${served.resource}${group && `.${group}`} does not implement the scale subresource`;
  const path = buildApiPath(served, {
    namespace: metadata.namespace,
    name: owner.name,
    sub: 'scale',
  });
  const { code, error, body } = yield* callApi({ method: 'GET', path });
  if (error !== '' && code !== 404) return error;
  const scale = body as (KubeObject & { readonly spec?: { readonly replicas?: number } }) | null;
  return scale?.metadata?.uid === owner.uid
    ? (scale.spec?.replicas ?? 0)
    : `found no controllers for pod "${metadata.name}"`;
}

/** Formats the budget's selector as Go prints it. */
function formatGoSelector({ spec }: Budget): string {
  const { matchLabels = {}, matchExpressions = [] } = spec.selector ?? {};
  const labels = Object.keys(matchLabels)
    .sort()
    .map((key) => `${key}: ${matchLabels[key]},`);
  const terms = matchExpressions.map(
    ({ key, operator, values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
  );
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${terms.join('')}},}`;
}

function computeBudgetStatus(
  ctx: SyncContext<null>,
  budget: Budget,
  pods: readonly Pod[],
  expectedPods: number,
) {
  const { minAvailable = 0, maxUnavailable } = budget.spec;
  const share = resolveIntOrPercent(maxUnavailable ?? minAvailable, expectedPods, Math.ceil) ?? 0;
  const desiredHealthy = maxUnavailable === undefined ? share : Math.max(0, expectedPods - share);
  const evicted = new Map(Object.entries(budget.status?.disruptedPods ?? {}));
  const disruptedPods: Record<string, string> = {};
  let currentHealthy = 0;
  for (const pod of pods) {
    const { name, deletionTimestamp } = pod.metadata;
    if (deletionTimestamp !== undefined) continue;
    const evictedAt = evicted.get(name);
    if (evictedAt) {
      const remaining = toRunMicros(ctx.epoch, evictedAt) + DELETION_TIMEOUT_MICROS - ctx.now;
      if (remaining > 0) {
        disruptedPods[name] = evictedAt;
        ctx.enqueue(ctx.key, remaining);
        continue;
      }
      // Upstream prints the namespace twice.
      const { namespace } = budget.metadata;
      const message = `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`;
      ctx.recordEvent(pod, 'Warning', 'NotDeleted', message);
    }
    if (isReady(pod)) currentHealthy += 1;
  }
  return {
    observedGeneration: budget.metadata.generation ?? 0,
    ...(Object.keys(disruptedPods).length > 0 && { disruptedPods }),
    disruptionsAllowed: expectedPods === 0 ? 0 : Math.max(0, currentHealthy - desiredHealthy),
    currentHealthy,
    desiredHealthy,
    expectedPods,
    conditions: budget.status?.conditions ?? [],
  };
}
