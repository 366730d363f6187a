import { milliValueOf, unitsOf } from '../../../kube/quantity';
import type { Container, Node, Pod, ResourceList } from '../../../kube/types';
import type { Amounts } from '../types';

/** What pods ask for, and what nodes have (component-helpers resource/helpers.go, scheduler framework/types.go). */

export interface PodRequests {
  readonly requests: Amounts;
  /** With something for containers that ask for no cpu or memory: they are not weightless. */
  readonly nonZero: Amounts;
  /** What a node must have free: cpu, memory, ephemeral storage, then the others by name. */
  readonly needs: readonly { readonly resource: string; readonly request: number }[];
}

/** A container that says nothing counts as this much where nodes are compared (scheduler util/pod_resources.go). */
const NON_ZERO: Amounts = { cpu: 100, memory: 200 * 1024 * 1024 };

const known = new WeakMap<Pod, PodRequests>();

export function requestsOf(pod: Pod): PodRequests {
  let found = known.get(pod);
  if (found === undefined) {
    const requests = summed(pod, {});
    const own = pod.spec.resources?.requests;
    // A request of the whole pod makes those of its containers irrelevant, for that resource.
    const missing =
      own === undefined
        ? NON_ZERO
        : Object.fromEntries(Object.entries(NON_ZERO).filter(([name]) => !(name in requests)));
    const scalars = Object.keys(requests).filter(isScalar).sort();
    const needs = ['cpu', 'memory', 'ephemeral-storage', ...scalars]
      .map((resource) => ({ resource, request: requests[resource] ?? 0 }))
      .filter(({ request }) => request > 0);
    found = { requests, nonZero: summed(pod, missing), needs };
    known.set(pod, found);
  }
  return found;
}

/**
 * What NodeResourcesFit scores the waiting pod by. kube-scheduler 1.34.3 overlooks requests of the whole pod there,
 * though its filter, the sums of nodes and BalancedAllocation count them (seen in its log).
 */
export function scoredRequestsOf(pod: Pod): Amounts {
  if (pod.spec.resources === undefined) return requestsOf(pod).nonZero;
  return summed({ ...pod, spec: { ...pod.spec, resources: {} } }, NON_ZERO);
}

const allocatables = new WeakMap<Node, Amounts>();

export function allocatableOf(node: Node): Amounts {
  let found = allocatables.get(node);
  if (found === undefined) {
    found = amountsOf(node.status?.allocatable);
    allocatables.set(node, found);
  }
  return found;
}

/** Whether a resource is neither cpu, memory, ephemeral-storage nor pods, and is counted all the same. */
export function isScalar(resource: string): boolean {
  return resource.includes('/') || /^(hugepages|attachable-volumes)-/.test(resource);
}

/** Those that somebody else than Kubernetes gives a meaning: `nvidia.com/gpu`. */
export function isExtended(resource: string): boolean {
  return resource.includes('/') && !resource.includes('kubernetes.io/');
}

export function plus(a: Amounts, b: Amounts, sign: 1 | -1 = 1): Amounts {
  // Not spread: so all sums have one shape.
  const sum: Record<string, number> = Object.assign({}, a);
  for (const name of Object.keys(b)) sum[name] = (sum[name] ?? 0) + sign * (b[name] ?? 0);
  return sum;
}

function amountsOf(list: ResourceList = {}): Amounts {
  const amounts: Record<string, number> = {};
  for (const name of Object.keys(list))
    amounts[name] = name === 'cpu' ? milliValueOf(list[name]) : unitsOf(list[name]);
  return amounts;
}

/**
 * Containers run side by side; init containers run one after the other before them, each beside the sidecars that
 * have started by then. What is needed most at any time counts.
 */
function summed({ spec }: Pod, missing: Amounts): Amounts {
  let sidecars: Amounts = {};
  let starting: Amounts = {};
  for (const container of spec.initContainers ?? []) {
    const own = plus(ofContainer(container, missing), sidecars);
    if (container.restartPolicy === 'Always') sidecars = own;
    starting = most(starting, own);
  }
  const running = spec.containers.reduce(
    (sum, one) => plus(sum, ofContainer(one, missing)),
    sidecars,
  );
  if ((spec.initContainers ?? spec.resources ?? spec.overhead) === undefined) return running;
  const ofPod = Object.fromEntries(
    Object.entries(amountsOf(spec.resources?.requests)).filter(
      ([name]) => name === 'cpu' || name === 'memory' || name.startsWith('hugepages-'),
    ),
  );
  return plus({ ...most(starting, running), ...ofPod }, amountsOf(spec.overhead));
}

/** Where only a limit is written, the API server takes it for the request as well. */
function ofContainer({ resources }: Container, missing: Amounts): Amounts {
  return Object.assign({}, missing, amountsOf(resources?.limits), amountsOf(resources?.requests));
}

function most(a: Amounts, b: Amounts): Amounts {
  const larger: Record<string, number> = { ...a };
  for (const name of Object.keys(b)) larger[name] = Math.max(larger[name] ?? 0, b[name] ?? 0);
  return larger;
}
