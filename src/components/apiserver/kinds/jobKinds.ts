import { hasOtherSpec, kind, withEmptyStatus } from './kind';

export const cronJobKind = kind({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  resource: 'cronjobs',
  isNamespaced: true,
  shortNames: ['cj'],
  categories: ['all'],
  renewed: hasOtherSpec,
  created: withEmptyStatus,
});

export const jobKind = kind({
  apiVersion: 'batch/v1',
  kind: 'Job',
  resource: 'jobs',
  isNamespaced: true,
  categories: ['all'],
  renewed: hasOtherSpec,
  created: withEmptyStatus,
});
