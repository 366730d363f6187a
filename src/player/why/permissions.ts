/**
 * Finds the change to an RBAC role or binding that took a permission away. Part of the "Why?"
 * diagnosis, whose terms are defined in `finding.ts`.
 */

import {
  anyRuleAllows,
  authorizeRbac,
  EMPTY_ATTRIBUTES,
} from '../../sim/apiserver/auth/rbacAuthorizer';
import type { ApiServerState, AuthorizerAttributes } from '../../sim/apiserver/types';
import type { Role, RoleBinding } from '../../sim/kube/rbac';
import type { KubeObject } from '../../sim/kube/types';
import { listObjectChanges, type ObjectChange } from './objectChanges';
import type { Scope } from './scope';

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

export const formatResource = ({ resource, subresource }: Denial): string =>
  subresource ? `${resource}/${subresource}` : resource;

/** Infers a user's groups from the user name, because a denial's message does not list them. */
function listGroups(user: string): string[] {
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
export function isStillDenied(scope: Scope, denial: Denial): boolean {
  const user = { name: denial.user, groups: listGroups(denial.user) };
  return scope.listEntities('apiserver').every((entity) => {
    const { isServing, options, cache } = scope.getState<ApiServerState>(entity) as ApiServerState;
    const usesRbac = isServing && options['authorization-mode'].includes('RBAC');
    return !usesRbac || !authorizeRbac(cache, user, denial).isAllowed;
  });
}

/** Returns the edits and deletions of roles and bindings that removed the denied permission. */
export function suspectPermissions(scope: Scope, denial: Denial): ObjectChange[] {
  const changes = listObjectChanges(scope).filter(
    ({ verb, before }) => verb !== 'created' && /Role(Binding)?$/.test(before.kind),
  );
  const groups = listGroups(denial.user);
  const getRoleId = ({ roleRef, metadata }: RoleBinding) =>
    roleRef.kind === 'Role'
      ? `role/${metadata.namespace}/${roleRef.name}`
      : `clusterrole/${roleRef.name}`;
  const bindsUser = ({ subjects = [], metadata }: RoleBinding) =>
    [undefined, denial.namespace].includes(metadata.namespace) &&
    subjects.some(({ kind, name, namespace = metadata.namespace }) => {
      if (kind === 'Group') return groups.includes(name);
      return (
        denial.user === (kind === 'User' ? name : `system:serviceaccount:${namespace}:${name}`)
      );
    });
  const allows = (role: KubeObject | undefined) =>
    anyRuleAllows((role as Role | undefined)?.rules ?? [], denial);
  // A role as it is now, and as it was before each change.
  const listVersions = (id: string) => [
    scope.run.get(id),
    ...changes.filter(({ subject }) => subject === id).map(({ before }) => before),
  ];
  const grants = (binding: KubeObject) =>
    bindsUser(binding as RoleBinding) &&
    listVersions(getRoleId(binding as RoleBinding)).some(allows);
  const bindings = [...scope.run.objects, ...changes.map(({ before }) => before)].filter(
    (object): object is RoleBinding => object.kind.endsWith('RoleBinding'),
  );
  return changes.filter(({ verb, subject, before, after }) => {
    if (before.kind.endsWith('Binding'))
      return grants(before) && (verb === 'deleted' || !grants(after));
    const isBound = bindings.some(
      (binding) => getRoleId(binding) === subject && bindsUser(binding),
    );
    return isBound && allows(before) && (verb === 'deleted' || !allows(after));
  });
}
