/** The NodeAffinity plugin. */

import * as v from 'valibot';
import type { NodeAffinity } from '../../../kube/api/helpers/nodeAffinity';
import {
  getRequiredTerms,
  matchesRequiredNodeAffinity,
  meetsRequired,
  meetsTerm,
} from '../../../kube/api/helpers/nodeAffinity';
import { isRequirementMet, toRequirements } from '../../../kube/api/labelSelectors';
import type { Labels, Node, NodeSelectorTerm, Pod, Requirement } from '../../../kube/api/types';
import type { ExplanationValues } from '../../../kube/contract/explanation';
import {
  normalizeScores,
  type PluginFactory,
  type PluginPreFilterResult,
  unresolvable,
} from '../framework/framework';
import { createArgsSchema, nonEmptyName, percentage } from '../framework/pluginArgs';
import { FILTER_POINTS, type PluginDefinition, SCORE_POINTS } from '../framework/pluginDefinition';

interface NodeAffinityArgs {
  /** Applies to every pod of the profile, in addition to the pod's own affinity. */
  readonly addedAffinity?: NodeAffinity;
}

/** Handles pods that require or prefer nodes with certain labels (plugins/nodeaffinity). */
export const nodeAffinity: PluginFactory<NodeAffinityArgs> = (_release, { addedAffinity } = {}) => {
  const fits = (pod: Pod, node: Node) =>
    meetsRequired(addedAffinity, node) && matchesRequiredNodeAffinity(pod, node);
  const getMatchingPreferences = ({ spec }: Pod, node: Node | null) =>
    [...getPreferredTerms(spec.affinity?.nodeAffinity), ...getPreferredTerms(addedAffinity)].filter(
      ({ preference }) => node !== null && meetsTerm(preference, node),
    );
  return {
    name: 'NodeAffinity',
    eventsToRegister: [
      {
        resource: 'Node',
        actions: ['Add', 'UpdateNodeLabel'],
        hint: (pod, { before, after }) =>
          fits(pod, after as Node) && (before === null || !fits(pod, before as Node)),
      },
    ],
    preFilter: ({ spec }) => {
      const required = getRequiredTerms(spec.affinity?.nodeAffinity);
      if (required === null)
        return spec.nodeSelector === undefined && getRequiredTerms(addedAffinity) === null
          ? 'skip'
          : 'pass';
      return restrictToNamedNodes(required);
    },
    signFilter: ({ spec }) => [spec.nodeSelector, spec.affinity?.nodeAffinity],
    filter: (pod, { node }) => {
      if (node === null) return null;
      if (!meetsRequired(addedAffinity, node))
        return unresolvable(
          "node(s) didn't match scheduler-enforced node affinity",
          ...getUnmetRequirements(node, addedAffinity),
        );
      if (matchesRequiredNodeAffinity(pod, node)) return null;
      return unresolvable(
        "node(s) didn't match Pod's node affinity/selector",
        ...getUnmetRequirements(node, pod.spec.affinity?.nodeAffinity, pod.spec.nodeSelector),
      );
    },
    preScore: ({ spec }) =>
      getPreferredTerms(spec.affinity?.nodeAffinity).length +
        getPreferredTerms(addedAffinity).length ===
      0
        ? 'skip'
        : null,
    score: (pod, { node }) =>
      getMatchingPreferences(pod, node).reduce((sum, { weight }) => sum + weight, 0),
    operands: (pod, { node }) =>
      getMatchingPreferences(pod, node).map(
        ({ weight, preference: { matchExpressions = [], matchFields = [] } }) => ({
          weight,
          term: [...matchExpressions, ...matchFields]
            .map(({ key, operator, values = [] }) => `${key} ${operator} ${values}`.trim())
            .join(', '),
        }),
      ),
    normalize: normalizeScores,
  };
};

function getPreferredTerms(affinity: NodeAffinity | undefined) {
  return affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
}

/** If every term names its nodes, only those need filtering. */
function restrictToNamedNodes(terms: readonly NodeSelectorTerm[]): PluginPreFilterResult {
  const names = new Set<string>();
  for (const { matchFields = [] } of terms) {
    const lists = matchFields.filter(isNameRequirement).map(({ values = [] }) => values);
    const [first, ...others] = lists;
    if (first === undefined) return 'pass';
    for (const name of first) if (others.every((list) => list.includes(name))) names.add(name);
  }
  if (terms.length === 0) return 'pass';
  return names.size === 0
    ? { refusal: unresolvable('pod affinity terms conflict') }
    : { nodes: [...names] };
}

function isNameRequirement({ key, operator }: Requirement): boolean {
  return key === 'metadata.name' && operator === 'In';
}

/**
 * Returns the requirements that a node fails, each with the value that it `has`, if any. Of
 * alternative terms, only the closest is reported.
 */
export function getUnmetRequirements(
  node: Node,
  affinity: NodeAffinity | undefined,
  selector: Labels = {},
): ExplanationValues[] {
  const { name, labels = {} } = node.metadata;
  const findUnmet = (requirements: readonly Requirement[], actual: Labels) =>
    requirements
      .filter((item) => !isRequirementMet(item, actual[item.key]))
      .map(({ key, operator, values = [] }) => {
        const has = actual[key];
        return { key, operator, values: values.join(','), ...(has !== undefined && { has }) };
      });
  const terms = meetsRequired(affinity, node) ? [] : (getRequiredTerms(affinity) ?? []);
  const [closest = []] = terms
    .map(({ matchExpressions = [], matchFields = [] }) => [
      ...findUnmet(matchExpressions, labels),
      ...findUnmet(matchFields, { 'metadata.name': name }),
    ])
    .filter((term) => term.length > 0)
    .sort((a, b) => a.length - b.length);
  return [...findUnmet(toRequirements({ matchLabels: selector }), labels), ...closest];
}

const requirement = v.pipe(
  v.strictObject({
    key: nonEmptyName,
    operator: v.picklist(['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']),
    values: v.optional(v.array(v.string())),
  }),
  v.check(({ operator, values = [] }) => {
    if (operator === 'Gt' || operator === 'Lt') return /^-?\d+$/.test(values.join());
    return operator.endsWith('In') === values.length > 0;
  }, 'write values for In and NotIn, one whole number for Gt and Lt, none for the others'),
);
const term = v.strictObject({
  matchExpressions: v.optional(v.array(requirement)),
  matchFields: v.optional(v.array(requirement)),
});

export const nodeAffinityDefinition = {
  name: 'NodeAffinity',
  isDefault: true,
  weight: 2,
  points: [...FILTER_POINTS, ...SCORE_POINTS],
  optionalPoints: ['preFilter', 'preScore'],
  create: nodeAffinity,
  args: createArgsSchema('NodeAffinity', {
    addedAffinity: v.optional(
      v.strictObject({
        requiredDuringSchedulingIgnoredDuringExecution: v.optional(
          v.strictObject({ nodeSelectorTerms: v.array(term) }),
        ),
        preferredDuringSchedulingIgnoredDuringExecution: v.optional(
          v.array(v.strictObject({ weight: percentage, preference: term })),
        ),
      }),
    ),
  }),
} as const satisfies PluginDefinition;
