/** Reads an RBAC denial, and decides whether it still holds. */

import {
  authorizeRbac,
  EMPTY_ATTRIBUTES,
} from '../sim/control-plane/apiserver/auth/rbacAuthorizer';
import type { ApiServerState, AuthorizerAttributes } from '../sim/control-plane/apiserver/types';
import type { ClusterMoment } from './clusterMoment';

export interface Denial extends AuthorizerAttributes {
  readonly user: string;
}

/**
 * Matches an RBAC denial, and captures the user, verb, resource, subresource, API group and
 * namespace.
 */
const DENIAL =
  /User "([^"]+)" cannot (\w+) resource "([^"/]+)\/?([^"]*)" in API group "([^"]*)"(?: in the namespace "([^"]+)")?/;

/** Parses the API server's message for an RBAC denial. Returns null for any other message. */
export function parseDenial(message: string): Denial | null {
  const [, user, verb = '', resource = '', subresource = '', group = '', namespace = ''] =
    DENIAL.exec(message) ?? [];
  const name = /"([^"]+)" is forbidden/.exec(message)?.[1] ?? '';
  const attributes = { verb, resource, subresource, group, namespace, name, isResource: true };
  return user === undefined ? null : { ...EMPTY_ATTRIBUTES, ...attributes, user };
}

/** Infers a user's groups from the user name, because a denial's message does not list them. */
export function listGroups(user: string): string[] {
  // Such as `system:serviceaccount:NAMESPACE:NAME` or `system:node:NAME`.
  const [, kind, namespace] = user.split(':');
  if (kind === 'serviceaccount')
    return [
      'system:authenticated',
      'system:serviceaccounts',
      `system:serviceaccounts:${namespace}`,
    ];
  if (user === 'kubernetes-admin') return ['system:authenticated', 'kubeadm:cluster-admins'];
  return ['system:authenticated', ...(kind === 'node' ? ['system:nodes'] : [])];
}

/**
 * Whether the request is still denied by every serving API server that uses RBAC. The permission
 * may have been restored since the client last tried.
 */
export function isStillDenied(moment: ClusterMoment, denial: Denial): boolean {
  const user = { name: denial.user, groups: listGroups(denial.user) };
  return moment.listEntities('apiserver').every((entity) => {
    const { isServing, options, cache } = moment.getState<ApiServerState>(entity) as ApiServerState;
    const usesRbac = isServing && options['authorization-mode'].includes('RBAC');
    return !usesRbac || !authorizeRbac(cache, user, denial).isAllowed;
  });
}
