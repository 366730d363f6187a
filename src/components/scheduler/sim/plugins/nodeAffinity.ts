import * as v from 'valibot';
import { isMet, matches, requirementsOf } from '../../../../kube/labelSelectors';
import type {
  Affinity,
  Labels,
  Node,
  NodeSelectorTerm,
  Pod,
  Requirement,
} from '../../../../kube/types';
import type { Values } from '../../../explanation';
import { normalized, type PluginFactory, type PreFiltered, unresolvable } from '../framework';
import { argsFor, percentage, word } from '../pluginArgs';
import { FILTERS, type PluginDefinition, SCORES } from '../pluginDefinition';

type NodeAffinity = NonNullable<Affinity['nodeAffinity']>;

interface NodeAffinityArgs {
  /** Holds for every pod of the profile, beside its own. */
  readonly addedAffinity?: NodeAffinity;
}

/** Pods that want, or would like, nodes with certain labels (plugins/nodeaffinity). */
export const nodeAffinity: PluginFactory<NodeAffinityArgs> = (_release, { addedAffinity } = {}) => {
  const fits = (pod: Pod, node: Node) => meetsRequired(addedAffinity, node) && isWanted(pod, node);
  const liked = ({ spec }: Pod, node: Node | null) =>
    [...preferredIn(spec.affinity?.nodeAffinity), ...preferredIn(addedAffinity)].filter(
      ({ preference }) => node !== null && meetsTerm(preference, node),
    );
  return {
    name: 'NodeAffinity',
    wokenBy: [
      {
        resource: 'Node',
        actions: ['Add', 'UpdateNodeLabel'],
        hint: (pod, { before, after }) =>
          fits(pod, after as Node) && (before === null || !fits(pod, before as Node)),
      },
    ],
    preFilter: ({ spec }) => {
      const required = termsOf(spec.affinity?.nodeAffinity);
      if (required === null)
        return spec.nodeSelector === undefined && termsOf(addedAffinity) === null ? 'skip' : 'pass';
      return namedBy(required);
    },
    filter: (pod, { node }) => {
      if (node === null) return null;
      if (!meetsRequired(addedAffinity, node))
        return unresolvable(
          "node(s) didn't match scheduler-enforced node affinity",
          ...unmetBy(node, addedAffinity),
        );
      if (isWanted(pod, node)) return null;
      return unresolvable(
        "node(s) didn't match Pod's node affinity/selector",
        ...unmetBy(node, pod.spec.affinity?.nodeAffinity, pod.spec.nodeSelector),
      );
    },
    preScore: ({ spec }) =>
      preferredIn(spec.affinity?.nodeAffinity).length + preferredIn(addedAffinity).length === 0
        ? 'skip'
        : null,
    score: (pod, { node }) => liked(pod, node).reduce((sum, { weight }) => sum + weight, 0),
    operands: (pod, { node }) =>
      liked(pod, node).map(
        ({ weight, preference: { matchExpressions = [], matchFields = [] } }) => ({
          weight,
          term: [...matchExpressions, ...matchFields]
            .map(({ key, operator, values = [] }) => `${key} ${operator} ${values}`.trim())
            .join(', '),
        }),
      ),
    normalize: normalized,
  };
};

/** null = nothing is required; terms are alternatives. */
function termsOf(affinity: NodeAffinity | undefined): readonly NodeSelectorTerm[] | null {
  const required = affinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required === undefined ? null : (required.nodeSelectorTerms ?? []);
}

function preferredIn(affinity: NodeAffinity | undefined) {
  return affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
}

/** Where each term names its nodes, only those need to be asked. */
function namedBy(terms: readonly NodeSelectorTerm[]): PreFiltered {
  const names = new Set<string>();
  for (const { matchFields = [] } of terms) {
    const lists = matchFields.filter(isName).map(({ values = [] }) => values);
    const [first, ...others] = lists;
    if (first === undefined) return 'pass';
    for (const name of first) if (others.every((one) => one.includes(name))) names.add(name);
  }
  if (terms.length === 0) return 'pass';
  return names.size === 0
    ? { refusal: unresolvable('pod affinity terms conflict') }
    : { nodes: [...names] };
}

function isName({ key, operator }: Requirement): boolean {
  return key === 'metadata.name' && operator === 'In';
}

/** Whether a node meets a pod's `nodeSelector` and the affinity that it requires. */
export function isWanted({ spec }: Pick<Pod, 'spec'>, node: Node): boolean {
  const { labels = {} } = node.metadata;
  const selected = Object.entries(spec.nodeSelector ?? {});
  return (
    selected.every(([key, value]) => labels[key] === value) &&
    meetsRequired(spec.affinity?.nodeAffinity, node)
  );
}

function meetsRequired(affinity: NodeAffinity | undefined, node: Node): boolean {
  return termsOf(affinity)?.some((term) => meetsTerm(term, node)) ?? true;
}

/** An empty term is met by no node. */
function meetsTerm({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm, node: Node) {
  if (matchExpressions.length + matchFields.length === 0) return false;
  const { name, labels } = node.metadata;
  return (
    matches(matchExpressions, labels) &&
    matchFields.every((one) => one.key === 'metadata.name' && isMet(one, name))
  );
}

/**
 * What is asked of a node in vain, each with the value that it `has`, if any. Terms are alternatives: the one that
 * comes closest speaks for them.
 */
export function unmetBy(
  node: Node,
  affinity: NodeAffinity | undefined,
  selector: Labels = {},
): Values[] {
  const { name, labels = {} } = node.metadata;
  const unmet = (requirements: readonly Requirement[], found: Labels) =>
    requirements
      .filter((one) => !isMet(one, found[one.key]))
      .map(({ key, operator, values = [] }) => {
        const has = found[key];
        return { key, operator, values: values.join(','), ...(has !== undefined && { has }) };
      });
  const terms = meetsRequired(affinity, node) ? [] : (termsOf(affinity) ?? []);
  const [closest = []] = terms
    .map(({ matchExpressions = [], matchFields = [] }) => [
      ...unmet(matchExpressions, labels),
      ...unmet(matchFields, { 'metadata.name': name }),
    ])
    .filter((term) => term.length > 0)
    .sort((a, b) => a.length - b.length);
  return [...unmet(requirementsOf({ matchLabels: selector }), labels), ...closest];
}

const requirement = v.pipe(
  v.strictObject({
    key: word,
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
  points: [...FILTERS, ...SCORES],
  optionalPoints: ['preFilter', 'preScore'],
  create: nodeAffinity,
  args: argsFor('NodeAffinity', {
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
