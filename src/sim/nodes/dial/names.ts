/** Turns a name into an address: by /etc/hosts, and then by DNS. */

import { isAddress, resolveLocally } from '../../base/network/hostsFile';
import type { ConnectionFailure } from '../../kube/component-base/connection';
import type { NetworkReply } from '../../kube/component-base/networkRequests';
import { askNameServers } from './coredns/resolve';
import { lookUpWithoutCoreDns } from './dns';
import { findMachine, getHostsFile, getResolver, getRules, pick } from './origin';
import type { DialWorld, Origin } from './types';

export function resolveName(
  world: DialWorld,
  origin: Origin,
  name: string,
): string | ConnectionFailure {
  if (isAddress(name)) return name;
  // No entry of /etc/hosts ends with a dot.
  const localAddress = name.endsWith('.')
    ? undefined
    : resolveLocally(getHostsFile(world, origin), name);
  if (localAddress !== undefined) return localAddress;
  const answer = queryDns(world, origin, name);
  if (!('kind' in answer)) return answer;
  if (answer.kind === 'addresses') return pick(origin, answer.addresses);
  if (answer.kind === 'unsimulated') return { reason: 'notSimulated', text: answer.reason };
  return {
    reason: 'noSuchName',
    name,
    ...(answer.kind === 'nxdomain' && answer.code && { code: answer.code }),
  };
}

/** Queries DNS and skips /etc/hosts, as nslookup does. For an IP address, does a reverse lookup. */
export function lookUpDns(world: DialWorld, origin: Origin, name: string): NetworkReply {
  const answer = queryDns(world, origin, name);
  return 'kind' in answer ? answer : { kind: 'timeout' };
}

function queryDns(
  world: DialWorld,
  origin: Origin,
  name: string,
): NetworkReply | ConnectionFailure {
  const resolver = getResolver(world, origin);
  // A managed cluster's nodes have no `os` and no CoreDNS pods, so the answer is computed directly
  // from the Services.
  return findMachine(world, origin)?.os
    ? askNameServers(world, origin, resolver, name)
    : lookUpWithoutCoreDns(getRules(world, origin), resolver, name);
}
