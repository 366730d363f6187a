import { type PluginFactory, unresolvable } from '../framework';
import type { PluginDefinition } from '../pluginDefinition';

/** A pod that names its node goes nowhere else (plugins/nodename). Such a pod seldom comes here: it has its node. */
export const nodeName: PluginFactory = () => ({
  name: 'NodeName',
  wokenBy: [{ resource: 'Node', actions: ['Add'] }],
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
