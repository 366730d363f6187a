/** Gives the pods of the controllers' levels the names and colors that they have on the map. */

import { splitPodName } from '../../../explain/podNames';
import type { ShownPod } from '../../../scenario/levels/roles/controller';
import { getPodState, getWorkloadTone } from '../../../viz/kit/describePods';
import type { PodItem } from '../../../viz/kit/pod';

const SUFFIX_LENGTH = 2;

export function describePodName(name: string): Pick<PodItem, 'workload' | 'suffix' | 'tone'> {
  const { workload, suffix } = splitPodName(name);
  return { workload, suffix: suffix.slice(-SUFFIX_LENGTH), tone: getWorkloadTone(workload) };
}

/** A level shows only the namespace `default`. */
export function getPodId({ name }: ShownPod): string {
  return `pod/default/${name}`;
}

export function toPodItem(pod: ShownPod): PodItem {
  const label = `Pod ${pod.name}: ${pod.printedStatus}`;
  return { ...describePodName(pod.name), id: getPodId(pod), label, state: getPodState(pod) };
}
