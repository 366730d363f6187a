/**
 * Decides which requests a webhook or policy applies to (apiserver
 * pkg/admission/plugin/webhook/predicates, matchconditions).
 */

import { getApiGroup } from '../../../kube/api/api';
import type { CelActivation } from '../../../kube/api/cel/programs';
import { selectorMatches } from '../../../kube/api/labelSelectors';
import type { KubeObject } from '../../../kube/api/types';
import { createServiceAccountUser } from '../auth/authentication';
import { getDecisionReason, isGranted, runAuthorizers } from '../auth/authorization';
import { EMPTY_ATTRIBUTES } from '../auth/rbacAuthorizer';
import { compileMatchCondition, getCelLibrary } from '../cel';
import { KIND_VERSIONS } from '../kinds';
import type { Kind } from '../kinds/kind';
import type { MatchResources, MatchRule, NamedExpression } from '../kinds/matchRules';
import { listServedCustomKinds } from '../server/crdControllers';
import { type AdmissionAttributes, getRequestNamespace } from './plugin';

function splitApiVersion(apiVersion: string) {
  return { group: getApiGroup(apiVersion), version: apiVersion.slice(apiVersion.indexOf('/') + 1) };
}

export function listServedKinds({ ctx }: AdmissionAttributes): Kind[] {
  return [...KIND_VERSIONS, ...listServedCustomKinds(ctx)];
}

function includesOrWildcard(list: readonly string[] | undefined, value: string) {
  return list?.some((item) => item === '*' || item === value);
}

function matchesGroupVersion({ apiGroups, apiVersions }: MatchRule, { apiVersion }: Kind) {
  const { group, version } = splitApiVersion(apiVersion);
  return includesOrWildcard(apiGroups, group) && includesOrWildcard(apiVersions, version);
}

function matchesResource(
  rule: MatchRule,
  { kind, operation, subresource, name }: AdmissionAttributes,
) {
  return (
    rule.scope !== (kind.isNamespaced ? 'Cluster' : 'Namespaced') &&
    includesOrWildcard(rule.operations, operation) &&
    (!rule.resourceNames?.length || rule.resourceNames.includes(name)) &&
    rule.resources?.some((pattern) => {
      const [resource = '', sub = ''] = pattern.split('/');
      return (
        includesOrWildcard([resource], kind.resource) && includesOrWildcard([sub], subresource)
      );
    })
  );
}

export function matchesRules(
  attributes: AdmissionAttributes,
  { matchPolicy }: MatchResources,
  rules: readonly MatchRule[] = [],
) {
  const { kind } = attributes;
  return rules.some((rule) => {
    if (!matchesResource(rule, attributes)) return false;
    if (matchesGroupVersion(rule, kind)) return true;
    // Kinds with the same etcd prefix are equivalent resources.
    return (
      matchPolicy !== 'Exact' &&
      listServedKinds(attributes).some(
        (servedKind) => servedKind.prefix === kind.prefix && matchesGroupVersion(rule, servedKind),
      )
    );
  });
}

export function matchesSelectors(
  attributes: AdmissionAttributes,
  { namespaceSelector, objectSelector }: MatchResources,
) {
  const { ctx, inFlight, kind, subresource, object, before } = attributes;
  if (
    ![object, before].some(
      (candidate) => candidate && selectorMatches(objectSelector, candidate.metadata?.labels),
    )
  )
    return false;
  const isNamespaceKind = kind.kind === 'Namespace';
  if (!kind.isNamespaced && !isNamespaceKind) return true;
  const namespace =
    (isNamespaceKind && subresource === '' && object) || getRequestNamespace(ctx, inFlight);
  return selectorMatches(namespaceSelector, namespace?.metadata.labels);
}

const OPTIONS_KINDS = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' };

/** Builds the variables that CEL expressions see. Empty strings are omitted. */
export function buildCelActivation(
  attributes: AdmissionAttributes,
  params: KubeObject | null,
  namespaceObject: KubeObject | null,
): CelActivation {
  const { ctx, kind, operation, subresource, name, user, isDryRun, object, before } = attributes;
  const namespace = kind.kind === 'Namespace' ? name : attributes.namespace;
  const requestKind = {
    ...splitApiVersion(object?.apiVersion ?? kind.apiVersion),
    kind: object?.kind ?? kind.kind,
  };
  const resource = { ...splitApiVersion(kind.apiVersion), resource: kind.resource };
  const request = {
    kind: requestKind,
    requestKind,
    resource,
    requestResource: resource,
    subResource: subresource || undefined,
    requestSubResource: subresource || undefined,
    name: name || undefined,
    namespace: namespace || undefined,
    operation,
    userInfo: {
      username: user.name,
      uid: user.uid || undefined,
      groups: user.groups,
      extra: user.extra,
    },
    dryRun: isDryRun,
    options: {
      apiVersion: 'meta.k8s.io/v1',
      kind: OPTIONS_KINDS[operation],
      dryRun: isDryRun ? ['All'] : undefined,
    },
  };
  return {
    objects: { object, oldObject: before, request, params, namespaceObject },
    resource: { ...resource, subresource, namespace, name },
    authorize: ({ account, ...check }) => {
      const [accountNamespace = '', accountName = ''] = account?.split(':') ?? [];
      const authzAttributes = {
        ...EMPTY_ATTRIBUTES,
        ...check,
        isResource: check.path === undefined,
      };
      const decisions = runAuthorizers(
        ctx,
        account === undefined ? user : createServiceAccountUser(accountNamespace, accountName),
        authzAttributes,
      );
      return { isAllowed: isGranted(decisions), reason: getDecisionReason(decisions) };
    },
  };
}

/** RuntimeCELCostBudgetMatchConditions. */
const MATCH_CONDITIONS_COST_BUDGET = 2_500_000;
export const BUDGET_EXHAUSTED_ERROR =
  'validation failed due to running out of cost budget, no further validation rules will be run';

export function formatExpressionError(expression: string | undefined, error: string): string {
  return `expression '${expression}' resulted in error: ${error}`;
}

/**
 * A string result is an evaluation error. One false condition decides the result, even if others
 * fail.
 */
export function evaluateMatchConditions(
  attributes: AdmissionAttributes,
  conditions: readonly NamedExpression[] = [],
  params: KubeObject | null = null,
): boolean | string {
  if (conditions.length === 0) return true;
  const { evaluate, isBudgetExhausted } = getCelLibrary().createEvaluator(
    buildCelActivation(attributes, params, null),
    new Map(),
    MATCH_CONDITIONS_COST_BUDGET,
  );
  const errors: string[] = [];
  for (const condition of conditions) {
    const { value, error } = evaluate(compileMatchCondition(condition, true));
    if (isBudgetExhausted()) return BUDGET_EXHAUSTED_ERROR;
    if (value === false) return false;
    if (error !== undefined) errors.push(formatExpressionError(condition.expression, error));
  }
  return errors.length > 1 ? `[${errors.join(', ')}]` : (errors[0] ?? true);
}
