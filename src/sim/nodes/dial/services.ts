/** Chooses the endpoint of a Service that receives a connection, as kube-proxy's rules would. */

import { getObjectKey } from '../../kube/api/api';
import { ZONE_LABEL } from '../../kube/api/wellKnownNames';
import type { ConnectionFailure, Destination } from '../../kube/component-base/connection';
import { findAddress, findHost } from '../host/hostLookup';
import { getNodeName } from '../host/kubeletContext';
import { findMachine, getAddress, getRules, pick } from './origin';
import {
  admitsSource,
  filterByHints,
  filterUsable,
  listEndpoints,
  type ServiceMatch,
} from './rules';
import type { DialWorld, Origin } from './types';

/**
 * Returns the chosen endpoint, or why there is none. `entry` is the host whose kube-proxy rules
 * apply: the client's host, or the dialed node for a NodePort.
 */
export function chooseEndpoint(
  world: DialWorld,
  client: Origin,
  entry: Origin,
  match: ServiceMatch,
  dialedIp: string,
): Destination | ConnectionFailure {
  const { service, port, isExternal } = match;
  const key = getObjectKey(service);
  const isCloudBalancer = service.status?.loadBalancer?.ingress?.some(({ ip }) => ip === dialedIp);
  if (isCloudBalancer && !admitsSource(service, getAddress(world, client)))
    return { reason: 'notAdmitted', service: key };
  if (port === undefined) return { reason: 'noSuchPort', service: key };
  const endpoints = listEndpoints(getRules(world, entry), service, port);
  const usable = filterUsable(endpoints);
  if (usable.length === 0) return { reason: 'noEndpoints', service: key };
  // `externalTrafficPolicy` does not apply to a client on the entry node itself.
  const usesOnlyLocalEndpoints = isExternal
    ? service.spec.externalTrafficPolicy === 'Local' && (client.isOutside || entry !== client)
    : service.spec.internalTrafficPolicy === 'Local';
  const machine = findMachine(world, entry);
  const nodeName = machine === undefined ? '' : getNodeName(machine);
  const zone = machine?.spec.labels[ZONE_LABEL] ?? '';
  const candidates = usesOnlyLocalEndpoints
    ? filterUsable(endpoints.filter(({ node }) => node === nodeName))
    : filterByHints(usable, nodeName, zone);
  if (candidates.length === 0) return { reason: 'noLocalEndpoints', service: key };
  return locateEndpoint(
    world,
    client.pickEndpoint?.(match, candidates) ?? pick(client, candidates),
  );
}

/** Finds an endpoint's machine by its node name, or by its address if no machine has that name. */
export function locateEndpoint(
  { entities }: DialWorld,
  { ip, port, node, pod }: Destination,
): Destination {
  if (findHost(entities, node) !== undefined) return { ip, port, node, pod };
  return findAddress(entities, ip, port) ?? { ip, port, node: '', pod: '' };
}
