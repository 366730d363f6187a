/** When an app's manifests are applied, and how long its run waits for the pods before it opens. */

import { asFields } from '../../sim/base/kernel/json';
import { sumBy } from '../../sim/base/kernel/lists';
import type { Manifest } from '../../sim/kube/api/types';
import { getField, listWorkloads, toList } from './workloads';

/** All nodes have joined by then, so that the pods spread. */
export const APPLY_SECONDS = 10;
const WAIT_SECONDS = { least: 60, most: 330 };
/** Enough to pull an image, and to start its container. */
const START_SECONDS = 20;
/** Each controller sends at most 20 requests a second, so many workloads take longer to start. */
const SECONDS_PER_100_WORKLOADS = 20;

/** Returns the second at which the app is shown even if some pods are still not ready. */
export function findDeadline(manifests: readonly Manifest[]): number {
  const workloads = listWorkloads(manifests);
  const starts = workloads
    .flatMap(({ podSpec }) => toList(podSpec.containers))
    .map((container) => START_SECONDS + getProbeSeconds(container));
  const wait = Math.min(WAIT_SECONDS.most, Math.max(WAIT_SECONDS.least, ...starts));
  return APPLY_SECONDS + wait + Math.floor(workloads.length / 100) * SECONDS_PER_100_WORKLOADS;
}

/** Returns how long a healthy container may wait for the probes that make it ready. */
function getProbeSeconds(container: unknown): number {
  const probes = ['startupProbe', 'readinessProbe'].map((name) => getField(container, name));
  return sumBy(probes.filter(Boolean), (probe) => {
    const { initialDelaySeconds = 0, periodSeconds = 10 } = asFields(probe);
    return Math.ceil(Number(initialDelaySeconds) + Number(periodSeconds)) || 0;
  });
}
