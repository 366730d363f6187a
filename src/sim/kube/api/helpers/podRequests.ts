/**
 * Computes pod requests and node allocatable amounts (component-helpers resource/helpers.go,
 * scheduler framework/types.go).
 */

import { isSameJson } from '../../../base/kernel/json';
import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { compareQuantities, toMilliValue, toWholeUnits } from '../quantity';
import type { Container, Node, Pod, ResourceList } from '../types';

export interface PodRequests {
  readonly requests: ResourceAmounts;
  /**
   * Requests with defaults for containers that request no CPU or memory, so that they still carry
   * weight.
   */
  readonly nonZero: ResourceAmounts;
  /** What a node must have free: CPU, memory, ephemeral storage, then other resources by name. */
  readonly needs: readonly { readonly resource: string; readonly request: number }[];
}

/** Scoring defaults for a container without requests (scheduler util/pod_resources.go). */
const NON_ZERO_DEFAULTS: ResourceAmounts = { cpu: 100, memory: 200 * 1024 * 1024 };

export function getPodRequests(pod: Pod): PodRequests {
  // A pod of the first generation has never been resized.
  return getSpecRequests((pod.metadata.generation === 1 ? pod : withHeldRequests(pod)).spec);
}

/** The versions of a pod usually share their spec. The cache saves 0.4 % of the playground's start. */
const getSpecRequests = memoizeByIdentity((spec: Pod['spec']): PodRequests => {
  const requests = sumPodRequests({ spec }, {});
  // A pod-level request overrides the containers' requests for that resource.
  const defaults =
    spec.resources?.requests === undefined
      ? NON_ZERO_DEFAULTS
      : Object.fromEntries(
          Object.entries(NON_ZERO_DEFAULTS).filter(([name]) => !(name in requests)),
        );
  const scalars = Object.keys(requests).filter(isScalarResource).sort();
  const needs = ['cpu', 'memory', 'ephemeral-storage', ...scalars]
    .map((resource) => ({ resource, request: requests[resource] ?? 0 }))
    .filter(({ request }) => request > 0);
  return { requests, nonZero: sumPodRequests({ spec }, defaults), needs };
});

/**
 * During a resize a container counts with the largest of its desired, allocated and actual requests.
 * The desired ones do not count if they are infeasible (determineContainerReqs).
 */
function withHeldRequests(pod: Pod): Pod {
  const { spec, status } = pod;
  if (status?.containerStatuses === undefined) return pod;
  const statuses = [...status.containerStatuses, ...(status.initContainerStatuses ?? [])];
  const isInfeasible = status.conditions?.some(
    ({ type, reason }) => type === 'PodResizePending' && reason === 'Infeasible',
  );
  const hold = (container: Container): Container => {
    const { resources, allocatedResources } =
      statuses.find(({ name }) => name === container.name) ?? {};
    if (resources === undefined) return container;
    if (
      allocatedResources === undefined &&
      !isInfeasible &&
      isSameJson(resources.requests, container.resources?.requests)
    )
      return container;
    const desired = isInfeasible ? {} : container.resources?.requests;
    const requests: Record<string, string> = { ...desired };
    for (const held of [resources.requests, allocatedResources])
      for (const [name, amount] of Object.entries(held ?? {}))
        if (compareQuantities(amount, requests[name] ?? '0') > 0) requests[name] = amount;
    return { ...container, resources: { ...container.resources, requests } };
  };
  const containers = spec.containers.map(hold);
  if (!spec.initContainers && containers.every((item, i) => item === spec.containers[i]))
    return pod;
  const initContainers = spec.initContainers?.map((container) =>
    container.restartPolicy === 'Always' ? hold(container) : container,
  );
  return { ...pod, spec: { ...spec, containers, ...(initContainers && { initContainers }) } };
}

/**
 * Returns the requests that NodeResourcesFit scores the incoming pod by. kube-scheduler 1.34.3
 * ignores pod-level requests there, although its filter, the node sums and BalancedAllocation count
 * them (seen in its log).
 */
export function getScoringRequests(pod: Pod): ResourceAmounts {
  if (pod.spec.resources === undefined) return getPodRequests(pod).nonZero;
  return sumPodRequests({ ...pod, spec: { ...pod.spec, resources: {} } }, NON_ZERO_DEFAULTS);
}

export function getNodeAllocatable(node: Node): ResourceAmounts {
  return parseAmounts(node.status?.allocatable);
}

/** Whether a resource is counted but is not cpu, memory, ephemeral-storage or pods. */
export function isScalarResource(resource: string): boolean {
  return resource.includes('/') || /^(hugepages|attachable-volumes)-/.test(resource);
}

/** Whether a resource is defined outside Kubernetes, such as `nvidia.com/gpu`. */
export function isExtendedResource(resource: string): boolean {
  return resource.includes('/') && !resource.includes('kubernetes.io/');
}

export function addAmounts(
  a: ResourceAmounts,
  b: ResourceAmounts,
  sign: 1 | -1 = 1,
): ResourceAmounts {
  // Avoids spread syntax, so that all sums share one hidden class.
  const sum: Record<string, number> = Object.assign({}, a);
  addAmountsInPlace(sum, b, sign);
  return sum;
}

export function addAmountsInPlace(
  sum: Record<string, number>,
  amounts: ResourceAmounts,
  sign: 1 | -1,
): void {
  for (const name in amounts) sum[name] = (sum[name] ?? 0) + sign * (amounts[name] ?? 0);
}

function parseAmounts(list: ResourceList = {}): ResourceAmounts {
  const amounts: Record<string, number> = {};
  for (const name of Object.keys(list))
    amounts[name] = name === 'cpu' ? toMilliValue(list[name]) : toWholeUnits(list[name]);
  return amounts;
}

/**
 * Returns the pod's peak demand. Regular containers run together; init containers run one at a time
 * before them, each alongside the sidecars started so far.
 */
function sumPodRequests({ spec }: Pick<Pod, 'spec'>, defaults: ResourceAmounts): ResourceAmounts {
  let sidecars: ResourceAmounts = {};
  let initPeak: ResourceAmounts = {};
  for (const container of spec.initContainers ?? []) {
    const withSidecars = addAmounts(getContainerRequests(container, defaults), sidecars);
    if (container.restartPolicy === 'Always') sidecars = withSidecars;
    initPeak = maxAmounts(initPeak, withSidecars);
  }
  const running = spec.containers.reduce(
    (sum, container) => addAmounts(sum, getContainerRequests(container, defaults)),
    sidecars,
  );
  if ((spec.initContainers ?? spec.resources ?? spec.overhead) === undefined) return running;
  const podLevel = Object.fromEntries(
    Object.entries(parseAmounts(spec.resources?.requests)).filter(
      ([name]) => name === 'cpu' || name === 'memory' || name.startsWith('hugepages-'),
    ),
  );
  return addAmounts({ ...maxAmounts(initPeak, running), ...podLevel }, parseAmounts(spec.overhead));
}

/** The API server defaults a missing request to the limit. */
function getContainerRequests(
  { resources }: Container,
  defaults: ResourceAmounts,
): ResourceAmounts {
  return Object.assign(
    {},
    defaults,
    parseAmounts(resources?.limits),
    parseAmounts(resources?.requests),
  );
}

function maxAmounts(a: ResourceAmounts, b: ResourceAmounts): ResourceAmounts {
  const larger: Record<string, number> = { ...a };
  for (const name of Object.keys(b)) larger[name] = Math.max(larger[name] ?? 0, b[name] ?? 0);
  return larger;
}

/** Amounts by resource name: `cpu` in millicores, everything else in whole units. */
export type ResourceAmounts = Readonly<Record<string, number>>;
