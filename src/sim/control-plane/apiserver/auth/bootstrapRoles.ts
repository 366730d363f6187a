/** The default roles and bindings of every cluster, as recorded by `tools/codegen/bootstrapPolicy.ts`. */

import { isSameJson } from '../../../base/kernel/json';
import { type PolicyRule, RBAC_GROUP, type Role, type RoleBinding } from '../../../kube/api/rbac';
import type { KubeObject, Labels, ObjectMeta } from '../../../kube/api/types';
import policy from '../bootstrapPolicy.json' with { type: 'json' };
import { findUncoveredRules } from './rbacAuthorizer';

const AUTOUPDATE_ANNOTATION = 'rbac.authorization.kubernetes.io/autoupdate';

function createBootstrapHeader(kind: string, key: string, labels: Labels = {}): KubeObject {
  const [name = '', namespace] = key.split(' ');
  const metadata: Partial<ObjectMeta> = {
    name,
    ...(namespace !== undefined && { namespace }),
    labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults', ...labels },
    annotations: { [AUTOUPDATE_ANNOTATION]: 'true' },
  };
  // The remaining metadata is added when the object is stored.
  return {
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: namespace === undefined ? `Cluster${kind}` : kind,
    metadata: metadata as ObjectMeta,
  };
}

function parsePolicyRule(line: string): PolicyRule {
  const [verbs = [], second = [], resources, resourceNames] = line
    .split(' ')
    .map((list) => list.split(','));
  return resources === undefined
    ? { verbs, nonResourceURLs: second }
    : { verbs, apiGroups: second, resources, ...(resourceNames && { resourceNames }) };
}

type RecordedRole = Pick<Role, 'aggregationRule'> & {
  readonly rules?: readonly string[];
  readonly labels?: Labels;
};

export const BOOTSTRAP_POLICY: readonly (Role | RoleBinding)[] = [
  ...Object.entries<RecordedRole>(policy.roles).map(([key, { rules, labels, ...rest }]) => ({
    ...createBootstrapHeader('Role', key, labels),
    rules: rules?.map(parsePolicyRule) ?? null,
    ...rest,
  })),
  ...Object.entries(policy.bindings).map(([key, [role = '', ...subjectLines]]) => {
    const head = createBootstrapHeader('RoleBinding', key);
    const subjects = subjectLines.map((subjectLine) => {
      const [kind = '', name = '', namespace] = subjectLine.split(' ');
      return namespace === undefined
        ? { kind, apiGroup: RBAC_GROUP, name }
        : { kind, name, namespace };
    });
    const roleRef = { apiGroup: RBAC_GROUP, kind: head.kind.replace('Binding', ''), name: role };
    return { ...head, ...(subjects.length > 0 && { subjects }), roleRef };
  }),
];

/** Returns an add-on's service account in kube-system, with its role and binding. */
export function createAddOnPolicy([account, rules]: readonly [string, readonly string[]]) {
  const name = `system:${account}`;
  const accountRef = { name: account, namespace: 'kube-system' };
  return [
    { kind: 'ServiceAccount', metadata: accountRef },
    { kind: 'ClusterRole', metadata: { name }, rules: rules.map(parsePolicyRule) },
    {
      kind: 'ClusterRoleBinding',
      metadata: { name },
      subjects: [{ kind: 'ServiceAccount', ...accountRef }],
      roleRef: { apiGroup: RBAC_GROUP, kind: 'ClusterRole', name },
    },
  ];
}

/**
 * The Node authorizer has these rules built in. Editing the `system:node` role does not affect it.
 */
export const NODE_RULES = policy.roles['system:node'].rules.map(parsePolicyRule);

/**
 * A starting server restores removed rules and subjects and keeps added ones (component-helpers
 * auth/rbac/reconciliation).
 */
export function reconcileRbacObject(
  existing: Role & Partial<RoleBinding>,
  desired: Role & Partial<RoleBinding>,
): KubeObject {
  const { labels, annotations } = existing.metadata;
  if (annotations?.[AUTOUPDATE_ANNOTATION] === 'false') return existing;
  const metadata = {
    ...existing.metadata,
    labels: { ...desired.metadata.labels, ...labels },
    annotations: { ...desired.metadata.annotations, ...annotations },
  };
  if (!isSameJson(desired.roleRef, existing.roleRef)) return { ...desired, metadata };
  const missingRules = isSameJson(existing.rules, desired.rules)
    ? []
    : findUncoveredRules(existing.rules ?? [], desired.rules ?? []);
  const result = {
    ...existing,
    metadata,
    ...(missingRules.length > 0 && { rules: [...(existing.rules ?? []), ...missingRules] }),
    ...(desired.subjects && { subjects: union(existing.subjects, desired.subjects) }),
    ...(desired.aggregationRule && {
      aggregationRule: {
        clusterRoleSelectors: union(
          existing.aggregationRule?.clusterRoleSelectors,
          desired.aggregationRule.clusterRoleSelectors,
        ),
      },
    }),
  };
  return isSameJson(result, existing) ? existing : result;
}

function union<T>(existing: readonly T[] = [], desired: readonly T[] = []): T[] {
  return [
    ...existing,
    ...desired.filter((item) => !existing.some((other) => isSameJson(item, other))),
  ];
}
