/**
 * Computes the outcome of a TCP connection from a machine or a pod to a host and port. Every
 * simulated tool and program uses this, so that they all see the same failures. README.md lists the
 * stages.
 */

import { getObjectKey } from '../../kube/api/api';
import type {
  Connection,
  ConnectionFailure,
  Destination,
} from '../../kube/component-base/connection';
import { ANY_ADDRESS, isLoopback } from '../../kube/component-base/sockets';
import { getComponentId, LOAD_BALANCER_ADDRESS } from '../../kube/config/topology';
import { findAddress, isPrivateAddress } from '../host/hostLookup';
import { dialBalancer, dialKubernetesService } from './apiServers';
import { rejectInternet } from './dns';
import { findListener } from './listeners';
import { resolveName } from './names';
import { findMachine, getAddress, getRules, readKubeSpec } from './origin';
import { findObstacle } from './path';
import { matchService, type ServiceMatch } from './rules';
import { chooseEndpoint } from './services';
import type { DialWorld, Origin } from './types';

/** The fields of a connection that a stage decides. */
type StageResult = Partial<Connection>;

/** Returns where a connection opened now would end, or why it would fail. No message is sent. */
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
  // Linux treats a connection to 0.0.0.0 as a connection to the loopback address.
  const isLocal = isLoopback(address) || address === ANY_ADDRESS;
  if (isLocal && machine === undefined)
    return { failure: { reason: 'notListening', machine: origin.host, port } };
  const ip = isLocal ? getAddress(world, origin) : address;
  const owner = findAddress(world.entities, ip, port, machine);
  const isNodeAddress = owner?.pod === '';
  // A NodePort is translated by the kube-proxy rules of the dialed node, not the client's node. The
  // rules can differ, for example if kube-proxy is not running on the dialed node.
  const entry = isNodeAddress && owner.node !== origin.host ? { host: owner.node } : origin;
  const match = matchService(getRules(world, entry), { ip, port, isNodeAddress });
  if (match !== null)
    return {
      service: getObjectKey(match.service),
      ...dialService(world, origin, entry, match, ip),
    };
  const destination = owner ?? { ip, port, node: '', pod: '' };
  // List the node's API server in `servers` even if it is down, since the client may be dialing it.
  const server = getComponentId('kube-apiserver', destination.node);
  const servers = isNodeAddress && world.entities.get(server) !== undefined ? [server] : [];
  return { servers, ...reachListener(world, origin, destination, { isLocal }) };
}

/**
 * Connects through a Service. `entry` is the host whose kube-proxy rules apply: the client's host,
 * or the dialed node for a NodePort.
 */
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
  // kube-proxy masquerades traffic to an external address, so the source becomes the entry node.
  const source = match.isExternal ? { host: entry.host } : client;
  return { entry: entryNode, ...reachListener(world, source, endpoint, { isLocal: false }) };
}

/**
 * Checks the network path to `target`, and then that something listens on its port. `target.node`
 * is '' if no node or pod has the address.
 */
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
