/** What the failure table reads of a cluster once, to plan all of its columns and checks. */

import type { Pod } from '../../sim/kube/api/types';
import { listRoutes, type Status } from '../clusterStatus';
import { listRunningPods } from './runningPods';
import { listWorkloads, type Workload } from './workloads';

export interface Survey {
  readonly status: Status;
  readonly workloads: readonly Workload[];
  readonly runningPods: readonly Pod[];
  /** The keys of the pods that users' requests go to. */
  readonly calledPods: ReadonlySet<string>;
}

/** The part of the app that a column stops. A check must not depend on it by its own choice. */
export interface Down {
  readonly workload: Workload | null;
  readonly nodes: readonly string[];
}

export const NOTHING_DOWN: Down = { workload: null, nodes: [] };

export function surveyCluster(status: Status): Survey {
  return {
    status,
    workloads: listWorkloads(status.world),
    runningPods: listRunningPods(status.world),
    calledPods: new Set(listRoutes(status).map(({ pod }) => pod)),
  };
}
