/**
 * Accounts for the CPU and memory that requests consume in the containers that serve them. This is
 * called charging, and the serving container is the payer. Requests are charged either individually
 * or as a flow, which is a steady rate of requests of which only a sample is simulated.
 */

import type { Effect, Micros } from '../../base/kernel/types';
import type { ConnectionFailure, Destination } from '../../kube/component-base/connection';
import type { Flow } from '../../kube/contract/podMessages';
import { isRunning } from '../host/containerd';
import { findHost, isPoweredOn } from '../host/hostLookup';
import type { RuntimeContainer, RuntimePod } from '../host/kubeletTypes';
import { listReceivers } from '../host/podNetwork';
import { findService } from '../host/serviceCache';
import type { ServiceCache } from '../host/serviceTypes';
import { FLOW_LIFETIME_MICROS, getLostShare } from '../host/serving/demand';
import type { ChargeBody } from '../host/serving/types';
import { filterUsable, listEndpoints, listTcpPorts } from './rules';
import type { DialWorld } from './types';

/** The container that uses CPU and memory for a request. */
interface Payer {
  readonly pod: RuntimePod;
  readonly container: RuntimeContainer;
}

/** Returns the container that serves a port of a pod, if its requests cost something. */
export function findPayingContainer(
  { containers }: RuntimePod,
  port: number,
  now: Micros,
): RuntimeContainer | undefined {
  return containers.find((container) => {
    const { uses, ports, respondsAfter } = container.program;
    return (
      uses.perRequest !== undefined &&
      isRunning(container, now) &&
      respondsAfter !== null &&
      now >= container.startedAt + respondsAfter &&
      (ports.length === 0 || ports.includes(port))
    );
  });
}

export function findPayer({ entities, now }: DialWorld, target: Destination): Payer | undefined {
  const host = findHost(entities, target.node);
  if (host === undefined || !isPoweredOn(host)) return undefined;
  for (const { pod, port } of listReceivers(host, target.ip, target.port)) {
    const container = findPayingContainer(pod, port, now);
    if (container !== undefined) return { pod, container };
  }
  return undefined;
}

/**
 * Returns the effects that report the load to the targets' kubelets. If `total` is a number, each
 * target is charged that many requests. If it is a flow, its rate is split evenly among the
 * targets.
 */
export function charge(
  world: DialWorld,
  targets: readonly Destination[],
  total: Flow | number,
): Effect[] {
  const requests =
    typeof total === 'number' ? total : { ...total, perSecond: total.perSecond / targets.length };
  return targets.flatMap((target): Effect | [] => {
    const payer = findPayer(world, target);
    if (payer === undefined || isFlowUpToDate(payer.container, requests, world.now)) return [];
    const { pod, container } = payer;
    const body: ChargeBody = { type: 'CHARGE', uid: pod.uid, containerId: container.id, requests };
    return { kind: 'call', to: `kubelet/${target.node}`, body };
  });
}

/**
 * Whether the container already has this flow at the same rate, with more than half of its lifetime
 * left, so that it need not be charged again.
 */
function isFlowUpToDate({ work }: RuntimeContainer, requests: Flow | number, now: Micros): boolean {
  if (typeof requests === 'number') return false;
  const known = work?.flows[requests.key];
  return known?.perSecond === requests.perSecond && known.until - now > FLOW_LIFETIME_MICROS / 2;
}

/** The endpoints among which a node's rules spread the connections to a Service's port. */
export function listServiceTargets(rules: ServiceCache, key: string, port: number): Destination[] {
  const service = findService(rules, key);
  const servicePort = service && listTcpPorts(service).find((other) => other.port === port);
  return service && servicePort ? filterUsable(listEndpoints(rules, service, servicePort)) : [];
}

/**
 * Returns a failure if the target is overloaded and drops this request. `draw` is a random number
 * in [0, 1).
 */
export function findOverload(
  world: DialWorld,
  target: Destination,
  draw: number,
): ConnectionFailure | null {
  const payer = findPayer(world, target);
  if (payer === undefined || draw >= getLostShare(payer.container, world.now)) return null;
  return { reason: 'overloaded', pod: `${payer.pod.namespace}/${payer.pod.name}` };
}
