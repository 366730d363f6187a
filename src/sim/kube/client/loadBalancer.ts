/** Determines the API servers to which the load balancer of a kubeadm cluster forwards requests. */

import type { Entities, EntityId } from '../../base/kernel/types';
import type { Certificate } from '../api/pki/certificates';
import type { ProcessState } from '../api/processLifecycle';
import type { ControlPlaneSpec } from '../config/machineSpec';
import { getComponentId, listControlPlaneNodes } from '../config/topology';

/** What the load balancer sees of an API server. The server's state extends it. */
export interface ServingState extends ProcessState {
  readonly hosting?: { readonly certificate: Certificate } | undefined;
}

/**
 * Returns `servers` plus every other running API server whose certificate has the same CA. This
 * models an administrator adding a backend after `kubeadm join --control-plane`. A cluster with a
 * single server has no load balancer, so nothing is added.
 */
export function withJoinedServers(
  servers: readonly EntityId[],
  entities: Entities | undefined,
): readonly EntityId[] {
  if (servers.length < 2 || entities === undefined) return servers;
  const read = (id: EntityId) => entities.get(id)?.state as ServingState | undefined;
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

/** Returns the names of the hosts that are backends of the cluster's endpoint. */
export function listBackends(spec: ControlPlaneSpec, entities: Entities): string[] {
  const toServer = ({ name }: { readonly name: string }) => getComponentId('kube-apiserver', name);
  const servers = withJoinedServers(listControlPlaneNodes(spec).map(toServer), entities);
  return spec.machines.flatMap((machine) =>
    servers.includes(toServer(machine)) ? machine.name : [],
  );
}
