import type { Pod, Toleration } from '../../../../kube/types';
import { ALLOWED, type Plugin, withSpec } from './plugin';

/** --default-not-ready-toleration-seconds and --default-unreachable-toleration-seconds. */
const TOLERATED_SECONDS = 300;
const NODE_TROUBLE = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'];

/** A pod stays 5 minutes on a node that has fallen silent (plugin/pkg/admission/defaulttolerationseconds). */
export const defaultTolerationSeconds: Plugin<Pod> = {
  name: 'DefaultTolerationSeconds',
  handles: ['CREATE pods', 'UPDATE pods'],
  mutate: ({ object }) => {
    const { tolerations = [] } = object.spec;
    const covers = ({ key = '', effect }: Toleration, trouble: string) =>
      (key === trouble || key === '') && (effect === undefined || effect === 'NoExecute');
    const missing = NODE_TROUBLE.filter((key) => !tolerations.some((one) => covers(one, key)));
    if (missing.length === 0) return ALLOWED;
    const added = missing.map(
      (key): Toleration => ({
        key,
        operator: 'Exists',
        effect: 'NoExecute',
        tolerationSeconds: TOLERATED_SECONDS,
      }),
    );
    return { object: withSpec(object, { tolerations: [...tolerations, ...added] }) };
  },
};
