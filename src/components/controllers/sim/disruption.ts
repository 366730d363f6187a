import { isSameJson } from '../../../kernel/json';
import { keyOf, pathOf } from '../../../kube/api';
import { withAllowance } from '../../../kube/budgets';
import type { Change } from '../../../kube/client/informer';
import { selects } from '../../../kube/labelSelectors';
import { sinceStart, timestamp } from '../../../kube/time';
import type {
  PodDisruptionBudget as Budget,
  KubeObject,
  OwnerReference,
  Pod,
} from '../../../kube/types';
import { partOf } from './deployment/rollout';
import { controllerOf, known, knownIn, resolved } from './machinery/caches';
import { servedAs, updating } from './machinery/owning';
import { isReady } from './machinery/pods';
import { ask, controller, type Desk, must, type Sync, type SyncContext } from './machinery/syncing';

/** Counts for each budget how many of its pods may be taken away (pkg/controller/disruption). */
export const disruptionController = controller<null>({
  name: 'disruption-controller',
  signs: 'controllermanager',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: {
    poddisruptionbudgets: ({ object }: Change, desk) => desk.queue(keyOf(object)),
    pods: hearPod,
  },
  reads: ['replicasets', 'deployments', 'statefulsets', 'replicationcontrollers'],
  sync,
});

/** An evicted pod that is still there after so long counts again (DeletionTimeout). */
const DELETION = 120_000_000;

function hearPod({ object: { metadata } }: Change<Pod>, desk: Desk<null>): void {
  for (const budget of knownIn(desk.caches, 'poddisruptionbudgets', metadata.namespace))
    if (selects(budget.spec.selector, metadata.labels)) desk.queue(keyOf(budget));
}

function* sync(job: SyncContext<null>): Sync {
  const budget = known(job.caches, 'poddisruptionbudgets', job.key);
  if (budget === null) return;
  const pods = knownIn(job.caches, 'pods', budget.metadata.namespace).filter(({ metadata }) =>
    selects(budget.spec.selector, metadata.labels),
  );
  if (pods.length === 0) job.report(budget, 'Normal', 'NoPods', 'No matching pods found');
  const expected = yield* expectedOf(job, budget, pods);
  const time = timestamp(job.epoch, job.now);
  let next: Budget;
  if (typeof expected === 'string') {
    const message = `Failed to calculate the number of expected pods: ${expected}`;
    job.report(budget, 'Warning', 'CalculateExpectedPodCountFailed', message);
    next = withAllowance(budget, 0, time, expected);
  } else {
    const status = counted(job, budget, pods, expected);
    next = withAllowance({ ...budget, status }, status.disruptionsAllowed, time);
  }
  if (!isSameJson(next.status, budget.status))
    yield* must(yield* ask(updating('poddisruptionbudgets', next, 'status')));
}

/** How many pods there ought to be, or why nobody can tell. A share needs the sizes of their workloads. */
function* expectedOf(
  job: SyncContext<null>,
  budget: Budget,
  pods: readonly Pod[],
): Sync<number | string> {
  const { minAvailable, maxUnavailable } = budget.spec;
  if (typeof minAvailable === 'number') return pods.length;
  if (minAvailable === undefined && maxUnavailable === undefined) return 0;
  const sizes = new Map<string, number>();
  const unmanaged: string[] = [];
  for (const pod of pods) {
    const { name } = pod.metadata;
    const set = resolved(job.caches, 'replicasets', 'ReplicaSet', pod);
    const workload = set
      ? (resolved(job.caches, 'deployments', 'Deployment', set) ?? set)
      : (resolved(job.caches, 'statefulsets', 'StatefulSet', pod) ??
        resolved(job.caches, 'replicationcontrollers', 'ReplicationController', pod));
    const owner = controllerOf(pod);
    if (workload !== null) sizes.set(workload.metadata.uid, workload.spec.replicas);
    else if (owner === null) unmanaged.push(name);
    else if (!sizes.has(owner.uid)) {
      const size = yield* scaleOf(pod, owner);
      if (typeof size === 'string') return size;
      sizes.set(owner.uid, size);
    }
  }
  if (unmanaged.length > 0)
    job.report(
      budget,
      'Warning',
      'UnmanagedPods',
      `Pods selected by this PodDisruptionBudget (selector: ${printed(budget)}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`,
    );
  return [...sizes.values()].reduce((sum, size) => sum + size, 0);
}

/** Of an owner that no cache has, or why there is none (getScaleController). */
function* scaleOf({ metadata }: Pod, owner: OwnerReference): Sync<number | string> {
  const group = owner.apiVersion.split('/').at(-2) ?? '';
  const served = yield* servedAs(owner);
  if (served === null) return `no matches for kind "${owner.kind}" in group "${group}"`;
  if (!served.hasScale)
    return `${served.resource}${group && `.${group}`} does not implement the scale subresource`;
  const path = pathOf(served, { namespace: metadata.namespace, name: owner.name, sub: 'scale' });
  const { code, error, body } = yield* ask({ method: 'GET', path });
  if (error !== '' && code !== 404) return error;
  const scale = body as (KubeObject & { readonly spec?: { readonly replicas?: number } }) | null;
  return scale?.metadata?.uid === owner.uid
    ? (scale.spec?.replicas ?? 0)
    : `found no controllers for pod "${metadata.name}"`;
}

/** Its selector, as Go prints one. */
function printed({ spec }: Budget): string {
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

function counted(
  job: SyncContext<null>,
  budget: Budget,
  pods: readonly Pod[],
  expectedPods: number,
) {
  const { minAvailable = 0, maxUnavailable } = budget.spec;
  const share = partOf(maxUnavailable ?? minAvailable, expectedPods, Math.ceil) ?? 0;
  const desiredHealthy = maxUnavailable === undefined ? share : Math.max(0, expectedPods - share);
  const evicted = new Map(Object.entries(budget.status?.disruptedPods ?? {}));
  const disruptedPods: Record<string, string> = {};
  let currentHealthy = 0;
  for (const pod of pods) {
    const { name, deletionTimestamp } = pod.metadata;
    if (deletionTimestamp !== undefined) continue;
    const since = evicted.get(name);
    if (since) {
      const left = sinceStart(job.epoch, since) + DELETION - job.now;
      if (left > 0) {
        disruptedPods[name] = since;
        job.queue(job.key, left);
        continue;
      }
      // The original names the namespace twice.
      const { namespace } = budget.metadata;
      const message = `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`;
      job.report(pod, 'Warning', 'NotDeleted', message);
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
