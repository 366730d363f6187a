import { CREATED_AT, NAME } from './columns';
import { kind, withEmptyStatus } from './kind';

export const limitRangeKind = kind({
  apiVersion: 'v1',
  kind: 'LimitRange',
  resource: 'limitranges',
  isNamespaced: true,
  shortNames: ['limits'],
  subresources: [],
  columns: [NAME, CREATED_AT],
});

export const resourceQuotaKind = kind({
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  resource: 'resourcequotas',
  isNamespaced: true,
  shortNames: ['quota'],
  created: withEmptyStatus,
});
