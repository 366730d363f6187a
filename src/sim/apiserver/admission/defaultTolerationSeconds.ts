import type { Pod, Toleration } from '../../kube/types';
import { type AdmissionPlugin, ALLOWED, withSpec } from './plugin';

/** --default-not-ready-toleration-seconds and --default-unreachable-toleration-seconds. */
const DEFAULT_TOLERATION_SECONDS = 300;
const NODE_CONDITION_TAINTS = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'];

/**
 * Lets a pod stay for 5 minutes on a node that is not ready or unreachable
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
      (key) => !tolerations.some((toleration) => tolerates(toleration, key)),
    );
    if (missing.length === 0) return ALLOWED;
    const added = missing.map(
      (key): Toleration => ({
        key,
        operator: 'Exists',
        effect: 'NoExecute',
        tolerationSeconds:
          ctx.state.options.tolerationSeconds?.[NODE_CONDITION_TAINTS.indexOf(key)] ??
          DEFAULT_TOLERATION_SECONDS,
      }),
    );
    return { object: withSpec(object, { tolerations: [...tolerations, ...added] }) };
  },
};
