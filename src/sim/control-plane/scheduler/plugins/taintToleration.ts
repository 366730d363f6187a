import { podToleratesTaint } from '../../../kube/api/helpers/taints';
import { hasChange } from '../../../kube/api/release';
import type { Node, Pod, Taint } from '../../../kube/api/types';
import { normalizeScoresReversed, type PluginFactory, unresolvable } from '../framework/framework';
import { getOrderedNodes } from '../framework/nodeCache';
import { type PluginDefinition, SCORE_POINTS } from '../framework/pluginDefinition';

/** Keeps pods off nodes whose taints they do not tolerate (plugins/tainttoleration). */
export const taintToleration: PluginFactory = (release) => ({
  name: 'TaintToleration',
  eventsToRegister: [
    {
      resource: 'Node',
      actions: ['Add', 'UpdateNodeTaint'],
      hint: (pod, { before, after }) =>
        findUntoleratedTaint(pod, after as Node) === undefined &&
        (before === null || findUntoleratedTaint(pod, before as Node) !== undefined),
    },
    { resource: 'TargetPod', actions: ['UpdatePodToleration'] },
  ],
  passesOpenNodes: true,
  signFilter: ({ spec }) => spec.tolerations,
  filter: (pod, { node }) => {
    const taint = node === null ? undefined : findUntoleratedTaint(pod, node);
    if (taint === undefined) return null;
    const { key, value = '' } = taint;
    const reason = hasChange(release, 'unnamedTaintMessage')
      ? 'node(s) had untolerated taint(s)'
      : hasChange(release, 'untoleratedTaintMessage')
        ? `node(s) had untolerated taint {${key}: ${value}}`
        : `node(s) had taint {${key}: ${value}}, that the pod didn't tolerate`;
    // The message names only the first taint. The operands list all, because tolerating one would
    // expose the next.
    const blocking = getTaints(node).filter(
      (nodeTaint) => !isSoft(nodeTaint) && !podToleratesTaint(pod, nodeTaint),
    );
    return unresolvable(
      reason,
      ...blocking.map((nodeTaint) => ({ taint: formatTaint(nodeTaint) })),
    );
  },
  preScore: (_pod, _feasible, snapshot) => {
    const { isOpen } = getOrderedNodes(snapshot);
    return {
      score: (pod, info, _snapshot, index) =>
        isOpen(index) ? 0 : getUntoleratedSoftTaints(pod, info.node).length,
      operands: (pod, { node }) =>
        getUntoleratedSoftTaints(pod, node).map((nodeTaint) => ({ taint: formatTaint(nodeTaint) })),
      normalize: normalizeScoresReversed,
    };
  },
});

function formatTaint({ key, value = '', effect }: Taint): string {
  return `${key}${value === '' ? '' : `=${value}`}:${effect}`;
}

function getTaints(node: Node | null): readonly Taint[] {
  return node?.spec?.taints ?? [];
}

function getUntoleratedSoftTaints(pod: Pod, node: Node | null): readonly Taint[] {
  return getTaints(node).filter((taint) => isSoft(taint) && !podToleratesTaint(pod, taint));
}

function isSoft({ effect }: Taint): boolean {
  return effect === 'PreferNoSchedule';
}

/** Returns the first taint that keeps the pod away. `tolerationSeconds` is ignored. */
export function findUntoleratedTaint(pod: Pod, node: Node): Taint | undefined {
  return node.spec?.taints?.find((taint) => !isSoft(taint) && !podToleratesTaint(pod, taint));
}

export const taintTolerationDefinition = {
  name: 'TaintToleration',
  isDefault: true,
  weight: 3,
  points: ['filter', ...SCORE_POINTS],
  create: taintToleration,
} as const satisfies PluginDefinition;
