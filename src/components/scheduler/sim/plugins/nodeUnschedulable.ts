import type { Node, Taint } from '../../../../kube/types';
import { type PluginFactory, unresolvable } from '../framework';
import type { PluginDefinition } from '../pluginDefinition';
import { tolerates } from '../taints';

/** What a cordon stands for. */
export const UNSCHEDULABLE: Taint = {
  key: 'node.kubernetes.io/unschedulable',
  effect: 'NoSchedule',
};

/** No new pods on a cordoned node (plugins/nodeunschedulable). */
export const nodeUnschedulable: PluginFactory = () => ({
  name: 'NodeUnschedulable',
  wokenBy: [
    {
      resource: 'Node',
      actions: ['Add', 'UpdateNodeTaint'],
      hint: (_pod, { before, after }) =>
        !isCordoned(after as Node) && (before === null || isCordoned(before as Node)),
    },
    {
      resource: 'TargetPod',
      actions: ['UpdatePodToleration'],
      hint: (pod) => tolerates(pod, UNSCHEDULABLE),
    },
  ],
  passesOpenNodes: true,
  filter: (pod, { node }) =>
    node === null || !isCordoned(node) || tolerates(pod, UNSCHEDULABLE)
      ? null
      : unresolvable('node(s) were unschedulable'),
});

function isCordoned({ spec }: Node): boolean {
  return spec?.unschedulable === true;
}

export const nodeUnschedulableDefinition = {
  name: 'NodeUnschedulable',
  isDefault: true,
  points: ['filter'],
  create: nodeUnschedulable,
} as const satisfies PluginDefinition;
