import { CREATED_AT, NAME } from './columns';
import { kind } from './kind';
import { pathSegment } from './metadataRules';

export const clusterRoleBindingKind = kind({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  resource: 'clusterrolebindings',
  isNamespaced: false,
  subresources: [],
  name: pathSegment,
  isCreatedByUpdate: true,
});

export const clusterRoleKind = kind({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRole',
  resource: 'clusterroles',
  isNamespaced: false,
  subresources: [],
  name: pathSegment,
  isCreatedByUpdate: true,
  columns: [NAME, CREATED_AT],
});

export const roleBindingKind = kind({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'RoleBinding',
  resource: 'rolebindings',
  isNamespaced: true,
  subresources: [],
  name: pathSegment,
  isCreatedByUpdate: true,
});

export const roleKind = kind({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'Role',
  resource: 'roles',
  isNamespaced: true,
  subresources: [],
  name: pathSegment,
  isCreatedByUpdate: true,
  columns: [NAME, CREATED_AT],
});
