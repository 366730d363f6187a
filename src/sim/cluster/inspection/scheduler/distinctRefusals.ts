import type { PluginRefusal } from '../../../control-plane/scheduler/types';

/** A cordon also appears as a taint. This removes that duplicate reason. */
export function withoutCordonTaint(refusals: readonly PluginRefusal[]): readonly PluginRefusal[] {
  if (!refusals.some(({ plugin }) => plugin === 'NodeUnschedulable')) return refusals;
  return refusals.flatMap((refusal) => {
    if (refusal.plugin !== 'TaintToleration') return refusal;
    const operands = refusal.operands.filter(({ taint }) => taint !== CORDON_TAINT);
    return operands.length === 0 ? [] : { ...refusal, operands };
  });
}

const CORDON_TAINT = 'node.kubernetes.io/unschedulable:NoSchedule';
