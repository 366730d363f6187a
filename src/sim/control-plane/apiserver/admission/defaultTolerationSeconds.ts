import type { Pod, Toleration } from '../../../kube/api/types';
import { type AdmissionPlugin, ALLOWED, withSpec } from './plugin';

/** Each taint, with the flag that says for how long a pod tolerates it. */
const NODE_CONDITION_TAINTS = [
  { key: 'node.kubernetes.io/not-ready', flag: 'default-not-ready-toleration-seconds' },
  { key: 'node.kubernetes.io/unreachable', flag: 'default-unreachable-toleration-seconds' },
] as const;

/**
 * Lets a pod stay for 5 minutes, by default, on a node that is not ready or unreachable
 * (plugin/pkg/admission/defaulttolerationseconds).
 */
export const defaultTolerationSeconds: AdmissionPlugin<Pod> = {
  name: 'DefaultTolerationSeconds',
  handles: ['CREATE pods', 'UPDATE pods'],
  mutate: ({ object, ctx }) => {
    const { tolerations = [] } = object.spec;
    const tolerates = ({ key = '', effect }: Toleration, taintKey: string) =>
      (key === taintKey || key === '') && (effect === undefined || effect === 'NoExecute');
    const missing = NODE_CONDITION_TAINTS.filter(
      ({ key }) => !tolerations.some((toleration) => tolerates(toleration, key)),
    );
    if (missing.length === 0) return ALLOWED;
    const added = missing.map(
      ({ key, flag }): Toleration => ({
        key,
        operator: 'Exists',
        effect: 'NoExecute',
        tolerationSeconds: ctx.state.options[flag],
      }),
    );
    return { object: withSpec(object, { tolerations: [...tolerations, ...added] }) };
  },
};
