/** Decides whether the pods that a Service selects listen on its target ports. */

import { SECOND } from '../../sim/base/kernel/time';
import { resolveEndpointPorts } from '../../sim/control-plane/controller-manager/controllers/endpoints/shared';
import { isReady } from '../../sim/kube/api/conditions';
import type { Pod, Service } from '../../sim/kube/api/types';
import { listStates } from '../../sim/kube/contract/entities';
import type { ServicePort } from '../../sim/nodes/dial/rules';
import { isRunning } from '../../sim/nodes/host/containerd';
import type { ContainerProgram, KubeletState } from '../../sim/nodes/host/kubeletTypes';
import { getAge, type Moment } from '../age';

export interface ClosedPort {
  /** `noServer`: the pod listens on no port at all. `unknownName`: no container names the port. */
  readonly cause: 'otherPort' | 'noServer' | 'unknownName';
  readonly port: ServicePort;
  /** One of the ready pods. */
  readonly pod: Pod;
}

/** A script may take this long to start its server. */
const SERVER_START_MICROS = 15 * SECOND;

export function mayStillStartServer(moment: Moment, { metadata }: Pod): boolean {
  return getAge(moment, metadata.creationTimestamp) < SERVER_START_MICROS;
}

/** Finds a Service port whose `targetPort` none of the ready pods will ever listen on. */
export function findClosedPort(
  moment: Moment,
  service: Service,
  pods: readonly Pod[],
): ClosedPort | null {
  const ready = pods.filter(isReady);
  const port = service.spec.ports?.find((it) =>
    ready.every((pod) => isClosed(moment, service, it, pod)),
  );
  const [pod] = ready;
  if (port === undefined || pod === undefined) return null;
  const isUnresolved = (other: Pod): boolean =>
    !resolveEndpointPorts(other, service).some(({ name }) => name === port.name);
  if (ready.every(isUnresolved)) return { cause: 'unknownName', port, pod };
  if (listPrograms(moment, pod).some(({ respondsAfter }) => respondsAfter !== null))
    return { cause: 'otherPort', port, pod };
  // A headless Service may exist only to give pods names.
  const isExcused = mayStillStartServer(moment, pod) || service.spec.clusterIP === 'None';
  return isExcused ? null : { cause: 'noServer', port, pod };
}

/** Returns the pods that get their share of a Service's requests, but do not listen for them. */
export function listStrayPods(moment: Moment, service: Service, pods: readonly Pod[]): Pod[] {
  if (service.spec.clusterIP === 'None') return [];
  return pods.filter(
    (pod) =>
      // A pod that lacks a named port is no endpoint for it.
      resolveEndpointPorts(pod, service).length === service.spec.ports?.length &&
      !pod.metadata.deletionTimestamp &&
      findClosedPort(moment, service, [pod]) !== null,
  );
}

function isClosed(
  moment: Moment,
  service: Service,
  { name, protocol = 'TCP' }: ServicePort,
  pod: Pod,
): boolean {
  const target = resolveEndpointPorts(pod, service).find((other) => other.name === name)?.port;
  if (target === undefined) return true;
  const programs = listPrograms(moment, pod);
  // A program whose ports are unknown is assumed to listen on all ports.
  const ignoresPort = ({ ports, respondsAfter }: ContainerProgram): boolean =>
    respondsAfter === null || (ports.length > 0 && !ports.includes(target));
  return protocol === 'TCP' && programs.length > 0 && programs.every(ignoresPort);
}

function listPrograms(moment: Moment, { metadata }: Pod): ContainerProgram[] {
  return listStates<KubeletState>(moment.world, 'kubelet')
    .flatMap(({ machine }) => machine.pods.get(metadata.uid)?.containers ?? [])
    .filter((container) => isRunning(container, moment.now))
    .map(({ program }) => program);
}
