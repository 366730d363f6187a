import type { Node } from '../../../kube/api/types';
import { type AdmissionPlugin, ALLOWED, withSpec } from './plugin';

const NOT_READY_TAINT = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' } as const;

/**
 * Taints a new node, so that nothing is scheduled on it before its conditions are known
 * (plugin/pkg/admission/nodetaint).
 */
export const taintNodesByCondition: AdmissionPlugin<Node> = {
  name: 'TaintNodesByCondition',
  handles: ['CREATE nodes'],
  mutate: ({ object }) => {
    const { taints = [] } = object.spec;
    return taints.some(
      ({ key, effect }) => key === NOT_READY_TAINT.key && effect === NOT_READY_TAINT.effect,
    )
      ? ALLOWED
      : { object: withSpec(object, { taints: [...taints, NOT_READY_TAINT] }) };
  },
};
