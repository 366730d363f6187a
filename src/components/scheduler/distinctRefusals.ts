import type { PluginRefusal } from './types';

/** A node's refusals as a person counts them: a cordon is also written as a taint, which is no second reason. */
export function distinctRefusals(refusals: readonly PluginRefusal[]): readonly PluginRefusal[] {
  if (!refusals.some(({ plugin }) => plugin === 'NodeUnschedulable')) return refusals;
  return refusals.flatMap((refusal) => {
    if (refusal.plugin !== 'TaintToleration') return refusal;
    const operands = refusal.operands.filter(({ taint }) => taint !== CORDON);
    return operands.length === 0 ? [] : { ...refusal, operands };
  });
}

const CORDON = 'node.kubernetes.io/unschedulable:NoSchedule';
