import { hasOtherSpec, kind, withEmptyStatus } from './kind';

export const replicationControllerKind = kind({
  apiVersion: 'v1',
  kind: 'ReplicationController',
  resource: 'replicationcontrollers',
  isNamespaced: true,
  shortNames: ['rc'],
  categories: ['all'],
  subresources: ['scale', 'status'],
  renewed: hasOtherSpec,
  created: withEmptyStatus,
  prefix: '/registry/controllers/',
});

export const controllerRevisionKind = kind({
  apiVersion: 'apps/v1',
  kind: 'ControllerRevision',
  resource: 'controllerrevisions',
  isNamespaced: true,
  subresources: [],
});

export const daemonSetKind = kind({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  resource: 'daemonsets',
  isNamespaced: true,
  shortNames: ['ds'],
  categories: ['all'],
  renewed: hasOtherSpec,
  created: withEmptyStatus,
});

export const statefulSetKind = kind({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  resource: 'statefulsets',
  isNamespaced: true,
  shortNames: ['sts'],
  categories: ['all'],
  subresources: ['scale', 'status'],
  renewed: hasOtherSpec,
  created: withEmptyStatus,
});
