import { isSameJson } from '../../../kernel/json';
import {
  type PolicyRule,
  RBAC,
  type Role,
  type RoleBinding,
  type Subject,
} from '../../../kube/rbac';
import type { KubeObject } from '../../../kube/types';
import { type Causes, FINE, invalidValue, oneOf, required } from './causes';
import { AGE, CREATED_AT, column, NAME, wide } from './columns';
import { type Kind, kind, withField } from './kind';
import { judged, pathSegment, subdomain } from './metadataRules';
import { labelSelectorCauses } from './placementRules';

/** Roles and their bindings (pkg/apis/rbac). What they allow is decided in `sim/access`. */

const ROLES: Partial<Kind> = {
  // Go writes the rules even where there are none.
  defaulted: (role: Role) => (role.rules?.length ? role : withField(role, 'rules', null)),
  refused: roleCauses,
  columns: [NAME, CREATED_AT],
};

const BINDINGS: Partial<Kind> = {
  defaulted: withGroups,
  refused: (binding, before) => bindingCauses(binding as RoleBinding, before as RoleBinding | null),
  columns: [
    NAME,
    column<RoleBinding>('Role', ({ roleRef }) => `${roleRef.kind}/${roleRef.name}`),
    AGE,
    ...['User', 'Group', 'ServiceAccount'].map((type) =>
      wide<RoleBinding>(`${type}s`, ({ subjects = [] }) =>
        subjects
          .filter((one) => one.kind === type)
          .map(({ name, namespace = '' }) =>
            type === 'ServiceAccount' ? `${namespace}/${name}` : name,
          )
          .join(', '),
      ),
    ),
  ],
};

export const clusterRoleBindingKind = rbacKind('ClusterRoleBinding', BINDINGS);
export const clusterRoleKind = rbacKind('ClusterRole', ROLES);
export const roleBindingKind = rbacKind('RoleBinding', BINDINGS);
export const roleKind = rbacKind('Role', ROLES);

/** Who am I, and may I? `sim/access/reviews.ts` answers them. */
export const reviewKinds = Object.entries({
  authentication: ['SelfSubject', 'Token'],
  authorization: ['LocalSubjectAccess', 'SelfSubjectAccess', 'SelfSubjectRules', 'SubjectAccess'],
}).flatMap(([group, names]) =>
  names.map((name) =>
    kind({
      apiVersion: `${group}.k8s.io/v1`,
      kind: `${name}Review`,
      resource: `${name.toLowerCase()}reviews`,
      isNamespaced: name.startsWith('Local'),
      subresources: [],
      isQuestion: true,
    }),
  ),
);

/** What the subresource `token` of a service account takes and gives. */
export const TOKEN_REQUEST = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest' };

function rbacKind(name: string, rules: Partial<Kind>): Kind {
  return kind({
    apiVersion: `${RBAC}/v1`,
    kind: name,
    resource: `${name.toLowerCase()}s`,
    isNamespaced: !name.startsWith('Cluster'),
    subresources: [],
    name: pathSegment,
    isCreatedByUpdate: true,
    ...rules,
  });
}

function roleCauses({ kind: type, rules, aggregationRule }: Role): Causes {
  const causes = (rules ?? []).flatMap((rule, i) =>
    ruleCauses(`rules[${i}]`, rule, type === 'Role'),
  );
  if (aggregationRule === undefined) return causes;
  const field = 'aggregationRule.clusterRoleSelectors';
  const { clusterRoleSelectors: selectors = [] } = aggregationRule;
  if (selectors.length === 0)
    causes.push(
      required(field, 'at least one clusterRoleSelector required if aggregationRule is non-nil'),
    );
  for (const [i, selector] of selectors.entries()) {
    const wrong = labelSelectorCauses(selector, `${field}[${i}]`);
    if (wrong.length > 0)
      causes.push(...wrong, invalidValue(`${field}[${i}]`, null, 'invalid label selector.'));
  }
  return causes;
}

function ruleCauses(at: string, rule: PolicyRule, isNamespaced: boolean): Causes {
  const { apiGroups, resources, resourceNames, nonResourceURLs: paths = [] } = rule;
  const needs = (field: keyof PolicyRule, why: string) =>
    rule[field]?.length ? FINE : [required(`${at}.${field}`, why)];
  const verbs = needs('verbs', 'verbs must contain at least one value');
  if (paths.length === 0)
    return [
      ...verbs,
      ...needs('apiGroups', 'resource rules must supply at least one api group'),
      ...needs('resources', 'resource rules must supply at least one resource'),
    ];
  const wrong = (why: string) => [invalidValue(`${at}.nonResourceURLs`, paths, why)];
  const isBoth = [apiGroups, resources, resourceNames].some((list) => list?.length);
  return [
    ...verbs,
    ...(isNamespaced ? wrong('namespaced rules cannot apply to non-resource URLs') : FINE),
    ...(isBoth
      ? wrong('rules cannot apply to both regular resources and non-resource URLs')
      : FINE),
  ];
}

function withGroups(object: KubeObject): KubeObject {
  const { roleRef, subjects = [], ...rest } = object as KubeObject & Partial<RoleBinding>;
  const named = subjects.map(({ apiGroup, ...one }) => {
    const group = apiGroup || (one.kind === 'User' || one.kind === 'Group' ? RBAC : '');
    return group === '' ? one : { ...one, apiGroup: group };
  });
  const filled = {
    ...rest,
    ...(named.length > 0 && { subjects: named }),
    roleRef: { kind: '', name: '', ...roleRef, apiGroup: roleRef?.apiGroup || RBAC },
  };
  return isSameJson(filled, object) ? object : filled;
}

function bindingCauses(binding: RoleBinding, before: RoleBinding | null): Causes {
  const { roleRef, subjects = [] } = binding;
  const isNamespaced = binding.kind === 'RoleBinding';
  const shown = { APIGroup: roleRef.apiGroup, Kind: roleRef.kind, Name: roleRef.name };
  return [
    ...oneOf('roleRef.apiGroup', roleRef.apiGroup, [RBAC]),
    ...oneOf(
      'roleRef.kind',
      roleRef.kind,
      isNamespaced ? ['Role', 'ClusterRole'] : ['ClusterRole'],
    ),
    ...(roleRef.name === ''
      ? [required('roleRef.name')]
      : judged('roleRef.name', roleRef.name, pathSegment)),
    ...subjects.flatMap((one, i) => subjectCauses(`subjects[${i}]`, one, isNamespaced)),
    ...(before === null || isSameJson(roleRef, before.roleRef)
      ? FINE
      : [invalidValue('roleRef', shown, 'cannot change roleRef')]),
  ];
}

function subjectCauses(at: string, subject: Subject, isNamespaced: boolean): Causes {
  const { kind: type = '', name = '', apiGroup, namespace } = subject;
  const unnamed = name === '' ? [required(`${at}.name`)] : FINE;
  if (type === 'User' || type === 'Group')
    return [...unnamed, ...oneOf(`${at}.apiGroup`, apiGroup, [RBAC])];
  if (type !== 'ServiceAccount')
    return [...unnamed, ...oneOf(`${at}.kind`, type, ['ServiceAccount', 'User', 'Group'])];
  return [
    ...(name === '' ? unnamed : judged(`${at}.name`, name, subdomain)),
    ...oneOf(`${at}.apiGroup`, apiGroup, ['']),
    ...(isNamespaced || namespace ? FINE : [required(`${at}.namespace`)]),
  ];
}
