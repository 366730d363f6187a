import type { Names } from '../contract';
import type { SchedulerView } from './types';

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
  lanes: { scheduler: { en: 'sched', ko: 'sched' } },
  found: {
    scheduler: ({ id, name }: SchedulerView) => ({ id, title: { en: name, ko: name }, words: id }),
  },
};
