import type { Names } from '../contract';

const names: NonNullable<Names['entities']>[string] = ({ kube }) => kube?.scheduler.names ?? [];

export const schedulerNames: Names = {
  entities: { scheduler: names },
  processes: { scheduler: names },
  machines: names,
  happenings: [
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
