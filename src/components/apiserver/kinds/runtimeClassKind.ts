import { kind } from './kind';

export const runtimeClassKind = kind({
  apiVersion: 'node.k8s.io/v1',
  kind: 'RuntimeClass',
  resource: 'runtimeclasses',
  isNamespaced: false,
  subresources: [],
});
