import { kind } from './kind';

export const secretKind = kind({
  apiVersion: 'v1',
  kind: 'Secret',
  resource: 'secrets',
  isNamespaced: true,
  subresources: [],
});

export const serviceAccountKind = kind({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  resource: 'serviceaccounts',
  isNamespaced: true,
  shortNames: ['sa'],
  subresources: [],
  returnsDeleted: true,
});
