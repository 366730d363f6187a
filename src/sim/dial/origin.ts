/** The network settings of a client: its address, names and Service rules. They default to its host's. */

import type { Entities } from '../kernel/types';
import type { EventContext } from '../kube/processLifecycle';
import { findHost, listHosts } from '../kube-proxy/hostLookup';
import { OUTSIDE_ADDRESS, parseResolvConf } from '../kube-proxy/resolverConfig';
import { EMPTY_CACHE, readRules } from '../kube-proxy/serviceCache';
import {
  PROXY_ID_PREFIX,
  type ProxyState,
  type ResolverConfig,
  type ServiceCache,
} from '../kube-proxy/types';
import type { KubeletState } from '../kubelet/types';
import type { NetworkState } from '../network/state';
import { getHostFiles } from '../node/access';
import type { KubeSpec } from '../settings/spec';
import { HOSTS_PATH } from './hostsFile';
import type { DialWorld, Origin } from './types';

/** The cluster's settings are part of the state of the user's kubectl, which every cluster has. */
export function readKubeSpec(entities: Entities): KubeSpec | undefined {
  return (entities.get('kubectl/kubectl')?.state as { spec?: KubeSpec } | undefined)?.spec;
}

/** Undefined for the workstation and for the hosts of a managed control plane. */
export function findMachine({ entities }: DialWorld, { host }: Origin): KubeletState | undefined {
  return host === null ? undefined : findHost(entities, host);
}

export function getAddress(world: DialWorld, origin: Origin): string {
  return origin.address ?? findMachine(world, origin)?.address ?? OUTSIDE_ADDRESS;
}

export function findProxy({ entities }: DialWorld, { host }: Origin): ProxyState | undefined {
  return entities.get(`${PROXY_ID_PREFIX}${host}`)?.state as ProxyState | undefined;
}

/** A host without kube-proxy knows no Service. */
export function getRules(world: DialWorld, origin: Origin): ServiceCache {
  if (origin.rules !== undefined) return origin.rules;
  const proxy = findProxy(world, origin);
  return proxy === undefined ? EMPTY_CACHE : readRules(proxy, world.entities);
}

export function getResolver(world: DialWorld, origin: Origin): ResolverConfig {
  const machine = findMachine(world, origin);
  return (
    origin.resolver ?? parseResolvConf(machine && getHostFiles(machine)['/etc/resolv.conf']?.text)
  );
}

/** A host whose files are not simulated knows every machine by name, after its own entries. */
export function getHostsFile(world: DialWorld, origin: Origin): string {
  const machine = findMachine(world, origin);
  if (machine?.os) return origin.hostsFile ?? getHostFiles(machine)[HOSTS_PATH]?.text ?? '';
  return `${origin.hostsFile ?? ''}\n${formatMachineHosts(world.entities)}`;
}

/** The lines of /etc/hosts for all machines. */
export function formatMachineHosts(entities: Entities): string {
  const machines = listHosts(entities).map(({ spec, address }) => ({ name: spec.name, address }));
  const members = readKubeSpec(entities)?.controlPlane?.externalEtcd ?? [];
  return [...machines, ...members].map(({ name, address }) => `${address} ${name}\n`).join('');
}

/** Lets the client choose one of several addresses or endpoints. `items` is not empty. */
export function pick<T>(origin: Origin, items: readonly T[]): T {
  return origin.pick ? origin.pick(items) : (items[0] as T);
}

/**
 * The casts are safe: the simulator passes `entities` and `network` to each component that it
 * calls.
 */
export function getDialWorld(
  ctx: Pick<EventContext<unknown>, 'entities' | 'network' | 'now'>,
): DialWorld {
  return {
    entities: ctx.entities as Entities,
    network: ctx.network as NetworkState | undefined,
    now: ctx.now,
  };
}
