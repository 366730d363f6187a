/** Which API servers the load balancer of a kubeadm cluster forwards to. */

import type { ApiServerState } from '../apiserver/types';
import type { Entities, EntityId } from '../kernel/types';
import { getComponentId, listControlPlaneNodes } from './topology';
import type { ControlPlaneSpec } from './types';

/**
 * Adds to the scenario's servers those on other machines that run with the same CA, as an
 * administrator would after `kubeadm join --control-plane`. A single server has no load balancer.
 */
export function withJoinedServers(
  servers: readonly EntityId[],
  entities: Entities | undefined,
): readonly EntityId[] {
  if (servers.length < 2 || entities === undefined) return servers;
  const read = (id: EntityId) => entities.get(id)?.state as ApiServerState | undefined;
  const getAuthority = (id: EntityId) => read(id)?.hosting?.certificate.issuerKeyId;
  const authorities = servers.flatMap((id) => getAuthority(id) ?? []);
  const backends = [...servers];
  for (const [id] of entities) {
    if (!id.startsWith('apiserver/') || servers.includes(id)) continue;
    if (read(id)?.status === 'running' && authorities.includes(getAuthority(id) ?? ''))
      backends.push(id);
  }
  return backends;
}

/** The names of the machines behind the cluster's endpoint. */
export function listBackends(spec: ControlPlaneSpec, entities: Entities): string[] {
  const toServer = ({ name }: { readonly name: string }) => getComponentId('kube-apiserver', name);
  const servers = withJoinedServers(listControlPlaneNodes(spec).map(toServer), entities);
  return spec.machines.flatMap((machine) =>
    servers.includes(toServer(machine)) ? machine.name : [],
  );
}
