/**
 * The RBAC role and binding kinds (pkg/apis/rbac), and the review kinds. The authorizers decide
 * what the roles allow.
 */

import { isSameJson } from '../../../base/kernel/json';
import { checkDnsSubdomain, checkPathSegment } from '../../../kube/api/nameRules';
import {
  type PolicyRule,
  RBAC_GROUP,
  type Role,
  type RoleBinding,
  type Subject,
} from '../../../kube/api/rbac';
import type { KubeObject } from '../../../kube/api/types';
import { AGE_COLUMN, CREATED_AT_COLUMN, column, NAME_COLUMN, wideColumn } from './columns';
import { type FieldErrors, invalidValue, NO_ERRORS, required, validateEnum } from './fieldErrors';
import { defineKind, type Kind, withField } from './kind';
import { validateWith } from './metadataRules';
import { validateLabelSelector } from './placementRules';

const ROLE_STRATEGY: Partial<Kind> = {
  // Go writes `rules: null` when there are none.
  applyDefaults: (role: Role) => (role.rules?.length ? role : withField(role, 'rules', null)),
  validate: validateRole,
  columns: [NAME_COLUMN, CREATED_AT_COLUMN],
};

const BINDING_STRATEGY: Partial<Kind> = {
  applyDefaults: applyApiGroupDefaults,
  validate: (binding, before) =>
    validateBinding(binding as RoleBinding, before as RoleBinding | null),
  columns: [
    NAME_COLUMN,
    column<RoleBinding>('Role', ({ roleRef }) => `${roleRef.kind}/${roleRef.name}`),
    AGE_COLUMN,
    ...['User', 'Group', 'ServiceAccount'].map((type) =>
      wideColumn<RoleBinding>(`${type}s`, ({ subjects = [] }) =>
        subjects
          .filter((subject) => subject.kind === type)
          .map(({ name, namespace = '' }) =>
            type === 'ServiceAccount' ? `${namespace}/${name}` : name,
          )
          .join(', '),
      ),
    ),
  ],
};

export const clusterRoleBindingKind = defineRbacKind('ClusterRoleBinding', BINDING_STRATEGY);
export const clusterRoleKind = defineRbacKind('ClusterRole', ROLE_STRATEGY);
export const roleBindingKind = defineRbacKind('RoleBinding', BINDING_STRATEGY);
export const roleKind = defineRbacKind('Role', ROLE_STRATEGY);

/** The authentication and authorization review kinds, which are answered instead of stored. */
export const reviewKinds = Object.entries({
  authentication: ['SelfSubject', 'Token'],
  authorization: ['LocalSubjectAccess', 'SelfSubjectAccess', 'SelfSubjectRules', 'SubjectAccess'],
}).flatMap(([group, names]) =>
  names.map((name) =>
    defineKind({
      apiVersion: `${group}.k8s.io/v1`,
      kind: `${name}Review`,
      resource: `${name.toLowerCase()}reviews`,
      isNamespaced: name.startsWith('Local'),
      subresources: [],
      isQuestion: true,
    }),
  ),
);

/** The request and response type of a service account's `token` subresource. */
export const TOKEN_REQUEST = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest' };

function defineRbacKind(name: string, strategy: Partial<Kind>): Kind {
  return defineKind({
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: name,
    resource: `${name.toLowerCase()}s`,
    isNamespaced: !name.startsWith('Cluster'),
    subresources: [],
    name: checkPathSegment,
    isCreatedByUpdate: true,
    ...strategy,
  });
}

function validateRole({ kind: type, rules, aggregationRule }: Role): FieldErrors {
  const causes = (rules ?? []).flatMap((rule, i) =>
    validatePolicyRule(`rules[${i}]`, rule, type === 'Role'),
  );
  if (aggregationRule === undefined) return causes;
  const field = 'aggregationRule.clusterRoleSelectors';
  const { clusterRoleSelectors: selectors = [] } = aggregationRule;
  if (selectors.length === 0)
    causes.push(
      required(field, 'at least one clusterRoleSelector required if aggregationRule is non-nil'),
    );
  for (const [i, selector] of selectors.entries()) {
    const selectorErrors = validateLabelSelector(selector, `${field}[${i}]`);
    if (selectorErrors.length > 0)
      causes.push(
        ...selectorErrors,
        invalidValue(`${field}[${i}]`, null, 'invalid label selector.'),
      );
  }
  return causes;
}

function validatePolicyRule(at: string, rule: PolicyRule, isNamespaced: boolean): FieldErrors {
  const { apiGroups, resources, resourceNames, nonResourceURLs: paths = [] } = rule;
  const requireField = (field: keyof PolicyRule, detail: string) =>
    rule[field]?.length ? NO_ERRORS : [required(`${at}.${field}`, detail)];
  const verbErrors = requireField('verbs', 'verbs must contain at least one value');
  if (paths.length === 0)
    return [
      ...verbErrors,
      ...requireField('apiGroups', 'resource rules must supply at least one api group'),
      ...requireField('resources', 'resource rules must supply at least one resource'),
    ];
  const urlError = (detail: string) => [invalidValue(`${at}.nonResourceURLs`, paths, detail)];
  const hasResourceFields = [apiGroups, resources, resourceNames].some((list) => list?.length);
  return [
    ...verbErrors,
    ...(isNamespaced ? urlError('namespaced rules cannot apply to non-resource URLs') : NO_ERRORS),
    ...(hasResourceFields
      ? urlError('rules cannot apply to both regular resources and non-resource URLs')
      : NO_ERRORS),
  ];
}

function applyApiGroupDefaults(object: KubeObject): KubeObject {
  const { roleRef, subjects = [], ...rest } = object as KubeObject & Partial<RoleBinding>;
  const defaultedSubjects = subjects.map(({ apiGroup, ...subject }) => {
    const group =
      apiGroup || (subject.kind === 'User' || subject.kind === 'Group' ? RBAC_GROUP : '');
    return group === '' ? subject : { ...subject, apiGroup: group };
  });
  const defaulted = {
    ...rest,
    ...(defaultedSubjects.length > 0 && { subjects: defaultedSubjects }),
    roleRef: { kind: '', name: '', ...roleRef, apiGroup: roleRef?.apiGroup || RBAC_GROUP },
  };
  return isSameJson(defaulted, object) ? object : defaulted;
}

function validateBinding(binding: RoleBinding, before: RoleBinding | null): FieldErrors {
  const { roleRef, subjects = [] } = binding;
  const isNamespaced = binding.kind === 'RoleBinding';
  const goStruct = { APIGroup: roleRef.apiGroup, Kind: roleRef.kind, Name: roleRef.name };
  return [
    ...validateEnum('roleRef.apiGroup', roleRef.apiGroup, [RBAC_GROUP]),
    ...validateEnum(
      'roleRef.kind',
      roleRef.kind,
      isNamespaced ? ['Role', 'ClusterRole'] : ['ClusterRole'],
    ),
    ...(roleRef.name === ''
      ? [required('roleRef.name')]
      : validateWith('roleRef.name', roleRef.name, checkPathSegment)),
    ...subjects.flatMap((subject, i) => validateSubject(`subjects[${i}]`, subject, isNamespaced)),
    ...(before === null || isSameJson(roleRef, before.roleRef)
      ? NO_ERRORS
      : [invalidValue('roleRef', goStruct, 'cannot change roleRef')]),
  ];
}

function validateSubject(at: string, subject: Subject, isNamespaced: boolean): FieldErrors {
  const { kind: type = '', name = '', apiGroup, namespace } = subject;
  const nameErrors = name === '' ? [required(`${at}.name`)] : NO_ERRORS;
  if (type === 'User' || type === 'Group')
    return [...nameErrors, ...validateEnum(`${at}.apiGroup`, apiGroup, [RBAC_GROUP])];
  if (type !== 'ServiceAccount')
    return [
      ...nameErrors,
      ...validateEnum(`${at}.kind`, type, ['ServiceAccount', 'User', 'Group']),
    ];
  return [
    ...(name === '' ? nameErrors : validateWith(`${at}.name`, name, checkDnsSubdomain)),
    ...validateEnum(`${at}.apiGroup`, apiGroup, ['']),
    ...(isNamespaced || namespace ? NO_ERRORS : [required(`${at}.namespace`)]),
  ];
}
