import { isSince } from '../../../../kube/release';
import type { Node, Pod, Taint } from '../../../../kube/types';
import { normalizedReverse, type PluginFactory, unresolvable } from '../framework';
import { nodesOf } from '../nodeCache';
import { type PluginDefinition, SCORES } from '../pluginDefinition';
import { tolerates } from '../taints';

/** Taints keep pods away that do not tolerate them (plugins/tainttoleration). */
export const taintToleration: PluginFactory = (release) => ({
  name: 'TaintToleration',
  wokenBy: [
    {
      resource: 'Node',
      actions: ['Add', 'UpdateNodeTaint'],
      hint: (pod, { before, after }) =>
        untolerated(pod, after as Node) === undefined &&
        (before === null || untolerated(pod, before as Node) !== undefined),
    },
    { resource: 'TargetPod', actions: ['UpdatePodToleration'] },
  ],
  passesOpenNodes: true,
  filter: (pod, { node }) => {
    const taint = node === null ? undefined : untolerated(pod, node);
    if (taint === undefined) return null;
    const { key, value = '' } = taint;
    const reason = isSince(release, 34, 2)
      ? 'node(s) had untolerated taint(s)'
      : isSince(release, 24)
        ? `node(s) had untolerated taint {${key}: ${value}}`
        : `node(s) had taint {${key}: ${value}}, that the pod didn't tolerate`;
    // The message names the first; whoever tolerates that meets the others.
    const all = taintsOf(node).filter((one) => !isSoft(one) && !tolerates(pod, one));
    return unresolvable(reason, ...all.map((one) => ({ taint: printed(one) })));
  },
  preScore: (_pod, _feasible, snapshot) => {
    const { isOpen } = nodesOf(snapshot);
    return {
      score: (pod, info, _snapshot, place) => (isOpen(place) ? 0 : disliked(pod, info.node).length),
      operands: (pod, { node }) => disliked(pod, node).map((one) => ({ taint: printed(one) })),
      normalize: normalizedReverse,
    };
  },
});

function printed({ key, value = '', effect }: Taint): string {
  return `${key}${value === '' ? '' : `=${value}`}:${effect}`;
}

function taintsOf(node: Node | null): readonly Taint[] {
  return node?.spec?.taints ?? [];
}

function disliked(pod: Pod, node: Node | null): readonly Taint[] {
  return taintsOf(node).filter((taint) => isSoft(taint) && !tolerates(pod, taint));
}

function isSoft({ effect }: Taint): boolean {
  return effect === 'PreferNoSchedule';
}

/** The first one that keeps the pod away; `tolerationSeconds` play no part. */
export function untolerated(pod: Pod, node: Node): Taint | undefined {
  return node.spec?.taints?.find((taint) => !isSoft(taint) && !tolerates(pod, taint));
}

export const taintTolerationDefinition = {
  name: 'TaintToleration',
  isDefault: true,
  weight: 3,
  points: ['filter', ...SCORES],
  create: taintToleration,
} as const satisfies PluginDefinition;
