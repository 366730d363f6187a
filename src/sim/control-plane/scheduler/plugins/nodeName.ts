import { type PluginFactory, unresolvable } from '../framework/framework';
import type { PluginDefinition } from '../framework/pluginDefinition';

/**
 * Restricts a pod to the node that it names (plugins/nodename). Such a pod rarely reaches the
 * scheduler, because it is already bound.
 */
export const nodeName: PluginFactory = () => ({
  name: 'NodeName',
  eventsToRegister: [{ resource: 'Node', actions: ['Add'] }],
  signFilter: ({ spec }) => spec.nodeName,
  filter: ({ spec: { nodeName = '' } }, node) =>
    nodeName === '' || nodeName === node.name
      ? null
      : unresolvable("node(s) didn't match the requested node name", { wanted: nodeName }),
});

export const nodeNameDefinition = {
  name: 'NodeName',
  isDefault: true,
  points: ['filter'],
  create: nodeName,
} as const satisfies PluginDefinition;
