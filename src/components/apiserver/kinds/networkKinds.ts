import { kind } from './kind';

export const ingressClassKind = kind({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'IngressClass',
  resource: 'ingressclasses',
  isNamespaced: false,
  subresources: [],
});

export const ingressKind = kind({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'Ingress',
  resource: 'ingresses',
  isNamespaced: true,
  shortNames: ['ing'],
  prefix: '/registry/ingress/',
});

export const networkPolicyKind = kind({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  resource: 'networkpolicies',
  isNamespaced: true,
  shortNames: ['netpol'],
  subresources: [],
});
