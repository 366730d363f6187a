/** Finds the mistakes in a Service's own spec, which no controller or pod will make up for. */

import type { ObjectIndex } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { PROVIDER_ID } from '../../sim/control-plane/cloud-controller-manager/types';
import { hasPodSelector } from '../../sim/control-plane/controller-manager/controllers/endpoints/shared';
import type { Pod, Service } from '../../sim/kube/api/types';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import type { Moment } from '../age';
import { findRejectedBackend } from '../workloads/rejectedWorkloads';
import { listSelectedWorkloads } from './serviceFaults';
import { findClosedPort } from './targetPorts';

/** `name` is the selector, the target port or the load balancer's class. */
export type ServiceSpecFault =
  | {
      readonly kind: 'selectsNothing' | 'portClosed' | 'portUnnamed' | 'foreignBalancer';
      readonly name: string;
      /** Set if the Service has other ports, which may work. */
      readonly isPartial?: true;
    }
  // The workload that the Service would select does not exist. `field` may be ''.
  | { readonly kind: 'workloadRejected'; readonly name: string; readonly field: string }
  | { readonly kind: 'noProvider' };

/**
 * Finds a selector that matches nothing, or a target port that no pod listens on. `getIndex` is
 * called only for a Service that selects no pod.
 */
export function findRoutingFault(
  moment: Moment,
  service: Service,
  selectedPods: readonly Pod[],
  getIndex: () => ObjectIndex,
): ServiceSpecFault | null {
  if (!hasPodSelector(service) || service.spec.type === 'ExternalName') return null;
  if (selectedPods.length === 0) {
    const index = getIndex();
    if (listSelectedWorkloads(index, service).length > 0) return null;
    const rejected = findRejectedBackend(moment.world, service);
    if (rejected) return { kind: 'workloadRejected', name: rejected.name, field: rejected.field };
    // In a namespace without pods, no selector could match.
    const hasPods = index.objects.some(
      ({ kind, metadata }) => kind === 'Pod' && metadata.namespace === service.metadata.namespace,
    );
    if (!hasPods) return null;
    const terms = Object.entries(service.spec.selector ?? {}).map((term) => term.join('='));
    return { kind: 'selectsNothing', name: terms.join(',') };
  }
  const closed = findClosedPort(moment, service, selectedPods);
  if (closed === null) return null;
  const kind = closed.cause === 'unknownName' ? 'portUnnamed' : 'portClosed';
  const isPartial = (service.spec.ports?.length ?? 0) > 1;
  return { kind, name: String(closed.port.targetPort), ...(isPartial && { isPartial }) };
}

/** Says why nothing in the cluster will create the load balancer of a Service that asks for one. */
export function findAddressFault(
  world: ClusterWorld,
  { spec, status }: Service,
): ServiceSpecFault | null {
  if (spec.type !== 'LoadBalancer' || status?.loadBalancer?.ingress?.length) return null;
  if ('loadBalancerClass' in spec)
    return { kind: 'foreignBalancer', name: String(spec.loadBalancerClass) };
  return world.entities.get(PROVIDER_ID) ? null : { kind: 'noProvider' };
}
