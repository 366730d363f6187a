/**
 * Entity names, event types and lane labels that the scheduler contributes to scenarios and search.
 */

import type { ComponentMetadata } from '../../kube/contract/contract';

const getSchedulerNames: NonNullable<ComponentMetadata['entities']>[string] = ({ kube }) =>
  kube?.scheduler.names ?? [];

export const schedulerMetadata: ComponentMetadata = {
  entities: { scheduler: getSchedulerNames },
  processes: { scheduler: getSchedulerNames },
  hosts: getSchedulerNames,
  eventTypes: [
    'scheduled',
    'unschedulable',
    'reserved',
    'bound',
    'bindingRejected',
    'preempted',
    'leaseReleased',
  ],
  laneIds: ['scheduler'],
};
