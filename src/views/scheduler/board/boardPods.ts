/** The kit's items for pods that the board knows only by key. */

import type { SchedulingBoard } from '../../../sim/cluster/inspection/scheduler/boardQueries';
import { getWorkloadTone, shortenPodNames } from '../../../viz/kit/describePods';
import type { PodItem } from '../../../viz/kit/pod';
import { formatPodName } from './boardTexts';

const getName = (key: string) => key.slice(key.indexOf('/') + 1);

/** The items are pending, as all pods in a queue are. */
export function createPodDescriber({ choices, queues, unowned }: SchedulingBoard) {
  const lists = [choices, unowned, ...queues.flatMap(({ lanes }) => Object.values(lanes))];
  const names = shortenPodNames(lists.flatMap(({ first }) => first.map(({ key }) => getName(key))));
  return (key: string): PodItem => {
    const name = getName(key);
    const { workload = name, suffix = '' } =
      names.get(name) ?? shortenPodNames([name]).get(name) ?? {};
    const tone = getWorkloadTone(workload);
    return {
      id: `pod/${key}`,
      label: formatPodName(key),
      workload,
      suffix,
      tone,
      state: 'pending',
    };
  };
}
