import { isSameJson } from '../../../../kernel/json';
import { type PolicyRule, RBAC, type Role, type RoleBinding } from '../../../../kube/rbac';
import type { KubeObject, Labels, ObjectMeta } from '../../../../kube/types';
import policy from '../../bootstrapPolicy.json' with { type: 'json' };
import { uncovered } from './roleRules';

/** The roles and bindings that every cluster begins with, as `scripts/bootstrapPolicy.ts` has written them down. */

const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate';

function headOf(kind: string, key: string, labels: Labels = {}): KubeObject {
  const [name = '', namespace] = key.split(' ');
  const metadata: Partial<ObjectMeta> = {
    name,
    ...(namespace !== undefined && { namespace }),
    labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults', ...labels },
    annotations: { [AUTOUPDATE]: 'true' },
  };
  // The rest of the metadata comes when it is stored.
  return {
    apiVersion: `${RBAC}/v1`,
    kind: namespace === undefined ? `Cluster${kind}` : kind,
    metadata: metadata as ObjectMeta,
  };
}

function ruleOf(line: string): PolicyRule {
  const [verbs = [], second = [], resources, resourceNames] = line
    .split(' ')
    .map((list) => list.split(','));
  return resources === undefined
    ? { verbs, nonResourceURLs: second }
    : { verbs, apiGroups: second, resources, ...(resourceNames && { resourceNames }) };
}

type Written = Pick<Role, 'aggregationRule'> & {
  readonly rules?: readonly string[];
  readonly labels?: Labels;
};

export const BOOTSTRAP_POLICY: readonly (Role | RoleBinding)[] = [
  ...Object.entries<Written>(policy.roles).map(([key, { rules, labels, ...rest }]) => ({
    ...headOf('Role', key, labels),
    rules: rules?.map(ruleOf) ?? null,
    ...rest,
  })),
  ...Object.entries(policy.bindings).map(([key, [role = '', ...named]]) => {
    const head = headOf('RoleBinding', key);
    const subjects = named.map((one) => {
      const [kind = '', name = '', namespace] = one.split(' ');
      return namespace === undefined ? { kind, apiGroup: RBAC, name } : { kind, name, namespace };
    });
    const roleRef = { apiGroup: RBAC, kind: head.kind.replace('Binding', ''), name: role };
    return { ...head, ...(subjects.length > 0 && { subjects }), roleRef };
  }),
];

/** What is installed with an add-on: an account of kube-system, and a role that is bound to it. */
export function addOnPolicy([account, rules]: readonly [string, readonly string[]]) {
  const name = `system:${account}`;
  const who = { name: account, namespace: 'kube-system' };
  return [
    { kind: 'ServiceAccount', metadata: who },
    { kind: 'ClusterRole', metadata: { name }, rules: rules.map(ruleOf) },
    {
      kind: 'ClusterRoleBinding',
      metadata: { name },
      subjects: [{ kind: 'ServiceAccount', ...who }],
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name },
    },
  ];
}

/** The Node authorizer has them built in: changing the role of this name does nothing to it. */
export const NODE_RULES = policy.roles['system:node'].rules.map(ruleOf);

/**
 * A server that starts gives back what was taken from them, and leaves what was added (component-helpers
 * auth/rbac/reconciliation).
 */
export function reconciled(
  there: Role & Partial<RoleBinding>,
  wanted: Role & Partial<RoleBinding>,
): KubeObject {
  const { labels, annotations } = there.metadata;
  if (annotations?.[AUTOUPDATE] === 'false') return there;
  const metadata = {
    ...there.metadata,
    labels: { ...wanted.metadata.labels, ...labels },
    annotations: { ...wanted.metadata.annotations, ...annotations },
  };
  if (!isSameJson(wanted.roleRef, there.roleRef)) return { ...wanted, metadata };
  const lost = isSameJson(there.rules, wanted.rules)
    ? []
    : uncovered(there.rules ?? [], wanted.rules ?? []);
  const mended = {
    ...there,
    metadata,
    ...(lost.length > 0 && { rules: [...(there.rules ?? []), ...lost] }),
    ...(wanted.subjects && { subjects: united(there.subjects, wanted.subjects) }),
    ...(wanted.aggregationRule && {
      aggregationRule: {
        clusterRoleSelectors: united(
          there.aggregationRule?.clusterRoleSelectors,
          wanted.aggregationRule.clusterRoleSelectors,
        ),
      },
    }),
  };
  return isSameJson(mended, there) ? there : mended;
}

function united<T>(there: readonly T[] = [], wanted: readonly T[] = []): T[] {
  return [...there, ...wanted.filter((one) => !there.some((other) => isSameJson(one, other)))];
}
