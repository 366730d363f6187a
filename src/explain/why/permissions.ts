/**
 * Finds the change to an RBAC role or binding that took a permission away. Part of the "Why?"
 * diagnosis, whose terms are defined in `finding.ts`.
 */

import { listExpected } from '../../diagnosis/components/processes';
import { type Denial, isStillDenied, listGroups, parseDenial } from '../../diagnosis/denials';
import { anyRuleAllows } from '../../sim/control-plane/apiserver/auth/rbacAuthorizer';
import type { Role, RoleBinding } from '../../sim/kube/api/rbac';
import type { KubeObject } from '../../sim/kube/api/types';
import { formatNamespaceFlag, quoteIfNeeded } from './evidence';
import type { WhyFinding } from './finding';
import { listObjectChanges, type ObjectChange, suspectFields } from './objectChanges';
import { suspectOmission } from './podSpecs';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';

export const formatResource = ({ resource, subresource }: Denial): string =>
  subresource ? `${resource}/${subresource}` : resource;

/** The message with which the API server would deny a basic request of the administrator. */
export const ADMINISTRATOR_DENIAL =
  'User "kubernetes-admin" cannot list resource "pods" in API group ""';

/** Returns that request if kubeadm's administrator may not make it now. */
export function findAdministratorDenial(scope: Scope): Denial | null {
  const denial = parseDenial(ADMINISTRATOR_DENIAL);
  return scope.kube?.controlPlane && denial && isStillDenied(scope, denial) ? denial : null;
}

/** Returns the edits and deletions of roles and bindings that removed the denied permission. */
export function suspectPermissions(scope: Scope, denial: Denial): ObjectChange[] {
  const changes = listObjectChanges(scope).filter(
    ({ verb, before }) => verb !== 'created' && /Role(Binding)?$/.test(before.kind),
  );
  const allows = (role: KubeObject | undefined) =>
    anyRuleAllows((role as Role | undefined)?.rules ?? [], denial);
  // A role as it is now, and as it was before each change.
  const listVersions = (id: string) => [
    scope.run.get(id),
    ...changes.filter(({ subject }) => subject === id).map(({ before }) => before),
  ];
  const grants = (binding: KubeObject) =>
    bindsUser(binding as RoleBinding, denial) &&
    listVersions(getRoleId(binding as RoleBinding)).some(allows);
  const bindings = [...scope.run.objects, ...changes.map(({ before }) => before)].filter(
    (object): object is RoleBinding => object.kind.endsWith('RoleBinding'),
  );
  return changes.filter(({ verb, subject, before, after }) => {
    if (before.kind.endsWith('Binding'))
      return grants(before) && (verb === 'deleted' || !grants(after));
    const isBound = bindings.some(
      (binding) => getRoleId(binding) === subject && bindsUser(binding, denial),
    );
    return isBound && allows(before) && (verb === 'deleted' || !allows(after));
  });
}

export function getRoleId({ roleRef, metadata }: RoleBinding): string {
  return roleRef.kind === 'Role'
    ? `role/${metadata.namespace}/${roleRef.name}`
    : `clusterrole/${roleRef.name}`;
}

function namesUser({ subjects = [], metadata }: RoleBinding, user: string): boolean {
  return subjects.some(({ kind, name, namespace = metadata.namespace }) => {
    if (kind === 'Group') return listGroups(user).includes(name);
    return user === (kind === 'User' ? name : `system:serviceaccount:${namespace}:${name}`);
  });
}

const coversNamespace = ({ metadata }: RoleBinding, { namespace }: Denial): boolean =>
  metadata.namespace === undefined || metadata.namespace === namespace;

const bindsUser = (binding: RoleBinding, denial: Denial): boolean =>
  coversNamespace(binding, denial) && namesUser(binding, denial.user);

/**
 * Returns a root cause if a request would still be denied. `senders` are the pod that has sent it
 * and the pod's owners, or none for a command.
 */
export function checkDenial(
  scope: Scope,
  denial: Denial,
  senders: readonly KubeObject[] = [],
): WhyFinding | null {
  if (!isStillDenied(scope, denial)) return null;
  const { user, verb, resource, subresource, namespace } = denial;
  const flags = [
    subresource && ` --subresource=${subresource}`,
    namespace ? formatNamespaceFlag(namespace) : ' -A',
    ` --as=${quoteIfNeeded(user)}`,
  ];
  return {
    id: `denied:${user}`,
    subject: listExpected(scope, 'apiserver')[0] ?? 'kubectl/kubectl',
    text: WHY_TEXTS.noPermission(user, verb, formatResource(denial)),
    evidence: { command: `kubectl auth can-i ${verb} ${resource}${flags.join('')}`, shows: 'no' },
    listSuspects() {
      const certain = suspectPermissions(scope, denial);
      return certain.length > 0
        ? { certain }
        : { initial: suspectNearGrant(scope, denial, senders) };
    },
  };
}

/**
 * For a permission that was never granted, finds the one field that keeps a binding of the user's
 * from granting it. Returns [] if several bindings come that close.
 */
function suspectNearGrant(
  scope: Scope,
  denial: Denial,
  senders: readonly KubeObject[],
): ObjectChange[] {
  const bindings = listObjectChanges(scope)
    .filter(({ verb, after }) => verb === 'created' && after.kind.endsWith('RoleBinding'))
    .flatMap(({ subject }) => scope.run.get<RoleBinding>(subject) ?? [])
    .filter((binding) => coversNamespace(binding, denial));
  const suspects = bindings.flatMap((binding) => {
    const role = scope.run.get<Role>(getRoleId(binding));
    if (namesUser(binding, denial.user)) {
      const rules = role ? suspectFields(scope, [role], /^rules/) : [];
      return rules.length > 0 ? rules : suspectFields(scope, [binding], /^roleRef\.(kind|name)/);
    }
    if (!anyRuleAllows(role?.rules ?? [], denial)) return [];
    // The binding grants the permission to somebody else.
    const accounts = (binding.subjects ?? []).filter(({ kind }) => kind === 'ServiceAccount');
    const namesMissingAccount = accounts.some(
      ({ name, namespace = binding.metadata.namespace }) =>
        !scope.run.get(`serviceaccount/${namespace}/${name}`),
    );
    const namesNamesake = binding.subjects?.some(({ name }) => denial.user.endsWith(`:${name}`));
    if (namesMissingAccount || namesNamesake) return suspectFields(scope, [binding], /^subjects/);
    const usesDefaultAccount = accounts.length > 0 && denial.user.endsWith(':default');
    return usesDefaultAccount ? suspectOmission(scope, senders, 'serviceAccountName') : [];
  });
  return suspects.length === 1 ? suspects : [];
}
