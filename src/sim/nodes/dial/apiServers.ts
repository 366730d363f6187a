/**
 * Chooses the API server for a connection to one of the two addresses that all API servers share:
 * the control plane's load balancer, and the Service `kubernetes`. Also judges whether a server can
 * read from etcd.
 */

import type { Entities, EntityId } from '../../base/kernel/types';
import { getCurrentEndpoint } from '../../control-plane/apiserver/server/etcdClient';
import type { ApiServerState } from '../../control-plane/apiserver/types';
import type { MemberState } from '../../control-plane/etcd/types';
import { withJoinedServers } from '../../kube/client/loadBalancer';
import type { Connection, ConnectionFailure } from '../../kube/component-base/connection';
import { accepts } from '../../kube/component-base/sockets';
import type { ControlPlaneSpec } from '../../kube/config/machineSpec';
import { getApiServerIds } from '../../kube/config/spec';
import {
  API_SERVER_PORT,
  getComponentId,
  getServerHost,
  LOAD_BALANCER_ADDRESS,
  listControlPlaneNodes,
} from '../../kube/config/topology';
import { findHost } from '../host/hostLookup';
import { findProxy, readKubeSpec } from './origin';
import { findCut, findObstacle } from './path';
import type { DialWorld, Origin } from './types';

/** The fields of a connection that follow from the choice of a server. */
type ServerChoice = Partial<Connection>;

const readServer = (entities: Entities, id: EntityId) => entities.get(id)?.state as ApiServerState;

/** The load balancer skips a server that fails this check, as long as another one passes. */
export function passesHealthCheck(server: ApiServerState, entities: Entities): boolean {
  return server.isServing && canReadEtcd(server, entities);
}

/**
 * Connects through the load balancer. The load balancer is not a host in the simulated network, so
 * it is treated as reachable if the client can reach any API server's host.
 */
export function dialBalancer(
  world: DialWorld,
  origin: Origin,
  spec: ControlPlaneSpec,
  port: number,
): ServerChoice {
  const { entities } = world;
  const configured = listControlPlaneNodes(spec).map(({ name }) =>
    getComponentId('kube-apiserver', name),
  );
  const allServers = withJoinedServers(configured, entities);
  const cuts = allServers.map((id) => findCut(world, origin.host, getServerHost(id)));
  // A client that is cut off from every server's host cannot even get a refusal.
  const cutFromAllServers = cuts.every((cut) => cut !== null) ? cuts[0] : null;
  if (port !== API_SERVER_PORT) {
    const refusal = { reason: 'notListening', machine: LOAD_BALANCER_ADDRESS, port } as const;
    return { failure: cutFromAllServers ?? refusal };
  }
  const listening = allServers.filter((id) => {
    const { status, hosting } = readServer(entities, id);
    return (
      status !== 'stopped' && hosting && accepts(hosting.listener, LOAD_BALANCER_ADDRESS, port)
    );
  });
  const healthy = listening.filter((id) => passesHealthCheck(readServer(entities, id), entities));
  const backends = healthy.length > 0 ? healthy : listening;
  if (backends.length > 0) return chooseServer(world, origin, backends, configured);
  const refusal = { reason: 'noBackends', address: LOAD_BALANCER_ADDRESS } as const;
  return { servers: configured, failure: cutFromAllServers ?? refusal };
}

/**
 * Connects through the Service `kubernetes`. Its backends are the API servers that the node's
 * kube-proxy uses. These differ from the scenario's servers if the user has run `kubeadm init` on
 * another machine.
 */
export function dialKubernetesService(world: DialWorld, origin: Origin): ServerChoice {
  const proxyServers = findProxy(world, origin)?.connection.endpoint?.servers ?? [];
  const kube = readKubeSpec(world.entities);
  const configured =
    proxyServers.length > 0 || kube === undefined ? proxyServers : getApiServerIds(kube);
  const allServers = withJoinedServers(configured, world.entities);
  const running = allServers.filter((id) => readServer(world.entities, id).status !== 'stopped');
  return chooseServer(world, origin, running.length > 0 ? running : allServers, configured);
}

/**
 * Picks the first candidate that accepts the connection, or else one that refuses it, which fails
 * faster than a timeout. `configured` are the scenario's servers, without those that joined later.
 */
function chooseServer(
  world: DialWorld,
  origin: Origin,
  candidates: readonly EntityId[],
  configured: readonly EntityId[],
): ServerChoice {
  const attempts = candidates.map((id) => {
    const node = getServerHost(id);
    const ip = findHost(world.entities, node)?.address ?? '';
    const destination = { ip, port: API_SERVER_PORT, node, pod: '' };
    const refusal: ConnectionFailure | null =
      readServer(world.entities, id).status === 'stopped'
        ? { reason: 'notListening', machine: node, port: API_SERVER_PORT }
        : null;
    return { id, destination, failure: findObstacle(world, origin, destination) ?? refusal };
  });
  const chosen =
    attempts.find(({ failure }) => failure === null) ??
    attempts.find(({ failure }) => failure?.reason === 'notListening') ??
    attempts[0];
  if (chosen === undefined)
    return { failure: { reason: 'noEndpoints', service: 'default/kubernetes' } };
  const { id, destination, failure } = chosen;
  const isPartlyCut = [...configured, ...candidates].some((other) =>
    findCut(world, origin.host, getServerHost(other)),
  );
  return {
    // A client may send to any of `servers`, so during a partition only the chosen server is
    // listed.
    servers: isPartlyCut ? [id] : configured,
    destination,
    entity: failure ? '' : id,
    failure,
  };
}

/** Whether a linearizable read would succeed, judged without sending one. */
export function canReadEtcd({ etcd }: ApiServerState, entities: Entities | undefined): boolean {
  const member = entities?.get(getCurrentEndpoint(etcd))?.state as MemberState | undefined;
  return etcd.isOpen && member?.status === 'running' && member.raft.lead !== null;
}
