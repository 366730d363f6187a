import type { Node } from '../../../../kube/types';
import { ALLOWED, type Plugin, withSpec } from './plugin';

const NOT_READY = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' } as const;

/** Nobody schedules onto a node before its conditions are known (plugin/pkg/admission/nodetaint). */
export const taintNodesByCondition: Plugin<Node> = {
  name: 'TaintNodesByCondition',
  handles: ['CREATE nodes'],
  mutate: ({ object }) => {
    const { taints = [] } = object.spec;
    return taints.some(({ key, effect }) => key === NOT_READY.key && effect === NOT_READY.effect)
      ? ALLOWED
      : { object: withSpec(object, { taints: [...taints, NOT_READY] }) };
  },
};
