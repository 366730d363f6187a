/**
 * Finds what blocks packets between two hosts: a machine that is off, a missing route, a cut (a
 * network partition in one direction), or disabled IP forwarding.
 */

import { isCutBetween } from '../../base/network/state';
import {
  PROVIDER_ID,
  type ProviderState,
} from '../../control-plane/cloud-controller-manager/types';
import type { ConnectionFailure, Destination } from '../../kube/component-base/connection';
import { getHostFiles } from '../host/access';
import { findHost, isPoweredOn } from '../host/hostLookup';
import { IP_FORWARD_PATH } from '../host/kernelFiles';
import type { KubeletState } from '../host/kubeletTypes';
import { isRouted } from '../host/routes';
import { findMachine, getAddress } from './origin';
import type { DialWorld, Origin } from './types';

/** Returns null if packets get to the destination and back. */
export function findObstacle(
  world: DialWorld,
  origin: Origin,
  { node, ip }: Pick<Destination, 'node' | 'ip'>,
): ConnectionFailure | null {
  const from = findMachine(world, origin);
  const to = findHost(world.entities, node);
  if (to !== undefined && !isPoweredOn(to)) return { reason: 'hostOff', machine: node };
  if (origin.host === node) return null;
  const clientIp = getAddress(world, origin);
  // Only the cluster's hosts have routes to pods. The workstation (the user's computer, whose
  // `host` is null) can reach only node addresses.
  const hasRouteTo = (machine: KubeletState): boolean => {
    if (origin.host === null) return ip === machine.address;
    if (from === undefined) return true;
    const isCarried = hasCloudRoute(world, machine, ip) && hasCloudRoute(world, from, clientIp);
    return isCarried && isRouted(from, clientIp, machine, ip);
  };
  if (to !== undefined && !hasRouteTo(to))
    return { reason: 'noRoute', from: origin.host, to: node };
  return (
    findCut(world, origin.host, node) ?? checkForwarding(from, clientIp) ?? checkForwarding(to, ip)
  );
}

/** A cloud's network knows its machines' addresses, but a pod's only by a route. */
function hasCloudRoute({ entities }: DialWorld, machine: KubeletState, ip: string): boolean {
  const provider = entities.get(PROVIDER_ID)?.state as ProviderState | undefined;
  if (!provider?.carriesTraffic || ip === machine.address) return true;
  return provider.routes.some(({ targetNode }) => targetNode === machine.spec.name);
}

/**
 * Returns a failure if either direction is cut, since a TCP handshake needs both. `client` is null
 * for the workstation, which partitions never affect.
 */
export function findCut(
  { network }: Pick<DialWorld, 'network'>,
  client: string | null,
  server: string,
): ConnectionFailure | null {
  if (network === undefined || client === null) return null;
  if (isCutBetween(network, client, server)) return { reason: 'cut', from: client, to: server };
  return isCutBetween(network, server, client) ? { reason: 'cut', from: server, to: client } : null;
}

/**
 * Returns a failure if `ip` belongs to a pod and IP forwarding is disabled on the pod's machine.
 * Traffic between a pod and another host needs forwarding.
 */
function checkForwarding(machine: KubeletState | undefined, ip: string): ConnectionFailure | null {
  if (machine?.os === undefined || machine.address === ip) return null;
  const isOff = getHostFiles(machine)[IP_FORWARD_PATH]?.text?.trim() === '0';
  return isOff ? { reason: 'notForwarding', machine: machine.spec.name } : null;
}
