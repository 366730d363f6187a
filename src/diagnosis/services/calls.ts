/** Follows the users' requests along the calls between pods, and finds the call at which they fail. */

import { memoizeByIdentity } from '../../sim/base/kernel/memoize';
import { isReady } from '../../sim/kube/api/conditions';
import { getCalledService, getWorkloadKey } from '../../sim/kube/config/workloadCalls';
import { readCurrentCalls } from '../../sim/nodes/host/currentCalls';
import { findService, readStoredServices } from '../../sim/nodes/host/serviceCache';
import { getDeepestCall, readTraffic } from '../../sim/nodes/kube-proxy/users';
import { isRunning, listStoredRoutes } from '../../sim/nodes/kube-proxy/usersStatus';
import { listUsedServices, type Status } from '../clusterStatus';
import { selectsPod } from './readyPods';

export interface CallFault {
  /** The `NAMESPACE/NAME` of the calling workload. */
  readonly from: string;
  /** The `NAMESPACE/NAME` of the Service. */
  readonly to: string;
  readonly port: number;
  readonly reason: 'noService' | 'noReadyPod' | 'noPort' | 'deadEndpoint' | 'noAnswer';
}

/** Lists the keys of the Services that the users' requests need through `cluster.calls`. */
export const listNeededServices = memoizeByIdentity(({ world, pods }: Status): string[] => {
  const calls = readCurrentCalls(world.entities);
  if (calls === undefined) return [];
  const stored = readStoredServices(world.entities);
  const callers = new Map(pods.map((pod) => [getWorkloadKey(pod), pod.metadata]));
  const used = listUsedServices(world);
  const reached = new Set(used);
  for (const key of reached) {
    const service = findService(stored, key);
    for (const [from, pod] of callers) {
      if (service === undefined || !selectsPod(service, pod)) continue;
      for (const { host, isOptional } of calls[from] ?? [])
        if (!isOptional) reached.add(getCalledService(host, from));
    }
  }
  return [...reached].filter((key) => key !== '' && !used.includes(key));
});

/** Whether a call that the users need is bound to fail, even if none has yet. */
export function hasDeadCall(status: Status): boolean {
  return listNeededServices(status).some((key) => diagnoseService(status, key) !== null);
}

/** Returns the last call of a failed request, unless what made it fail has been repaired since. */
export function findCallFault(status: Status): CallFault | null {
  const { world, users } = status;
  const services = readTraffic(world.entities)?.services ?? {};
  for (const [index, key] of listUsedServices(world).entries()) {
    const call = getDeepestCall(services[key]?.users?.lastFailure ?? null);
    if (call?.workload === undefined || users[index]?.verdict === 'allServed') continue;
    const calls = readCurrentCalls(world.entities)?.[call.workload] ?? [];
    if (!calls.some(({ host, port }) => host === call.host && port === call.port)) continue;
    const to = getCalledService(call.host, call.workload);
    const reason =
      to === ''
        ? 'noAnswer'
        : (diagnoseService(status, to) ?? LASTING_FAILURES[call.failure?.reason ?? 'none']);
    if (reason !== undefined)
      return { from: call.workload, to: to || `/${call.host}`, port: call.port ?? 0, reason };
  }
  return null;
}

/** The failures that a Service with running endpoints can have. `none`: the pod hangs or errs. */
const LASTING_FAILURES: Readonly<Record<string, CallFault['reason']>> = {
  noSuchPort: 'noPort',
  notListening: 'noAnswer',
  overloaded: 'noAnswer',
  cut: 'noAnswer',
  noRoute: 'noAnswer',
  none: 'noAnswer',
};

function diagnoseService(
  { world: { entities }, pods }: Status,
  key: string,
): CallFault['reason'] | null {
  const service = findService(readStoredServices(entities), key);
  if (service === undefined) return 'noService';
  const routes = listStoredRoutes(entities, key);
  if (routes.some((route) => !isRunning(entities, route))) return 'deadEndpoint';
  const isServing = pods.some((pod) => isReady(pod) && selectsPod(service, pod.metadata));
  return isServing || routes.length > 0 ? null : 'noReadyPod';
}
