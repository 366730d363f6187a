import { getRequiredFeatures } from '../../../kube/api/declaredFeatures';
import type { Node, Pod } from '../../../kube/api/types';
import { type PluginFactory, unresolvable } from '../framework/framework';
import { FILTER_POINTS, type PluginDefinition } from '../framework/pluginDefinition';

/** Keeps pods off nodes whose kubelet lacks a feature that they use (plugins/nodedeclaredfeatures). */
export const nodeDeclaredFeatures: PluginFactory = () => ({
  name: 'NodeDeclaredFeatures',
  eventsToRegister: [{ resource: 'Node', actions: ['Add', 'UpdateNodeDeclaredFeature'] }],
  preFilter: (pod) => (getRequiredFeatures(pod.spec).length === 0 ? 'skip' : 'pass'),
  filter: (pod, { node }) => {
    const missing = findMissingFeatures(pod, node);
    return missing.length === 0
      ? null
      : unresolvable(
          "node(s) didn't match Pod's required features",
          ...missing.map((feature) => ({ feature })),
        );
  },
});

function findMissingFeatures({ spec }: Pod, node: Node | null): string[] {
  const declared = node?.status?.declaredFeatures ?? [];
  return getRequiredFeatures(spec).filter((feature) => !declared.includes(feature));
}

export const nodeDeclaredFeaturesDefinition = {
  name: 'NodeDeclaredFeatures',
  isDefault: true,
  points: FILTER_POINTS,
  create: nodeDeclaredFeatures,
  featureGate: 'NodeDeclaredFeatures',
} as const satisfies PluginDefinition;
