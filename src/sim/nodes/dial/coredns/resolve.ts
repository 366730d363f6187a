/**
 * Simulates a DNS lookup in a kubeadm cluster: the query follows the node's kube-proxy rules to a
 * CoreDNS pod, and then passes through the plugins of that pod's Corefile.
 */

import { getObjectKey } from '../../../kube/api/api';
import type { ConnectionFailure, Destination } from '../../../kube/component-base/connection';
import type { NetworkReply } from '../../../kube/component-base/networkRequests';
import { reportOutput } from '../../../kube/component-base/program';
import { getImageProgram } from '../../host/componentImages';
import { findAddress, findHost, isPrivateAddress } from '../../host/hostLookup';
import { isServing } from '../../host/podNetwork';
import { CLUSTER_DOMAIN, HOST_DNS_ADDRESS } from '../../host/resolverConfig';
import { DNS_ID_PREFIX, type ResolverConfig, type ServiceCache } from '../../host/serviceTypes';
import { charge, findOverload } from '../charges';
import { isIpAddress, lookUpAddress, lookUpName, lookUpOutside, searchName } from '../dns';
import { getAddress, getRules, pick } from '../origin';
import { findObstacle } from '../path';
import { filterUsable, listEndpoints } from '../rules';
import { locateEndpoint } from '../services';
import type { DialWorld, Origin } from '../types';
import {
  DNS_PORT,
  findDirective,
  isInZone,
  normalizeZone,
  readRewrite,
  type Zone,
} from './corefile';
import { type DnsState, readRecords } from './server';

/** A resolver asks for a name's A and AAAA records. */
const QUERIES_PER_NAME = 2;
const SERVFAIL: NetworkReply = { kind: 'nxdomain', code: 'SERVFAIL' };

/**
 * Looks up `text`, a name or an IP address. Tries the name servers in order, and returns the first
 * reply.
 */
export function askNameServers(
  world: DialWorld,
  origin: Origin,
  config: ResolverConfig,
  text: string,
): NetworkReply | ConnectionFailure {
  let cause: ConnectionFailure | undefined;
  for (const address of config.nameservers) {
    if (isResolverOutsideCluster(address)) return lookUpOutside(normalizeZone(text));
    const servers = findServers(world, origin, address);
    if ('reason' in servers) {
      cause ??= servers;
      continue;
    }
    const server = pick(origin, servers);
    let queryCount = 0;
    const lookUp = (name: string) => {
      queryCount += QUERIES_PER_NAME;
      return askServer(world, origin, server, name);
    };
    const reply = isIpAddress(text) ? lookUp(text) : searchName(config, text, lookUp);
    const overload = chargeQueries(world, origin, servers, server, queryCount);
    if (reply.kind !== 'timeout' && overload === null) return reply;
    cause ??= overload ?? { reason: 'notListening', machine: server.node, port: server.port };
  }
  // Without any name server, a resolver asks its own host.
  cause ??= { reason: 'notListening', machine: origin.host, port: DNS_PORT };
  return { reason: 'noNameServer', name: text, cause };
}

/** Charges the queries to CoreDNS. Returns a failure if the server that was asked is too busy to answer. */
function chargeQueries(
  world: DialWorld,
  { queries }: Origin,
  servers: readonly Destination[],
  asked: Destination,
  count: number,
): ConnectionFailure | null {
  if (queries === undefined) return null;
  const { flow, effects, draw } = queries;
  effects.push(
    ...(flow === undefined
      ? charge(world, [asked], count)
      : charge(world, servers, { key: flow.key, perSecond: flow.perSecond * count })),
  );
  return findOverload(world, asked, draw());
}

/**
 * Whether `address` is the nodes' upstream name server or a public one. These resolve internet
 * names, but not Services.
 */
function isResolverOutsideCluster(address: string): boolean {
  const isLoopbackOrLinkLocal = /^(127|169\.254)\./.test(address);
  const isPublic = !isPrivateAddress(address) && !isLoopbackOrLinkLocal;
  return address === HOST_DNS_ADDRESS || isPublic;
}

/** Returns the pods that would answer a query to an address, or why there are none. */
function findServers(
  world: DialWorld,
  origin: Origin,
  address: string,
): Destination[] | ConnectionFailure {
  const { entities, now } = world;
  const rules = getRules(world, origin);
  const service = rules.services.find(({ spec }) => spec.clusterIP === address);
  const port = service?.spec.ports?.find(
    (item) => item.port === DNS_PORT && item.protocol === 'UDP',
  );
  const targets: Destination[] =
    service && port
      ? filterUsable(listEndpoints(rules, service, port)).map((endpoint) =>
          locateEndpoint(world, endpoint),
        )
      : [findAddress(entities, address, DNS_PORT) ?? []].flat();
  const failures = targets.map((target): ConnectionFailure | null => {
    const host = findHost(entities, target.node);
    const answers = host !== undefined && isServing(host, target.ip, target.port, now);
    const refusal = { reason: 'notListening', machine: target.node, port: target.port } as const;
    return findObstacle(world, origin, target) ?? (answers ? null : refusal);
  });
  const servers = targets.filter((_, i) => failures[i] === null);
  if (servers.length > 0) return servers;
  if (service === undefined) return failures[0] ?? { reason: 'noSuchAddress', address };
  return (
    failures[0] ?? { reason: port ? 'noEndpoints' : 'noSuchPort', service: getObjectKey(service) }
  );
}

/** Sends one query for a full name to a pod. */
function askServer(
  world: DialWorld,
  origin: Origin,
  { node, ip, port }: Destination,
  name: string,
): NetworkReply {
  const state = world.entities.get(DNS_ID_PREFIX + node)?.state as DnsState;
  const pods = [...(findHost(world.entities, node)?.machine.pods.values() ?? [])];
  const containers = pods.flatMap((pod) => (pod.sandbox?.address === ip ? pod.containers : []));
  if (!containers.some(({ image }) => getImageProgram(image) === 'coredns'))
    return {
      kind: 'unsimulated',
      reason: `the name server at ${ip} is not CoreDNS, and is not simulated`,
    };
  const [server] = containers.flatMap(({ id }) => state.servers[id] ?? []);
  if (server === undefined) return { kind: 'timeout' };
  const { instance, zones } = server;
  // The most specific zone answers.
  const [zone] = zones
    .filter((other) => other.port === port && isInZone(name, other.name))
    .sort((a, b) => b.name.length - a.name.length);
  if (zone === undefined) return { kind: 'nxdomain', code: 'REFUSED' };
  const reply = runPlugins(zone, readRecords(state, instance), name);
  if (findDirective(zone.plugins, 'log')) {
    const code = reply.kind === 'nxdomain' ? (reply.code ?? 'NXDOMAIN') : 'NOERROR';
    const client = getAddress(world, origin);
    origin.queries?.effects.push(
      ...reportOutput(DNS_ID_PREFIX + node, {
        instance,
        log: [`[INFO] ${client} - "A IN ${name}. udp" ${code}`],
      }),
    );
  }
  return reply;
}

/**
 * Answers a query with a zone's plugins. They run in the fixed order of plugin.cfg, not in the
 * Corefile's order. `records` is null until CoreDNS's informers have synced.
 */
function runPlugins(
  { name: serverZone, plugins }: Zone,
  records: ServiceCache | null,
  asked: string,
): NetworkReply {
  // The first rewrite rule that matches replaces the name.
  const [, name = asked] = plugins.map(readRewrite).find((rule) => rule?.[0] === asked) ?? [];
  // A plugin that lists no zones serves the zone of its server block.
  const findZone = (zones: readonly string[]) =>
    (zones.length > 0 ? zones.map(normalizeZone) : [serverZone]).find((zone) =>
      isInZone(name, zone),
    );
  const hosts = findDirective(plugins, 'hosts');
  // The arguments are `hosts [FILE [ZONES…]]`.
  if (hosts && findZone(hosts.args.slice(1)) !== undefined) {
    const addresses = hosts.block
      .filter((entry) => isIpAddress(entry.name) && entry.args.map(normalizeZone).includes(name))
      .map((entry) => entry.name);
    if (addresses.length > 0) return { kind: 'addresses', name: asked, addresses };
    if (!findDirective(hosts.block, 'fallthrough')) return SERVFAIL;
  }
  const kubernetes = findDirective(plugins, 'kubernetes');
  if (kubernetes && isIpAddress(name)) return records ? lookUpAddress(records, name) : SERVFAIL;
  const domain = kubernetes && findZone(kubernetes.args);
  if (domain !== undefined) {
    if (records === null) return SERVFAIL;
    // `lookUpName` only handles the default cluster domain, so replace the plugin's domain with it.
    const defaultName = name.slice(0, name.length - domain.length) + CLUSTER_DOMAIN;
    const reply = lookUpName(records, defaultName);
    return reply.kind === 'addresses' && reply.name === defaultName
      ? { ...reply, name: asked }
      : reply;
  }
  // The arguments are `forward ZONE UPSTREAMS…`.
  const forward = plugins.find(
    (plugin) => plugin.name === 'forward' && findZone(plugin.args.slice(0, 1)) !== undefined,
  );
  return forward?.args.slice(1).some(isResolverOutsideCluster) ? lookUpOutside(name) : SERVFAIL;
}
