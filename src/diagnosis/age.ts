import type { Micros } from '../sim/base/kernel/types';
import type { PodScope } from '../sim/cluster/inspection/controller-manager/scopes';
import { toRunMicros } from '../sim/kube/api/time';

export type Clock = Pick<PodScope, 'epoch' | 'now'>;
export type Moment = Pick<PodScope, 'epoch' | 'now' | 'world'>;

/** Returns the simulated time that has passed since an object's timestamp. */
export function getAge({ epoch, now }: Clock, timestamp: string): Micros {
  return now - toRunMicros(epoch, timestamp);
}
