import { kind } from './kind';

export const definitionKind = kind({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  resource: 'customresourcedefinitions',
  isNamespaced: false,
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  prefix: '/registry/apiextensions.k8s.io/customresourcedefinitions/',
});
