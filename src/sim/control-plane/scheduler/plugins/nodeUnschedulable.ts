/** The NodeUnschedulable plugin. */

import { podToleratesTaint } from '../../../kube/api/helpers/taints';
import type { Node, Taint } from '../../../kube/api/types';
import { type PluginFactory, unresolvable } from '../framework/framework';
import type { PluginDefinition } from '../framework/pluginDefinition';

/** The taint that is equivalent to a cordon. */
export const UNSCHEDULABLE_TAINT: Taint = {
  key: 'node.kubernetes.io/unschedulable',
  effect: 'NoSchedule',
};

/** Keeps new pods off a cordoned node (plugins/nodeunschedulable). */
export const nodeUnschedulable: PluginFactory = () => ({
  name: 'NodeUnschedulable',
  eventsToRegister: [
    {
      resource: 'Node',
      actions: ['Add', 'UpdateNodeTaint'],
      hint: (_pod, { before, after }) =>
        !isCordoned(after as Node) && (before === null || isCordoned(before as Node)),
    },
    {
      resource: 'TargetPod',
      actions: ['UpdatePodToleration'],
      hint: (pod) => podToleratesTaint(pod, UNSCHEDULABLE_TAINT),
    },
  ],
  passesOpenNodes: true,
  signFilter: (pod) => podToleratesTaint(pod, UNSCHEDULABLE_TAINT),
  filter: (pod, { node }) =>
    node === null || !isCordoned(node) || podToleratesTaint(pod, UNSCHEDULABLE_TAINT)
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
