import { kind } from './kind';

export const endpointsKind = kind({
  apiVersion: 'v1',
  kind: 'Endpoints',
  resource: 'endpoints',
  isNamespaced: true,
  shortNames: ['ep'],
  subresources: [],
  prefix: '/registry/services/endpoints/',
  isCreatedByUpdate: true,
});

export const endpointSliceKind = kind({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  resource: 'endpointslices',
  isNamespaced: true,
  subresources: [],
});
