/** The RBAC authorizer and its privilege escalation check. */

import { memoizeByIdentity, memoizeByText } from '../../../base/kernel/memoize';
import { aggregateErrors } from '../../../base/text/goFormat';
import {
  type PolicyRule,
  RBAC_GROUP,
  type Role,
  type RoleBinding,
  type Subject,
} from '../../../kube/api/rbac';
import { memoizeByConfiguration } from '../server/configuration';
import type { AuthorizerAttributes, AuthorizerDecision, UserInfo, WatchCache } from '../types';
import { formatGoStringList } from './authentication';
import { getSubjectIndexKey, listRelatedObjects } from './relations';

/**
 * RBAC is additive: one rule of one bound role is enough (plugin/pkg/auth/authorizer/rbac;
 * pkg/registry/rbac/validation).
 */
export function authorizeRbac(
  cache: WatchCache,
  user: UserInfo,
  attributes: AuthorizerAttributes,
): AuthorizerDecision {
  const { grants, errors } = getGrants(cache)(user)(attributes.namespace);
  for (const { rules, decision } of grants) if (anyRuleAllows(rules, attributes)) return decision;
  const reason = errors.length > 0 ? `RBAC: ${aggregateErrors(errors)}` : '';
  return { mode: 'RBAC', isAllowed: false, reason };
}

/** The rules of one bound role, and the decision if one of them allows a request. */
interface Grant {
  readonly rules: readonly PolicyRule[];
  readonly decision: AuthorizerDecision;
}

const getGrants = memoizeByConfiguration((cache) =>
  memoizeByIdentity((user: UserInfo) =>
    memoizeByText((namespace) => resolveGrants(cache, user, namespace)),
  ),
);

/** Also returns an error for each bound role that is missing. */
function resolveGrants(cache: WatchCache, user: UserInfo, namespace: string) {
  const grants: Grant[] = [];
  const errors: string[] = [];
  for (const [binding, indexKey] of iterateBindings(cache, user, namespace)) {
    const role = getBoundRole(cache, binding);
    const decision = {
      mode: 'RBAC',
      isAllowed: true,
      reason: formatAllowReason(binding, indexKey),
    };
    if (role === null) errors.push(formatMissingRole(binding));
    else grants.push({ rules: role.rules ?? [], decision });
  }
  return { grants, errors };
}

/**
 * Yields each of a user's bindings once, cluster bindings first, with the index key that matched.
 */
export function* iterateBindings(cache: WatchCache, user: UserInfo, namespace: string) {
  const seen = new Set<RoleBinding>();
  for (const scope of namespace === '' ? [''] : ['', namespace])
    for (const [i, name] of [user.name, ...user.groups].entries()) {
      const indexKey = getSubjectIndexKey(scope, { kind: i === 0 ? 'User' : 'Group', name });
      for (const binding of listRelatedObjects<RoleBinding>(cache, indexKey)) {
        if (!seen.has(binding)) yield [binding, indexKey] as const;
        seen.add(binding);
      }
    }
}

export function getBoundRole(
  { objects }: WatchCache,
  { roleRef, metadata }: RoleBinding,
): Role | null {
  const keyPrefix = roleRef.kind === 'Role' ? `roles/${metadata.namespace}` : 'clusterroles';
  return objects.get(`/registry/${keyPrefix}/${roleRef.name}`) ?? null;
}

function formatMissingRole({ roleRef }: RoleBinding): string {
  return `${roleRef.kind.toLowerCase()}.${RBAC_GROUP} "${roleRef.name}" not found`;
}

function formatAllowReason(
  { kind, metadata, roleRef, subjects }: RoleBinding,
  indexKey: string,
): string {
  const { name, namespace = '' } = metadata;
  const subject = subjects?.find(
    (candidate) => getSubjectIndexKey(namespace, candidate) === indexKey,
  ) as Subject; // the binding was found through this subject
  const subjectName =
    subject.kind === 'ServiceAccount'
      ? `${subject.name}/${subject.namespace || namespace}`
      : subject.name;
  return `RBAC: allowed by ${kind} "${name}${namespace && `/${namespace}`}" of ${roleRef.kind} "${roleRef.name}" to ${subject.kind} "${subjectName}"`;
}

function includesOrWildcard(list: readonly string[] | undefined, requested: string): boolean {
  return list !== undefined && (list.includes(requested) || list.includes('*'));
}

export function anyRuleAllows(
  rules: readonly PolicyRule[],
  attributes: AuthorizerAttributes,
): boolean {
  const candidates = attributes.isResource ? getResourceRules(rules)(attributes.resource) : rules;
  return candidates.some((rule) => ruleAllows(rule, attributes));
}

/** Returns the rules that may apply to a resource or its subresources. */
const getResourceRules = memoizeByIdentity((rules: readonly PolicyRule[]) =>
  memoizeByText((resource) =>
    rules.filter(({ resources }) =>
      resources?.some((name) => name.startsWith(resource) || name.startsWith('*')),
    ),
  ),
);

export function ruleAllows(rule: PolicyRule, attributes: AuthorizerAttributes): boolean {
  const { verb, group, resource, subresource, name, path } = attributes;
  if (!includesOrWildcard(rule.verbs, verb)) return false;
  const { resources, resourceNames } = rule;
  if (!attributes.isResource)
    return (rule.nonResourceURLs ?? []).some(
      (pattern) =>
        pattern === path || (pattern.endsWith('*') && path.startsWith(pattern.replace(/\*+$/, ''))),
    );
  return (
    includesOrWildcard(rule.apiGroups, group) &&
    (subresource === ''
      ? includesOrWildcard(resources, resource)
      : includesOrWildcard(resources, `${resource}/${subresource}`) ||
        includesOrWildcard(resources, `*/${subresource}`)) &&
    (!resourceNames?.length || resourceNames.includes(name))
  );
}

/**
 * Returns all rules that a user has in a namespace, and an error for each bound role that is
 * missing.
 */
export function getUserRules(cache: WatchCache, user: UserInfo, namespace: string) {
  const { grants, errors } = resolveGrants(cache, user, namespace);
  return { rules: grants.flatMap(({ rules }) => rules), errors };
}

export const EMPTY_ATTRIBUTES: AuthorizerAttributes = {
  verb: '',
  isResource: true,
  path: '',
  group: '',
  resource: '',
  subresource: '',
  namespace: '',
  name: '',
};

/**
 * Returns what `requested` grants beyond `held`, as rules of one verb on one resource
 * (component-helpers auth/rbac/validation, Covers).
 */
export function findUncoveredRules(
  held: readonly PolicyRule[],
  requested: readonly PolicyRule[],
): PolicyRule[] {
  const isUncovered = (attributes: Partial<AuthorizerAttributes>) =>
    !held.some((rule) => ruleAllows(rule, { ...EMPTY_ATTRIBUTES, ...attributes }));
  const missingRules: PolicyRule[] = [];
  for (const {
    verbs,
    apiGroups = [],
    resources = [],
    resourceNames = [],
    nonResourceURLs = [],
  } of requested)
    for (const verb of verbs ?? []) {
      for (const group of apiGroups)
        for (const fullResource of resources) {
          const [resource = '', ...sub] = fullResource.split('/');
          for (const name of resourceNames.length > 0 ? resourceNames : [ANY_NAME])
            if (isUncovered({ verb, group, resource, subresource: sub.join('/'), name }))
              missingRules.push({
                verbs: [verb],
                apiGroups: [group],
                resources: [fullResource],
                ...(name !== ANY_NAME && { resourceNames: [name] }),
              });
        }
      for (const path of nonResourceURLs)
        if (isUncovered({ verb, path, isResource: false }))
          missingRules.push({ verbs: [verb], nonResourceURLs: [path] });
    }
  return missingRules;
}

/** No object can have this name, so only a rule without `resourceNames` covers it. */
const ANY_NAME = '/';

/**
 * Users cannot grant permissions that they do not hold (ConfirmNoEscalation). Returns the error, or
 * ''.
 */
export function checkEscalation(
  cache: WatchCache,
  user: UserInfo,
  { namespace, resource }: AuthorizerAttributes,
  requested: readonly PolicyRule[],
): string {
  const { rules, errors } = getUserRules(cache, user, namespace);
  const lines = new Set<string>();
  const verbsByTarget = new Map<string, string[]>();
  for (const {
    verbs = [],
    apiGroups = [],
    resources = [],
    resourceNames,
    nonResourceURLs,
  } of findUncoveredRules(rules, requested)) {
    const names =
      resourceNames === undefined ? '' : `, ResourceNames:${formatGoStringList(resourceNames)}`;
    const target = `APIGroups:${formatGoStringList(apiGroups)}, Resources:${formatGoStringList(resources)}${names}`;
    if (nonResourceURLs === undefined)
      verbsByTarget.set(target, [...(verbsByTarget.get(target) ?? []), ...verbs]);
    else
      lines.add(
        `{NonResourceURLs:${formatGoStringList(nonResourceURLs)}, Verbs:${formatGoStringList(verbs)}}`,
      );
  }
  for (const [target, verbs] of verbsByTarget)
    lines.add(`{${target}, Verbs:${formatGoStringList(verbs)}}`);
  if (lines.size === 0) return '';
  // This message names a missing role by the request's resource.
  const missingRoleErrors = errors.map((error) => error.replace(/^\w+/, resource));
  const unresolved =
    errors.length > 0 ? `; resolution errors: [${aggregateErrors(missingRoleErrors)}]` : '';
  return `user ${JSON.stringify(user.name)} (groups=${formatGoStringList(user.groups)}) is attempting to grant RBAC permissions not currently held:\n${[...lines].sort().join('\n')}${unresolved}`;
}
