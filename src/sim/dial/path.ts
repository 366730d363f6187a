/**
 * What keeps packets from passing between two hosts: a machine that is off, a missing route, a cut
 * (a network partition in one direction), or disabled IP forwarding.
 */

import { findHost, isPoweredOn } from '../kube-proxy/hostLookup';
import type { ConnectionFailure, Destination } from '../kube-proxy/types';
import type { KubeletState } from '../kubelet/types';
import { isCutBetween } from '../network/state';
import { getHostFiles } from '../node/access';
import { IP_FORWARD_PATH } from '../node/kernelFiles';
import { isRouted } from '../node/routes';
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
  // Only the cluster's own hosts have routes to pods, so the workstation reaches only machines.
  const hasRouteTo = (machine: KubeletState): boolean => {
    if (origin.host === null) return ip === machine.address;
    return from === undefined || isRouted(from, clientIp, machine, ip);
  };
  if (to !== undefined && !hasRouteTo(to))
    return { reason: 'noRoute', from: origin.host, to: node };
  return (
    findCut(world, origin.host, node) ?? checkForwarding(from, clientIp) ?? checkForwarding(to, ip)
  );
}

/**
 * A handshake needs both directions. `client` is null for the workstation, which is never cut off.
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

/** A machine forwards the packets between one of its pods and any other host. */
function checkForwarding(machine: KubeletState | undefined, ip: string): ConnectionFailure | null {
  if (machine?.os === undefined || machine.address === ip) return null;
  const isOff = getHostFiles(machine)[IP_FORWARD_PATH]?.text?.trim() === '0';
  return isOff ? { reason: 'notForwarding', machine: machine.spec.name } : null;
}
