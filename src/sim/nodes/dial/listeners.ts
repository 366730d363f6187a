/** Finds the process that accepts a connection once its packets have arrived. */

import type { EntityId } from '../../base/kernel/types';
import type { MemberState } from '../../control-plane/etcd/types';
import type { ConnectionFailure, Destination } from '../../kube/component-base/connection';
import { LOOPBACK } from '../../kube/component-base/sockets';
import { findHost } from '../host/hostLookup';
import type { KubeletState } from '../host/kubeletTypes';
import { isListening, listReceivers } from '../host/podNetwork';
import { findAcceptor } from '../host/processTable';
import type { DialWorld } from './types';

const SSH_PORT = 22;
/** The kubelet's health check port and API port. */
const KUBELET_PORTS = [10_248, 10_250];
/** kube-proxy's metrics port and health check port. */
const KUBE_PROXY_PORTS = [10_249, 10_256];
/** The open ports of a managed cluster's node, whose processes are not simulated. */
export const MANAGED_NODE_PORTS = [SSH_PORT, ...KUBELET_PORTS, ...KUBE_PROXY_PORTS];
/** etcd's client port and peer port. */
const EXTERNAL_ETCD_PORTS = [2379, 2380];

/**
 * Returns the ID of the simulated component that accepts the connection, or '' if the listener is
 * not a component, such as sshd or a workload. Returns a failure if nothing listens.
 */
export function findListener(
  world: DialWorld,
  { ip, port, node }: Destination,
  isLoopback: boolean,
): EntityId | ConnectionFailure {
  const { entities, now } = world;
  const refusal = { reason: 'notListening', machine: node, port } as const;
  const machine = findHost(entities, node);
  if (machine === undefined) {
    // The only hosts that are not machines are those of external etcd members.
    const id = `etcd/${node}`;
    const { status = 'stopped' } = (entities.get(id)?.state ?? {}) as Partial<MemberState>;
    return status !== 'stopped' && EXTERNAL_ETCD_PORTS.includes(port) ? id : refusal;
  }
  const isForMachine = ip === machine.address;
  // Only a machine with a simulated operating system has a process table.
  if (machine.os !== undefined) {
    const host = isForMachine && isLoopback ? LOOPBACK : ip;
    const acceptor = findAcceptor({ state: machine, entities, now }, { host, port });
    if (acceptor !== null) return acceptor.process.entity;
  } else if (isForMachine && MANAGED_NODE_PORTS.includes(port)) {
    if (!KUBELET_PORTS.includes(port)) return '';
    return machine.status === 'stopped' ? refusal : `kubelet/${node}`;
  }
  const receivers = listPodReceivers(machine, ip, port);
  if (receivers.some((receiver) => isListening(receiver.pod, now, receiver.port))) return '';
  return isForMachine || receivers.length > 0 ? refusal : { reason: 'noSuchAddress', address: ip };
}

/**
 * Returns the pods that would receive a connection to `ip` and `port`. On a machine with a process
 * table, host-network pods are excluded, because `findAcceptor` has already checked their sockets.
 */
function listPodReceivers(
  machine: KubeletState,
  ip: string,
  port: number,
): ReturnType<typeof listReceivers> {
  return listReceivers(machine, ip, port).filter(
    ({ pod }) => machine.os === undefined || pod.sandbox?.address !== machine.address,
  );
}
