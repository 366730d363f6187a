/**
 * Works out what becomes of a TCP connection from a machine or a pod to a host and a port. Every
 * simulated tool and program uses this, so that they agree. README.md lists the stages.
 */

import { getObjectKey } from '../kube/api';
import { rejectInternet } from '../kube-proxy/dns';
import { findAddress, isPrivateAddress } from '../kube-proxy/hostLookup';
import { matchService, type ServiceMatch } from '../kube-proxy/rules';
import type { ConnectionFailure, Destination } from '../kube-proxy/types';
import { ANY_ADDRESS, isLoopback } from '../node/sockets';
import { getComponentId, LOAD_BALANCER_ADDRESS } from '../node/topology';
import { dialBalancer, dialKubernetesService } from './apiServers';
import { findListener } from './listeners';
import { resolveName } from './names';
import { findMachine, getAddress, getRules, readKubeSpec } from './origin';
import { findObstacle } from './path';
import { chooseEndpoint } from './services';
import type { Connection, DialWorld, Origin } from './types';

/** The fields of a connection that a stage decides. */
type StageResult = Partial<Connection>;

/** Says where a connection that is opened now would end, or why it would fail. It sends nothing. */
export function dial(world: DialWorld, origin: Origin, host: string, port: number): Connection {
  const address = resolveName(world, origin, host);
  const reached: StageResult =
    typeof address === 'string'
      ? { address, ...dialAddress(world, origin, address, port) }
      : { failure: address };
  return {
    address: '',
    port,
    service: '',
    entry: '',
    isBalanced: false,
    servers: [],
    destination: null,
    entity: '',
    failure: null,
    ...reached,
  };
}

function dialAddress(world: DialWorld, origin: Origin, address: string, port: number): StageResult {
  const spec = readKubeSpec(world.entities)?.controlPlane;
  if (address === LOAD_BALANCER_ADDRESS && address === spec?.endpoint)
    return { isBalanced: true, ...dialBalancer(world, origin, spec, port) };
  const machine = findMachine(world, origin);
  // Linux takes a connection to 0.0.0.0 as one to the loopback address.
  const isLocal = isLoopback(address) || address === ANY_ADDRESS;
  if (isLocal && machine === undefined)
    return { failure: { reason: 'notListening', machine: origin.host, port } };
  const ip = isLocal ? getAddress(world, origin) : address;
  const owner = findAddress(world.entities, ip, port, machine);
  const isNodeAddress = owner?.pod === '';
  // A node port follows the rules of its own node, whose kube-proxy pod may not run.
  const entry = isNodeAddress && owner.node !== origin.host ? { host: owner.node } : origin;
  const match = matchService(getRules(world, entry), { ip, port, isNodeAddress });
  if (match !== null)
    return {
      service: getObjectKey(match.service),
      ...dialService(world, origin, entry, match, ip),
    };
  const destination = owner ?? { ip, port, node: '', pod: '' };
  // The client may want the API server on that node, even if it is down now.
  const server = getComponentId('kube-apiserver', destination.node);
  const servers = isNodeAddress && world.entities.get(server) !== undefined ? [server] : [];
  return { servers, ...reachListener(world, origin, destination, { isLocal }) };
}

/** `entry` is where the Service's rules apply: at the client, or at the node of a node port. */
function dialService(
  world: DialWorld,
  client: Origin,
  entry: Origin,
  match: ServiceMatch,
  ip: string,
): StageResult {
  // '' if the rules apply at the client, which then has no other node to reach first.
  const entryNode = entry === client ? '' : (entry.host ?? '');
  const failure = entryNode === '' ? null : findObstacle(world, client, { node: entryNode, ip });
  if (failure !== null) return { entry: entryNode, failure };
  if (getObjectKey(match.service) === 'default/kubernetes' && match.port !== undefined)
    return { entry: entryNode, ...dialKubernetesService(world, entry) };
  const endpoint = chooseEndpoint(world, client, entry, match, ip);
  if ('reason' in endpoint) return { entry: entryNode, failure: endpoint };
  // kube-proxy masquerades what comes in by an external address.
  const source = match.isExternal ? { host: entry.host } : client;
  return { entry: entryNode, ...reachListener(world, source, endpoint, { isLocal: false }) };
}

/** Checks the path to a target, and then its port. `target.node` is '' if no node or pod has the address. */
function reachListener(
  world: DialWorld,
  origin: Origin,
  target: Destination,
  { isLocal }: { readonly isLocal: boolean },
): StageResult {
  const destination = target.node === '' ? findExternalEtcdMember(world, target) : target;
  if (destination === null) return { failure: rejectAddress(target.ip) };
  const listener =
    findObstacle(world, origin, destination) ?? findListener(world, destination, isLocal);
  return typeof listener === 'string'
    ? { destination, entity: listener }
    : { destination, failure: listener };
}

function findExternalEtcdMember({ entities }: DialWorld, target: Destination): Destination | null {
  const members = readKubeSpec(entities)?.controlPlane?.externalEtcd;
  const member = members?.find(({ address }) => address === target.ip);
  return member === undefined ? null : { ...target, node: member.name };
}

function rejectAddress(address: string): ConnectionFailure {
  return isPrivateAddress(address)
    ? { reason: 'noSuchAddress', address }
    : { reason: 'notSimulated', text: rejectInternet(address).reason };
}
