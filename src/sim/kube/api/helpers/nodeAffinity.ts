/** Matches a pod's node selector and required affinity (component-helpers, nodeaffinity). */

import { isRequirementMet, matchesRequirements } from '../labelSelectors';
import type { Affinity, Node, NodeSelectorTerm, Pod } from '../types';

export type NodeAffinity = NonNullable<Affinity['nodeAffinity']>;

/** Returns null if nothing is required. The terms are alternatives. */
export function getRequiredTerms(
  affinity: NodeAffinity | undefined,
): readonly NodeSelectorTerm[] | null {
  const required = affinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required === undefined ? null : (required.nodeSelectorTerms ?? []);
}

/** Whether a node matches a pod's `nodeSelector` and required node affinity. */
export function matchesRequiredNodeAffinity({ spec }: Pick<Pod, 'spec'>, node: Node): boolean {
  const { labels = {} } = node.metadata;
  const selected = Object.entries(spec.nodeSelector ?? {});
  return (
    selected.every(([key, value]) => labels[key] === value) &&
    meetsRequired(spec.affinity?.nodeAffinity, node)
  );
}

export function meetsRequired(affinity: NodeAffinity | undefined, node: Node): boolean {
  return getRequiredTerms(affinity)?.some((term) => meetsTerm(term, node)) ?? true;
}

/** An empty term matches no node. */
export function meetsTerm(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  node: Node,
) {
  if (matchExpressions.length + matchFields.length === 0) return false;
  const { name, labels } = node.metadata;
  return (
    matchesRequirements(matchExpressions, labels) &&
    matchFields.every(
      (fieldRequirement) =>
        fieldRequirement.key === 'metadata.name' && isRequirementMet(fieldRequirement, name),
    )
  );
}
