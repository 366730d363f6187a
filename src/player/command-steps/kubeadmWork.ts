/** Shows `kubeadm init`, `join` and `reset` as their phases, instead of as their many requests. */

import { isKubeadmActivity } from '../../explain/activity/kubeadmReaders';
import type { Work } from '../../explain/command-steps/work';

/** These phases only write to the API. Run alone, one is shown like any other request. */
const API_PHASES = /^kubeadm(Configured|Uploaded|Marked|Token|Addons)$/;
/** The activities on a machine that can explain why kubeadm is stuck. */
const FAULTS = /^(container(Exited|BackOff)|unitFailed|manifestInvalid)$/;

/** Picks the phases and what they start from a command's work. Undefined for any other command. */
export function summarizeKubeadm(allWork: readonly Work[]): Work[] | undefined {
  const phases = allWork.filter(({ activity }) => isKubeadmActivity(activity));
  if (phases.every(({ activity }) => API_PHASES.test(activity.kind))) return undefined;
  const lastFinishedPhase = phases.findLast(({ activity }) => activity.kind !== 'kubeadmBlocked');
  const nodes = new Set(phases.map(({ activity }) => activity.node));
  const machineWork = allWork.filter(({ event, activity: { kind, node } }) => {
    // A fault after which kubeadm went on, such as one restart, is left out.
    const isOpenFault = FAULTS.test(kind) && event > (lastFinishedPhase?.event ?? 0);
    return nodes.has(node) && (kind === 'containerStarted' || isOpenFault);
  });
  const steps = [...phases, ...machineWork].sort((a, b) => a.event - b.event);
  return steps.map((step, i) => {
    if (!phases.includes(step)) return step;
    // A phase reports only when it has finished, so it is taken to begin where the step before ended.
    const previous = steps[i - 1] ?? step;
    return { ...step, entity: 'kubectl/kubectl', start: { id: previous.event, at: previous.at } };
  });
}
