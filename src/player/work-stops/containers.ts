/** The stage at which a pod's containers start, and it becomes Ready. */

import { isReady } from '../../sim/kube/api/conditions';
import type { Pod } from '../../sim/kube/api/types';
import { isOnWorkingNode, type Status } from '../captions/map/status';
import { getChangeId } from '../standing-changes/standingChange';
import { createCause } from './causes';
import { listOwned } from './objects';
import { say } from './texts';
import type { OpenWork } from './types';
import { listRollouts } from './workloads';

export function listContainerWork(status: Status): OpenWork[] {
  const unpulled = listWaiting(status, /ImagePull/);
  const broken = listRollouts(status).flatMap(({ deployment, newest, oldPods }) => {
    const pods = newest ? listOwned(unpulled, newest) : [];
    return pods.length > 0 ? { name: deployment.metadata.name, pods, oldPods } : [];
  });
  const others = unpulled.filter((pod) => !broken.some(({ pods }) => pods.includes(pod)));
  return [
    ...broken.map(
      ({ name, pods, oldPods }): OpenWork => ({
        stage: 'ready',
        doer: 'deployment',
        causes: [createCause(say('newImageMissing'), 'node', getChangeId('brokenRelease', name))],
        describe: (cause) =>
          oldPods.some(isReady)
            ? say('rolloutStalls', { cause, count: oldPods.filter(isReady).length })
            : say('notReady', { cause, count: pods.length }),
      }),
    ),
    ...listFailures('imageMissing', others),
    ...listFailures('keepsExiting', listWaiting(status, /CrashLoopBackOff/)),
  ];
}

function listWaiting(status: Status, reason: RegExp): Pod[] {
  return status.pods.filter(
    (pod) =>
      pod.status.containerStatuses?.some(({ state }) =>
        reason.test(state?.waiting?.reason ?? ''),
      ) && isOnWorkingNode(status, pod),
  );
}

function listFailures(key: 'imageMissing' | 'keepsExiting', pods: readonly Pod[]): OpenWork[] {
  const count = pods.length;
  if (count === 0) return [];
  const causes = [createCause(say(key), 'node')];
  return [{ stage: 'ready', causes, describe: (cause) => say('notReady', { cause, count }) }];
}
